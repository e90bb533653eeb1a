package measure

import (
	"slices"
	"time"

	"github.com/swimlab/swimlab/internal/trial/scenario"
)

// These metrics count every way in which a member can wrongly drop out of a membership list, so a protocol can't
// improve them by choosing another name for it.
var wrongRemovals = []Measure{
	{
		Name: "false_removals", Unit: "events", Traits: inEveryList, Needs: Lists, OfHealthy: true,
		Doc: "Like false_positives, but also counts a healthy member that is marked as having left, and ignores what a member does after it is told to leave. A member that shuts itself down counts as removing every healthy member on its list.",
		Of: func(s *Source) func() []float64 {
			a := share(s, watchAbsences)
			return func() []float64 { return one(a.ofHealthy) }
		},
	},
	{
		Name: "evictions", Unit: "events", Needs: Lists,
		Doc: "Number of members that the average member removed from its list after the warm-up, as dead or as having left. Only members that are running or have shut themselves down take part, unless they were told to leave. Each removal is divided by their number at that time. Shutting down counts as removing everyone on the list.",
		Of: func(s *Source) func() []float64 {
			a := share(s, watchAbsences)
			return func() []float64 { return one(a.perMember) }
		},
	},
	{
		Name: "absence_s", Unit: "s", Needs: Lists,
		Doc: "Total time after the warm-up that other members were missing from the average member's list, because they were removed or not yet added. The same members take part as in evictions. One that has shut itself down lists nobody.",
		Of: func(s *Source) func() []float64 {
			a := share(s, watchAbsences)
			return func() []float64 {
				a.advance(s.Now())
				return one(a.seconds)
			}
		},
	},
}

// absences tracks who has removed whom, among the members that belong in the cluster. A member belongs from its
// start until the schedule crashes it or tells it to leave.
type absences struct {
	*Source
	belongs []bool
	removed []bits // by observer; includes the members that it has yet to add

	members, pairs float64 // how many belong, and how many ordered pairs of them are in removed
	last           time.Duration

	ofHealthy, perMember, seconds float64
}

func watchAbsences(s *Source) *absences {
	n := len(s.Histories)
	a := &absences{Source: s, belongs: make([]bool, n), removed: make([]bits, n)}
	joiners := make(bits, (n+63)/64)
	for id, h := range s.Histories {
		joiners.set(uint32(id), h.Started != 0)
	}
	for id, h := range s.Histories {
		a.removed[id] = slices.Clone(joiners)
		if h.Started == 0 {
			a.belongs[id] = true
			a.members++
		}
	}
	kinds := scenario.Of(scenario.Joined, scenario.Faulty, scenario.Left, scenario.Started, scenario.Crashed, scenario.Leaving, scenario.Stopped)
	s.ListenFor(kinds, func(e *scenario.Event) {
		if kinds.Has(e.Kind) {
			a.advance(e.At)
			a.apply(e)
		}
	})
	return a
}

func (a *absences) advance(now time.Duration) {
	if from := max(a.last, a.Warmup); now > from && a.members > 0 {
		a.seconds += a.pairs * (now - from).Seconds() / a.members
	}
	a.last = max(a.last, now)
}

func (a *absences) apply(e *scenario.Event) {
	switch {
	case e.Kind == scenario.Stopped, e.Kind == scenario.Crashed && e.Words == scenario.CrashedByLayer:
		for other := range uint32(len(a.belongs)) {
			a.setRemoved(e.Subject, other, true)
		}
	case e.Kind == scenario.Crashed, e.Kind == scenario.Leaving:
		a.setBelongs(e.Subject, false)
	case e.Kind == scenario.Started:
		a.setBelongs(e.Subject, false) // an earlier process may have shut itself down
		for other := range uint32(len(a.belongs)) {
			a.removed[e.Subject].set(other, other != e.Subject)
		}
		a.setBelongs(e.Subject, true)
	default:
		a.setRemoved(e.Observer, e.Subject, e.Kind != scenario.Joined)
	}
}

func (a *absences) setRemoved(observer, subject uint32, is bool) {
	if observer == subject || a.removed[observer].has(subject) == is {
		return
	}
	a.removed[observer].set(subject, is)
	if !a.belongs[observer] || !a.belongs[subject] {
		return
	}
	a.pairs += signOf(is)
	if is && a.last >= a.Warmup {
		a.perMember += 1 / a.members
		if a.Histories[subject].Healthy() {
			a.ofHealthy++
		}
	}
}

func (a *absences) setBelongs(id uint32, is bool) {
	if a.belongs[id] == is {
		return
	}
	a.belongs[id] = is
	a.members += signOf(is)
	for other, belongs := range a.belongs {
		if belongs && a.removed[id].has(uint32(other)) {
			a.pairs += signOf(is)
		}
		if belongs && a.removed[other].has(id) {
			a.pairs += signOf(is)
		}
	}
}

func signOf(adds bool) float64 {
	if adds {
		return 1
	}
	return -1
}
