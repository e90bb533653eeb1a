package judge

import (
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/swimlab/swimlab/internal/lab/define"
)

// tailed gives k waiting times with an exponential tail.
func tailed(shortest, scale float64, k int) draw {
	return func(r *rand.Rand) (values []float64) {
		for range k {
			values = append(values, shortest+scale*r.ExpFloat64())
		}
		return values
	}
}

// listNearParts has false claims that are near enough to the truth for a bias to reproduce them.
func listNearParts(t *testing.T) []matrixPart {
	t.Helper()
	type row = matrixRow
	const w, quiet, noisy = "verdict_s", "mean(where(flaps, {n: 10}))", "mean(where(flaps, {n: 20}))"
	const mistakes = "mean(false_positives)"
	within := func(x string, v, slack float64) define.ClaimSpec {
		s := bounded("absolute", x, v)
		s.Tolerance = tolerance(t, slack)
		return s
	}
	around := func(x string, truth, margin, near float64) []row {
		return []row{
			{x + " at_most", bounded("at_most", x, truth+margin), bounded("at_most", x, truth-near)},
			{x + " at_least", bounded("at_least", x, truth-margin), bounded("at_least", x, truth+near)},
			{x + " absolute", within(x, truth, near/2), within(x, truth-2*near, near)},
		}
	}
	faster := func(formats ...string) (rows []row) {
		for _, f := range formats {
			a, b := fmt.Sprintf(f, "where("+w+", {n: 10})"), fmt.Sprintf(f, "where("+w+", {n: 20})")
			rows = append(rows, row{f + " a < b", condition(a + " < " + b), condition(b + " < " + a)})
		}
		return rows
	}
	bursty := func(r *rand.Rand) []float64 { return []float64{poisson(1)(r)[0] + 15*poisson(0.1)(r)[0]} }
	even := waitsFrom(5, 4)
	waits := slices.Concat(around("mean("+w+")", 6.5, 1, 0.3), around("median("+w+")", 6.5, 1.5, 0.3))
	return []matrixPart{
		{truePopulation{name: "near, long trial", metric: w, endsAfter: 50, cells: []draw{even}}, waits},
		{truePopulation{name: "near, end cuts half", metric: w, endsAfter: 6.5, cells: []draw{even}}, waits},
		{truePopulation{name: "near, end cuts 80%", metric: w, endsAfter: 5.6, cells: []draw{even}}, waits},
		{truePopulation{name: "near, restarts cut a third", metric: w, restartAfter: 7, cells: []draw{even}}, waits},
		{
			truePopulation{name: "near, end cuts a tail", metric: w, endsAfter: 3, cells: []draw{tailed(1, 1, 4)}},
			slices.Concat(around("mean("+w+")", 2, 1, 0.15), around("median("+w+")", 1+math.Ln2, 1, 0.15)),
		},
		{
			truePopulation{name: "near, slower one looks faster", metric: w, endsAfter: 8, cells: []draw{even, tailed(1, 12, 4)}},
			faster("mean(%s)", "median(%s)"),
		},
		{
			truePopulation{name: "near, both are cut", metric: w, endsAfter: 7, cells: []draw{even, tailed(1, 20, 4)}},
			faster("mean(%s)", "quantile(%s, 0.8)"),
		},
		{truePopulation{name: "near, bursts", metric: "false_positives", cells: []draw{bursty}}, []row{
			{"mean at_most", bounded("at_most", mistakes, 10), bounded("at_most", mistakes, 2)},
			{"mean at_least", bounded("at_least", mistakes, 2), bounded("at_least", mistakes, 10)},
		}},
		{truePopulation{name: "near, rare difference", metric: "flaps", cells: []draw{poisson(0.005), poisson(0.08)}}, []row{
			{"a - b at_most 0", bounded("at_most", quiet+" - "+noisy, 0), bounded("at_most", noisy+" - "+quiet, 0)},
		}},
	}
}

// printedTruths are the true values of some numbers, by the name of their population.
var printedTruths = map[string]map[string]float64{
	"rare 5%":                       {"mean(flaps)": 0.05},
	"rare 12%":                      {"100 * fraction(flaps > 0)": 12},
	"rare seconds":                  {"mean(absence_s)": 0.45},
	"reduction by 98%":              {"mean(where(flaps, {n: 10})) / mean(where(flaps, {n: 20}))": 0.02, "mean(where(flaps, {n: 20})) / mean(where(flaps, {n: 10}))": 50},
	"95%":                           {"100 * fraction(first_detection < 5)": 95},
	"trial too short for half":      {"mean(verdict_s)": 6.5, "median(verdict_s)": 6.5, "fraction(verdict_s < 7.25)": 0.75},
	"restarts end a third":          {"quantile(verdict_s, 0.8)": 7.4, "sd(verdict_s)": math.Sqrt(0.75)},
	"near, long trial":              {"mean(verdict_s)": 6.5, "median(verdict_s)": 6.5},
	"near, end cuts half":           {"mean(verdict_s)": 6.5, "median(verdict_s)": 6.5},
	"near, end cuts 80%":            {"mean(verdict_s)": 6.5, "median(verdict_s)": 6.5},
	"near, restarts cut a third":    {"mean(verdict_s)": 6.5, "median(verdict_s)": 6.5},
	"near, end cuts a tail":         {"mean(verdict_s)": 2, "median(verdict_s)": 1 + math.Ln2},
	"near, slower one looks faster": {`slope(verdict_s, "n")`: 0.65, "mean(where(verdict_s, {n: 20})) / mean(where(verdict_s, {n: 10}))": 2},
	"near, bursts":                  {"mean(false_positives)": 2.5},
	"near, rare difference":         {"mean(where(flaps, {n: 20})) - mean(where(flaps, {n: 10}))": 0.075},
}

// mostMissed is the fraction of the sets of both sizes whose printed confidence interval may miss the truth. An interval that
// covers 95% exceeds it in one of 2,000 runs.
const mostMissed = 0.15

// listMisses names the population's numbers whose printed confidence intervals miss the truth too often.
func (p matrixPart) listMisses(t *testing.T) (bad []string) {
	t.Helper()
	for source, truth := range printedTruths[p.name] {
		random, misses := rand.New(rand.NewPCG(uint64(len(p.name)), 1)), 0
		for set := range 2 * *matrixSets {
			e, _ := p.sample(random, 10+set%2*20)
			c := judgedOn(t, e, bounded("at_most", source, 0))
			low, _ := c.Low.(float64)
			if high, _ := c.High.(float64); c.Bounds == intervalLabel && (truth < low || high < truth) {
				misses++
			}
		}
		t.Log(p.name+": printed "+source, "misses", misses)
		if float64(misses) > mostMissed*float64(2**matrixSets) {
			bad = append(bad, fmt.Sprintf("%s: printed %s misses %d times", p.name, source, misses))
		}
	}
	return bad
}
