package detectors

import (
	"math/rand/v2"
	"time"

	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/added"
	"github.com/swimlab/swimlab/internal/trial/scenario"
	"github.com/swimlab/swimlab/swim"
)

// Gossip is gossip-style failure detection (van Renesse, Minsky and Hayden, Middleware
// 1998): a member counts its own heartbeats, and once a protocol period sends all counters
// that it knows to one other. A member whose counter stands still for too long is faulty.
//
// Nobody passes on the counter of a faulty member, or one that is older than twice the time-out,
// the paper's T_cleanup. Otherwise, new members would keep handing the dead to newer ones. The
// model lacks the paper's broadcast, so parts of a group that have removed each other stay apart.
type Gossip struct {
	// TimeoutMult is for how many protocol periods a counter may stand still. Larger groups
	// need more.
	TimeoutMult int `key:"timeout_mult"`
}

func init() {
	added.BuiltIn(added.Detector("gossip", Gossip{TimeoutMult: 15}, (*Gossip).newMember, (*Gossip).newMember))
}

// Check says what is wrong with the keys.
func (g *Gossip) Check() error {
	if g.TimeoutMult < 1 {
		return &trial.KeyError{Key: "system.timeout_mult", Got: g.TimeoutMult, Want: "1 protocol period or more"}
	}
	return nil
}

func (g *Gossip) newMember(self scenario.Self) scenario.Member {
	id, rng := uint32(self.ID), self.Rand
	m := &gossipMember{Gossip: g, process: process{id: id, period: self.Config.ProtocolPeriod}, rng: rng}
	m.know(max(int(id)+1, self.Members))
	if int(id) < self.Members {
		clear(m.rose) // those that begin together know each other
	}
	return m
}

// LeavesSilently implements [scenario.SilentLeaver].
func (*Gossip) LeavesSilently() bool { return true }

// gossipMember implements [scenario.Member].
type gossipMember struct {
	*Gossip
	process
	rng      *rand.Rand
	counters []uint32        // of heartbeats, by member
	rose     []time.Duration // when each counter last did; unlisted for members not on the list
	counted  []time.Duration // when each counter's own member raised it
	contact  uint32
	joining  bool // until the contact's counter arrives
}

// counter is an entry of a message.
type counter struct {
	id, value uint32
	age       time.Duration
}

// counterBytes is the paper's size of an entry, which has an address and a number.
const counterBytes = 8

// know makes room for the counters of so many members.
func (m *gossipMember) know(members int) {
	for len(m.counters) < members {
		m.counters, m.rose, m.counted = append(m.counters, 0), append(m.rose, unlisted), append(m.counted, 0)
	}
}

func (m *gossipMember) Join(now time.Duration, contact uint32, out *scenario.Output) {
	m.next, m.contact, m.joining = now+m.period, contact, true
	m.tell(now, contact, out)
}

func (m *gossipMember) Redirect(contact uint32) { m.contact = contact }

func (m *gossipMember) Tick(now time.Duration, out *scenario.Output) {
	if now < m.next {
		return
	}
	m.next = now + m.period
	var others []uint32
	for i, rose := range m.rose {
		switch id := uint32(i); {
		case id == m.id || rose == unlisted:
		case now-rose < m.timeout():
			others = append(others, id)
		default:
			m.rose[id] = unlisted
			out.Conclude(swim.ProbeFailed, m.id, id)
			out.Conclude(swim.DeclaredFaulty, m.id, id)
		}
	}
	if m.joining { // the first message may have been lost
		others = append(others, m.contact)
	}
	if len(others) > 0 {
		m.tell(now, others[m.rng.IntN(len(others))], out)
	}
}

func (m *gossipMember) timeout() time.Duration { return time.Duration(m.TimeoutMult) * m.period }

func (m *gossipMember) tell(now time.Duration, to uint32, out *scenario.Output) {
	m.counters[m.id]++
	m.rose[m.id], m.counted[m.id] = now, now
	told := make([]counter, 0, len(m.counters))
	for id, value := range m.counters {
		if age := now - m.counted[id]; m.rose[id] != unlisted && age < 2*m.timeout() {
			told = append(told, counter{uint32(id), value, age})
		}
	}
	out.Send(to, told, counterBytes*len(told))
}

func (m *gossipMember) Handle(now time.Duration, _ uint32, content any, out *scenario.Output) {
	for _, c := range content.([]counter) {
		m.know(int(c.id) + 1)
		if m.stopped || c.id == m.id || c.value <= m.counters[c.id] {
			continue
		}
		if m.rose[c.id] == unlisted {
			out.Conclude(swim.Joined, m.id, c.id)
		}
		m.counters[c.id], m.rose[c.id], m.counted[c.id] = c.value, now, now-c.age
		m.joining = m.joining && c.id != m.contact
	}
}
