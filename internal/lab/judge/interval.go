package judge

import (
	"cmp"
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"sync"

	"github.com/swimlab/swimlab/internal/text/number"
	"gonum.org/v1/gonum/stat/distuv"
)

// Confidence is the level of every interval.
const Confidence = 0.95

const (
	mostResamples  = 400
	leastResamples = 100
	// resampleBudget bounds the values that one interval looks at, about 10 ms.
	resampleBudget = 10_000_000
	// With fewer than manySeeds, 95 % by the textbook are 88 to 92 % of measures as skewed as
	// the time to a detection, and 97 % are 93 at least.
	manySeeds = 30
	cautious  = 0.97
	// leastTail is how many values must lie beyond a quantile for it to have an interval.
	leastTail = 3
	// With fewer than fewSeeds, configurations may only repeat each other, so each must have those values.
	fewSeeds = 5
)

// Interval says how sure a number is that was measured in several runs.
type Interval struct {
	Low, High float64
	// Runs is above 0 where no method gives an interval that holds the truth as often as
	// [Confidence] says, as for the largest value of all: Low and High are then the least
	// and the largest result of that many single runs.
	Runs int
	// IsMissing says that it allows for events that never came. Either end of any interval may be infinite.
	IsMissing bool
	// Sign is "≥ " or "≤ " if those events could move the estimate without limit in one direction, and not in the other.
	Sign string
}

const intervalLabel = "95 % interval"

// Label is what the two bounds are, for heads and captions.
func (i Interval) Label() string {
	if i.Runs > 0 {
		return fmt.Sprintf("range of the %d runs", i.Runs)
	}
	return intervalLabel
}

// These are the kinds of interval.
const (
	OfConfidence = "confidence"
	OfMissing    = "missing" // a confidence interval that also allows for events that never came
	OfRuns       = "range"
)

// Kind is one of those.
func (i Interval) Kind() string { return KindOf(i.Label(), i.IsMissing) }

// KindOf returns the kind of an interval with this [Interval.Label], or "" if there is none.
func KindOf(label string, isMissing bool) string {
	switch {
	case label == "":
		return ""
	case label != intervalLabel:
		return OfRuns
	case isMissing:
		return OfMissing
	}
	return OfConfidence
}

// Text is "[1.5, 1.7]", "[1.5, ∞)", or "(range of the 5 runs: 1.5 to 1.7)".
func (i Interval) Text(decimals *int) string {
	return boundsText(i.Low, i.High, i.Label(), decimals)
}

func boundsText(low, high float64, label string, decimals *int) string {
	return JoinBounds(number.Measured(low, decimals), number.Measured(high, decimals), label)
}

// JoinBounds is [Interval.Text] for ends that are already formatted.
func JoinBounds(from, to, label string) string {
	if label != "" && label != intervalLabel {
		return "(" + label + ": " + from + " to " + to + ")"
	}
	return number.Bracketed(from, to)
}

// draws say how often each seed counts in each of several evaluations.
type draws [][]uint16

// resamples are the draws for each number of seeds, the same in every experiment and
// every run.
var resamples sync.Map // int -> draws

// resamplesOf draws seeds with replacement, in so many rounds; of up to four seeds each
// way to draw them comes once. It draws seeds and not values, because the values of one
// trial depend on each other, and with common random numbers so do the trials of one seed
// in all cells (a cluster bootstrap; Davison and Hinkley, Bootstrap Methods and their
// Application, section 3.8).
func resamplesOf(seeds, rounds int) draws {
	if kept, ok := resamples.Load(seeds); ok {
		if all := kept.(draws); len(all) < mostResamples {
			return all
		}
		return kept.(draws)[:rounds]
	}
	random := rand.New(rand.NewPCG(0x5357494d, uint64(seeds)))
	ways := math.Pow(float64(seeds), float64(seeds))
	drawn := make(draws, int(min(ways, mostResamples)))
	for i := range drawn {
		drawn[i] = make([]uint16, seeds)
		for digit, rest := 0, i; digit < seeds; digit, rest = digit+1, rest/seeds {
			seed := rest % seeds
			if len(drawn) == mostResamples {
				seed = random.IntN(seeds)
			}
			drawn[i][seed]++
		}
	}
	resamples.Store(seeds, drawn)
	return resamplesOf(seeds, rounds)
}

// eachAlone is [Evaluation.under] with one seed at a time, counted so many times: as often as
// there are seeds, sums keep their size. Statistics then look at that seed's values alone, so
// that the whole takes linear time.
func (e *Evaluation) eachAlone(times, n int, evaluate func() ([]float64, error)) [][]float64 {
	found := make([][]float64, n)
	e.weights = make([]float64, e.results.Plan.Trials)
	defer func() { e.weights, e.alone = nil, nil }()
	for t := range e.weights {
		e.weights[t], e.alone = float64(times), &t
		collect(found, evaluate)
		e.weights[t] = 0
	}
	return found
}

// under evaluates under each of the draws, and returns for each of n numbers what it
// came to, as often as it had a value.
func (e *Evaluation) under(all draws, n int, evaluate func() ([]float64, error)) [][]float64 {
	found := make([][]float64, n)
	e.weights = make([]float64, e.results.Plan.Trials)
	defer func() { e.weights = nil }()
	for _, counts := range all {
		for t, times := range counts {
			e.weights[t] = float64(times)
		}
		collect(found, evaluate)
	}
	return found
}

// student is the interval of a value that was measured with so many seeds and gave
// drawn when they were resampled: Student's t, with the resamples' standard deviation as
// the standard error. If few seeds have seen a rare event, the resamples are skewed, and
// the truth is often farther on that side. Johnson's term ("Modified t Tests and
// Confidence Intervals for Asymmetrical Populations", 1978) widens the interval there.
// A number that the seeds agree on has no interval.
func student(value float64, drawn []float64, seeds int) *Interval {
	n, mean, squares, cubes := float64(len(drawn)), 0.0, 0.0, 0.0
	for _, v := range drawn {
		mean += v / n
	}
	for _, v := range drawn {
		d := v - mean
		squares += float64(d * d / n)
		cubes += float64(d * d * d / n)
	}
	spread := math.Sqrt(squares)
	const rounding = 1e-9
	if len(drawn) == 0 || spread <= rounding*math.Abs(value) {
		return nil
	}
	t := criticalT(seeds)
	lean := cubes / (squares * spread) * (1 + float64(2*t*t)) / 6
	spread *= math.Sqrt(float64(seeds) / float64(seeds-1))
	return &Interval{Low: value - float64((t-min(lean, 0))*spread), High: value + float64((t+max(lean, 0))*spread)}
}

// criticalT is how many standard errors the interval of so many seeds reaches.
func criticalT(seeds int) float64 {
	if seeds < manySeeds {
		return studentsT(cautious, seeds)
	}
	return studentsT(Confidence, seeds)
}

// studentsT is how many standard errors a two-sided interval reaches. It is rounded, since its
// last digits are a processor's own.
func studentsT(level float64, seeds int) float64 {
	return math.Round(1e9*distuv.StudentsT{Sigma: 1, Nu: float64(seeds - 1)}.Quantile((1+level)/2)) / 1e9
}

// scattered is the interval of a value that was measured once, if single runs are known to scatter by
// so much. That deviation comes from at least five runs, which gives Student's t with four degrees of freedom.
func scattered(value, deviation float64) *Interval {
	const t = 2.776
	width := math.Abs(float64(t * deviation))
	interval, side := &Interval{Low: value - width, High: value + width}, notNegative
	if cmp.Or(value, deviation) < 0 {
		side = span{math.Inf(-1), 0}
	}
	side.cut(interval)
	return interval
}

// IntervalOf is the interval of a statistic of plain values, given by the seed that
// they come from. It takes the fewest resamples, because a curve asks at hundreds of
// places.
func IntervalOf(bySeed [][]float64, statistic func([]float64) float64) *Interval {
	var found, drawn []float64
	for _, counts := range resamplesOf(len(bySeed), leastResamples) {
		drawn = drawn[:0]
		for t, times := range counts {
			for range times {
				drawn = append(drawn, bySeed[t]...)
			}
		}
		if len(drawn) > 0 {
			found = append(found, statistic(drawn))
		}
	}
	all := slices.Concat(bySeed...)
	withValues := slices.DeleteFunc(slices.Clone(bySeed), func(values []float64) bool { return len(values) == 0 })
	interval := student(statistic(all), found, max(len(withValues), 2))
	if interval != nil && slices.Min(all) >= 0 {
		interval.Low = max(interval.Low, 0)
	}
	return interval
}
