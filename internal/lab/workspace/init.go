package workspace

import (
	"bytes"
	"embed"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"text/template"

	"golang.org/x/mod/modfile"
	"golang.org/x/mod/module"
)

//go:embed template/[A-Za-z]*.tmpl
var templates embed.FS

// SourceFolder is where a workspace with a Go module has swimlab's source.
const SourceFolder = "swimlab"

// nameForm matches workspace names, which must also be valid in directory names, file names, and module paths.
var nameForm = regexp.MustCompile(`^[a-z][a-z0-9]*([-_][a-z0-9]+)*$`)

// Init creates a workspace with a sample experiment and paper in dir, which must be new or contain only hidden
// files. If swimlab's source is given, the workspace is also a Go module with a sample layer.
func Init(dir string, source fs.FS) error {
	whole, err := filepath.Abs(dir)
	if err != nil {
		return err
	}
	name := filepath.Base(whole)
	if !nameForm.MatchString(name) {
		return fmt.Errorf("%q is not a valid workspace name; use lowercase letters, digits and hyphens, such as mypaper or gossip2027", name)
	}
	files, err := skeleton(name, source)
	if err != nil {
		return err
	}
	if source != nil && isBelowGoWork(whole) {
		files["go.work"] = goWorkFile(files["go.mod"])
	}
	if has(dir, ".gitattributes") { // the user's own rules stay
		delete(files, ".gitattributes")
	}
	return Create(dir, files, source)
}

// Create writes files, and source unless it is nil, into dir, which must be new or empty but for hidden files.
func Create(dir string, files map[string][]byte, source fs.FS) error {
	entries, err := os.ReadDir(dir)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("%w; choose a new or empty directory", err)
	}
	for _, entry := range entries {
		if !strings.HasPrefix(entry.Name(), ".") || files[entry.Name()] != nil {
			return fmt.Errorf("%s already contains %s; choose a new or empty directory", dir, entry.Name())
		}
	}
	isNew := err != nil
	if err = write(dir, files, source); err == nil {
		return nil
	}
	// Remove what was written, so that the user can retry. None of these files existed before.
	for _, file := range append(slices.Collect(maps.Keys(files)), SourceFolder) {
		top, _, _ := strings.Cut(file, "/")
		_ = os.RemoveAll(filepath.Join(dir, top))
	}
	if isNew {
		_ = os.Remove(dir)
	}
	return fmt.Errorf("%w; the workspace was not created", err)
}

func write(dir string, files map[string][]byte, source fs.FS) error {
	for file, text := range files {
		if err := writeFile(dir, file, text); err != nil {
			return err
		}
	}
	if source == nil {
		return nil
	}
	dir = filepath.Join(dir, SourceFolder)
	if err := WriteSource(source, dir); err != nil {
		return err
	}
	return writeOriginalSums(source, dir)
}

// initTemplates has the name of the template for each path that every new workspace has.
var initTemplates = map[string]string{
	Settings: "repro.yaml", ".gitignore": "gitignore", ".gitattributes": "gitattributes",
	"Makefile": "Makefile", "README.md": "README.md", "paper/paper.tex": "paper.tex",
}

// ListInitFiles returns the paths that [Init] writes, other than the sample definition and Go source.
func ListInitFiles() []string { return slices.Collect(maps.Keys(initTemplates)) }

// skeleton returns the contents of a new workspace's files, by path.
func skeleton(name string, source fs.FS) (files map[string][]byte, err error) {
	from := maps.Clone(initTemplates)
	from["experiments/"+name+"/accused.yaml"] = "accused.yaml"
	files = map[string][]byte{}
	if source != nil {
		from["main.go"] = "main.go"
		if files["go.mod"], err = moduleFile(name, source); err != nil {
			return nil, err
		}
		if files["go.sum"], err = fs.ReadFile(source, "go.sum"); err != nil {
			return nil, err
		}
	}
	all, err := template.New("").Delims("«", "»").ParseFS(templates, "template/*")
	if err != nil {
		return nil, err
	}
	for file, called := range from {
		var text bytes.Buffer
		if err := all.ExecuteTemplate(&text, called+".tmpl", map[string]any{"Name": name, "Go": source != nil}); err != nil {
			return nil, err
		}
		files[file] = text.Bytes()
	}
	return files, nil
}

// moduleFile returns a workspace's go.mod, which takes swimlab from [SourceFolder]. It requires the same dependency
// versions as swimlab, so that it builds offline on a machine that has built swimlab.
func moduleFile(name string, source fs.FS) ([]byte, error) {
	text, err := fs.ReadFile(source, "go.mod")
	if err != nil {
		return nil, err
	}
	ours, err := modfile.Parse("go.mod", text, nil)
	if err != nil {
		return nil, err
	}
	version := strings.TrimSuffix(moduleVersion(), "+dirty")
	if module.Check(Module, version) != nil {
		version = unversioned
	}
	required := []*modfile.Require{{Mod: module.Version{Path: Module, Version: version}}}
	for _, r := range ours.Require {
		required = append(required, &modfile.Require{Mod: r.Mod, Indirect: true})
	}
	var f modfile.File
	if err := errors.Join(f.AddModuleStmt("example.org/"+name), f.AddGoStmt(ours.Go.Version)); err != nil {
		return nil, err
	}
	f.SetRequireSeparateIndirect(required)
	if err := f.AddReplace(Module, "", "./"+SourceFolder, ""); err != nil {
		return nil, err
	}
	return f.Format()
}
