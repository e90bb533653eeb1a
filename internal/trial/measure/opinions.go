package measure

import (
	"slices"

	"github.com/swimlab/swimlab/internal/trial/scenario"
)

// opinions are what the cluster thinks of one member, in two bits for each observer, which large clusters can afford.
// An observer that has never heard of the member, or that saw it leave, is in neither set.
type opinions struct{ listing, declaring bits }

// opinionTable holds every member's current opinion of every other. A stopped member keeps its last opinions.
type opinionTable struct {
	about    map[uint32]opinions // filled on first use
	founders bits
	original bits // the founders that have never restarted, and so began with every founder on their lists
}

func newOpinionTable(s *Source) *opinionTable {
	founders := s.findFounders()
	return &opinionTable{about: map[uint32]opinions{}, founders: founders, original: slices.Clone(founders)}
}

// watchOpinions returns a table that follows the trial. Listeners added later see it after each event was applied.
func watchOpinions(s *Source) *opinionTable {
	t := newOpinionTable(s)
	s.listenOnly(changesLists|scenario.Of(scenario.Started), t.apply)
	return t
}

// changesLists are the events that add a member to a membership list or remove it.
var changesLists = scenario.Of(scenario.Joined, scenario.Faulty, scenario.Left)

// changesMembers are the events that can change whether their subject is running or healthy.
var changesMembers = scenario.Of(scenario.Started, scenario.Crashed, scenario.Stopped, scenario.Leaving, scenario.FaultBegan)

// listenOnly calls f for the events of these kinds that are about a member.
func (s *Source) listenOnly(kinds scenario.Kinds, f func(*scenario.Event)) {
	s.ListenFor(kinds, func(e *scenario.Event) {
		if kinds.Has(e.Kind) && e.Subject != scenario.Nobody {
			f(e)
		}
	})
}

// selectMembers returns the members that meet a condition now.
func (s *Source) selectMembers(condition func(scenario.History) bool) bits {
	selected := make(bits, (len(s.Histories)+63)/64)
	for id, h := range s.Histories {
		selected.set(uint32(id), condition(h))
	}
	return selected
}

// findFounders returns the members that the cluster begins with. It must be called before the first event.
func (s *Source) findFounders() bits { return s.selectMembers(scenario.History.Running) }

func (t *opinionTable) opinionsAbout(subject uint32) opinions {
	o, known := t.about[subject]
	if !known {
		o = opinions{make(bits, len(t.founders)), make(bits, len(t.founders))}
		if t.founders.has(subject) {
			copy(o.listing, t.original)
		}
		t.about[subject] = o
	}
	return o
}

// apply records a change to a membership list, or the start of a process, whose list is empty.
func (t *opinionTable) apply(e *scenario.Event) {
	if e.Kind == scenario.Started {
		for _, o := range t.about {
			o.listing.set(e.Subject, false)
			o.declaring.set(e.Subject, false)
		}
		t.original.set(e.Subject, false)
		return
	}
	o := t.opinionsAbout(e.Subject)
	o.listing.set(e.Observer, e.Kind == scenario.Joined)
	o.declaring.set(e.Observer, e.Kind == scenario.Faulty)
}
