package search

import (
	"math/rand/v2"
	"slices"

	"github.com/swimlab/swimlab/internal/trial/rules"
)

// A multi-step history tests whether a cluster still works after it has recovered. Its steps follow
// one member, the focus, because damage that the lists don't show tends to be in or about that member.
type step int

const (
	isolate      step = iota // cut the focus off until both sides have removed each other
	split                    // the same for half of the cluster
	stall                    // pause the focus a few times, so that it refutes suspicions and raises its incarnation
	cutLink                  // from the focus to one other member
	join                     // the new member becomes the focus
	restartLate              // after the focus has been removed
	restartEarly             // before that
	rejoin
	crash
	leave
	crashOldest // the lowest-numbered member other than the focus
	crashOthers // so that the focus has to detect the crashes by itself
)

var allSteps = []step{isolate, split, stall, cutLink, join, restartLate, restartEarly, rejoin, crash, leave, crashOldest, crashOthers}

// stepFaults lists the kinds of fault that can carry out each step. The first one that the search may inject is used.
var stepFaults = map[step][]string{
	isolate: {"partition", "slow", "pause"}, split: {"partition"}, stall: {"pause", "slow"}, cutLink: {"one_way"}, join: {"join"},
	restartLate: {"restart", "rejoin"}, restartEarly: {"restart", "rejoin"}, rejoin: {"rejoin"},
	crash: {"crash", "leave"}, leave: {"leave", "crash"}, crashOldest: {"crash", "leave"}, crashOthers: {"crash", "leave"},
}

// scripts are the first multi-step histories. Later ones consist of random steps.
var scripts = [][]step{
	{crashOldest, isolate, crashOthers, join},
	{join, isolate, crash},
	{stall, restartLate, crash},
	{leave, join, cutLink, crashOthers},
	{stall, restartEarly, leave},
	{rejoin, rejoin, crashOthers},
	{split, isolate, leave},
	{join, crash, stall, crash},
}

func (s *searcher) selectSteps(steps []step) []step {
	return slices.DeleteFunc(slices.Clone(steps), func(st step) bool { return len(s.selectFaults(stepFaults[st])) == 0 })
}

func (s *searcher) chooseSteps(rng *rand.Rand, number int) (steps []step) {
	if number <= len(scripts) {
		if steps = s.selectSteps(scripts[number-1]); len(steps) > 0 {
			return steps
		}
	}
	possible := s.selectSteps(allSteps)
	for range 3 {
		steps = append(steps, possible[rng.IntN(len(possible))])
	}
	return s.selectSteps(append(steps, []step{crash, leave, crashOthers}[rng.IntN(3)]))
}

func (s *searcher) generateSteps(rng *rand.Rand, number int) history {
	h := history{members: rules.MinTolerant, seed: rng.IntN(1_000_000)}
	focus, at := 1+rng.IntN(h.members-1), firstFault
	for _, st := range s.chooseSteps(rng, number) {
		running, total := h.runningAt(at)
		switch {
		case st == join:
			focus = total
		case len(running) < 2:
			continue
		case !slices.Contains(running, focus):
			focus = running[rng.IntN(len(running))]
		}
		if len(h.faults) > 0 {
			h.steps = append(h.steps, len(h.faults))
		}
		others := slices.DeleteFunc(running, func(id int) bool { return id == focus })
		h.faults = append(h.faults, s.expandStep(rng, st, at, focus, others)...)
		at = h.end() + s.removal + 2*window + randomTicks(rng, 5*period)
		if st == crashOthers { // nobody confirms the survivor's suspicions
			at += s.removal
		}
	}
	return h
}

// expandStep returns the faults of one step.
func (s *searcher) expandStep(rng *rand.Rand, st step, at ticks, focus int, others []int) (faults []fault) {
	f := fault{kind: s.selectFaults(stepFaults[st])[0], at: at, who: []int{focus}}
	switch st {
	case isolate, split:
		f.lasts = longestFault + s.removal
		if st == split {
			f.who = slices.Sorted(slices.Values(append(f.who, others[:(len(others)-1)/2]...)))
		}
	case stall:
		for f.lasts = 3 * period; len(faults) < 2; f.at += 2 * f.lasts {
			faults = append(faults, f)
		}
	case cutLink:
		f.who, f.lasts = append(f.who, others[rng.IntN(len(others))]), window
	case restartLate:
		f.lasts = s.removal + window
	case restartEarly:
		f.lasts = randomTicks(rng, period)
	case rejoin:
		f.lasts = randomTicks(rng, window)
	case crashOldest:
		f.who = others[:1]
	case crashOthers:
		for _, id := range others {
			faults = append(faults, fault{kind: f.kind, at: at, who: []int{id}})
		}
		return faults
	}
	return append(faults, f)
}
