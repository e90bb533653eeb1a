package judge

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"testing"

	"github.com/swimlab/swimlab/internal/lab/define"
)

// matrixRow has a claim that is true of a population, and one that is clearly false. Either may be absent.
type matrixRow struct {
	name         string
	right, wrong define.ClaimSpec
}

type matrixPart struct {
	truePopulation
	rows []matrixRow
}

// listMatrix crosses each population with the kinds of claim that an author could make about it.
func listMatrix(t *testing.T) []matrixPart {
	type spec = define.ClaimSpec
	type row = matrixRow
	var none spec
	// ofNumber makes the rows of every kind that takes a number. slack is an ordinary margin around the truth.
	ofNumber := func(x string, truth, slack float64, far ...float64) (rows []row) {
		add := func(name string, of func(v float64) spec, v float64, wrong func(f float64) bool) {
			r := row{name: x + " " + name, right: of(v)}
			farthest := 0.0
			for _, f := range far {
				if wrong(f) && math.Abs(f-truth) > farthest {
					r.wrong, farthest = of(f), math.Abs(f-truth)
				}
			}
			rows = append(rows, r)
		}
		always := func(float64) bool { return true }
		below, above := func(f float64) bool { return f < truth }, func(f float64) bool { return f > truth }
		with := func(kind string, tol any) func(float64) spec {
			return func(v float64) spec { s := bounded(kind, x, v); s.Tolerance = tolerance(t, tol); return s }
		}
		add("at_most", func(v float64) spec { return bounded("at_most", x, v) }, truth+slack, below)
		add("at_least", func(v float64) spec { return bounded("at_least", x, v) }, truth-slack, above)
		add("absolute", with("absolute", slack), truth, always)
		add("relative", with("relative", "10%"), truth, always)
		add("range", func(v float64) spec { return with("range", []any{v - slack, v + slack})(v) }, truth, always)
		add("condition <", func(v float64) spec { return condition(fmt.Sprint(x, " < ", v)) }, truth+slack, below)
		add("condition >", func(v float64) spec { return condition(fmt.Sprint(x, " > ", v)) }, truth-slack, above)
		if truth == math.Round(truth) && x[:3] != "100" || truth == 100 {
			add("exact", func(v float64) spec { return bounded("exact", x, v) }, truth, always)
		}
		for _, reps := range []int{0, 10, 100} {
			add(fmt.Sprint("agrees/", reps), func(v float64) spec { s := bounded(define.Agrees, x, v); s.Repetitions = reps; return s }, truth, always)
		}
		return rows
	}
	// ofOrder makes the rows that compare configurations. The statistic truly rises from the first to the last.
	ofOrder := func(of func(string) string, metric string, last int, rises bool) []row {
		a, b := of("where("+metric+", {n: 10})"), of(fmt.Sprintf("where(%s, {n: %d})", metric, 10*last))
		up, down := "rising", "falling"
		if !rises {
			a, b, up, down = b, a, down, up
		}
		list := func(o string) spec { return spec{Kind: "order", Order: o, Measured: of("by(" + metric + `, "n")`)} }
		_, values, _ := strings.Cut(strings.TrimSuffix(of(metric), ")"), "(")
		trend := func(o string) spec { return spec{Kind: "trend", Trend: o, Measured: "slope(" + values + `, "n")`} }
		name := of("x") + " "
		return []row{
			{name + "order list", list(up), list(down)}, {name + "trend", trend(up), trend(down)},
			{name + "a < b", condition(a + " < " + b), condition(b + " < " + a)},
			{name + "a <= b", condition(a + " <= " + b), condition(b + " <= " + a)},
			{name + "a != b", condition(a + " != " + b), condition(a + " == " + b)},
			{name + "b - a > 0", condition(b + " - " + a + " > 0"), condition(a + " - " + b + " > 0")},
			{name + "a / b < 1", condition(a + " / " + b + " < 1"), condition(b + " / " + a + " < 1")},
			{name + "at_most expect", spec{Kind: "at_most", Measured: a, Expect: b}, spec{Kind: "at_most", Measured: b, Expect: a}},
		}
	}
	f := func(format string) func(string) string {
		return func(x string) string { return fmt.Sprintf(format, x) }
	}
	share := func(c, s string) spec { return spec{Kind: "order", Measured: c, Share: tolerance(t, s)} }
	flat := func(metric string, tol float64) spec {
		return spec{Kind: "trend", Trend: "none", Tolerance: tolerance(t, tol), Measured: "slope(" + metric + `, "n")`}
	}
	one := func(d ...draw) []draw { return d }
	const w, m = "first_detection", "sent_first"
	const ours, theirs = "mean(where(flaps, {n: 10}))", "mean(where(flaps, {n: 20}))"
	waits := func(truth float64, far ...float64) []row {
		return slices.Concat(ofNumber("mean(verdict_s)", truth, 1, far...), ofNumber("median(verdict_s)", truth, 1, far...), []row{
			{"max at_most", bounded("at_most", "max(verdict_s)", truth+13), bounded("at_most", "max(verdict_s)", far[0])},
			{"min at_least", bounded("at_least", "min(verdict_s)", 4), none},
			{"fraction at_least", bounded("at_least", fmt.Sprint("fraction(verdict_s < ", truth+13, ")"), 0.6), bounded("at_least", fmt.Sprint("fraction(verdict_s < ", far[0], ")"), 0.6)},
			{"count/trials at_least", bounded("at_least", fmt.Sprint("count(verdict_s < ", truth+13, ") / trials(verdict_s)"), 0.8), bounded("at_least", fmt.Sprint("count(verdict_s < ", far[0], ") / trials(verdict_s)"), 0.8)},
			{"share", share(fmt.Sprint("max(verdict_s) < ", truth+13), "80%"), share(fmt.Sprint("max(verdict_s) < ", far[0]), "80%")},
		})
	}
	ofRestarts := []row{
		{"max", bounded("at_least", "max(verdict_s)", 7.5), bounded("at_most", "max(verdict_s)", 7.1)},
		{"quantile", bounded("at_least", "quantile(verdict_s, 0.8)", 7.1), bounded("at_most", "quantile(verdict_s, 0.8)", 7)},
		{"fraction", bounded("at_most", "fraction(verdict_s < 7)", 0.75), bounded("at_least", "fraction(verdict_s < 7)", 0.8)},
		{"agrees", bounded(define.Agrees, "median(verdict_s)", 6.5), none},
	}
	return []matrixPart{
		{truePopulation{name: "all zero", metric: "flaps", cells: one(poisson(0))},
			append(ofNumber("mean(flaps)", 0, 0.05, 1), row{"share", share("sum(flaps) == 0", "90%"), share("sum(flaps) > 0", "50%")})},
		{truePopulation{name: "all zero, 3 configs", metric: "flaps", cells: one(poisson(0), poisson(0), poisson(0))}, []row{{"trend none", flat("flaps", 0.01), spec{Kind: "trend", Trend: "rising", Measured: `slope(flaps, "n")`}}}},
		{truePopulation{name: "rare 5%", metric: "flaps", cells: one(poisson(0.05))},
			slices.Concat(ofNumber("mean(flaps)", 0.05, 0.02, 0.01, 1), ofNumber("240 * mean(flaps)", 12, 4, 2, 240)[8:],
				[]row{{"happens at all", condition("sum(flaps) > 0"), condition("sum(flaps) == 0")}, {"share", share("sum(flaps) == 0", "90%"), share("sum(flaps) == 0", "99.5%")}})},
		{truePopulation{name: "rare 12%", metric: "flaps", cells: one(mostly(0, 1, 0.12, 1))}, ofNumber("100 * fraction(flaps > 0)", 12, 3, 1, 60)},
		{truePopulation{name: "rare seconds", metric: "absence_s", cells: one(mostly(0, 4.5, 0.1, 1))}, ofNumber("mean(absence_s)", 0.45, 0.15, 0.05, 9)},
		{truePopulation{name: "reduction by 98%", metric: "flaps", cells: one(poisson(0.06), poisson(3))},
			slices.Concat(ofNumber("100 * (1 - "+ours+" / "+theirs+")", 98, 1, 50, 99.9), ofNumber(ours+" / "+theirs, 0.02, 0.01, 0.001, 0.5))},
		{truePopulation{name: "all 100%", metric: w, cells: one(mostly(1, 9, 0, 1))}, ofNumber("100 * fraction("+w+" < 5)", 100, 3, 50)},
		{truePopulation{name: "95%", metric: w, cells: one(mostly(1, 9, 0.05, 1))},
			append(ofNumber("100 * fraction("+w+" < 5)", 95, 2, 50, 99.5), row{"share", share("max("+w+") < 5", "90%"), share("max("+w+") < 5", "99.5%")},
				row{"max can exceed", bounded("at_least", "max("+w+")", 5), bounded("at_most", "max("+w+")", 5)})},
		{truePopulation{name: "80%", metric: w, cells: one(mostly(1, 9, 0.2, 1))}, ofNumber("100 * fraction("+w+" < 5)", 80, 2, 30, 97)},
		{truePopulation{name: "99.5%, 16 a trial", metric: w, cells: one(mostly(1, 9, 0.005, 16))}, ofNumber("100 * fraction("+w+" < 5)", 99.5, 0.25, 50, 99.99)},
		{truePopulation{name: "ceiling 17 or 16", metric: m, cells: one(mostly(17, 16, 0.1, 1))}, ofNumber("mean("+m+")", 16.9, 0.5, 12, 20)},
		{truePopulation{name: "ceiling 17 or 12", metric: m, cells: one(mostly(17, 12, 0.1, 1))}, ofNumber("mean("+m+")", 16.5, 1, 10, 20)},
		{truePopulation{name: "floor 1 or 2", metric: m, cells: one(mostly(1, 2, 0.08, 1))}, ofNumber("mean("+m+")", 1.08, 0.1, 0.5, 2)},
		{truePopulation{name: "constant", metric: m, cells: one(mostly(2, 2, 0, 1))}, ofNumber("mean("+m+")", 2, 0.1, 1, 3)},
		{truePopulation{name: "constant, 3 configs", metric: m, cells: one(mostly(2, 2, 0, 1), mostly(2, 2, 0, 1), mostly(2, 2, 0, 1))}, []row{
			{"trend", flat(m, 0.01), spec{Kind: "trend", Trend: "rising", Measured: "slope(" + m + `, "n")`}},
			{"a == b", condition("mean(where(" + m + ", {n: 10})) == mean(where(" + m + ", {n: 30}))"), condition("mean(where(" + m + ", {n: 10})) < mean(where(" + m + ", {n: 30}))")}}},
		{truePopulation{name: "whole numbers", metric: m, cells: one(wholeNumbers(3.7, 1))},
			slices.Concat(ofNumber("median("+m+")", 4, 0.5, 3, 6), ofNumber("quantile("+m+", 0.9)", 5, 0.5, 3, 7))},
		{truePopulation{name: "whole numbers, 16 a trial", metric: m, cells: one(wholeNumbers(3.7, 16))},
			slices.Concat(ofNumber("median("+m+")", 4, 0.5, 3, 6), ofNumber("quantile("+m+", 0.9)", 5, 0.5, 3, 7))},
		{truePopulation{name: "zeros, then many", metric: "flaps", cells: one(poisson(0.001), poisson(0.02), poisson(19), poisson(100))}, ofOrder(f("mean(%s)"), "flaps", 4, true)},
		{truePopulation{name: "rare, rising", metric: "flaps", cells: one(poisson(0.005), poisson(0.02), poisson(0.08))},
			append(ofOrder(f("mean(%s)"), "flaps", 3, true), row{"trend none", flat("flaps", 0.01), flat("flaps", 0.001)})},
		{truePopulation{name: "rare, rising, same luck", metric: "flaps", sharesLuck: true, cells: one(poisson(0.1), poisson(0.2))}, ofOrder(f("mean(%s)"), "flaps", 2, true)},
		{truePopulation{name: "99.9, 99, 90%", metric: w, cells: one(mostly(1, 9, 0.001, 1), mostly(1, 9, 0.01, 1), mostly(1, 9, 0.1, 1))}, ofOrder(f("fraction(%s < 5)"), w, 3, false)},
		{truePopulation{name: "ceiling, falling", metric: m, cells: one(mostly(17, 16, 0.001, 1), mostly(17, 16, 0.01, 1), mostly(17, 15, 0.1, 1))}, ofOrder(f("mean(%s)"), m, 3, false)},
		{truePopulation{name: "medians 3, 3, 4", metric: m, cells: one(wholeNumbers(2.8, 16), wholeNumbers(3.2, 16), wholeNumbers(4, 16))}, ofOrder(f("median(%s)"), m, 3, true)},
		{truePopulation{name: "no effect, same luck", metric: w, sharesLuck: true, cells: one(waitsFrom(5, 1), waitsFrom(5, 1))}, []row{
			{"a < b", none, condition("mean(where(" + w + ", {n: 10})) < mean(where(" + w + ", {n: 20}))")}, {"order list", none, spec{Kind: "order", Order: "rising", Measured: "mean(by(" + w + `, "n"))`}}}},
		{truePopulation{name: "no effect on a count, same luck", metric: "flaps", sharesLuck: true, cells: one(poisson(20), poisson(20))}, []row{{"a < b", none, condition(ours + " < " + theirs)}}},
		{truePopulation{name: "trial too short for any", metric: "verdict_s", endsAfter: 3, cells: one(waitsFrom(5, 1))}, waits(6.5, 2)},
		{truePopulation{name: "trial too short for half", metric: "verdict_s", endsAfter: 6.5, cells: one(waitsFrom(5, 1))}, waits(6.5, 2)},
		{truePopulation{name: "far too slow, long trial", metric: "verdict_s", endsAfter: 50, cells: one(waitsFrom(500, 1))}, waits(501.5, 20)},
		{truePopulation{name: "slowest one has no value", metric: "verdict_s", endsAfter: 20, cells: one(waitsFrom(5, 1), waitsFrom(10, 1), waitsFrom(40, 1))}, ofOrder(f("mean(%s)"), "verdict_s", 3, true)},
		{truePopulation{name: "does not apply", metric: "removal", endsAfter: 50, cells: one(waitsFrom(5, 1), nothingAtAll)}, ofOrder(f("mean(%s)"), "removal", 2, false)},
		{truePopulation{name: "restarts end a third", metric: "verdict_s", restartAfter: 7, cells: one(waitsFrom(5, 4))}, ofRestarts},
		{truePopulation{name: "restarts end all", metric: "verdict_s", restartAfter: 1, cells: one(waitsFrom(5, 4))}, ofRestarts},
	}
}
