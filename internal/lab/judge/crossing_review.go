package judge

import (
	"cmp"
	"math"
	"math/rand/v2"
	"slices"
	"strconv"
	"time"

	"github.com/swimlab/swimlab/internal/text/number"
	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/scenario"
)

// This file finds out how much an expression depends on which x crossing() takes from each curve. It reads only the
// curves' points and the definition, so it changes no number, and also works on stored results and recordings.

// reviewCrossings returns the notes on the crossings in an expression that has just been run, by topic. The evaluation is
// left as it was.
func (e *Evaluation) reviewCrossings(x *Expression, key string) map[string]string {
	notes := map[string]string{}
	for _, r := range slices.Backward(e.listCoveredReadings()) { // The first reading's note replaces the others.
		if r.sample.crossing() == nil || r.sample.usable() != nil {
			continue
		}
		if note := e.warnOfCoarseCrossing(x, r, key); note != "" {
			notes["coarse "+r.sample.measure] = note
		}
		if note := e.warnOfRelapse(x, r, key); note != "" {
			notes["relapse "+r.sample.measure] = note
		}
	}
	return notes
}

// foundCrossing is what crossing() found in one trial.
type foundCrossing struct {
	*crossing
	metric  string
	curve   trial.Series
	x       float64
	changes []faultChange
}

// faultChange is the start or the end of a fault, or of one member's turn in it.
type faultChange struct {
	x     float64 // on the curve's axis
	isEnd bool
}

// rereading moves each trial's crossing to another x that its curve would justify.
type rereading struct {
	name string
	move func(foundCrossing) float64
}

func (m rereading) apply(s *sample) *sample {
	c := s.crossing()
	if c == nil || m.move == nil {
		return s
	}
	changes := map[int][]faultChange{}
	for _, cell := range s.cells {
		changes[cell] = s.listChanges(cell)
	}
	return s.withObserved(step{name: m.name, ofTrial: func(cell, seed int, values []float64) []float64 {
		neverLeft := len(values) > 0 && c.isReturn && values[0] == c.after
		if len(values) == 0 || neverLeft {
			return values
		}
		return []float64{m.move(foundCrossing{c, s.measure, s.eval.results.Trials[cell][seed].Series[s.measure], values[0], changes[cell]})}
	}})
}

// listChanges returns the earliest x at which each of a configuration's faults can start and end, in ascending order.
func (s *sample) listChanges(cell int) (changes []faultChange) {
	metric, spec := s.describeIn(cell)
	if metric.TimeAxis == nil {
		return nil
	}
	perSecond := metric.TimeAxis(spec).PerSecond
	for _, fault := range spec.Faults {
		keys, _ := fault.(map[string]any)
		start, lasts := readEarliest(keys["at"]), time.Duration(0)
		for _, value := range keys {
			section, _ := value.(map[string]any)
			lasts += readEarliest(section["for"]) + readEarliest(section["down"])
		}
		turns, every := countTurns(keys, spec)
		for turn := range time.Duration(turns) {
			at := start + turn*every
			changes = append(changes, faultChange{at.Seconds() * perSecond, false}, faultChange{(at + lasts).Seconds() * perSecond, true})
		}
	}
	slices.SortFunc(changes, func(a, b faultChange) int { return cmp.Compare(a.x, b.x) })
	return changes
}

// countTurns returns the number of steps in a rolling restart or a staggered join, and the time between them.
func countTurns(fault map[string]any, spec trial.Spec) (turns int, every time.Duration) {
	var f scenario.Fault
	_ = trial.Decode("", fault, &f) // Only other kinds of faults can fail, such as Vivaldi's.
	switch {
	case f.Join != nil && f.Join.Every > 0:
		return f.Join.Members, f.Join.Every
	case f.Restart != nil && f.Restart.Every > 0:
		var network scenario.Network
		_ = trial.Decode("network", spec.Network, &network) // The trials ran, so it's valid.
		members, _ := spec.System["members"].(int)
		turns = max(f.Restart.Named(), f.Restart.Count(members))
		if at := slices.IndexFunc(network.Sites, func(s scenario.Site) bool { return s.Name == f.Restart.Site }); at >= 0 && turns == 0 {
			turns = network.Sites[at].Members
		}
		return max(turns, 1), f.Restart.Every
	}
	return 1, 0
}

// readEarliest returns the least value of a distribution, or of 1,000 draws if it has no bounds. It returns 0 for anything else.
func readEarliest(value any) time.Duration {
	var d scenario.Distribution
	if value == nil || d.UnmarshalKey(value) != nil {
		return 0
	}
	if least, _, isBounded := d.Span(); isBounded {
		return least
	}
	least, rng := d.Mean(), rand.New(rand.NewPCG(0, 0))
	for range 1000 {
		least = min(least, d.Sample(rng))
	}
	return least
}

// shift is a number that depends on how curves are read, in words.
type shift struct {
	subject string   // such as "the result"
	value   string   // as the run reports it
	others  []string // after each rereading
}

// findShift returns a number that a rereading changes by more than [mostStale], or nil. It checks the whole expression, which
// may subtract the time of a fault, and then the statistic alone, because two errors may cancel out in a ratio.
// The statistic may be meant as the time since origin.
func (e *Evaluation) findShift(x *Expression, r reading, origin float64, ways ...rereading) *shift {
	isCondition := false
	whole := func(way rereading) []float64 {
		return e.evaluateWith(func() ([]float64, error) {
			value, err := e.Run(x)
			switch v := value.(type) {
			case bool:
				isCondition = true
				return []float64{truth(v)}, nil
			case float64:
				return []float64{v}, nil
			case list:
				return v.values, nil
			}
			return nil, err
		}, func(other reading) (float64, error) {
			if other.sample.measure != r.sample.measure {
				return other.value()
			}
			return other.valueOf(way.apply(other.sample))
		})
	}
	alone := func(way rereading) []float64 {
		if v, err := r.valueOf(way.apply(r.sample)); err == nil {
			return []float64{v}
		}
		return nil
	}
	show := func(v float64) string { return number.Measured(v, nil) }
	ofWhole := findShifted(whole, ways, 0)
	if ofWhole != nil && !isCondition {
		return describeShift("the result", ofWhole, show)
	}
	if ofStatistic := findShifted(alone, ways, origin); ofStatistic != nil {
		return describeShift("its "+r.statistic.name, ofStatistic, show)
	}
	if ofWhole != nil {
		return describeShift("the condition", ofWhole, func(v float64) string { return strconv.FormatBool(v == 1) })
	}
	return nil
}

// findShifted returns the first of evaluate's numbers that a rereading changes too much, followed by what each rereading
// makes of it. A change is relative to the number's distance from 0 or from origin, whichever is less.
func findShifted(evaluate func(rereading) []float64, ways []rereading, origin float64) []float64 {
	var reread [][]float64
	for _, way := range ways {
		reread = append(reread, evaluate(way))
	}
	for i, value := range evaluate(rereading{}) {
		all := []float64{value}
		for _, values := range reread {
			if i < len(values) {
				all = append(all, values[i])
			}
		}
		isFar := func(v float64) bool {
			return math.Abs(v-value) > mostStale*min(math.Abs(value), math.Abs(value-origin))
		}
		if len(all) > len(ways) && finite(all...) == nil && slices.ContainsFunc(all, isFar) {
			return all
		}
	}
	return nil
}

func describeShift(subject string, values []float64, show func(float64) string) *shift {
	s := &shift{subject: subject, value: show(values[0])}
	for _, v := range values[1:] {
		s.others = append(s.others, show(v))
	}
	return s
}
