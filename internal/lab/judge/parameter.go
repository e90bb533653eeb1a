package judge

import (
	"cmp"
	"regexp"
	"strconv"
	"strings"
	"time"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/lab/sweep"
)

// oneUnit matches a duration such as 500us.
var oneUnit = regexp.MustCompile(`^([0-9.]+)(ns|us|µs|ms|s|m|h)$`)

// unitsInPrint has the units that a paper spells differently.
var unitsInPrint = map[string]string{"us": "µs", "m": "min"}

// CiteParameter returns what a paper prints for a parameter: a text such as "30 s" or "8, 16, 32".
func CiteParameter(p *run.Plan, spec define.ValueSpec) (string, error) {
	all := make([]sweep.Configuration, len(p.Cells))
	for i, c := range p.Cells {
		all[i] = c.Configuration
	}
	values, err := sweep.ListParameter(p.Axes, all, spec.Parameter)
	texts := make([]string, len(values))
	for i, value := range values {
		level := define.LevelOf(spec.Parameter, value)
		texts[i] = level.Name
		if x, isNumber := level.Number(); isNumber {
			texts[i] = strconv.FormatFloat(x, 'f', -1, 64)
		} else if parts := oneUnit.FindStringSubmatch(level.Name); parts != nil {
			texts[i] = parts[1] + " " + cmp.Or(unitsInPrint[parts[2]], parts[2])
		} else if d, err := time.ParseDuration(level.Name); err == nil { // such as 1m30s
			texts[i] = strconv.FormatFloat(d.Seconds(), 'f', -1, 64) + " s"
		}
	}
	return strings.Join(texts, ", "), err
}
