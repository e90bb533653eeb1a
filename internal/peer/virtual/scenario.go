package virtual

import (
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"
	"time"

	"github.com/hashicorp/memberlist"

	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/scenario"
	"github.com/swimlab/swimlab/internal/worlds"
)

// plan is a trial as memberlist can run it.
type plan struct {
	*scenario.Scenario
	Peer Peer
}

// Peer is the `system.peer` section, which the simulator does not have.
type Peer struct {
	// ReceiveBuffer is how many bytes of datagrams wait in a member's socket, as
	// Linux accounts for them; 0 is any number. memberlist asks for 2 MB and gets
	// net.core.rmem_max, 212,992 unless an administrator says otherwise, which
	// the kernel doubles to have room for its bookkeeping.
	ReceiveBuffer int `key:"receive_buffer"`
	// ReadTime is how long a member takes to read one datagram.
	ReadTime time.Duration `key:"read_time"`
	// ResumeTime is how much later than a member's reader its other tasks go on when
	// it is let through again. By default all go on at that instant, and have done
	// what they can before the second datagram is read; with 10us, a backlog of up to
	// 10,000 datagrams is read first.
	ResumeTime time.Duration `key:"resume_time"`
	// RealTime has the trial take as long as it says, on all processors and at the
	// mercy of Go's scheduler, as agents do: reading and handling go on side by side.
	// It needs a machine that is otherwise idle.
	RealTime bool `key:"real_time"`
}

const receiveBuffer = 2 * 212_992

// leastReadTime is what reading a datagram takes.
func (p Peer) leastReadTime() time.Duration {
	if p.RealTime {
		return p.ReadTime
	}
	return max(p.ReadTime, instant)
}

// newScenario decodes a Spec and says what of it memberlist cannot do.
func newScenario(spec trial.Spec) (*plan, error) {
	s := &plan{Peer: Peer{ReceiveBuffer: receiveBuffer}}
	if err := trial.Decode("system.peer", spec.System["peer"], &s.Peer); err != nil {
		return nil, err
	}
	spec.System = maps.Clone(spec.System)
	delete(spec.System, "peer")
	var err error
	if s.Scenario, err = scenario.Decode(spec); err != nil {
		return nil, err
	}
	return s, s.check()
}

func (s *plan) check() error {
	if err := Limits.Check(s.Scenario); err != nil {
		return err
	}
	switch {
	case s.Peer.ReceiveBuffer < 0:
		return &trial.KeyError{Key: "system.peer.receive_buffer", Got: s.Peer.ReceiveBuffer, Want: "a number of bytes, or 0 for no limit"}
	case s.Peer.ReadTime < 0:
		return &trial.KeyError{Key: "system.peer.read_time", Got: s.Peer.ReadTime, Want: `a duration such as "20us", or "0s" for no delay`}
	case s.Peer.ResumeTime < 0:
		return &trial.KeyError{Key: "system.peer.resume_time", Got: s.Peer.ResumeTime, Want: `a duration such as "10us", or "0s" for no delay`}
	}
	crashes := slices.ContainsFunc(s.Faults, func(f scenario.Fault) bool { return f.Crash != nil })
	for i, name := range s.Measure {
		if crashes && strings.HasPrefix(name, "infection") {
			return &trial.KeyError{Key: fmt.Sprintf("measure.%d", i), Err: fmt.Errorf("%s can't be measured for a crash, because memberlist doesn't report suspicions; use a leave fault instead of crash, or use the removal metric", name)}
		}
	}
	return nil
}

// Limits are those of the library's configuration. What it does not leave open is as in
// the preset.
var Limits = scenario.Limits{
	World: Library.World, Members: 4096, Measures: worlds.MemberlistMeasures(),
	Keys: map[string]scenario.Limit{
		"system.preset":                   scenario.Only(Library.IsModeledBy, Library.Preset+", the preset that models memberlist "+Library.Version),
		"system.protocol":                 scenario.Any,
		"system.members":                  scenario.Any,
		"system.protocol_period":          scenario.Any,
		"system.phases":                   scenario.Any,
		"system.ping_timeout":             scenario.Any,
		"system.ping_req_members":         scenario.Any,
		"system.suspicion_mult":           whole,
		"system.retransmit_mult":          whole,
		"system.gossip_interval":          scenario.Any,
		"system.gossip_nodes":             scenario.Any,
		"system.gossip_to_the_dead":       scenario.Any,
		"system.reconnect_interval":       scenario.Any,
		"system.reclaim_after":            scenario.Only(func(d time.Duration) bool { return d == 0 || Library != worlds.Memberlist2017 }, "0s, because this version of memberlist has no DeadNodeReclaimTime"),
		"system.reconnect_all":            scenario.Any,
		"system.push_pull_interval":       scenario.Any,
		"system.stream_fallback":          scenario.Any,
		"system.stream_timeout":           scenario.Any,
		"system.wire.codec":               scenario.Any,
		"system.wire.name_bytes":          scenario.Only(func(n int) bool { return n == 0 || n >= 5 }, "5 or more, so that each member gets a unique name"),
		"system.wire.meta_bytes":          scenario.Only(func(n int) bool { return n <= memberlist.MetaMaxSize }, fmt.Sprintf("at most %d", memberlist.MetaMaxSize)),
		"system.wire.payload_bytes":       scenario.Any,
		"system.wire.packet_bytes":        scenario.Any,
		"system.lifeguard.lha_probe":      scenario.Always(true, "memberlist can't turn it off, but s: 0 keeps the local health score at 0"),
		"system.lifeguard.lha_suspicion":  scenario.Always(true, "memberlist can't turn it off, but beta: 1 keeps the suspicion timeout fixed"),
		"system.lifeguard.buddy":          scenario.Always(true, "memberlist always notifies a suspect when it pings it"),
		"system.lifeguard.s":              scenario.Any,
		"system.lifeguard.beta":           whole,
		"network":                         scenario.Any,
		"network.hosts":                   scenario.Unread,
		"network.bandwidth":               scenario.Unread,
		"network.bandwidth_between_sites": scenario.Unread,
		"run.measures":                    scenario.Unread,
		"network.dataset":                 scenario.Unread,
		"faults.crash":                    scenario.Any,
		"faults.restart":                  scenario.Any,
		"faults.restart.same_incarnation": scenario.Unread,
		"faults.churn":                    scenario.Any,
		"faults.leave":                    scenario.Any,
		"faults.join":                     scenario.Any,
		"faults.pause":                    scenario.Any,
		"faults.pause.suspend":            scenario.Unread,
		"faults.slow":                     scenario.Any,
		"faults.slow.backlog":             scenario.Unread,
		"faults.slow.per_core":            scenario.Unread,
		"faults.slow.per_update":          scenario.Unread,
		"faults.slow.send_first":          scenario.Unread,
		"faults.slow.streams_apart":       scenario.Unread,
		"faults.slow.dial_wait":           scenario.Unread,
		"faults.slow.per_send":            scenario.Unread,
		"faults.slow.per_message":         scenario.Unread, // system.peer.read_time holds for all members
		"faults.rule":                     scenario.Any,
		"faults.partition":                scenario.Any,
		"faults.one_way":                  scenario.Any,
		"faults.loss":                     scenario.Any,
		"run.check":                       scenario.Unread,
		"run":                             scenario.Any,
	},
}

var whole = scenario.Only(func(x float64) bool { return x == float64(int(x)) }, "a whole number, as in memberlist's configuration")

// Config is the configuration of one memberlist. Whatever the definition does not
// say is as in memberlist's LAN profile, except compression: the sizes that the
// simulator counts are uncompressed.
func Config(y scenario.System) *memberlist.Config {
	c := memberlist.DefaultLANConfig()
	c.ProbeInterval, c.ProbeTimeout, c.IndirectChecks = y.ProtocolPeriod, y.PingTimeout, y.PingReqMembers
	c.SuspicionMult, c.RetransmitMult = int(y.SuspicionMult), int(y.RetransmitMult)
	c.GossipInterval, c.GossipNodes, c.GossipToTheDeadTime = y.GossipInterval, y.GossipNodes, y.GossipToTheDead
	if y.ReclaimAfter > 0 { // by name, so that this file also builds with the version of 2017
		reflect.ValueOf(c).Elem().FieldByName("DeadNodeReclaimTime").SetInt(int64(y.ReclaimAfter))
	}
	c.PushPullInterval, c.TCPTimeout, c.DisableTcpPings = y.PushPullInterval, y.StreamTimeout, !y.StreamFallback
	c.EnableCompression = false
	if y.Wire.PacketBytes > 0 {
		c.UDPBufferSize = y.Wire.PacketBytes
	}
	c.AwarenessMaxMultiplier = y.Lifeguard.S + 1 // scores go from 0 to one less
	c.SuspicionMaxTimeoutMult = int(y.Lifeguard.Beta)
	return c
}
