package judge

import (
	"fmt"
	"math"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/lab/define"
)

func judgedOn(t *testing.T, r *Evidence, spec define.ClaimSpec) Claim {
	t.Helper()
	spec.ID, spec.Known = "c", "read"
	r.Plan.Definition.Claims = []define.ClaimSpec{spec}
	claims, err := r.Judge()
	require.NoError(t, err, spec.Measured)
	return claims[0]
}

// skewed are results with a few seeds whose values lie near 0, so that intervals reach the ends of
// their spans. With a shift, some values are negative.
func skewed(random *rand.Rand, shift float64) *Evidence {
	values := make([][][]float64, 2)
	seeds := 1 + random.IntN(9)
	for cell := range values {
		for range seeds {
			size := random.ExpFloat64()
			values[cell] = append(values[cell], []float64{size*size*size - shift, size*random.Float64() - shift, size - shift})
		}
	}
	return resultsOf([]float64{10, 20}, values)
}

// Claims that are equal but for signs and constant factors have the same interval and verdict.
func TestSignsAndFactorsChangeNoVerdict(t *testing.T) {
	statistics := []string{
		"mean(%s)", "median(%s)", "sum(%s)", "mean(where(%s, {n: 10}))", `slope(%s, "n")`, "mean(%s) / mean(v)", "mean(%s) * fraction(v < 2)",
		"fraction(v < 0.2)", "fraction(v < 3)", "max(v)", "min(v)", "sd(v)", "count(v > 1)", "(1 - fraction(v < 3))", "log(1 + sd(v))",
	}
	outside := map[string]float64{
		"-(%s)": -1, "0 - (%s)": -1, "-(-(%s))": 1, "-100 * (%s)": -100, "(%s) * -0.5": -0.5, "2.5 * (%s)": 2.5,
		"(%s) / 4": 0.25, "(%s) / -4": -0.25, "-2 * (%s) * -3": 6, "(1 - 3) * (%s)": -2,
	}
	inside := map[string]float64{"-v": -1, "0 - v": -1, "v * -3": -3, "v / 2": 0.5, "-(-v)": 1}
	random, verdicts := rand.New(rand.NewPCG(1, 2)), map[Verdict]int{}
	for round := range 6 {
		r := skewed(random, []float64{0, 0, 0.3}[round%3])
		claim := func(measured string, factor, bound float64) Claim {
			spec := define.ClaimSpec{Kind: "at_most", Measured: measured, Published: numbers(factor * bound)}
			if factor < 0 {
				spec.Kind = "at_least"
			}
			if r.Plan.Trials == 1 {
				spec.Scatter = tolerance(t, "50%")
			}
			return judgedOn(t, r, spec)
		}
		for i, statistic := range statistics {
			plain, forms := statistic, map[string]float64{}
			if i < 7 {
				plain = fmt.Sprintf(statistic, "v")
				for form, factor := range inside {
					forms[fmt.Sprintf(statistic, form)] = factor
				}
			}
			for form, factor := range outside {
				forms[fmt.Sprintf(form, plain)] = factor
			}
			bound := 2 * random.Float64()
			want := claim(plain, 1, bound)
			verdicts[want.Verdict]++
			for form, factor := range forms {
				got := claim(form, factor, bound)
				require.Equal(t, want.Verdict, got.Verdict, "%s: %s\n%s: %s", plain, want.Reason, form, got.Reason)
				require.Equal(t, want.Bounds, got.Bounds, form)
				if want.Bounds == "" {
					continue
				}
				low, high := got.Low.(float64)/factor, got.High.(float64)/factor
				if factor < 0 {
					low, high = high, low
				}
				require.InDeltaSlice(t, []any{want.Low, want.High}, []any{low, high}, 1e-6, "%s against %s", plain, form)
			}
		}
	}
	assert.Len(t, verdicts, 3, "the cases have every verdict")
}

func TestANegatedShareStaysUndecided(t *testing.T) {
	var seeds [][]float64
	for _, v := range []float64{1, 1, 1, 1, 1, 1, 1, 3, 3, 3} {
		seeds = append(seeds, []float64{v})
	}
	c := judgedOn(t, resultsOf([]float64{10}, [][][]float64{seeds}), define.ClaimSpec{Kind: "at_most", Measured: "-100 * fraction(v < 2)", Published: numbers(-70)})
	assert.Equal(t, Undecided, c.Verdict)
	assert.InDelta(t, -93.33, c.Low, 0.01)
	assert.Greater(t, c.High, -70.0)
}

// Each seed's weight once had 16 bits, and each seed a row of weights for all others.
func TestTheRangeOfManyRuns(t *testing.T) {
	seeds := make([][]float64, 1<<16)
	for i := range seeds {
		seeds[i] = []float64{float64(i), float64(i + 1)}
	}
	r := resultsOf([]float64{10}, [][][]float64{seeds})
	c := judgedOn(t, r, define.ClaimSpec{Kind: "at_most", Measured: "max(v) + 0 * mean(v)", Published: numbers(1e6)})
	assert.Equal(t, []any{65536.0, 1.0, 65536.0}, []any{c.Measured, c.Low, c.High})
}

func TestLogarithmsAreThoseOfPackageMath(t *testing.T) {
	for _, x := range []float64{0.001, 0.3, 1, 2, 8, 10, 1000, 12345.678} {
		assert.InDelta(t, math.Log2(x), log2(x), 1e-14)
		assert.InDelta(t, math.Log10(x), log10(x), 1e-14)
	}
	assert.Equal(t, 3.0, log2(8))
}

func TestSpansOfRatios(t *testing.T) {
	inf := math.Inf(1)
	for source, want := range map[string]span{
		"100 * (A / B - 1)": {-100, inf}, "100 * A / B - 100": {-100, inf}, "100 * (1 - A / B)": {-inf, 100},
		"100 * (A - B) / B": {-100, inf}, "(B - A) / B * 100": {-inf, 100}, "-(A - B) / (B / 2)": {-inf, 2},
		"A / (A + B)": {0, 1}, "(A - B) / (A + B)": {-1, 1}, "A / (1 + A)": {0, 1}, "1 - fraction(v < 1)": {0, 1},
		"A - B": anyNumber, "(A - B) / A / B": anyNumber, "A / (A - B)": anyNumber, "(log(A) - B) / B": anyNumber,
		"mean(100 * (A / B - 1))": {-100, inf}, "max(A / B - 1)": {-1, inf}, "round(100 * (A / B - 1))": {-100, inf}, "abs(A / B - 1)": notNegative,
		"count(v < 9) / (count(v < 9.0) + B)": {0, 1}, "count(v < 10) / (count(v < 1e1) + B)": {0, 1}, "count(v < 9) / (count(v < 9.5) + B)": notNegative,
		"mean(v + 5)": notNegative, "A" + strings.Repeat(" / B", 100): notNegative,
	} {
		x, err := Compile(strings.NewReplacer("A", "mean(v)", "B", "mean(baseline(v, {n: 10}))").Replace(source), []string{"v", "n"})
		require.NoError(t, err, source)
		assert.Equal(t, want, x.span, source)
	}
}

func TestRatioIsClippedOnlyWhereItIsImpossible(t *testing.T) {
	const later = "100 * (mean(where(v, {n: 20})) / mean(where(v, {n: 10})) - 1)"
	lowOf := func(measured string, before float64, after ...float64) float64 {
		values := make([][][]float64, 2)
		for _, v := range after {
			values[0], values[1] = append(values[0], []float64{before}), append(values[1], []float64{v})
		}
		return judgedOn(t, resultsOf([]float64{10, 20}, values), define.ClaimSpec{Kind: "at_most", Measured: measured, Published: numbers(0)}).Low.(float64)
	}
	assert.InDelta(t, -99.95, lowOf(later, 1, 0.1, 0.2, 4), 0.05)
	assert.Less(t, lowOf(later, 1, -0.1, 0.2, 4), -100.0, "a metric that can be negative has no such bound")
	assert.InDelta(t, lowOf("100 * (mean(where(v, {n: 20})) - mean(where(v, {n: 10}))) / mean(where(v, {n: 10}))", 1, 1.1, 1.2, 1.4), lowOf(later, 1, 1.1, 1.2, 1.4), 1e-9)

	negative := resultsOf([]float64{-10, 20}, [][][]float64{{{1}, {2}, {4}}, {{1}, {2}, {4}}})
	c := judgedOn(t, negative, define.ClaimSpec{Kind: "at_most", Measured: "mean(v) + min(n) - 1", Published: numbers(0)})
	assert.Less(t, c.Low, c.Measured, "neither has an axis with a negative value")
}

func TestDifferenceOfTwoSamplesSuggestsTheirMeans(t *testing.T) {
	r := resultsOf([]float64{10, 20}, [][][]float64{{{1}}, {{2}}})
	x, err := Compile("mean(v - baseline(v, {n: 10}))", r.Plan.Definition.Names())
	require.NoError(t, err)
	_, err = r.Evaluate(r.Plan.All(), nil).Run(x)
	assert.ErrorContains(t, err, "as in mean(v) - mean(baseline(v, {axis: value})), whose confidence interval still pairs the trials by seed")
}

func TestMedianIntervalStaysWithinTheMeasurements(t *testing.T) {
	r := resultsOf([]float64{10}, [][][]float64{{{2}, {2}, {3}, {3}, {3}, {9}, {9}, {9}, {10}, {10}}})
	intervalOf := func(source string) Interval {
		x, err := Compile(source, r.Plan.Definition.Names())
		require.NoError(t, err)
		estimate, err := r.Evaluate(r.Plan.All(), nil).Estimate(x, true)
		require.NoError(t, err)
		return *estimate.Interval
	}
	for _, source := range []string{"median(v)", "quantile(v, 0.5)", `median(by(v, "n"))`, "12 - median(v)", "median(2 * v) / 2"} {
		assert.Equal(t, Interval{Low: 2, High: 10}, intervalOf(source), source)
	}
	assert.Greater(t, intervalOf("quantile(v, 0.6)").High, 10.0, "other intervals aren't clipped")
	assert.Equal(t, intervalOf("mean(v)"), intervalOf(`median(mean(by(v, "n")))`))
	assert.Equal(t, Reproduced, judgedOn(t, r, define.ClaimSpec{Kind: "at_most", Measured: "median(v)", Expect: "11"}).Verdict)
}

func TestTheIntervalOfARangeIsNotNegative(t *testing.T) {
	low := func(measured string) any {
		return judgedOn(t, drawSweep(rand.New(rand.NewPCG(1, 1)), 0), define.ClaimSpec{Kind: "at_most", Measured: measured, Published: numbers(5)}).Low
	}
	assert.Equal(t, 0.0, low(`max(mean(by(v, "n"))) - min(mean(by(v, "n")))`))
	assert.Negative(t, low(`max(mean(by(v, "n"))) - min(median(by(v, "n")))`))
}

func TestAnIntervalEndsAtTheLimitThatMinOrMaxSets(t *testing.T) {
	r := resultsOf([]float64{1}, [][][]float64{{{17}, {17}, {17}, {16}, {17}, {17}}})
	bounds := func(measured string) []any {
		c := judgedOn(t, r, define.ClaimSpec{Kind: "at_most", Measured: measured, Published: numbers(20)})
		return []any{c.Low, c.High}
	}
	free := bounds("mean(v)")
	assert.Greater(t, free[1], 17.0)
	assert.Equal(t, []any{free[0], 17.0}, bounds("min(mean(v), 17)"))
	assert.Equal(t, free, bounds("min(mean(v), 30)"))
	assert.Equal(t, 16.7, bounds("max(mean(v), 16.7)")[0])
}
