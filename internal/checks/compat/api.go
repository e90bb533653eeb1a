package compat

import (
	"archive/zip"
	"bytes"
	"context"
	"errors"
	"fmt"
	"go/importer"
	"go/token"
	"go/types"
	"io"
	"os"
	"slices"
	"strings"

	"golang.org/x/exp/apidiff"
	"golang.org/x/tools/go/gcexportdata"
	"golang.org/x/tools/go/packages"
)

const module = "github.com/swimlab/swimlab"

// API is the packages of a checkout that another module can import.
type API struct {
	files    *token.FileSet
	packages []*types.Package
}

// LoadAPI type-checks the public packages of a checkout.
func LoadAPI(ctx context.Context, checkout string) (API, error) {
	api := API{files: token.NewFileSet()}
	config := &packages.Config{Context: ctx, Dir: checkout, Fset: api.files, Mode: packages.NeedName}
	all, err := packages.Load(config, "./...")
	if err != nil {
		return api, err
	}
	var public []string
	for _, p := range all {
		if p.Name != "main" && !strings.Contains(p.PkgPath+"/", "/internal/") {
			public = append(public, p.PkgPath)
		}
	}
	config.Mode |= packages.NeedExportFile
	loaded, err := packages.Load(config, public...)
	// The standard library's importer always matches the compiler. The one in x/tools can't read a newer Go's export data.
	exportFiles := map[string]string{}
	compiled := importer.ForCompiler(api.files, "gc", func(path string) (io.ReadCloser, error) { return os.Open(exportFiles[path]) })
	for _, p := range loaded {
		for _, problem := range p.Errors {
			err = errors.Join(err, problem)
		}
		if exportFiles[p.PkgPath] = p.ExportFile; p.ExportFile == "" {
			continue // it has only tests, or doesn't compile
		}
		checked, problem := compiled.Import(p.PkgPath)
		if err = errors.Join(err, problem); problem == nil && slices.ContainsFunc(checked.Scope().Names(), token.IsExported) {
			api.packages = append(api.packages, checked)
		}
	}
	return api, err
}

// write stores each package's export data in a ZIP file, under its import path.
func (a API) write(file string) error {
	var packed bytes.Buffer
	z := zip.NewWriter(&packed)
	for _, p := range a.packages {
		w, err := z.Create(p.Path())
		if err != nil {
			return err
		}
		// Without the files, the data has no positions and so none of this machine's paths.
		if err := gcexportdata.Write(w, nil, p); err != nil {
			return err
		}
	}
	if err := z.Close(); err != nil {
		return err
	}
	return writeFile(file, packed.String())
}

// ReadAPI reads a release's api.zip.
func ReadAPI(file string) (API, error) {
	api := API{files: token.NewFileSet()}
	z, err := zip.OpenReader(file)
	if err != nil {
		return api, err
	}
	defer z.Close()
	imported := map[string]*types.Package{}
	for _, entry := range z.File {
		data, err := entry.Open()
		if err != nil {
			return api, err
		}
		p, err := gcexportdata.Read(data, api.files, imported, entry.Name)
		if err := errors.Join(err, data.Close()); err != nil {
			return api, err
		}
		api.packages = append(api.packages, p)
	}
	return api, nil
}

// Breaks lists the changes since a release that can keep a program from compiling.
func (a API) Breaks(release API) []string {
	var breaks []string
	for _, was := range release.packages {
		name := strings.TrimPrefix(was.Path(), module+"/")
		at := slices.IndexFunc(a.packages, func(p *types.Package) bool { return p.Path() == was.Path() })
		if at < 0 {
			breaks = append(breaks, fmt.Sprintf("go %s: removed", name))
			continue
		}
		for _, change := range apidiff.Changes(was, a.packages[at]).Changes {
			if !change.Compatible {
				breaks = append(breaks, fmt.Sprintf("go %s: %s", name, strings.ReplaceAll(change.Message, module+"/", "")))
			}
		}
	}
	slices.Sort(breaks)
	return breaks
}
