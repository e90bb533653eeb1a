package workspace

import (
	"bytes"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"strings"
)

// FindEdit names a file that the program embeds and that has another content below root; it is empty if there is none.
func (p *Program) FindEdit(root string) string {
	if name := findEdited(p.Source, filepath.Join(root, p.Folder), ""); name != "" {
		return path.Join(p.Folder, name)
	}
	return ""
}

// FindEditedCode names a Go file of source that has another content in dir; it is empty if there is none.
func FindEditedCode(source fs.FS, dir string) string { return findEdited(source, dir, ".go") }

// findEdited compares the files whose names end in suffix, except tests. An absent file contradicts nothing,
// since a program may run far from its source.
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
