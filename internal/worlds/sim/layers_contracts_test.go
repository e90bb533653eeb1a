package sim

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/trial/scenario"
	"github.com/swimlab/swimlab/swim"
)

// These tests hold the simulator to the documentation of swim.Layer and swim.Env.

const oneCrash = `faults: [{at: 1s, crash: {ids: [7]}}]`

// scaling multiplies one kind of timeout.
func scaling(kind swim.TimeoutKind, factor float64) func(*swim.Env) swim.Layer {
	return func(*swim.Env) swim.Layer {
		return swim.Layer{Timeout: func(t swim.TimeoutKind, _ swim.ID, d time.Duration) time.Duration {
			if t == kind {
				return time.Duration(factor * float64(d))
			}
			return d
		}}
	}
}

// firstWritten is when the first message of each kind is written.
func firstWritten(t *testing.T, sections ...string) map[swim.Kind]time.Duration {
	c, err := NewWorld(nil).cluster(specOf(t, 1, append([]string{eight}, sections...)...))
	require.NoError(t, err)
	first := map[swim.Kind]time.Duration{}
	c.log.OnMessage(scenario.Written, func(now time.Duration, m *scenario.Message) {
		if kind := m.Content.(*swim.Message).Kind; first[kind] == 0 {
			first[kind] = now
		}
	})
	require.NoError(t, c.run(context.Background()))
	return first
}

func TestEachTimeoutTakesEffectAndTwoLayersMultiply(t *testing.T) {
	addLayer(t, "ping", scaling(swim.PingTimeout, 0.5))
	addLayer(t, "again", scaling(swim.PingTimeout, 0.5))
	addLayer(t, "nack", scaling(swim.NackTimeout, 0.5))
	addLayer(t, "period", scaling(swim.ProtocolPeriod, 4))
	usual := firstWritten(t, oneCrash)
	assert.Equal(t, usual[swim.PingReq]-250*time.Millisecond, firstWritten(t, oneCrash, `system: {layers: [ping]}`)[swim.PingReq])
	assert.Equal(t, usual[swim.PingReq]-375*time.Millisecond, firstWritten(t, oneCrash, `system: {layers: [ping, again]}`)[swim.PingReq])
	assert.Less(t, firstWritten(t, oneCrash, `system: {layers: [nack]}`)[swim.Nack], usual[swim.Nack]-100*time.Millisecond)
	quiet := `{system: {push_pull_interval: 0s, layers: [period]}, measure: [messages_sent]}`
	assert.Equal(t, []float64{2 * 8 * 15}, mustRun(t, specOf(t, 1, eight, quiet)).Samples["messages_sent"])
}

func TestTwoLayersKeepTheirOwnPayloads(t *testing.T) {
	heard := map[string]int{}
	for _, name := range []string{"a", "b"} {
		addLayer(t, name, func(*swim.Env) swim.Layer {
			return swim.Layer{
				MaxPayload: 1,
				Send:       func(p swim.Packet, next func(swim.Packet)) { p.Payload = []byte(name); next(p) },
				Receive:    func(p swim.Packet, next func(swim.Packet)) { heard[name+" packet "+string(p.Payload)]++; next(p) },
				Apply: func(c swim.Change, next func(swim.Change)) {
					if c.Local {
						c.Payload = []byte(name)
					} else {
						heard[name+" update "+string(c.Payload)]++
					}
					next(c)
				},
			}
		})
	}
	mustRun(t, specOf(t, 1, eight, oneCrash, `system: {layers: [a, b]}`))
	for _, want := range []string{"a packet a", "b packet b", "a update a", "b update b"} {
		assert.Positive(t, heard[want], want)
	}
}

func TestActionsPassThroughTheOtherLayers(t *testing.T) {
	var seen []string
	for _, name := range []string{"inner", "acts", "outer"} {
		addLayer(t, name, func(env *swim.Env) swim.Layer {
			if env.ID() != 0 {
				return swim.Layer{}
			}
			if name == "acts" { // The timers are due together, and fire in the order of setting.
				env.AfterFunc(time.Second, func() { env.Send(swim.Packet{Peer: 1, Message: swim.Message{Kind: swim.Gossip, Seq: 99}}) })
				env.AfterFunc(time.Second, func() {
					env.Apply(swim.Change{Update: swim.Update{Member: 2, State: swim.Alive, Incarnation: 99}, NoGossip: true})
				})
			}
			return swim.Layer{
				Send: func(p swim.Packet, next func(swim.Packet)) {
					if p.Kind == swim.Gossip {
						seen = append(seen, name+" sends")
					}
					next(p)
				},
				Apply: func(c swim.Change, next func(swim.Change)) { seen = append(seen, name+" applies"); next(c) },
			}
		})
	}
	mustRun(t, specOf(t, 1, eight, `{system: {push_pull_interval: 0s, layers: [inner, acts, outer]}, run: {duration: 5s}}`))
	assert.Equal(t, []string{"outer sends", "inner applies"}, seen)
}

func TestHooksSeeConfirmationsAndProbesAndMayKeepPackets(t *testing.T) {
	var kept, copies [][]swim.Update
	var confirmations, applied, probes int
	draws := map[uint64]bool{}
	addLayer(t, "watch", func(env *swim.Env) swim.Layer {
		draws[env.Rand().Uint64()] = true
		return swim.Layer{
			Policy: swim.Policy{ProbeEnded: func(swim.ProbeResult) { probes++ }},
			Send: func(p swim.Packet, next func(swim.Packet)) {
				kept, copies = append(kept, p.Updates), append(copies, slices.Clone(p.Updates))
				next(p)
			},
			Apply: func(c swim.Change, next func(swim.Change)) {
				if !c.Local && c.State == swim.Suspect && env.Lookup(c.Member).State == swim.Suspect {
					applied++
				}
				next(c)
			},
			Event: func(e swim.Event) {
				if e.Kind == swim.Confirmation && e.By != env.ID() {
					confirmations++
				}
			},
		}
	})
	mustRun(t, specOf(t, 1, eight, oneCrash, `system: {layers: [watch]}`))
	assert.True(t, fmt.Sprint(kept) == fmt.Sprint(copies), "a kept packet has changed")
	assert.Positive(t, confirmations)
	assert.GreaterOrEqual(t, applied, confirmations)
	assert.Positive(t, probes)
	assert.GreaterOrEqual(t, len(draws), 8, "each member has its own random numbers")
}

// onMemberZero registers a layer that only member 0 runs.
func onMemberZero(t *testing.T, name string, layer func(*swim.Env) swim.Layer) {
	addLayer(t, name, func(env *swim.Env) swim.Layer {
		if env.ID() != 0 {
			return swim.Layer{}
		}
		return layer(env)
	})
}

// onEvents registers a layer that passes every member's events to f.
func onEvents(t *testing.T, name string, f func(observer swim.ID, e swim.Event)) {
	addLayer(t, name, func(env *swim.Env) swim.Layer { return swim.Layer{Event: func(e swim.Event) { f(env.ID(), e) }} })
}

func TestAppliedChangeIsGossipedUnlessItSaysNoGossip(t *testing.T) {
	for _, noGossip := range []bool{false, true} {
		t.Run(fmt.Sprint(noGossip), func(t *testing.T) {
			onMemberZero(t, "suspects", func(env *swim.Env) swim.Layer {
				env.AfterFunc(time.Second, func() {
					env.Apply(swim.Change{Update: swim.Update{Member: 7, State: swim.Suspect, From: 5}, NoGossip: noGossip})
				})
				return swim.Layer{}
			})
			var authors []swim.ID
			onEvents(t, "watch", func(_ swim.ID, e swim.Event) {
				if e.Kind == swim.Suspected {
					authors = append(authors, e.By)
				}
			})
			mustRun(t, specOf(t, 1, eight, `{system: {layers: [watch, suspects], lifeguard: {lha_probe: false, lha_suspicion: false, buddy: false}}, run: {duration: 3s}}`))
			require.NotEmpty(t, authors)
			assert.Equal(t, noGossip, len(authors) == 1)
			assert.Equal(t, []swim.ID{0}, slices.Compact(authors), "Apply sets From")
		})
	}
}

func TestDroppedPacketLosesItsUpdatesButListsStillArrive(t *testing.T) {
	var heard []time.Duration
	onMemberZero(t, "deaf", func(env *swim.Env) swim.Layer {
		return swim.Layer{
			Receive: func(p swim.Packet, next func(swim.Packet)) {
				assert.Empty(t, p.Updates)
				if p.Stream { // TCP pings keep it in the cluster.
					next(p)
				}
			},
			Apply: func(c swim.Change, next func(swim.Change)) {
				if c.Member == 8 {
					assert.False(t, c.Local)
					heard = append(heard, env.Now())
				}
				next(c)
			},
		}
	})
	mustRun(t, specOf(t, 1, eight, `{system: {layers: [deaf]}, run: {duration: 70s}, faults: [{at: 1s, join: {members: 1, via: random}}]}`))
	require.Len(t, heard, 1, "an update that changes nothing isn't passed to Apply")
	assert.Greater(t, heard[0], 30*time.Second, "the first push/pull")
}

func TestApplySeesASuspicionOfItsMemberAndThenTheRefutation(t *testing.T) {
	var seen []swim.Change
	refuted := 0
	addLayer(t, "self", func(env *swim.Env) swim.Layer {
		if env.ID() == 1 {
			env.AfterFunc(time.Second, func() { env.Apply(swim.Change{Update: swim.Update{Member: 0, State: swim.Suspect}}) })
		}
		if env.ID() != 0 {
			return swim.Layer{}
		}
		return swim.Layer{
			Policy: swim.Policy{Refuted: func() { refuted++ }},
			Apply: func(c swim.Change, next func(swim.Change)) {
				if seen = append(seen, c); c.Local {
					assert.Equal(t, 1, env.HealthScore())
				}
				next(c)
			},
		}
	})
	mustRun(t, specOf(t, 1, eight, `{system: {layers: [self]}, run: {duration: 10s}}`))
	assert.Equal(t, []swim.Change{
		{Update: swim.Update{Member: 0, State: swim.Suspect, From: 1}},
		{Update: swim.Update{Member: 0, State: swim.Alive, From: 0, Incarnation: 1}, Local: true},
	}, seen)
	assert.Equal(t, 1, refuted)
}

func TestTimersAndPostsRunOnceOnTimeUnlessStopped(t *testing.T) {
	var calls []string
	onMemberZero(t, "timers", func(env *swim.Env) swim.Layer {
		note := func(what string) func() {
			return func() { calls = append(calls, fmt.Sprint(what, " at ", env.Now().Round(time.Millisecond))) }
		}
		env.AfterFunc(3*time.Second, note("last"))
		stop := env.AfterFunc(2*time.Second, note("stopped"))
		env.AfterFunc(time.Second, func() { stop(); env.Post(note("posted")); note("first")() })
		return swim.Layer{}
	})
	mustRun(t, specOf(t, 1, eight, `{system: {layers: [timers]}, run: {duration: 10s}}`))
	assert.Equal(t, []string{"first at 1s", "posted at 1s", "last at 3s"}, calls)
}

func TestLayersOwnPingCarriesQueuedUpdatesAndItsAckEndsNoProbe(t *testing.T) {
	var own uint32
	var carried []swim.Update
	acks, acked := 0, 0
	onMemberZero(t, "pings", func(env *swim.Env) swim.Layer {
		env.AfterFunc(5*time.Second, func() {
			own = env.NextSeq()
			env.Apply(swim.Change{Update: swim.Update{Member: 0, State: swim.Alive}})
			env.Send(swim.Packet{Peer: 1, Message: swim.Message{Kind: swim.Ping, Seq: own}})
		})
		return swim.Layer{
			Policy: swim.Policy{ProbeEnded: func(swim.ProbeResult) { acked++ }},
			Receive: func(p swim.Packet, next func(swim.Packet)) {
				if p.Kind == swim.Ack && p.Seq == own {
					acks++
				}
				next(p)
			},
		}
	})
	onMemberZero(t, "wire", func(*swim.Env) swim.Layer {
		return swim.Layer{Send: func(p swim.Packet, next func(swim.Packet)) {
			if p.Kind == swim.Ping && p.Seq == own {
				carried = p.Updates
			}
			next(p)
		}}
	})
	mustRun(t, specOf(t, 1, eight, `{system: {layers: [pings, wire]}, run: {duration: 10s}}`))
	assert.Equal(t, []swim.Update{{Member: 0, State: swim.Alive, From: 0, Incarnation: 1}}, carried)
	assert.Equal(t, 1, acks)
	assert.Equal(t, 10, acked)
}

func TestEachWayToSetTheSuspicionTimeoutTakesEffect(t *testing.T) {
	const want = 7 * time.Second
	for name, layer := range map[string]swim.Layer{
		"base":      {Policy: swim.Policy{BaseTimeout: func(int) time.Duration { return want }}},
		"confirmed": {Policy: swim.Policy{Confirmed: func(time.Duration, int, int) time.Duration { return want }}},
		"hook":      scaling(swim.SuspicionTimeout, 7.0/4)(nil),
	} {
		t.Run(name, func(t *testing.T) {
			first := map[swim.EventKind]time.Duration{}
			addLayer(t, name, func(env *swim.Env) swim.Layer {
				own := layer
				own.Event = func(e swim.Event) { first[e.Kind] = cmp.Or(first[e.Kind], env.Now()) }
				return own
			})
			mustRun(t, specOf(t, 1, eight, oneCrash, `system: {lifeguard: {lha_probe: false, lha_suspicion: false, buddy: false}, layers: [`+name+`]}`))
			assert.Equal(t, want, first[swim.DeclaredFaulty]-first[swim.Suspected])
		})
	}
}

func TestMarksEndWhenTheirMemberDiesOrLeaves(t *testing.T) {
	onMemberZero(t, "marks", func(env *swim.Env) swim.Layer {
		env.AfterFunc(0, func() { env.Mark(5, "m", true); env.Mark(5, "m", true); env.Mark(6, "m", true); env.Mark(7, "m", true) })
		env.AfterFunc(50*time.Second, func() { env.Mark(7, "m", true) })
		return swim.Layer{}
	})
	c, err := NewWorld(nil).cluster(specOf(t, 1, eight, `{system: {layers: [marks]}, faults: [{at: 1s, crash: {ids: [7]}}, {at: 1s, leave: {ids: [6]}}]}`))
	require.NoError(t, err)
	values := map[uint32][]float64{}
	c.log.OnEmit("m", func(e scenario.Emission) { values[e.About] = append(values[e.About], e.Value) })
	require.NoError(t, c.run(context.Background()))
	assert.Equal(t, map[uint32][]float64{5: {1}, 6: {1, 0}, 7: {1, 0}}, values)
}

func TestDelayedPacketsToAReapedMemberAreDropped(t *testing.T) {
	var reapedAt time.Duration
	forwarded, sentAfterReap := 0, 0
	onMemberZero(t, "delays", func(env *swim.Env) swim.Layer {
		return swim.Layer{
			Event: func(e swim.Event) {
				if e.Kind == swim.Reaped {
					reapedAt = env.Now()
				}
			},
			Send: func(p swim.Packet, next func(swim.Packet)) {
				if p.Peer != 7 {
					next(p)
					return
				}
				env.AfterFunc(50*time.Second-env.Now(), func() { forwarded++; next(p) })
			},
		}
	})
	onMemberZero(t, "wire", func(*swim.Env) swim.Layer {
		return swim.Layer{Send: func(p swim.Packet, next func(swim.Packet)) {
			if p.Peer == 7 {
				sentAfterReap++
			}
			next(p)
		}}
	})
	mustRun(t, specOf(t, 1, eight, oneCrash, `system: {layers: [delays, wire], reap_after: 30s}`))
	require.Positive(t, reapedAt)
	require.Less(t, reapedAt, 50*time.Second)
	assert.Positive(t, forwarded)
	assert.Zero(t, sentAfterReap)
}
