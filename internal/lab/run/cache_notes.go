package run

import (
	"maps"
	"slices"
)

// CacheNotes has a note for each external world of the plans whose cached trials may outlive an edit of its program.
func (l *Runner) CacheNotes(plans []*Plan) (notes []string) {
	for _, p := range plans {
		for _, c := range p.Cells {
			world, isExternal := c.World.(interface{ CacheNote() string })
			if !isExternal || !l.MayRun(c) {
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
			if isExternal && l.MayRun(c) && watches[c.Spec.World] == nil {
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
