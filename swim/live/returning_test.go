package live_test

import (
	"net/netip"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/lifeguard/patience"
	"github.com/swimlab/swimlab/swim"
	"github.com/swimlab/swimlab/swim/live"
	"github.com/swimlab/swimlab/swim/live/wire"
)

// removedPeer returns a peer that the only member has verified and then marked dead, long enough ago to send it nothing.
func removedPeer(w *world) *asker {
	x := w.asker("x", wire.Options{})
	x.joins()
	x.send(w.members[0], (&wire.Dead{Incarnation: 1, Node: []byte("x"), From: []byte("m0")}).Append(nil))
	time.Sleep(time.Minute)
	require.Equal(w, "failed", statusOf(w.members[0], "x"))
	return x
}

func refutationOf(x *asker, metaBytes int) []byte {
	alive := wire.Alive{Incarnation: 2, Node: []byte(x.name), Addr: x.host.Addr(), Meta: make([]byte, metaBytes), Vsn: wire.SerfVersions.Bytes()}
	return alive.Append(nil)
}

func TestReturningMemberIsListedAfterLostPings(t *testing.T) {
	for _, layers := range [][]live.Layer{nil, {{Name: patience.Name, New: patience.Default().NewLayer}}} {
		for _, outage := range []time.Duration{5 * time.Millisecond, 5 * time.Second} {
			inWorld(t, 1, func(c *live.Config) { c.Layers = layers }, func(w *world) {
				m, x := w.members[0], removedPeer(w)
				defer x.end()
				m.SetFaults(live.Faults{LossOut: 1})
				x.send(m, refutationOf(x, 0))
				time.Sleep(outage)
				require.Equal(w, "failed", statusOf(m, "x"))
				m.SetFaults(live.Faults{})
				if outage > time.Second { // The refutation's bytes are spent, but the peer's next probe pays for more pings.
					x.send(m, (&wire.Ping{SeqNo: 1, Node: []byte("m0"), Source: x.host.Addr(), SourceNode: []byte("x")}).Append(nil))
				}
				w.believes(m, "x", "alive", time.Second)
			})
		}
	}
}

func TestAcksAreRepeatedOnlyAfterARefutationAndWithinALimit(t *testing.T) {
	inWorld(t, 1, nil, func(w *world) {
		m, x := w.members[0], removedPeer(w)
		defer x.end()
		acksFor := func(pings uint32) int {
			before := packetsOf(x)
			for seq := range pings {
				x.send(m, (&wire.Ping{SeqNo: seq, Node: []byte("m0")}).Append(nil))
			}
			time.Sleep(time.Second)
			return packetsOf(x) - before
		}
		assert.Equal(w, 1, acksFor(1))
		x.send(m, (&wire.Dead{Incarnation: 5, Node: []byte("m0"), From: []byte("x")}).Append(nil))
		time.Sleep(time.Second)
		assert.Equal(w, 3, acksFor(1))
		assert.Equal(w, 100+4, acksFor(100))
		time.Sleep(time.Minute)
		assert.Equal(w, 1, acksFor(1))
	})
}

func TestAttackForgedRefutationIsNeitherBelievedNorAmplified(t *testing.T) {
	for _, c := range []struct{ copies, metaBytes int }{{1, 0}, {1, 500}, {1000, 500}} {
		inWorld(t, 1, nil, func(w *world) {
			m, x, forger := w.members[0], removedPeer(w), w.net.Listen()
			defer forger.Close()
			x.end()
			var packets, size atomic.Int64
			m.SetFaults(live.Faults{Network: func(_ netip.AddrPort, n int) []time.Duration {
				packets.Add(1)
				size.Add(int64(n))
				return []time.Duration{0}
			}})
			forged := refutationOf(x, c.metaBytes)
			for range c.copies {
				require.NoError(w, forger.WritePacket(forged, m.Addr()))
				time.Sleep(time.Millisecond)
			}
			assert.LessOrEqual(w, packets.Load(), int64(20), "pings in the first second")
			for range 60 {
				require.Equal(w, "failed", statusOf(m, "x"))
				time.Sleep(time.Second)
			}
			assert.Greater(w, packets.Load(), int64(1), "the ping is repeated")
			assert.LessOrEqual(w, size.Load(), int64(min(c.copies*len(forged), 4<<10)))
		})
	}
}

func TestAckEndsTheRetriesEvenIfTheMemberIsNotListed(t *testing.T) {
	var rejects atomic.Bool
	gate := live.Layer{Name: "gate", New: func(*swim.Env) (swim.Layer, error) {
		return swim.Layer{Apply: func(c swim.Change, next func(swim.Change)) {
			if !rejects.Load() {
				next(c)
			}
		}}, nil
	}}
	inWorld(t, 1, func(c *live.Config) { c.Layers = []live.Layer{gate} }, func(w *world) {
		m, x := w.members[0], removedPeer(w)
		defer x.end()
		rejects.Store(true)
		before := packetsOf(x)
		x.send(m, refutationOf(x, 500))
		time.Sleep(time.Second)
		require.Equal(w, "failed", statusOf(m, "x"))
		assert.Equal(w, 1, packetsOf(x)-before)
	})
}
