package judge

// This file finds the degrees of freedom of a confidence interval. Only the seeds that have a value count: a mean of two
// detections is no surer for the 18 trials that had none.

// sparseSample is a sample that an expression took a statistic of, and in which some seeds have no value.
type sparseSample struct {
	seeds int // that have a value
	// The statistic is the number at this index in a list of so many, or groups is 0 if it stands alone.
	at, groups int
}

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

// noteSparse records the sample if it is a [sparseSample]. Resamples have nothing to add.
func (s *sample) noteSparse(at, groups int) {
	if e := s.eval; e.weights == nil && e.paper == nil && !e.results.MadeUp {
		if seeds := s.countSeeds(); seeds < e.results.Plan.Trials {
			e.sparse = append(e.sparse, sparseSample{seeds, at, groups})
		}
	}
}

// countSeedsBehind returns the fewest seeds that a statistic had, for the number at an index among the n that were just
// evaluated. It is at least 2, which Student's t needs.
func (e *Evaluation) countSeedsBehind(at, n int) int {
	seeds := e.results.Plan.Trials
	for _, s := range e.sparse {
		if isOfOtherGroup := s.groups == n && s.at != at; !isOfOtherGroup {
			seeds = min(seeds, s.seeds)
		}
	}
	return max(seeds, 2)
}
