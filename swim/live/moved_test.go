package live_test

import (
	"net/netip"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/swim"
	"github.com/swimlab/swimlab/swim/live"
	"github.com/swimlab/swimlab/swim/live/wire"
)

// moveUnheard has m5 leave and return at another address, while m1 gets no UDP packets.
func (w *world) moveUnheard() (deaf, moved *live.Member) {
	time.Sleep(20 * time.Second)
	deaf, old, edit := w.members[1], w.members[5], w.edit
	deaf.SetFaults(live.Faults{LossIn: 1})
	require.NoError(w, old.Leave(w.Context()))
	require.NoError(w, old.Shutdown())
	w.edit = func(c *live.Config) { edit(c); c.Name = "m5" }
	moved = w.start()
	_, err := moved.Join(w.Context(), w.members[0].Addr().String())
	require.NoError(w, err)
	time.Sleep(2 * time.Second)
	deaf.SetFaults(live.Faults{})
	return deaf, moved
}

func TestAPeerThatMissedAMoveLearnsTheNewAddress(t *testing.T) {
	for seed := range uint64(6) {
		inWorld(t, 6, func(c *live.Config) { c.Seed, c.Witnesses = c.Seed+100*seed, 3*int(seed%2) }, func(w *world) {
			deaf, moved := w.moveUnheard()
			w.until(5*time.Minute, func() bool {
				time.Sleep(time.Second)
				p, _ := deaf.Lookup("m5")
				return p.Addr == moved.Addr() && p.State == swim.Alive
			}, "seed %d: m1 has m5 at its new address", seed)
		})
	}
}

// The newcomer hears once from a peer that still has its old address, although all others list it.
func TestAListedMemberStopsAnnouncingItself(t *testing.T) {
	inWorld(t, 6, func(*live.Config) {}, func(w *world) {
		deaf, moved := w.moveUnheard()
		events := moved.Subscribe(100)
		_, err := moved.Join(w.Context(), deaf.Addr().String())
		require.NoError(w, err)
		w.first(events, live.Unlisted, moment)
		require.True(w, moved.Status().Listed)
		time.Sleep(3 * time.Minute)
		incarnation := moved.Status().Incarnation
		time.Sleep(time.Minute)
		assert.Equal(w, incarnation, moved.Status().Incarnation)

		for _, other := range w.members {
			other.SetFaults(live.Faults{Cut: func(to netip.AddrPort) bool { return to == moved.Addr() }})
		}
		w.first(events, live.Unreached, time.Minute) // The old dispute doesn't silence the warning.
	})
}

func TestAnIndirectProbeOfAnotherAddressGetsANack(t *testing.T) {
	var acks, nacks atomic.Int32
	count := swim.Layer{Send: func(p swim.Packet, next func(swim.Packet)) {
		if p.Seq == 1<<30 && p.Kind == swim.Ack {
			acks.Add(1)
		} else if p.Seq == 1<<30 && p.Kind == swim.Nack {
			nacks.Add(1)
		}
		next(p)
	}}
	inWorld(t, 2, func(c *live.Config) {
		c.Layers = []live.Layer{{Name: "count", New: func(*swim.Env) (swim.Layer, error) { return count, nil }}}
	}, func(w *world) {
		a, third := w.asker("asker", wire.Options{}), w.asker("third", wire.Options{})
		defer a.end()
		a.joins()
		probe := func(at netip.AddrPort, wantsNack bool) [2]int32 {
			a.send(w.members[0], (&wire.IndirectPing{
				SeqNo: 1 << 30, Target: at, Node: []byte("m1"), Nack: wantsNack, Source: a.host.Addr(), SourceNode: []byte(a.name),
			}).Append(nil))
			time.Sleep(time.Second)
			return [2]int32{acks.Swap(0), nacks.Swap(0)}
		}
		listed := w.members[1].Addr()
		assert.Equal(w, [2]int32{1, 0}, probe(listed, true))
		assert.Equal(w, [2]int32{1, 0}, probe(netip.AddrPortFrom(netip.AddrFrom16(listed.Addr().As16()), listed.Port()), true), "in 16 bytes")
		assert.Equal(w, [2]int32{0, 1}, probe(third.host.Addr(), true))
		assert.Equal(w, [2]int32{0, 0}, probe(third.host.Addr(), false))
		third.end()
		assert.Zero(w, third.packets)
	})
}
