package lab

import (
	"cmp"
	"errors"
	"fmt"
	"sync"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/memo"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/trial"
)

// Options are the parts of a project that running trials doesn't need.
type Options struct {
	// Version names the swimlab that runs, for the lock of a user's workspace; empty elsewhere.
	Version string
	// Styles are the names that figures may give to what they draw. A name that is nearly one of them is a typo.
	Styles []string
	// OnRead, unless it is nil, is told of each definition that is parsed, other than the bases that it extends.
	// Several goroutines may call it at once.
	OnRead func(file string)
	// IsPrivate reports whether a file of the project must not be quoted. It is nil if the output stays on this machine.
	IsPrivate func(file string) bool
}

// Project is a clone of swimlab, a user's workspace, or the files that the program carries. It reads each file when it
// first needs it, and is safe for concurrent use.
type Project struct {
	run.Config
	Options
	Runner *run.Runner

	lock   *lockOnDisk
	parsed *run.Once[*define.Definition] // see [Catalog.readOnce]
	// curves names every measure of any world, and says which are curves.
	curves func() map[string]bool
}

// Open returns the project at c.Root.
func Open(c run.Config, o Options) *Project {
	lock := openLock(c.Root)
	c.HasLockedDataset = lock.hasDataset
	runner := run.New(c)
	return &Project{
		Config: runner.Config, Options: o, Runner: runner, lock: lock, parsed: &run.Once[*define.Definition]{},
		curves: sync.OnceValue(func() map[string]bool { return curvesOf(c.Worlds) }),
	}
}

func curvesOf(worlds []trial.World) map[string]bool {
	curves := map[string]bool{}
	for _, world := range worlds {
		for _, protocol := range world.Protocols() {
			for _, m := range world.Measures(protocol) {
				curves[m.Name] = curves[m.Name] || m.Series
			}
		}
	}
	return curves
}

// Owns says whether a definition is one of the workspace's own, which its paper/ may hold.
func (project *Project) Owns(d *define.Definition) bool {
	return !project.Borrowed && !d.Loose() && (project.Swimlab == "" || d.Root() != project.Swimlab)
}

// Plan checks a definition whole, and is [run.Runner.Plan] of it. What has been checked before is not checked again.
func (project *Project) Plan(d *define.Definition, r run.Request) (*run.Plan, error) {
	if r.Changed() || r.Rerecord || !project.Runner.HasResults() || !findsQuoted(d) {
		return project.checkAndPlan(d, r)
	}
	p, err := project.Runner.Lookup(d, r)
	lock, wrong := project.LockOf(d)
	if err != nil || wrong != nil {
		return project.checkAndPlan(d, r) // Its error has all that is wrong.
	}
	entry, _ := lock.Experiment(d.ID)
	stamp := fmt.Sprintln(entry.Version, project.Limits.Trials, project.Runner.StampWithoutTrials(p))
	_, err = memo.Get(project.Runner.Memos(), r.MemoName("checked", d.Address()), func() string { return stamp }, func() (any, bool, error) {
		p, err = project.checkAndPlan(d, r)
		return nil, true, err
	})
	return p, err
}

func (project *Project) checkAndPlan(d *define.Definition, r run.Request) (*run.Plan, error) {
	if err := project.check(d); err != nil {
		return nil, cmp.Or(project.Runner.CheckSweep(d, r), d.SuggestOlderBase(err, project.check))
	}
	p, err := project.Runner.Plan(d, r)
	if err == nil {
		err = checkUnits(p)
	}
	return p, err
}

// PlanAll is [Project.Plan] for several definitions. Its error covers all of them.
func (project *Project) PlanAll(definitions []*define.Definition, r run.Request) ([]*run.Plan, error) {
	plans, err := run.Each(definitions, func(d *define.Definition) (*run.Plan, error) { return project.Plan(d, r) })
	if err != nil {
		err = errors.Join(listDistinct(err, nil)...) // Definitions that share a dataset fail alike.
	}
	return plans, err
}

// LookUpAll is [run.Runner.Lookup] for several definitions. One that has an error gets a nil plan.
func (project *Project) LookUpAll(definitions []*define.Definition, r run.Request) ([]*run.Plan, error) {
	return run.Each(definitions, func(d *define.Definition) (*run.Plan, error) { return project.Runner.Lookup(d, r) })
}
