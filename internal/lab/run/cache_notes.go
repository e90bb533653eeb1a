package run

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
)

// CacheNotes has a note for each external world of the plans whose cached trials may outlive an edit of its program.
func (l *Runner) CacheNotes(plans []*Plan) (notes []string) {
	for _, p := range plans {
		for _, c := range p.Cells {
			world, isExternal := c.World.(interface{ CacheNote() string })
			if !isExternal || !p.Request.MayRun(c) {
				continue
			}
			if note := world.CacheNote(); note != "" && !slices.Contains(notes, note) {
				notes = append(notes, note)
			}
		}
	}
	return notes
}

// WatchWorldFiles returns a function to call after running the plans. It returns a note for each file whose change
// during the run has cost an external world its cache.
func (l *Runner) WatchWorldFiles(plans []*Plan) func() []string {
	watches := map[string]func() []string{}
	for _, p := range plans {
		for _, c := range p.Cells {
			world, isExternal := c.World.(interface{ WatchFiles() func() []string })
			if isExternal && p.Request.MayRun(c) && watches[c.Spec.World] == nil {
				watches[c.Spec.World] = world.WatchFiles()
			}
		}
	}
	return func() (notes []string) {
		for _, name := range slices.Sorted(maps.Keys(watches)) {
			notes = append(notes, watches[name]()...)
		}
		return notes
	}
}

// isCachedOnly reports whether a configuration's results are measured trials that no recording holds.
func (l *Runner) isCachedOnly(p *Plan, c Cell) bool {
	if c.Source != Unrecorded {
		return false
	}
	finished, _, _ := l.Store.Finished(c) // Loading the results reports any error.
	return len(finished) >= p.Trials
}

// LacksTrials reports whether a plan has configurations in a world that are neither recorded nor cached.
func (l *Runner) LacksTrials(p *Plan, world string) bool {
	return slices.ContainsFunc(p.Cells, func(c Cell) bool { return c.Spec.World == world && c.Source == Unrecorded && !l.isCachedOnly(p, c) })
}

// WarnOfCachedOnly has a line for each published experiment whose measurements would be lost with the cache.
func (l *Runner) WarnOfCachedOnly(published []*Plan) (warnings []string) {
	for _, p := range published {
		if slices.ContainsFunc(p.Cells, func(c Cell) bool { return l.isCachedOnly(p, c) }) {
			d := cmp.Or(p.Definition.ControlOf(), p.Definition)
			warnings = append(warnings, fmt.Sprintf("warning: the numbers of %s in paper/ come from measured trials that exist only in the cache, "+
				"so nobody else can check them. To measure them anew and keep them, run `repro %s`.", d.Address(), p.rerecordCommand()))
		}
	}
	return slices.Compact(warnings)
}
