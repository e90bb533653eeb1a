// Package why explains what would run for an experiment, by comparing its plan with the cache and the lockfile.
package why

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"

	"github.com/swimlab/swimlab/internal/lab"

	"github.com/swimlab/swimlab/internal/lab/lockfile"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/lab/sweep"
)

// Explanation says what would run for an experiment, and why.
type Explanation struct {
	Experiment string            `json:"experiment"`
	Version    int               `json:"version"`
	Cells      []CellExplanation `json:"cells"`
	// With --verbose, Settings are those that all cells share, and Notes say what no key can express.
	Settings []sweep.Setting `json:"settings,omitempty"`
	Notes    []string        `json:"notes,omitempty"`
}

// CellExplanation is one cell's part of it.
type CellExplanation struct {
	Cell    string  `json:"cell"`
	Key     run.Key `json:"key"`
	Cached  int     `json:"cached"`
	Pending int     `json:"pending"`
	Reason  string  `json:"reason"`
	// Settings are those that the cells don't all share.
	Settings []sweep.Setting `json:"settings,omitzero"`
}

// Pending is how many trials would run. Configurations with the same parameters share their trials.
func (e Explanation) Pending() int {
	n, counted := 0, map[run.Key]bool{}
	for _, c := range e.Cells {
		if !counted[c.Key] {
			n, counted[c.Key] = n+c.Pending, true
		}
	}
	return n
}

// Explain compares a plan with the store and with what the lock records. A cell that the
// lock does not have is compared with the nearest results of the store.
func Explain(project *lab.Project, p *run.Plan, lock *lockfile.Lock) (Explanation, error) {
	x := Explanation{Experiment: p.Definition.Address(), Version: p.Definition.Version}
	entry, isLocked := lock.Experiment(p.Definition.ID)
	kept := sync.OnceValue(project.Runner.Store.Kept)
	locked, unchanged := project.LockedCells(entry), isLocked && entry.HasParametersOf(p)
	for _, c := range p.Cells {
		cached, pending, err := project.Runner.ListPending(p, c)
		if err != nil {
			return x, err
		}
		old, known := locked[p.Name(c)]
		if !known && unchanged { // as in a fresh clone
			old.Key = c.Key
		}
		x.Cells = append(x.Cells, CellExplanation{p.Name(c), c.Key, cached, len(pending), reason(p, c, cached, len(pending), entry, old, kept), nil})
	}
	return x, nil
}

// reason says why so many trials of a cell are at hand, and so many would run.
func reason(p *run.Plan, c run.Cell, cached, pending int, entry lockfile.Experiment, old lockfile.Cell, kept func() run.Kept) string {
	switch {
	case c.Source == run.Unavailable:
		return c.WhyMissing()
	case c.Source == run.Referenced && len(c.Missing) > 0:
		return "read from " + c.Reference().Path + ", not recomputed: it " + c.WhyMissing()
	case c.Source == run.Referenced:
		return "in " + c.Reference().Path
	case c.Source == run.Recorded:
		return p.Recording(c.Spec.World).String()
	case c.Source == run.Unrecorded && pending == 0 && cached == 0:
		return p.NotRecorded(c)
	case c.RunsProgram():
		return "trials of a member program are recomputed on every run"
	case pending == 0:
		return "cached"
	case cached > 0:
		return fmt.Sprintf("%d of its %d trials are cached; an earlier run was interrupted or used fewer trials", cached, p.Trials)
	case old.Key == c.Key:
		return "recorded in the lockfile, but its results are not in the cache"
	case old.Key == "" || p.Overridden: // the lock has nothing to compare it with
		return notCached(c, kept())
	}
	return changed(p, c, entry, old)
}

// notCached names what differs between a cell and the nearest results that are kept.
func notCached(c run.Cell, kept run.Kept) string {
	switch instead, found := kept.Nearest(c); {
	case !found:
		return "never run: the cache has no results with these parameters"
	case instead == "":
		return "the code that it runs has changed"
	default:
		return "not run with these parameters; the nearest results in the cache have " + instead
	}
}

// changed says in what a cell differs from what the lock records.
func changed(p *run.Plan, c run.Cell, entry lockfile.Experiment, old lockfile.Cell) string {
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
		reasons = append(reasons, "the definition's parameters or metrics have changed, without a new version")
	}
	return strings.Join(reasons, "; ")
}
