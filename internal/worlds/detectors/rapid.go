package detectors

import (
	"cmp"
	"math/bits"
	"slices"
	"time"

	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/added"
	"github.com/swimlab/swimlab/internal/trial/scenario"
	"github.com/swimlab/swimlab/swim"
)

// Rapid changes the list of members by agreement (Suresh and others, USENIX ATC 2018). A few
// observers probe each member, and alert the group if it does not answer. The cut detector
// waits until there are many alerts about somebody, and about nobody else some. It then
// proposes to remove all of them at once, and the group does so when three quarters of its
// members propose the same.
//
// Alerts and proposals travel on probes and acks. If too few propose the same, members vote
// again, for the proposal that leads; the paper runs a round of Paxos, which needs only half of
// them. A member that was removed does not return.
type Rapid struct {
	// Observers is the number of rings. On each, the next member probes the one before it.
	Observers int `key:"observers"`
	// High and Low are the watermarks of the cut detector. A member with High alerts is to be
	// removed. One with Low alerts and fewer than High holds up every removal.
	High int `key:"high"`
	Low  int `key:"low"`

	first *view // of those that begin together
}

func init() {
	added.BuiltIn(added.Detector("rapid", Rapid{Observers: 10, High: 9, Low: 3}, (*Rapid).newMember, (*Rapid).newMember))
}

// Check says what is wrong with the keys.
func (r *Rapid) Check() error {
	switch {
	case r.Observers < 1 || r.Observers > 16:
		return &trial.KeyError{Key: "system.observers", Got: r.Observers, Want: "1 to 16"}
	case r.High < 1 || r.High > r.Observers:
		return &trial.KeyError{Key: "system.high", Got: r.High, Want: "a number of alerts from 1 to system.observers"}
	case r.Low < 1 || r.Low > r.High:
		return &trial.KeyError{Key: "system.low", Got: r.Low, Want: "a number of alerts from 1 to system.high"}
	}
	return nil
}

func (r *Rapid) newMember(self scenario.Self) scenario.Member {
	id, rng := uint32(self.ID), self.Rand
	if r.first == nil {
		seeds, members := make([]uint64, r.Observers), make([]uint32, self.Members)
		for i := range seeds {
			seeds[i] = rng.Uint64()
		}
		for i := range members {
			members[i] = uint32(i)
		}
		r.first = newView(0, members, seeds)
	}
	m := &rapidMember{Rapid: r, process: process{id: id, period: self.Config.ProtocolPeriod, next: scenario.Never}, state: newView(-1, nil, nil).quiet}
	if int(id) < self.Members {
		m.observe(r.first)
	}
	return m
}

// LeavesSilently implements [scenario.SilentLeaver].
func (*Rapid) LeavesSilently() bool { return true }

// rapidMember implements [scenario.Member].
type rapidMember struct {
	*Rapid
	process
	state   *state
	probed  []subject
	tries   int // of the current probes
	contact uint32
}

// subject is a member that this one probes.
type subject struct {
	id       uint32
	rings    uint16 // where
	answered bool   // the current probe
	lost     uint16 // a bit for each of the latest probes
	unclear  int    // for how many periods some alerts, but too few, have been about it
}

// The paper's observers alert if 40 % of the latest ten probes fail. They probe over TCP,
// which repeats what is lost; here an observer asks up to four times a period. An unclear
// subject is given up by all its observers after ten periods; the paper does not say when.
const latestProbes, lostProbes, mostTries, mostUnclear = 10, 4, 4, 10

// What members send each other, beside an ack, which is the state alone.
type (
	rapidProbe struct{ *state }
	rapidJoin  struct{}
)

func (m *rapidMember) Join(now time.Duration, contact uint32, out *scenario.Output) {
	m.contact, m.next, m.state = contact, now, newView(-1, nil, nil).quiet
	m.Tick(now, out)
}

func (m *rapidMember) Redirect(contact uint32) { m.contact = contact }

func (m *rapidMember) Tick(now time.Duration, out *scenario.Output) {
	if now < m.next {
		return
	}
	m.next = now + m.period/mostTries
	if !m.state.view.lists(m.id) { // it asks those who would observe it
		out.Send(m.contact, rapidJoin{}, packetBytes)
		for _, id := range m.state.view.observers(m.id) {
			out.Send(id, rapidJoin{}, packetBytes)
		}
		return
	}
	if m.tries == mostTries {
		m.tries = 0
		m.judge(out)
	}
	m.tries++
	for i := range m.probed {
		if !m.probed[i].answered {
			out.Send(m.probed[i].id, rapidProbe{m.state}, m.state.bytes())
		}
	}
}

// judge ends a protocol period's probes, and alerts the group.
func (m *rapidMember) judge(out *scenario.Output) {
	own := state{view: m.state.view}
	for i := range m.probed {
		s := &m.probed[i]
		s.lost = s.lost << 1 & (1<<latestProbes - 1)
		if !s.answered {
			s.lost |= 1
		}
		s.answered = false
		known := m.state.about(s.id)
		if bits.OnesCount16(known) >= m.Low {
			s.unclear++
		}
		if known&s.rings == 0 && (bits.OnesCount16(s.lost) >= lostProbes || s.unclear > mostUnclear) {
			own.alerts = append(own.alerts, alert{s.id, s.rings})
			out.Conclude(swim.ProbeFailed, m.id, s.id)
		}
	}
	m.learn(&own, out)
	if lead := m.state.poll(m.id); lead.all >= m.state.view.quorum() { // and they do not agree
		m.vote(m.state.round+1, lead.next)
	}
}

// rings are those on which this member observes another one.
func (m *rapidMember) rings(id uint32) (rings uint16) {
	for ring, observer := range m.state.view.observers(id) {
		if observer == m.id {
			rings |= 1 << ring
		}
	}
	return rings
}

func (m *rapidMember) Handle(_ time.Duration, from uint32, content any, out *scenario.Output) {
	if m.stopped {
		return
	}
	switch said := content.(type) {
	case rapidProbe:
		m.learn(said.state, out)
		out.Send(from, m.state, m.state.bytes())
	case rapidJoin:
		if !m.state.view.lists(from) {
			m.learn(&state{view: m.state.view, alerts: []alert{{from, m.rings(from)}}}, out)
		}
		out.Send(from, m.state, m.state.bytes()+numberBytes*len(m.state.view.members))
	case *state:
		for i := range m.probed {
			if m.probed[i].id == from {
				m.probed[i].answered = true
			}
		}
		m.learn(said, out)
	}
}

// learn takes in what another member knows, proposes a change of the view, and makes it once enough others do.
func (m *rapidMember) learn(said *state, out *scenario.Output) {
	switch {
	case said.view.number < m.state.view.number:
		return
	case said.view != m.state.view:
		m.enter(said.view, out)
	}
	if said == m.state || said.view != m.state.view || !said.view.lists(m.id) {
		return
	}
	changed := false
	if m.state, changed = m.state.with(said); !changed {
		return
	}
	if lead := m.state.poll(m.id); !lead.voted && m.state.round > 1 {
		m.vote(m.state.round, lead.next)
	} else if !lead.voted {
		if cut := m.state.cut(m.High, m.Low); cut != nil {
			m.vote(1, said.view.change(cut))
		}
	}
	if lead := m.state.poll(m.id); lead.votes >= said.view.quorum() {
		m.enter(lead.next, out)
	}
}

func (m *rapidMember) vote(round int, next *view) {
	own := make(bitset, m.id/64+1)
	own[m.id/64] = 1 << (m.id % 64)
	m.state, _ = m.state.with(&state{view: m.state.view, round: round, votes: []votes{{next, own}}})
}

// enter goes on to a view. A member that was removed stops probing, and keeps its list.
func (m *rapidMember) enter(v *view, out *scenario.Output) {
	before := m.state.view.members
	if !m.state.view.lists(m.id) {
		before = nil // it never had this list for its own
	} else if !v.lists(m.id) {
		m.next = scenario.Never
		return
	}
	m.observe(v)
	if !v.lists(m.id) {
		return
	}
	for _, id := range without(before, v.members) {
		out.Conclude(swim.DeclaredFaulty, m.id, id)
	}
	for _, id := range without(v.members, before) {
		if id != m.id {
			out.Conclude(swim.Joined, m.id, id)
		}
	}
}

// observe begins to probe those before this member on the rings of a view.
func (m *rapidMember) observe(v *view) {
	m.state, m.probed, m.tries = v.quiet, nil, 0
	if !v.lists(m.id) {
		return
	}
	for i, r := range v.rings {
		id := r.previous(m.id)
		at, is := slices.BinarySearchFunc(m.probed, id, func(s subject, id uint32) int { return cmp.Compare(s.id, id) })
		if !is {
			m.probed = slices.Insert(m.probed, at, subject{id: id})
		}
		m.probed[at].rings |= 1 << i
	}
	if len(v.members) == 1 { // itself
		m.probed = nil
	}
}
