package judge

import (
	"flag"
	"fmt"
	"math"
	"math/rand/v2"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/lab/define"
)

var papers = flag.Int("papers", 100, "how many simulated papers test each error rate")

// design is an experiment whose truth is known: one run's values in a cell, as a multiple of scale.
type design struct {
	name                      string
	measured                  string
	cells, repetitions, seeds int
	agrees                    float64 // per cent of correct models, at least; the others are undecided
	run                       func(random *rand.Rand, cell int, scale float64) []float64
}

// perform runs every cell so many times. With common random numbers, as our trials have them,
// half of the cells of one seed have the same luck.
func (d design) perform(random *rand.Rand, times int, scale float64, common bool) *Evidence {
	levels, values := make([]float64, d.cells), make([][][]float64, d.cells)
	for range times {
		shared := random.Uint64()
		for cell := range d.cells {
			levels[cell] = float64(cell)
			luck := random
			if common && cell%2 == 0 {
				luck = rand.New(rand.NewPCG(shared, 0))
			}
			values[cell] = append(values[cell], d.run(luck, cell, scale))
		}
	}
	return resultsOf(levels, values)
}

// events come in bursts, as false positives do: a geometric number of bursts of 1 to 5.
func events(random *rand.Rand, mean float64) (n float64) {
	for bursts := mean / 3; random.Float64() < bursts/(1+bursts); {
		n += float64(1 + random.IntN(5))
	}
	return n
}

func latencies(random *rand.Rand, _ int, scale float64) []float64 {
	values := make([]float64, 16)
	for i := range values {
		values[i] = scale * (11.5 + 1.2*random.ExpFloat64())
	}
	return values
}

var designs = []design{
	{"mean of 29 crashes", "mean(v)", 29, 1, 40, 85, func(r *rand.Rand, _ int, scale float64) []float64 {
		return []float64{scale * (1 + r.ExpFloat64())}
	}},
	{"one run", "mean(v)", 1, 1, 100, 50, func(r *rand.Rand, _ int, scale float64) []float64 {
		return []float64{math.Round(scale * (12 + 1.5*r.NormFloat64()))}
	}},
	{"count, ten repetitions", "sum(v)", 24, 10, 10, 15, func(r *rand.Rand, cell int, scale float64) []float64 {
		return []float64{events(r, scale*float64(10+cell))}
	}},
	{"rare count, 25 in all", "sum(v)", 24, 10, 10, 0, func(r *rand.Rand, _ int, scale float64) []float64 {
		return []float64{events(r, scale*25/240)}
	}},
	{"median latency", "median(v)", 6, 10, 10, 85, latencies},
	{"99.7th percentile of 960", "quantile(v, 0.997)", 6, 10, 10, 80, latencies},
}

// The rule's verdicts on simulated papers. With -v it prints, in per cent, how often a number agrees
// and how often it differs where ours is truly 1, 1.13, 2 and 100 times the paper's.
func TestErrorRatesOfTheRuleForAgreement(t *testing.T) {
	for _, d := range designs {
		t.Run(d.name, func(t *testing.T) {
			t.Parallel()
			random := rand.New(rand.NewPCG(1, uint64(len(d.name))))
			factors := []float64{1, 1.13, 2, 100}
			agrees, differs, held, intervals := map[float64]float64{}, map[float64]float64{}, 0.0, 0.0
			for range *papers {
				// Ours is simulated once for all four papers, which are that many times lower.
				ours := d.perform(random, d.seeds, 1, true)
				spec := define.ClaimSpec{ID: "c", Kind: define.Agrees, Known: "read", Repetitions: d.repetitions, Measured: fmt.Sprintf("[1, 1, 1, 1] * %s", d.measured)}
				for _, factor := range factors {
					spec.Published.Numbers = append(spec.Published.Numbers, valueOf(t, d.perform(random, d.repetitions, 1/factor, false), d.measured).(float64))
				}
				ours.Plan.Definition.Claims = []define.ClaimSpec{spec}
				claims, err := ours.Judge()
				require.NoError(t, err)
				for i, c := range claims[0].Comparisons {
					agrees[factors[i]] += 100 * truth(c.Verdict == Reproduced) / float64(*papers)
					differs[factors[i]] += 100 * truth(c.Verdict == NotReproduced) / float64(*papers)
					if factors[i] == 1 && len(c.Ratio) == 3 {
						held, intervals = held+truth(c.Ratio[1] <= 1 && 1 <= c.Ratio[2]), intervals+1
					}
				}
			}
			line := fmt.Sprintf("interval holds the truth: %.1f", 100*held/intervals)
			for _, factor := range factors {
				line += fmt.Sprintf(" | x%v: %.1f, %.1f", factor, agrees[factor], differs[factor])
			}
			t.Log(line)
			assert.LessOrEqual(t, differs[1], 4.0, "a correct model differs")
			assert.GreaterOrEqual(t, held/intervals, 0.9)
			assert.LessOrEqual(t, agrees[2], 2.0, "twice the published value agrees")
			assert.Zero(t, agrees[100])
			if d.agrees == 0 {
				assert.LessOrEqual(t, agrees[1], 2.0, "so wide an interval is no agreement")
				return
			}
			assert.GreaterOrEqual(t, agrees[1], d.agrees)
			assert.GreaterOrEqual(t, differs[100], 99.0)
		})
	}
}

func TestTheRuleForAgreement(t *testing.T) {
	const low = "mean(where(v, {n: 10}))" // 2, and a single run 1.9 or 2.1
	for _, c := range []struct {
		name    string
		spec    define.ClaimSpec
		verdict Verdict
		reason  string
	}{
		{"what one run may give", define.ClaimSpec{Published: numbers(2.2), Repetitions: 1, Measured: low}, Reproduced, "measured 2 against 2.2, ratio 0.91 [0.79, 1.03]: reproduced within sampling error"},
		{"and a hundred may not", define.ClaimSpec{Published: numbers(2.2), Repetitions: 100, Measured: low}, NotReproduced, ": not reproduced"},
		{"unless it was misread", define.ClaimSpec{Published: numbers(2.2), Repetitions: 100, ReadingError: tolerance(t, 0.15), Measured: low}, Reproduced, ": reproduced"},
		{"a wide interval", define.ClaimSpec{Published: numbers(2), Repetitions: 1, ReadingError: tolerance(t, "40%"), Measured: low}, Undecided, "the interval is too wide"},
		{"far off", define.ClaimSpec{Published: numbers(0.02), Repetitions: 1, Measured: low}, NotReproduced, "ratio 100 [87, 114]"},
		{"a sum keeps its size", define.ClaimSpec{Published: numbers(16.5), Repetitions: 2, Measured: "sum(where(v, {n: 10}))"}, Reproduced, ": reproduced"},
		{"a slope", define.ClaimSpec{Published: numbers(0.51), Repetitions: 1, Measured: `slope(v, "n")`}, Reproduced, ": reproduced"},
		{"0 with 0", define.ClaimSpec{Published: numbers(0), Repetitions: 1, Measured: "0 * " + low}, Undecided, "nothing happened"},
		{"none against many", define.ClaimSpec{Published: numbers(1267), Repetitions: 1, Measured: "0 * " + low}, NotReproduced, "ratio 0"},
		{"many against none", define.ClaimSpec{Published: numbers(0), Repetitions: 1, Measured: low}, NotReproduced, ": not reproduced"},
		{"the largest of all", define.ClaimSpec{Published: numbers(7.1), Repetitions: 1, Measured: "max(v)"}, Undecided, "too few values lie beyond"},
		{"a list", define.ClaimSpec{Published: numbers(2, 9), Repetitions: 1, Measured: `mean(by(v, "n"))`}, NotReproduced, "at n=20 measured 7 against 9"},
	} {
		t.Run(c.name, func(t *testing.T) {
			c.spec.Kind = define.Agrees
			got := judged(t, c.spec)
			assert.Equal(t, c.verdict, got.Verdict, got.Reason)
			assert.Contains(t, got.Reason, c.reason)
			assert.Len(t, got.Comparisons, len(c.spec.Published.Numbers))
		})
	}
}

func TestNoneInManyTrialsDiffersFromAFew(t *testing.T) {
	for seeds, verdict := range map[int]Verdict{50: Undecided, 200: NotReproduced} {
		r := observed(withEvents("flaps", 0, seeds))
		r.Plan.Definition.Claims = []define.ClaimSpec{{Kind: define.Agrees, Published: numbers(0.24), Repetitions: 1, Measured: "mean(flaps)"}}
		claims, err := r.Judge()
		require.NoError(t, err)
		assert.Equal(t, verdict, claims[0].Verdict)
	}
}

func TestAgreementWithTooFewSeedsNamesTheKeyToChange(t *testing.T) {
	r := designs[0].perform(rand.New(rand.NewPCG(1, 1)), 1, 1, false)
	r.Plan.Definition.Claims = []define.ClaimSpec{{Kind: define.Agrees, Published: numbers(2), Repetitions: 1, Measured: "mean(v)"}}
	claims, err := r.Judge()
	require.NoError(t, err)
	assert.Contains(t, claims[0].Reason, "set `trials` to at least 3")
}

func TestWhatComparesNothingNeverPasses(t *testing.T) {
	const none = "0 * mean(v)"
	for _, spec := range []define.ClaimSpec{
		{Kind: "order", Order: "rising", Measured: `mean(by(where(v, {n: 10}), "n"))`},
		{Kind: "order", Measured: `[0, 1] * mean(v) <= [0, 2] * mean(v)`},
		{Kind: "order", Share: tolerance(t, "90%"), Measured: none + " <= " + none},
		{Kind: "at_most", Expect: none, Measured: none},
	} {
		spec.Published = define.Published{Text: "less"}
		assert.Equal(t, Undecided, judged(t, spec).Verdict, spec.Measured)
	}
}

// BenchmarkAgreement judges a share on a grid as large as that of Lifeguard's Table IV.
func BenchmarkAgreement(b *testing.B) {
	d := designs[2]
	d.cells = 432
	r := d.perform(rand.New(rand.NewPCG(1, 1)), 10, 1, false)
	r.Plan.Definition.Claims = []define.ClaimSpec{{Kind: define.Agrees, Published: numbers(1), Repetitions: 10, Measured: "sum(v) / sum(v + 1)"}}
	for b.Loop() {
		_, err := r.Judge()
		require.NoError(b, err)
	}
}

func TestAThinQuantileDecidesNoAgreement(t *testing.T) {
	r := resultsOf([]float64{10}, [][][]float64{{{1}, {2}, {3}, {4}, {5}}})
	thin := judgedOn(t, r, define.ClaimSpec{Kind: define.Agrees, Measured: "quantile(v, 0.99)", Published: numbers(50)})
	assert.Contains(t, thin.Doubt, "set trials to 10 or more")
	assert.Equal(t, NotReproduced, judgedOn(t, r, define.ClaimSpec{Kind: define.Agrees, Measured: "mean(v)", Published: numbers(50)}).Verdict)
}

func TestARareDenominatorLeavesTheOtherValuesOfAListDecided(t *testing.T) {
	values := make([][][]float64, 2)
	for seed := range 20 {
		values[0], values[1] = append(values[0], []float64{float64(seed / 19)}), append(values[1], []float64{float64(10 + seed%3)})
	}
	spec := define.ClaimSpec{Kind: define.Agrees, Measured: `mean(where(v, {n: 1})) / mean(by(v, "n"))`, Published: numbers(5, 5)}
	c := judgedOn(t, resultsOf([]float64{0, 1}, values), spec)
	assert.Equal(t, []Verdict{NotReproduced, Undecided, NotReproduced}, []Verdict{c.Verdict, c.Comparisons[0].Verdict, c.Comparisons[1].Verdict})
}

func TestAValueWithFewRunsLeavesTheOtherValuesOfAListDecided(t *testing.T) {
	values := [][][]float64{make([][]float64, 20), make([][]float64, 20)}
	for seed := range 20 {
		values[0][seed] = []float64{float64(10 + seed%5)}
	}
	copy(values[1], values[0][:5])
	judged := func(published ...float64) Claim {
		return judgedOn(t, resultsOf([]float64{0, 1}, values), define.ClaimSpec{Kind: define.Agrees, Measured: `median(by(v, "n"))`, Published: numbers(published...)})
	}
	differs, open := judged(50, 50), judged(12, 50)
	assert.Equal(t, []Verdict{NotReproduced, NotReproduced, Undecided}, []Verdict{differs.Verdict, differs.Comparisons[0].Verdict, differs.Comparisons[1].Verdict})
	assert.Empty(t, differs.Doubt)
	assert.Equal(t, Undecided, open.Verdict)
	assert.Contains(t, open.Doubt, "the range of 5 runs")
}
