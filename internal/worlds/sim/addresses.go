package sim

import (
	"slices"
	"time"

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
	held    map[uint32]address // the address that each member has for it
}

func (c *Cluster) moveToNewAddress(id uint32) {
	if c.moved == nil {
		c.moved, c.addresses = map[uint32]*move{}, map[uint32][]address{}
	}
	if c.moved[id] == nil {
		c.moved[id] = &move{held: map[uint32]address{}}
	}
	moved := c.moved[id]
	moved.at = c.now
	moved.address++
	moved.held[id] = moved.address
}

const toFormerAddress = "sent to its former address"

// outdated says whether a message was on its way when its receiver moved, or answers one that was.
func (c *Cluster) outdated(s *slot, to uint32) bool {
	moved := c.moved[to]
	return moved != nil && s.asked < moved.at
}

// misses says whether a message goes to an address at which its receiver is no longer.
func (c *Cluster) misses(s *slot, to uint32) bool {
	moved := c.moved[to]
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
		if moved := c.moved[uint32(u.Member)]; moved != nil {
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

// readAddresses has a reader accept the new addresses in a message, and replaces the message's updates with those whose
// address it doesn't reject.
//
// If the sender asks for the reader's list and claims its own name, that claim is returned for [Cluster.acceptClaim].
// memberlist answers before it merges, so the sender must find the record of its old process in the answer, and refute it.
func (c *Cluster) readAddresses(reader, slot uint32) (postponed *nameClaim) {
	if c.moved == nil {
		return nil
	}
	s, named := &c.slots[slot], c.addresses[slot]
	asksForList := s.message.Kind == swim.Join || s.message.Kind == swim.PushPull
	var accepted []swim.Update
	for i, u := range s.message.Updates {
		claim := nameClaim{update: u}
		if i < len(named) { // A message from before the first move has no notes.
			claim.address = named[i]
		}
		switch moved := c.moved[uint32(u.Member)]; {
		case moved == nil || u.State != swim.Alive || uint32(u.Member) == reader || claim.address == moved.held[reader]:
		case !c.isFree(reader, claim):
			continue
		case asksForList && uint32(u.Member) == s.from && c.isOutranked(reader, u):
			postponed = &nameClaim{u, claim.address}
		default:
			c.takeAddress(reader, claim)
		}
		accepted = append(accepted, u)
	}
	s.message.Updates = accepted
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
		return c.now-c.faultySince[[2]uint32{reader, subject}] >= c.systemOf(reader).ReclaimTime()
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
		c.node(swim.ID(reader)).Reap(claim.update.Member)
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
