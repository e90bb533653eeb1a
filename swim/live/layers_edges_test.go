package live_test

import (
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/swim"
	"github.com/swimlab/swimlab/swim/live"
	"github.com/swimlab/swimlab/swim/live/wire"
)

// onFirst gives the first member of a group a layer, after a change of its configuration.
func onFirst(change func(*live.Config), layer func(*swim.Env) swim.Layer) func(int, *live.Config) {
	return func(i int, cfg *live.Config) {
		cfg.Family = live.Plain
		if i == 0 {
			cfg.Layers = layerOf("edge", layer)
			change(cfg)
		}
	}
}

func asItIs(*live.Config) {}

func TestAGoodbyeThatALayerDelaysIsStillSaid(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g := startLayered(t, 4, onFirst(asItIs, func(env *swim.Env) swim.Layer {
			return swim.Layer{Apply: func(c swim.Change, next func(swim.Change)) {
				env.AfterFunc(time.Millisecond, func() { next(c) })
			}}
		}))
		require.NoError(t, g.members[0].Leave(t.Context()))
		time.Sleep(30 * time.Second)
		assert.Equal(t, "left", statusAt(g.members[1], "m0"))
	})
}

func TestAGoodbyeDoesNotGetPastALayerThatDropsAll(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var mute atomic.Bool
		g := startLayered(t, 4, onFirst(asItIs, func(*swim.Env) swim.Layer {
			return swim.Layer{Send: func(p swim.Packet, next func(swim.Packet)) {
				if !mute.Load() {
					next(p)
				}
			}}
		}))
		mute.Store(true)
		require.NoError(t, g.members[0].Leave(t.Context()))
		time.Sleep(30 * time.Second)
		assert.Equal(t, "failed", statusAt(g.members[1], "m0"))
	})
}

func TestWhatALayerDoesOnReapedDoesNotHitTheHeirOfTheHandle(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g := startLayered(t, 3, onFirst(func(cfg *live.Config) { cfg.Limits.Members = 3 }, func(env *swim.Env) swim.Layer {
			return swim.Layer{Event: func(e swim.Event) {
				if e.Kind == swim.Reaped {
					env.Emit("forgotten", e.Member, 1)
				}
			}}
		}))
		events := g.members[0].Subscribe(100)
		require.NoError(t, g.members[2].Leave(t.Context()))
		time.Sleep(5 * time.Second)
		g.add("heir", func(cfg *live.Config) { cfg.Family = live.Plain })
		time.Sleep(5 * time.Second)
		events.Close()
		var about []string
		for e := range events.C {
			if e.Kind == live.Emitted {
				about = append(about, e.Member)
			}
		}
		assert.Equal(t, []string{"m2"}, about)
	})
}

func TestALayerCannotListAMemberWhoseHandleIsFree(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		soon := func(cfg *live.Config) { cfg.Protocol.ReapAfter = 40 * time.Second }
		g := startLayered(t, 3, onFirst(soon, func(env *swim.Env) swim.Layer {
			return swim.Layer{Event: func(e swim.Event) {
				if e.Kind == swim.Reaped {
					env.Apply(swim.Change{Update: swim.Update{Member: e.Member, Incarnation: 9, State: swim.Alive}})
				}
			}}
		}))
		require.NoError(t, g.members[2].Leave(t.Context()))
		time.Sleep(43 * time.Second)
		assert.Len(t, g.members[0].Members(), g.members[0].GroupSize())
	})
}

func TestALayerThatDialsAgainOnFailureDoesNotHangOnAnOldMember(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const endless = 1000
		var tries atomic.Int64
		g := startLayered(t, 1, onFirst(func(cfg *live.Config) { cfg.Trusting = true }, func(env *swim.Env) swim.Layer {
			return swim.Layer{ConnState: func(peer swim.ID, _ uint32, s swim.ConnState) {
				if s == swim.ConnFailed && tries.Add(1) < endless {
					env.PingTCP(peer)
				}
			}}
		}))
		old := g.network.Listen()
		defer old.Close()
		alive := wire.Alive{Incarnation: 1, Node: []byte("old"), Addr: old.Addr(), Vsn: []byte{1, 2, 2, 0, 0, 0}}
		require.NoError(t, old.WritePacket(alive.Append(nil), g.members[0].Addr()))
		time.Sleep(3 * time.Second)
		assert.Positive(t, tries.Load())
		assert.Less(t, tries.Load(), int64(endless))
	})
}

func TestAChangedPingReqOfAStrangerIsStillRefused(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var pings atomic.Int64
		g := startLayered(t, 2, onFirst(asItIs, func(*swim.Env) swim.Layer {
			return swim.Layer{
				Receive: func(p swim.Packet, next func(swim.Packet)) { p.Nack = p.Kind == swim.PingReq; next(p) },
				Send: func(p swim.Packet, next func(swim.Packet)) {
					if p.Kind == swim.Ping {
						pings.Add(1)
					}
					next(p)
				},
			}
		}))
		stranger := g.network.Listen()
		defer stranger.Close()
		pings.Store(0)
		for seq := range uint32(900) {
			ask := wire.IndirectPing{SeqNo: seq, Target: g.members[1].Addr(), Node: []byte("m1")}
			require.NoError(t, stranger.WritePacket(ask.Append(nil), g.members[0].Addr()))
		}
		synctest.Wait()
		assert.Zero(t, pings.Load())
	})
}

func TestTCPPingsThatALayerDropsKeepNobodyOut(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g := startLayered(t, 1, onFirst(asItIs, func(*swim.Env) swim.Layer {
			return swim.Layer{Receive: func(p swim.Packet, next func(swim.Packet)) {
				if p.Peer != swim.Nobody || !p.Stream {
					next(p)
				}
			}}
		}))
		stranger := g.network.Listen()
		defer stranger.Close()
		for seq := range uint32(64) {
			conn, err := stranger.Dial(t.Context(), g.members[0].Addr())
			require.NoError(t, err)
			_, err = conn.Write((&wire.Ping{SeqNo: seq}).Append(nil))
			require.NoError(t, err)
			require.NoError(t, conn.Close())
		}
		began := time.Now()
		g.add("honest", func(cfg *live.Config) { cfg.Family = live.Plain })
		assert.Less(t, time.Since(began), time.Second)
	})
}

func TestALayerOfAVisitorSeesOnlyMembersOrNobody(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var odd atomic.Uint32
		var deaf atomic.Bool
		startLayered(t, 2, onFirst(func(cfg *live.Config) { cfg.Visitor = true }, func(env *swim.Env) swim.Layer {
			return swim.Layer{
				Send: func(p swim.Packet, next func(swim.Packet)) {
					if p.Peer != swim.Nobody && env.Name(p.Peer) == "" {
						odd.Store(uint32(p.Peer))
					}
					next(p)
				},
				Receive: func(p swim.Packet, next func(swim.Packet)) {
					if p.Kind != swim.Ack || !deaf.Load() {
						next(p)
					}
				},
				Event: func(e swim.Event) { deaf.CompareAndSwap(e.Kind == swim.Suspected, false) },
			}
		}))
		deaf.Store(true)
		time.Sleep(20 * time.Second)
		assert.Zero(t, odd.Load())
	})
}
