// Package workspace finds the directory that repro works in, and creates new workspaces.
//
// In a clone of swimlab, repro uses the clone's experiment definitions and paper/. In a user's workspace, which has
// repro.yaml and experiments/, it uses the user's, and can also run built-in experiments by name. In any other
// directory, it runs the built-in experiments and compares them with swimlab's paper/.
//
// Results always go to .repro/, and the report to report/. Outside a clone, swimlab's own files are unpacked from
// the executable into the user's cache.
package workspace

import (
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
)

// Module is swimlab's module path.
const Module = "github.com/swimlab/swimlab"

// Settings is the file that marks a user's workspace.
const Settings = "repro.yaml"

// Kind says whose definitions a folder has.
type Kind int

// The kinds of folder.
const (
	Checkout Kind = iota // swimlab's
	Own                  // the user's
	Plain                // none
)

// Workspace is a folder that repro works in.
type Workspace struct {
	Dir  string // absolute
	Kind Kind
}

// Find returns the nearest clone or user's workspace at or above dir, or else dir itself with the kind Plain. If the
// user chose dir explicitly (named), it counts as a workspace even without repro.yaml.
func Find(dir string, named bool) (Workspace, error) {
	start, err := filepath.Abs(dir)
	if err != nil {
		return Workspace{}, err
	}
	if info, err := os.Stat(start); err != nil || !info.IsDir() {
		return Workspace{}, fmt.Errorf("%s is not a directory; give a workspace, or an existing directory for the results and report", start)
	}
	for at := start; ; at = filepath.Dir(at) {
		_, unmarked := os.Stat(filepath.Join(at, Settings))
		switch {
		case isCheckout(at):
			return Workspace{at, Checkout}, nil
		case (unmarked == nil || named && at == start) && hasDefinitions(at):
			return Workspace{at, Own}, nil
		case filepath.Dir(at) == at:
			return Workspace{start, Plain}, nil
		}
	}
}

// LacksDefinitions reports whether the directory has repro.yaml and paper/, but isn't a workspace because it has no
// experiment definitions.
func (w Workspace) LacksDefinitions() bool {
	_, unmarked := os.Stat(filepath.Join(w.Dir, Settings))
	_, noPaper := os.Stat(filepath.Join(w.Dir, "paper"))
	return w.Kind == Plain && unmarked == nil && noPaper == nil
}

func isCheckout(dir string) bool {
	mod, _ := os.ReadFile(filepath.Join(dir, "go.mod"))
	first, _, _ := strings.Cut(string(mod), "\n")
	return strings.TrimSpace(first) == "module "+Module
}

func hasDefinitions(dir string) bool {
	files, _ := fs.Glob(os.DirFS(dir), "experiments/*/[^.]*.yaml")
	return len(files) > 0
}
