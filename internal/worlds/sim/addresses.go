package sim

import (
	"slices"
	"time"

	"github.com/swimlab/swimlab/internal/shell"
	"github.com/swimlab/swimlab/internal/trial/scenario"
	"github.com/swimlab/swimlab/swim"
)

// A member that restarts under its name may get a new address. As in memberlist, the others write to the old address
// until they accept the new one, which they do only if the name is free: its holder is unknown, has left, or has been
// dead for long enough (state.go: aliveNode; Consul: dead_node_reclaim_time).
//
// A [swim.Update] carries no address, and its incarnation can't stand in for one, because the new process counts from
// the beginning again. So the simulator notes beside each message which address its sender had for each member in it.

// address counts how often a member had moved when it was at that address. Every member starts at address 0.
type address uint32

// move is the latest change of a member's address.
type move struct {
	at      time.Duration
	address address
	// held is the address that each member has for it. Unlike in memberlist, that outlasts the holder's own restart,
	// because forgetting it would change the results of released trials.
	held map[uint32]address
}

func (c *Cluster) moveToNewAddress(id uint32) {
	if c.moved == nil {
		c.moved, c.addresses = make([]*move, len(c.members)), map[uint32][]address{}
	}
	if c.moved[id] == nil {
		c.moved[id] = &move{held: map[uint32]address{}}
	}
	moved := c.moved[id]
	moved.at = c.now
	moved.address++
	moved.held[id] = moved.address
}

// moveOf returns a member's latest move, or nil. It runs for every update that is written or read, so it avoids a map.
func (c *Cluster) moveOf(id uint32) *move {
	if uint64(id) >= uint64(len(c.moved)) { // Nobody has moved yet, or the ID is scenario.Nobody.
		return nil
	}
	return c.moved[id]
}

const toFormerAddress = "sent to its former address"

// outdated says whether a message was on its way when its receiver moved, or answers one that was.
func (c *Cluster) outdated(s *slot, to uint32) bool {
	moved := c.moveOf(to)
	return moved != nil && s.asked < moved.at
}

// misses says whether a message goes to an address at which its receiver is no longer.
func (c *Cluster) misses(s *slot, to uint32) bool {
	moved := c.moveOf(to)
	if moved == nil {
		return false
	}
	by := s.from
	switch s.message.Kind {
	case swim.Ack, swim.Nack, swim.Welcome, swim.PushPullReply:
		return false // answers go where the question came from
	case swim.Ping:
		by = s.probe.prober // a helper pings where it was told to
	}
	return moved.held[by] != moved.address
}

// writeAddresses notes the address that each update of a new message names. It must do so now, because the sender
// may accept a new address while the message is on its way, and the message would then pass for news about the new process.
func (c *Cluster) writeAddresses(slot uint32) {
	s, named := &c.slots[slot], c.addresses[slot][:0]
	for _, u := range s.message.Updates {
		var a address
		if moved := c.moveOf(uint32(u.Member)); moved != nil {
			a = moved.held[s.from]
		}
		named = append(named, a)
	}
	c.addresses[slot] = named
}

// A nameClaim is an alive update that names a new address for a free name.
type nameClaim struct {
	update  swim.Update
	address address
}

// claimAt returns a message's update i with the address that it names.
func claimAt(m *swim.Message, named []address, i int) nameClaim {
	if i >= len(named) { // A message from before the first move has no notes.
		return nameClaim{update: m.Updates[i]}
	}
	return nameClaim{m.Updates[i], named[i]}
}

// namesOtherAddress reports whether an update calls a member alive at another address than the reader has for it.
func (c *Cluster) namesOtherAddress(reader uint32, claim nameClaim) bool {
	subject := uint32(claim.update.Member)
	moved := c.moveOf(subject)
	return moved != nil && claim.update.State == swim.Alive && subject != reader && claim.address != moved.held[reader]
}

// readAfterMove hands a message to its reader in a cluster in which a member has moved. It may replace the updates.
func (c *Cluster) readAfterMove(reader, slot uint32) {
	s, m, named := &c.slots[slot], &c.members[reader], c.addresses[slot]
	if m.swim().layers != nil && isPacket(s.message.Kind) && c.erasesTombstone(reader, &s.message, named) {
		c.readBehindLayers(reader, s, named)
		return
	}
	claim := c.readAddresses(reader, s.from, &s.message, named)
	m.node.Handle(m.time(c.now), s.from, &s.message, &c.out)
	if claim != nil {
		c.acceptClaim(reader, s, claim)
	}
}

// isPacket reports whether messages of a kind pass through the Receive hooks of layers, which lists don't.
func isPacket(k swim.Kind) bool {
	return k == swim.Ping || k == swim.PingReq || k == swim.Ack || k == swim.Nack || k == swim.Gossip
}

// erasesTombstone reports whether a message would make its reader forget a member's old process.
func (c *Cluster) erasesTombstone(reader uint32, m *swim.Message, named []address) bool {
	for i := range m.Updates {
		if claim := claimAt(m, named, i); c.namesOtherAddress(reader, claim) && c.isFree(reader, claim) && c.isOutranked(reader, claim.update) {
			return true
		}
	}
	return false
}

// readBehindLayers reads a packet's addresses only when the reader's layers pass the packet on. If a layer dropped it
// after the reader had forgotten the old process, any news about that process could revive the member.
func (c *Cluster) readBehindLayers(reader uint32, s *slot, named []address) {
	m, attached := &c.members[reader], shell.AttachmentOf(&s.message)
	updates, named := slices.Clone(s.message.Updates), slices.Clone(named) // A layer may hold the packet until its slot is reused.
	m.swim().layers.Receive(swim.Packet{Peer: swim.ID(s.from), Message: s.message}, attached.OnMessage(), func(p swim.Packet) {
		p.Updates = updates
		shell.Attach(&p.Message, attached)
		c.readAddresses(reader, uint32(p.Peer), &p.Message, named) // Only the claims in lists are postponed.
		m.swim().Node.Handle(m.time(c.now), p.Peer, &p.Message, &c.out.Output)
	})
}

// readAddresses has a reader accept the new addresses in a message, and replaces the message's updates with those whose
// address it doesn't reject. It copies the updates only if it rejects one.
//
// If the sender asks for the reader's list and claims its own name, that claim is returned for [Cluster.acceptClaim].
// memberlist answers before it merges, so the sender must find the record of its old process in the answer, and refute it.
func (c *Cluster) readAddresses(reader, from uint32, m *swim.Message, named []address) (postponed *nameClaim) {
	asksForList := m.Kind == swim.Join || m.Kind == swim.PushPull
	accepted, hasRejected := m.Updates, false
	for i, u := range m.Updates {
		switch claim := claimAt(m, named, i); {
		case !c.namesOtherAddress(reader, claim):
		case !c.isFree(reader, claim):
			if !hasRejected { // Clipping makes append copy, so the message stays whole for its other readers.
				accepted, hasRejected = slices.Clip(accepted[:i]), true
			}
			continue
		case asksForList && uint32(u.Member) == from && c.isOutranked(reader, u):
			postponed = &nameClaim{u, claim.address}
		default:
			c.takeAddress(reader, claim)
		}
		if hasRejected {
			accepted = append(accepted, u)
		}
	}
	m.Updates = accepted
	return postponed
}

// isFree reports whether a reader lets a name move to another address than the one that it has.
func (c *Cluster) isFree(reader uint32, claim nameClaim) bool {
	subject := uint32(claim.update.Member)
	switch state := c.node(swim.ID(reader)).Lookup(claim.update.Member).State; {
	case state == swim.Unknown:
		return true
	case claim.address < c.moved[subject].held[reader]: // News about an earlier process must not revive the member.
		return false
	case state == swim.Faulty:
		system, deadFor := c.systemOf(reader), c.now-c.faultySince[[2]uint32{reader, subject}]
		if system.ReapAfterPass && system.ReapAfter == 0 { // The node itself forgets the member when memberlist would.
			return system.ReclaimAfter > 0 && deadFor >= system.ReclaimAfter
		}
		return deadFor >= system.ReclaimTime()
	default:
		return state == swim.Left
	}
}

// isOutranked reports whether the reader's record of a member's old process would make it ignore an alive update.
// Under the paper's precedence, that is intended, because a removal is final.
func (c *Cluster) isOutranked(reader uint32, u swim.Update) bool {
	return c.systemOf(reader).Precedence == "deployed" && !swim.DeployedPrecedence.Overrides(u, c.node(swim.ID(reader)).Lookup(u.Member))
}

// takeAddress has a reader accept a free name's address. The reader forgets the old process if that is the only way
// for the update to take effect, so the incarnation doesn't matter (state.go: updatesNode in aliveNode).
func (c *Cluster) takeAddress(reader uint32, claim nameClaim) {
	held := c.moved[uint32(claim.update.Member)].held
	held[reader] = max(held[reader], claim.address) // A reader that has forgotten the member never goes back to an older address.
	if c.isOutranked(reader, claim.update) {
		shell.DeleteTombstone(c.node(swim.ID(reader)), claim.update.Member)
	}
}

// acceptClaim applies a claim that waited for the reader's answer. Without an answer, a layer has dropped or delayed
// the request, and the claim must not get past that layer.
func (c *Cluster) acceptClaim(reader uint32, s *slot, claim *nameClaim) {
	if !slices.ContainsFunc(c.out.Sends, func(answer swim.Send) bool {
		return answer.To == claim.update.Member && (answer.Message.Kind == swim.Welcome || answer.Message.Kind == swim.PushPullReply)
	}) {
		return
	}
	c.takeAddress(reader, *claim)
	m, news := &c.members[reader], s.message // The copy keeps the payloads of layers.
	news.Kind, news.Updates = swim.Gossip, []swim.Update{claim.update}
	m.swim().Node.Handle(m.time(c.now), claim.update.Member, &news, &c.out.Output)
}

// rememberVerdicts notes when members declared others faulty, if some will come back elsewhere.
func (c *Cluster) rememberVerdicts() {
	if !slices.ContainsFunc(c.scenario.Faults, func(f scenario.Fault) bool { return f.Restart != nil && f.Restart.NewAddress }) {
		return
	}
	c.faultySince = map[[2]uint32]time.Duration{}
	c.log.Listen(func(e *scenario.Event) {
		if e.Kind == scenario.Faulty {
			c.faultySince[[2]uint32{e.Observer, e.Subject}] = e.At
		}
	})
}
