package lab

import (
	"fmt"
	"slices"

	"github.com/swimlab/swimlab/internal/lab/judge"
	"github.com/swimlab/swimlab/internal/lab/lockfile"
)

// DescribeLastRun warns that a member program may have changed since it produced an experiment's results.
// It returns nothing if the command is empty.
func DescribeLastRun(experiment, command string) []string {
	if command == "" {
		return nil
	}
	return []string{fmt.Sprintf("%s: these results are from the last successful run of %q. "+
		"If you have edited the program since then, run the experiment again with `repro run`.", experiment, command)}
}

// DescribeLastRuns is [DescribeLastRun] for the experiments behind some of the claims that [Project.Recall] returned.
func (results Results) DescribeLastRuns(lock *lockfile.Lock, claims []judge.Claim) (notes []string) {
	for _, r := range results {
		at := slices.IndexFunc(claims, func(c judge.Claim) bool {
			return len(r.Claims) > 0 && c.Experiment == r.Claims[0].Experiment && c.Verdict != judge.NotRunVerdict
		})
		if at < 0 {
			continue
		}
		command := r.MemberCommand
		if entry, _ := lock.Experiment(claims[at].Experiment); claims[at].IsCommitted() {
			command = entry.Program
		}
		notes = append(notes, DescribeLastRun(claims[at].Experiment, command)...)
	}
	return notes
}
