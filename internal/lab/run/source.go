package run

import (
	"fmt"
	"slices"

	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/added"
)

// Source says where a cell's trials come from. Planning decides it once, in [Runner.findSource].
type Source int

const (
	// Computed trials run here and lie in the store.
	Computed Source = iota
	// Referenced trials are read from reference results. Some are computed here and compared,
	// unless a dataset is missing; so are those that the reference lacks.
	Referenced
	// Recorded trials cannot be repeated, and are read from a recording.
	Recorded
	// Unrecorded trials cannot be repeated and are in no recording. They run, into the store,
	// only when the user asks with --world or --rerecord.
	Unrecorded
	// Unavailable trials need a dataset that is not here, and are in no reference.
	Unavailable
)

// findSource decides where the trials of a cell come from. Its datasets are known.
func (l *Runner) findSource(p *Plan, c *Cell) (err error) {
	if c.canonical, err = c.Spec.Canonical(); err != nil {
		return p.Definition.Wrap(err)
	}
	_, unrepeatable := c.World.(trial.Recorded)
	if !unrepeatable {
		err = l.findReference(p, c)
	} else if r := p.recordings[c.Spec.World]; r != nil {
		if k, _ := r.find(p, *c); k != nil && (k.code != "" || !l.meansAnother(*c, r.root == l.Swimlab)) {
			c.recorded, c.canonical = k, k.spec // equal, except for keys that restore an old model
		}
	}
	switch {
	case c.reference != nil:
		c.Source = Referenced
	case len(c.Missing) > 0:
		c.Source = Unavailable
	case c.recorded != nil:
		c.Source = Recorded
	case unrepeatable:
		c.Source = Unrecorded
	}
	return err
}

// meansAnother says that a file of trials is swimlab's, and that a name in the cell's parameters meant something
// else there than it does in this program. Outside a user's workspace all files are swimlab's.
func (l *Runner) meansAnother(c Cell, foreign bool) bool {
	return (foreign || l.Swimlab == "") && added.Hidden(c.Spec) != ""
}

// namesOfCode lists how a file may name a program's code: as it is named today, then less exactly, as earlier releases did.
func namesOfCode(code string) []string { return slices.Compact([]string{code, FormerCode(code), ""}) }

// UnknownCode has a note for each recording or reference that has trials of a program's own code and does not
// say which code that was. Earlier releases wrote such files, and they are still drawn from.
func (p *Plan) UnknownCode() (notes []string) {
	const form = "%s does not record which version of your code produced it. If your code has changed since then, run `repro %s`."
	for _, c := range p.Cells {
		switch {
		case added.CodeOf(c.Spec) == "":
		case c.Source == Recorded && c.recorded.code != added.CodeOf(c.Spec):
			notes = append(notes, fmt.Sprintf(form, p.recordings[c.Spec.World].file, "run "+p.Definition.Address()+" --rerecord"))
		case c.Source == Referenced && !c.reference.namesCode:
			notes = append(notes, fmt.Sprintf(form, c.reference.file.Path, "reference "+c.reference.file.Experiment))
		}
	}
	slices.Sort(notes)
	return slices.Compact(notes)
}

// Unavailable says that a cell can be neither computed nor read, for lack of a dataset.
func (c Cell) Unavailable() bool { return c.Source == Unavailable }

// IsRecorded says that the cell's world cannot be repeated, whether or not there is a recording.
func (c Cell) IsRecorded() bool {
	_, is := c.World.(trial.Recorded)
	return is
}

// repeatable says that trials of the cell can be computed here, with the same results each time.
func (c Cell) repeatable() bool {
	return c.Source == Computed || c.Source == Referenced && len(c.Missing) == 0
}

// MayRun says whether this lab runs trials of the cell. Those that cannot be repeated take the
// user's consent, and while recording nothing else runs.
func (l *Runner) MayRun(c Cell) bool {
	if c.Source == Unrecorded {
		return l.Rerecord || l.World != ""
	}
	return c.repeatable() && !l.Rerecord
}

// mayCheck says whether the cell's world may be asked about it, which can start a program.
func (l *Runner) mayCheck(c Cell) bool { return c.repeatable() || l.MayRun(c) }

// stored is what there is of a cell's trials, by their numbers.
func (l *Runner) stored(p *Plan, c Cell) (map[int]trial.Observations, error) {
	if c.Source == Recorded {
		return decodeTrials(p.recordings[c.Spec.World].file, c.recorded.lines)
	}
	trials, err := l.Store.Load(c)
	if err != nil {
		return nil, err
	}
	return trials, c.addRead(trials)
}

// WithKey is the cell as it was on another day, when its results had this key and this code. It is
// unavailable if it cannot be repeated and its recording has been replaced since.
func (l *Runner) WithKey(c Cell, key Key, code string) Cell {
	switch {
	case key == "" || c.IsRecorded() && code != c.Code:
		c.Source = Unavailable
	case key != c.Key:
		c.Key, c.Source, c.reference, c.Missing, c.canonical = key, Computed, nil, nil, nil
		c.Spec = l.Store.specOf(key, c.Spec)
	}
	return c
}
