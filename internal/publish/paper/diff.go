package paper

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"math"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"

	"golang.org/x/perf/benchmath"

	"github.com/swimlab/swimlab/internal/lab"
	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/judge"
	"github.com/swimlab/swimlab/internal/lab/lockfile"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/text/limited"
)

// Change is one measured number in two locks.
type Change struct {
	ID   string `json:"id"`
	A    Side   `json:"a"`
	B    Side   `json:"b"`
	Unit string `json:"unit,omitempty"`
	// Ratio is B over A; nil where A is 0 or there is no number.
	Ratio *float64 `json:"ratio"`
	// P is the p-value of a Mann-Whitney rank test between the seeds of A and
	// those of B, where both are in the store.
	P *float64 `json:"p"`
	// Moved says that the two intervals do not meet, or that one of the two has
	// none and the numbers differ.
	Moved bool   `json:"moved"`
	Note  string `json:"note"`
}

// Side is what one lock has of a number.
type Side struct {
	Measured any           `json:"measured"`
	Low      any           `json:"low"`
	High     any           `json:"high"`
	Verdict  judge.Verdict `json:"verdict,omitempty"`
}

// MarshalJSON writes null for an infinite number.
func (s Side) MarshalJSON() ([]byte, error) {
	type plain Side
	return json.Marshal(plain{judge.ForJSON(s.Measured), judge.ForJSON(s.Low), judge.ForJSON(s.High), s.Verdict})
}

// Text is the number with its interval.
func (s Side) Text() string {
	_, text := judge.Claim{Measured: s.Measured, Low: s.Low, High: s.High}.Texts()
	return text
}

// LockAt reads the lock of a git revision, of a folder that looks like the
// repository, or of a file.
func LockAt(root, name string) (*lockfile.Lock, error) {
	if info, err := os.Stat(name); err == nil {
		path := name
		if info.IsDir() {
			path = filepath.Join(name, filepath.FromSlash(lockfile.Path))
		}
		const maxMegabytes = 64 // Parsing takes many times the file's size.
		text, err := limited.ReadFile(path, maxMegabytes)
		if errors.Is(err, os.ErrNotExist) {
			return nil, fmt.Errorf("%s has no %s", name, lockfile.Path)
		} else if err != nil {
			return nil, err
		}
		return lockfile.Parse(path, text)
	}
	if strings.HasPrefix(name, "-") {
		return nil, fmt.Errorf("%q is neither a file nor a git revision", name)
	}
	var out, problem bytes.Buffer
	// Without "./", Git resolves the path from the top of the repository, which may be another workspace.
	show := exec.Command("git", "-C", root, "show", name+":./"+lockfile.Path)
	show.Stdout, show.Stderr = &out, &problem
	if err := show.Run(); err != nil {
		first, _, _ := strings.Cut(strings.TrimSpace(problem.String()), "\n")
		return nil, fmt.Errorf("%q is neither a file nor a git revision with %s (git: %s)", name, lockfile.Path, strings.TrimPrefix(first, "fatal: "))
	}
	return lockfile.Parse(name+":"+lockfile.Path, out.Bytes())
}

// Diff compares the numbers of two locks, those of B's experiments in order.
func Diff(project *lab.Project, a, b *lockfile.Lock, definitions []*define.Definition) []Change {
	var changes []Change
	for _, after := range b.Experiments {
		before, ok := a.Experiment(after.ID)
		if !ok {
			changes = append(changes, Change{ID: after.ID, Note: "new experiment"})
			continue
		}
		compare := comparer(project, before, after, definitions)
		side := func(o lockfile.Outcome) Side { return Side{o.Measured, o.Low, o.High, o.Verdict} }
		unmatched := slices.Concat(before.Claims, before.Values)
		for _, now := range slices.Concat(after.Claims, after.Values) {
			if at := slices.IndexFunc(unmatched, func(old lockfile.Outcome) bool { return old.ID == now.ID }); at >= 0 {
				changes = append(changes, compare(now.ID, side(unmatched[at]), side(now)))
				unmatched = slices.Delete(unmatched, at, at+1)
			} else {
				changes = append(changes, Change{ID: after.ID + "." + now.ID, B: side(now), Note: "only in B"})
			}
		}
		for _, old := range unmatched {
			changes = append(changes, Change{ID: before.ID + "." + old.ID, A: side(old), Note: "only in A"})
		}
	}
	for _, before := range a.Experiments {
		if _, ok := b.Experiment(before.ID); !ok {
			changes = append(changes, Change{ID: before.ID, Note: "experiment is gone"})
		}
	}
	return changes
}

// comparer compares the numbers of one experiment.
func comparer(project *lab.Project, before, after lockfile.Experiment, definitions []*define.Definition) func(id string, a, b Side) Change {
	var old, fresh *judge.Evidence
	specs := map[string]define.ClaimSpec{}
	if d, err := lab.Find(definitions, after.ID); err == nil {
		for _, c := range d.Claims {
			specs[c.ID] = c
		}
		for _, v := range d.Values {
			specs[v.ID] = v.Claim()
		}
		old, fresh = recordedResults(project, d, before), recordedResults(project, d, after)
	}
	return func(id string, a, b Side) Change {
		c := Change{ID: after.ID + "." + id, A: a, B: b, Unit: specs[id].Unit, Moved: moved(a, b)}
		x, isNumber := a.Measured.(float64)
		y, _ := b.Measured.(float64)
		if isNumber && x != 0 && !math.IsInf(x, 0) && !math.IsInf(y, 0) {
			ratio := y / x
			c.Ratio = &ratio
		}
		if old != nil && fresh != nil && isNumber {
			c.P = rankTest(old.SeedBySeed(specs[id].Measured), fresh.SeedBySeed(specs[id].Measured))
		}
		if a.Verdict != b.Verdict {
			c.Note = a.Verdict.Words() + " before, " + b.Verdict.Words() + " now"
		}
		return c
	}
}

// moved says whether two measurements are further apart than their intervals
// explain.
func moved(a, b Side) bool {
	as, bs := numbersOf(a.Measured), numbersOf(b.Measured)
	if len(as) != len(bs) || as == nil {
		return fmt.Sprint(a.Measured) != fmt.Sprint(b.Measured)
	}
	aLow, aHigh, bLow, bHigh := numbersOf(a.Low), numbersOf(a.High), numbersOf(b.Low), numbersOf(b.High)
	bounded := len(aLow) == len(as) && len(aHigh) == len(as) && len(bLow) == len(as) && len(bHigh) == len(as)
	for i := range as {
		if bounded && (aHigh[i] < bLow[i] || bHigh[i] < aLow[i]) || !bounded && as[i] != bs[i] {
			return true
		}
	}
	return false
}

func numbersOf(v any) []float64 {
	switch v := v.(type) {
	case float64:
		return []float64{v}
	case []float64:
		return v
	}
	return nil
}

// recordedResults loads the results that a lock's entry names, under today's
// definition; nil where the definition no longer has those cells.
func recordedResults(project *lab.Project, d *define.Definition, entry lockfile.Experiment) *judge.Evidence {
	p, err := project.Plan(d, run.Standard)
	if err != nil {
		return nil
	}
	p.Trials = entry.Trials
	r, err := project.Runner.Load(p)
	if err != nil {
		return nil
	}
	unchanged := map[string]bool{} // groups whose locked results are today's
	for _, now := range lockfile.GroupsOf(r) {
		unchanged[now.Of] = slices.ContainsFunc(entry.Groups, func(g lockfile.Group) bool { return g.Name() == now.Name() })
	}
	locked, reload := project.LockedCells(entry), false
	for i, c := range p.Cells {
		if was := locked[p.Name(c)]; !unchanged[lockfile.GroupOf(c)] {
			p.Cells[i], reload = project.Runner.WithKey(c, was.Key, was.Code), true
		}
	}
	if reload {
		if r, err = project.Runner.Load(p); err != nil {
			return nil
		}
	}
	return judge.EvidenceOf(r)
}

// rankTest is the p-value of the Mann-Whitney U test.
func rankTest(a, b []float64) *float64 {
	if len(a) < 2 || len(b) < 2 {
		return nil
	}
	thresholds := benchmath.DefaultThresholds
	p := benchmath.AssumeNothing.Compare(benchmath.NewSample(a, &thresholds), benchmath.NewSample(b, &thresholds)).P
	if math.IsNaN(p) {
		return nil
	}
	return &p
}
