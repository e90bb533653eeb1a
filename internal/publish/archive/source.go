package archive

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"golang.org/x/mod/modfile"

	"github.com/swimlab/swimlab/internal/lab/workspace"
	"github.com/swimlab/swimlab/internal/publish/public"
)

// Program is a main package that an archive holds the source of.
type Program struct {
	Module  string // the module's folder on this machine
	Place   string // that folder in the archive: "." or a name
	Package string // within the module: "./cmd/repro"
	Linker  string // flags for its build; usually none
}

// FindSwimlab returns the directory of the swimlab module that the program is built with, or "" if that module is vendored.
func (p Program) FindSwimlab(ctx context.Context) (string, error) {
	return runGo(ctx, p.Module, "list", "-m", "-f", "{{.Dir}}", workspace.Module)
}

// AddProgram packs a program's module with its dependencies vendored. It returns the minimum Go version from its go.mod.
func (w *Writer) AddProgram(ctx context.Context, p Program) (oldestGo string, err error) {
	scratch, err := os.MkdirTemp("", "repro-pack-")
	if err != nil {
		return "", err
	}
	defer os.RemoveAll(scratch)
	if _, err := runGo(ctx, p.Module, "mod", "vendor", "-o", filepath.Join(scratch, "vendor")); err != nil {
		return "", err
	}
	if err := errors.Join(w.addVendored(ctx, p, scratch), w.AddFolder(ctx, p.Place, p.Module)); err != nil {
		return "", err
	}
	return runGo(ctx, p.Module, "list", "-m", "-f", "{{.GoVersion}}")
}

// sourceOrLicense matches a module's legal notices, and the files that a build for any platform may compile.
var sourceOrLicense = regexp.MustCompile(`\.(go|s|S|c|cc|cpp|h|hpp|m|syso)$|(^|/)(LICEN[CS]E|COPYING|COPYRIGHT|NOTICE|PATENTS)[^/]*$`)

// addVendored packs the vendor directory in scratch. If swimlab was vendored from the workspace's own copy, the writer
// leaves the same files out of that copy from now on, and reproduce.sh restores them.
func (w *Writer) addVendored(ctx context.Context, p Program, scratch string) error {
	if (workspace.Workspace{Dir: p.Module}).FindCopy() == filepath.Join(p.Module, workspace.SourceFolder) {
		w.vendoredCopy = path.Join(p.Place, "vendor", workspace.Module)
	}
	// Go vendors every file beside a package's source, which in a directory of the user's can be a private one.
	replacements, err := p.listReplacements()
	if err != nil {
		return err
	}
	needed, err := p.listSource(ctx)
	if err != nil {
		return err
	}
	local, isForeign := map[string]*public.Files{}, map[string]bool{}
	for module, dir := range replacements {
		if local[module], err = public.List(ctx, dir); err != nil {
			return err
		}
		isForeign[module] = module != workspace.Module && public.IsInOtherRepository(ctx, p.Module, dir)
	}
	return w.addTree(p.Place, scratch, func(file string) bool {
		for module, files := range local {
			switch name, isOfModule := strings.CutPrefix(file, "vendor/"+module+"/"); {
			case !isOfModule:
			case files.Lacks(name):
				return false
			case isForeign[module] && files.Has(name) && !sourceOrLicense.MatchString(name) && !slices.Contains(needed[replacements[module]], name):
				w.left[path.Join(p.Place, file)] = "from another repository, and not needed to build the program"
				return false
			}
		}
		return true
	})
}

// listReplacements returns the directories that the program's go.mod takes modules from, by the modules' paths.
func (p Program) listReplacements() (map[string]string, error) {
	file := filepath.Join(p.Module, "go.mod")
	text, err := os.ReadFile(file)
	if err != nil {
		return nil, err
	}
	mod, err := modfile.Parse(file, text, nil)
	if err != nil {
		return nil, err
	}
	dirs := map[string]string{}
	for _, r := range mod.Replace {
		if filepath.IsAbs(r.New.Path) {
			dirs[r.Old.Path] = r.New.Path
		} else if r.New.Version == "" {
			dirs[r.Old.Path] = filepath.Join(p.Module, r.New.Path)
		}
	}
	return dirs, nil
}

// isVendored reports whether a file of the workspace's copy of swimlab is already in the archive's vendor directory.
func (w *Writer) isVendored(name string, sum [sha256.Size]byte) bool {
	within, isOfCopy := strings.CutPrefix(name, workspace.SourceFolder+"/")
	return isOfCopy && w.vendoredCopy != "" && w.had[path.Join(w.vendoredCopy, within)] == sum
}

func runGo(ctx context.Context, dir string, args ...string) (string, error) {
	var problems strings.Builder
	cmd := exec.CommandContext(ctx, "go", args...)
	cmd.Dir, cmd.Env, cmd.Stderr = dir, append(os.Environ(), "GOWORK=off"), &problems
	out, err := cmd.Output()
	if err != nil {
		return "", fmt.Errorf("go %s %s in %s: %w: %s", args[0], args[1], dir, err, strings.TrimSpace(problems.String()))
	}
	return strings.TrimSpace(string(out)), nil
}

// Replaceable returns an error if file exists and wasn't created by `repro pack`, so that packing never overwrites a user's
// file.
func Replaceable(file string) error {
	if _, err := os.Stat(file); err != nil || isArchive(file) {
		return nil
	}
	return fmt.Errorf("%s exists and was not created by repro pack; choose a different name with -o", file)
}
