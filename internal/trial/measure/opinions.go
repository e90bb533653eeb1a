package measure

import (
	"slices"

	"github.com/swimlab/swimlab/internal/trial/scenario"
)

// opinions are what the cluster thinks of one member, in two bits for each observer, which large clusters can afford.
// An observer that has never heard of the member, or that saw it leave, is in neither set.
type opinions struct{ listing, declaring bits }

// opinionChange is an event of [changesLists], without its subject.
type opinionChange struct {
	observer uint32
	kind     scenario.Kind
}

func (o opinions) apply(c opinionChange) {
	o.listing.set(c.observer, c.kind == scenario.Joined)
	o.declaring.set(c.observer, c.kind == scenario.Faulty)
}

// opinionTable holds every member's current opinion of every other. A stopped member keeps its last opinions.
type opinionTable struct {
	about map[uint32]opinions // filled on first use
	// pending holds the first changes about a subject that is not in about yet. A joining member lists everyone,
	// and a pair of sets for each of 100,000 members would take gigabytes.
	pending  map[uint32][]opinionChange
	founders bits
	original bits // the founders that have never restarted, and so began with every founder on their lists
}

func newOpinionTable(s *Source) *opinionTable {
	founders := s.findFounders()
	return &opinionTable{about: map[uint32]opinions{}, pending: map[uint32][]opinionChange{}, founders: founders, original: slices.Clone(founders)}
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
		for _, c := range t.pending[subject] {
			o.apply(c)
		}
		delete(t.pending, subject)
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
		for subject, changes := range t.pending {
			t.pending[subject] = slices.DeleteFunc(changes, func(c opinionChange) bool { return c.observer == e.Subject })
		}
		t.original.set(e.Subject, false)
		return
	}
	change := opinionChange{e.Observer, e.Kind}
	if _, known := t.about[e.Subject]; !known && len(t.pending[e.Subject]) < len(t.founders) { // still smaller than the sets
		t.pending[e.Subject] = append(t.pending[e.Subject], change)
		return
	}
	t.opinionsAbout(e.Subject).apply(change)
}
