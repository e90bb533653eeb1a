package swim

import (
	"math"
	"slices"
	"time"
)

// This file passes packets and updates through a node's layers, and tells them how TCP pings go.

// maxFollowed is how many TCP pings layers can follow at a time. Each holds a socket.
const maxFollowed = 128

// isPacket says whether layers see messages of this kind. The others are lists.
func (k Kind) isPacket() bool {
	return k == Ping || k == PingReq || k == Ack || k == Nack || k == Gossip
}

// sendFromProtocol starts a message of the protocol's on its way through the layers.
func (s *stack) sendFromProtocol(send Send) {
	switch {
	case s.crashed:
	case !send.Message.Kind.isPacket():
		s.leaving = append(s.leaving, send)
	default:
		if send.Message.Kind == Ping && s.host.Simulated {
			s.keepRelay(send.Message.Seq)
		}
		s.send(s.envs, Packet{Peer: send.To, Message: send.Message}, "")
	}
}

// takeWaitingUpdates takes the updates from the gossip queue that the protocol would put on a packet.
func (s *stack) takeWaitingUpdates(p Packet) []Update {
	out := s.host.Output
	s.node.send(p.Peer, p.Message, out)
	last := len(out.Sends) - 1
	updates := slices.Clone(out.Sends[last].Message.Updates)
	out.Sends = out.Sends[:last]
	return updates
}

// send passes a packet through some layers, and then to the shell.
func (s *stack) send(envs []*Env, p Packet, payloads string) {
	at := slices.IndexFunc(envs, func(e *Env) bool { return e.layer.Send != nil && !e.removed })
	if at < 0 {
		s.leave(p, payloads)
		return
	}
	e, rest, reaps := envs[at], envs[at+1:], s.reaps
	given := p
	p.Updates = slices.Clone(p.Updates) // the Output's memory is reused, and the hook may keep the packet
	given.Updates = slices.Clone(p.Updates)
	own, others := e.cutPayload(payloads)
	p.Payload = own
	next := func(p Packet) {
		if s.reapedSince(reaps, given.Peer, given.Target) {
			return
		}
		p.Updates = slices.DeleteFunc(slices.Clone(p.Updates), func(u Update) bool { return s.reapedSince(reaps, u.Member, u.From) })
		e.checkPacket(p, given)
		payloads := others + e.encodePayload(p.Payload)
		e.later(reaps, []ID{given.Peer, given.Target}, func() {
			if p.Kind == given.Kind && slices.Equal(p.Updates, given.Updates) {
				s.send(rest, p, payloads)
			} else {
				s.sendInParts(rest, p, payloads)
			}
		})
	}
	if !e.callHook(func() { e.layer.Send(p, next) }) {
		s.send(rest, given, payloads)
	}
}

// leave hands a packet that has passed all layers to the shell.
func (s *stack) leave(p Packet, payloads string) {
	if !p.Stream {
		p.attachment = s.attachPayloads(payloads, p.Updates)
		s.leaving = append(s.leaving, Send{p.Peer, p.Message})
		return
	}
	p.Updates, p.attachment = nil, nil
	followed := p.Kind == Ping && s.followPing(&p)
	s.leaving = append(s.leaving, Send{p.Peer, p.Message})
	if followed {
		s.tellConnState(p.Peer, p.Seq, ConnDialing)
	}
}

// followPing has the shell report the connection of a TCP ping if a layer cares, and says whether one does.
func (s *stack) followPing(p *Packet) bool {
	keepOpen := s.timeout(StreamTimeout, p.Peer, s.host.StreamTimeout)
	hasHook := slices.ContainsFunc(s.envs, func(e *Env) bool { return e.layer.ConnState != nil })
	if keepOpen == s.host.StreamTimeout && !hasHook && !s.followsAll {
		return false
	}
	if s.following >= maxFollowed { // a layer that tried again at once on failure would never return
		peer, seq := p.Peer, p.Seq
		s.setTimer(s.node.cfg.PingTimeout, func() { s.tellConnState(peer, seq, ConnFailed) })
		return true
	}
	s.following++
	p.attachment = &attachment{KeepOpen: keepOpen}
	return true
}

func (s *stack) SetConnState(peer ID, seq uint32, state ConnState) {
	if state != ConnEstablished {
		s.following--
	}
	s.node.skipIdleRounds(s.host.Now())
	s.tellConnState(peer, seq, state)
}

func (s *stack) tellConnState(peer ID, seq uint32, state ConnState) {
	for _, e := range s.envs {
		if e.layer.ConnState != nil && peer != Nobody && !s.ended() {
			e.callHook(func() { e.layer.ConnState(peer, seq, state) })
		}
	}
}

func (s *stack) Handle(from ID, m *Message) {
	if !m.Kind.isPacket() || !slices.ContainsFunc(s.envs, func(e *Env) bool { return e.layer.Receive != nil }) {
		s.node.Handle(s.host.Now(), from, m, s.host.Output)
		return
	}
	updates, attached := slices.Clone(m.Updates), m.attachment
	s.Receive(Packet{Peer: from, Message: *m}, attached.OnMessage(), func(p Packet) {
		p.Updates, p.attachment = updates, attached
		s.node.Handle(s.host.Now(), p.Peer, &p.Message, s.host.Output)
	})
}

func (s *stack) Receive(p Packet, payloads string, deliver func(Packet)) {
	if s.ended() || s.node.lifecycle == idle {
		return
	}
	s.node.skipIdleRounds(s.host.Now())
	p.Updates, p.attachment = nil, nil
	s.receive(s.envs, p, s.knownPayloads(payloads), deliver)
}

// receive passes a packet through some layers, from the last to the first, and then to deliver.
func (s *stack) receive(envs []*Env, p Packet, payloads string, deliver func(Packet)) {
	at := lastIndex(envs, func(e *Env) bool { return e.layer.Receive != nil && !e.removed })
	if at < 0 {
		p.Payload = nil
		deliver(p)
		return
	}
	e, rest, reaps, given := envs[at], envs[:at], s.reaps, p
	own, others := e.cutPayload(payloads)
	p.Payload = own
	next := func(p Packet) {
		if s.reapedSince(reaps, given.Peer, given.Target) {
			return
		}
		if len(p.Updates) > 0 {
			panic(e.errorf("adds updates to a packet that it has received; use Env.Apply instead"))
		}
		e.checkPacket(p, given)
		e.later(reaps, []ID{given.Peer, given.Target}, func() { s.receive(rest, p, others, deliver) })
	}
	if !e.callHook(func() { e.layer.Receive(p, next) }) {
		s.receive(rest, given, others, deliver)
	}
}

func lastIndex(envs []*Env, is func(*Env) bool) int {
	at := len(envs) - 1
	for at >= 0 && !is(envs[at]) {
		at--
	}
	return at
}

// The following functions pass updates through a node's layers, on their way into its list and its gossip queue.

// settling is a change that has passed all layers, with the payloads that they have given it.
type settling struct {
	update   Update
	noGossip bool
	payloads string
}

// isSettling says whether a change about a member has passed all layers, and is taking effect.
func (s *stack) isSettling(member ID) bool {
	return s.settling != nil && s.settling.update.Member == member
}

// takesHeard passes an update of a message through the layers if it would have an effect, and says whether it did.
func (s *stack) takesHeard(u Update, m *Message) bool {
	if s.isSettling(u.Member) || !s.node.wouldTakeEffect(u) {
		return false
	}
	kind := m.Kind
	s.Propose(u, m.attachment.OnUpdate(u), func(u Update) { s.node.learn(u, s.host.Now(), kind, s.host.Output) })
	return true
}

// wouldTakeEffect says whether learning an update may change the list, a suspicion or the member itself.
func (n *Node) wouldTakeEffect(u Update) bool {
	switch u.Member {
	case Nobody:
		return false
	case n.id:
		return n.mustRefute(u) || n.confirmsAreFinal() && u.State >= Faulty
	}
	e := n.table.Lookup(u.Member)
	if n.cfg.Precedence.Overrides(u, e) {
		return true
	}
	return u.State == Suspect && e.State == Suspect && u.Incarnation >= e.Incarnation && n.findConfirmed(u) >= 0
}

func (s *stack) Propose(u Update, payloads string, take func(Update)) {
	s.apply(s.envs, Change{Update: u}, s.knownPayloads(payloads), take)
}

// decide passes a conclusion of the protocol's through the layers.
func (s *stack) decide(u Update, noGossip bool) {
	s.apply(s.envs, Change{Update: u, Local: true, NoGossip: noGossip}, "", s.conclude)
}

// conclude applies and gossips a conclusion about another member that has passed the layers.
func (s *stack) conclude(u Update) {
	n, out := s.node, s.host.Output
	if u.Member == n.id || !n.apply(u, s.host.Now(), out) {
		return
	}
	n.broadcast(u, true, out)
	if gone := n.goneSince(u.Member); gone != nil && s.settling.noGossip {
		gone.kept = true
	}
}

// announce gossips what the member says of itself, once that has passed the layers. If they have delayed it, it must not
// take the place of a later announcement or of the goodbye in the queue.
func (s *stack) announce(u Update) {
	n := s.node
	if at := n.gossip.find(u.Member); at >= 0 && u.State == Alive {
		if queued := n.gossip.queue[at].update; queued.Incarnation > u.Incarnation || queued.State == Left {
			return
		}
	}
	n.broadcast(u, true, s.host.Output)
}

// apply passes a change through some layers, from the last to the first, and then to take.
func (s *stack) apply(envs []*Env, c Change, payloads string, take func(Update)) {
	at := lastIndex(envs, func(e *Env) bool { return e.layer.Apply != nil && !e.removed })
	if at < 0 {
		s.settle(settling{c.Update, c.NoGossip, payloads}, take)
		return
	}
	if s.settling == nil {
		s.tellEvents() // a failed probe comes before its suspicion
	}
	e, rest, reaps, given := envs[at], envs[:at], s.reaps, c
	own, others := e.cutPayload(payloads)
	c.Payload = own
	next := func(c Change) {
		if s.reapedSince(reaps, given.Member) {
			return
		}
		if s.reapedSince(reaps, c.From) {
			c.From = Nobody
		}
		if c.Update != given.Update {
			e.checkUpdate(c.Update)
		}
		payloads := others + e.encodePayload(c.Payload)
		e.later(reaps, []ID{given.Member}, func() { s.apply(rest, c, payloads, take) })
	}
	if !e.callHook(func() { e.layer.Apply(c, next) }) {
		s.apply(rest, given, payloads, take)
	}
}

// settle has a change take effect. The layers hear of its events once the node is done with it.
func (s *stack) settle(change settling, take func(Update)) {
	if s.ended() {
		return
	}
	outer := s.settling
	s.settling = &change
	take(change.update)
	s.settling = outer
	if outer == nil {
		s.tellEvents()
	}
}

// holdsBack is asked before the node gossips an update. It says whether the layers keep it out of gossip, or have yet to see it.
func (s *stack) holdsBack(u Update) bool {
	hasPassed := s.isSettling(u.Member) && s.settling.update.State == u.State && s.settling.update.Incarnation == u.Incarnation
	switch {
	case hasPassed && s.settling.noGossip:
		return true
	case hasPassed && s.settling.payloads != "" && s.spareBytes(u, s.room) >= fieldBytes+len(s.settling.payloads):
		if s.gossiped == nil {
			s.gossiped = map[ID]settling{}
		}
		s.gossiped[u.Member] = settling{update: u, payloads: s.settling.payloads}
	case !hasPassed && u.Member == s.node.id:
		passed := false
		s.apply(s.envs, Change{Update: u, Local: true}, "", func(u Update) {
			passed = true
			s.announce(u)
		})
		return passed || u.State != Left // a member stops if no goodbye is queued, so none can be passed on later
	default:
		delete(s.gossiped, u.Member)
	}
	return false
}

// expireSuspicion ends the suspicion that is due, and starts it again if a layer holds the verdict back.
func (s *stack) expireSuspicion(now time.Duration, out *Output) {
	n, x := s.node, s.node.suspicions[0]
	n.suspicionExpired(now, out)
	if n.lifecycle != stopped && n.table.Lookup(x.member).State == Suspect && n.suspicions.find(x.member) < 0 {
		n.suspicions = append(n.suspicions, x)
		n.startSuspicion(len(n.suspicions)-1, now)
	}
}

// The following functions keep what layers send within the size of a datagram, by the same rule in every shell.

// sendInParts is send for a packet whose updates a layer has chosen. Those that do not fit follow in Gossip packets.
func (s *stack) sendInParts(envs []*Env, p Packet, payloads string) {
	if p.Stream {
		s.send(envs, p, payloads)
		return
	}
	for rest := p.Updates; ; {
		fit := s.node.countFitting(p.Kind, rest)
		p.Updates, rest = rest[:fit:fit], rest[fit:]
		s.send(envs, p, payloads)
		if len(rest) == 0 {
			return
		}
		p, payloads = Packet{Peer: p.Peer, Message: Message{Kind: Gossip, Target: p.Peer}}, ""
	}
}

// countFitting is how many of the first updates a datagram has room for. A Gossip always takes one.
func (n *Node) countFitting(k Kind, updates []Update) int {
	room := n.packetBudget(k)
	for i, u := range updates {
		room.bytes -= n.size(u)
		if (i >= room.updates || room.bytes < 0) && (i > 0 || k != Gossip) {
			return i
		}
	}
	return len(updates)
}

// spareBytes is what a datagram with one update has left if it keeps so much room for payloads. That datagram is
// the roomiest which the member sends regularly. Without a Sizer there is no limit.
func (s *stack) spareBytes(u Update, room int) int {
	sizer := s.config.Sizer
	if sizer == nil {
		return math.MaxInt32
	}
	head := min(sizer.MessageBytes(Ping), sizer.MessageBytes(Ack))
	if s.config.GossipInterval > 0 {
		head = sizer.MessageBytes(Gossip)
	}
	return s.config.PacketBytes - room - head - sizer.UpdateBytes(u)
}

func (s *stack) CheckRoomToRefute() error { return s.checkRoomToRefute(s.envs, s.room) }

// checkRoomToRefute gives an error if the room for the payloads of some layers leaves none for the member's own update.
func (s *stack) checkRoomToRefute(envs []*Env, room int) error {
	if room == 0 {
		return nil
	}
	spare := s.spareBytes(Update{Member: s.node.id, Incarnation: math.MaxUint32, From: s.node.id, State: Alive}, room)
	if spare >= 0 {
		return nil
	}
	e := envs[lastIndex(envs, func(e *Env) bool { return e.layer.MaxPayload > 0 })]
	return e.errorf("has a MaxPayload of %d, which leaves no room for the member's refutation; shorten the payloads, name and tags by %d bytes in total, or raise the packet size by that much", e.layer.MaxPayload, -spare)
}
