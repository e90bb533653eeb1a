package judge

import (
	"regexp"
	"strings"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/lab/sweep"
)

// oneUnit matches a duration such as 500us.
var oneUnit = regexp.MustCompile(`^([0-9.]+)(ns|us|µs|ms|s|m|h)$`)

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
		if x, isNumber := level.Number(); isNumber && spec.Digits != nil {
			texts[i] = ValueText(x, spec.Digits)
		} else if parts := oneUnit.FindStringSubmatch(level.Name); parts != nil {
			texts[i] = parts[1] + " " + strings.NewReplacer("us", "µs", "ms", "ms", "m", "min").Replace(parts[2])
		}
	}
	return strings.Join(texts, ", "), err
}
