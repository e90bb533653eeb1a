package detectors

import (
	"math/rand/v2"
	"slices"
	"time"

	"github.com/swimlab/swimlab/internal/trial/scenario"
)

// monitoredMember sends its heartbeats to a few monitors. It implements [scenario.Member].
//
// One monitor's time-out is enough for a verdict, which it tells to everybody. A member that
// still runs denies the verdict with a higher incarnation, so the order of the two doesn't matter.
// Such designs usually assume a reliable broadcast. Here, heartbeats carry a checksum of the list,
// and members that disagree exchange their lists, which makes up for any lost announcement.
//
// A monitor watches from the first heartbeat, or from when the ring or tree makes it responsible,
// until the member releases it. It doesn't check whether it is slow itself, and the others believe
// its verdicts even if they have removed it.
type monitoredMember struct {
	*heartbeatMember
	monitors Monitors
	random   *rand.Rand

	records  []record  // by member, including itself
	watched  []uint32  // by these few
	released []release // its former monitors
	awaited  []uint32  // those whom it has taken over, and not heard from since
	declared []uint32  // those that are off the list because of its own verdicts
}

// record is what puts the messages about one member in order.
type record struct {
	incarnation uint32 // the lowest under which the member may be listed
	number      int    // of its latest heartbeat or alive
}

// release is repeated for as long as a former monitor would wait for a heartbeat, so that losing
// it is no worse than losing a heartbeat.
type release struct {
	id    uint32
	until time.Duration
}

// entry is a member on a list.
type entry struct{ id, incarnation uint32 }

// What members with monitors send each other, beside heartbeats and goodbyes.
type (
	verdict  entry  // the member is faulty
	takeover uint64 // the sender misses the receiver's heartbeats, and has a list with this checksum
	// alive is a denial, a release, a new member's greeting, or the answer to a takeover.
	alive struct {
		number      int
		incarnation uint32
		watch       bool // whether the receiver is one of the sender's monitors
	}
	exchange struct {
		entries     []entry // the sender's list
		wantsAnswer bool
	}
)

// reconnectPeriods is how often a monitor tries one of the members that it has declared faulty.
// Without that, the sides of a partition would take over each other's members and never meet again.
const reconnectPeriods = 10

func (m *monitoredMember) Join(now time.Duration, contact uint32, out *scenario.Output) {
	m.contact, m.joining, m.next = contact, true, now
	m.Tick(now, out)
}

func (m *monitoredMember) Redirect(contact uint32) { m.contact = contact }

func (m *monitoredMember) Tick(now time.Duration, out *scenario.Output) {
	for _, id := range m.expire(now, out) {
		faulty := verdict{id, m.record(id).incarnation}
		m.record(id).incarnation++
		m.declared = append(m.declared, id)
		m.sendAll(faulty, packetBytes+2*numberBytes, out)
		out.Send(id, faulty, packetBytes+2*numberBytes) // which it may deny
	}
	if !m.beginPeriod(now) {
		return
	}
	if m.joining { // again, if either list was lost
		m.sendList(m.contact, true, out)
	}
	m.sendHeartbeats(now, out)
	m.takeOver(now, out)
	m.declared = slices.DeleteFunc(m.declared, m.lists)
	if len(m.declared) > 0 && m.sent%reconnectPeriods == 0 {
		out.Send(m.declared[m.random.IntN(len(m.declared))], takeover(m.checksum()), packetBytes+numberBytes)
	}
}

// sendHeartbeats tells the member's monitors that it lives, and its former ones to stop watching.
func (m *monitoredMember) sendHeartbeats(now time.Duration, out *scenario.Output) {
	m.chooseMonitors(now)
	beat := heartbeat{m.sent, m.record(m.id).incarnation, m.checksum()}
	for _, id := range m.watched {
		out.Send(id, beat, packetBytes+2*numberBytes)
	}
	for _, r := range m.released { // even if it was declared faulty: it may run, and would miss the heartbeats
		m.sendAlive(r.id, out)
	}
}

func (m *monitoredMember) chooseMonitors(now time.Duration) {
	for _, id := range m.watched {
		m.released = append(m.released, release{id, now + m.timeout.fixed + m.timeout.margin})
	}
	all, place := m.listed()
	m.watched = m.monitors.choose(all, place, m.watched, m.random)
	m.released = slices.DeleteFunc(m.released, func(r release) bool {
		return r.until <= now || slices.Contains(m.watched, r.id)
	})
}

// takeOver starts the timers of those whom the ring or the tree now has this member watch, because
// one that died with its former monitors sends no first heartbeat. If a period passes without one,
// the member may just have another list, so the monitor asks.
func (m *monitoredMember) takeOver(now time.Duration, out *scenario.Output) {
	m.awaited = slices.DeleteFunc(m.awaited, func(id uint32) bool { return m.due[id] < 0 })
	for _, id := range m.awaited {
		out.Send(id, takeover(m.checksum()), packetBytes+numberBytes)
	}
	for _, id := range m.monitors.targets(m.listed()) {
		if m.due[id] == unwatched {
			m.hear(id, now+m.timeout.first(), out)
			m.awaited = append(m.awaited, id)
		}
	}
}

func (m *monitoredMember) Handle(now time.Duration, from uint32, content any, out *scenario.Output) {
	if m.stopped {
		return
	}
	switch said := content.(type) {
	case heartbeat:
		if m.accept(entry{from, said.incarnation}, said.number, out) {
			m.awaited = slices.DeleteFunc(m.awaited, func(id uint32) bool { return id == from })
			m.restartTimer(now, from, said.number, out)
		}
		m.compareLists(from, said.checksum, out)
	case alive:
		if m.accept(entry{from, said.incarnation}, said.number, out) {
			m.setWatching(now, from, said.watch, out)
		}
	case takeover:
		m.sendAlive(from, out)
		m.compareLists(from, uint64(said), out)
	case verdict:
		m.applyVerdict(said, out)
	case exchange:
		m.mergeList(now, from, said, out)
	case goodbye:
		m.heartbeatMember.Handle(now, from, content, out)
	}
}

// admit lists a member unless it has left or a verdict covers that incarnation, and reports whether it is listed.
func (m *monitoredMember) admit(e entry, out *scenario.Output) bool {
	if r := m.record(e.id); e.incarnation >= r.incarnation {
		r.incarnation = e.incarnation
		if !m.lists(e.id) {
			m.hear(e.id, unwatched, out)
		}
	}
	return m.lists(e.id)
}

// accept admits the sender of a message, and reports whether it is listed and no later message has arrived.
func (m *monitoredMember) accept(sender entry, number int, out *scenario.Output) bool {
	r := m.record(sender.id)
	r.number = max(r.number, number)
	return m.admit(sender, out) && number == r.number
}

func (m *monitoredMember) setWatching(now time.Duration, id uint32, watch bool, out *scenario.Output) {
	switch {
	case !watch:
		m.hear(id, unwatched, out)
		if int(id) < len(m.peers) {
			m.peers[id].last = 0 // φ must not learn the time until it watches again as a gap
		}
	case m.due[id] == unwatched: // it may crash before its next heartbeat
		m.hear(id, now+m.timeout.fixed, out)
	}
}

func (m *monitoredMember) applyVerdict(v verdict, out *scenario.Output) {
	r := m.record(v.id)
	if v.incarnation < r.incarnation {
		return
	}
	r.incarnation = v.incarnation + 1
	if v.id == m.id {
		m.announce(out)
	} else if m.lists(v.id) {
		m.remove(v.id, out)
	}
}

func (m *monitoredMember) compareLists(with uint32, checksum uint64, out *scenario.Output) {
	if checksum != m.checksum() {
		m.sendList(with, true, out)
	}
}

// mergeList takes in another member's list, and tells it the verdicts that it has missed.
func (m *monitoredMember) mergeList(now time.Duration, from uint32, other exchange, out *scenario.Output) {
	for _, e := range other.entries {
		if e.id == m.id || m.admit(e, out) {
			continue
		}
		out.Send(from, verdict(e), packetBytes+2*numberBytes)
		if e.id != from { // a member that runs must deny it before it spreads
			out.Send(e.id, verdict(e), packetBytes+2*numberBytes)
		}
	}
	if other.wantsAnswer {
		m.sendList(from, false, out)
	}
	if m.joining && from == m.contact {
		m.joining = false
		m.chooseMonitors(now)
		m.announce(out)
	}
}

// announce tells everybody that this member lives, including those that it has removed.
func (m *monitoredMember) announce(out *scenario.Output) {
	for id := range uint32(len(m.due)) {
		wasRemoved := id != m.id && m.due[id] == unlisted && m.record(id).incarnation > 0
		if m.lists(id) || wasRemoved {
			m.sendAlive(id, out)
		}
	}
}

func (m *monitoredMember) sendAlive(to uint32, out *scenario.Output) {
	out.Send(to, alive{m.sent, m.record(m.id).incarnation, slices.Contains(m.watched, to)}, packetBytes+numberBytes)
}

func (m *monitoredMember) sendList(to uint32, wantsAnswer bool, out *scenario.Output) {
	all, _ := m.listed()
	entries := make([]entry, len(all))
	for i, id := range all {
		entries[i] = entry{id, m.record(id).incarnation}
	}
	out.Send(to, exchange{entries, wantsAnswer}, packetBytes+2*numberBytes*len(entries))
}

// listed returns the members on the list, with this one, and its place among them.
func (m *monitoredMember) listed() (all []uint32, place int) {
	all = make([]uint32, 0, len(m.due)+1)
	for id := range max(uint32(len(m.due)), m.id+1) {
		if id == m.id {
			place = len(all)
		}
		if id == m.id || m.lists(id) {
			all = append(all, id)
		}
	}
	return all, place
}

// checksum is equal for lists that have the same members under the same incarnations.
func (m *monitoredMember) checksum() (sum uint64) {
	const prime = 1099511628211 // FNV's
	for id := range max(uint32(len(m.due)), m.id+1) {
		if id == m.id || m.lists(id) {
			sum = (sum*prime+uint64(id)+1)*prime + uint64(m.record(id).incarnation)
		}
	}
	return sum
}

// record returns a pointer that is valid until the next call with a higher id.
func (m *monitoredMember) record(id uint32) *record {
	for int(id) >= len(m.records) {
		m.records = append(m.records, record{})
	}
	return &m.records[id]
}
