package course

import (
	"cmp"
	"context"
	"encoding/json"
	"math"
	"math/rand/v2"
	"slices"
	"strconv"

	"github.com/swimlab/swimlab/internal/worlds/program"
)

// design is a member as a learner might write it after some lesson. It runs inside the test, which makes
// a thousand gradings affordable. A number that is 0 is the one that the lessons suggest.
type design struct {
	lesson                                      int
	period, timeout, ackTimeout, gain, sync     float64
	helpers, sends, perMessage, k, dims, misses int
	quirks                                      quirk
	lifecycle                                   lifecycleQuirk
	// olderRules follows the lessons of earlier releases, whose members must still pass: a higher incarnation
	// or an unknown member always wins, an update has a set of authors, and a list is merged before the reply.
	olderRules bool
}

// quirk is a set of departures from the lessons, for better or worse. designs_test.go describes them.
type quirk uint64

const (
	inStep quirk = 1 << iota
	neverAccuses
	watchesOnlyHeard
	randomTarget
	sameOrder
	skipsLast
	helperAcksItself
	helperKeepsAck
	alwaysAsks
	ownGossipMessages
	pingsOnly
	bareNumbers
	gossipsForEver
	restartsCount
	keepsHearsay
	broadcasts
	sendsWholeList
	verdictIsFinal
	scalesWithLog
	ackClears
	checksClock
	tellsAccused
	sameIncarnation
	oldTimerConvicts
	keepsSuspicion
	neverSaysAlive
	aliveAlwaysWins
	linearTimeout
	localHealth
	oneAccuserPerUpdate
	countsOwnAgain
	countsCopies
	keepsConfirmations
	skipsSuspects
	needsConfirmation
	withHeight
	constantStep
	wrongSign
	noRandomDirection
	halvesRoundTrip
	sharesMeasurements
	relayedSamples
	keepsAckFlag
	aliveWinsTies
	messageClears
	keepsOldCount
	hearerAccuses
	senderAccuses
	keepsAccusers
	keepsStartTime
	convictsAtOwnIncarnation
)

func (d design) has(q quirk) bool { return d.quirks&q != 0 }

func (d design) Launch(context.Context) (program.Process, error) {
	d.period, d.gain = cmp.Or(d.period, 1), cmp.Or(d.gain, 0.25)
	d.ackTimeout, d.timeout = cmp.Or(d.ackTimeout, d.period/2), cmp.Or(d.timeout, map[int]float64{1: 3, 5: 8}[d.lesson], 6)
	d.helpers, d.sends, d.perMessage = cmp.Or(d.helpers, 3), cmp.Or(d.sends, 15), cmp.Or(d.perMessage, 6)
	d.k, d.dims = cmp.Or(d.k, 3), cmp.Or(d.dims, 3)
	return &testMember{design: d, probes: map[int]*probe{}}, nil
}

const (
	alive = iota
	suspect
	faulty
)

type update struct {
	Member uint32
	State  int
	Inc    int      `json:",omitzero"`
	By     []uint32 `json:",omitzero"`
}

type coordinate struct {
	Point         []float64
	Height, Error float64
	Measured      []int `json:",omitzero"` // milliseconds to each member
}

type body struct {
	Type           string
	Origin, Target uint32
	Seq            int
	Updates        []update   `json:",omitzero"`
	List           []update   `json:",omitzero"`
	Faulty         []uint32   `json:",omitzero"`
	At             coordinate `json:",omitzero"`
}

type peer struct {
	update
	at               coordinate
	heard, suspected float64
	left, missed     int
	latest           update // the suspect update that was last new, which is forwarded as it came
	acked, unknown   bool
}

type probe struct {
	target uint32
	sent   float64
}

type testMember struct {
	design
	me          uint32
	now         float64
	rng         *rand.Rand
	peers       []peer
	round       []uint32
	initial     []uint32
	probes      map[int]*probe
	seq, health int
	joined      bool
	timers      []func()
	actions     []program.Action
}

func (m *testMember) Close() {}

func (m *testMember) Answer(e program.Event) (answer program.Answer, err error) {
	m.me, m.now, m.actions = e.Me, e.Now, nil
	switch e.Type {
	case "start":
		m.start(e)
	case "timer":
		i, _ := strconv.Atoi(string(e.Body))
		m.timers[i]()
	case "message":
		var b body
		err = json.Unmarshal(e.Body, &b)
		m.receive(*e.From, b)
	case "leave":
		m.leave()
	case "ask":
		m.actions = []program.Action{{RTT: new(m.estimate(e.Between[0], e.Between[1]))}}
	}
	return program.Answer{Actions: m.actions}, err
}

func (m *testMember) start(e program.Event) {
	m.rng = rand.New(rand.NewPCG(uint64(e.Seed), 1))
	if m.has(scalesWithLog) {
		m.timeout = 3 * math.Ceil(math.Log(float64(len(e.Members)+1)))
		m.sends = int(m.timeout)
	}
	m.initial = slices.Clone(e.Members)
	size := len(e.Members)
	if m.lesson >= 8 {
		size = max(size, mostJoined)
	}
	for id := range uint32(size) {
		p := peer{update: update{Member: id}}
		if !slices.Contains(e.Members, id) {
			p.State, p.unknown = faulty, true
		}
		if m.lesson == 7 {
			p.at = coordinate{Point: make([]float64, m.dims), Error: 1}
		}
		if m.has(sharesMeasurements) {
			p.at.Measured = make([]int, len(e.Members))
		}
		m.peers = append(m.peers, p)
	}
	if m.has(inStep) {
		m.tick()
	} else {
		m.after(m.rng.Float64()*m.period, m.tick)
	}
	if m.has(ownGossipMessages) {
		m.gossip()
	}
	if m.lesson >= 8 {
		m.startSyncing(e.Join)
	}
}

func (m *testMember) after(seconds float64, f func()) {
	m.actions = append(m.actions, program.Action{After: &seconds, Body: []byte(strconv.Itoa(len(m.timers)))})
	m.timers = append(m.timers, f)
}

// pick draws at most n members that are not faulty, other than this one and except.
func (m *testMember) pick(n int, except uint32) (ids []uint32) {
	for _, id := range m.rng.Perm(len(m.peers)) {
		if p := &m.peers[id]; p.State != faulty && p.Member != m.me && p.Member != except && len(ids) < n {
			ids = append(ids, p.Member)
		}
	}
	return ids
}

func (m *testMember) everybody() []uint32 { return m.pick(len(m.peers), m.me) }

func (m *testMember) tick() {
	period := m.period * float64(1+m.health)
	if m.does(stopsProbingAlone) && len(m.everybody()) == 0 {
		return
	}
	defer m.after(period, m.tick)
	if m.lesson > 1 {
		m.startProbe(period)
		return
	}
	for _, id := range m.everybody() {
		m.send(id, body{Type: "heartbeat"})
		if heard := m.peers[id].heard; m.now-heard > m.timeout && (heard > 0 || !m.has(watchesOnlyHeard)) {
			m.accuse(id, 0)
		}
	}
}

func (m *testMember) startProbe(period float64) {
	skipped := func(id uint32) bool {
		state := m.peers[id].State
		return state == faulty || state == suspect && m.has(skipsSuspects) || int(id) == len(m.peers)-1 && m.has(skipsLast) ||
			m.does(skipsNewcomers) && !slices.Contains(m.initial, id)
	}
	if m.round = slices.DeleteFunc(m.round, skipped); len(m.round) == 0 || m.has(randomTarget) {
		m.round = slices.DeleteFunc(m.everybody(), skipped)
	}
	if m.has(sameOrder) {
		slices.Sort(m.round)
	}
	if len(m.round) == 0 {
		return
	}
	m.seq++
	seq, target, pingedInc := m.seq, m.round[0], m.peers[m.round[0]].Inc
	m.round, m.probes[seq] = m.round[1:], &probe{target, m.now}
	m.send(target, body{Type: "ping", Origin: m.me, Seq: seq})
	m.after(m.ackTimeout, func() {
		if m.lesson >= 3 && (m.probes[seq] != nil || m.has(alwaysAsks)) {
			for _, helper := range m.pick(m.helpers, target) {
				m.send(helper, body{Type: "ping-req", Origin: m.me, Seq: seq, Target: target})
			}
		}
	})
	m.after(period, func() {
		if m.probes[seq] != nil {
			delete(m.probes, seq)
			m.accuse(target, pingedInc)
		}
	})
}

func (m *testMember) accuse(id uint32, inc int) {
	p := &m.peers[id]
	if m.olderRules {
		inc = p.Inc
	}
	if m.has(localHealth) {
		m.health = min(m.health+1, 8)
	}
	switch p.missed++; {
	case m.has(neverAccuses), p.acked && m.has(keepsAckFlag):
	case p.missed < m.misses:
		m.round = slices.Insert(m.round, 0, id)
	case m.lesson < 5:
		m.apply(update{Member: id, State: faulty}, true)
	default:
		m.apply(update{id, suspect, inc, []uint32{m.me}}, true)
	}
}

func (m *testMember) receive(from uint32, b body) {
	p := &m.peers[from]
	if p.State == faulty && m.has(verdictIsFinal) {
		return
	}
	p.heard, p.missed, p.at = m.now, 0, b.At
	if p.State == suspect && m.has(messageClears) {
		p.State = alive
		m.say(p.update)
	}
	m.receiveList(from, b)
	for _, u := range b.Updates {
		if m.has(hearerAccuses) {
			u.By = append(u.By, m.me)
		}
		if m.has(senderAccuses) {
			u.By = append(u.By, from)
		}
		m.apply(u, false)
	}
	for _, id := range b.Faulty {
		m.apply(update{Member: id, State: faulty}, false)
	}
	next := body{Type: "ack", Origin: b.Origin, Seq: b.Seq}
	switch probe := m.probes[b.Seq]; {
	case b.Type == "ping", b.Type == "ping-req" && m.has(helperAcksItself):
		m.send(from, next)
	case b.Type == "ping-req":
		next.Type = "ping"
		m.send(b.Target, next)
	case b.Type == "ack" && b.Origin != m.me && !m.has(helperKeepsAck):
		m.send(b.Origin, next)
	case b.Type == "ack" && b.Origin == m.me && probe != nil:
		delete(m.probes, b.Seq)
		target := &m.peers[probe.target]
		target.acked, target.missed, m.health = true, 0, max(0, m.health-1)
		if target.State == suspect && m.has(ackClears) {
			target.State = alive
			m.say(target.update)
		}
		if m.lesson == 7 && (from == probe.target || m.has(relayedSamples)) {
			m.move(p, m.now-probe.sent)
		}
	}
}

func (m *testMember) gossip() {
	for _, id := range m.pick(3, m.me) {
		if slices.ContainsFunc(m.peers, func(p peer) bool { return p.left > 0 }) {
			m.send(id, body{Type: "gossip"})
		}
	}
	m.after(0.2, m.gossip)
}

func (m *testMember) send(to uint32, b body) {
	var pending []*peer
	for i := range m.peers {
		if p := &m.peers[i]; m.has(sendsWholeList) || m.has(tellsAccused) && p.Member == to && p.State == suspect {
			b.Updates = append(b.Updates, p.update)
		} else if p.left > 0 && m.lesson >= 4 && (b.Type != "ack" || !m.has(pingsOnly)) {
			pending = append(pending, p)
		}
	}
	slices.SortStableFunc(pending, func(a, b *peer) int { return b.left - a.left })
	for _, p := range pending[:min(len(pending), m.perMessage)] {
		u := p.update
		if len(u.By) > 1 && m.has(keepsConfirmations) {
			u.By = u.By[:1]
		} else if len(u.By) > 1 && (m.has(oneAccuserPerUpdate) || !m.olderRules) {
			u = p.latest
		}
		if b.Updates = append(b.Updates, u); !m.has(gossipsForEver) {
			p.left--
		}
	}
	if m.has(bareNumbers) {
		b.Faulty = []uint32{}
		for _, u := range b.Updates {
			b.Faulty = append(b.Faulty, u.Member)
		}
		b.Updates = nil
	}
	b.At = m.peers[m.me].at
	text, err := json.Marshal(b)
	if err != nil {
		panic(err)
	}
	m.actions = append(m.actions, program.Action{Send: &to, Body: text})
}
