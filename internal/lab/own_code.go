package lab

import (
	"context"
	"maps"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/lab/judge"
	"github.com/swimlab/swimlab/internal/lab/lockfile"
	"github.com/swimlab/swimlab/internal/lab/run"
)

// compareOwnCode sets Changed on the lockfile entries that a different version of the user's Go program computed.
// Plain repro can't see that program's code, so it marks nothing.
func (project *Project) compareOwnCode(lock *lockfile.Lock) error {
	computed, err := project.Runner.Computations(project.Root)
	if err != nil || project.OwnCode == "" {
		return err
	}
	// Earlier releases appended the program's fingerprint to swimlab's in each configuration. Both have the same length.
	former := run.FormerCode(project.OwnCode)
	ranOther := func(c lockfile.Cell) bool { return len(c.Code) > len(former) && !strings.Contains(c.Code, former) }
	for i, entry := range lock.Experiments {
		last, known := computed[entry.ID]
		if known && (last.Code != run.ShortenCode(project.OwnCode) || last.Trials != digestGroups(entry)) ||
			slices.ContainsFunc(entry.Cells, ranOther) {
			lock.Experiments[i].Changed = "your program's code"
		}
	}
	return nil
}

// WarnOfOwnCode returns at most one warning that the claims' outcomes may be stale, because the user's Go program or
// its copy of swimlab has changed, or can't be checked for changes.
func (project *Project) WarnOfOwnCode(lock *lockfile.Lock, claims []judge.Claim) []string {
	computed, _ := project.Runner.Computations(project.Root) // judging the claims has reported a damaged file
	for _, c := range claims {
		switch last, known := computed[c.Experiment]; {
		case c.IsCommitted() && project.OwnCode != "" && project.Version != "" && lock.IsOfOtherSwimlab(c.Experiment, project.Version):
			return []string{c.Experiment + " ran with a different or since modified copy of swimlab; run `go run . all` to update its results"}
		case !known:
		case project.OwnCode == "":
			return []string{c.Experiment + " runs your own code, which this program cannot check for changes; use `go run . claims` instead"}
		case c.Verdict == judge.NotRunVerdict && last.Code != run.ShortenCode(project.OwnCode):
			return []string{"your code has changed since " + c.Experiment + " ran; run `go run . all` to update its results"}
		case project.CodeWarning != "":
			return []string{project.CodeWarning}
		}
	}
	return nil
}

// NoteOwnCode records in [run.CodeFile] which version of the user's Go program computed the plans. Call it after
// writing their claims to the lockfile.
func (project *Project) NoteOwnCode(ctx context.Context, plans []*run.Plan, claims []judge.Claim) error {
	if project.OwnCode == "" && project.Swimlab == "" { // without user code, a workspace may still have old records to remove
		return nil
	}
	lock, err := project.Lock()
	if err != nil {
		return err
	}
	verdicts, keepsOld := lock.Verdicts(), map[string]bool{}
	for _, c := range claims {
		if c.Verdict == judge.NotRunVerdict && verdicts[c.ID] != judge.NotRunVerdict {
			keepsOld[c.Experiment] = true // the lockfile still holds an outcome from the previous code
		}
	}
	return project.Runner.UpdateComputations(ctx, func(all run.Computations) {
		maps.DeleteFunc(all, func(id string, c run.Computation) bool {
			_, locked := lock.Experiment(id)
			return c.Kind == run.KindLocked && !locked
		})
		for _, p := range plans {
			if id := p.Definition.ID; !p.RunsOwnCode() {
				delete(all, id)
			} else if code := run.ShortenCode(project.OwnCode); !keepsOld[id] || all[id].Code == code {
				entry, _ := lock.Experiment(id)
				all[id] = run.Computation{Kind: run.KindLocked, Trials: digestGroups(entry), Code: code}
			}
		}
	})
}

// digestGroups hashes a lockfile entry's parameters and results. [run.CodeFile] stores the hash, so that its record
// of the code stops applying if the entry changes.
func digestGroups(entry lockfile.Experiment) string {
	var names []string
	for _, g := range entry.Groups {
		names = append(names, g.Name())
	}
	return run.HashLines(names)[:12]
}

// HasSameInputs reports whether a plan's parameters, datasets, recordings, claims, and user code are all unchanged
// since its lockfile entry was written.
func (project *Project) HasSameInputs(lock *lockfile.Lock, p *run.Plan) bool {
	err := project.compareOwnCode(lock)
	entry, _ := lock.Experiment(p.Definition.ID)
	meanings := lockfile.MeaningsOf(p.Definition)
	hasForm := func(r *run.Results) bool { return entry.HasParametersOf(r.Plan) && entry.HasRecordingsOf(r.Plan) }
	return err == nil && entry.Changed == "" && entry.Version == p.Definition.Version && entry.Trials == p.Trials &&
		slices.ContainsFunc((&run.Results{Plan: p}).EarlierForms(), hasForm) && len(entry.Claims) == len(meanings) &&
		!slices.ContainsFunc(entry.Claims, func(o lockfile.Outcome) bool { return o.IsOutdated(meanings) })
}
