package paper

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"path/filepath"
	"slices"
	"syscall"

	"github.com/swimlab/swimlab/internal/lab"
	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/documents"
	"github.com/swimlab/swimlab/internal/lab/judge"
	"github.com/swimlab/swimlab/internal/lab/lockfile"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/publish/figures"
	"github.com/swimlab/swimlab/internal/text/atomicfile"
)

// paperLock is held by the process that reads, merges and writes paper/.
const paperLock = ".repro/paper.lock"

// Run is a finished run, whose results [Update] publishes.
type Run struct {
	Project     *lab.Project
	Request     run.Request
	Definitions []*define.Definition // all definitions in the workspace, whether or not they ran
	Invalid     []string             // the files that Definitions lacks because they have a mistake
	Plans       []*run.Plan
	Claims      []judge.Claim
	Evaluate    func(*run.Plan) (*figures.Outcome, error)
}

// Updated is what [Update] found and did.
type Updated struct {
	Regressed []string // claims that kept paper/ from being written; see [Regressed]
	Since     []string // see [Since]
	Compared  bool     // the run got as far as comparing its files with those in paper/, and wrote any that differed
	Changed   Changes
	Notes     []string // about numbers in paper/ that a new version of swimlab changed, stale files, new versions of bases, and citations
	Outside   []string // experiments with claims or values that paper/ does not have
}

// Exclusively calls write while no other process changes paper/ or the report, so that concurrent runs don't lose each
// other's updates. write gets the run with the lockfile and the definitions as they are by then.
func (r Run) Exclusively(ctx context.Context, write func(Run) error) error {
	began := false
	refreshed := func() error {
		fresh, err := r.refresh()
		if err != nil {
			return err
		}
		return write(fresh)
	}
	if !r.Request.Publishes() || r.Project.Borrowed {
		return refreshed()
	}
	err := run.Locked(ctx, filepath.Join(r.Project.Root, filepath.FromSlash(paperLock)), r.Project.Waits, func() error {
		began = true
		if err := removeAbandoned(ctx, r.Project); err != nil {
			return err
		}
		return refreshed()
	})
	if readOnly := errors.Is(err, fs.ErrPermission) || errors.Is(err, syscall.EROFS); readOnly && !began {
		return refreshed() // a report elsewhere can still be written
	}
	return err
}

// removeAbandoned removes the temporary files that a killed run left in paper/. The caller holds [paperLock], so no other
// process is writing there, except to [run.CodeFile], which has its own lock.
func removeAbandoned(ctx context.Context, project *lab.Project) error {
	root := project.Root
	return run.Locked(ctx, filepath.Join(root, filepath.FromSlash(run.CodeLock)), project.Waits, func() error {
		for _, folder := range []string{"paper", "paper/figures", "paper/tables"} {
			atomicfile.RemoveAbandoned(filepath.Join(root, filepath.FromSlash(folder)))
		}
		return nil
	})
}

// refresh reads the definitions that didn't run again if they may be outdated. Another process may have added one to
// paper/. And --accept read them all with the current versions of the built-in experiments, although only those that ran
// move to these versions.
func (r Run) refresh() (_ Run, err error) {
	before := r.Project
	r.Project = before.Reopen()
	if isUpgraded := r.Request.Accepts && before.Swimlab != ""; !r.Request.Publishes() || r.Definitions == nil || r.Project == before && !isUpgraded {
		return r, nil
	}
	if r.Definitions, r.Invalid, err = r.Project.Catalog(run.Standard).DiscoverValid(); err != nil {
		return r, err
	}
	for _, p := range r.Plans {
		same := func(d *define.Definition) bool { return d.Address() == p.Definition.Address() }
		if at := slices.IndexFunc(r.Definitions, same); at >= 0 && r.Project.Owns(p.Definition) {
			r.Definitions[at] = p.Definition
		}
	}
	return r, nil
}

// Update compares a run's claims with the lockfile. It writes the run's generated files if the request publishes, and
// either no claim has regressed or the request accepts that. Call it from [Run.Exclusively].
func Update(ctx context.Context, r Run) (done Updated, err error) {
	project := r.Project
	lock, err := project.LockOf(run.DefinitionsOf(r.Plans)...)
	if err != nil {
		return done, err
	}
	done.Since = Since(r.Request, lock, r.Claims)
	if !r.Request.Accepts {
		done.Regressed = Regressed(r.Request, lock, r.Claims)
	}
	if !r.Request.Publishes() || done.Regressed != nil {
		return done, nil
	}
	var published []*run.Plan
	for _, p := range r.Plans {
		switch d := p.Definition; {
		case !project.Owns(d) || d.Superseded():
		case isLocked(lock, p) || r.Request.Accepts || project.Swimlab != "": // a user's paper/ has all their experiments
			published = append(published, p)
		case len(d.Claims)+len(d.Values) > 0: // without, it is a question of one's own
			done.Outside = append(done.Outside, d.Address())
		}
	}
	unwritten := project.Catalog(r.Request).WarnOfCitedBuiltIn(r.Definitions)
	if len(published) == 0 {
		done.Notes = unwritten
		return done, nil
	}
	if id := r.findUnreadInPaper(); id != "" { // Writing without it would drop its values and figures.
		held := fmt.Sprintf("paper/ was not changed, because it has results of %s, whose definition can't be read. Run `repro all` to see the mistake.", id)
		if done.Notes = append(unwritten, held); r.Request.Accepts {
			return done, errors.New(held)
		}
		return done, nil
	}
	moved := project.DescribeMovedBases(lock, published)
	if done.Changed, done.Notes, err = Write(project, lab.Current(r.Definitions), published, r.Evaluate); err != nil {
		return done, err
	}
	r.Project, done.Compared = project.Reopen(), true
	miscited, err := r.warnOfCitations(published)
	if err != nil {
		return done, err
	}
	done.Notes = slices.Concat(done.Notes, moved, documents.WarnOfDrafts(project.Root), unwritten, miscited, project.Runner.WarnOfCachedOnly(published))
	return done, r.Project.NoteOwnCode(ctx, published, r.Claims)
}

// findUnreadInPaper returns an experiment in the lockfile that one of the invalid files may define, or "".
func (r Run) findUnreadInPaper() string {
	if len(r.Invalid) == 0 {
		return ""
	}
	lock, err := r.Project.Lock()
	if err != nil {
		return "" // [Write] reports it.
	}
	for _, e := range lock.Experiments {
		if !slices.ContainsFunc(lab.Current(r.Definitions), func(d *define.Definition) bool { return d.ID == e.ID }) {
			return e.ID
		}
	}
	return ""
}

// isLocked reports whether the lockfile records the plan's experiment. For a control, it checks the experiment that the
// control belongs to.
func isLocked(lock *lockfile.Lock, p *run.Plan) bool {
	_, locked := lock.Experiment(cmp.Or(p.Definition.ControlOf(), p.Definition).ID)
	return locked
}
