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
	limits := Library.Limits()
	if err := limits.Check(s.Scenario); err != nil {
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
