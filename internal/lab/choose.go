package lab

import (
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/lab/define"
)

// BuiltIn returns swimlab's built-in definitions when running in a user's workspace. Elsewhere it returns nil,
// because [Lab.Discover] already finds them.
func (l *Lab) BuiltIn() ([]*define.Definition, error) {
	if l.Swimlab == "" {
		return nil, nil
	}
	return l.discover(l.Swimlab, l.readOnce, anyFile)
}

// BuiltInScored is [Lab.DiscoverScored] for swimlab's own definitions. Only call it in a user's workspace.
func (l *Lab) BuiltInScored() ([]*define.Definition, error) { return l.discoverScored(l.Swimlab) }

// Owns says whether a definition is one of the workspace's own, which its paper/ may hold.
func (l *Lab) Owns(d *define.Definition) bool {
	return !l.Borrowed && !d.Loose() && (l.Swimlab == "" || d.Root() != l.Swimlab)
}

// Choose resolves command-line arguments to experiment definitions, or returns all current definitions if there are
// no arguments. It tries each name as a YAML file, then with [Match] among definitions and the built-in experiments,
// and finally as a published figure or table, which selects all experiments that compute it.
func (l *Lab) Choose(definitions []*define.Definition, names []string) ([]*define.Definition, error) {
	if len(names) == 0 {
		return Current(definitions), nil
	}
	var chosen []*define.Definition
	for _, name := range names {
		meant, err := l.choose(definitions, name)
		if err != nil {
			return nil, err
		}
		for _, d := range meant {
			at := slices.IndexFunc(chosen, func(c *define.Definition) bool { return c.Address() == d.Address() })
			if at < 0 {
				chosen = append(chosen, d)
			} else if chosen[at].File() != d.File() {
				return nil, fmt.Errorf("%s and %s would both be called %s; rename one of the files", chosen[at].File(), d.File(), d.ID)
			}
		}
	}
	return chosen, nil
}

func (l *Lab) choose(definitions []*define.Definition, name string) ([]*define.Definition, error) {
	isYAML := hasYAMLExtension(name)
	if file, err := os.Stat(name); err == nil && isYAML {
		d, err := l.ofFile(definitions, name, file)
		switch {
		case err != nil:
			return nil, err
		case !d.Loose():
			return Match(definitions, d.Address())
		case l.Changed():
			return []*define.Definition{d}, nil
		}
		return append([]*define.Definition{d}, d.ControlDefinitions()...), nil
	}
	meant, unknown := Match(definitions, name)
	if unknown == nil {
		return meant, nil
	}
	var builtIn []*define.Definition
	var err error
	if l.Swimlab != "" {
		if builtIn, err = l.discoverNamed(l.Swimlab, name); err != nil {
			return nil, err
		}
	}
	if meant, unknown = Match(slices.Concat(definitions, builtIn), name); unknown == nil {
		return meant, nil
	}
	for _, among := range [][]*define.Definition{definitions, builtIn} {
		if meant := matchPublished(among, name); len(meant) > 0 {
			return meant, nil
		}
	}
	if builtIn, err = l.BuiltIn(); err != nil { // The error suggests similar names, so it needs them all.
		return nil, err
	}
	_, unknown = Match(slices.Concat(definitions, builtIn), name)
	file := "experiments/" + name + ".yaml"
	switch _, absent := os.Stat(file); {
	case absent == nil:
		return nil, fmt.Errorf("cannot find experiment %q because this directory is not a workspace, or --root points elsewhere; "+
			"create an empty repro.yaml here, or give the file name, %s", name, file)
	case isYAML && !strings.Contains(unknown.Error(), "did you mean"):
		return nil, fmt.Errorf("%s: no such file; give the path of an experiment definition, or a name from `repro list`", name)
	}
	if hints := define.WarnOfYML(l.Root); hints != nil {
		return nil, fmt.Errorf("%w (%s)", unknown, strings.Join(hints, "; "))
	}
	return nil, unknown
}

// matchPublished returns the experiments that compute a published result, each followed by its controls.
func matchPublished(definitions []*define.Definition, name string) []*define.Definition {
	result, _ := define.FindPublished(define.PublishedResults(definitions), name)
	return slices.DeleteFunc(Current(definitions), func(d *define.Definition) bool {
		return !slices.Contains(result.Experiments, cmp.Or(d.ControlOf(), d).ID)
	})
}

// ofFile returns the definition in a YAML file. If the file isn't among definitions, it is read as a standalone
// ("loose") definition.
func (l *Lab) ofFile(definitions []*define.Definition, name string, file os.FileInfo) (*define.Definition, error) {
	for _, d := range definitions {
		if other, err := os.Stat(filepath.Join(d.Root(), d.File())); err == nil && os.SameFile(file, other) {
			return d, nil
		}
	}
	root := "."
	if filepath.IsAbs(name) {
		root, name = filepath.Split(name)
	}
	l.noteRead(name)
	d, err := define.ReadLoose(root, filepath.ToSlash(filepath.Clean(name)), l.Root, l.Swimlab)
	if err != nil && d == nil { // Its base may be in its own workspace, of which it is experiments/PAPER/NAME.yaml.
		d, err = define.ReadLoose(root, filepath.ToSlash(filepath.Clean(name)), filepath.Join(root, name, "..", "..", ".."), l.Root, l.Swimlab)
	}
	if err != nil && d != nil {
		err = l.mistakes(d, err)
	}
	return d, err
}
