package judge

import (
	"fmt"
	"math"
	"math/rand/v2"
	"slices"

	"github.com/swimlab/swimlab/internal/trial"
)

// draw makes up the values of one trial.
type draw func(*rand.Rand) []float64

func poisson(mean float64) draw {
	return func(r *rand.Rand) []float64 {
		n := 0.0
		for sum := r.ExpFloat64(); sum < mean; sum += r.ExpFloat64() {
			n++
		}
		return []float64{n}
	}
}

// mostly gives k values, each of which is unusual with probability p.
func mostly(usual, unusual, p float64, k int) draw {
	return func(r *rand.Rand) (values []float64) {
		for range k {
			if values = append(values, usual); r.Float64() < p {
				values[len(values)-1] = unusual
			}
		}
		return values
	}
}

// wholeNumbers gives k values that share some of their luck.
func wholeNumbers(center float64, k int) draw {
	return func(r *rand.Rand) (values []float64) {
		luck := 0.15 * r.NormFloat64()
		for range k {
			values = append(values, math.Round(center+luck+0.7*r.NormFloat64()))
		}
		return values
	}
}

// waitsFrom gives k waiting times of up to 3 s more than the shortest.
func waitsFrom(shortest float64, k int) draw {
	return func(r *rand.Rand) (values []float64) {
		for range k {
			values = append(values, shortest+3*r.Float64())
		}
		return values
	}
}

func nothingAtAll(*rand.Rand) []float64 { return []float64{} }

// truePopulation is a source of trials whose true statistics are known.
type truePopulation struct {
	name, metric string
	cells        []draw
	sharesLuck   bool    // All configurations of a seed get the same random numbers.
	endsAfter    float64 // The trial's end ends any longer wait, unless this is 0.
	restartAfter float64 // So does a restart under the same name.
}

// observe returns what a trial stores of its true values.
func (p truePopulation) observe(values []float64) trial.Observations {
	seen := trial.Observations{Samples: metrics{p.metric: {}}}
	for _, v := range values {
		switch {
		case p.endsAfter > 0 && v > p.endsAfter:
			seen.AddWaits(p.metric, trial.Waits{Missing: []float64{p.endsAfter}})
		case p.restartAfter > 0 && v > p.restartAfter:
			seen.AddWaits(p.metric, trial.Waits{Missing: []float64{p.restartAfter}})
		default:
			seen.Samples[p.metric] = append(seen.Samples[p.metric], v)
			if room := max(p.endsAfter, p.restartAfter); room > 0 {
				seen.AddWaits(p.metric, trial.Waits{Room: []int{int(room)}})
			}
		}
	}
	return seen
}

// sample also returns a text that is the same for sets of trials that differ only in the order of their seeds.
func (p truePopulation) sample(r *rand.Rand, trials int) (*Evidence, string) {
	cells, texts := make([][]trial.Observations, len(p.cells)), make([]string, trials)
	for seed := range trials {
		luck := r.Uint64()
		for i, d := range p.cells {
			own := r
			if p.sharesLuck {
				own = rand.New(rand.NewPCG(luck, 1))
			}
			seen := p.observe(d(own))
			cells[i] = append(cells[i], seen)
			texts[seed] += fmt.Sprint(slices.Sorted(slices.Values(seen.Samples[p.metric])))
		}
	}
	slices.Sort(texts)
	e := observed(cells...)
	for i := range e.Plan.Cells {
		e.Plan.Cells[i].Spec.System["members"] = 16
		e.Plan.Cells[i].Spec.Faults = []any{map[string]any{"crash": map[string]any{"members": 1}}}
	}
	return e, fmt.Sprint(texts)
}
