package scenario

import (
	"cmp"
	"math/rand/v2"
	"slices"
	"time"
)

// A Change is the start or the end of a fault, or of one member's turn in it.
type Change struct {
	// It happens between From and To. They differ if its time is random, or if it stands for many, as under churn.
	From, To time.Duration
	// Until is the latest end of the fault that starts here. It equals To if nothing ends that fault.
	Until time.Duration
	// ActsUntil is like Until, but [Never] if nothing ends the fault, and 0 for a crash, whose effect stop_when awaits.
	ActsUntil time.Duration
	IsEnd     bool
}

// Changes returns what the definition says about the times of its faults, in order. It's the same for every seed.
func (s *Scenario) Changes() (changes []Change) {
	stopsMembers := slices.ContainsFunc(s.Faults, func(f Fault) bool { return f.Crash != nil || f.Leave != nil })
	for _, f := range s.Faults {
		from, to := f.At.findBounds()
		shortest, longest := f.findLength()
		if f.Churn != nil {
			_, down := f.Churn.Down.findBounds()
			to, longest = min(to+cmp.Or(longest, s.Run.Duration)+down, s.Run.Duration), 0
		}
		turns, every := s.countTurns(f)
		if every < time.Second { // Turns in such quick succession are one disturbance.
			to, turns = to+time.Duration(turns-1)*every, 1
		}
		onlyRestores := f.Restart != nil && f.Restart.Down == 0 && stopsMembers
		for range turns {
			changes = append(changes, Change{From: from, To: to, Until: to + longest, ActsUntil: f.findLastAct(to, longest), IsEnd: onlyRestores})
			if longest > 0 {
				changes = append(changes, Change{From: from + shortest, To: to + longest, IsEnd: true})
			}
			from, to = from+every, to+every
		}
	}
	slices.SortStableFunc(changes, func(a, b Change) int { return cmp.Compare(a.From, b.From) })
	return changes
}

// findLastAct returns [Change.ActsUntil] for a fault's latest start and greatest length.
func (f *Fault) findLastAct(start, length time.Duration) time.Duration {
	switch {
	case f.Crash != nil:
		return 0
	case length == 0 && f.Leave == nil && f.Join == nil && f.Restart == nil && f.Churn == nil:
		return Never
	}
	return start + length
}

// findLength returns the bounds of the time from a fault's start to its end, or zeros if it has no end.
func (f *Fault) findLength() (shortest, longest time.Duration) {
	switch {
	case !f.lengths.Zero():
		return f.lengths.findBounds()
	case f.Restart != nil:
		return f.Restart.Down, f.Restart.Down
	case f.Join != nil:
		return f.Join.GiveUpAfter, f.Join.GiveUpAfter
	}
	return f.Lasts(), f.Lasts()
}

// countTurns returns the most steps that a rolling restart or a staggered join can have, and the time between them.
func (s *Scenario) countTurns(f Fault) (turns int, every time.Duration) {
	switch {
	case f.Join != nil:
		return max(f.Join.Members, 1), f.Join.Every
	case f.Restart != nil:
		members := s.System.Members
		for _, other := range s.Faults {
			if other.Join != nil {
				members += other.Join.Members
			}
		}
		return cmp.Or(max(f.Restart.Named()+f.Restart.addedHosts, f.Restart.Count(members)), members), f.Restart.Every
	}
	return 1, 0
}

// FirstJoinBy returns a time by which the first new member has started in every trial, or [Never] if there is none.
func (s *Scenario) FirstJoinBy() time.Duration {
	first := Never
	for _, f := range s.Faults {
		if at := f.At.latest(); at != Never && f.Join != nil {
			first = min(first, at)
		} else if at != Never && f.Restart != nil && !f.Restart.SameName {
			first = min(first, at+f.Restart.Down)
		}
	}
	return first
}

// findBounds returns the least and the greatest value of a distribution, or of some fixed draws if it has no bounds.
func (d Distribution) findBounds() (least, greatest time.Duration) {
	const draws = 10_000
	if least, width, isBounded := d.Span(); isBounded {
		return least, least + width
	}
	least, rng := Never, rand.New(rand.NewPCG(0, 0))
	for range draws {
		drawn := d.Sample(rng)
		least, greatest = min(least, drawn), max(greatest, drawn)
	}
	return least, greatest
}
