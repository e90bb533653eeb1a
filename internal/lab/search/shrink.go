package search

import (
	"context"
	"fmt"
	"slices"
)

// Shrinking is limited by a number of trials rather than by time, so that its result is repeatable.
const (
	shrinkTrials     = 2000
	shrinkSlowTrials = 100 // for member programs and floods, which take about a hundred times longer
	shrinkHangTrials = 4   // each hang takes many seconds to detect
)

// shrink returns a simpler history that breaks the same rule. Removing a fault shifts the timing of
// everything after it, so when no candidate fails with the current seed, it tries other seeds.
func (s *searcher) shrink(ctx context.Context, original history, failed outcome) history {
	budget := shrinkTrials
	switch {
	case failed.hung():
		budget = shrinkHangTrials
	case s.isProgram() || failed.Rule == "calms" || failed.Rule == "quiets" || failed.Rule == "runs" && failed.crash == nil:
		budget = shrinkSlowTrials
	}
	fails := func(h history, recovery ticks) bool {
		o, err := s.try(ctx, h, recovery)
		return err == nil && o.Rule == failed.Rule
	}
	steps := []history{original}
	for attempt, trials := 0, 0; attempt < budget/10+1 && trials < budget && ctx.Err() == nil; attempt++ {
		candidates := steps[len(steps)-1].simplifications(s.Faults)
		for i := 0; i < len(candidates) && trials < budget && ctx.Err() == nil; i++ {
			h := candidates[i]
			h.seed += attempt
			trials++
			s.Progress(fmt.Sprintf("Shrinking a history that breaks the rule %q: trial %d of at most %d", failed.Rule, trials, budget))
			if fails(h, s.shortRecovery) {
				steps = append(steps, h)
				candidates, i = h.simplifications(s.Faults), i-1
			}
		}
	}
	for _, h := range slices.Backward(steps[1:]) { // a candidate may only have needed more time
		if ctx.Err() == nil && fails(h, s.recovery) {
			return h
		}
	}
	return original
}

// simplifications lists the histories that are one step simpler and use only the given kinds of fault, biggest steps first.
func (h history) simplifications(kinds []string) (simpler []history) {
	add := func(edit func(*history)) {
		c := h
		c.faults = slices.Clone(h.faults)
		for i := range c.faults {
			c.faults[i].who = slices.Clone(c.faults[i].who)
		}
		if edit(&c); c.valid() {
			simpler = append(simpler, c)
		}
	}
	if h.watch > 0 {
		add(func(c *history) { c.watch = 0 })
	}
	if h.watch > 4*window {
		add(func(c *history) { c.watch = h.watch / (2 * window) * window })
	}
	for i, f := range slices.Backward(h.faults) {
		add(func(c *history) { c.faults = slices.Delete(c.faults, i, i+1) })
		if f.kind == "join" {
			add(func(c *history) { c.faults, c.members = slices.Delete(c.faults, i, i+1), c.members+1 })
		}
	}
	for id := h.members - 1; id >= 0; id-- {
		add(func(c *history) { c.removeMember(id) })
	}
	for i, f := range h.faults {
		if len(f.who) > 1 && f.kind != "one_way" {
			for k := range f.who {
				add(func(c *history) { c.faults[i].who = slices.Delete(c.faults[i].who, k, k+1) })
			}
		}
		if plainer := map[string]string{"rejoin": "restart", "leave": "crash"}[f.kind]; slices.Contains(kinds, plainer) {
			add(func(c *history) { c.faults[i].kind = plainer })
		}
		if f.lasts >= 2*period {
			add(func(c *history) { c.faults[i].lasts = f.lasts / (2 * period) * period })
		}
	}
	if len(h.faults) > 0 && h.faults[0].at > firstFault {
		add(func(c *history) {
			for i := range c.faults {
				c.faults[i].at -= h.faults[0].at - firstFault
			}
		})
	}
	return simpler
}

// removeMember removes one of the initial members, along with the faults that need it, and renumbers the others.
func (h *history) removeMember(id int) {
	h.members--
	for i := range h.faults {
		f := &h.faults[i]
		f.who = slices.DeleteFunc(f.who, func(other int) bool { return other == id })
		for k := range f.who {
			if f.who[k] > id {
				f.who[k]--
			}
		}
	}
	h.faults = slices.DeleteFunc(h.faults, func(f fault) bool { return len(f.who) == 0 || f.kind == "one_way" && len(f.who) == 1 })
}
