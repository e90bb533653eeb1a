package judge

import (
	"math"
	"math/rand/v2"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/lab/define"
)

// chanceModel generates the values of one trial, for experiments with one of the given numbers of seeds.
type chanceModel struct {
	name  string
	seeds []int
	draw  func(*rand.Rand) []float64
}

func drawPoisson(random *rand.Rand, mean float64) (events float64) {
	for p := random.Float64(); p > math.Exp(-mean); p *= random.Float64() {
		events++
	}
	return events
}

var chanceModels = []chanceModel{
	{"times", []int{2, 3, 10, 30}, func(r *rand.Rand) []float64 { return []float64{r.ExpFloat64()} }},
	{"counts", []int{2, 3, 5, 12}, func(r *rand.Rand) []float64 { return []float64{drawPoisson(r, 3)} }},
	{"rare events", []int{10, 20}, func(r *rand.Rand) []float64 { return []float64{drawPoisson(r, 0.06)} }},
	{"rare bursts", []int{10, 20}, func(r *rand.Rand) []float64 {
		return []float64{drawPoisson(r, 0.1) * math.Ceil(math.Exp(4*r.Float64()))}
	}},
	{"few values", []int{30}, func(r *rand.Rand) []float64 {
		if r.Float64() < 0.09 {
			return []float64{10 + r.NormFloat64()}
		}
		return nil
	}},
}

// drawTwins returns an experiment in which a and b have the same distribution. They stand for one metric in two identical
// configurations, because where() would take most of the test's time.
func (m chanceModel) drawTwins(random *rand.Rand) *Evidence {
	r := resultsOf([]float64{10}, [][][]float64{make([][]float64, m.seeds[random.IntN(len(m.seeds))])})
	r.Plan.Definition.Measure = []string{"a", "b"}
	for _, seen := range r.Trials[0] {
		seen.Samples["a"], seen.Samples["b"] = m.draw(random), m.draw(random)
	}
	return r
}

// claimsOfADifference are ways to say that a and b differ.
var claimsOfADifference = []define.ClaimSpec{
	{Kind: "order", Measured: "mean(a) < mean(b)"},
	{Kind: "order", Measured: "not (mean(a) >= mean(b))"},
	{Kind: "order", Measured: "mean(a) != mean(b)"},
	{Kind: "order", Measured: "mean(a) / (mean(b) + 0.001) < 0.5"},
	{Kind: "order", Measured: "median(a) < median(b) or mean(a) < 0"},
	{Kind: "order", Measured: "!(mean(a) >= mean(b) && mean(a) >= 0)"},
	{Kind: "order", Measured: "mean(a) < mean(b) ? true : false"},
	{Kind: "order", Measured: "mean(a) / mean(b) > 2"},
	{Kind: "order", Measured: "max(a) / max(b) < 0.5"},
	{Kind: "order", Measured: "abs(max(a) - max(b)) > 0"},
	{Kind: "order", Measured: "(max(a) - max(b))**2 > 0"},
	{Kind: "at_least", Measured: "abs(max(a) - max(b))", Published: numbers(0.001)},
	{Kind: "order", Order: "rising", Measured: "[sum(a) / sum(b), 0.9]"},
	{Kind: "at_most", Measured: "mean(a) / mean(b)", Published: numbers(0.5)},
	{Kind: "at_least", Measured: "0.5", Expect: "sum(a) / sum(b)"},
	{Kind: "at_least", Measured: "abs(mean(a) - mean(b))", Published: numbers(0.001)},
	{Kind: "exact", Measured: "mean(a) != mean(b) ? 1 : 0", Published: numbers(1)},
	{Kind: "exact", Measured: "within(mean(a) / mean(b), 0.99, 1.01)", Published: numbers(0)},
}

func TestChanceReproducesNoDifference(t *testing.T) {
	// At a true rate of 5%, each of these limits is exceeded with a probability below 0.1%.
	const experiments, mostPerModel, mostPerClaim = 30, 6, 17
	for i, spec := range claimsOfADifference {
		total := 0
		for k, model := range chanceModels {
			random, reproduced := rand.New(rand.NewPCG(uint64(i), uint64(k))), 0
			for range experiments {
				if judgedOn(t, model.drawTwins(random), spec).Verdict == Reproduced {
					reproduced++
				}
			}
			assert.LessOrEqual(t, reproduced, mostPerModel, "%s %s, with %s", spec.Measured, spec.Expect, model.name)
			total += reproduced
		}
		assert.LessOrEqual(t, total, mostPerClaim, "%s %s", spec.Measured, spec.Expect)
	}
}

func TestEveryFormOfClaimReproducesARealDifference(t *testing.T) {
	for _, spec := range claimsOfADifference {
		r := chanceModel{seeds: []int{12}, draw: func(r *rand.Rand) []float64 { return []float64{10 + r.Float64()} }}.drawTwins(rand.New(rand.NewPCG(1, 2)))
		larger := "b"
		if spec.Measured == "mean(a) / mean(b) > 2" {
			larger = "a"
		}
		for _, seen := range r.Trials[0] {
			seen.Samples[larger][0] *= 5
		}
		got := judgedOn(t, r, spec)
		assert.Equal(t, Reproduced, got.Verdict, "%s: %s", spec.Measured, got.Reason)
	}
}

func TestChanceRefutesNoAgreement(t *testing.T) {
	const experiments, mostPerModel = 30, 6
	spec := define.ClaimSpec{Kind: define.Agrees, Measured: "100 * (mean(a) + 0.000001) / mean(b)", Published: numbers(100)}
	for k, model := range chanceModels {
		random, refuted := rand.New(rand.NewPCG(5, uint64(k))), 0
		for range experiments {
			// A ratio without a value fails as an event that never happened does, so only measured ratios count.
			if c := judgedOn(t, model.drawTwins(random), spec); c.Verdict == NotReproduced && c.Measured != nil {
				refuted++
			}
		}
		assert.LessOrEqual(t, refuted, mostPerModel, model.name)
	}
}

// drawSweep returns nine configurations of ten seeds, whose means rise by step from one to the next.
func drawSweep(random *rand.Rand, step float64) *Evidence {
	levels, values := make([]float64, 9), make([][][]float64, 9)
	for i := range values {
		levels[i] = float64(i)
		for range 10 {
			values[i] = append(values[i], []float64{10 + step*float64(i) + random.NormFloat64()})
		}
	}
	return resultsOf(levels, values)
}

// The allowance for picking the best is approximate, so these limits are for a true rate of 10%.
func TestChanceRarelyMakesTheBestBeatTheWorst(t *testing.T) {
	const experiments, most, means = 30, 8, `mean(by(v, "n"))`
	count := func(step float64, spec define.ClaimSpec, outcome Verdict) (n int) {
		random := rand.New(rand.NewPCG(9, 1))
		for range experiments {
			if judgedOn(t, drawSweep(random, step), spec).Verdict == outcome {
				n++
			}
		}
		return n
	}
	differ := define.ClaimSpec{Kind: "order", Measured: "max(" + means + ") > min(" + means + ")"}
	assert.LessOrEqual(t, count(0, differ, Reproduced), most)
	assert.LessOrEqual(t, count(0, define.ClaimSpec{Kind: "at_most", Measured: "max(" + means + ")", Published: numbers(10)}, NotReproduced), most)
	assert.GreaterOrEqual(t, count(0.3, differ, Reproduced), experiments-3, "a real trend")
}

func TestALimitAgainstDivisionByZeroPicksNothing(t *testing.T) {
	for source, want := range map[string]bool{
		"sum(v) / max(1, sum(v))": false, "min(mean(v), 100)": false, `max(mean(by(v, "n")))`: true, "max(mean(v), median(v), 1)": true,
	} {
		x, err := Compile(source, []string{"v", "n"})
		require.NoError(t, err)
		assert.Equal(t, want, x.selects, source)
	}
}
