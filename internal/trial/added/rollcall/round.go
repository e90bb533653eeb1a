package rollcall

import (
	"slices"
	"time"

	"github.com/swimlab/swimlab/swim"
)

const (
	firstBatch = 4 // members
	maxBackoff = 6 // protocol periods
)

// round is one attempt to collect the votes that an inquiry still lacks.
type round struct {
	*inquiry
	started     time.Duration
	nacksBefore int
	unasked     []swim.ID
}

// startRound polls the members about the newest inquiry. Running one round at a time limits an isolated member's traffic.
func (p *prober) startRound() {
	if len(p.voting) == 0 {
		p.current = nil
		return
	}
	q := p.voting[len(p.voting)-1]
	p.current = q
	voters := slices.DeleteFunc(p.listOthers(), func(id swim.ID) bool { return id == q.death.Member || q.nacks[id] })
	p.env.Rand().Shuffle(len(voters), func(i, j int) { voters[i], voters[j] = voters[j], voters[i] })
	p.env.PingTCP(q.death.Member)
	p.askBatch(&round{inquiry: q, started: p.env.Now(), nacksBefore: len(q.nacks), unasked: voters}, firstBatch)
}

// askBatch asks some voters to ping the target. If it is alive, an ack usually arrives before most have been asked.
func (p *prober) askBatch(r *round, size int) {
	p.send(r.death.Member, swim.Ping, r.inquiry)
	size = min(size, len(r.unasked))
	for _, id := range r.unasked[:size] {
		p.send(id, swim.PingReq, r.inquiry)
	}
	if r.unasked = r.unasked[size:]; len(r.unasked) > 0 {
		p.stopRound = p.env.AfterFunc(p.timeout/20, func() { p.askBatch(r, 2*size) })
	} else { // a voter sends its nack within the ping timeout
		p.stopRound = p.env.AfterFunc(p.timeout*6/5, func() { p.retryRound(r) })
	}
}

// retryRound follows a round that brought neither an ack nor a majority.
func (p *prober) retryRound(r *round) {
	if len(r.nacks) <= r.nacksBefore || p.backoff > 0 {
		p.backoff = min(2*p.backoff+p.period, maxBackoff*p.period)
	}
	p.stopRound = p.env.AfterFunc(p.backoff, p.startRound)

	now, since := p.env.Now(), p.voting[0].began
	stalled := now-r.started >= 2*p.period // the answers may be waiting unread
	if !stalled && now-since >= time.Duration(p.Hold+p.HoldPerMember*p.env.GroupSize())*p.period {
		p.removeSilent(since)
	}
}

// removeSilent removes the members that haven't been heard from since a time, without telling anyone.
func (p *prober) removeSilent(since time.Duration) {
	for _, id := range p.listOthers() {
		if p.lastHeard[id] <= since {
			death := swim.Update{Member: id, Incarnation: p.env.Lookup(id).Incarnation, State: swim.Faulty}
			p.env.Apply(swim.Change{Update: death, NoGossip: true})
		}
	}
	// Start over, or a target that crashed after it was last heard would never count as silent.
	for _, q := range p.voting {
		q.began = p.env.Now()
		clear(q.nacks)
	}
}

// send sends an inquiry's ping or ping-req. It carries no updates, so that a vote doesn't use up their transmissions.
func (p *prober) send(to swim.ID, kind swim.Kind, q *inquiry) {
	if p.isListed(to) {
		m := swim.Message{Kind: kind, Seq: q.seq, Target: q.death.Member, Nack: kind == swim.PingReq, Updates: []swim.Update{}}
		packet := swim.Packet{Peer: to, Message: m}
		if kind == swim.PingReq {
			packet.Payload = p.doubts.voteMark()
		}
		p.env.Send(packet)
	}
}
