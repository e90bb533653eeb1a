package judge

import (
	"fmt"
	"maps"
	"regexp"
	"slices"

	"github.com/swimlab/swimlab/internal/lab/define"
)

var readsCrossing = regexp.MustCompile(`\bcrossing\s*\(`)

// ReviewCurves returns the notes on a definition's uses of crossing. These depend on the expressions, and not only
// on the metrics, so it evaluates each one at every row and point that it's used for.
func (r *Evidence) ReviewCurves() []string {
	var crossings []*sample
	for _, u := range r.listUses() {
		x, err := Compile(u.source, r.Plan.Definition.Names())
		if err != nil || !readsCrossing.MatchString(u.source) {
			continue
		}
		for _, e := range r.evaluateEach(u) {
			if value, _ := e.Run(x); value != nil { // Drawing and judging report any error.
				e.coverValues(value)
			}
			isUnread := func(s *sample) bool { return s.crossing() == nil || s.checkEnd() != nil }
			crossings = append(crossings, slices.DeleteFunc(e.listCovered(), isUnread)...)
		}
	}
	return slices.Concat(r.describeSamples(crossings, byNames), describeUnmoved(crossings))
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
			for seed := range s.eval.results.Trials[cell] {
				if curve := s.eval.results.CurveOf(s.measure, cell, seed); c.isReturn && len(curve.X) > 0 {
					isUnmoved[call][[2]int{cell, seed}] = slices.Equal(c.find(curve), []float64{c.after})
				}
			}
		}
	}
	for _, call := range slices.Sorted(maps.Keys(isUnmoved)) {
		unmoved := slices.DeleteFunc(slices.Collect(maps.Values(isUnmoved[call])), func(is bool) bool { return !is })
		if len(unmoved) > 0 {
			notes = append(notes, fmt.Sprintf("%s counts %d of %d trials as recovering immediately, because their curve stayed on one side of that level "+
				"until the next fault or the end. Check that the level lies between the curve's usual and its disturbed values.", call, len(unmoved), len(isUnmoved[call])))
		}
	}
	return notes
}

// use is an expression in a definition.
type use struct {
	source string
	where  map[string]any // selects its configurations
	axes   []string       // It's evaluated for each combination of their values.
}

func (r *Evidence) listUses() (uses []use) {
	d := r.Plan.Definition
	for _, v := range d.Values {
		uses = append(uses, use{source: v.Value})
	}
	for _, c := range d.Claims {
		uses = append(uses, use{source: c.Measured}, use{source: c.Expect})
	}
	for _, t := range d.Tables {
		for _, c := range t.Columns {
			uses = append(uses, use{c.Value, t.Where, t.Rows})
		}
	}
	for _, f := range d.Figures {
		axes := append([]string{f.X, f.Facet, f.PanelAxis()}, f.Series...)
		if f.Series == nil {
			for _, axis := range r.Plan.Axes {
				axes = append(axes, axis.Name)
			}
		}
		for _, line := range f.Y {
			uses = append(uses, use{f.Expression(line), f.Where, axes})
		}
		if f.IsTradeOff() {
			uses = append(uses, use{f.X, f.Where, axes})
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
