// Package patience implements Patience, a [swim.Layer] that keeps a stalled member in the cluster
// while still detecting crashes. It is swimlab's own extension, not part of the Lifeguard paper,
// and is designed to run together with package witness:
//
//	cfg.Witnesses = witness.Recommended
//	cfg.Layers = []live.Layer{{Name: patience.Name, New: patience.Default().NewLayer}}
//
// When a UDP ping goes unanswered, the member retries over TCP. If the peer's process is stalled,
// its kernel still accepts the connection. If the process has crashed, the kernel refuses it, and
// if the machine is down, nothing answers. When the connection is accepted, Patience therefore
// waits for the ack instead of suspecting the peer. It also notifies the other members, whose
// applications see the [Stalled] mark on that peer.
//
// Patience requires TCP pings. Run it on every member, because it never delays gossip that says a
// peer is dead. It doesn't help when a whole machine freezes or the accept queue fills up.
//
// If a proxy accepts connections for dead members and keeps them open, every crash takes over a
// minute to detect with the default settings. A proxy that closes the connection when its backend
// refuses adds no delay.
//
// # Bounds on detection time
//
// These bounds hold for any member that isn't stalled itself. B is the longest that a suspicion can
// last without Patience.
//
//   - A crashed process or machine is declared dead at most B + [Config].Silence after it is
//     suspected. If it was already suspected while it still accepted connections, that time starts
//     two protocol periods after the crash.
//   - A hung process is declared dead at most [Config].For + 2B + [Config].Silence after it fails a
//     probe or is suspected. The same applies to a crashed process behind a proxy that accepts
//     connections. The typical time is For plus the timeout of a suspicion that other members
//     confirm.
//   - These times restart only when the peer itself sends an ack or increments its incarnation. An
//     ack relayed by an indirect prober doesn't restart them.
//
// A member keeps two connections open to each stalled peer, and closes any others within the usual
// TCP timeout. Because it tracks at most 128 connections, it can wait for about 50 peers at a time.
// Patience doesn't protect further peers.
//
// # Rejected alternatives
//
//   - Witnesses alone can't protect a stalled process, because it really is unresponsive.
//   - A one-minute suspicion timeout delays the detection of every crash. We use it as the baseline.
//   - If "connection refused" declared a member dead, a firewall rule or a quick restart would be
//     enough to remove it.
//   - If dead updates from other members were delayed, membership lists would disagree for a minute.
//   - If a forwarded ack extended the wait, one misbehaving indirect prober could keep a dead member
//     in the cluster forever.
//   - Existing applications and memberlist wouldn't recognize a new member state.
package patience

import (
	"errors"
	"fmt"
	"time"

	"github.com/swimlab/swimlab/swim"
)

const (
	// Name is the name under which to register the layer. All members of a cluster must use the
	// same name.
	Name = "patience"
	// Stalled is the mark that Patience sets on a peer that accepts TCP connections but doesn't
	// answer pings. Applications read it from live.Peer.Marks.
	Stalled = "stalled"
)

// Config holds the settings for Patience. Start from [Default]. The struct tags give each setting's
// key in an experiment definition.
type Config struct {
	// For is how long to wait for an ack from a peer that accepts TCP connections before normal
	// failure detection resumes. It must be positive and at most one hour.
	For time.Duration `key:"for"`
	// Silence is how long connection attempts must keep failing before a peer is declared dead. It
	// prevents a lost TCP handshake from being mistaken for a crash. It must be between 0 and For.
	Silence time.Duration `key:"silence"`
}

// Default returns the settings that swimlab's experiments evaluate: For is one minute and Silence
// is 4 seconds. That tolerates two lost handshakes, because TCP retries after 1 and 3 seconds.
func Default() Config { return Config{For: time.Minute, Silence: 4 * time.Second} }

// NewLayer creates the layer for one member. Pass c.NewLayer wherever a [swim.NewLayer] is
// expected. It returns an error if a setting is out of range, or if the member doesn't have TCP
// pings (StreamFallback) enabled.
func (c Config) NewLayer(env *swim.Env) (swim.Layer, error) {
	switch {
	case c.For <= 0 || c.For > time.Hour:
		return swim.Layer{}, fmt.Errorf("for: %v is not valid; expected more than 0s and at most 1h", c.For)
	case c.Silence < 0 || c.Silence > c.For:
		return swim.Layer{}, fmt.Errorf(`silence: %v is not valid; expected 0s to %v, the value of the "for" setting`, c.Silence, c.For)
	case !env.Config().StreamFallback:
		return swim.Layer{}, errors.New("patience needs TCP pings; enable StreamFallback (system.stream_fallback in an experiment definition)")
	}
	p := &patient{Config: c, env: env, period: env.Config().ProtocolPeriod, peers: map[swim.ID]*peer{}, stalls: newStalls(env)}
	return swim.Layer{
		Send: p.stalls.repeatNotice, Receive: p.receive, Apply: p.apply, Timeout: p.timeout, Event: p.event, ConnState: p.connState,
		MaxPayload: noticeBytes,
	}, nil
}

// patient is the layer of one member.
type patient struct {
	Config
	env    *swim.Env
	period time.Duration
	peers  map[swim.ID]*peer
	stalls *stalls
}

// peer is what TCP pings have shown of a member since it last proved that it runs.
type peer struct {
	dialed time.Duration   // the latest TCP ping
	open   bool            // a connection was accepted since then, and not all have been closed
	conns  map[uint32]conn // those that have not ended, by the number of their ping
	// failingSince is when the first of the pings was dialed that have found no open connection since.
	failingSince time.Duration
	phase        phase
	spared       bool // an accusation was dropped, and has to be made up for when the wait ends
	judging      bool // a verdict waits for Silence
}

// conn is the connection of one TCP ping.
type conn struct {
	established bool
	waits       bool // it stays open until the patience ends
}

const (
	// waitingConns is how many connections wait for one peer's ack. The second is a spare, in case the first breaks.
	waitingConns = 2
	// briefPeriods is for how many protocol periods a further connection lasts at most. It only has to show that the
	// kernel still accepts. Each period may open one, so this also bounds their number.
	briefPeriods = 16
)

// countConns counts the established connections, and those among them that wait.
func (x *peer) countConns() (established, waiting int) {
	for _, c := range x.conns {
		if c.established {
			established++
			if c.waits {
				waiting++
			}
		}
	}
	return established, waiting
}

// needsWaitingConn says whether the next connection should stay open until the patience ends.
func (x *peer) needsWaitingConn() bool {
	_, waiting := x.countConns()
	return waiting < waitingConns
}

// phase is how far patience with a peer has gone. It only advances.
type phase uint8

const (
	unaccepted phase = iota // no connection has been accepted
	waiting                 // one has, less than For ago
	exhausted
)

func (x *peer) isStalled() bool { return x.open && x.phase == waiting }

// timeout keeps a TCP ping open until the patience that it may begin has ended, unless enough others wait already.
func (p *patient) timeout(t swim.TimeoutKind, id swim.ID, d time.Duration) time.Duration {
	if t != swim.StreamTimeout {
		return d
	}
	if x := p.peers[id]; x == nil || x.needsWaitingConn() {
		return d + p.For
	}
	return min(d, briefPeriods*p.period)
}

func (p *patient) connState(id swim.ID, seq uint32, s swim.ConnState) {
	x := p.peers[id]
	switch {
	case s == swim.ConnDialing:
		if x = p.peerOf(id); x.open {
			x.failingSince = p.env.Now()
		}
		x.dialed, x.open = p.env.Now(), false // the machine may have died since the last one, which an open connection does not show
		x.conns[seq] = conn{waits: x.needsWaitingConn()}
	case x == nil:
	case s == swim.ConnEstablished:
		x.conns[seq], x.open = conn{established: true, waits: x.conns[seq].waits}, true
		if x.phase == unaccepted {
			x.phase = waiting
			p.waitFor(id, x)
		}
	default:
		ended := x.conns[seq]
		delete(x.conns, seq)
		if left, _ := x.countConns(); ended.established && left == 0 { // the process has crashed, or a proxy has given up
			x.open = false
			p.accuseIfSpared(id, x)
		}
	}
}

func (p *patient) peerOf(id swim.ID) *peer {
	if p.peers[id] == nil {
		p.peers[id] = &peer{failingSince: p.env.Now(), conns: map[uint32]conn{}}
	}
	return p.peers[id]
}

// waitFor ends the patience with a peer after For. If this member was stalled itself by then, it first reads what has come.
func (p *patient) waitFor(id swim.ID, x *peer) {
	giveUp := func() {
		x.phase = exhausted
		p.accuseIfSpared(id, x)
	}
	p.afterFunc(p.For, func(late bool) {
		if late {
			p.env.AfterFunc(p.period, giveUp)
		} else {
			giveUp()
		}
	})
}

// afterFunc calls f after d. It is late if this member was stalled for more than a protocol period beyond that.
func (p *patient) afterFunc(d time.Duration, f func(late bool)) {
	due := p.env.Now() + d
	p.env.AfterFunc(d, func() { f(p.env.Now() > due+p.period) })
}

func (p *patient) accuseIfSpared(id swim.ID, x *peer) {
	if p.peers[id] == x && x.spared {
		x.spared = false
		p.env.Apply(swim.Change{Update: swim.Update{Member: id, Incarnation: p.env.Lookup(id).Incarnation, State: swim.Suspect}})
	}
}

func (p *patient) apply(c swim.Change, next func(swim.Change)) {
	x := p.peers[c.Member]
	switch {
	case c.Member == p.env.ID():
		next(c)
	case !c.Local || c.State == swim.Alive || c.State == swim.Left:
		if c.Incarnation > p.env.Lookup(c.Member).Incarnation { // only the member itself raises it
			delete(p.peers, c.Member)
			p.stalls.clearBefore(c.Member, c.Incarnation)
		}
		next(c)
	case x != nil && x.isStalled() && (c.State == swim.Suspect || p.dialedRecently(x)):
		p.spare(c.Member, x) // a verdict that is dropped starts its suspicion again
	case c.State == swim.Suspect:
		next(c)
	case x == nil || !x.judging: // x is nil before the first TCP ping, as when this member was stalled itself
		p.judge(c, p.peerOf(c.Member), next)
	}
}

// dialedRecently says whether an open connection is evidence against a verdict. An old one stays open when its machine dies.
func (p *patient) dialedRecently(x *peer) bool { return p.env.Now() <= x.dialed+2*p.period }

func (p *patient) spare(id swim.ID, x *peer) {
	x.spared = true
	p.stalls.report(id)
}

// judge passes a verdict on once connections have failed for Silence, and dials once a period until then.
func (p *patient) judge(verdict swim.Change, x *peer, next func(swim.Change)) {
	if x.open {
		x.failingSince = p.env.Now()
	}
	left := x.failingSince + p.Silence - p.env.Now()
	if left <= 0 || x.phase == exhausted {
		next(verdict)
		return
	}
	x.judging = true
	p.env.PingTCP(verdict.Member)
	p.afterFunc(min(left, p.period), func(late bool) {
		x.judging = false
		switch {
		case p.peers[verdict.Member] != x, late: // it has answered, or the verdict's evidence is old
		case x.isStalled():
			p.spare(verdict.Member, x)
		default:
			p.judge(verdict, x, next)
		}
	})
}

func (p *patient) receive(packet swim.Packet, next func(swim.Packet)) {
	next(packet)
	p.stalls.hear(packet.Payload)
	if packet.Kind == swim.Ack {
		delete(p.peers, packet.Peer) // and not its Target: a helper's word would let that helper put off a verdict for good
		p.stalls.clearOnAck(packet.Peer)
		p.stalls.clearOnAck(packet.Target)
	}
}

func (p *patient) event(e swim.Event) {
	switch e.Kind {
	case swim.Joined, swim.DeclaredFaulty, swim.Departed, swim.Reaped:
		delete(p.peers, e.Member)
		p.stalls.forget(e)
	}
}
