package blame

import (
	"slices"
	"sort"
	"strings"
	"time"
)

// episode lasts from when a member is first missed until it is heard from again, by all observers together.
type episode struct {
	of, pool string
	misses   []miss
	declared time.Time // when it was first declared failed
	// until is when it ended, and end by what: Refuted, Returned, Started or Left. Both are zero if no event ended it.
	until time.Time
	end   Kind
	// listed says that a log with a line for each join and failure lists the member as failed, so that its return would show.
	listed bool
	// confirmed says that somebody who declared it failed had heard others accuse it.
	confirmed bool
	// retried says that somebody goes on trying it.
	retried bool
	// observers are those who missed it, with the time at which they declared it failed themselves.
	observers map[string]time.Time
}

// miss is that a member got no answer (Accused), lists the other as failed (Failed), or tries it again (Retried).
type miss struct {
	by   string
	at   time.Time
	kind Kind
}

// never is later than all events.
var never = time.Date(9999, 1, 1, 0, 0, 0, 0, time.UTC)

func (ep *episode) from() time.Time { return ep.misses[0].at }
func (ep *episode) last() time.Time { return ep.misses[len(ep.misses)-1].at }

// answered says that it ended because a message of the member arrived, or one reached it.
func (ep *episode) answered() bool { return ep.end == Refuted || ep.end == Returned }

// lasts says that the member was declared failed, and that nothing shows its return.
func (ep *episode) lasts() bool { return ep.end == 0 && !ep.declared.IsZero() }

// stop is the last time at which the member is known to be missed.
func (ep *episode) stop() time.Time {
	switch {
	case ep.end != 0:
		return ep.until
	case ep.lasts():
		return never
	}
	return ep.last()
}

// accusers are those whose own probes failed.
func (ep *episode) accusers() (names []string) {
	for _, m := range ep.misses {
		if m.kind == Accused {
			names = append(names, m.by)
		}
	}
	slices.Sort(names)
	return slices.Compact(names)
}

// timeline is who was missed when, and who is known to have run.
type timeline struct {
	episodes []*episode            // by their beginning
	of       map[string][]*episode // by member
	// by has each member's own attempts that failed, in the order of time.
	by map[string][]attempt
	// lastLine is the time of the last event of each member whose log is at hand.
	lastLine map[string]time.Time
	// rejoined is when a member last started or joined anew, which can end an episode without a line about it.
	rejoined map[string]time.Time
	// inContact is when a member last listed another, was listed, or refuted an accusation.
	inContact map[string]time.Time
	// stopped is when a member was last shut down without a leave, and removed when it was first forced to leave after that.
	stopped, removed map[string]time.Time
	// apart is since when a start has left a member outside the group.
	apart   map[string]time.Time
	members map[string]bool
	timers  map[string]timers
	end     time.Time
}

// attempt is a miss and the episode that it belongs to.
type attempt struct {
	miss
	in *episode
}

func timelineOf(events []Event, timers map[string]timers) *timeline {
	t := &timeline{
		of: map[string][]*episode{}, by: map[string][]attempt{}, lastLine: map[string]time.Time{}, rejoined: map[string]time.Time{},
		inContact: map[string]time.Time{}, stopped: map[string]time.Time{}, removed: map[string]time.Time{}, apart: map[string]time.Time{},
		members: map[string]bool{}, timers: timers,
	}
	open := map[[2]string]*episode{}
	finish := func(e Event, pool string, how Kind) {
		if ep := open[[2]string{e.Subject, pool}]; ep != nil {
			ep.until, ep.end = e.At, how
			delete(open, [2]string{e.Subject, pool})
		}
	}
	for _, e := range events {
		t.members[e.Observer], t.members[e.Subject], t.lastLine[e.Observer], t.end = true, true, e.At, e.At
		key := [2]string{e.Subject, e.Pool}
		ep := open[key]
		if ep != nil && ep.declared.IsZero() && e.At.Sub(ep.last()) > timers[e.Pool].patience {
			ep = nil
			delete(open, key)
		}
		switch e.Kind {
		case Accused, Failed, Retried:
			if ep != nil && e.Kind == Accused && ep.outlived(e, open[[2]string{e.Source, e.Pool}] != nil) {
				finish(e, e.Pool, Returned) // memberlist does not log a return, but it probes only whom it lists
				ep = nil
			}
			if ep == nil {
				ep = &episode{of: e.Subject, pool: e.Pool, observers: map[string]time.Time{}}
				open[key], t.episodes, t.of[e.Subject] = ep, append(t.episodes, ep), append(t.of[e.Subject], ep)
			}
			t.add(ep, e)
		case Returned, Cleared:
			t.inContact[e.Subject], t.inContact[e.Observer] = e.At, e.At
			if ep != nil && ep.missedBy(e.Observer) { // whoever joins lists all of its own side
				finish(e, e.Pool, Returned)
			}
		case Refuted, RefutedDeath:
			t.inContact[e.Subject] = e.At
			finish(e, e.Pool, Refuted)
		case Stopped:
			t.stopped[e.Observer] = e.At
		case Removed:
			if !t.removed[e.Subject].After(t.inContact[e.Subject]) {
				t.removed[e.Subject] = e.At
			}
		case Left:
			finish(e, e.Pool, Left)
		case Rejoined:
			t.rejoined[e.Observer] = e.At
		case Started:
			if !strings.HasPrefix(e.Words, TurnedUp) {
				t.rejoined[e.Subject] = e.At
				for pool := range timers {
					finish(e, pool, Started)
				}
			}
		}
	}
	return t
}

// outlived says whether an accusation comes so long after the verdict that its accuser must have listed the member again.
// An accuser that is missed itself may not have heard the verdict of others.
func (ep *episode) outlived(e Event, accuserMissed bool) bool {
	verdict := ep.observers[e.Source]
	if verdict.IsZero() && ep.confirmed && !ep.listed && !accuserMissed {
		verdict = ep.declared
	}
	return !verdict.IsZero() && e.At.Sub(verdict) > inFlight
}

func (ep *episode) missedBy(member string) bool {
	_, is := ep.observers[member]
	return is
}

// missedBeyond says whether others than a member missed it, too: the member logs "Marking web-4 as failed, suspect timeout
// reached (2 peer confirmations)", or "EventMemberFailed: web-4" without a verdict of its own.
func (ep *episode) missedBeyond(member string) bool {
	return ep.confirmed || len(ep.observers) > 1 || !ep.declared.IsZero() && ep.observers[member].IsZero()
}

func (t *timeline) add(ep *episode, e Event) {
	m := miss{e.Observer, e.At, e.Kind}
	if e.Kind == Accused {
		m.by = e.Source
	} else if ep.declared.IsZero() {
		ep.declared = e.At
	}
	for _, name := range []string{m.by, e.Observer} {
		if !ep.missedBy(name) {
			ep.observers[name] = time.Time{}
		}
	}
	ep.misses, ep.retried = append(ep.misses, m), ep.retried || e.Kind == Retried || e.Reconnects
	switch {
	case e.Kind != Failed:
		t.by[m.by] = append(t.by[m.by], attempt{m, ep})
		ep.listed = ep.listed || e.Kind == Retried
	case e.Source == e.Observer:
		ep.observers[e.Observer], ep.confirmed = e.At, ep.confirmed || e.Confirmed
	default:
		ep.listed = true
	}
}

// attempts are a member's own attempts that failed between two times, both included.
func (t *timeline) attempts(member string, from, to time.Time) []attempt {
	all := t.by[member]
	all = all[sort.Search(len(all), func(i int) bool { return !all[i].at.Before(from) }):]
	return all[:sort.Search(len(all), func(i int) bool { return all[i].at.After(to) })]
}

// at is the episode in which a member was missed at a time; nil if there is none.
func (t *timeline) at(member string, at time.Time) *episode {
	all := t.of[member]
	if n := sort.Search(len(all), func(i int) bool { return all[i].from().After(at) }); n > 0 && !all[n-1].stop().Before(at) {
		return all[n-1]
	}
	return nil
}

// recurs says whether an episode is one of several in a short time, each of which began with a failed probe and was answered.
func (t *timeline) recurs(ep *episode) bool {
	all, near, n := t.of[ep.of], t.timers[ep.pool].periods(nearTrouble), 0
	all = all[sort.Search(len(all), func(i int) bool { return ep.from().Sub(all[i].from()) < near }):]
	for _, other := range all[:min(len(all), mostNear)] {
		if other.answered() && other.misses[0].kind == Accused && other.from().Sub(ep.from()) < near {
			n++
		}
	}
	return n > fewest
}

// ranAfter says whether a member's own log goes on after a time. Clocks differ a little.
func (t *timeline) ranAfter(member string, at time.Time) bool {
	return t.hasLog(member) && t.lastLine[member].Sub(at) > settling
}

// logEndsBy says whether a member's own log is at hand, and does not go on after a time.
func (t *timeline) logEndsBy(member string, at time.Time) bool {
	return t.hasLog(member) && !t.ranAfter(member, at)
}

func (t *timeline) hasLog(member string) bool {
	_, is := t.lastLine[member]
	return is
}
