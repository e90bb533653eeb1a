package course

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"strconv"

	"github.com/swimlab/swimlab/internal/worlds/program"
)

// This file has the probing and gossip of a member that follows RFC.md instead of the lessons.
// rfc_list_test.go has its membership list, and rfc_bugs_test.go has the bugs that can be switched on.

// rfcDesign launches that member. Its zero value follows the RFC with the lan settings.
type rfcDesign struct {
	// courseConstants replaces the suspicion timeouts and sync intervals with the lessons'.
	courseConstants bool
	bug             bug
}

func (d rfcDesign) Launch(context.Context) (program.Process, error) {
	return &rfcMember{rfcDesign: d, onAck: map[int]func(uint32, rfcMessage){}}, nil
}

type rfcMessage struct {
	Type       string
	Seq        int          `json:",omitzero"`
	Target     *uint32      `json:",omitzero"`
	Updates    []rfcUpdate  `json:",omitzero"`
	List       []rfcUpdate  `json:",omitzero"`
	Coordinate *coordinate  `json:",omitzero"`
	Others     []coordinate `json:",omitzero"`
}

type queuedUpdate struct {
	rfcUpdate
	sent int
}

type rfcProbe struct {
	seq, asked, nacks int
	acked             bool
}

type rfcMember struct {
	rfcDesign
	me          uint32
	now         float64
	rng         *rand.Rand
	entries     [32]*rfcEntry // by member; nil if unknown
	order       []uint32      // of probes
	next        int           // in order
	probe       *rfcProbe
	onAck       map[int]func(from uint32, ack rfcMessage)
	queued      []queuedUpdate // newest first
	seq, health int
	welcomed    bool
	timers      []func()
	actions     []program.Action

	// Only bugs use these.
	removals        int
	latestSuspicion *rfcSuspicion
}

func (m *rfcMember) Close() {}

func (m *rfcMember) Answer(e program.Event) (answer program.Answer, err error) {
	m.me, m.now, m.actions = e.Me, e.Now, nil
	if m.hasLeft() {
		return answer, nil
	}
	switch e.Type {
	case "start":
		m.start(e)
	case "timer":
		i, _ := strconv.Atoi(string(e.Body))
		m.timers[i]()
	case "message":
		var message rfcMessage
		err = json.Unmarshal(e.Body, &message)
		m.receive(*e.From, message)
	case "leave":
		m.leave()
	case "ask":
		m.actions = []program.Action{{RTT: new(predictRTT(m.entries[e.Between[0]].at, m.entries[e.Between[1]].at))}}
	}
	return program.Answer{Actions: m.actions}, err
}

func (m *rfcMember) start(e program.Event) {
	m.rng = rand.New(rand.NewPCG(uint64(e.Seed), 1))
	for _, id := range e.Members {
		m.entries[id] = newRFCEntry()
		m.entries[id].founder = true
	}
	m.after(m.rng.Float64(), m.startPeriod)
	m.every(m.syncInterval, m.reconnect)
	if e.Join == nil {
		m.startGossiping()
	} else {
		m.join(*e.Join)
	}
}

func (m *rfcMember) startGossiping() {
	m.welcomed = true
	m.every(func() float64 { return 0.2 }, m.gossip)
	m.every(m.syncInterval, m.pushPull)
}

func (m *rfcMember) after(seconds float64, f func()) {
	m.actions = append(m.actions, program.Action{After: &seconds, Body: []byte(strconv.Itoa(len(m.timers)))})
	m.timers = append(m.timers, f)
}

// every starts a periodic timer at a random offset.
func (m *rfcMember) every(interval func() float64, f func()) {
	var repeat func()
	repeat = func() {
		f()
		m.after(interval(), repeat)
	}
	m.after(m.rng.Float64()*interval(), repeat)
}

// pick returns up to n random other members whose entries satisfy ok.
func (m *rfcMember) pick(n int, ok func(*rfcEntry) bool) (ids []uint32) {
	for id, e := range m.entries {
		if e != nil && uint32(id) != m.me && ok(e) {
			ids = append(ids, uint32(id))
		}
	}
	m.rng.Shuffle(len(ids), func(i, j int) { ids[i], ids[j] = ids[j], ids[i] })
	return ids[:min(n, len(ids))]
}

func (m *rfcMember) activePeers() []uint32 { return m.pick(len(m.entries), (*rfcEntry).isActive) }

func (m *rfcMember) adjustHealth(change int) { m.health = min(max(m.health+change, 0), 7) }

func (m *rfcMember) nextTarget() (target uint32, found bool) {
	for range 2 {
		for m.next < len(m.order) {
			target, m.next = m.order[m.next], m.next+1
			if e := m.entries[target]; e.isActive() && !m.skips(target, e) {
				return target, true
			}
		}
		if m.order, m.next = m.activePeers(), 0; m.bug == probesInOrder {
			slices.Sort(m.order)
		}
	}
	return 0, false
}

func (m *rfcMember) skips(id uint32, e *rfcEntry) bool {
	return m.bug == skipsMemberZero && id == 0 || m.bug == probesOnlyFounders && !e.founder || m.bug == neverProbesReturned && e.wasRemoved
}

func (m *rfcMember) addTarget(id uint32) {
	if !slices.Contains(m.order, id) {
		place := m.rng.IntN(len(m.order) + 1)
		if m.order = slices.Insert(m.order, place, id); place < m.next {
			m.next++
		}
	}
}

func (m *rfcMember) ping(target uint32, first []rfcUpdate, onAck func(uint32, rfcMessage)) (seq int) {
	m.seq++
	m.onAck[m.seq] = onAck
	m.sendUDP(target, rfcMessage{Type: "ping", Seq: m.seq, Updates: first})
	return m.seq
}

func (m *rfcMember) startPeriod() {
	period := cmp.Or(wrongPeriods[m.bug], 1) * float64(m.health+1)
	if target, found := m.nextTarget(); found {
		m.startProbe(target, period)
	} else if m.bug == stopsProbingWhenAlone {
		return
	}
	m.after(period, m.startPeriod)
}

func (m *rfcMember) startProbe(target uint32, period float64) {
	e, p, started := m.entries[target], &rfcProbe{}, m.now
	suspicion := rfcUpdate{target, suspect, e.inc, &m.me}
	if m.bug == suspectsAtOwnIncarnation {
		suspicion.Inc = m.entries[m.me].inc
	}
	var buddy []rfcUpdate
	if e.state == suspect {
		buddy = append(buddy, suspicion)
	}
	m.probe = p
	p.seq = m.ping(target, buddy, func(from uint32, ack rfcMessage) {
		if !p.acked {
			m.adjustHealth(-1)
		}
		p.acked, e.everAcked = true, true
		if from == target && m.now-started <= 0.5 || m.bug == samplesForwardedAcks {
			m.moveCoordinate(e, *ack.Coordinate, m.now-started)
		}
	})
	m.after(min(0.5, period/2), func() {
		if (!p.acked && e.isActive() || m.bug == alwaysProbesIndirectly) && m.bug != neverProbesIndirectly {
			for _, id := range m.pick(3, func(other *rfcEntry) bool { return other.isActive() && other != e }) {
				p.asked++
				m.sendUDP(id, rfcMessage{Type: "ping-req", Seq: p.seq, Target: &target})
			}
		}
	})
	if m.bug == endsProbesEarly {
		period = 0.03
	}
	m.after(period, func() {
		delete(m.onAck, p.seq)
		if p.acked || e.everAcked && m.bug == remembersAcks {
			return
		}
		if m.adjustHealth(p.asked - p.nacks); p.asked == 0 {
			m.adjustHealth(1)
		}
		if m.bug == skipsSuspicion {
			suspicion.State = faulty
		}
		m.apply(suspicion)
	})
}

func (m *rfcMember) relay(requester uint32, request rfcMessage) {
	acked := false
	seq := m.ping(*request.Target, nil, func(_ uint32, ack rfcMessage) {
		acked = true
		if m.bug != forwardsOwnSequenceNumber {
			ack.Seq = request.Seq
		}
		m.sendUDP(requester, rfcMessage{Type: "ack", Seq: ack.Seq, Coordinate: ack.Coordinate})
	})
	m.after(0.4, func() {
		if !acked {
			m.sendUDP(requester, rfcMessage{Type: "nack", Seq: request.Seq})
		}
	})
	m.after(1, func() { delete(m.onAck, seq) })
}

func (m *rfcMember) receive(from uint32, message rfcMessage) {
	if m.entries[from] == nil && m.bug == failsOnUnknownSenders {
		m.actions = append(m.actions, program.Action{Send: new(uint32(math.MaxUint16)), Body: []byte("0")})
	}
	if e := m.entries[from]; e != nil && e.state == suspect && m.bug == anyMessageRefutes {
		m.store(rfcUpdate{Member: from, Inc: e.inc})
	}
	for _, u := range message.Updates {
		m.receiveUpdate(from, u)
	}
	switch kind := message.Type; {
	case kind == "ping", kind == "ping-req" && m.bug == acksForTheTarget:
		m.sendUDP(from, m.newAck(message.Seq))
	case kind == "ping-req":
		m.relay(from, message)
	case kind == "ack" && m.onAck[message.Seq] != nil:
		m.onAck[message.Seq](from, message)
	case kind == "nack" && m.probe != nil && m.probe.seq == message.Seq:
		m.probe.nacks = min(m.probe.nacks+1, m.probe.asked)
	case message.List != nil:
		m.receiveList(from, message)
	}
}

func (m *rfcMember) newAck(seq int) rfcMessage {
	ack := rfcMessage{Type: "ack", Seq: seq, Coordinate: &m.entries[m.me].at}
	if m.bug == sendsAllCoordinates {
		for _, id := range m.activePeers() {
			ack.Others = append(ack.Others, m.entries[id].at)
		}
	}
	return ack
}

func (m *rfcMember) queue(u rfcUpdate) {
	if m.bug == neverGossips || m.bug == neverGossipsSuspicions && u.State == suspect {
		return
	}
	if m.bug == broadcastsUpdates {
		for _, id := range m.activePeers() {
			m.send(id, rfcMessage{Type: "gossip", Updates: []rfcUpdate{u}})
		}
		return
	}
	m.dequeue(u.Member)
	m.queued = slices.Insert(m.queued, 0, queuedUpdate{rfcUpdate: u})
}

func (m *rfcMember) dequeue(id uint32) {
	m.queued = slices.DeleteFunc(m.queued, func(q queuedUpdate) bool { return q.Member == id })
}

func (m *rfcMember) transmissionLimit() int {
	switch {
	case m.bug == neverDropsUpdates:
		return math.MaxInt
	case m.bug == sendsUpdatesTooOften:
		return 100
	}
	return 15
}

func (m *rfcMember) gossip() {
	for _, id := range m.pick(3, func(e *rfcEntry) bool { return e.isActive() || m.isRecent(e) }) {
		if len(m.queued) > 0 || m.bug == gossipsWithEmptyQueue {
			m.sendUDP(id, rfcMessage{Type: "gossip"})
		}
	}
}

// sendUDP attaches queued updates. If the message already has an update, that counts as a transmission of the queued one.
func (m *rfcMember) sendUDP(to uint32, message rfcMessage) {
	first := message.Updates
	var byCount []*queuedUpdate
	for i := range m.queued {
		byCount = append(byCount, &m.queued[i])
	}
	slices.SortStableFunc(byCount, func(a, b *queuedUpdate) int { return a.sent - b.sent })
	for _, q := range byCount[:min(24, len(byCount))] {
		if q.sent++; first == nil || first[0].Member != q.Member {
			message.Updates = append(message.Updates, q.rfcUpdate)
		}
	}
	m.queued = slices.DeleteFunc(m.queued, func(q queuedUpdate) bool { return q.sent >= m.transmissionLimit() })
	if m.bug == attachesWholeList {
		message.Updates = append(message.Updates, m.listFor(to)...)
	}
	m.send(to, message)
}

func (m *rfcMember) send(to uint32, message rfcMessage) {
	text, err := json.Marshal(message)
	if err != nil {
		panic(fmt.Sprintf("member %d: %v", m.me, err))
	}
	m.actions = append(m.actions, program.Action{Send: &to, Body: text})
}

func predictRTT(a, b coordinate) float64 {
	_, span := difference(a.Point, b.Point)
	return span + a.Height + b.Height
}

func (m *rfcMember) moveCoordinate(e *rfcEntry, peer coordinate, rtt float64) {
	e.at = peer
	own := &m.entries[m.me].at
	away, span := difference(own.Point, peer.Point)
	distance, weight := predictRTT(*own, peer), 0.5
	if own.Error+peer.Error > 0 {
		weight = own.Error / (own.Error + peer.Error)
	}
	force := 0.25 * weight * (rtt - distance)
	if m.bug == reversesForce {
		force = -force
	}
	own.Error = min(own.Error+0.25*weight*(math.Abs(rtt-distance)/rtt-own.Error), 1.5)
	switch {
	case span >= 1e-6:
		own.Point[0] += force * away[0] / distance
		own.Point[1] += force * away[1] / distance
		own.Height += force * (own.Height + peer.Height) / distance
	case force < 0:
		own.Height += force
	default:
		sin, cos := math.Sincos(2 * math.Pi * m.rng.Float64())
		own.Point[0] += force * cos
		own.Point[1] += force * sin
	}
	own.Height = min(max(own.Height, 10e-6), 10)
}
