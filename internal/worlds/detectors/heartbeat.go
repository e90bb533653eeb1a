package detectors

import (
	"time"

	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/added"
	"github.com/swimlab/swimlab/internal/trial/scenario"
	"github.com/swimlab/swimlab/swim"
)

// Heartbeat is the detector that the SWIM paper argues against (§1): once a protocol period
// every member sends a heartbeat to those that watch it, and they declare it faulty when it
// has been silent for too long.
//
// Everybody watches everybody, unless monitors has a few members do it (see monitoredMember).
// Without monitors, each member judges alone, and lists a removed member again at its next heartbeat.
type Heartbeat struct {
	Monitors Monitors `key:"monitors"`
	// TimeoutMult is how many protocol periods without a heartbeat make a member faulty.
	// Fewer detect a crash sooner, and accuse more healthy members where heartbeats are
	// lost. With a half, no heartbeat arrives at the very instant of the time-out.
	TimeoutMult float64 `key:"timeout_mult"`
	// Phi, unless 0, is the threshold of the φ accrual detector, and Margin the safety margin
	// α of Chen's. Both learn from the latest Window heartbeats, and have the fixed time-out
	// before the 20th.
	Phi    float64       `key:"phi"`
	Margin time.Duration `key:"margin"`
	Window int           `key:"window" when:"phi or margin"`
}

func init() {
	added.BuiltIn(added.Detector("heartbeat", Heartbeat{TimeoutMult: 4.5, Window: 100}, (*Heartbeat).newMember, (*Heartbeat).newMember))
}

// Check says what is wrong with the keys.
func (h *Heartbeat) Check() error {
	switch {
	case !(h.TimeoutMult > 1 && h.TimeoutMult <= 1000):
		return &trial.KeyError{Key: "system.timeout_mult", Got: h.TimeoutMult, Want: "more than 1 protocol period and at most 1000, such as 4.5"}
	case h.Phi != 0 && !(h.Phi > lowestPhi && h.Phi <= 16):
		return &trial.KeyError{Key: "system.phi", Got: h.Phi, Want: "a threshold above 0.3 and up to 16, such as 8, or 0 for a fixed timeout"}
	case h.Margin < 0 || h.Margin > 0 && h.Phi > 0:
		return &trial.KeyError{Key: "system.margin", Got: h.Margin, Want: "a positive duration, and only when system.phi isn't set"}
	case h.Window < few || h.Window > 10_000:
		return &trial.KeyError{Key: "system.window", Got: h.Window, Want: "20 to 10000 heartbeats"}
	case !h.Monitors.valid():
		return &trial.KeyError{Key: "system.monitors", Got: h.Monitors, Want: "next, tree or random, such as {random: 3}"}
	}
	return nil
}

func (h *Heartbeat) newMember(self scenario.Self) scenario.Member {
	m := &heartbeatMember{period: self.Config.ProtocolPeriod}
	m.timeout = timeout{fixed: time.Duration(h.TimeoutMult * float64(self.Config.ProtocolPeriod)), margin: h.Margin, period: self.Config.ProtocolPeriod, latest: h.Window}
	if h.Phi > 0 {
		m.timeout.z = standardDeviations(h.Phi)
	}
	if h.Monitors != (Monitors{}) {
		m.table = newTable(uint32(self.ID), self.Members, unwatched)
		return &monitoredMember{heartbeatMember: m, monitors: h.Monitors, random: self.Rand, records: make([]record, len(m.due))}
	}
	m.table = newTable(uint32(self.ID), self.Members, m.timeout.fixed)
	return m
}

// What members send each other.
type (
	heartbeat struct {
		number      int
		incarnation uint32 // only to monitors
		checksum    uint64 // of the sender's list, only to monitors
	}
	goodbye     struct{} // the sender leaves
	listRequest struct{} // of a joining member
	list        []uint32 // the members that the sender lists
)

// packetBytes is a message's type and its sender's number; a list has a number more for
// each member on it.
const packetBytes, numberBytes = 5, 4

// heartbeatMember implements [scenario.Member].
type heartbeatMember struct {
	table
	period  time.Duration
	timeout timeout

	peers   []peer
	sent    int           // heartbeats
	next    time.Duration // when it sends the next
	contact uint32        // whom it asks for a list while it is joining
	joining bool
	stopped bool
}

func (m *heartbeatMember) Start(first time.Duration) { m.next, m.overdue = first, m.timeout.fixed }

func (m *heartbeatMember) Join(now time.Duration, contact uint32, out *scenario.Output) {
	m.contact, m.joining, m.next = contact, true, now
	m.Tick(now, out)
}

func (m *heartbeatMember) Leave(_ time.Duration, out *scenario.Output) {
	m.sendAll(goodbye{}, packetBytes, out)
	m.stopped = true
	out.Conclude(swim.Stopped, m.id, m.id)
}

func (m *heartbeatMember) Redirect(contact uint32) { m.contact = contact }

func (m *heartbeatMember) Tick(now time.Duration, out *scenario.Output) {
	m.expire(now, out)
	if !m.beginPeriod(now) {
		return
	}
	if m.joining { // again, if the request or the list was lost
		out.Send(m.contact, listRequest{}, packetBytes)
	}
	m.sendEvenToRemoved(heartbeat{number: m.sent}, out)
}

// beginPeriod moves on to the next heartbeat's number if it is due, and reports whether it was.
func (m *heartbeatMember) beginPeriod(now time.Duration) bool {
	isDue := m.next <= now
	for m.next <= now { // heartbeats that a paused member missed are not made up for
		m.next += m.period
		m.sent++
	}
	return isDue
}

// restartTimer takes in a heartbeat, unless the time-out finds it too old to count.
func (m *heartbeatMember) restartTimer(now time.Duration, from uint32, number int, out *scenario.Output) {
	due := now + m.timeout.fixed
	if m.timeout.learns() {
		for int(from) >= len(m.peers) {
			m.peers = append(m.peers, peer{})
		}
		due = m.timeout.after(now, number, &m.peers[from])
	}
	if due > now {
		m.hear(from, due, out)
	}
}

func (m *heartbeatMember) Handle(now time.Duration, from uint32, content any, out *scenario.Output) {
	if m.stopped {
		return
	}
	switch said := content.(type) {
	case heartbeat:
		m.restartTimer(now, from, said.number, out)
	case goodbye:
		m.meet(now, from, out)
		m.due[from] = left
		out.Conclude(swim.Departed, m.id, from)
	case listRequest:
		m.meet(now, from, out)
		var others list
		for id := range m.due {
			if m.lists(uint32(id)) {
				others = append(others, uint32(id))
			}
		}
		out.Send(from, others, packetBytes+numberBytes*len(others))
	case list:
		m.joining = false
		m.meet(now, from, out)
		for _, id := range said {
			m.meet(now, id, out)
		}
	}
}

// meet lists a member that it has heard of, not from.
func (m *heartbeatMember) meet(now time.Duration, id uint32, out *scenario.Output) {
	if !m.lists(id) {
		m.hear(id, now+m.timeout.first(), out)
	}
}

func (m *heartbeatMember) Deadline() time.Duration {
	if m.stopped {
		return scenario.Never
	}
	return min(m.next, m.overdue)
}

func (m *heartbeatMember) Stopped() bool { return m.stopped }

// sendEvenToRemoved tells all others that this member lives. If it left out those that it has
// removed, they would remove it in turn, and one mistake would part the two for good.
func (m *heartbeatMember) sendEvenToRemoved(content any, out *scenario.Output) {
	for id, due := range m.due {
		if uint32(id) != m.id && due != left {
			out.Send(uint32(id), content, packetBytes)
		}
	}
}

// sendAll sends a message to everybody on the list.
func (m *heartbeatMember) sendAll(content any, bytes int, out *scenario.Output) {
	for id := range m.due {
		if m.lists(uint32(id)) {
			out.Send(uint32(id), content, bytes)
		}
	}
}
