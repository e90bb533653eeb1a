package lab

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"

	"github.com/swimlab/swimlab/internal/lab/run"
)

// Explanation says what would run for an experiment, and why.
type Explanation struct {
	Experiment string            `json:"experiment"`
	Version    int               `json:"version"`
	Cells      []CellExplanation `json:"cells"`
}

// CellExplanation is one cell's part of it.
type CellExplanation struct {
	Cell    string  `json:"cell"`
	Key     run.Key `json:"key"`
	Cached  int     `json:"cached"`
	Pending int     `json:"pending"`
	Reason  string  `json:"reason"`
}

// Pending is how many trials would run.
func (e Explanation) Pending() int {
	n := 0
	for _, c := range e.Cells {
		n += c.Pending
	}
	return n
}

// Pending is how many trials of a plan would run, which is remembered until its results
// change. It looks for no reasons: that can take longer than all the rest.
func (l *Lab) Pending(p *run.Plan) (all int, err error) {
	remembered, stamp := "pending/"+fileName(p), l.Stamp(p)
	if _, err := fmt.Sscanf(string(l.Recall(remembered)), stamp+" %d", &all); err == nil {
		return all, nil
	}
	for _, c := range p.Cells {
		_, pending, err := l.count(p, c)
		if err != nil {
			return 0, err
		}
		all += pending
	}
	l.Remember(remembered, fmt.Append(nil, stamp, " ", all))
	return all, nil
}

// count is how many trials of a cell are at hand, and how many would run.
func (l *Lab) count(p *run.Plan, c run.Cell) (cached, pending int, err error) {
	switch {
	case c.Unavailable():
		return 0, 0, nil
	case c.IsRecorded() && c.Code != "":
		return p.Trials, 0, nil
	case c.IsRecorded() && !l.MayRun(c):
		return 0, 0, nil
	}
	finished, _, err := l.Store.Finished(c)
	for number := 1; number <= p.Trials; number++ {
		if finished[number] || c.Reads(number) {
			cached++
		}
	}
	return cached, p.Trials - cached, err
}

// Why compares a plan with the store and with what the lock records. A cell that the
// lock does not have is compared with the nearest results of the store.
func (l *Lab) Why(p *run.Plan, lock *Lock) (Explanation, error) {
	x := Explanation{Experiment: p.Definition.Address(), Version: p.Definition.Version}
	entry, _ := lock.Experiment(p.Definition.ID)
	kept := sync.OnceValue(l.Store.Kept)
	for _, c := range p.Cells {
		cached, pending, err := l.count(p, c)
		if err != nil {
			return x, err
		}
		x.Cells = append(x.Cells, CellExplanation{p.Name(c), c.Key, cached, pending, reason(p, c, cached, pending, entry, kept)})
	}
	return x, nil
}

// reason says why so many trials of a cell are at hand, and so many would run.
func reason(p *run.Plan, c run.Cell, cached, pending int, entry LockedExperiment, kept func() run.Kept) string {
	at := slices.IndexFunc(entry.Cells, func(k LockedCell) bool { return k.Cell == p.Name(c) })
	switch {
	case c.Unavailable():
		return c.WhyMissing()
	case len(c.Missing) > 0:
		return "read from " + c.Reference().Path + ", not recomputed: it " + c.WhyMissing()
	case c.Reference() != nil:
		return "in " + c.Reference().Path
	case c.IsRecorded() && c.Code != "":
		return p.Recording(c.Spec.World).String()
	case c.IsRecorded() && pending == 0 && cached == 0:
		return p.NotRecorded(c)
	case pending == 0:
		return "cached"
	case cached > 0:
		return fmt.Sprintf("%d of its %d trials are cached; a run was interrupted or asked for fewer", cached, p.Trials)
	case at >= 0 && entry.Cells[at].Key == c.Key:
		return "recorded in the lock, but its results are not in this store"
	case at < 0 || p.Overridden: // the lock has nothing to compare it with
		return notCached(c, kept())
	}
	return changed(p, c, entry, entry.Cells[at])
}

// notCached names what differs between a cell and the nearest results that are kept.
func notCached(c run.Cell, kept run.Kept) string {
	switch instead, found := kept.Nearest(c); {
	case !found:
		return "never run: the cache has no results with such parameters"
	case instead == "":
		return "the code that it runs has changed"
	default:
		return "not run with these parameters; the nearest results in the cache have " + instead
	}
}

// changed says in what a cell differs from what the lock records.
func changed(p *run.Plan, c run.Cell, entry LockedExperiment, old LockedCell) string {
	var reasons []string
	if entry.Version != p.Definition.Version {
		reasons = append(reasons, fmt.Sprintf("the definition's version went from %d to %d", entry.Version, p.Definition.Version))
	}
	if old.Code != c.Code {
		reasons = append(reasons, "the code that it runs has changed")
	}
	for _, name := range slices.Sorted(maps.Keys(c.Spec.Datasets)) {
		if sum, known := entry.Datasets[name]; known && sum != c.Spec.Datasets[name] {
			reasons = append(reasons, "the dataset "+name+" has changed")
		}
	}
	if len(reasons) == 0 {
		reasons = append(reasons, "the definition's parameters or measures have changed, without a new version")
	}
	return strings.Join(reasons, "; ")
}
