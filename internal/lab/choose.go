package lab

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/lab/define"
)

// BuiltIn returns swimlab's built-in definitions when running in a user's workspace. Elsewhere it returns nil,
// because [Catalog.Discover] already finds them.
func (c Catalog) BuiltIn() ([]*define.Definition, error) {
	if c.Swimlab == "" {
		return nil, nil
	}
	return c.discover(c.Swimlab, c.readOnce, anyFile)
}

// BuiltInScored is [Catalog.DiscoverScored] for swimlab's own definitions. Only call it in a user's workspace.
func (c Catalog) BuiltInScored() ([]*define.Definition, error) { return c.discoverScored(c.Swimlab) }

// ChooseExperiments resolves command-line arguments to experiment definitions, or returns all current definitions if there are
// no arguments. It tries each name as a YAML file, then with [Match] among definitions and the built-in experiments,
// and finally as a published figure or table, which selects all experiments that compute it.
func (c Catalog) ChooseExperiments(definitions []*define.Definition, names []string) ([]*define.Definition, error) {
	if len(names) == 0 {
		return Current(definitions), nil
	}
	var chosen []*define.Definition
	for _, name := range names {
		meant, err := c.choose(definitions, name)
		if err != nil {
			return nil, err
		}
		for _, d := range meant {
			at := slices.IndexFunc(chosen, func(other *define.Definition) bool { return other.Address() == d.Address() })
			if at < 0 {
				chosen = append(chosen, d)
			} else if chosen[at].File() != d.File() {
				return nil, fmt.Errorf("%s and %s would both be called %s; rename one of the files", chosen[at].File(), d.File(), d.ID)
			}
		}
	}
	return chosen, nil
}

func (c Catalog) choose(definitions []*define.Definition, name string) ([]*define.Definition, error) {
	isYAML := hasYAMLExtension(name)
	if file, err := os.Stat(name); err == nil && isYAML {
		d, err := c.ofFile(definitions, name, file)
		switch {
		case err != nil:
			return nil, err
		case !d.Loose():
			return Match(definitions, d.Address())
		case c.Request.Changed():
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
	if c.Swimlab != "" {
		if builtIn, err = c.discoverNamed(c.Swimlab, name); err != nil {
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
	if builtIn, err = c.BuiltIn(); err != nil { // The error suggests similar names, so it needs them all.
		return nil, err
	}
	_, unknown = Match(slices.Concat(definitions, builtIn), name)
	similar, _ := errors.AsType[*define.UnknownExperiment](unknown)
	file := "experiments/" + name + ".yaml"
	switch _, absent := os.Stat(file); {
	case absent == nil:
		return nil, fmt.Errorf("cannot find experiment %q because this directory is not a workspace, or --root points elsewhere; "+
			"create an empty repro.yaml here, or give the file name, %s", name, file)
	case isYAML && (similar == nil || similar.Suggestion == ""):
		return nil, fmt.Errorf("%s: no such file; give the path of an experiment definition, or a name from `repro list`", name)
	}
	if hints := define.WarnOfYML(c.Root); hints != nil {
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
func (c Catalog) ofFile(definitions []*define.Definition, name string, file os.FileInfo) (*define.Definition, error) {
	for _, d := range definitions {
		if other, err := os.Stat(filepath.Join(d.Root(), d.File())); err == nil && os.SameFile(file, other) {
			return d, nil
		}
	}
	c.noteRead(name)
	d, err := ReadStandalone(name, c.Root, c.Swimlab)
	if err != nil && d != nil {
		err = c.mistakes(d, err)
	}
	return d, err
}

// ReadStandalone reads a file that a command line names. It looks for the definition's base below roots.
func ReadStandalone(name string, roots ...string) (*define.Definition, error) {
	root := "."
	if filepath.IsAbs(name) {
		root, name = filepath.Split(name)
	}
	file := filepath.ToSlash(filepath.Clean(name))
	d, err := define.ReadLoose(root, file, roots...)
	if d == nil { // Its base may be in its own workspace, of which it is experiments/PAPER/NAME.yaml.
		return define.ReadLoose(root, file, append([]string{filepath.Join(root, name, "..", "..", "..")}, roots...)...)
	}
	return d, err
}
