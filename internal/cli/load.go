package cli

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/swimlab/swimlab/internal/lab"
	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/lab/workspace"
	"github.com/swimlab/swimlab/internal/publish/draw/figure"
)

// job is what a command works on. [session.load] and [session.plan] each return a new one.
type job struct {
	project *lab.Project
	request run.Request
	// definitions are those of the project, as far as the scope asked for them.
	definitions []*define.Definition
	chosen      []*define.Definition // by the command's arguments, each followed by its controls
	plans       []*run.Plan          // of the chosen ones
	invalid     []string             // the files that are missing from definitions; see [session.loadDespiteOthers]
}

func (j job) catalog() lab.Catalog { return j.project.Catalog(j.request) }

// scope says which definitions a command needs besides those that it names. Reading all of swimlab's takes far longer
// than a small experiment.
type scope int

const (
	allVersions scope = iota
	currentVersions
	// onlyNamed leaves [job.definitions] empty, unless a name can only be resolved with all of them.
	onlyNamed
)

// open returns the project that the settings name. It downloads no dataset.
func (s *session) open() (*lab.Project, error) {
	store, err := s.store()
	if err != nil {
		return nil, err
	}
	store = store.WithoutFetching()
	c := run.Config{
		Root: s.root, WorkDir: s.workspace.Dir, Borrowed: s.workspace.Kind == workspace.Plain, Results: s.results,
		Worlds: s.worlds(s.root, store), Datasets: store, Sources: s.code, RunInFreshProcess: s.runInFreshProcess,
		Workers: s.workers, Limits: s.limits, Waits: s.announceWait,
	}
	options := lab.Options{Styles: figure.Keys(), OnRead: s.onRead, IsPrivate: s.isPrivate}
	if s.workspace.Kind == workspace.Own {
		c.Swimlab, options.Version = s.home, workspace.Version(release, s.home)
	}
	if s.carried != nil {
		if c.Program, err = run.ProgramOf(s.carried, workspace.Module); err != nil {
			return nil, err
		}
		if s.program != nil {
			s.program.Configure(&c)
		}
	}
	s.hasOpened = true
	return lab.Open(c, options), nil
}

func (s *session) announceWait(lock string) {
	fmt.Fprintf(s.problems, "\nwaiting for another process to finish writing results and release %s\n", lock)
}

// loadWith opens the project, and reads the definitions that discover returns. It chooses none.
func (s *session) loadWith(r run.Request, discover func(lab.Catalog) ([]*define.Definition, error)) (j job, err error) {
	j.request = r
	if j.project, err = s.open(); err != nil {
		return j, err
	}
	j.definitions, err = discover(j.catalog())
	j.definitions = slices.DeleteFunc(j.definitions, func(d *define.Definition) bool { return slices.Contains(s.withheld, d.File()) })
	return j, err
}

// loadAll reads every definition, and chooses none.
func (s *session) loadAll() (job, error) { return s.loadWith(s.request(), lab.Catalog.Discover) }

// loadNamed is [session.loadWith] for a scope. It chooses only if it needn't read all definitions for that.
func (s *session) loadNamed(r run.Request, names []string, needs scope) (job, error) {
	var chosen []*define.Definition
	j, err := s.loadWith(r, func(c lab.Catalog) (all []*define.Definition, err error) {
		switch needs {
		case currentVersions:
			return c.DiscoverCurrent()
		case onlyNamed:
			if chosen, err = c.ChooseNamed(names); err != nil || chosen != nil {
				return nil, err
			}
		}
		return c.Discover()
	})
	j.chosen = chosen
	return j, err
}

// load chooses the named experiments, or without names all current ones.
func (s *session) load(r run.Request, names []string, needs scope) (job, error) {
	j, err := s.loadNamed(r, names, needs)
	if err == nil && j.chosen == nil {
		j.chosen, err = j.catalog().Choose(j.definitions, names)
	}
	return j, err
}

// loadDespiteOthers is [session.load] for a command that can do without the definitions that it doesn't name. A mistake in
// one of those only leaves it out.
func (s *session) loadDespiteOthers(r run.Request, names []string, needs scope) (job, error) {
	j, err := s.load(r, names, needs)
	return j.withoutInvalidOthers(names, err)
}

// withoutInvalidOthers loads again after an error, unless the named experiments themselves are its cause.
func (j job) withoutInvalidOthers(names []string, err error) (job, error) {
	if _, isInFile := errors.AsType[*define.FileError](err); !isInFile || j.project == nil {
		return j, err
	}
	if chosen, own := j.catalog().ChooseNamed(names); own != nil || chosen == nil {
		return j, cmp.Or(own, err)
	}
	if j.definitions, j.invalid, err = j.catalog().DiscoverValid(); err == nil {
		j.chosen, err = j.catalog().Choose(j.definitions, names)
	}
	return j, err
}

// plan plans the chosen experiments, once. A plan's cache keys include its datasets' checksums, so it first downloads the
// public datasets of the configurations for which needsData is true. With nil, it downloads nothing.
func (s *session) plan(cmd *cobra.Command, j job, needsData func(run.Cell) bool) (_ job, err error) {
	fetched, err := s.fetchFor(cmd, j, needsData)
	if err == nil && fetched { // The project has remembered that they are missing.
		j.project, err = s.open()
	}
	if err != nil {
		return j, err
	}
	j.plans, err = j.project.PlanAll(j.chosen, j.request)
	return j, err
}

// loadAndPlan is [session.load] and [session.plan] for a command that has nothing to decide between them.
func (s *session) loadAndPlan(cmd *cobra.Command, r run.Request, names []string, needs scope, needsData func(run.Cell) bool) (job, error) {
	j, err := s.load(r, names, needs)
	if err != nil {
		return j, err
	}
	if staysOffline(r, names) {
		needsData = nil
	}
	return s.plan(cmd, j, needsData)
}

// loadOne chooses the experiment with a name, or the one that a figure or table is of.
func (s *session) loadOne(name string) (job, error) {
	j, err := s.loadNamed(s.request(), []string{name}, onlyNamed)
	if err != nil {
		return j, err
	}
	if j.chosen == nil {
		j.chosen, err = j.catalog().ChooseExperiments(j.definitions, []string{name})
	}
	switch {
	case err == nil && strings.HasSuffix(name, "..."):
		return j, fmt.Errorf("%s is a directory of experiments; choose a single experiment, such as %s", name, j.chosen[0].ID)
	case err == nil:
		if result, _ := define.FindPublished(define.PublishedResults(j.chosen), name); len(result.Experiments) > 1 {
			return j, result.ExplainChoice()
		}
		j.chosen = j.chosen[:1] // Its controls follow it.
		return j, nil
	}
	if document, _ := j.catalog().FindDocument(j.definitions, name); document != nil {
		return j, fmt.Errorf("%s is a document, but a single experiment is needed here; choose one from `repro list %s`", document.File, name)
	}
	if d, found := define.FindArtifact(j.definitions, name); found {
		j.chosen, err = []*define.Definition{d}, nil
	}
	return j, err
}

// planOne is [session.loadOne] with its plan.
func (s *session) planOne(cmd *cobra.Command, name string, needsData func(run.Cell) bool) (*lab.Project, *run.Plan, error) {
	j, err := s.loadOne(name)
	if err == nil {
		j, err = s.plan(cmd, j, needsData)
	}
	if err != nil {
		return nil, nil, err
	}
	return j.project, j.plans[0], nil
}
