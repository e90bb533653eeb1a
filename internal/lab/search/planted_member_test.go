package search

import (
	"bytes"
	"context"
	"encoding/base64"
	"encoding/binary"
	"math/bits"
	"math/rand/v2"
	"slices"

	"github.com/swimlab/swimlab/internal/worlds/program"
)

// plantedMember is a port of experiments/course/solutions/9-leaving.py, without Vivaldi, that runs inside the test.
// If bug names one of plantedBugs, the member has that bug.
type plantedMember struct {
	bug      string
	evidence *harmEvidence // may be nil

	me, contact, sequence int
	now                   float64
	joining               bool
	rng                   *rand.Rand
	known, targets        []int
	peers                 [MaxMembers]plantedPeer
	probes                map[int]int // the target of each probe without an ack, by sequence number
	actions               []program.Action
}

type plantedUpdate struct {
	member, state, incarnation int
	accusers                   int // one bit per member
}

type plantedPeer struct {
	plantedUpdate
	sendsLeft   int
	changedAt   float64
	saidGoodbye bool
}

// At the same incarnation, a later state overrides an earlier one.
const (
	peerUnknown = iota
	peerAlive
	peerSuspect
	peerFaulty
)

var peerStateNames = []string{"", "alive", "suspect", "faulty"}

const (
	pushMessage = iota
	pullMessage
	pingMessage
	pingReqMessage
	ackMessage
	goodbyeMessage
	tickTimer
	helpersTimer
	giveUpTimer
	verdictTimer
	joinTimer
	syncTimer
)

const (
	plantedHelpers      = 3
	plantedGoodbyes     = 3
	plantedRetransmits  = 15
	plantedMaxUpdates   = 6
	plantedSyncInterval = 10
)

// plantedTimeouts holds Lifeguard's suspicion timeout in seconds, by the number of confirmations.
var plantedTimeouts = []float64{36, 21, 12.226, 6}

// plantedBody is the body of a message or a timer.
type plantedBody struct {
	kind, origin, sequence, target int
	updates                        []plantedUpdate
}

// encode returns a JSON string that is padded to size bytes. It's much cheaper to read than a JSON object.
func (b plantedBody) encode(size int) []byte {
	raw := make([]byte, 0, 64)
	put := func(values ...int) {
		for _, v := range values {
			raw = binary.AppendUvarint(raw, uint64(v))
		}
	}
	put(b.kind, b.origin, b.sequence, b.target)
	for _, u := range b.updates {
		put(u.member, u.state, u.incarnation, u.accusers)
	}
	text := base64.StdEncoding.AppendEncode(append(make([]byte, 0, max(size, 24)), '"'), raw)
	for len(text) < size-1 {
		text = append(text, ' ')
	}
	return append(text, '"')
}

func decodePlantedBody(text []byte) (plantedBody, error) {
	raw, err := base64.StdEncoding.AppendDecode(nil, bytes.Trim(text, `" `))
	if err != nil {
		return plantedBody{}, err
	}
	next := func() int {
		v, n := binary.Uvarint(raw)
		raw = raw[n:]
		return int(v)
	}
	b := plantedBody{kind: next(), origin: next(), sequence: next(), target: next()}
	for len(raw) > 0 {
		b.updates = append(b.updates, plantedUpdate{next(), next(), next(), next()})
	}
	return b, nil
}

func (p *plantedMember) Launch(context.Context) (program.Process, error) {
	return &plantedMember{bug: p.bug, evidence: p.evidence, probes: map[int]int{}}, nil
}

func (p *plantedMember) Close() {}

func (p *plantedMember) Answer(e program.Event) (program.Answer, error) {
	p.actions, p.now, p.me = nil, e.Now, int(e.Me)
	body, err := decodePlantedBody(e.Body)
	if err != nil {
		return program.Answer{}, err
	}
	switch e.Type {
	case "start":
		p.start(e)
	case "leave":
		p.leave()
	case "message":
		p.handleMessage(int(*e.From), body)
	case "timer":
		p.handleTimer(body)
	}
	if p.evidence != nil {
		err = p.evidence.record(e, p.actions)
	}
	return program.Answer{Actions: p.actions}, err
}

func (p *plantedMember) start(e program.Event) {
	p.rng = rand.New(rand.NewPCG(uint64(e.Seed), 0))
	for _, id := range e.Members {
		p.known = append(p.known, int(id))
		p.peers[id].plantedUpdate = plantedUpdate{member: int(id), state: peerAlive}
	}
	p.setTimer(p.rng.Float64(), plantedBody{kind: tickTimer})
	p.setTimer(plantedSyncInterval*p.rng.Float64(), plantedBody{kind: syncTimer})
	if e.Join != nil {
		p.contact, p.joining = int(*e.Join), true
		p.setTimer(0, plantedBody{kind: joinTimer})
	}
}

func (p *plantedMember) leave() {
	if p.bug == "silent-leave" {
		return
	}
	p.peers[p.me].state, p.peers[p.me].sendsLeft = peerFaulty, plantedRetransmits
	for _, id := range p.pickListed(plantedGoodbyes, p.me) {
		p.sendWithGossip(id, plantedBody{kind: goodbyeMessage})
	}
}

func (p *plantedMember) handleMessage(from int, b plantedBody) {
	if b.kind == pullMessage || p.bug == "join-stops-early" {
		p.joining = false
	}
	isList := b.kind == pushMessage || b.kind == pullMessage
	for _, u := range b.updates {
		if u.member == p.me && u.state == peerFaulty && p.bug == "death-unrefuted" {
			continue
		}
		if isList && u.state == peerFaulty && p.isListed(u.member) && p.bug != "sync-kills" {
			u.state = peerSuspect // the sender may have been cut off from this member, so let the member refute
		}
		p.applyUpdate(u)
	}
	switch b.kind {
	case pushMessage:
		p.sendList(from, pullMessage)
	case goodbyeMessage:
		p.peers[from].saidGoodbye = true
	case pingMessage:
		b.kind = ackMessage
		p.sendWithGossip(from, b)
	case pingReqMessage:
		b.kind = pingMessage
		p.sendWithGossip(b.target, b)
	case ackMessage:
		if b.origin == p.me {
			delete(p.probes, b.sequence)
		} else {
			p.sendWithGossip(b.origin, b)
		}
	}
}

func (p *plantedMember) handleTimer(b plantedBody) {
	target, unanswered := p.probes[b.sequence]
	switch {
	case b.kind == tickTimer:
		p.startProbe()
		if p.bug == "extra-probes" {
			p.startProbe()
			p.startProbe()
		}
		p.setTimer(1, b)
	case b.kind == helpersTimer && unanswered:
		if p.bug == "early-suspicion" {
			p.suspectMember(target)
		}
		for _, id := range p.pickListed(plantedHelpers, target) {
			p.sendWithGossip(id, plantedBody{kind: pingReqMessage, origin: p.me, sequence: b.sequence, target: target})
			if p.bug == "indirect-never-fails" {
				delete(p.probes, b.sequence)
			}
		}
	case b.kind == giveUpTimer && unanswered:
		delete(p.probes, b.sequence)
		p.suspectMember(target)
	case b.kind == verdictTimer:
		verdict := b.updates[0]
		if p.bug == "stale-timer" {
			verdict.incarnation = p.peers[verdict.member].incarnation
		}
		p.applyUpdate(verdict)
	case b.kind == joinTimer && p.joining:
		p.sendList(p.contact, pushMessage)
		if p.bug != "join-once" {
			p.setTimer(1, b)
		}
	case b.kind == syncTimer:
		for _, id := range p.pickListed(1, p.me) {
			p.sendList(id, pushMessage)
		}
		if dead := p.pickOthers(1, p.isListed); len(dead) > 0 && p.bug != "no-reconnect" {
			p.sendList(dead[0], pushMessage)
		}
		p.setTimer(plantedSyncInterval, b)
	}
}

func (p *plantedMember) startProbe() {
	p.targets = slices.DeleteFunc(p.targets, func(id int) bool { return !p.isListed(id) })
	if len(p.targets) == 0 {
		p.targets = p.pickListed(MaxMembers, p.me)
	}
	if len(p.targets) == 0 {
		return
	}
	p.sequence++
	p.probes[p.sequence], p.targets = p.targets[0], p.targets[1:]
	p.sendWithGossip(p.probes[p.sequence], plantedBody{kind: pingMessage, origin: p.me, sequence: p.sequence})
	p.setTimer(0.5, plantedBody{kind: helpersTimer, sequence: p.sequence})
	p.setTimer(1, plantedBody{kind: giveUpTimer, sequence: p.sequence})
}

func (p *plantedMember) suspectMember(id int) {
	p.applyUpdate(plantedUpdate{id, peerSuspect, p.peers[id].incarnation, 1 << p.me})
}

// isNews reports whether an update overrides what this member believes.
func (p *plantedMember) isNews(u plantedUpdate) bool {
	old := p.peers[u.member]
	same, removed := u.incarnation == old.incarnation, old.state == peerFaulty && u.member != p.me
	switch {
	case p.bug == "left-forever" && removed && old.saidGoodbye:
		return false
	case p.bug == "alive-clears-suspicion" && same && old.state == peerSuspect && u.state == peerAlive,
		p.bug == "alive-revives" && removed && u.state == peerAlive,
		p.bug == "suspect-revives" && removed && u.state == peerSuspect,
		p.bug == "leave-refuted" && same && u.member == p.me && u.state == peerFaulty:
		return true
	}
	return u.incarnation > old.incarnation || same && u.state > old.state
}

func (p *plantedMember) applyUpdate(u plantedUpdate) {
	peer := &p.peers[u.member]
	if p.isNews(u) {
		switch {
		case u.member == p.me && peer.state == peerFaulty && p.bug != "leave-refuted":
			u.state = peerFaulty // a leaving member must not refute
		case u.member == p.me && p.bug == "low-refutation":
			u.state, u.incarnation = peerAlive, peer.incarnation+1
		case u.member == p.me:
			u.state, u.incarnation = peerAlive, u.incarnation+1
		case peer.state == peerUnknown:
			p.known = append(p.known, u.member)
		}
		peer.plantedUpdate, peer.accusers, peer.changedAt = u, 0, p.now
		p.queueGossip(peer)
		p.actions = append(p.actions, program.Action{Say: peerStateNames[u.state], About: new(uint32(u.member))})
		if u.state == peerSuspect && u.accusers == 0 {
			p.scheduleVerdict(peer, 0)
		}
	}
	if u.state != peerSuspect || peer.state != peerSuspect || u.incarnation != peer.incarnation {
		return
	}
	for id := range MaxMembers {
		isNew, confirmations := (u.accusers&^peer.accusers)>>id&1 == 1, bits.OnesCount(uint(peer.accusers))
		if isNew && confirmations < len(plantedTimeouts) {
			peer.accusers |= 1 << id
			p.queueGossip(peer)
			p.scheduleVerdict(peer, confirmations)
		}
	}
}

func (p *plantedMember) scheduleVerdict(peer *plantedPeer, confirmations int) {
	verdict := plantedUpdate{member: peer.member, state: peerFaulty, incarnation: peer.incarnation}
	remaining := max(0, peer.changedAt+plantedTimeouts[confirmations]-p.now)
	p.setTimer(remaining, plantedBody{kind: verdictTimer, updates: []plantedUpdate{verdict}})
}

func (p *plantedMember) queueGossip(peer *plantedPeer) {
	switch {
	case p.bug == "refutation-not-gossiped" && peer.member == p.me, p.bug == "death-not-gossiped" && peer.state == peerFaulty:
		peer.sendsLeft = 0
	case p.bug == "limit-per-peer":
		peer.sendsLeft = plantedRetransmits * (len(p.known) - 1)
	default:
		peer.sendsLeft = plantedRetransmits
	}
}

func (p *plantedMember) isListed(id int) bool {
	return p.peers[id].state == peerAlive || p.peers[id].state == peerSuspect
}

func (p *plantedMember) pickListed(count, except int) []int {
	return p.pickOthers(count, func(id int) bool { return id == except || !p.isListed(id) })
}

func (p *plantedMember) pickOthers(count int, skip func(int) bool) []int {
	ids := slices.DeleteFunc(slices.Clone(p.known), func(id int) bool { return id == p.me || skip(id) })
	p.rng.Shuffle(len(ids), func(i, j int) { ids[i], ids[j] = ids[j], ids[i] })
	return ids[:min(count, len(ids))]
}

func (p *plantedMember) sendList(to, kind int) {
	b := plantedBody{kind: kind}
	for _, id := range p.known {
		b.updates = append(b.updates, plantedUpdate{member: id, state: p.peers[id].state, incarnation: p.peers[id].incarnation})
	}
	p.send(to, b, 24+14*len(b.updates))
}

func (p *plantedMember) sendWithGossip(to int, b plantedBody) {
	pending := slices.DeleteFunc(slices.Clone(p.known), func(id int) bool { return p.peers[id].sendsLeft == 0 })
	slices.SortStableFunc(pending, func(x, y int) int { return p.peers[y].sendsLeft - p.peers[x].sendsLeft })
	b.updates = nil
	for _, id := range pending[:min(plantedMaxUpdates, len(pending))] {
		if p.bug != "endless-death-gossip" || p.isListed(id) {
			p.peers[id].sendsLeft--
		}
		b.updates = append(b.updates, p.peers[id].plantedUpdate)
	}
	p.send(to, b, 151+18*len(b.updates))
}

// send pads the message to size, which is about what the Python solution's JSON takes.
func (p *plantedMember) send(to int, b plantedBody, size int) {
	p.actions = append(p.actions, program.Action{Send: new(uint32(to)), Body: b.encode(size)})
}

func (p *plantedMember) setTimer(delay float64, b plantedBody) {
	p.actions = append(p.actions, program.Action{After: &delay, Body: b.encode(0)})
}
