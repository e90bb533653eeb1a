package judge

import (
	"cmp"
	"fmt"
	"maps"
	"math"
	"regexp"
	"slices"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/text/number"
)

// mostStale is the fraction by which another reading of a curve may change a statistic of at() or crossing() before the
// run warns.
const mostStale = 0.2

var readsCurve = regexp.MustCompile(`\b(at|crossing)\s*\(`)

// ReviewCurves returns the notes on a definition's uses of at and crossing. These depend on the expressions, and not only
// on the metrics, so it evaluates each one at every row and point that it's used for.
func (r *Evidence) ReviewCurves() (notes []string) {
	var crossings []*sample
	isNoted := map[string]bool{} // by topic
	for _, u := range r.listUses() {
		x, err := Compile(u.source, r.Plan.Definition.Names())
		if err != nil || !readsCurve.MatchString(u.source) {
			continue
		}
		warning := ""
		for _, e := range r.evaluateEach(u) {
			if value, _ := e.Run(x); value != nil { // Drawing and judging report any error.
				e.coverValues(value)
			}
			isUnread := func(s *sample) bool { return s.crossing() == nil || s.checkEnd() != nil }
			crossings = append(crossings, slices.DeleteFunc(e.listCovered(), isUnread)...)
			for _, read := range e.listCoveredReadings() {
				warning = cmp.Or(warning, read.warnOfStalePoint())
			}
			found := e.reviewCrossings(x, u.key)
			for _, topic := range slices.Sorted(maps.Keys(found)) {
				if !isNoted[topic] {
					isNoted[topic], notes = true, append(notes, found[topic])
				}
			}
		}
		if warning != "" {
			notes = append(notes, fmt.Sprint("Warning: ", r.Plan.Definition.Blame(u.key, "%s", warning)))
		}
	}
	return slices.Concat(r.describeSamples(crossings), describeUnmoved(crossings), notes)
}

// describeUnmoved counts the curves that return at once in crossing(curve, y, after), because they never leave their side.
// That looks like a quick recovery, but it also happens if y is on the wrong side of the curve's usual value.
func describeUnmoved(crossings []*sample) (notes []string) {
	isUnmoved := map[string]map[[2]int]bool{} // by the call, and then by configuration and seed
	for _, s := range crossings {
		c, call := s.crossing(), s.subject()
		if isUnmoved[call] == nil && c.isReturn {
			isUnmoved[call] = map[[2]int]bool{}
		}
		for _, cell := range s.cells {
			for seed, seen := range s.eval.results.Trials[cell] {
				if curve := seen.Series[s.measure]; c.isReturn && len(curve.X) > 0 {
					isUnmoved[call][[2]int{cell, seed}] = slices.Equal(c.find(curve.X, curve.Y), []float64{c.after})
				}
			}
		}
	}
	for _, call := range slices.Sorted(maps.Keys(isUnmoved)) {
		unmoved := slices.DeleteFunc(slices.Collect(maps.Values(isUnmoved[call])), func(is bool) bool { return !is })
		if len(unmoved) > 0 {
			notes = append(notes, fmt.Sprintf("%s counts %d of %d trials as recovering immediately, because their curve stayed on one side of that level "+
				"from then on. Check that the level lies between the curve's usual and its disturbed values.", call, len(unmoved), len(isUnmoved[call])))
		}
	}
	return notes
}

// use is an expression in a definition.
type use struct {
	key, source string
	where       map[string]any // selects its configurations
	axes        []string       // It's evaluated for each combination of their values.
}

func (r *Evidence) listUses() (uses []use) {
	d := r.Plan.Definition
	for i, v := range d.Values {
		uses = append(uses, use{key: fmt.Sprintf("values.%d.value", i), source: v.Value})
	}
	for _, c := range d.Claims {
		uses = append(uses, use{key: c.Path + ".measured", source: c.Measured}, use{key: c.Path + ".expect", source: c.Expect})
	}
	for i, t := range d.Tables {
		for k, c := range t.Columns {
			uses = append(uses, use{fmt.Sprintf("tables.%d.columns.%d.value", i, k), c.Value, t.Where, t.Rows})
		}
	}
	for i, f := range d.Figures {
		axes := append([]string{f.X, f.Facet, f.PanelAxis()}, f.Series...)
		if f.Series == nil {
			for _, axis := range r.Plan.Axes {
				axes = append(axes, axis.Name)
			}
		}
		for _, line := range f.Y {
			uses = append(uses, use{fmt.Sprintf("figures.%d.y", i), f.Expression(line), f.Where, axes})
		}
		if f.IsTradeOff() {
			uses = append(uses, use{fmt.Sprintf("figures.%d.x", i), f.X, f.Where, axes})
		}
	}
	return slices.DeleteFunc(uses, func(u use) bool { return u.source == "" })
}

// evaluateEach returns an evaluation for each row or point of a use.
func (r *Evidence) evaluateEach(u use) (places []*Evaluation) {
	where, err := r.Plan.Filter(u.where)
	if err != nil {
		return nil
	}
	var split func(cells []int, at int, fixed map[string]define.Level)
	split = func(cells []int, at int, fixed map[string]define.Level) {
		switch {
		case at == len(r.Plan.Axes):
			places = append(places, r.Evaluate(cells, fixed))
		case !slices.Contains(u.axes, r.Plan.Axes[at].Name):
			split(cells, at+1, fixed)
		default:
			for _, part := range r.Plan.Split(cells, at) {
				fixed[r.Plan.Axes[at].Name] = part.Level
				split(part.Cells, at+1, fixed)
			}
		}
	}
	split(r.Plan.Match(r.Plan.All(), where), 0, map[string]define.Level{})
	return places
}

// warnOfStalePoint returns a warning if the reading is of at(), and the points that it reads don't stand for the x that was
// asked for.
func (r reading) warnOfStalePoint() string {
	s := r.sample
	if len(s.steps) == 0 || s.steps[0].curve == nil || s.crossing() != nil {
		return ""
	}
	value, err := r.value()
	if err != nil {
		return ""
	}
	x, show := s.steps[0].x, func(v float64) string { return number.Measured(v, nil) }
	call := fmt.Sprintf("at(%s, %s)", s.measure, show(x))
	first, stalest := math.Inf(-1), x
	for _, cell := range s.cells {
		for _, seen := range s.eval.results.Trials[cell] {
			if xs := seen.Series[s.measure].X; len(xs) > 0 && x < xs[len(xs)-1] {
				first, stalest = max(first, xs[0]), min(stalest, xs[findPoint(x, xs)])
			}
		}
	}
	if x < first {
		return fmt.Sprintf("%s gives the value at %s, because the curve has no earlier point; use an x of at least %[2]s", call, show(first))
	}
	steps := slices.Clone(s.steps)
	steps[0] = step{name: fmt.Sprint("between", x), x: x, curve: func(xs, ys []float64) []float64 { return interpolateAt(x, xs, ys) }}
	between, err := r.valueOf(s.withSteps(steps))
	if err != nil || math.Abs(between-value) <= mostStale*math.Abs(value) {
		return ""
	}
	return fmt.Sprintf("%s reads the curve's earlier point at %s, which gives %s, although interpolating would give %s; "+
		"use the x of a point (`repro export` lists them), or for Vivaldi, record more points with run.duration and run.every",
		call, show(stalest), show(value), show(between))
}

// interpolateAt is [valueAt] on the straight line between two points.
func interpolateAt(x float64, xs, ys []float64) []float64 {
	i := findPoint(x, xs)
	if i+1 >= len(xs) || x <= xs[i] {
		return valueAt(x, xs, ys)
	}
	return []float64{ys[i] + float64((x-xs[i])/(xs[i+1]-xs[i])*(ys[i+1]-ys[i]))}
}
