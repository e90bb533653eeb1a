package workspace

import (
	"bytes"
	"cmp"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"golang.org/x/mod/modfile"

	"github.com/swimlab/swimlab/internal/text/leftover"
)

// FindEdit detects a stale build. It returns a source file under root that was changed or added after the program
// was built, or "" if there is none.
func (p *Program) FindEdit(root string) string {
	dir := filepath.Join(root, p.Folder)
	if name := findEdited(p.Source, dir, ""); name != "" {
		return path.Join(p.Folder, name)
	}
	for _, pattern := range p.patterns {
		matches, _ := fs.Glob(os.DirFS(dir), pattern) // the compiler has checked it
		inFolders, _ := fs.Glob(os.DirFS(dir), pattern+"/[^._]*.go")
		for _, name := range slices.DeleteFunc(append(matches, inFolders...), leftover.Is) {
			if _, err := fs.Stat(p.Source, name); err != nil && !strings.HasSuffix(name, "_test.go") {
				return path.Join(p.Folder, name)
			}
		}
	}
	return ""
}

// FindCopy returns the local directory that a replace directive in the workspace's go.mod gives for swimlab, or "".
func (w Workspace) FindCopy() string {
	text, _ := os.ReadFile(filepath.Join(w.Dir, "go.mod")) // a workspace need not be a module
	file, err := modfile.Parse("go.mod", text, nil)
	if err != nil {
		return "" // the next build reports it
	}
	for _, r := range file.Replace {
		switch {
		case r.Old.Path != Module || r.New.Version != "":
		case filepath.IsAbs(r.New.Path):
			return r.New.Path
		default:
			return filepath.Join(w.Dir, r.New.Path)
		}
	}
	return ""
}

// FindEditedCode returns a Go file whose contents differ between source and dir, or that dir adds to one of source's
// packages. It returns "" if there is none.
func FindEditedCode(source fs.FS, dir string) string {
	return cmp.Or(findEdited(source, dir, ".go"), findAdded(source, dir))
}

func findAdded(source fs.FS, dir string) (added string) {
	_ = fs.WalkDir(source, ".", func(folder string, entry fs.DirEntry, _ error) error { // Embedded files can always be read.
		if entry == nil || !entry.IsDir() {
			return nil
		}
		pattern := path.Join(folder, "[^._]*.go")
		built, _ := fs.Glob(source, pattern) // The pattern is valid.
		here, _ := fs.Glob(os.DirFS(dir), pattern)
		for _, name := range here {
			if built != nil && !slices.Contains(built, name) && !strings.HasSuffix(name, "_test.go") && !leftover.Is(name) {
				added = name
				return fs.SkipAll
			}
		}
		return nil
	})
	return added
}

// findEdited returns the first non-test file ending in suffix that differs between source and dir. Files missing
// from dir don't count, because a binary may run without its source.
func findEdited(source fs.FS, dir, suffix string) (edited string) {
	_ = fs.WalkDir(source, ".", func(name string, _ fs.DirEntry, _ error) error { // embedded files can always be read
		if !strings.HasSuffix(name, suffix) || strings.HasSuffix(name, "_test.go") {
			return nil
		}
		built, _ := fs.ReadFile(source, name)
		if here, err := os.ReadFile(filepath.Join(dir, name)); err == nil && !bytes.Equal(here, built) {
			edited = name
			return fs.SkipAll
		}
		return nil
	})
	return edited
}
