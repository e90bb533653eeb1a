package lab

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/lockfile"
	"github.com/swimlab/swimlab/internal/lab/run"
)

// withLockedBase returns d on top of the version of a built-in experiment that the lockfile records for it,
// so that upgrading swimlab doesn't change a paper. If that isn't possible, it returns d, and [Project.CheckBases] reports it.
func (project *Project) withLockedBase(d *define.Definition) *define.Definition {
	heir := d.HeirOfForeign()
	if heir == nil || define.IsSuperseded(d.File()) {
		return d
	}
	lock, err := project.Lock()
	if err != nil {
		return d // Commands that need the lockfile report this.
	}
	entry, found := lock.Experiment(d.ID)
	for parent := d; !found && parent != heir; { // A new definition must agree with the one that it extends.
		parent = parent.Base()
		entry, found = lock.Experiment(parent.ID)
	}
	if !strings.HasPrefix(entry.Extends, heir.Extends+"@") || entry.Extends == heir.Base().Pinned() {
		return d
	}
	locked, err := d.WithBase(entry.Extends)
	if err != nil {
		return d
	}
	return locked
}

// CheckBases returns an error if upgrading swimlab would silently change a workspace's results. That happens when a
// definition extends a built-in experiment without naming a version, the experiment has changed since paper/ was
// written, and [Project.withLockedBase] couldn't keep the old version.
func (project *Project) CheckBases(lock *lockfile.Lock, plans []*run.Plan) error {
	var changed []error
	for _, p := range run.Experiments(plans) {
		entry, locked := lock.Experiment(p.Definition.ID)
		heir := p.Definition.HeirOfForeign()
		if !locked || heir == nil || strings.Contains(heir.Extends, "@") || !project.Owns(p.Definition) || p.Overridden || p.Profile != define.Standard {
			continue
		}
		base, was := heir.Base(), entry.Extends
		if was == "" {
			was = project.formerBase(p, entry)
		}
		switch id, version, _ := strings.Cut(was, "@"); {
		case was == "":
			changed = append(changed, heir.Blame("extends", "%s does not record which version of %s was used for paper/, and no version matches its results; "+
				"write `extends: %s` for the current version, or use a lower number for an older one", lockfile.Path, base.ID, base.Pinned()))
		case id == base.ID && was != base.Pinned():
			changed = append(changed, heir.Blame("extends", "%s has changed from version %s to %d since paper/ was written, which changes the results of %s; "+
				"write `extends: %s` to keep them, or accept the new version with `repro run %[4]s --accept`", base.ID, version, base.Version, p.Definition.ID, was))
		}
	}
	return errors.Join(changed...)
}

// DescribeMovedBases returns a note for each experiment that extends a built-in one without naming a version, if it now
// uses another version than the one in the lockfile. Only --accept allows that.
func (project *Project) DescribeMovedBases(lock *lockfile.Lock, plans []*run.Plan) (notes []string) {
	for _, p := range run.Experiments(plans) {
		entry, locked := lock.Experiment(p.Definition.ID)
		heir := p.Definition.HeirOfForeign()
		if !locked || heir == nil || strings.Contains(heir.Extends, "@") {
			continue
		}
		base, was := heir.Base(), entry.Extends
		if was == "" {
			was = project.formerBase(p, entry)
		}
		if strings.HasPrefix(was, base.ID+"@") && was != base.Pinned() {
			notes = append(notes, fmt.Sprintf("--accept moved %s from %s to %s, which can change its results. "+
				"To go back, write `extends: %[2]s` in %[4]s, and run the command again.", p.Definition.ID, was, base.Pinned(), heir.File()))
		}
	}
	return notes
}

// formerBase infers which version of the extended experiment was used, for an older lockfile that doesn't record it.
// It returns the newest ID@VERSION that reproduces one of the lockfile's configurations, or "" if none does.
func (project *Project) formerBase(p *run.Plan, entry lockfile.Experiment) string {
	d := p.Definition
	base := d.HeirOfForeign().Base()
	if d.AuthorOf("version") == base.AuthorOf("version") && entry.Version < base.Version {
		return fmt.Sprintf("%s@%d", base.ID, entry.Version)
	}
	versions := base.OlderVersions()
	if len(versions) == 0 || project.hasLockedCell(p, entry) {
		return base.Pinned()
	}
	for _, address := range slices.Backward(versions) {
		older, err := d.WithBase(address)
		if err != nil {
			continue // the definition makes no sense with that version
		}
		if p, err := project.Runner.Lookup(older, p.Request); err == nil && project.hasLockedCell(p, entry) {
			return address
		}
	}
	return ""
}

// hasLockedCell reports whether any of the plan's configurations still has the parameters that the lockfile records
// for it.
func (project *Project) hasLockedCell(p *run.Plan, entry lockfile.Experiment) bool {
	locked := project.LockedCells(entry)
	return entry.HasParametersOf(p) || slices.ContainsFunc(p.Cells, func(c run.Cell) bool { return locked[p.Name(c)].HasParametersOf(c) })
}
