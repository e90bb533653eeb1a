package judge

import (
	"errors"
	"fmt"
	"sort"
)

// A Distribution is all the values of a metric, in ascending order.
type Distribution struct {
	Values []float64
	// Ranks has, for each value, the number of values up to it. It's lower where late events rule out so large a fraction,
	// so the distribution agrees with the quantiles, and may end below len(Values).
	Ranks []float64
}

// Distribution evaluates an expression that gives a metric.
func (e *Evaluation) Distribution(x *Expression) (Distribution, error) {
	value, err := e.Run(x)
	if err != nil {
		return Distribution{}, err
	}
	s, ok := value.(*sample)
	if !ok {
		return Distribution{}, fmt.Errorf("%s gives %s; expected a metric", x.source, describe(value))
	}
	e.coverValues(s)
	all, err := s.sorted()
	if _, none := errors.AsType[NoValue](err); none {
		return Distribution{}, nil
	} else if err != nil {
		return Distribution{}, err
	}
	d := Distribution{Values: all.value, Ranks: make([]float64, len(all.value))}
	for i := range d.Ranks {
		d.Ranks[i] = float64(i + 1)
	}
	if s.lacksEvents() {
		d.limitRanks(readAll(s))
	}
	return d, nil
}

// limitRanks is [reading.limit] for a distribution.
func (d Distribution) limitRanks(r reading) {
	earliest, _ := r.toward(-1).sample.sorted() // The sample itself was just sorted without an error.
	latest, _ := r.toward(1).sample.sorted()
	scale := float64(len(d.Values)) / float64(len(earliest.value))
	for i, v := range d.Values {
		most := sort.Search(len(earliest.value), func(j int) bool { return earliest.value[j] > v })
		least := sort.SearchFloat64s(latest.value, v)
		d.Ranks[i] = min(max(d.Ranks[i], scale*float64(least)), scale*float64(most))
	}
}

// readAll returns a reading that depends on each of a sample's values, as a distribution does.
func readAll(s *sample) reading {
	return reading{sample: s, statistic: measured{name: "mean", of: mean}}
}

// coverValues is [Evaluation.cover] for a distribution. It ignores any result that isn't a sample.
func (e *Evaluation) coverValues(result any) {
	if s, isSample := result.(*sample); isSample {
		e.cover(readAll(s))
	}
}
