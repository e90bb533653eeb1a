package measure

import (
	"time"

	"github.com/swimlab/swimlab/internal/trial/scenario"
)

// crash is the time from the end of a member's process until its restart under the same name, if there is one.
// In a list of departures, it can also start when the member is told to leave.
type crash struct {
	index    int // in [crashList]
	at       time.Duration
	isLeave  bool
	detected time.Duration // Never until a probe of the member fails
	restart  time.Duration // under the same name; Never if there is none
	// outlivedCluster is set if no member at all was running at some time before it returned, so none knew of it any longer.
	outlivedCluster bool
}

func (c *crash) hasReturned() bool { return c.restart != scenario.Never }

// crashList follows each crash until a probe detects it, which costs nothing in a large cluster.
type crashList struct {
	all  []*crash          // in order of time
	down map[uint32]*crash // those that haven't returned
}

func watchCrashes(s *Source) *crashList { return listCrashes(s, scenario.Of(scenario.Crashed)) }

// listCrashes takes each event of some kinds for a crash, unless it only ends a leave that is on the list.
func listCrashes(s *Source, kinds scenario.Kinds) *crashList {
	l := &crashList{down: map[uint32]*crash{}}
	s.listenOnly(kinds|scenario.Of(scenario.Started, scenario.ProbeFailed), func(e *scenario.Event) {
		if startsAlone := e.Kind == scenario.Started && len(l.down) > 0 && len(s.Running()) == 1; startsAlone {
			for _, c := range l.down {
				c.outlivedCluster = true
			}
		}
		switch c := l.down[e.Subject]; {
		case kinds.Has(e.Kind) && c != nil && c.isLeave:
		case kinds.Has(e.Kind):
			c = &crash{index: len(l.all), at: e.At, isLeave: e.Kind == scenario.Leaving, detected: scenario.Never, restart: scenario.Never}
			l.down[e.Subject], l.all = c, append(l.all, c)
		case c == nil:
		case e.Kind == scenario.Started:
			c.restart = e.At
			delete(l.down, e.Subject)
		case e.At >= c.at: // real processes report a little late
			c.detected = min(c.detected, e.At)
		}
	})
	return l
}

// removal is the progress of one crashed member out of the observers' membership lists.
type removal struct {
	listers countedSet
	at      time.Duration // since when no observer has listed it; Never while one does
	// deserted is when no observer was left before the removal was complete, or Never.
	deserted time.Duration
}

// removalTracker finds when the observers stopped listing each crashed member. The observers are the members that
// meet a condition at that time, so what happens to them afterward doesn't change the result.
type removalTracker struct {
	observers countedSet
	of        map[*crash]*removal
	changed   []*removal // at the instant now
	now       time.Duration
}

// The two trackers need distinct types, because [share] looks them up by type.
type (
	runningRemovals struct{ *removalTracker }
	healthyRemovals struct{ *removalTracker }
)

func watchRunningRemovals(s *Source) *runningRemovals {
	return &runningRemovals{trackRemovals(s, share(s, watchCrashes), scenario.History.Running)}
}

func watchHealthyRemovals(s *Source) *healthyRemovals {
	return &healthyRemovals{trackRemovals(s, share(s, watchCrashes), scenario.History.Healthy)}
}

func trackRemovals(s *Source, crashes *crashList, observes func(scenario.History) bool) *removalTracker {
	table := share(s, watchOpinions)
	t := &removalTracker{observers: newCountedSet(s.selectMembers(observes)), of: map[*crash]*removal{}}
	s.listenOnly(changesLists|changesMembers, func(e *scenario.Event) {
		if e.At > t.now {
			t.settle()
			t.now = e.At
		}
		c := crashes.down[e.Subject]
		if changesLists.Has(e.Kind) {
			if c != nil && t.observers.members.has(e.Observer) {
				t.setListed(c, e.Observer, e.Kind == scenario.Joined)
			}
			return
		}
		if isNew := c != nil && t.of[c] == nil; isNew {
			listers := table.opinionsAbout(e.Subject).listing.intersection(t.observers.members)
			t.of[c] = &removal{listers: newCountedSet(listers), at: scenario.Never, deserted: scenario.Never}
			t.changed = append(t.changed, t.of[c])
		}
		if is := observes(s.Histories[e.Subject]); t.observers.update(e.Subject, is) && !is {
			for _, other := range crashes.down {
				t.setListed(other, e.Subject, false)
			}
		}
	})
	return t
}

func (t *removalTracker) setListed(c *crash, observer uint32, listed bool) {
	r := t.of[c]
	if !r.listers.update(observer, listed) {
		return
	}
	if r.at = scenario.Never; r.listers.size == 0 {
		t.changed = append(t.changed, r)
	}
}

// settle completes removals once an instant is over, so that a fault that hits all observers at once completes none.
func (t *removalTracker) settle() {
	for _, r := range t.changed {
		if t.observers.size == 0 {
			r.deserted = min(r.deserted, t.now)
		} else if r.listers.size == 0 {
			r.at = t.now
		}
	}
	t.changed = t.changed[:0]
}

// result returns when a crashed member was removed, or Never. Call it when the trial is over. The crash has no value
// if no observer was left, or if the member returned first and so is rightly listed.
func (t *removalTracker) result(c *crash) (at time.Duration, end ending) {
	t.settle()
	switch r := t.of[c]; {
	case r.deserted != scenario.Never:
		return r.deserted, unwatched
	case c.hasReturned():
		return r.at, endingAt(r.at)
	default:
		return r.at, hasValue
	}
}

// waitFor is [removalTracker.result] for a waiting time, which has no value if the member is still listed.
func (t *removalTracker) waitFor(c *crash) (at time.Duration, end ending) {
	if at, end = t.result(c); end == hasValue {
		end = endingAt(at)
	}
	return at, end
}

// listUnfinished has a 1 for each crashed member that an observer still lists, and a 0 for each other one.
func (t *removalTracker) listUnfinished(crashes *crashList) (indicators []float64, unobserved int) {
	for _, c := range crashes.all {
		switch at, end := t.result(c); {
		case end == hasValue && at == scenario.Never:
			indicators = append(indicators, 1)
		case end == hasValue:
			indicators = append(indicators, 0)
		case !c.hasReturned():
			unobserved++
		}
	}
	return indicators, unobserved
}
