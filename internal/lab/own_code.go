package lab

import (
	"context"
	"maps"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/lab/judge"
	"github.com/swimlab/swimlab/internal/lab/lockfile"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/trial/added"
)

// compareOwnCode sets Changed on the lockfile entries that a different version of the user's Go program computed.
// Plain repro can't see that program's code, so it marks nothing.
func (l *Lab) compareOwnCode(lock *lockfile.Lock) error {
	computed, err := l.Computations(l.Root)
	if err != nil || l.OwnCode == "" {
		return err
	}
	// Earlier releases appended the program's fingerprint to swimlab's in each configuration. Both have the same length.
	former := run.FormerCode(l.OwnCode)
	ranOther := func(c lockfile.Cell) bool { return len(c.Code) > len(former) && !strings.Contains(c.Code, former) }
	for i, entry := range lock.Experiments {
		last, known := computed[entry.ID]
		if known && (last.Code != run.ShortenCode(l.OwnCode) || last.Trials != digestGroups(entry)) ||
			slices.ContainsFunc(entry.Cells, ranOther) {
			lock.Experiments[i].Changed = "your program's code"
		}
	}
	return nil
}

// WarnOfOwnCode returns at most one warning that the claims' outcomes may be stale, because the user's Go program or
// its copy of swimlab has changed, or can't be checked for changes.
func (l *Lab) WarnOfOwnCode(lock *lockfile.Lock, claims []judge.Claim) []string {
	computed, _ := l.Computations(l.Root) // judging the claims has reported a damaged file
	for _, c := range claims {
		switch last, known := computed[c.Experiment]; {
		case c.IsCommitted() && l.OwnCode != "" && l.Version != "" && lock.IsOfOtherSwimlab(c.Experiment, l.Version):
			return []string{c.Experiment + " ran with a different or since modified copy of swimlab; run `go run . all` to update its results"}
		case !known:
		case l.OwnCode == "":
			return []string{c.Experiment + " runs your own code, which this program cannot check for changes; use `go run . claims` instead"}
		case c.Verdict == judge.NotRunVerdict && last.Code != run.ShortenCode(l.OwnCode):
			return []string{"your code has changed since " + c.Experiment + " ran; run `go run . all` to update its results"}
		case l.CodeWarning != "":
			return []string{l.CodeWarning}
		}
	}
	return nil
}

// WarnOfHiddenData returns a warning if a plan runs user code that embeds files which its fingerprint doesn't cover.
func (l *Lab) WarnOfHiddenData(plans ...*run.Plan) []string {
	if l.CodeWarning == "" || !slices.ContainsFunc(plans, func(p *run.Plan) bool { return slices.ContainsFunc(p.Cells, runsOwnCode) }) {
		return nil
	}
	return []string{l.CodeWarning}
}

// NoteOwnCode records in [run.CodeFile] which version of the user's Go program computed the plans. Call it after
// writing their claims to the lockfile.
func (l *Lab) NoteOwnCode(ctx context.Context, plans []*run.Plan, claims []judge.Claim) error {
	if l.OwnCode == "" && l.Swimlab == "" { // without user code, a workspace may still have old records to remove
		return nil
	}
	lock, err := l.Lock()
	if err != nil {
		return err
	}
	verdicts, keepsOld := lock.Verdicts(), map[string]bool{}
	for _, c := range claims {
		if c.Verdict == judge.NotRunVerdict && verdicts[c.ID] != judge.NotRunVerdict {
			keepsOld[c.Experiment] = true // the lockfile still holds an outcome from the previous code
		}
	}
	return l.UpdateComputations(ctx, func(all run.Computations) {
		maps.DeleteFunc(all, func(id string, c run.Computation) bool {
			_, locked := lock.Experiment(id)
			return c.Kind == run.KindLocked && !locked
		})
		for _, p := range plans {
			if id := p.Definition.ID; !slices.ContainsFunc(p.Cells, runsOwnCode) {
				delete(all, id)
			} else if code := run.ShortenCode(l.OwnCode); !keepsOld[id] || all[id].Code == code {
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

func runsOwnCode(c run.Cell) bool { return added.CodeOf(c.Spec) != "" }

// HasSameInputs reports whether a plan's parameters, datasets, recordings, claims, and user code are all unchanged
// since its lockfile entry was written.
func (l *Lab) HasSameInputs(lock *lockfile.Lock, p *run.Plan) bool {
	err := l.compareOwnCode(lock)
	entry, _ := lock.Experiment(p.Definition.ID)
	meanings := lockfile.MeaningsOf(p.Definition)
	hasForm := func(r *run.Results) bool { return entry.HasParametersOf(r.Plan) && entry.HasRecordingsOf(r.Plan) }
	return err == nil && entry.Changed == "" && entry.Version == p.Definition.Version && entry.Trials == p.Trials &&
		slices.ContainsFunc((&run.Results{Plan: p}).EarlierForms(), hasForm) && len(entry.Claims) == len(meanings) &&
		!slices.ContainsFunc(entry.Claims, func(o lockfile.Outcome) bool { return o.IsOutdated(meanings) })
}
