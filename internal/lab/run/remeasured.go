package run

import (
	"maps"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/trial"
)

// Remeasured holds one configuration's new and recorded trials. Each list starts with seed 1, and Recorded has at least as
// many trials as Measured, unless the configuration isn't in the recording.
type Remeasured struct {
	// Name has the values of the axes that vary in this run, and Shared those of the others.
	Name, Shared       string
	Measured, Recorded []trial.Observations
}

// LoadRemeasured returns the recording that a plan ignored because of [Request.MeasuresAgain], and the trials of each of its
// configurations. The recording is nil if there is none.
func (l *Runner) LoadRemeasured(p *Plan) (*Recording, []Remeasured, error) {
	if !p.Request.MeasuresAgain() {
		return nil, nil, nil
	}
	recorded := *p
	recorded.Request.KeepsRecordings = true
	if err := l.readRecordings(&recorded); err != nil {
		return nil, nil, err
	}
	recording := recorded.recordings[p.Request.World]
	if recording == nil {
		return nil, nil, nil
	}
	results, err := l.Load(p)
	if err != nil {
		return nil, nil, err
	}
	var all []Remeasured
	for i, c := range p.Cells {
		one := Remeasured{Name: nameAxes(p, c, true), Shared: nameAxes(p, c, false), Measured: results.Trials[i]}
		if k := l.findRecorded(&recorded, c); k != nil {
			trials, err := recordedTrials{recording.file, k}.read()
			if err != nil {
				return nil, nil, err
			}
			for _, number := range slices.Sorted(maps.Keys(trials)) {
				one.Recorded = append(one.Recorded, trials[number])
			}
		}
		all = append(all, one)
	}
	return recording, all, nil
}

// nameAxes is [Plan.Name] for only the axes that have several values, or only those that have one.
func nameAxes(p *Plan, c Cell, varying bool) string {
	var parts []string
	for i, axis := range p.Axes {
		if len(axis.Levels) > 1 == varying {
			parts = append(parts, axis.Name+"="+c.Levels[i].Name)
		}
	}
	return strings.Join(parts, " ")
}
