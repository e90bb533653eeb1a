package sweep

import (
	"fmt"

	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/preset"
)

// FindFilter returns the path and the keys of the section that configures a trial's Vivaldi, if its preset has no latency
// filter, and so a percentile of 0. Otherwise, the section is nil.
func FindFilter(spec trial.Spec) (path string, section map[string]any) {
	path = map[string]string{"vivaldi": "system", "swim": "system.coordinates"}[protocolOf(spec.System)]
	section, _ = spec.Given(path).(map[string]any)
	if section["filter_window"] == nil && section["filter_percentile"] == nil {
		return path, nil
	}
	if defaults, err := preset.VivaldiOf(path, section); err != nil || defaults.FilterPercentile != 0 {
		return path, nil
	}
	return path, section
}

// checkFilters requires a percentile for a latency filter that would otherwise be a moving minimum.
func (p *Grid) checkFilters() error {
	for _, c := range p.Configurations {
		path, section := FindFilter(c.Spec)
		var window int
		if section["filter_percentile"] != nil || trial.Decode(path, section["filter_window"], &window) != nil || window <= 1 {
			continue
		}
		return p.Blame(c, &trial.KeyError{Key: path + ".filter_window", Err: fmt.Errorf("a window above 1 needs a percentile; "+
			"set %s.filter_percentile to 50 for a moving median, or to 0 for a moving minimum, in the configurations that have this preset", path)})
	}
	return nil
}
