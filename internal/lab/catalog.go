package lab

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/run"
)

// Catalog finds a project's definitions, and resolves the names on a command line.
type Catalog struct {
	*Project
	Request run.Request
}

// Catalog returns the definitions as a request sees them. One that changes the experiments has no controls, and one that
// accepts changes extends the current versions of the built-in experiments.
func (project *Project) Catalog(r run.Request) Catalog { return Catalog{project, r} }

// Discover reads every definition below root, superseded ones too (see [define.Files]). They come
// sorted by id, newest version first, each followed by its controls. All files that are no definitions are
// reported, not the first alone. [Project.Plan] finds what else is wrong with one.
func (c Catalog) Discover() ([]*define.Definition, error) { return c.discover(c.Root, c.read, anyFile) }

func anyFile(string) bool { return true }

// DiscoverCurrent is [Catalog.Discover] without the superseded versions.
func (c Catalog) DiscoverCurrent() ([]*define.Definition, error) {
	return c.discover(c.Root, c.read, func(file string) bool { return !define.IsSuperseded(file) })
}

// DiscoverValid is [Catalog.Discover] without the files that have a mistake, which it returns instead of an error.
func (c Catalog) DiscoverValid() (definitions []*define.Definition, invalid []string, err error) {
	definitions, err = c.discover(c.Root, c.read, func(file string) bool {
		_, err := c.read(c.Root, file)
		if err != nil {
			invalid = append(invalid, file)
		}
		return err == nil
	})
	return definitions, invalid, err
}

// DiscoverScored is [Catalog.DiscoverCurrent] without the files that cannot declare a line of the scorecard, which are most.
func (c Catalog) DiscoverScored() ([]*define.Definition, error) { return c.discoverScored(c.Root) }

func (c Catalog) discoverScored(root string) ([]*define.Definition, error) {
	return c.discover(root, c.readOnce, func(file string) bool {
		_, mayBeScored := readIfScored(root, file)
		return mayBeScored
	})
}

// lockedVersion is the version that an experiment was published with; 0 if it never was.
func (c Catalog) lockedVersion(id string) int {
	lock, err := c.lock.file().Select(id)
	if err != nil {
		return 0 // who needs the lock complains of it
	}
	entry, _ := lock.Experiment(id)
	return entry.Version
}

// read parses one of root's definitions.
func (c Catalog) read(root, file string) (*define.Definition, error) {
	c.noteRead(file)
	d, err := define.Read(root, file, c.Swimlab)
	if err == nil && root == c.Root && !c.Request.Accepts {
		d = c.withLockedBase(d)
	}
	if d != nil {
		d.KeepLockedVersion(c.lockedVersion)
	}
	if err != nil && d != nil { // one message has all that is wrong
		err = c.mistakes(d, err)
	}
	return d, err
}

// readOnce is [Catalog.read] for the searches that one command repeats. It doesn't notice later edits. [Catalog.Discover] and
// [Catalog.DiscoverCurrent] must not use it, because a run calls them again if another process has changed paper/.
func (c Catalog) readOnce(root, file string) (*define.Definition, error) {
	return c.parsed.Get([3]any{root, file, c.Request.Accepts}, func() (*define.Definition, error) { return c.read(root, file) })
}

func (c Catalog) noteRead(file string) {
	if c.OnRead != nil {
		c.OnRead(file)
	}
}

type reader func(root, file string) (*define.Definition, error)

func (c Catalog) discover(root string, read reader, wanted func(file string) bool) ([]*define.Definition, error) {
	files := define.Files(root)
	if len(files) == 0 {
		return nil, fmt.Errorf("no experiment definitions found in %s; add one as experiments/<paper>/<name>.yaml", root)
	}
	files = slices.DeleteFunc(files, func(file string) bool { return !wanted(file) })
	definitions, err := run.Each(files, func(file string) (*define.Definition, error) { return read(root, file) })
	if err != nil {
		return nil, errors.Join(listDistinct(err, nil)...) // An extension fails with the mistakes of its base.
	}
	slices.SortStableFunc(definitions, func(a, b *define.Definition) int {
		if c := strings.Compare(a.ID, b.ID); c != 0 {
			return c
		}
		return b.Version - a.Version
	})
	for i := 1; i < len(definitions); i++ {
		if a, b := definitions[i-1], definitions[i]; a.Superseded() && b.Superseded() && a.Address() == b.Address() {
			return nil, fmt.Errorf("%s and %s both define %s; remove one of the files", a.File(), b.File(), a.Address())
		}
	}
	if c.Request.Changed() { // a control is of the experiment as it is written
		return definitions, nil
	}
	var all []*define.Definition
	for _, d := range definitions {
		all = append(append(all, d), d.ControlDefinitions()...)
	}
	return all, nil
}

// listDistinct appends the errors that err joins, except those whose text is already listed.
func listDistinct(err error, listed []error) []error {
	if joined, isJoined := err.(interface{ Unwrap() []error }); isJoined {
		for _, part := range joined.Unwrap() {
			listed = listDistinct(part, listed)
		}
	} else if !slices.ContainsFunc(listed, func(other error) bool { return other.Error() == err.Error() }) {
		listed = append(listed, err)
	}
	return listed
}

// Current leaves out the superseded versions.
func Current(definitions []*define.Definition) []*define.Definition {
	return slices.DeleteFunc(slices.Clone(definitions), func(d *define.Definition) bool { return d.Superseded() })
}

// Find returns the definition with an address such as "swim2002/fig3a" or
// "swim2002/fig3a@1".
func Find(definitions []*define.Definition, address string) (*define.Definition, error) {
	id, version, versioned := strings.Cut(address, "@")
	known := make([]string, 0, len(definitions))
	for _, d := range definitions {
		if d.ID == id && (versioned && strconv.Itoa(d.Version) == version || !versioned && !d.Superseded()) {
			return d, nil
		}
		known = append(known, d.Address())
	}
	if number, err := strconv.Atoi(version); err == nil {
		if at := slices.IndexFunc(definitions, func(d *define.Definition) bool { return d.ID == id && d.HasVersion(number) }); at >= 0 {
			return definitions[at], nil
		}
	}
	return nil, define.ExplainUnknown(address, known, define.PublishedResults(definitions), "run `repro list` to see the experiments")
}

// Match returns the definitions that a name stands for: the current ones of a
// folder for "swim2002/...", of all folders for "...", and otherwise the one with
// that address and its controls.
func Match(definitions []*define.Definition, name string) ([]*define.Definition, error) {
	prefix, is := strings.CutSuffix(name, "...")
	current := Current(definitions)
	if !is {
		folder := strings.TrimSuffix(name, "/") + "/"
		if slices.ContainsFunc(current, func(d *define.Definition) bool { return strings.HasPrefix(d.ID, folder) }) {
			return nil, fmt.Errorf("%q is a directory of experiments; use %s... to select all of them, or choose one from `repro list %s`",
				name, folder, strings.TrimSuffix(name, "/"))
		}
		d, err := Find(definitions, name)
		return slices.DeleteFunc(slices.Clone(definitions), func(c *define.Definition) bool { return err != nil || c != d && c.ControlOf() != d }), err
	}
	var found []*define.Definition
	for _, d := range current {
		if strings.HasPrefix(d.ID, prefix) {
			found = append(found, d)
		}
	}
	if len(found) == 0 || prefix != "" && !strings.HasSuffix(prefix, "/") {
		var folders []string
		for _, d := range current {
			folder, _, _ := strings.Cut(d.ID, "/")
			if folder += "/..."; !slices.Contains(folders, folder) {
				folders = append(folders, folder)
			}
		}
		return nil, fmt.Errorf("no experiment matches %q%s; expected one of %s", name, define.DidYouMean(name, folders), strings.Join(folders, ", "))
	}
	return found, nil
}

// mistakes has all that is wrong with a definition that makes no sense. A swept key that its world
// refuses stands alone: the figures and claims that spell it rightly would only hide it.
func (c Catalog) mistakes(d *define.Definition, found error) error {
	if err := c.Runner.CheckSweep(d, c.Request); err != nil {
		return err
	}
	return errors.Join(found, c.check(d))
}

// HasAddressOf reports whether definitions include d. It compares addresses rather than pointers, because --set measure runs a copy of a definition.
func HasAddressOf(definitions []*define.Definition, d *define.Definition) bool {
	return slices.ContainsFunc(definitions, func(other *define.Definition) bool { return other.Address() == d.Address() })
}
