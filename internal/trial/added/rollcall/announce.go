package rollcall

import (
	"slices"

	"github.com/swimlab/swimlab/swim"
)

const announceAttempts = 8

// declareDead applies and gossips a majority's decision, and also sends it to every member directly.
func (p *prober) declareDead(death swim.Update) {
	p.env.Apply(swim.Change{Update: death})
	seq := p.env.NextSeq()
	p.untold[seq] = p.listOthers() // includes the target, which can then refute it
	p.announce(death, seq, announceAttempts)
}

// announce puts the update on a ping to each member that hasn't acked it yet.
func (p *prober) announce(death swim.Update, seq uint32, attemptsLeft int) {
	target := p.env.Lookup(death.Member)
	if attemptsLeft == 0 || target.State == swim.Unknown || target.Incarnation > death.Incarnation {
		delete(p.untold, seq)
		return
	}
	for _, id := range p.untold[seq] {
		if id == death.Member || p.isListed(id) {
			p.env.Send(swim.Packet{Peer: id, Message: swim.Message{Kind: swim.Ping, Seq: seq, Target: id, Updates: []swim.Update{death}}})
		}
	}
	p.env.AfterFunc(p.timeout, func() { p.announce(death, seq, attemptsLeft-1) })
}

func (p *prober) noteAnnouncementAck(packet swim.Packet) {
	if ids, is := p.untold[packet.Seq]; is && packet.Kind == swim.Ack {
		p.untold[packet.Seq] = slices.DeleteFunc(ids, func(id swim.ID) bool { return id == packet.Peer })
	}
}
