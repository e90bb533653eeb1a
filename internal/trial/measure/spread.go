package measure

import (
	"cmp"
	"slices"
	"time"

	"github.com/swimlab/swimlab/internal/trial/scenario"
)

// dropoutPeriods separates a member that missed some news from one that stopped too soon to get it. The member
// missed the news if it stayed for more than this many protocol periods after the news last reached anyone.
const dropoutPeriods = 10

// spread follows one piece of news, such as a join, through its audience. The audience is fixed when the news
// starts, and each of its members ends up reached, missed, or left out.
type spread struct {
	subject      uint32 // the member that the news is about
	began        time.Duration
	ended        time.Duration // when its measurement did; Never while it goes on
	fadesAt      time.Duration // when it ceased to be true, so that nobody is late for it any more; Never while it holds
	isOver       bool          // Its cause has ended, as a short stall does, so it need not reach anyone.
	waiting      countedSet
	delays       []time.Duration          // of the members that were reached, since began
	dropouts     map[uint32]time.Duration // when members left the audience unreached, since began
	neverLeftOut map[uint32]bool          // members that count as missed however early they drop out
	needless     map[uint32]bool          // members that don't count as missed, because they have nothing to learn
}

func (p *spread) reach(member uint32, at time.Duration) {
	if p.waiting.update(member, false) {
		p.delays = append(p.delays, max(at-p.began, 0)) // real processes may report out of order
	}
}

// cutShort counts the members that have just dropped out as missed. A fault that hits the whole cluster would
// otherwise make the news look complete.
func (p *spread) cutShort(now time.Duration) {
	for member, at := range p.dropouts {
		if p.began+at == now {
			p.neverLeftOut[member] = true
		}
	}
}

// age returns how long the news was followed.
func (p *spread) age(s *Source) time.Duration { return min(p.ended, s.endTime()) - p.began }

// result returns the delays, and how long each member that missed the news was watched. Both are in ascending order.
func (p *spread) result(s *Source) (delays, watched []time.Duration) {
	slices.Sort(p.delays)
	deadline := dropoutPeriods * s.Period
	if len(p.delays) > 0 {
		deadline += p.delays[len(p.delays)-1]
	}
	waiting := p.waiting.size
	for member := range p.needless {
		if p.waiting.members.has(member) {
			waiting--
		}
	}
	watched = slices.Repeat([]time.Duration{p.age(s)}, waiting)
	for member, at := range p.dropouts {
		if (at > deadline || p.neverLeftOut[member]) && !p.needless[member] {
			watched = append(watched, at)
		}
	}
	slices.Sort(watched)
	return p.delays, watched
}

// spreads holds all the news of one kind.
type spreads struct {
	all         []*spread          // in the order in which they began
	open        map[uint32]*spread // by subject
	isBySubject bool               // The values are in the order of the subjects instead.
}

// newSpreads drops a member from the audiences as soon as it no longer meets a condition.
func newSpreads(s *Source, stays func(scenario.History) bool) *spreads {
	l := &spreads{open: map[uint32]*spread{}}
	staying := newCountedSet(s.selectMembers(stays))
	s.listenOnly(changesMembers, func(e *scenario.Event) {
		if is := stays(s.Histories[e.Subject]); !staying.update(e.Subject, is) || is {
			return
		}
		for _, p := range l.open {
			if p.waiting.update(e.Subject, false) {
				p.dropouts[e.Subject] = e.At - p.began
			}
			if staying.size == 0 {
				p.cutShort(e.At)
			}
		}
	})
	return l
}

// begin starts the news about an event's subject, which isn't part of its own audience.
func (l *spreads) begin(e *scenario.Event, audience bits) *spread {
	audience.set(e.Subject, false)
	p := &spread{
		subject: e.Subject, began: e.At, ended: scenario.Never, fadesAt: scenario.Never, waiting: newCountedSet(audience),
		dropouts: map[uint32]time.Duration{}, neverLeftOut: map[uint32]bool{},
	}
	l.open[e.Subject], l.all = p, append(l.all, p)
	return p
}

// reach records that a member has learned the news about a subject, if there is any.
func (l *spreads) reach(subject, member uint32, at time.Duration) {
	if p := l.open[subject]; p != nil {
		p.reach(member, at)
	}
}

// end freezes the result of the news about an event's subject, if there is any.
func (l *spreads) end(e *scenario.Event) {
	if p := l.open[e.Subject]; p != nil {
		p.ended = e.At
		delete(l.open, e.Subject)
	}
}

// list returns the news in the order of a metric's values.
func (l *spreads) list() []*spread {
	if l.isBySubject {
		slices.SortFunc(l.all, func(a, b *spread) int { return cmp.Compare(a.subject, b.subject) })
	}
	return l.all
}

// collect concatenates the values of each piece of news, given its delays and the number of members that it missed.
func (l *spreads) collect(s *Source, values func(delays []time.Duration, missed int) []float64) (all []float64) {
	for _, p := range l.list() {
		delays, watched := p.result(s)
		all = append(all, values(delays, len(watched))...)
	}
	return all
}
