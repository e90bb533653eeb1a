package workspace

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

// Exists reports whether dir is the top of a workspace, even of one without definitions.
func Exists(dir string) bool { return has(dir, Settings) }

func has(dir, name string) bool {
	_, err := os.Lstat(filepath.Join(dir, name))
	return err == nil
}

// AddGo makes an existing workspace a Go module, as [Init] would have, and returns the names that it added. It changes no
// existing file.
func AddGo(dir string, source fs.FS) (added []string, err error) {
	whole, err := filepath.Abs(dir)
	if err != nil {
		return nil, err
	}
	if has(dir, "go.mod") {
		return nil, fmt.Errorf("%s already has a go.mod; use `go run .` there, or move that file away to get a new module", whole)
	}
	for _, name := range []string{"go.sum", SourceFolder} {
		if has(dir, name) {
			return nil, fmt.Errorf("%s already contains %s, which the Go module needs for itself; move it away", whole, name)
		}
	}
	files, err := skeleton(cmp.Or(nameForm.FindString(strings.ToLower(filepath.Base(whole))), "workspace"), source)
	if err != nil {
		return nil, err
	}
	if isBelowGoWork(filepath.Dir(whole)) {
		files["go.work"] = goWorkFile(files["go.mod"])
	}
	maps.DeleteFunc(files, func(name string, _ []byte) bool {
		return !slices.Contains([]string{"go.mod", "go.sum", "go.work", "main.go"}, name) || has(dir, name)
	})
	added = append(slices.Sorted(maps.Keys(files)), SourceFolder)
	if err = write(dir, files, source); err == nil {
		return added, nil
	}
	for _, name := range added { // None of them existed before.
		err = errors.Join(err, os.RemoveAll(filepath.Join(dir, name)))
	}
	return nil, fmt.Errorf("%w; the workspace was not changed", err)
}

var plainRepro = regexp.MustCompile(`(?m)^REPRO\s*[:?]?=\s*repro\s*$`)

// MakesWithoutGo reports whether the workspace's Makefile runs the installed repro even if there is a Go module.
func MakesWithoutGo(dir string) bool {
	text, _ := os.ReadFile(filepath.Join(dir, "Makefile")) // A workspace needn't have one.
	return plainRepro.Match(text)
}
