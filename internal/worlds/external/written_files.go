package external

import (
	"crypto/sha256"
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strings"
)

// WatchFiles remembers the files that the world's arguments name. Call the returned function after running trials to
// get a note for each file that has changed meanwhile, since that invalidates the cached trials.
func (w *World) WatchFiles() func() []string {
	before := w.digestNamedFiles()
	return func() (notes []string) {
		after := w.digestNamedFiles()
		for _, name := range slices.Sorted(maps.Keys(after)) {
			if before[name] != after[name] {
				notes = append(notes, fmt.Sprintf("%s changed during this run. The command of the world %s names it, so repro treats it as "+
					"an input, and won't reuse these trials. If it's an output, keep the cache by giving it a name that ends in .log, "+
					"or by passing its directory in a flag such as --out=DIR.", name, w.Called))
			}
		}
		return notes
	}
}

func (w *World) digestNamedFiles() map[string]string {
	digests := map[string]string{}
	for _, f := range findNamedFiles(w.Dir, append([]string{""}, w.Arguments...)) {
		h := sha256.New()
		if hashFile(h, f.path); f.isDir {
			hashFolder(h, f.path, "")
		}
		digests[strings.TrimPrefix(f.path, w.Dir+string(filepath.Separator))] = string(h.Sum(nil))
	}
	return digests
}
