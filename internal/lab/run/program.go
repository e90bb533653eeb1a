package run

import (
	"crypto/rand"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"go/parser"
	"go/token"
	"io"
	"io/fs"
	"os"
	"path"
	"runtime"
	"runtime/debug"
	"strconv"
	"strings"
	"sync"

	"github.com/swimlab/swimlab/internal/lab/memo"
)

// ProgramOf returns a digest of the running program, which invalidates cached outcomes and figures when the program
// changes. It covers the Go files and assets in source, the dependencies, and the compiler, but not docs, experiment
// definitions, or results. module is the module path of source.
func ProgramOf(source fs.FS, module string) (string, error) {
	h := sha256.New()
	fmt.Fprintln(h, runtime.Version(), runtime.GOARCH, ModuleVersions(module))
	embedded, imported := map[string]bool{module: true}, map[string]bool{} // packages; the root one has only source.go
	err := fs.WalkDir(source, ".", func(name string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case entry.IsDir() && entry.Name() == "testdata":
			return fs.SkipDir
		case entry.IsDir() || !isCodeOrAsset(name):
			return nil
		}
		text, err := fs.ReadFile(source, name)
		fmt.Fprintln(h, name, memo.ContentSum(text))
		if path.Ext(name) == ".go" {
			embedded[path.Join(module, path.Dir(name))] = true
			for _, p := range ImportsFrom(module, text) {
				imported[p] = true
			}
		}
		return err
	})
	for p := range imported {
		if !embedded[p] { // a new package, before `make files`
			fmt.Fprintln(h, Executable())
			break
		}
	}
	return hex.EncodeToString(h.Sum(nil)[:16]), err
}

// isCodeOrAsset reports whether a file of the repository counts toward the
// program's digest. Non-test Go files and assets such as templates do, but
// docs, experiment definitions and results don't.
func isCodeOrAsset(name string) bool {
	if name == "source.go" || name == "internal/carried/files.txt" {
		return false // These only list the embedded files, and change with each new page or experiment.
	}
	if path.Ext(name) == ".go" {
		return !strings.HasSuffix(name, "_test.go")
	}
	top, _, inFolder := strings.Cut(name, "/")
	return inFolder && path.Ext(name) != ".md" && top != "docs" && top != "paper" && top != "notebooks" && top != "experiments"
}

// ImportsFrom lists the packages of a module that a Go file imports.
func ImportsFrom(module string, text []byte) (packages []string) {
	file, _ := parser.ParseFile(token.NewFileSet(), "", text, parser.ImportsOnly) // A syntax error still gives a partial result.
	for _, spec := range file.Imports {
		imported, _ := strconv.Unquote(spec.Path.Value)
		if strings.HasPrefix(imported+"/", module+"/") {
			packages = append(packages, imported)
		}
	}
	return packages
}

// ModuleVersions identifies the code of each module that the running program depends on, by its path.
// It leaves out the module whose source the program embeds.
func ModuleVersions(embedded string) map[string]string {
	return versionsOf(dependencies(), embedded, Executable)
}

func dependencies() []*debug.Module {
	if build, ok := debug.ReadBuildInfo(); ok {
		return build.Deps
	}
	return nil
}

// folderMark begins the version of a module that was built from a folder, by `replace` or go.work.
// The folder may have been edited since the build, so only the executable identifies that code.
const folderMark = "a folder, built into "

// versionsOf maps the path of each module, except embedded, to a string that
// changes when its code does. That is its version, or the executable's digest
// if the module was built from a local directory.
func versionsOf(modules []*debug.Module, embedded string, executable func() string) map[string]string {
	versions := map[string]string{}
	for _, m := range modules {
		switch {
		case m.Path == embedded:
		case m.Version == "(devel)" || m.Replace != nil && (m.Replace.Version == "" || m.Replace.Version == "(devel)"):
			versions[m.Path] = folderMark + executable()
		case m.Replace != nil:
			versions[m.Path] = m.Replace.Path + " " + m.Replace.Version
		default:
			versions[m.Path] = m.Version
		}
	}
	return versions
}

// HasFolderModule says whether one of the [ModuleVersions] is that of a module that was built from a folder.
func HasFolderModule(versions map[string]string) bool {
	for _, version := range versions {
		if strings.HasPrefix(version, folderMark) {
			return true
		}
	}
	return false
}

// packedExecutable is set by the linker; see [PackedLinkerFlag].
var packedExecutable string

// Executable is the digest of the running program's file. It identifies code whose source is not embedded.
var Executable = sync.OnceValue(func() string {
	if packedExecutable != "" {
		return packedExecutable
	}
	digest, err := hashExecutable()
	if err != nil {
		return rand.Text() // A random digest matches no cached result.
	}
	return digest
})

func hashExecutable() (string, error) {
	name, err := os.Executable()
	if err != nil {
		return "", err
	}
	f, err := os.Open(name)
	if err != nil {
		return "", err
	}
	defer f.Close()
	h := sha256.New()
	_, err = io.Copy(h, f)
	return hex.EncodeToString(h.Sum(nil)[:16]), err
}

// PackedLinkerFlag gives another build of this program's source the same [Executable], so that it finds this
// program's results. An archive's script uses it, after it has checked that no file has changed.
func PackedLinkerFlag(module string) string {
	return "-X " + module + "/internal/lab/run.packedExecutable=" + Executable()
}
