package detectors

import (
	"math/rand/v2"
	"slices"
	"time"

	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/added"
	"github.com/swimlab/swimlab/internal/trial/scenario"
	"github.com/swimlab/swimlab/swim"
)

// Gossip is gossip-style failure detection (van Renesse, Minsky and Hayden, Middleware
// 1998): a member counts its own heartbeats, and once a protocol period sends all counters
// that it knows to one other. A member whose counter stands still for too long is faulty.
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
}

// know makes room for the counters of so many members.
func (m *gossipMember) know(members int) {
	for len(m.counters) < members {
		m.counters, m.rose = append(m.counters, 0), append(m.rose, unlisted)
	}
}

func (m *gossipMember) Join(now time.Duration, contact uint32, out *scenario.Output) {
	m.next = now + m.period
	m.tell(contact, out)
}

func (m *gossipMember) Tick(now time.Duration, out *scenario.Output) {
	if now < m.next {
		return
	}
	m.next = now + m.period
	var others []uint32
	for i, rose := range m.rose {
		switch id := uint32(i); {
		case id == m.id || rose == unlisted:
		case now-rose < time.Duration(m.TimeoutMult)*m.period:
			others = append(others, id)
		default:
			m.rose[id] = unlisted
			out.Conclude(swim.ProbeFailed, m.id, id)
			out.Conclude(swim.DeclaredFaulty, m.id, id)
		}
	}
	if len(others) > 0 {
		m.tell(others[m.rng.IntN(len(others))], out)
	}
}

func (m *gossipMember) tell(to uint32, out *scenario.Output) {
	m.counters[m.id]++
	out.Send(to, slices.Clone(m.counters), 8*len(m.counters)) // an address and a number each
}

func (m *gossipMember) Handle(now time.Duration, _ uint32, content any, out *scenario.Output) {
	told := content.([]uint32)
	m.know(len(told))
	for i, counter := range told {
		if id := uint32(i); !m.stopped && id != m.id && counter > m.counters[id] {
			if m.rose[id] == unlisted {
				out.Conclude(swim.Joined, m.id, id)
			}
			m.counters[id], m.rose[id] = counter, now
		}
	}
}
