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

// compareOwnCode marks the entries of a lock that another version of the user's program has computed.
// Without that program nothing contradicts the lock.
func (l *Lab) compareOwnCode(lock *lockfile.Lock) error {
	computed, err := l.Computations(l.Root)
	if err != nil || l.OwnCode == "" {
		return err
	}
	// Earlier releases wrote the program's fingerprint into each cell, behind swimlab's, which is as long.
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

// WarnOfOwnCode has a line if the lock has one of these claims from a user's program that is not the running one,
// or if one of them may rest on an edit that no fingerprint shows.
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

// WarnOfHiddenData has a line if one of the plans runs a program that embeds data which its fingerprint lacks.
func (l *Lab) WarnOfHiddenData(plans ...*run.Plan) []string {
	if l.CodeWarning == "" || !slices.ContainsFunc(plans, func(p *run.Plan) bool { return slices.ContainsFunc(p.Cells, runsOwnCode) }) {
		return nil
	}
	return []string{l.CodeWarning}
}

// NoteOwnCode writes down which version of the user's program has computed the plans that were just published with these claims.
func (l *Lab) NoteOwnCode(ctx context.Context, plans []*run.Plan, claims []judge.Claim) error {
	lock, err := l.Lock()
	if err != nil || l.OwnCode == "" && l.Swimlab == "" { // a workspace may have lines of a program that it no longer uses
		return err
	}
	verdicts, keepsOld := lock.Verdicts(), map[string]bool{}
	for _, c := range claims {
		if c.Verdict == judge.NotRunVerdict && verdicts[c.ID] != judge.NotRunVerdict {
			keepsOld[c.Experiment] = true // the lock still has an outcome of the former code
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

// digestGroups ties a line of [run.CodeFile] to the results of an entry, so that it vouches for no other version of the lock.
func digestGroups(entry lockfile.Experiment) string {
	var names []string
	for _, g := range entry.Groups {
		names = append(names, g.Name())
	}
	return run.HashLines(names)[:12]
}

func runsOwnCode(c run.Cell) bool { return added.CodeOf(c.Spec) != "" }

// HasSameInputs says that the user has changed nothing that a plan's entry in the lock was made from: no parameter,
// dataset, recording or claim, and not their own code.
func (l *Lab) HasSameInputs(lock *lockfile.Lock, p *run.Plan) bool {
	err := l.compareOwnCode(lock)
	entry, _ := lock.Experiment(p.Definition.ID)
	meanings := lockfile.MeaningsOf(p.Definition)
	return err == nil && entry.Changed == "" && entry.Version == p.Definition.Version && entry.Trials == p.Trials &&
		entry.HasParametersOf(p) && entry.HasRecordingsOf(p) && len(entry.Claims) == len(meanings) &&
		!slices.ContainsFunc(entry.Claims, func(o lockfile.Outcome) bool { return o.IsOutdated(meanings) })
}
