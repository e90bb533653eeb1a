package external

import (
	"crypto/sha256"
	"fmt"
	"maps"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/worlds/process"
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

// WatchCommand returns a function that fails once a command's executable, or a script or executable that it names, has
// changed. Other files that it names may be its output.
func WatchCommand(dir string, command ...string) func() error {
	var programs []string
	if executable, err := exec.LookPath(command[0]); err == nil {
		programs = append(programs, executable)
	}
	for _, f := range findNamedFiles(dir, command) {
		_, notExecutable := exec.LookPath(f.path)
		if notExecutable == nil || slices.Contains(slices.Concat(sourceKinds, shellKinds), filepath.Ext(f.path)) {
			programs = append(programs, f.path)
		}
	}
	checks, digests := map[string]func() error{}, map[string]string{}
	for _, path := range programs {
		checks[path], digests[path] = process.WatchFile(path), digestFile(path)
	}
	return func() error {
		for _, path := range programs {
			if err := checks[path](); err != nil && digestFile(path) != digests[path] { // A build may rewrite the same bytes.
				return err
			}
		}
		return nil
	}
}

func digestFile(path string) string {
	h := sha256.New()
	hashFile(h, path)
	return string(h.Sum(nil))
}
