package faults

import (
	"fmt"
	"maps"
	"math"
	"slices"
)

// falseAlarm bounds the probability that a correct simulator fails one statistical check. A run of 20,000 definitions
// makes fewer than a million of them.
const falseAlarm = 1e-9

// A tally compares how often something random happened with how often it should have.
type tally struct{ observed, expected, variance float64 }

// isPlausible applies Freedman's inequality, which holds even if each chance depends on earlier outcomes.
// It allows about 6.5 standard deviations, plus 7 to 14 occurrences.
func (t tally) isPlausible() bool {
	l := math.Log(2 / falseAlarm)
	return math.Abs(t.observed-t.expected) <= l/3+math.Sqrt(l*l/9+2*l*t.variance)
}

func (t tally) String() string {
	return fmt.Sprintf("counted %.0f, and expected %.0f with a standard deviation of %.1f", t.observed, t.expected, math.Sqrt(t.variance))
}

type tallies map[string]tally

func (all tallies) add(name string, more tally) {
	t := all[name]
	all[name] = tally{t.observed + more.observed, t.expected + more.expected, t.variance + more.variance}
}

// addChance records one event that had a chance of happening.
func (all tallies) addChance(name string, chance float64, happened bool) {
	t := tally{expected: chance, variance: chance * (1 - chance)}
	if happened {
		t.observed = 1
	}
	all.add(name, t)
}

func (all tallies) implausible() (problems []string) {
	for _, name := range slices.Sorted(maps.Keys(all)) {
		if t := all[name]; !t.isPlausible() {
			problems = append(problems, fmt.Sprintf("%s: %v", name, t))
		}
	}
	return problems
}
