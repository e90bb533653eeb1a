package paper

import (
	"maps"
	"slices"

	"github.com/swimlab/swimlab/internal/lab/judge"
	"github.com/swimlab/swimlab/internal/lab/lockfile"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/text/number"
)

// Regressed names the claims that the lock has as reproduced and that no longer are. Only a call
// that publishes is compared with the lock.
func Regressed(r run.Request, lock *lockfile.Lock, claims []judge.Claim) (names []string) {
	if !r.Publishes() {
		return nil
	}
	for _, c := range judge.Regressed(claims, judge.NotReproduced, lock.Verdicts()) {
		names = append(names, c.ID)
	}
	return names
}

// Since says, a sentence each, in what claims differ from what the lock has of them; nothing if
// this call is not comparable with it.
func Since(r run.Request, lock *lockfile.Lock, claims []judge.Claim) []string {
	if !r.Profile.Binding() || r.Changed() {
		return nil
	}
	const since = "since " + lockfile.Path + ": "
	verdicts := map[string][]string{} // claims by what became of them
	numbers := 0
	for _, c := range claims {
		entry, _ := lock.Experiment(c.Experiment)
		at := slices.IndexFunc(entry.Claims, func(o lockfile.Outcome) bool { return o.ID == c.Spec.ID })
		if at < 0 || c.Verdict == judge.NotRunVerdict {
			continue
		}
		o := entry.Claims[at]
		if o.Verdict != c.Verdict {
			change := c.OutcomeWords() + ", previously " + c.WordsFor(o.Verdict)
			verdicts[change] = append(verdicts[change], c.ID)
		}
		if moved(Side{Measured: o.Measured, Low: o.Low, High: o.High}, Side{Measured: c.Measured, Low: c.Low, High: c.High}) {
			numbers++
		}
	}
	var changes []string
	for _, change := range slices.Sorted(maps.Keys(verdicts)) {
		changes = append(changes, since+change+": "+number.InShort(verdicts[change]))
	}
	if numbers > 0 {
		changes = append(changes, since+"outside the previous confidence interval: "+number.Counted(numbers, "measured number"))
	}
	return changes
}
