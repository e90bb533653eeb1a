package sim

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"regexp"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/trial/added"
	"github.com/swimlab/swimlab/internal/trial/scenario"
	"github.com/swimlab/swimlab/swim"
)

func addLayer(t testing.TB, name string, layer func(*swim.Env) swim.Layer) {
	newLayer := func(_ *struct{}, env *swim.Env) (swim.Layer, error) { return layer(env), nil }
	remove, err := added.Register([]added.Addition{added.Layer(name, struct{}{}, newLayer)}, "", nil)
	require.NoError(t, err)
	t.Cleanup(remove)
}

// passAll has every hook, draws random numbers, and changes nothing.
func passAll(env *swim.Env) swim.Layer {
	return swim.Layer{
		Send:      func(p swim.Packet, next func(swim.Packet)) { next(p) },
		Receive:   func(p swim.Packet, next func(swim.Packet)) { next(p) },
		Apply:     func(c swim.Change, next func(swim.Change)) { next(c) },
		Timeout:   func(_ swim.TimeoutKind, _ swim.ID, d time.Duration) time.Duration { return d },
		Event:     func(swim.Event) { env.Rand().Uint64() },
		ConnState: func(swim.ID, uint32, swim.ConnState) {},
	}
}

const eight = `
system: {protocol: swim, preset: lan, members: 8, wire: {codec: memberlist}}
network: {latency: 1ms}
run: {duration: 60s}
measure: [false_positives, verdicts_on_impaired, verdict_s, bytes_sent, flaps]`

func TestLayersThatDoNothingChangeNoByte(t *testing.T) {
	addLayer(t, "one", passAll)
	addLayer(t, "two", passAll)
	// A connection takes some of the simulator's own events, and a trace words a verdict more carefully.
	steps := regexp.MustCompile(`after \d+ events|"events":\d+|, or a layer ended it`)
	variants := maps.Clone(chaosOf)
	delete(variants, "deployed, with Lifeguard, and contents")
	variants["witnesses"] = `system: {preset: witness, protocol_period: 500ms, ping_timeout: 100ms}`
	for name, variant := range variants {
		t.Run(name, func(t *testing.T) {
			with := evidence(t, specOf(t, 7, chaos, variant, `system: {layers: [one, two]}`))
			without := evidence(t, specOf(t, 7, chaos, variant))
			assert.True(t, steps.ReplaceAllString(without, "") == steps.ReplaceAllString(with, ""))
		})
	}
}

// The model is that of lifeguard2018/interval, in a smaller group.
func TestALayerThatDoesNothingMeetsSlowMembersAsLifeguardDoes(t *testing.T) {
	addLayer(t, "nothing", passAll)
	const slow = `
system:
  {protocol: swim, preset: memberlist-2017, members: 32, reconnect_interval: 30s, wire: {codec: memberlist, contents: consul-0.8, compress: true, compress_every: 128},
   lifeguard: {lha_probe: true, lha_suspicion: true, buddy: true, beta: 2}}
network: {latency: {uniform: [100us, 500us]}}
faults:
  - at: 15s
    slow: {members: 8, blocked: 16384ms, normal: 64ms, for: 105s, whole_blocks: true,
           per_message: 80us, per_update: 4us, per_send: 70us, send_first: true, streams_apart: true, per_core: 8, backlog: 250, dial_wait: 10s}
run: {warmup: 15s}
measure: [false_positives, refutations, messages_sent, bytes_sent]`
	for seed := range uint64(3) {
		without := mustRun(t, specOf(t, seed, slow)).Samples
		assert.Positive(t, without["false_positives"][0])
		assert.Equal(t, without, mustRun(t, specOf(t, seed, slow, `system: {layers: [nothing]}`)).Samples)
	}
}

func TestHooksRunInTheOrderOfTheList(t *testing.T) {
	calls := map[string]string{}
	for _, name := range []string{"z", "a", "fault"} {
		addLayer(t, name, func(env *swim.Env) swim.Layer {
			note := func(hook string) {
				if env.ID() == 0 && env.Now() > time.Second && len(calls[hook]) < len("z a fault ") {
					calls[hook] += name + " "
				}
			}
			return swim.Layer{
				Send:    func(p swim.Packet, next func(swim.Packet)) { next(p); note("send") },
				Receive: func(p swim.Packet, next func(swim.Packet)) { next(p); note("receive") },
				Apply:   func(c swim.Change, next func(swim.Change)) { next(c); note("apply") },
				Timeout: func(_ swim.TimeoutKind, _ swim.ID, d time.Duration) time.Duration { note("timeout"); return d },
			}
		})
	}
	mustRun(t, specOf(t, 1, eight, `
system: {layers: [z, a]}
faults: [{at: 1s, behave: {ids: [0], layers: [fault], healthy: true}}, {at: 5s, crash: {ids: [1]}}]`))
	assert.Equal(t, map[string]string{"send": "z a fault ", "timeout": "z a fault ", "receive": "fault a z ", "apply": "fault a z "}, calls)
}

func TestPayloadsArriveFitAndAreCounted(t *testing.T) {
	var onAcks, onUpdates, onGossip, wrong, distances, largest int
	addLayer(t, "signs", func(env *swim.Env) swim.Layer {
		sign := func(id swim.ID) []byte { return append(make([]byte, 40), env.Name(id)...) }
		env.AfterFunc(time.Second, func() {
			env.Send(swim.Packet{Peer: (env.ID() + 1) % 64, Message: swim.Message{Kind: swim.Gossip}, Payload: sign(env.ID())})
		})
		count := func(n *int, payload []byte, of swim.ID) {
			*n++
			if string(payload) != string(sign(of)) {
				wrong++
			}
		}
		return swim.Layer{
			MaxPayload: 64,
			Send: func(p swim.Packet, next func(swim.Packet)) {
				if p.Kind == swim.Ack {
					p.Payload = sign(env.ID())
				}
				next(p)
			},
			Receive: func(p swim.Packet, next func(swim.Packet)) {
				if _, known := env.Distance(p.Peer); known {
					distances++
				}
				if p.Kind == swim.Ack && !p.Stream {
					count(&onAcks, p.Payload, p.Peer)
				} else if p.Payload != nil {
					count(&onGossip, p.Payload, p.Peer)
				}
				next(p)
			},
			Apply: func(c swim.Change, next func(swim.Change)) {
				if c.Local {
					c.Payload = sign(env.ID())
				} else if c.Payload != nil {
					count(&onUpdates, c.Payload, c.From)
				}
				next(c)
			},
		}
	})
	addLayer(t, "other", passAll)
	c, err := NewWorld(nil).cluster(specOf(t, 1, `
system: {protocol: swim, preset: lan, members: 64, coordinates: {preset: serf}, wire: {codec: memberlist, name_bytes: 8}, layers: [signs, other]}
network: {latency: 1ms}
faults: [{at: 5s, crash: {members: 40}}]
run: {duration: 30s}`))
	require.NoError(t, err)
	size := c.sizeOfMessages()
	c.log.OnMessage(scenario.Sent, func(_ time.Duration, m *scenario.Message) {
		if !m.Content.(*swim.Message).Stream {
			largest = max(largest, size(m))
		}
	})
	require.NoError(t, c.run(context.Background()))
	assert.Positive(t, min(onAcks, onUpdates, distances))
	assert.Equal(t, 64, onGossip)
	assert.Zero(t, wrong)
	assert.InDelta(t, 1300, largest, 100, "datagrams are full, and none is larger than 1,400 bytes")
}

func TestOneByteOfPayloadCostsSeven(t *testing.T) {
	addLayer(t, "byte", func(*swim.Env) swim.Layer {
		return swim.Layer{MaxPayload: 1, Send: func(p swim.Packet, next func(swim.Packet)) { p.Payload = []byte{1}; next(p) }}
	})
	for _, wire := range []string{"{}", "{contents: memberlist}"} {
		quiet := `{system: {push_pull_interval: 0s, wire: ` + wire + `}, measure: [bytes_sent, messages_sent]}`
		without, with := mustRun(t, specOf(t, 1, eight, quiet)).Samples, mustRun(t, specOf(t, 1, eight, quiet, `system: {layers: [byte]}`)).Samples
		assert.Equal(t, without["bytes_sent"][0]+7*without["messages_sent"][0], with["bytes_sent"][0], wire)
	}
}

func TestAFaultsLayerActsWhileItLastsAndMayCrashItsMember(t *testing.T) {
	var ticks int
	addLayer(t, "ticking", func(env *swim.Env) swim.Layer {
		var tick func()
		tick = func() { ticks++; env.AfterFunc(time.Second, tick) }
		env.AfterFunc(time.Second, tick)
		env.AfterFunc(time.Second, func() { ticks += 100 })()
		return swim.Layer{}
	})
	addLayer(t, "ending", func(env *swim.Env) swim.Layer {
		env.AfterFunc(time.Second, env.Crash)
		return swim.Layer{}
	})
	o := mustRun(t, specOf(t, 1, eight, `
faults:
  - {at: 1s, behave: {members: 1, for: 4500ms, layers: [ticking], healthy: true}}
  - {at: 2s, behave: {members: 1, layers: [ending], healthy: true}}`))
	assert.Equal(t, 5, ticks, "four, and the timer that was set when the fault ended")
	assert.Len(t, o.Samples["verdict_s"], 1)
}

func TestTheAuthorOfAFaultSaysWhetherItsMembersAreHealthy(t *testing.T) {
	addLayer(t, "deaf", func(*swim.Env) swim.Layer { return swim.Layer{Receive: func(swim.Packet, func(swim.Packet)) {}} })
	const fault = `{system: {push_pull_interval: 0s, reconnect_interval: 0s}, faults: [{at: 1s, behave: {ids: [0], layers: [deaf], healthy: %v}}]}`
	healthy, impaired := mustRun(t, specOf(t, 1, eight, fmt.Sprintf(fault, true))).Samples, mustRun(t, specOf(t, 1, eight, fmt.Sprintf(fault, false))).Samples
	assert.Equal(t, []float64{7}, impaired["verdicts_on_impaired"], "it acks no ping, also none over TCP")
	assert.Equal(t, []float64{0}, healthy["verdicts_on_impaired"])
	assert.Equal(t, impaired["false_positives"][0]+7, healthy["false_positives"][0])
}

func TestAPartOfTheGroupRunsItsOwnLayersUntilItIsRestarted(t *testing.T) {
	made := map[string][]swim.ID{}
	for _, name := range []string{"old", "new"} {
		addLayer(t, name, func(env *swim.Env) swim.Layer {
			made[name] = append(made[name], env.ID())
			return swim.Layer{}
		})
	}
	mustRun(t, specOf(t, 1, eight, `
system: {members: 5, layers: [new], mixed: [{members: 2, layers: [old]}, {members: 1, layers: []}]}
faults: [{at: 5s, restart: {ids: [0], down: 1s, same_name: true}}, {at: 9s, join: {members: 1}}]`))
	assert.Equal(t, map[string][]swim.ID{"old": {0, 1}, "new": {3, 4, 0, 5}}, made)
}

func TestAVerdictThatIsDroppedComesAgain(t *testing.T) {
	addLayer(t, "twice", func(*swim.Env) swim.Layer {
		dropped := false
		return swim.Layer{Apply: func(c swim.Change, next func(swim.Change)) {
			if c.Local && c.State == swim.Faulty && !dropped {
				dropped = true
				return
			}
			next(c)
		}}
	})
	const crash = `faults: [{at: 1s, crash: {members: 1}}]`
	for _, preset := range []string{`system: {preset: lan}`, `system: {preset: witness}`} {
		usual := mustRun(t, specOf(t, 1, eight, crash, preset)).Samples["verdict_s"][0]
		later := mustRun(t, specOf(t, 1, eight, crash, preset, `system: {layers: [twice]}`)).Samples["verdict_s"][0]
		assert.InDelta(t, usual+4, later, 0.01, "one more timeout of a confirmed suspicion")
	}
}

func TestATimeoutIsChangedForOnePeer(t *testing.T) {
	addLayer(t, "lenient", func(*swim.Env) swim.Layer {
		return swim.Layer{Timeout: func(t swim.TimeoutKind, peer swim.ID, d time.Duration) time.Duration {
			if t == swim.SuspicionTimeout && peer == 1 {
				return d + 20*time.Second
			}
			return d
		}}
	})
	verdicts := mustRun(t, specOf(t, 1, eight, `{system: {layers: [lenient]}, faults: [{at: 1s, crash: {ids: [1, 2]}}]}`)).Samples["verdict_s"]
	require.Len(t, verdicts, 2)
	assert.InDelta(t, 20, max(verdicts[0], verdicts[1])-min(verdicts[0], verdicts[1]), 5)
}

func TestMistakesWithLayersShowBeforeTheFirstTrial(t *testing.T) {
	type keys struct {
		Gain float64 `key:"gain"`
	}
	remove, err := added.Register([]added.Addition{added.Layer("picky", keys{1}, func(k *keys, _ *swim.Env) (swim.Layer, error) {
		if k.Gain < 0 {
			return swim.Layer{}, errors.New("expected a gain of 0 or more")
		}
		return swim.Layer{MaxPayload: 250 / int(k.Gain)}, nil
	})}, "", nil)
	require.NoError(t, err)
	defer remove()
	addLayer(t, "timing", func(*swim.Env) swim.Layer { return swim.Layer{Policy: swim.Policy{NackAfter: time.Second}} })
	for section, want := range map[string]string{
		`system: {layers: [pciky]}`:                                            `^system.layers.0: this program has no layer named pciky; expected one of frog, newton, patience, picky, rollcall, timing`,
		`system: {layers: [{picky: {gian: 1}}]}`:                               `^system.layers.0.picky.gian: unknown key`,
		`system: {layers: {picky: {gain: -1}}}`:                                `^system.layers.picky: the layer picky cannot run: expected a gain of 0 or more`,
		`system: {layers: [{picky: {gain: 0}}]}`:                               `^system.layers.0.picky: panic at layers_test.go:\d+: .*divide by zero`,
		`system: {layers: [picky, picky]}`:                                     `picky is listed twice`,
		`system: {layers: {picky: true, timing: true}}`:                        `picky and timing are in the same mapping, so their order is undefined`,
		`system: {layers: [timing]}`:                                           `the policies lifeguard and timing both set NackAfter`,
		`system: {preset: patient, layers: [picky]}`:                           `MaxPayload of 250; expected 0 to 243`,
		`system: {preset: patient, stream_fallback: false}`:                    `^system.preset: .*patience needs TCP pings`,
		`system: {mixed: [{members: 1, layers: [{patience: {for: -20s}}]}]}`:   `^system.mixed.0.layers.0.patience: .*-20s is not valid`,
		`faults: [{at: 1s, behave: {members: 1, layers: [picky]}}]`:            `^faults.0.behave.healthy: missing; expected true if`,
		`faults: [{at: 1s, behave: {members: 1, layers: [x], healthy: true}}]`: `^faults.0.behave.layers.0: this program has no layer named x`,
		`network: {hosts: {crash: kernel}}`:                                    `^network.hosts.crash: .*expected one of machine, process`,
	} {
		err := NewWorld(nil).Check(specOf(t, 1, eight, section))
		require.Error(t, err, section)
		assert.Regexp(t, want, err.Error())
	}
}

func TestMisuseOfTheEnvNamesTheLayersLine(t *testing.T) {
	ping := swim.Message{Kind: swim.Ping}
	for want, misuse := range map[string]func(*swim.Env){
		"sends to the handle 99, which no member has": func(env *swim.Env) { env.Send(swim.Packet{Peer: 99, Message: ping}) },
		"whose Peer is its own member":                func(env *swim.Env) { env.Send(swim.Packet{Peer: env.ID(), Message: ping}) },
		"expected at most its MaxPayload, which is 0": func(env *swim.Env) { env.Send(swim.Packet{Peer: 7, Message: ping, Payload: []byte{1}}) },
		`of the kind "no message"`:                    func(env *swim.Env) { env.Send(swim.Packet{Peer: 7}) },
		"with the state unknown":                      func(env *swim.Env) { env.Apply(swim.Change{}) },
		"set system.coordinates":                      func(env *swim.Env) { env.Distance(7) },
	} {
		t.Run(want, func(t *testing.T) {
			addLayer(t, "wrong", func(env *swim.Env) swim.Layer {
				if env.ID() == 0 {
					env.AfterFunc(time.Second, func() { misuse(env) })
				}
				return swim.Layer{}
			})
			defer func() { assert.Regexp(t, `^panic at layers(_test)?.go:\d+: .*`+want, added.Panic(recover()).Error()) }()
			mustRun(t, specOf(t, 1, eight, `system: {layers: [wrong]}`))
		})
	}
}

func TestALayerThatCallsItselfWithoutEndIsStopped(t *testing.T) {
	addLayer(t, "loop", func(env *swim.Env) swim.Layer {
		env.AfterFunc(time.Second, func() { env.PingTCP((env.ID() + 1) % 8) })
		return swim.Layer{ConnState: func(peer swim.ID, _ uint32, _ swim.ConnState) { env.PingTCP(peer) }}
	})
	defer func() {
		assert.ErrorContains(t, added.Panic(recover()), "the layer loop triggers its own hooks in an endless loop")
	}()
	mustRun(t, specOf(t, 1, eight, `system: {layers: [loop]}`))
}

func TestWhatBecomesOfAConnection(t *testing.T) {
	var got []string
	addLayer(t, "dial", func(env *swim.Env) swim.Layer {
		var own uint32
		note := func(what any) { got = append(got, fmt.Sprint(what, " ", env.Now().Round(time.Second))) }
		if env.ID() == 0 {
			env.AfterFunc(2*time.Second, func() { own = env.PingTCP(1) })
		}
		return swim.Layer{
			Timeout: func(t swim.TimeoutKind, _ swim.ID, d time.Duration) time.Duration {
				if t == swim.StreamTimeout {
					return 40 * time.Second
				}
				return d
			},
			ConnState: func(_ swim.ID, seq uint32, s swim.ConnState) {
				if seq == own {
					note(s)
				}
			},
			Receive: func(p swim.Packet, next func(swim.Packet)) {
				if p.Stream && p.Kind == swim.Ack && p.Seq == own {
					note(p.Kind)
				}
				next(p)
			},
		}
	})
	for _, x := range [][3]string{
		{"pause: {ids: [1], for: 29s}", "", "[dialing 2s established 2s ack 30s closed 30s]"},
		{"pause: {ids: [1], for: 49s}", "", "[dialing 2s established 2s closed 42s]"},
		{"pause: {ids: [1], for: 29s}", "stall: machine", "[dialing 2s failed 12s]"},
		{"pause: {ids: [1], for: 4s}", "stall: machine", "[dialing 2s established 5s ack 5s closed 5s]"},
		{"pause: {ids: [1], for: 29s}}, {at: 9s, crash: {ids: [1]}", "crash: process", "[dialing 2s established 2s closed 9s]"},
		{"crash: {ids: [1]}", "", "[dialing 2s failed 12s]"},
		{"crash: {ids: [1]}", "crash: process", "[dialing 2s refused 2s]"},
		{"crash: {ids: [1]}", "proxy: true", "[dialing 2s established 2s closed 42s]"},
		{"partition: {ids: [1]}", "", "[dialing 2s failed 12s]"},
		{"partition: {ids: [1]}", "firewall: reject", "[dialing 2s refused 2s]"},
	} {
		got = nil
		mustRun(t, specOf(t, 1, eight, fmt.Sprintf(`{system: {layers: [dial]}, network: {hosts: {%s}}, faults: [{at: 1s, %s}]}`, x[1], x[0])))
		assert.Equal(t, x[2], fmt.Sprint(got), x)
	}
}
