package sim

import (
	"context"
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/trial/scenario"
	"github.com/swimlab/swimlab/swim"
)

// These tests have layers change when things happen, and check that nothing else changes with it.

func TestTrafficFollowsTheProtocolPeriodThatALayerSets(t *testing.T) {
	for _, preset := range []string{"paper", "lan", "deployed", "memberlist", "memberlist-2017"} {
		trial := fmt.Sprintf(`{system: {protocol: swim, preset: %s, members: 8, push_pull_interval: 0s, lifeguard: {lha_probe: false}},
			network: {latency: 1ms}, run: {duration: 240s}, measure: [messages_sent]}`, preset)
		usual := mustRun(t, specOf(t, 1, trial)).Samples["messages_sent"][0]
		for _, factor := range []float64{0.3, 0.99, 1.01, 4} {
			layers := map[string]func(*swim.Env) swim.Layer{"hook": scaling(swim.ProtocolPeriod, factor)}
			if factor < 1 { // With keep_pace, an ack ends a policy's longer period, as it ends Lifeguard's.
				layers["policy"] = func(env *swim.Env) swim.Layer {
					c := env.Config()
					return swim.Layer{Policy: swim.Policy{Probe: func() (period, timeout time.Duration) {
						return time.Duration(factor * float64(c.ProtocolPeriod)), c.PingTimeout
					}}}
				}
			}
			for name, layer := range layers {
				t.Run(fmt.Sprint(preset, " ", name, " ", factor), func(t *testing.T) {
					addLayer(t, "pace", layer)
					sent := mustRun(t, specOf(t, 1, trial, `system: {layers: [pace]}`)).Samples["messages_sent"][0]
					assert.InEpsilon(t, usual/factor, sent, 0.01)
				})
			}
		}
	}
}

const withCoordinatesOnly = `
system: {protocol: swim, preset: lan, members: 8, coordinates: {preset: serf}, lifeguard: {lha_probe: false}}
network: {latency: 30ms}
run: {duration: 100s}
measure: [coordinate_samples]`

func TestExtraPingsAddToVivaldisSamples(t *testing.T) {
	for name, layer := range map[string]func(ping func()) swim.Layer{
		"before the probe": func(ping func()) swim.Layer {
			return swim.Layer{Send: func(p swim.Packet, next func(swim.Packet)) {
				if p.Kind == swim.Ping {
					ping()
				}
				next(p)
			}}
		},
		"after the probe": func(ping func()) swim.Layer {
			return swim.Layer{Send: func(p swim.Packet, next func(swim.Packet)) {
				if next(p); p.Kind == swim.Ping {
					ping()
				}
			}}
		},
		"on the probe's ack": func(ping func()) swim.Layer {
			return swim.Layer{Policy: swim.Policy{ProbeEnded: func(swim.ProbeResult) { ping() }}}
		},
	} {
		t.Run(name, func(t *testing.T) {
			addLayer(t, "extra", func(env *swim.Env) swim.Layer {
				return layer(func() {
					env.Send(swim.Packet{Peer: env.ID() ^ 1, Message: swim.Message{Kind: swim.Ping, Seq: env.NextSeq()}})
				})
			})
			o := mustRun(t, specOf(t, 1, withCoordinatesOnly, `system: {layers: [extra]}`))
			assert.InDelta(t, 2*100, o.Samples["coordinate_samples"][0], 1)
		})
	}
}

func TestAckWithinALayersLongerTimeoutIsASample(t *testing.T) {
	policy := func(*swim.Env) swim.Layer {
		return swim.Layer{Policy: swim.Policy{Probe: func() (period, timeout time.Duration) { return time.Second, 900 * time.Millisecond }}}
	}
	for name, c := range map[string]struct {
		layer   func(*swim.Env) swim.Layer
		samples float64
	}{
		"hook":            {scaling(swim.PingTimeout, 1.8), 100},
		"policy":          {policy, 100},
		"still too short": {scaling(swim.PingTimeout, 1.1), 0},
		"unchanged":       {passAll, 0},
	} {
		t.Run(name, func(t *testing.T) {
			addLayer(t, "far", c.layer)
			o := mustRun(t, specOf(t, 1, withCoordinatesOnly, `{system: {layers: [far]}, network: {latency: 300ms}}`))
			assert.InDelta(t, c.samples, o.Samples["coordinate_samples"][0], 1)
		})
	}
}

// delaying returns a hook that delays every packet.
func delaying(env *swim.Env, d time.Duration) func(swim.Packet, func(swim.Packet)) {
	return func(p swim.Packet, next func(swim.Packet)) { env.AfterFunc(d, func() { next(p) }) }
}

func TestTinyDelayChangesNoProbeMetric(t *testing.T) {
	const lossy = `{system: {coordinates: {preset: serf}}, network: {latency: 10ms, loss: 20%}, run: {duration: 120s},
		measure: [messages_sent, messages_per_probe, messages_per_probe_max, probe_gap_share, coordinate_samples]}`
	addLayer(t, "send", func(env *swim.Env) swim.Layer { return swim.Layer{Send: delaying(env, 1)} })
	addLayer(t, "receive", func(env *swim.Env) swim.Layer { return swim.Layer{Receive: delaying(env, 1)} })
	without := mustRun(t, specOf(t, 1, eight, lossy)).Samples
	for _, layers := range []string{"send", "receive", "send, receive"} {
		for metric, with := range mustRun(t, specOf(t, 1, eight, lossy, `system: {layers: [`+layers+`]}`)).Samples {
			assert.InEpsilon(t, without[metric][0], with[0], 0.1, "%s with %s", metric, layers)
		}
	}
}

func TestIndirectProbersPingIsNoProbeHoweverLateItLeaves(t *testing.T) {
	const delay, duration = 3 * time.Second, 60 * time.Second
	periods := 0
	onMemberZero(t, "late", func(env *swim.Env) swim.Layer {
		udp := delaying(env, delay)
		return swim.Layer{
			Timeout: func(kind swim.TimeoutKind, _ swim.ID, d time.Duration) time.Duration {
				if kind == swim.ProtocolPeriod && env.Now()+delay < duration {
					periods++
				}
				return d
			},
			Send: func(p swim.Packet, next func(swim.Packet)) {
				if p.Stream {
					next(p)
				} else {
					udp(p, next)
				}
			},
		}
	})
	c, err := NewWorld(nil).cluster(specOf(t, 1, eight, `{system: {layers: [late]}, network: {loss: 30%}}`))
	require.NoError(t, err)
	own, forOthers := 0, 0
	c.log.OnMessage(scenario.Written, func(_ time.Duration, m *scenario.Message) {
		switch content := m.Content.(*swim.Message); {
		case m.From != 0 || content.Kind != swim.Ping || content.Stream:
		case m.BeginsProbe:
			own++
		default:
			forOthers++
		}
	})
	require.NoError(t, c.run(context.Background()))
	assert.Equal(t, periods, own)
	assert.Greater(t, forOthers, 20)
}

func TestDelayedAnnouncementReplacesNoLaterOne(t *testing.T) {
	for name, c := range map[string]struct {
		faults string
		again  bool
		want   swim.Entry
	}{
		"a goodbye":          {`faults: [{at: 10499ms, leave: {ids: [0]}}]`, false, swim.Entry{Incarnation: 1, State: swim.Left}},
		"a new announcement": {`faults: []`, true, swim.Entry{Incarnation: 2, State: swim.Alive}},
	} {
		t.Run(name, func(t *testing.T) {
			var known []swim.Entry
			addLayer(t, "announces", func(env *swim.Env) swim.Layer {
				if env.ID() != 0 {
					env.AfterFunc(14*time.Second, func() { known = append(known, env.Lookup(0)) })
					return swim.Layer{}
				}
				announce := func() { env.Apply(swim.Change{Update: swim.Update{Member: 0, State: swim.Alive}}) }
				if env.AfterFunc(10*time.Second, announce); c.again {
					env.AfterFunc(10499*time.Millisecond, announce)
				}
				return swim.Layer{}
			})
			onMemberZero(t, "holds", func(env *swim.Env) swim.Layer {
				return swim.Layer{Apply: func(c swim.Change, next func(swim.Change)) {
					if c.State == swim.Alive && c.Incarnation == 1 {
						env.AfterFunc(500*time.Millisecond, func() { next(c) })
					} else {
						next(c)
					}
				}}
			})
			mustRun(t, specOf(t, 1, eight, c.faults, `{system: {layers: [holds, announces]}, run: {duration: 15s}}`))
			require.Len(t, known, 7)
			for _, entry := range known {
				assert.Equal(t, c.want, entry)
			}
		})
	}
}

func TestReorderedAcksStayWithTheirProbes(t *testing.T) {
	onMemberZero(t, "swaps", func(*swim.Env) swim.Layer {
		var held func()
		return swim.Layer{Send: func(p swim.Packet, next func(swim.Packet)) {
			switch {
			case p.Kind != swim.Ack || p.Stream:
				next(p)
			case held == nil:
				held = func() { next(p) }
			default:
				next(p)
				held()
				held = nil
			}
		}}
	})
	c, err := NewWorld(nil).cluster(specOf(t, 1, eight, `system: {layers: [swaps]}`))
	require.NoError(t, err)
	probeOf, acks := map[probeID]scenario.Probe{}, 0
	c.log.OnMessage(scenario.Written, func(_ time.Duration, m *scenario.Message) {
		switch content := m.Content.(*swim.Message); content.Kind {
		case swim.Ping, swim.PingReq:
			probeOf[probeID{m.From, content.Seq}] = m.Probe
		case swim.Ack:
			acks++
			assert.Equal(t, probeOf[probeID{m.To, content.Seq}], m.Probe)
		}
	})
	require.NoError(t, c.run(context.Background()))
	assert.Positive(t, acks)
}
