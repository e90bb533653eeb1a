package lab

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/text/number"
	"github.com/swimlab/swimlab/internal/worlds/coordinates"
)

// datasetWarnings warns about sites that match no node in a dataset, and about node pairs that it has no latency
// for.
func datasetWarnings(r *run.Results) (notes []string) {
	for i, trials := range r.Trials {
		dataset := r.Plan.Cells[i].Spec.Network["dataset"]
		for _, seen := range trials {
			if len(seen.Unplaced) > 0 {
				notes = append(notes, fmt.Sprintf("Warning: %v has no node called %s. Members at an unmatched site run on random nodes, which can be far apart. "+
					"Name each site after a node from `repro datasets show %[1]v`.", dataset, strings.Join(seen.Unplaced, " or ")))
			}
			if seen.Unjudged > 0 {
				notes = append(notes, fmt.Sprintf("Warning: %s%% of the pairs of nodes were not measured in %v. "+
					"Prediction errors cover only the measured pairs, so they may look too low. "+
					"To reject such datasets, set network.unmeasured: refuse.", number.Rounded(100*seen.Unjudged, 3), dataset))
			}
		}
	}
	slices.Sort(notes)
	return append(slices.Compact(notes), describeTimeouts(r)...)
}

// describeTimeouts has one note for all the datasets in which Vivaldi's trials found timeouts.
func describeTimeouts(r *run.Results) []string {
	counted, total := map[string]bool{}, 0
	for i, trials := range r.Trials {
		if dataset, _ := r.Plan.Cells[i].Spec.Network["dataset"].(string); len(trials) > 0 && trials[0].Timeouts > 0 && !counted[dataset] {
			counted[dataset], total = true, total+trials[0].Timeouts
		}
	}
	names := slices.Sorted(maps.Keys(counted))
	switch len(names) {
	case 0:
		return nil
	case 1:
		return []string{coordinates.DescribeTimeouts(total, names[0])}
	}
	return []string{coordinates.DescribeTimeouts(total, fmt.Sprintf("%d datasets or slices (such as %s)", len(names), names[0]))}
}
