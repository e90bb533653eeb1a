package judge

import (
	"fmt"
	"math"
	"slices"
	"sort"
	"strconv"
	"strings"

	"github.com/swimlab/swimlab/internal/lab/curves"
)

// sample is the values of one measure in some cells of a sweep: what an
// expression's names stand for. It holds no values itself; statistics ask it
// for one of its reduced forms, which are computed once and kept with the
// results.
type sample struct {
	eval      *Evaluation
	measure   string
	cells     []int
	steps     []step         // what is done to each trial's values, in order
	key       string         // identifies measure, cells and steps among the results' forms
	made      map[string]any // what was made of it, see once
	isCounted bool           // see [sample.counted]
}

// once returns what build gives, built at the first call with this name. The
// bootstrap evaluates an expression again for every resample; all that differs
// then is the weights, never which cells a sample has or what its values are.
func once[T any](s *sample, name string, build func() (T, error)) (T, error) {
	if kept, ok := s.made[name]; ok {
		return kept.(T), nil
	}
	fresh, err := build()
	if err == nil {
		if s.made == nil {
			s.made = map[string]any{}
		}
		s.made[name] = fresh
	}
	return fresh, err
}

// step turns one trial's observation into other values.
type step struct {
	name     string
	curve    func(curves.Curve) []float64                     // a curve's first step
	x        float64                                          // where at() reads the curve, or crossing() starts to
	crossing *crossing                                        // set if curve is that function
	ofTrial  func(cell, seed int, values []float64) []float64 // changes what was observed; see [sample.withObserved]
	pointed  func(v float64) float64                          // applied to each value
	truth    bool                                             // gives only 0 and 1
	negates  bool                                             // multiplies by a negative number
}

func newSample(e *Evaluation, measure string, cells []int) *sample {
	s := &sample{eval: e, measure: measure, cells: cells}
	s.setKey()
	return s
}

func (s *sample) setKey() {
	var b strings.Builder
	b.WriteString(s.measure)
	for _, i := range s.cells {
		b.WriteByte(' ')
		b.WriteString(strconv.Itoa(i))
	}
	for _, t := range s.steps {
		b.WriteByte('|')
		b.WriteString(t.name)
	}
	s.key = b.String()
}

// with returns the sample with one more step.
func (s *sample) with(t step) *sample {
	c, _ := once(s, "step "+t.name, func() (*sample, error) {
		return &sample{
			eval: s.eval, measure: s.measure, cells: s.cells,
			steps: append(slices.Clone(s.steps), t), key: s.key + "|" + t.name,
		}, nil
	})
	return c
}

// withObserved returns the sample with a step that changes the observed values, before any arithmetic or condition.
func (s *sample) withObserved(t step) *sample {
	c, _ := once(s, "observed "+t.name, func() (*sample, error) {
		at := 0
		if len(s.steps) > 0 && s.steps[0].curve != nil {
			at = 1
		}
		return s.withSteps(slices.Insert(slices.Clone(s.steps), at, t)), nil
	})
	return c
}

func (s *sample) withSteps(steps []step) *sample {
	c := &sample{eval: s.eval, measure: s.measure, cells: s.cells, steps: steps}
	c.setKey()
	return c
}

// counted returns the sample as count() reads it. A trial without a value then contributes a count of 0.
func (s *sample) counted() *sample {
	c, _ := once(s, "counted", func() (*sample, error) {
		c := *s
		c.made, c.isCounted = nil, true
		return &c, nil
	})
	return c
}

// in returns the sample in fewer cells.
func (s *sample) in(cells []int) *sample {
	c := &sample{eval: s.eval, measure: s.measure, cells: cells, steps: s.steps}
	c.setKey()
	return c
}

// isCurve says that the sample is of curves still, not of values.
func (s *sample) isCurve() bool { return s.eval.results.Plan.Curves[s.measure] && len(s.steps) == 0 }

// isTruth says that the values are 1 for true and 0 for false.
func (s *sample) isTruth() bool { return len(s.steps) > 0 && s.steps[len(s.steps)-1].truth }

// unexpected says that a value of the sample has another sign than a positive observation would
// give it.
func (s *sample) unexpected(v float64) bool {
	negated := false
	for _, t := range s.steps {
		negated = negated != t.negates && !t.truth
	}
	return v != 0 && v < 0 != negated
}

// values of one trial.
func (s *sample) values(cell, trial int) []float64 {
	seen := s.eval.results.Trials[cell][trial]
	values := seen.Samples[s.measure]
	for i, t := range s.steps {
		if t.curve != nil {
			values = t.curve(s.eval.results.CurveOf(s.measure, cell, trial))
			continue
		}
		if i == 0 || s.steps[i-1].curve == nil {
			values = slices.Clone(values)
		}
		if t.ofTrial != nil {
			values = t.ofTrial(cell, trial, values)
			continue
		}
		for j, v := range values {
			values[j] = t.pointed(v)
		}
	}
	return values
}

// usable returns the error that keeps a statistic from being taken.
func (s *sample) usable() error {
	if s.isCurve() {
		return fmt.Errorf("%s is a curve; take its value with at(%s, x), or where it reaches y with crossing(%s, y)", s.measure, s.measure, s.measure)
	}
	if s.eval.results.MadeUp {
		s.eval.used = append(s.eval.used, s.cells)
	}
	if err := s.eval.results.Need(s.cells); err != nil {
		return err
	}
	if s.isUnmeasured() { // a sum or a count would be 0
		return NoValue(s.measure + " cannot be measured of this protocol")
	}
	return s.checkEnd()
}

// PastEnd says which curve the evaluation has read where it has no value, and what to set. It is empty if there is none.
func (e *Evaluation) PastEnd() string { return e.pastEnd }

// isUnmeasured says that none of the sample's cells has a protocol which makes its measure.
func (s *sample) isUnmeasured() bool {
	measures := func(cell int) bool { return s.eval.results.Plan.Cells[cell].Measures(s.measure) }
	return len(s.cells) > 0 && !slices.ContainsFunc(s.cells, measures)
}

// form returns a reduced form of the sample, computed once for all samples with
// the same key.
func form[T any](s *sample, kind string, compute func() T) (T, error) {
	return once(s, kind, func() (T, error) {
		var none T
		if err := s.usable(); err != nil {
			return none, err
		}
		s.eval.reduced = append(s.eval.reduced, s)
		r := s.eval.results
		key := kind + " " + s.key
		r.mu.Lock()
		defer r.mu.Unlock()
		if kept, ok := r.forms[key]; ok {
			return kept.(T), nil
		}
		fresh := compute()
		r.forms[key] = fresh
		return fresh, nil
	})
}

// moments are the sums of one seed's values over all cells, about a centre that is the
// same for all seeds. It is one of the values, so that squares do not cancel, whole
// numbers have a whole sum, and equal ones their own mean.
type moments struct {
	n, sum, squares []float64 // by seed
	centre          float64
	signed          bool // one of the values is unexpected
}

func (s *sample) moments() (moments, error) {
	return form(s, "moments", func() moments {
		seeds := s.eval.results.Plan.Trials
		m := moments{n: make([]float64, seeds), sum: make([]float64, seeds), squares: make([]float64, seeds), centre: math.NaN()}
		for _, c := range s.cells {
			for t := range seeds {
				for _, v := range s.values(c, t) {
					if math.IsNaN(m.centre) {
						m.centre = v
					}
					d := v - m.centre
					m.n[t]++
					m.sum[t] += d
					m.squares[t] += float64(d * d)
					m.signed = m.signed || s.unexpected(v)
				}
			}
		}
		return m
	})
}

// sorted is all values in order, each with the seed it came from.
type sorted struct {
	value []float64
	seed  []int32
	trial []int32 // by the place of its cell, and then by seed
}

func (s sorted) Len() int           { return len(s.value) }
func (s sorted) Less(i, j int) bool { return s.value[i] < s.value[j] }
func (s sorted) Swap(i, j int) {
	s.value[i], s.value[j] = s.value[j], s.value[i]
	s.seed[i], s.seed[j] = s.seed[j], s.seed[i]
	s.trial[i], s.trial[j] = s.trial[j], s.trial[i]
}

func (s *sample) sorted() (sorted, error) {
	return form(s, "sorted", func() sorted {
		var all sorted
		seeds := s.eval.results.Plan.Trials
		for place, c := range s.cells {
			for t := range seeds {
				for _, v := range s.values(c, t) {
					all.trial = append(all.trial, int32(place*seeds+t))
					all.value = append(all.value, v)
					all.seed = append(all.seed, int32(t))
				}
			}
		}
		sort.Stable(all)
		return all
	})
}

// sortedBySeed is [sample.sorted] for each seed.
func (s *sample) sortedBySeed() ([]sorted, error) {
	all, err := s.sorted()
	if err != nil {
		return nil, err
	}
	return form(s, "sorted by seed", func() []sorted {
		parts := make([]sorted, s.eval.results.Plan.Trials)
		for i, t := range all.seed {
			parts[t].value, parts[t].seed = append(parts[t].value, all.value[i]), append(parts[t].seed, t)
		}
		return parts
	})
}

// products are the sums that a straight line through (x, value) needs, by seed;
// x is the cell's level on one axis.
type products struct{ n, x, y, xx, xy []float64 }

func (s *sample) products(axis string) (products, error) {
	if s.eval.paper != nil {
		return s.paperProducts(axis)
	}
	return once(s, "products "+axis, func() (products, error) {
		xs, err := s.abscissas(axis)
		if err != nil {
			return products{}, err
		}
		return form(s, "sums over "+axis, func() products {
			seeds := s.eval.results.Plan.Trials
			p := products{make([]float64, seeds), make([]float64, seeds), make([]float64, seeds), make([]float64, seeds), make([]float64, seeds)}
			for i, c := range s.cells {
				x := xs[i]
				for t := range seeds {
					for _, y := range s.values(c, t) {
						p.n[t]++
						p.x[t] += x
						p.y[t] += y
						p.xx[t] += float64(x * x)
						p.xy[t] += float64(x * y)
					}
				}
			}
			return p
		})
	})
}

// abscissas are the cells' levels on an axis, centred, so that squares do not
// cancel.
func (s *sample) abscissas(axis string) ([]float64, error) {
	plan := s.eval.results.Plan
	axis, logarithm := splitLogarithm(axis)
	at, err := plan.Axes.Find(axis)
	if err != nil {
		return nil, err
	}
	xs := make([]float64, len(s.cells))
	mean := 0.0
	for i, c := range s.cells {
		level := plan.Cells[c].Levels[at]
		var numeric bool
		if xs[i], numeric = numberOf(level); !numeric {
			return nil, fmt.Errorf("axis %s has the value %s, which is not a number; use a numeric axis", axis, level.Name)
		}
		if logarithm != nil {
			if xs[i] <= 0 {
				return nil, fmt.Errorf("axis %s has the value %s, which has no logarithm; leave it out with where()", axis, level.Name)
			}
			xs[i] = logarithm(xs[i])
		}
		mean += xs[i] / float64(len(s.cells))
	}
	for i := range xs {
		xs[i] -= mean
	}
	return xs, nil
}

// perTrial is the mean of each trial's values, by cell and seed; NaN where a
// trial has none.
func (s *sample) perTrial() ([][]float64, error) {
	return form(s, "per trial", func() [][]float64 {
		means := make([][]float64, len(s.cells))
		for i, c := range s.cells {
			for t := range s.eval.results.Plan.Trials {
				sum, values := 0.0, s.values(c, t)
				for _, v := range values {
					sum += v
				}
				mean := math.NaN()
				if len(values) > 0 {
					mean = sum / float64(len(values))
				}
				means[i] = append(means[i], mean)
			}
		}
		return means
	})
}
