package live_test

import (
	"net/netip"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/swimlab/swimlab/swim/live"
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
