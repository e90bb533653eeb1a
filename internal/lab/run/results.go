package run

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/run/reference"
	"github.com/swimlab/swimlab/internal/trial"
)

// Results is what the trials of one plan observed, as far as they have run.
type Results struct {
	Plan *Plan
	// Trials are those of each of the plan's cells: number i+1 at place i.
	Trials [][]trial.Observations
	// Absent says of each cell why it cannot be judged; "" when all its trials are here.
	Absent []string
	// MemberCommand is the member program that produced the trials, if there is one.
	MemberCommand string

	digests Once[[]byte] // by the place of the cell
}

// NotRun says that a number cannot be had because trials it needs are not in
// the store.
type NotRun struct {
	Reason string
	Cause  Cause
}

// Cause is a kind of [NotRun] that some caller treats specially. It is 0 for any other.
type Cause int

const (
	// LacksTrials means that this machine lacks the trials, which another may have.
	LacksTrials Cause = iota + 1
	// Untestable means that the user's changes to the experiment left out the configurations that are needed.
	Untestable
)

func (e *NotRun) Error() string { return e.Reason }

// Load reads what the store holds of a plan, and its references if the trials that are
// recomputed confirm them. It runs nothing.
func (l *Runner) Load(p *Plan) (*Results, error) {
	unchecked, err := l.whyUnchecked(p)
	if err != nil {
		return nil, err
	}
	return l.load(p, unchecked)
}

// LoadUnconfirmed is [Runner.Load] with the stored results that no run on this machine has confirmed yet. It returns nil if
// there are none, or if a trial has contradicted them. They may be shown as such, but no claim may be evaluated on them.
func (l *Runner) LoadUnconfirmed(p *Plan) (*Results, error) {
	if _, isUnconfirmed := errors.AsType[*NotRun](l.checkReferences(p)); !isUnconfirmed {
		return nil, nil
	}
	return l.load(p, "")
}

// load leaves out the stored results if unchecked gives a reason to.
func (l *Runner) load(p *Plan, unchecked string) (*Results, error) {
	r := &Results{Plan: p, Trials: make([][]trial.Observations, len(p.Cells)), Absent: make([]string, len(p.Cells))}
	r.MemberCommand = l.MemberCommand(p)
	for i, c := range p.Cells {
		switch {
		case c.Source == Unavailable:
			r.Absent[i] = c.WhyMissing()
			continue
		case c.Source == Referenced && unchecked != "":
			r.Absent[i] = unchecked
			continue
		}
		stored, err := l.readerOf(p, c).read()
		if err != nil {
			return nil, err
		}
		trials := make([]trial.Observations, 0, p.Trials)
		for number := 1; number <= p.Trials; number++ {
			if seen, ok := stored[number]; ok {
				trials = append(trials, seen)
			}
		}
		if len(trials) < p.Trials && c.Source == Unrecorded {
			r.Absent[i] = p.NotRecorded(c)
			continue
		}
		if len(trials) < p.Trials {
			r.Absent[i] = fmt.Sprintf("%d of %d trials of %s have run; use `repro run %s` to run the rest", len(trials), p.Trials, p.Name(c), p.asked())
			continue
		}
		r.Trials[i] = trials
	}
	return r, nil
}

// Files are those of the store that a plan's results may stand in.
func (l *Runner) Files(p *Plan) []string {
	files := l.fileNames(p)
	for i, name := range files {
		files[i] = l.Store.named(name)
	}
	return files
}

func (l *Runner) fileNames(p *Plan) []string {
	return l.fileNamesOf(p, func(Cell) bool { return true })
}

func (l *Runner) fileNamesOf(p *Plan, chosen func(Cell) bool) (names []string) {
	if name := p.commandFile(); name != "" {
		names = append(names, name)
	}
	for _, c := range p.Cells {
		if c.Key != "" && chosen(c) {
			names = append(names, string(c.Key)+cellSuffix)
		}
	}
	for _, s := range p.Definition.Pictures {
		if c, err := p.Pictured(s); err == nil && chosen(c) {
			if key, err := l.caseKey(s, c); err == nil {
				names = append(names, string(key)+caseSuffix)
			}
		}
	}
	return names
}

// Need returns a *NotRun if one of the cells cannot be judged.
func (r *Results) Need(cells []int) error {
	for _, i := range cells {
		if why := r.Absent[i]; why != "" {
			return &NotRun{why, LacksTrials}
		}
	}
	return nil
}

// Digest names the results of some cells by their parameters and by what their trials observed.
// It is the same whichever code computed them, and whether they were computed here or read.
func (r *Results) Digest(cells []int) string {
	digests := make([][]byte, len(cells))
	for k, i := range cells {
		digests[k], _ = r.digests.Get(i, func() ([]byte, error) { return r.digestCell(i), nil })
	}
	return string(checksum(digests...))
}

func (r *Results) digestCell(place int) []byte {
	c, h := r.Plan.Cells[place], sha256.New()
	fmt.Fprintf(h, "%s %d\n", c.canonical, r.Plan.Trials)
	if c.Source == Recorded {
		h.Write(c.recorded.text)
		return h.Sum(nil)
	}
	for _, seen := range r.Trials[place] {
		seen.Waits, seen.Restarts = nil, nil // Older lockfiles have digests of the same trials without these.
		line, _ := reference.Line(seen)      // a trial is kept only if its numbers are finite
		h.Write(line)
	}
	return h.Sum(nil)
}

// DigestParameters names some cells by their levels, parameters, measures and datasets.
func (p *Plan) DigestParameters(cells []int) string {
	var parts [][]byte
	for _, i := range cells {
		parts = append(parts, []byte(p.Name(p.Cells[i])), p.Cells[i].canonical)
	}
	return string(checksum(parts...))
}

// asked is how one asks `repro run` for the plan's trials: its address, and the
// profile unless that is the usual one.
func (p *Plan) asked() string {
	if p.Profile == define.Standard {
		return p.Definition.Argument()
	}
	return p.Definition.Argument() + " --profile " + string(p.Profile)
}

// Command is the command that runs the plan's trials, unless the user has changed the plan.
func (p *Plan) Command() string { return "repro run " + p.asked() }

// Lacks says that the plan has no cell that a filter wants, and why: the profile
// leaves them out, or the user did for this call.
func (p *Plan) Lacks(wanted map[string][]string) error {
	var parts []string
	for _, axis := range slices.Sorted(maps.Keys(wanted)) {
		parts = append(parts, axis+"="+strings.Join(wanted[axis], "|"))
	}
	who, cause := "profile "+string(p.Profile), Cause(0)
	if p.Overridden {
		who, cause = "this run, as limited by --set or --world,", Untestable
	}
	for _, axis := range p.Axes {
		isWanted := func(l define.Level) bool { return slices.Contains(wanted[axis.Name], l.Name) }
		if p.Definition.Base() != nil && wanted[axis.Name] != nil && !slices.ContainsFunc(p.Definition.EveryLevel(axis).Levels, isWanted) {
			who, cause = "the sweep", 0
		}
	}
	return &NotRun{who + " has no configuration with " + strings.Join(parts, " "), cause}
}
