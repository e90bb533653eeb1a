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
	// Computed trials run on this machine, and are cached.
	Computed Source = iota
	// Referenced trials are read from stored results. Unless a dataset is missing, a sample is rerun and compared, and any
	// seeds that the file lacks are computed.
	Referenced
	// Recorded trials cannot be repeated, and are read from a recording.
	Recorded
	// Unrecorded trials cannot be repeated and are in no recording, or the user asked to measure them again. They run only if
	// the user passes --world or --rerecord, and are then cached.
	Unrecorded
	// Unavailable trials need a dataset that isn't installed, and have no stored results.
	Unavailable
)

// findSource decides whether a configuration's trials are computed, read from
// stored results or a recording, or unavailable, and sets its [Source]. Call
// [Runner.findDatasets] first.
func (l *Runner) findSource(p *Plan, c *Cell) (err error) {
	if c.canonical, err = c.canonicalize(); err != nil {
		return p.Definition.Wrap(err)
	}
	_, unrepeatable := c.World.(trial.Recorded)
	if !unrepeatable {
		err = l.findReference(p, c)
	} else if k := l.findRecorded(p, *c); k != nil {
		c.recorded, c.canonical = k, k.spec // equal, except for keys that restore an old model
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

// findRecorded returns a configuration's trials in the plan's recordings, or nil.
func (l *Runner) findRecorded(p *Plan, c Cell) *recordedCell {
	if r := p.recordings[c.Spec.World]; r != nil {
		if k, _ := r.find(p, c); k != nil && (k.code != "" || !l.meansAnother(c, r.root == l.Swimlab)) {
			return k
		}
	}
	return nil
}

// meansAnother reports whether a file of swimlab's own trials must not be used for a configuration, because the user's
// program has redefined a name in it, such as a layer's. foreign marks a built-in file in a user's workspace. Outside such
// a workspace, all files are swimlab's.
func (l *Runner) meansAnother(c Cell, foreign bool) bool {
	return (foreign || l.Swimlab == "") && added.Hidden(c.Spec) != ""
}

// namesOfCode returns the forms in which a file may have stored the fingerprint of a user's code: the current form, the
// less exact one of earlier releases, and none.
func namesOfCode(code string) []string { return slices.Compact([]string{code, FormerCode(code), ""}) }

// UnknownCode returns a note for each recording or file of stored results that ran a user's code but lacks its exact
// fingerprint. Earlier releases wrote such files, and their trials are still used.
func (p *Plan) UnknownCode() (notes []string) {
	const form = "%s does not record which version of your code produced it. If your code has changed since then, run `repro %s`."
	for _, c := range p.Cells {
		switch {
		case added.CodeOf(c.Spec) == "":
		case c.Source == Recorded && c.recorded.code != added.CodeOf(c.Spec):
			notes = append(notes, fmt.Sprintf(form, p.recordings[c.Spec.World].file, p.rerecordCommand()))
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

// WithKey returns a copy of the configuration that reads an earlier run's results, given that run's cache key and code
// fingerprint. The copy is [Unavailable] if the key is empty, or if its recording has since been replaced.
func (l *Runner) WithKey(c Cell, key Key, code string) Cell {
	switch {
	case key == "" || c.IsRecorded() && code != c.Code:
		c.Source = Unavailable
	case key != c.Key:
		c = c.WithSpec(l.Store.specOf(key, c.Spec))
		c.Key, c.Source, c.reference, c.Missing = key, Computed, nil, nil
	}
	return c
}
