package course

import (
	"math"
	"slices"

	"github.com/swimlab/swimlab/internal/worlds/program"
)

// This file has the membership list of the member in rfc_member_test.go: updates, suspicions, joins, and healing.

// departed is the RFC's "left" state.
const departed = faulty + 1

type rfcUpdate struct {
	Member     uint32
	State, Inc int
	Author     *uint32 `json:",omitzero"`
}

type rfcEntry struct {
	state, inc         int
	stored, pinged     float64
	suspicion          *rfcSuspicion // the latest one, which is open only while the state is suspect
	at                 coordinate
	founder, everAcked bool
	wasRemoved         bool
}

type rfcSuspicion struct {
	start, min float64
	k          int
	canceled   bool
	postponed  float64
	authors    []uint32
}

func newRFCEntry() *rfcEntry {
	return &rfcEntry{at: coordinate{Point: make([]float64, 2), Height: 0.001, Error: 1}}
}

func (e *rfcEntry) isActive() bool { return e != nil && e.state <= suspect }

func (m *rfcMember) isRecent(e *rfcEntry) bool { return !e.isActive() && m.now-e.stored < 30 }

func (m *rfcMember) countActive() (n float64) {
	for id, e := range m.entries {
		if e.isActive() || uint32(id) == m.me {
			n++
		}
	}
	return n
}

// replaces is the RFC's table.
func (m *rfcMember) replaces(u rfcUpdate, e *rfcEntry) bool {
	switch {
	case e == nil:
		return u.State == alive || m.bug == suspectsUnknownMembers
	case u.State == alive && e.state != alive && m.bug == aliveAlwaysReplaces:
		return true
	case u.State == alive && e.state == suspect && m.bug == aliveReplacesAtTies:
		return u.Inc >= e.inc
	case u.State == alive:
		return u.Inc > e.inc
	case u.State == suspect:
		return u.Inc >= e.inc && (e.state == alive || e.state == faulty && m.bug == suspectsTheDead)
	}
	return u.Inc >= e.inc && e.isActive()
}

func (m *rfcMember) receiveUpdate(from uint32, u rfcUpdate) {
	switch {
	case m.bug == forwarderBecomesAuthor && u.State == suspect:
		u.Author = &from
	case m.bug == blamesTheSender && u.State != alive:
		u.Member = from
	case m.bug == requeuesKnownUpdates && u.Member != m.me && m.entries[u.Member] != nil && m.entries[u.Member].state == u.State:
		m.queue(u)
	}
	if m.apply(u); m.bug == neverForwards && u.Member != m.me {
		m.dequeue(u.Member)
	}
}

func (m *rfcMember) apply(u rfcUpdate) {
	switch e := m.entries[u.Member]; {
	case u.Member == m.me:
		m.refute(u)
	case m.replaces(u, e):
		m.store(u)
		m.queue(u)
	case e == nil:
	case u.State == alive && e.state == suspect:
		e.suspicion.canceled = m.bug == oldNewsCancelsTimer
		if m.bug == oldNewsPostponesTimer {
			e.suspicion.postponed += 30
		}
	case u.State == suspect && e.state == suspect && u.Inc >= e.inc:
		m.confirm(u)
	case u.State == alive && e.state == faulty && u.Inc == e.inc && !m.isRecent(e) && m.now-e.pinged >= 1:
		e.pinged = m.now
		m.ping(u.Member, nil, func(uint32, rfcMessage) {
			if e.state == faulty && e.inc == u.Inc {
				m.entries[u.Member] = nil
				m.apply(u)
			}
		})
	}
}

func (m *rfcMember) refute(u rfcUpdate) {
	own := m.entries[m.me]
	if own.state == departed && m.bug != refutesOwnLeave || u.Inc < own.inc || u.State == alive && (u.Inc == own.inc || m.bug == acceptsOwnOldEntry) {
		return
	}
	switch m.bug {
	case refutesAtSameIncarnation:
	case incrementsOwnIncarnation:
		own.inc++
	default:
		own.inc = u.Inc + 1
	}
	own.state = alive
	m.adjustHealth(1)
	m.queue(rfcUpdate{Member: m.me, Inc: own.inc})
}

func (m *rfcMember) store(u rfcUpdate) {
	if m.entries[u.Member] == nil {
		m.entries[u.Member] = newRFCEntry()
	}
	e := m.entries[u.Member]
	if u.State == alive {
		m.addTarget(u.Member)
	}
	e.state, e.inc, e.stored = u.State, u.Inc, m.now
	if !e.isActive() {
		e.wasRemoved = true
		m.removals++
	}
	if u.State != alive || m.bug != neverReportsAlive {
		m.actions = append(m.actions, program.Action{Say: []string{"alive", "suspect", "faulty", "faulty"}[u.State], About: &u.Member})
	}
	if !e.isActive() && m.bug == deletesTombstones {
		m.after(5, func() {
			if m.entries[u.Member] == e && !e.isActive() {
				m.entries[u.Member] = nil
			}
		})
	}
	if u.State != suspect {
		return
	}
	var authors []uint32
	if e.suspicion != nil && m.bug == keepsOldAuthors {
		authors = e.suspicion.authors
	}
	if u.Author != nil && !slices.Contains(authors, *u.Author) {
		authors = append(authors, *u.Author)
	}
	m.startSuspicion(u.Member, authors)
}

func (m *rfcMember) startSuspicion(id uint32, authors []uint32) {
	e, n := m.entries[id], m.countActive()
	s := &rfcSuspicion{start: m.now, min: 4 * max(1, math.Log10(n)), k: 2, authors: authors}
	if m.courseConstants {
		s.min, s.k = 6, 3
	} else if n < 4 {
		s.k = 0
	}
	if e.suspicion != nil && m.bug == keepsOldStart {
		s.start = e.suspicion.start
	}
	if m.bug == restartsSyncTimer {
		m.every(func() float64 { return 1 }, m.pushPull)
	}
	e.suspicion, m.latestSuspicion = s, s
	m.setTimeout(id, s)
}

func (m *rfcMember) confirm(u rfcUpdate) {
	s := m.entries[u.Member].suspicion
	if u.Author == nil || len(s.authors) > s.k {
		return
	}
	if own := *u.Author == m.me; slices.Contains(s.authors, *u.Author) && !(own && m.bug == confirmsItself) && m.bug != countsRepeatedAuthors {
		return
	}
	s.authors = append(s.authors, *u.Author)
	m.setTimeout(u.Member, s)
	m.queue(u)
}

func (m *rfcMember) setTimeout(id uint32, s *rfcSuspicion) {
	e, confirmations, timeout := m.entries[id], max(0, len(s.authors)-1), s.min
	switch {
	case m.bug == neverTimesOut, m.bug == waitsForConfirmation && confirmations == 0:
		return
	case m.bug == alwaysWaitsLongest:
		timeout *= 6
	case confirmations < s.k && m.bug != alwaysWaitsShortest:
		timeout *= 6 - 5*math.Log(float64(confirmations+1))/math.Log(float64(s.k+1))
	}
	var expire func()
	expire = func() {
		if s.postponed > 0 {
			m.after(s.postponed, expire)
			s.postponed = 0
			return
		}
		if m.hasLostTimer(e, s) {
			return
		}
		isOpen := e.state == suspect && (e.suspicion == s || m.bug == oldTimerEndsNewSuspicion)
		if m.bug == timerEndsCurrentProbe && m.next > 0 {
			id = m.order[m.next-1]
			e = m.entries[id]
		}
		if isOpen || m.bug == timerIgnoresRefutation {
			m.apply(rfcUpdate{Member: id, State: faulty, Inc: e.inc})
		}
	}
	m.after(s.start+m.distortTimeout(e, timeout)-m.now, expire)
}

func (m *rfcMember) hasLostTimer(e *rfcEntry, s *rfcSuspicion) bool {
	return s.canceled || m.bug == sharesOneTimer && s != m.latestSuspicion || m.bug == keepsRemovedFlag && e.wasRemoved
}

func (m *rfcMember) distortTimeout(e *rfcEntry, timeout float64) float64 {
	switch {
	case m.bug == doublesTimeout:
		return math.Ldexp(timeout, min(m.removals, 4))
	case m.bug == waitsForDeadlineOfReturned && e.wasRemoved:
		return m.now + timeout
	case m.bug == delaysNewcomers && !e.founder:
		return 10 * timeout
	}
	return timeout
}

func (m *rfcMember) join(seed uint32) {
	if m.welcomed {
		return
	}
	request := rfcMessage{Type: "join", List: []rfcUpdate{{Member: m.me, Inc: m.entries[m.me].inc}}}
	m.send(seed, request)
	for _, id := range m.pick(1, func(e *rfcEntry) bool { return e.isActive() && e != m.entries[seed] }) {
		m.send(id, request)
	}
	if m.bug != neverRetriesJoin {
		m.after(1, func() { m.join(seed) })
	}
}

func (m *rfcMember) leave() {
	if own := m.entries[m.me]; m.bug != ignoresLeave {
		own.state = departed
		m.queue(rfcUpdate{Member: m.me, State: departed, Inc: own.inc})
	}
}

// hasLeft reports whether a leaving member has nothing more to announce, or nobody to announce it to.
func (m *rfcMember) hasLeft() bool {
	if own := m.entries[m.me]; own == nil || own.state != departed {
		return false
	}
	return !m.welcomed || m.countActive() == 1 || !slices.ContainsFunc(m.queued, func(q queuedUpdate) bool { return q.Member == m.me })
}

func (m *rfcMember) listFor(receiver uint32) (list []rfcUpdate) {
	for i, e := range m.entries {
		id := uint32(i)
		if e != nil && (id == m.me || e.isActive() || m.isRecent(e) || id == receiver || m.bug == believesOldTombstones) {
			list = append(list, rfcUpdate{Member: id, State: e.state, Inc: e.inc})
		}
	}
	return list
}

// syncInterval is the time between push/pulls and between reconnects. No scene has enough members to lengthen it.
func (m *rfcMember) syncInterval() float64 {
	switch {
	case m.bug == syncsTooOften:
		return 0.5
	case m.courseConstants:
		return 10
	}
	return 30
}

func (m *rfcMember) pushPull() {
	for _, id := range m.pick(1, (*rfcEntry).isActive) {
		m.send(id, rfcMessage{Type: "push", List: m.listFor(id)})
	}
}

func (m *rfcMember) reconnect() {
	dead := m.pick(len(m.entries), func(e *rfcEntry) bool { return e.state == faulty })
	if m.rng.Float64() < float64(len(dead))/m.countActive() && m.bug != neverReconnects {
		m.send(dead[0], rfcMessage{Type: "push", List: m.listFor(dead[0])})
	}
}

func (m *rfcMember) receiveList(from uint32, message rfcMessage) {
	if message.Type == "push" {
		m.send(from, rfcMessage{Type: "pull", List: m.listFor(from)})
	}
	for _, u := range message.List {
		if u.State == faulty && m.bug != believesDeadEntries && m.bug != believesOldTombstones {
			u.State = suspect
		}
		if u.Member != m.me || m.bug != ignoresOwnTombstone {
			m.apply(u)
		}
	}
	switch {
	case message.Type == "join":
		m.send(from, rfcMessage{Type: "welcome", List: m.listFor(from)})
	case message.Type == "welcome" && !m.welcomed && m.countActive() > 1:
		m.startGossiping()
		for _, id := range m.pick(len(m.entries), func(e *rfcEntry) bool { return e.state == suspect }) {
			m.startSuspicion(id, m.entries[id].suspicion.authors)
		}
	}
}
