// Package rollcall is an experimental failure detector that replaces SWIM's suspicion timeout with a vote.
// It is a [swim.Layer] that uses only the public API. A timeout treats silence as evidence: a short one lets an
// isolated member remove healthy ones, and a long one delays the removal of crashed members.
//
//  1. A failed probe opens an inquiry instead of gossiping a suspicion. The prober pings the target for a grace
//     period, and then asks all members to ping it, in batches that double in size.
//  2. One ack closes the inquiry. If a majority of the membership list fails to reach the target, it is declared dead.
//  3. The prober announces that to every member directly, because gossip misses some members under packet loss.
//  4. Without a majority, the prober can't tell a partition from a mass crash. After a hold time, it removes the
//     members that have stayed silent from its own list, and doesn't gossip that.
//
// A vote takes about half a second, which is too little on a congested network, where a running member loses the vote,
// returns, and loses it again. With [Config].Caution, the layer falls back on Lifeguard's suspicion when a member may
// only be slow to reach, and votes when that times out.
//
// Votes are Lifeguard's nacks, so without LHA-Probe every removal waits for the hold time. The layer isn't meant
// for production: a prober's work grows with the cluster, and votes are neither authenticated nor safe behind NAT.
//
// The roll call isn't consensus. Each prober counts a majority of its own list, so a long partition still splits the
// cluster. Redis Cluster and Galera also decide by majority, and Galera falls back on a longer timeout. Both monitor
// all pairs of members continuously, whereas the roll call collects votes only after a failed probe.
//
// # Rejected alternatives
//
//   - A constant hold time would have to be fitted to the benchmark's faults, and would apply even to a cluster of three.
//   - If a majority were always required, the survivors of a mass crash would never remove anyone.
//   - The package isn't public, because the layer has run only in the simulator and on one machine.
package rollcall

import (
	"fmt"
	"slices"
	"time"

	"github.com/swimlab/swimlab/swim"
)

// Name is the layer's name in experiment definitions.
const Name = "rollcall"

// Config has the layer's settings, all in protocol periods. The tags are their keys in an experiment definition.
type Config struct {
	// Grace is the time from a failed probe to the vote. A member that stalls for less than this isn't removed.
	Grace int `key:"grace"`
	// The hold time in a cluster of n members is Hold + n × HoldPerMember.
	Hold          int `key:"hold"`
	HoldPerMember int `key:"hold_per_member"`
	// Caution is how long a member that proved to be alive after all is suspected before it is voted on again.
	// Above 0, members that fall silent together are suspected first too.
	Caution int `key:"caution"`
}

// Default holds for 2n periods, which is SWIM's bound on the time that one member needs to probe all others.
func Default() Config { return Config{HoldPerMember: 2} }

const maxPeriods = 10_000

// NewLayer is the [swim.NewLayer] with these settings.
func (c Config) NewLayer(env *swim.Env) (swim.Layer, error) {
	switch {
	case min(c.Grace, c.Hold, c.HoldPerMember) < 0 || max(c.Grace, c.Hold, c.HoldPerMember) > maxPeriods:
		return swim.Layer{}, fmt.Errorf("grace, hold and hold_per_member are %d, %d and %d; expected 0 to %d protocol periods for each",
			c.Grace, c.Hold, c.HoldPerMember, maxPeriods)
	case c.Caution < 0 || c.Caution > maxPeriods:
		return swim.Layer{}, fmt.Errorf("caution is %d; expected 0 to %d protocol periods", c.Caution, maxPeriods)
	case c.Hold+c.HoldPerMember == 0:
		return swim.Layer{}, fmt.Errorf("the hold time is 0; set hold or hold_per_member to between 1 and %d protocol periods", maxPeriods)
	}
	p := &prober{
		Config: c, env: env, period: env.Config().ProtocolPeriod, timeout: env.Config().PingTimeout,
		open: map[swim.ID]*inquiry{}, lastHeard: map[swim.ID]time.Duration{}, untold: map[uint32][]swim.ID{},
	}
	if c.Caution > 0 {
		p.doubts = newDoubts(env, c.Caution)
	}
	return swim.Layer{Apply: p.apply, Receive: p.receive, Event: p.event, MaxPayload: len(p.doubts.voteMark())}, nil
}

// prober is the layer of one member.
type prober struct {
	Config
	env             *swim.Env
	period, timeout time.Duration

	open      map[swim.ID]*inquiry      // by target
	lastHeard map[swim.ID]time.Duration // only updated while an inquiry is open
	untold    map[uint32][]swim.ID      // who hasn't acked an announcement, by its sequence number
	doubts    *doubts                   // nil without Caution

	voting    []*inquiry    // the open inquiries whose grace period is over, oldest first
	current   *inquiry      // the subject of the latest round, or nil if no round is running or scheduled
	backoff   time.Duration // the pause before the next round
	stopRound func()        // cancels the next step of the round
}

// inquiry is the question of whether one incarnation of a member is dead.
type inquiry struct {
	death swim.Update // what to announce if it is
	seq   uint32
	began time.Duration
	nacks map[swim.ID]bool
	final bool // a suspicion of the member has already timed out
}

// apply turns this member's own suspicions and timeouts into inquiries, and passes everything else on.
func (p *prober) apply(c swim.Change, next func(swim.Change)) {
	if q := p.open[c.Member]; q != nil && c.Incarnation > q.death.Incarnation {
		p.closeInquiry(c.Member)
	}
	accuses := c.Local && c.Member != p.env.ID() && (c.State == swim.Suspect || c.State == swim.Faulty)
	if !accuses || c.State == swim.Suspect && p.doubts.isShaky(c.Member) {
		next(c)
		return
	}
	if p.open[c.Member] == nil {
		death := swim.Update{Member: c.Member, Incarnation: c.Incarnation, State: swim.Faulty, From: p.env.ID()}
		p.open[c.Member] = &inquiry{death: death, seq: p.env.NextSeq(), began: p.env.Now(), nacks: map[swim.ID]bool{}}
		p.pingDuringGrace(p.open[c.Member], p.Grace)
	}
	p.open[c.Member].final = p.open[c.Member].final || c.State == swim.Faulty
}

func (p *prober) pingDuringGrace(q *inquiry, periodsLeft int) {
	switch {
	case p.open[q.death.Member] != q: // closed in the meantime
	case periodsLeft > 0:
		p.send(q.death.Member, swim.Ping, q)
		p.env.AfterFunc(p.period, func() { p.pingDuringGrace(q, periodsLeft-1) })
	default:
		p.voting = append(p.voting, q)
		if p.current == nil {
			p.startRound()
		}
	}
}

func (p *prober) receive(packet swim.Packet, next func(swim.Packet)) {
	next(packet)
	p.noteAnnouncementAck(packet)
	p.doubts.notePacket(packet)
	if len(p.open) == 0 {
		return
	}
	p.lastHeard[packet.Peer] = p.env.Now()
	switch q := p.open[packet.Target]; {
	case packet.Kind == swim.Ack:
		p.lastHeard[packet.Target] = p.env.Now()
		p.closeInquiry(packet.Target)
	case packet.Kind == swim.Nack && q != nil && packet.Seq == q.seq && p.isListed(packet.Peer):
		q.nacks[packet.Peer] = true
		if votes := len(q.nacks) + 1; 2*votes > p.env.GroupSize() { // the prober votes too
			p.actOnMajority(q)
			p.closeInquiry(packet.Target)
		}
	}
}

// actOnMajority declares a member dead, or only suspects it if it may be one of several behind a slow link.
func (p *prober) actOnMajority(q *inquiry) {
	if q.final || !p.doubts.isAnotherSilent(q.death.Member) {
		p.declareDead(q.death)
		return
	}
	suspicion := q.death
	suspicion.State = swim.Suspect
	p.env.Apply(swim.Change{Update: suspicion})
}

func (p *prober) event(e swim.Event) {
	p.doubts.noteEvent(e)
	if e.Kind != swim.DeclaredFaulty && e.Kind != swim.Departed && e.Kind != swim.Reaped {
		return
	}
	p.closeInquiry(e.Member)
	delete(p.lastHeard, e.Member)
	for _, q := range p.voting {
		delete(q.nacks, e.Member) // only listed members count toward a majority
	}
}

func (p *prober) closeInquiry(target swim.ID) {
	q := p.open[target]
	if q == nil {
		return
	}
	delete(p.open, target)
	p.voting = slices.DeleteFunc(p.voting, func(other *inquiry) bool { return other == q })
	if q == p.current {
		p.stopRound()
		p.backoff, p.stopRound = 0, p.env.AfterFunc(time.Millisecond, p.startRound)
	}
}

func (p *prober) isListed(id swim.ID) bool {
	return id != swim.Nobody && p.env.Lookup(id).State.InGroup()
}

// listOthers returns the membership list without this member.
func (p *prober) listOthers() (ids []swim.ID) {
	p.env.Each(func(id swim.ID, e swim.Entry) {
		if e.State.InGroup() {
			ids = append(ids, id)
		}
	})
	return ids
}
