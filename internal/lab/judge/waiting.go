package judge

import (
	"math"
	"slices"

	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/portable"
)

// A waiting time has no value if its event never came. This file says how to count those events from what a trial stored.
//
// The times of stalls (anomaly_detection, anomaly_dissemination, stall_known_s) aren't listed, because a stall that ends
// undetected is no missing event.

// gap is one way in which a metric's values don't tell the whole story.
type gap struct {
	// words completes "Statistics of x", and has a place for each of the two numbers that count returns.
	words string
	// count returns how many of a trial's events fall into the gap, and how many events there are.
	count func(seen trial.Observations, spec trial.Spec) (lacking, all int)
	// companion is the metric that count reads, if the definition must measure it too.
	companion string
	effect    effect
}

// effect is what a gap does to a metric's values.
type effect int

const (
	unobserved effect = iota // The event has no value of its own, although it may have come.
	leftOut                  // The event never came, and has no value.
	capped                   // The event never came, and its value is the trial's end.
)

// gapsOf returns the gaps of a metric's values. Only the first can be about events that never came.
func gapsOf(metric string) []gap {
	switch metric {
	case "healthy_removal_s":
		return []gap{{
			words:     "are too low, because %d of %d crashes were never removed and count as removed at the trial's end",
			companion: "unremoved", effect: capped,
			count: func(seen trial.Observations, _ trial.Spec) (int, int) {
				return int(portable.Sum(seen.Samples["unremoved"])), len(seen.Samples[metric])
			},
		}, omittedCrashes(metric, "after which no healthy member was left to remove the crashed one", unobserved)}
	case "unremoved":
		return []gap{omittedCrashes(metric, "after which no healthy member was left to remove the crashed one", unobserved)}
	case "unremoved_anywhere":
		return []gap{omittedCrashes(metric, "after which no running member was left to remove the crashed one", unobserved)}
	case "agreement":
		return []gap{{words: "leave out %d of %d runs, in which the lists still differed at the end", effect: leftOut,
			count: func(seen trial.Observations, spec trial.Spec) (int, int) {
				_, runs, _ := trial.Unpool(spec) // The trials ran, so run.pool is valid.
				return max(runs-len(seen.Samples[metric]), 0), runs
			},
		}}
	case "join_latency":
		return []gap{unreachedMembers(metric, "join_missed", "pairs of members, in which the existing member never listed the new one")}
	case "infection_latency":
		return []gap{unreachedMembers(metric, "infection_missed", "pairs of an update and a member, in which the update never arrived")}
	case "join_complete":
		return []gap{incompleteNews("join_missed", "leave out %d of %d joins, which never reached every member", leftOut)}
	case "infection_max":
		return []gap{incompleteNews("infection_missed", "leave out %d of %d updates, which never reached every member", leftOut)}
	case "infection_median": // It's already a median of the members that were reached.
		return []gap{incompleteNews("infection_missed", "leave out the members that never heard %d of %d updates", unobserved)}
	}
	return []gap{omittedCrashes(metric, "which had no value by the trial's end", leftOut)}
}

// isWaitingTime reports whether a sample's events are counted even if they never come.
func (s *sample) isWaitingTime() bool {
	ofCrashes := []string{"first_detection", "first_detection_s", "first_verdict_s", "verdict_s", "removal"}
	first := s.gaps()[0]
	return s.crossing() != nil || s.measure == "agreement" || slices.Contains(ofCrashes, s.measure) ||
		first.effect == leftOut && slices.Contains(s.eval.results.Plan.Definition.Measure, first.companion)
}

// omittedCrashes is the gap that a trial counts itself. A metric that isn't about crashes never has it.
func omittedCrashes(metric, why string, effect effect) gap {
	return gap{words: "leave out %d of %d crashes, " + why, effect: effect,
		count: func(seen trial.Observations, _ trial.Spec) (int, int) {
			return seen.Omitted[metric], seen.Omitted[metric] + len(seen.Samples[metric])
		},
	}
}

// unreachedMembers is the gap of a metric that has a value for each member that some news reaches.
func unreachedMembers(metric, missed, pairs string) gap {
	return gap{words: "leave out %d of %d " + pairs, companion: missed, effect: leftOut,
		count: func(seen trial.Observations, _ trial.Spec) (int, int) {
			unreached := int(portable.Sum(seen.Samples[missed]))
			return unreached, unreached + len(seen.Samples[metric])
		},
	}
}

// incompleteNews is the gap of a metric that has a value for each join or update.
func incompleteNews(missed, words string, effect effect) gap {
	return gap{words: words, companion: missed, effect: effect,
		count: func(seen trial.Observations, _ trial.Spec) (incomplete, all int) {
			for _, unreached := range seen.Samples[missed] {
				incomplete += int(truth(unreached > 0))
			}
			return incomplete, len(seen.Samples[missed])
		},
	}
}

// FindUnmeasuredCompanion returns the metric that a definition must add to its list, so that the events are counted that
// another metric waits for in vain. It returns "" if there is nothing to add.
func FindUnmeasuredCompanion(metric string, measured []string) string {
	if first := gapsOf(metric)[0]; first.effect != unobserved && !slices.Contains(measured, first.companion) {
		return first.companion
	}
	return ""
}

// gaps is [gapsOf] for a sample, which may also be of the times at which curves cross a level.
func (s *sample) gaps() []gap {
	if c := s.crossing(); c != nil {
		return []gap{c.gapIn(s.eval.results, s.measure)}
	}
	return gapsOf(s.measure)
}

func (s *sample) hasCaps() bool { return s.gaps()[0].effect == capped }

// countIn returns the gap's numbers for one trial. Both are 0 if the metric doesn't apply to the configuration.
func (g gap) countIn(r *Evidence, metric string, cell, seed int) (lacking, all int) {
	if c := &r.Plan.Cells[cell]; c.Measures(metric) && !r.MadeUp {
		return g.count(r.Trials[cell][seed], c.Spec)
	}
	return 0, 0
}

// countMissing returns how many of the sample's events never came, and how many events it covers.
func (s *sample) countMissing() (missing, all int) {
	g, r := s.gaps()[0], s.eval.results
	for _, cell := range s.cells {
		for seed := range r.Trials[cell] {
			lacking, events := g.countIn(r, s.measure, cell, seed)
			missing, all = missing+lacking, all+events
		}
	}
	if g.effect == unobserved {
		return 0, all
	}
	return missing, all
}

// withLateEvents returns the sample with an infinite waiting time for each event that never came.
func (s *sample) withLateEvents() *sample {
	g, r := s.gaps()[0], s.eval.results
	return s.withObserved(step{name: "late", ofTrial: func(cell, seed int, values []float64) []float64 {
		missing, _ := g.countIn(r, s.measure, cell, seed)
		if g.effect == leftOut {
			return append(values, slices.Repeat([]float64{math.Inf(1)}, missing)...)
		}
		if g.effect == capped { // The companion has a 0 or a 1 for each value.
			for i, isCapped := range r.Trials[cell][seed].Samples[g.companion] {
				if isCapped > 0 && i < len(values) {
					values[i] = math.Inf(1)
				}
			}
		}
		return values
	}})
}
