package export

import (
	"io"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/trial"
)

// Stored is like [Results] for files that are read without their definitions. The files have no units or axes, so one
// column has each configuration's label.
func Stored(w io.Writer, files []run.StoredFile, asJSON bool) error {
	out, err := newRowWriter(w, []string{"experiment", "version", "configuration", "seed", "measure", "at", "value", "results"}, asJSON)
	if err != nil {
		return err
	}
	for _, f := range files {
		id, _, _ := strings.Cut(f.Experiment, "@")
		for _, c := range f.Configurations {
			measures := listMeasures(c.Trials)
			for t, seen := range c.Trials {
				for _, measure := range measures {
					out.numeric["at"] = len(seen.Maps[measure]) == 0
					for _, v := range exported(measure, seen) {
						if err := out.write([]string{id, strconv.Itoa(f.Version), c.Label, strconv.Itoa(t + 1), v.measure, v.at, v.value, f.Path}); err != nil {
							return err
						}
					}
				}
			}
		}
	}
	return out.flush()
}

// listMeasures returns the metrics that any of the trials has, in alphabetical order.
func listMeasures(trials []trial.Observations) (names []string) {
	for _, seen := range trials {
		names = slices.AppendSeq(slices.AppendSeq(slices.AppendSeq(names, maps.Keys(seen.Samples)), maps.Keys(seen.Series)), maps.Keys(seen.Maps))
	}
	slices.Sort(names)
	return slices.Compact(names)
}
