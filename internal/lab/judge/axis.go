package judge

import (
	"regexp"
	"time"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/trial/portable"
)

// textAxis stands for an axis with values such as swim or auto, which an expression can only count.
type textAxis struct {
	name   string
	values int
}

// listAxis returns what the name of the axis at an index evaluates to in some configurations: a list, or a [textAxis].
func (r *Evidence) listAxis(at int, cells []int) any {
	axis, parts := r.Plan.Axes[at], r.Plan.Split(cells, at)
	var levels list
	for _, part := range parts {
		x, isNumber := numberOf(part.Level)
		if !isNumber {
			return textAxis{axis.Name, len(parts)}
		}
		levels.values = append(levels.values, x)
		levels.labels = append(levels.labels, axis.Name+"="+part.Name)
	}
	return levels
}

var logarithmForm = regexp.MustCompile(`^\s*(log|log2|log10)\(\s*(.*?)\s*\)\s*$`)

// splitLogarithm reads the second argument of slope, such as "log2(members)". The logarithm is nil for a plain axis.
func splitLogarithm(argument string) (axis string, logarithm func(float64) float64) {
	parts := logarithmForm.FindStringSubmatch(argument)
	if parts == nil {
		return argument, nil
	}
	return parts[2], map[string]func(float64) float64{"log": portable.Log, "log2": log2, "log10": log10}[parts[1]]
}

// numberOf converts an axis's value to a number. A duration is in seconds, and true is 1.
func numberOf(level define.Level) (x float64, isNumber bool) {
	switch value := level.Value.(type) {
	case bool:
		return truth(value), true
	case string:
		if duration, err := time.ParseDuration(value); err == nil {
			return duration.Seconds(), true
		}
	}
	return level.Quantity()
}

// readDuration converts the duration of a table's row or a figure's point to seconds.
func readDuration(operand any) any {
	if text, isText := operand.(string); isText {
		if duration, err := time.ParseDuration(text); err == nil {
			return duration.Seconds()
		}
	}
	return operand
}
