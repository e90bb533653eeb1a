package lab

import (
	"fmt"

	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/preset"
)

// warnOfMovingMinimum returns a warning if a trial turns on Vivaldi's latency filter but leaves its percentile at a
// preset's 0. Otherwise, it returns "".
func warnOfMovingMinimum(spec trial.Spec) string {
	for _, key := range []string{"system", "system.coordinates"} { // the vivaldi protocol's section, and SWIM's
		section, _ := spec.Given(key).(map[string]any)
		if section["filter_window"] == nil || section["filter_percentile"] != nil {
			continue
		}
		settings, err := preset.VivaldiOf(key, section)
		if err == nil {
			err = trial.Decode(key, map[string]any{"filter_window": section["filter_window"]}, &settings)
		}
		if err == nil && settings.FilterWindow > 1 && settings.FilterPercentile == 0 {
			return fmt.Sprintf("Warning: %s.filter_window is above 1, but filter_percentile is still the %s preset's 0, so the filter is a moving minimum. "+
				"Set %[1]s.filter_percentile to 50 for a moving median, or to 0 if you want the minimum.", key, settings.Preset)
		}
	}
	return ""
}
