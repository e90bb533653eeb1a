package export

import (
	"fmt"
	"maps"
	"slices"

	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/trial"
)

// missingEvents counts, by metric, the events that hadn't come when their measurement ended. An export has no time for them.
type missingEvents map[string]struct{ missing, all int }

func (m missingEvents) add(metric string, values []float64, waits trial.Waits) {
	count := m[metric]
	count.missing, count.all = count.missing+waits.CountMissing(), count.all+len(values)+waits.Untimed
	if !waits.AreValues {
		count.all += len(waits.Missing)
	}
	m[metric] = count
}

func (m missingEvents) describe(experiment string) (notes []string) {
	for _, metric := range slices.Sorted(maps.Keys(m)) {
		if count := m[metric]; count.missing > 0 {
			notes = append(notes, fmt.Sprintf("%s: the export lacks the %s of %d of %d events, which hadn't come when their measurement ended. "+
				"A script's statistics of it can therefore be too low, whereas those of `repro` allow for these events.",
				experiment, metric, count.missing, count.all))
		}
	}
	return notes
}

// DescribeMissing returns a note for each waiting time of which [Results] lacks events.
func DescribeMissing(r *run.Results) []string {
	counts := missingEvents{}
	for _, metric := range r.Plan.Definition.Measure {
		traits := r.Plan.TraitsOf(metric)
		for i, cell := range r.Plan.Cells {
			if !cell.Measures(metric) {
				continue
			}
			for _, seen := range r.Trials[i] {
				counts.add(metric, seen.Samples[metric], seen.WaitsOf(metric, traits, cell.Spec))
			}
		}
	}
	return counts.describe(r.Plan.Definition.Address())
}

// DescribeMissingStored does the same for [Stored].
func DescribeMissingStored(f run.StoredFile) []string {
	counts := missingEvents{}
	for _, c := range f.Configurations {
		for _, metric := range listMeasures(c.Trials) {
			for _, seen := range c.Trials {
				counts.add(metric, seen.Samples[metric], seen.WaitsOf(metric, trial.Traits{}, trial.Spec{}))
			}
		}
	}
	return counts.describe(f.Path)
}
