package swim_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/shell"
	"github.com/swimlab/swimlab/swim"
)

func TestInvalidArgumentsOfEnvAreExplained(t *testing.T) {
	l := newLayeredOn(t, func(h *shell.Host) { h.FirstIncarnation = 1 }, layerConfig())
	e := l.add("a", swim.Layer{MaxPayload: 1})
	send := func(peer swim.ID, m swim.Message) func() {
		return func() { e.Send(swim.Packet{Peer: peer, Message: m}) }
	}
	apply := func(u swim.Update) func() { return func() { e.Apply(swim.Change{Update: u}) } }
	for text, call := range map[string]func(){
		"sets a timer without a function":           func() { e.AfterFunc(T, nil) },
		"sends to the handle 500":                   send(500, swim.Message{Kind: swim.Ping}),
		"makes a packet about the handle 500":       send(1, swim.Message{Kind: swim.PingReq, Target: 500}),
		"makes a packet whose Peer is its own":      send(0, swim.Message{Kind: swim.Ping}),
		`makes a packet of the kind "join"`:         send(1, swim.Message{Kind: swim.Join}),
		`sends a packet of the kind "ack" over TCP`: send(1, swim.Message{Kind: swim.Ack, Stream: true}),
		"makes an update by the handle 500":         func() { e.Send(gossipTo(1, from(500, alive(2, 1)))) },
		"makes an update about the handle 500":      apply(suspect(500, 1)),
		"makes an update with the state unknown;":   apply(swim.Update{Member: 1, Incarnation: 1}),
		"makes an update with the state unknown (5": apply(swim.Update{Member: 1, Incarnation: 1, State: swim.Left + 1}),
		"applies suspect to its own member":         apply(suspect(0, 1)),
		"applies faulty to incarnation 0":           apply(faulty(1, 0)),
		"writes a payload of 2 bytes":               func() { e.Apply(swim.Change{Update: alive(1, 1), Payload: []byte{1, 2}}) },
		"emits a value about the handle 500":        func() { e.Emit("rtt", 500, 1) },
		"emits a value without a name":              func() { e.Emit("", 1, 1) },
		"marks the handle 500":                      func() { e.Mark(500, "slow", true) },
		"sets a mark without a name":                func() { e.Mark(1, "", true) },
	} {
		e.do(call)
		l.requirePanic("swim: the layer a " + text)
	}
	assert.Empty(t, l.sent)
	assert.Empty(t, l.reports)
	assert.Zero(t, l.Queued())

	e.do(apply(suspect(1, 1)))
	e.do(apply(alive(0, 0))) // the member chooses its own incarnation
	e.do(send(1, swim.Message{Kind: swim.Ack, Target: swim.Nobody, Updates: []swim.Update{from(swim.Nobody, suspect(2, 1))}}))
	assert.Empty(t, l.panics)
}

func TestInvalidArgumentsOfNextAreExplained(t *testing.T) {
	changing := func(change func(*swim.Packet)) func(swim.Packet, nextPacket) {
		return func(p swim.Packet, next nextPacket) { change(&p); next(p) }
	}
	for text, layer := range map[string]swim.Layer{
		"makes a packet for the handle 500":    {Send: changing(func(p *swim.Packet) { p.Peer = 500 })},
		"whose Peer is its own member":         {Send: changing(func(p *swim.Packet) { p.Peer = 0 })},
		`of the kind "ack" over TCP`:           {Send: changing(func(p *swim.Packet) { p.Stream = true })},
		"makes an update about the handle 500": {Send: changing(func(p *swim.Packet) { p.Updates[0].Member = 500 })},
		"writes a payload of 1 bytes":          {Send: changing(func(p *swim.Packet) { p.Payload = []byte{1} })},
		`of the kind "welcome"`:                {Receive: changing(func(p *swim.Packet) { p.Kind = swim.Welcome })},
		"adds updates to a packet":             {Receive: changing(func(p *swim.Packet) { p.Updates = refutations(1) })},
		"makes an update by the handle 500":    {Apply: func(c swim.Change, next nextChange) { c.From = 500; next(c) }},
	} {
		l := newLayered(t, layerConfig())
		l.add("a", layer)
		acks := l.hear(9, swim.Message{Kind: swim.Ping, Updates: []swim.Update{suspect(1, 0)}})
		l.requirePanic(text)
		assert.Equal(t, []sent{{Send: swim.Send{To: 9, Message: swim.Message{Kind: swim.Ack, Updates: []swim.Update{suspect(1, 0)}}}}}, acks, text)
	}
}

func TestHookCannotTurnATCPPingIntoAnAck(t *testing.T) {
	l := newLayered(t, layerConfig())
	sender := l.add("a", swim.Layer{})
	l.add("b", swim.Layer{Send: func(p swim.Packet, next nextPacket) { p.Kind = swim.Ack; next(p) }})
	sender.dial()
	l.requirePanic(`of the kind "ack" over TCP`)
}

func TestHookIsNotBlamedForWhatItForwardsUnchanged(t *testing.T) {
	l := newLayered(t, layerConfig())
	forward := recordPackets(new([]swim.Packet))
	l.add("a", swim.Layer{Send: forward, Receive: forward, Apply: recordChanges(new([]swim.Change))})
	l.hear(swim.Nobody, swim.Message{Kind: swim.Ack, Target: 500, Updates: []swim.Update{from(500, suspect(1, 0))}})
	l.hear(0, swim.Message{Kind: swim.Ping})
	assert.Empty(t, l.panics)
	assert.Equal(t, swim.Suspect, l.state(1))
}

func TestEnvCannotActFromAConstructorOrOutsideAHook(t *testing.T) {
	for name, act := range map[string]func(*swim.Env){
		"Send":    func(e *swim.Env) { e.Send(gossipTo(1)) },
		"PingTCP": func(e *swim.Env) { e.PingTCP(1) },
		"Apply":   func(e *swim.Env) { e.Apply(swim.Change{Update: suspect(1, 0)}) },
		"Emit":    func(e *swim.Env) { e.Emit("rtt", 1, 1) },
		"Mark":    func(e *swim.Env) { e.Mark(1, "slow", true) },
		"Crash":   (*swim.Env).Crash,
	} {
		l := newLayered(t, layerConfig())
		_, err := l.stack.Add("a", func(e *swim.Env) (swim.Layer, error) { act(e); return swim.Layer{}, nil })
		assert.ErrorContains(t, err, "panicked in its constructor", name)
		l.requirePanic("acts on its member from its constructor")

		layer := l.add("a", swim.Layer{})
		for _, call := range []func(){func() { act(layer.Env) }, func() { layer.AfterFunc(T, func() {}) }} {
			l.guard("", call)
			l.requirePanic("uses Env outside its hooks")
		}
	}
}

func TestPanicReachesAShellWithoutAGuard(t *testing.T) {
	l := newLayeredOn(t, func(h *shell.Host) { h.Guard = nil }, layerConfig())
	l.add("a", swim.Layer{Send: func(swim.Packet, nextPacket) {}, Event: func(swim.Event) { panic("oops") }})
	assert.Empty(t, l.hear(9, swim.Message{Kind: swim.Ping}))
	assert.PanicsWithValue(t, "oops", func() { l.learn(suspect(1, 0)) })
}

func TestHookThatPanicsForwardsItsArgumentOnceAndDoesNothingElse(t *testing.T) {
	l := newLayered(t, layerConfig())
	var layer addedLayer
	fail := func(forward func()) {
		forward()
		layer.AfterFunc(rtt, forward)
		layer.AfterFunc(0, forward)
		layer.Mark(1, "slow", true)
		panic("oops")
	}
	packetHook := func(p swim.Packet, next nextPacket) { p.Seq++; fail(func() { next(p) }) }
	var before []string
	l.add("a", reads(1, &before))
	layer = l.add("failing", swim.Layer{
		Send: packetHook, Receive: packetHook,
		Apply: func(c swim.Change, next nextChange) { c.State = swim.Left; fail(func() { next(c) }) },
	})
	fired := false
	layer.do(func() { layer.AfterFunc(rtt, func() { fired = true }) })
	ping := ackWithPayloads(t)
	ping.Kind = swim.Ping
	l.hear(9, ping)
	l.wait(T / 2)

	assert.Equal(t, []string{"oops", "oops", "oops"}, l.panics)
	l.panics = nil
	assert.Equal(t, []string{"packet:A", "change:A"}, before)
	assert.Equal(t, swim.Suspect, l.state(1))
	require.Len(t, l.sent, 1)
	assert.Equal(t, ping.Seq, l.sent[0].Message.Seq)
	assert.Empty(t, l.reports)
	assert.True(t, fired, "an earlier timer is unaffected")
}

func TestPanicKeepsThePayloadsAndActionsOfOtherLayers(t *testing.T) {
	l := newLayered(t, layerConfig())
	sender := l.add("a", swim.Layer{MaxPayload: 1})
	l.add("b", swim.Layer{Send: func(swim.Packet, nextPacket) { panic("oops") }})
	sender.do(func() {
		sender.Send(swim.Packet{Peer: 1, Message: swim.Message{Kind: swim.Gossip}, Payload: []byte{1}})
		sender.Mark(1, "slow", true)
	})
	l.requirePanic("oops")
	require.Len(t, l.sent, 1)
	assert.NotEmpty(t, shell.AttachmentOf(&l.sent[0].Message).OnMessage())
	assert.Len(t, l.reports, 1)
}

func TestChangeKeepsItsPayloadWhenApplyPanics(t *testing.T) {
	l := newLayered(t, layerConfig())
	l.add("a", swim.Layer{MaxPayload: 1, Apply: func(swim.Change, nextChange) { panic("oops") }})
	l.hear(9, ackWithPayloads(t))
	l.requirePanic("oops")
	assert.NotEmpty(t, shell.AttachmentOf(new(l.ping())).OnUpdate(suspect(1, 0)))
}

func TestPeriodicTimerSurvivesAPanic(t *testing.T) {
	for _, interval := range []time.Duration{1, rtt} {
		l := newLayered(t, layerConfig())
		layer := l.add("a", swim.Layer{})
		var work func()
		work = func() { layer.AfterFunc(interval, work); panic("oops") }
		layer.do(func() { layer.AfterFunc(0, func() {}) })
		l.wait(1)
		layer.do(work) // not a timer's callback, so its timer is canceled
		l.wait(interval)
		l.requirePanic("oops")

		layer.do(func() { layer.AfterFunc(interval, work) })
		l.wait(3 * interval)
		assert.Len(t, l.panics, 3)
		l.panics = nil
	}
}

func TestEndlessLoopsOfTimersAndPostsPanic(t *testing.T) {
	const enough = 10_010
	after := func(d time.Duration) func(*swim.Env, func()) {
		return func(e *swim.Env, f func()) { e.AfterFunc(d, f) }
	}
	for _, c := range []struct {
		schedule  func(*swim.Env, func())
		simulated bool
		panic     string
	}{
		{after(time.Microsecond - 1), false, "repeats a timer of 999ns in an endless loop"},
		{after(time.Microsecond), true, ""},
		{(*swim.Env).Post, true, "calls Env.Post in an endless loop"},
		{(*swim.Env).Post, false, ""},
	} {
		l := newLayeredOn(t, func(h *shell.Host) { h.Simulated = c.simulated }, layerConfig())
		layer, calls := l.add("a", swim.Layer{}), 0
		var repeat func()
		repeat = func() {
			if calls++; calls < enough {
				c.schedule(layer.Env, repeat)
			}
		}
		layer.do(func() { layer.AfterFunc(rtt, repeat) })
		l.wait(2 * rtt)
		if c.panic == "" {
			assert.Equal(t, enough, calls)
			continue
		}
		l.requirePanic(c.panic)
		assert.Equal(t, 10_001, calls)
		var other addedLayer
		other = l.add("b", swim.Layer{Event: func(swim.Event) { c.schedule(other.Env, func() {}) }})
		l.learn(suspect(1, 0))
		assert.Empty(t, l.panics, "the next timer starts a new count")
	}
}

func TestHooksThatTriggerEachOtherEndlesslyAreStopped(t *testing.T) {
	l := newLayered(t, layerConfig())
	var layer addedLayer
	calls := 0
	layer = l.add("a", swim.Layer{Event: func(e swim.Event) {
		if calls++; calls < 1000 {
			reversal := suspect(1, e.Incarnation)
			if e.Kind == swim.Suspected {
				reversal = alive(1, e.Incarnation+1)
			}
			layer.Apply(swim.Change{Update: reversal})
			layer.Send(gossipTo(1)) // dropped with the loop, or else each level could start another
		}
	}})
	l.learn(suspect(1, 0))
	l.requirePanic("triggers its own hooks in an endless loop")
	assert.Equal(t, 256, calls)
	layer.do(func() { layer.Send(gossipTo(1)) })
	assert.Len(t, l.sent, 1, "the layer works again")
}
