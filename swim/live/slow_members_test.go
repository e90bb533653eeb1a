package live_test

import (
	"net/netip"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/swim/live"
	"github.com/swimlab/swimlab/swim/live/wire"
)

// slowReader takes time to read a packet, so that a member can't clear its backlog in a short gap between two stalls.
type slowReader struct {
	live.Transport
	perPacket time.Duration
}

func (r slowReader) ReadPacket(p []byte) (int, netip.AddrPort, error) {
	time.Sleep(r.perPacket)
	return r.Transport.ReadPacket(p)
}

// countPacketsWithSlowMembers runs agreement/loopback-slow-members in virtual time: 8 of 32 members stall again and again.
func countPacketsWithSlowMembers(t *testing.T, perPacket time.Duration, isTrusting bool) (packets float64) {
	configure := func(c *live.Config) {
		p := &c.Protocol
		p.ProtocolPeriod, p.PingTimeout, p.GossipInterval = 200*time.Millisecond, 100*time.Millisecond, 40*time.Millisecond
		p.GossipToTheDead, p.PushPullInterval, p.SuspicionMult = 6*time.Second, 6*time.Second, 5
		c.Family, c.Tags, c.Meta = live.Plain, nil, make([]byte, 150)
		c.Transport, c.Trusting = slowReader{c.Transport, perPacket}, isTrusting
	}
	inWorld(t, 32, configure, func(w *world) {
		time.Sleep(3 * time.Second)
		for _, m := range w.members {
			packets -= float64(m.Traffic().PacketsOut)
		}
		for range 12 {
			for _, m := range w.members[:8] {
				m.Block()
			}
			time.Sleep(2048 * time.Millisecond)
			for _, m := range w.members[:8] {
				m.Unblock()
			}
			time.Sleep(35 * time.Millisecond)
		}
		for _, m := range w.members {
			packets += float64(m.Traffic().PacketsOut)
		}
	})
	return packets
}

func TestVerifyingSlowMembersAddsFewPackets(t *testing.T) {
	if testing.Short() {
		t.Skip("takes seconds")
	}
	for _, perPacket := range []time.Duration{0, 80 * time.Microsecond} {
		verifying, trusting := countPacketsWithSlowMembers(t, perPacket, false), countPacketsWithSlowMembers(t, perPacket, true)
		t.Logf("%v per packet: %.0f packets, and %.0f without verification", perPacket, verifying, trusting)
		assert.Less(t, verifying, 1.3*trusting, "unlimited retries double the packets")
	}
}

// The rule about late acks saves 3 to 5% of the packets above, which is too close to their variation. Here it decides the count.
func TestMemberThatAckedLateGetsOnePingPerRefutation(t *testing.T) {
	pingTimeout := live.LAN("").Protocol.PingTimeout
	for name, c := range map[string]struct {
		ackDelay, sinceAck time.Duration
		wantPings          int64
	}{
		"late ack":          {pingTimeout + 50*time.Millisecond, time.Minute, 1},
		"ack just in time":  {pingTimeout - 50*time.Millisecond, time.Minute, 1 + 8},
		"late ack long ago": {pingTimeout + 50*time.Millisecond, 6 * time.Minute, 1 + 8},
	} {
		t.Run(name, func(t *testing.T) {
			inWorld(t, 1, nil, func(w *world) {
				m, x := w.members[0], removedPeer(w)
				defer x.end()
				m.SetFaults(live.Faults{Delay: c.ackDelay})
				x.send(m, refutationOf(x, 0))
				w.believes(m, "x", "alive", time.Second)
				x.send(m, (&wire.Dead{Incarnation: 2, Node: []byte("x"), From: []byte("m0")}).Append(nil))
				time.Sleep(c.sinceAck)
				require.Equal(w, "failed", statusOf(m, "x"))

				// x refutes again and stalls. Its metadata pays for as many retries as a silent member can get.
				var pings atomic.Int64
				m.SetFaults(live.Faults{Network: func(netip.AddrPort, int) []time.Duration {
					pings.Add(1)
					return nil
				}})
				alive := wire.Alive{Incarnation: 3, Node: []byte("x"), Addr: x.host.Addr(), Meta: make([]byte, 500), Vsn: wire.SerfVersions.Bytes()}
				x.send(m, alive.Append(nil))
				time.Sleep(5 * time.Second)
				assert.Equal(w, c.wantPings, pings.Load())
			})
		})
	}
}
