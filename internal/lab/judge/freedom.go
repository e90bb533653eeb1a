package judge

import (
	"maps"
	"math"
	"slices"
)

// This file finds the degrees of freedom of a confidence interval. Only the seeds that have a value count: a mean of two
// detections is no surer for the 18 trials that had none.

// countSeeds returns how many seeds have a value. For count(), all of them do.
func (s *sample) countSeeds() (seeds int) {
	m, _ := s.moments() // The sample has been read without an error.
	for _, n := range m.n {
		if n > 0 || s.isCounted {
			seeds++
		}
	}
	return seeds
}

// traced returns a statistic of the sample, or NaN while [Evaluation.countSeedsBehind] looks for what depends on it.
func (s *sample) traced(statistic float64) float64 {
	if e := s.eval; e.seedCounts != nil {
		seeds := s.countSeeds()
		if e.seedCounts[seeds] = true; seeds <= e.hiddenUpTo {
			return math.NaN()
		}
	}
	return statistic
}

// countSeedsBehind returns, for each number that evaluate gives, the fewest seeds of any statistic that it depends on. That
// is at least 2, which Student's t needs.
func (e *Evaluation) countSeedsBehind(evaluate func() ([]float64, error)) []int {
	before, trials := *e, e.results.Plan.Trials
	defer func() { *e = before }() // The NaNs must leave no doubts behind.
	e.seedCounts = map[int]bool{}
	whole, _ := evaluate() // It has just succeeded.
	behind := slices.Repeat([]int{max(trials, 2)}, len(whole))
	delete(e.seedCounts, trials)
	for _, e.hiddenUpTo = range slices.Sorted(maps.Keys(e.seedCounts)) {
		values, _ := evaluate() // A NaN is an error, but leaves the other numbers.
		for i := range whole {
			if i >= len(values) || values[i] != whole[i] {
				behind[i] = min(behind[i], max(e.hiddenUpTo, 2))
			}
		}
	}
	return behind
}
