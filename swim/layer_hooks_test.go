package swim_test

import (
	"math/rand/v2"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/shell"
	"github.com/swimlab/swimlab/swim"
)

func TestReceiveAndApplyRunBackwardAndOtherHooksForward(t *testing.T) {
	l, calls := newLayered(t, layerConfig()), map[string]string{}
	var last addedLayer
	for _, name := range []string{"a", "b", "c"} {
		// Each hook records its call after next, so a nested call would reverse the order.
		last = l.add(name, swim.Layer{
			Send:      func(p swim.Packet, next nextPacket) { next(p); calls["send"] += name },
			Receive:   func(p swim.Packet, next nextPacket) { next(p); calls["receive"] += name },
			Apply:     func(c swim.Change, next nextChange) { next(c); calls["apply"] += name },
			Event:     func(swim.Event) { calls["event"] += name },
			ConnState: func(swim.ID, uint32, swim.ConnState) { calls["conn"] += name },
			Timeout: func(kind swim.TimeoutKind, _ swim.ID, d time.Duration) time.Duration {
				calls[kind.String()] += name
				return d
			},
		})
	}
	l.hear(9, swim.Message{Kind: swim.Ping, Updates: []swim.Update{suspect(1, 0)}})
	last.do(func() { last.PingTCP(1) })
	assert.Equal(t, map[string]string{
		"receive": "cba", "apply": "cba", "send": "abc", "event": "abc", "conn": "abc", "suspicion timeout": "abc", "stream timeout": "abc",
	}, calls)
}

func TestActionsTakeEffectInOrderAfterTheHookReturns(t *testing.T) {
	l := newLayered(t, layerConfig())
	var layer addedLayer
	layer = l.add("a", swim.Layer{Receive: func(p swim.Packet, next nextPacket) {
		layer.Send(gossipTo(1))
		layer.Apply(swim.Change{Update: suspect(2, 0)})
		layer.Send(gossipTo(3))
		next(p)
		layer.Apply(swim.Change{Update: faulty(4, 0)})
		assert.Equal(t, []swim.State{swim.Alive, swim.Alive}, []swim.State{l.state(2), l.state(5)})
	}})
	l.learn(suspect(5, 0))
	require.Len(t, l.sent, 2)
	assert.Empty(t, l.sent[0].Message.Updates)
	assert.Equal(t, []swim.Update{from(0, suspect(2, 0))}, l.sent[1].Message.Updates)
	require.Len(t, l.events, 3)
	assert.Equal(t, []swim.ID{2, 5, 4}, []swim.ID{l.events[0].Member, l.events[1].Member, l.events[2].Member})
}

func TestSendAndReceiveCanDropChangeAndRepeatAPacket(t *testing.T) {
	for name, c := range map[string]struct {
		hook func(swim.Packet, nextPacket)
		acks []string // the recipient and sequence number of each
	}{
		"forward": {func(p swim.Packet, next nextPacket) { next(p) }, []string{"9 7"}},
		"drop":    {func(swim.Packet, nextPacket) {}, nil},
		"change":  {func(p swim.Packet, next nextPacket) { p.Peer, p.Seq = 3, 8; next(p) }, []string{"3 8"}},
		"repeat":  {func(p swim.Packet, next nextPacket) { next(p); p.Seq++; next(p) }, []string{"9 7", "9 8"}},
	} {
		for _, layer := range []swim.Layer{{Send: c.hook}, {Receive: c.hook}} {
			l := newLayered(t, layerConfig())
			l.add("a", layer)
			var acks []string
			for _, s := range l.hear(9, swim.Message{Kind: swim.Ping, Seq: 7}) {
				acks = append(acks, words(s.To, s.Message.Seq))
			}
			assert.Equal(t, c.acks, acks, name)
		}
	}
}

func TestLayersFurtherOnSeeWhatAHookChangedOrPanickedOn(t *testing.T) {
	for _, panics := range []bool{false, true} {
		l := newLayered(t, layerConfig())
		var packets []swim.Packet
		var changes []swim.Change
		finish := func() {
			if panics {
				panic("oops")
			}
		}
		l.add("a", swim.Layer{Receive: recordPackets(&packets), Apply: recordChanges(&changes)})
		l.add("b", swim.Layer{
			Receive: func(p swim.Packet, next nextPacket) { p.Seq++; next(p); finish() },
			Apply:   func(c swim.Change, next nextChange) { c.Incarnation++; next(c); finish() },
			Send:    func(p swim.Packet, next nextPacket) { p.Updates = nil; next(p); finish() },
		})
		l.add("c", swim.Layer{Send: recordPackets(&packets)})
		l.hear(9, swim.Message{Kind: swim.Ping, Updates: refutations(1)})
		assert.Len(t, packets, 2)
		assert.Len(t, changes, 1)
		l.panics = nil
	}
}

func TestEveryKindOfPacketPassesThroughSendAndReceive(t *testing.T) {
	l := newLayered(t, layerConfig())
	l.silent = true
	var seen []swim.Packet
	sender := l.add("a", swim.Layer{})
	l.add("b", swim.Layer{Send: recordPackets(&seen), Receive: recordPackets(&seen)})
	for _, kind := range []swim.Kind{swim.Ping, swim.PingReq, swim.Ack, swim.Nack, swim.Gossip} {
		p := swim.Packet{Peer: 1, Message: swim.Message{Kind: kind, Seq: 70, Target: 1}}
		seen = nil
		sender.do(func() { sender.Send(p) })
		l.hear(p.Peer, p.Message)
		require.GreaterOrEqual(t, len(seen), 2, kind)
		assert.Equal(t, []swim.Packet{p, p}, seen[:2])
	}
}

func TestDelayedOutgoingPacketKeepsItsPiggybackedUpdates(t *testing.T) {
	l := newLayered(t, layerConfig())
	var layer addedLayer
	layer = l.add("a", swim.Layer{Send: delay[swim.Packet](&layer, rtt)})
	for _, u := range []swim.Update{alive(1, 1), alive(1, 2)} { // the second ack reuses the memory of the first
		require.Empty(t, l.hear(9, swim.Message{Kind: swim.Ping, Updates: []swim.Update{u}}))
	}
	acks := l.wait(T / 2)
	require.Equal(t, []time.Duration{rtt, rtt}, timesOf(acks))
	assert.Equal(t, []swim.Update{alive(1, 1)}, acks[0].Message.Updates)
	assert.Equal(t, []swim.Update{alive(1, 2)}, acks[1].Message.Updates)
}

func TestPacketIsCopiedWhenItIsForwardedOrSent(t *testing.T) {
	l := newLayered(t, layerConfig())
	first := l.add("a", swim.Layer{})
	l.add("b", swim.Layer{Send: func(p swim.Packet, next nextPacket) { next(p); p.Updates[0] = alive(3, 0) }})
	first.do(func() {
		p := gossipTo(1, alive(2, 0))
		first.Send(p)
		p.Updates[0] = alive(4, 0)
	})
	require.Len(t, l.sent, 1)
	assert.Equal(t, []swim.Update{alive(2, 0)}, l.sent[0].Message.Updates)
}

func TestUpdatesOfAnIncomingPacketAreHiddenAndShareItsFate(t *testing.T) {
	l := newLayered(t, layerConfig())
	var layer addedLayer
	var changes []swim.Change
	layer = l.add("a", swim.Layer{Apply: recordChanges(&changes), Receive: func(p swim.Packet, next nextPacket) {
		assert.Empty(t, p.Updates)
		if p.Peer == 9 {
			layer.AfterFunc(rtt, func() { next(p) })
		}
	}})
	buffer := []swim.Update{suspect(1, 0)}
	l.learn(buffer...)
	buffer[0] = suspect(2, 0) // a shell may reuse the message
	l.hear(8, swim.Message{Kind: swim.Gossip, Updates: buffer})
	assert.Empty(t, changes)
	l.wait(rtt)
	assert.Equal(t, []swim.Change{{Update: suspect(1, 0)}}, changes)
	assert.Equal(t, []swim.State{swim.Suspect, swim.Alive}, []swim.State{l.state(1), l.state(2)})
}

func TestJoinsAndPushPullsBypassSendAndReceiveButNotApply(t *testing.T) {
	for kind, replies := range map[swim.Kind]int{swim.Join: 1, swim.Welcome: 0, swim.PushPull: 1, swim.PushPullReply: 0} {
		l := newLayered(t, layerConfig())
		var changes []swim.Change
		drop := func(swim.Packet, nextPacket) {}
		l.add("a", swim.Layer{Send: drop, Receive: drop, Apply: recordChanges(&changes)})
		assert.Len(t, l.hear(9, swim.Message{Kind: kind, Updates: []swim.Update{alive(9, 1)}}), replies, kind)
		assert.Equal(t, []swim.Change{{Update: alive(9, 1)}}, changes, kind)
	}
}

func TestEventSeesEachEventOnceAndAFailedProbeBeforeItsSuspicion(t *testing.T) {
	l := newLayered(t, layerConfig(func(c *swim.Config) { c.ReapAfter = T }), probesFirstPeer())
	l.silent = true
	var events []swim.Event
	l.add("a", swim.Layer{
		Event: func(e swim.Event) { events = append(events, e) },
		Apply: func(c swim.Change, next nextChange) {
			if c.State == swim.Suspect {
				assert.Equal(t, swim.ProbeFailed, events[len(events)-1].Kind)
			}
			next(c)
		},
	})
	l.wait(3*T + suspicionTime)
	l.leave()
	l.leave()
	assert.Subset(t, kinds(swim.Output{Events: events}), []swim.EventKind{swim.Suspected, swim.DeclaredFaulty, swim.Reaped, swim.Stopped})
	assert.Equal(t, l.events, events)
}

func TestEventSeesTheListAsItsChangeLeftIt(t *testing.T) {
	l := newLayered(t, layerConfig())
	var states []swim.State
	l.add("a", swim.Layer{Event: func(e swim.Event) { states = append(states, l.state(e.Member)) }})
	l.learn(suspect(1, 0), alive(1, 1), left(1, 1))
	assert.Equal(t, []swim.State{swim.Suspect, swim.Alive, swim.Left}, states)
}

func TestStoppedMemberCallsNoHooksOrCallbacks(t *testing.T) {
	l := newLayered(t, layerConfig())
	var calls []string
	var layer addedLayer
	layer = l.add("a", swim.Layer{
		Receive:   func(swim.Packet, nextPacket) { calls = append(calls, "receive") },
		ConnState: func(swim.ID, uint32, swim.ConnState) { calls = append(calls, "conn") },
		Event:     func(swim.Event) { layer.Send(gossipTo(1)); layer.Mark(1, "slow", true) },
	})
	layer.do(func() { layer.AfterFunc(rtt, func() { calls = append(calls, "timer") }) })
	l.leave()
	l.leave()
	require.True(t, l.Stopped())
	l.learn()
	l.stack.SetConnState(1, 1, swim.ConnClosed)
	l.stack.Propose(suspect(1, 0), "", func(swim.Update) { calls = append(calls, "take") })
	layer.do(func() { calls = append(calls, "post") })
	l.wait(T)
	assert.Empty(t, calls)
	assert.Empty(t, l.sent)
	assert.Empty(t, l.reports)
}

func TestLayerThatForwardsEverythingChangesNothing(t *testing.T) {
	unwitnessed := swim.Policy{NackAfter: rtt, LastProbe: &swim.LastProbe{
		KeepUnwitnessed: true, Demand: func(int, time.Duration) (int, time.Duration) { return 1, T },
	}}
	run := func(cfg swim.Config, withLayer bool) *layered {
		cfg.FixedSuspicionTimeout = suspicionTime
		l := newUnlayered(t, cfg, confirmable(), unwitnessed)
		if withLayer {
			l = newLayered(t, cfg, confirmable(), unwitnessed)
			var layer addedLayer
			layer = l.add("a", swim.Layer{
				Send: recordPackets(new([]swim.Packet)), Receive: recordPackets(new([]swim.Packet)), Apply: recordChanges(new([]swim.Change)),
				Timeout: func(_ swim.TimeoutKind, _ swim.ID, d time.Duration) time.Duration { layer.Rand().Uint64(); return d },
			})
		}
		l.wait(2*T + rtt)
		l.hear(9, swim.Message{Kind: swim.Welcome, Updates: []swim.Update{alive(4, 1)}})
		l.hear(5, swim.Message{Kind: swim.Join, Updates: []swim.Update{alive(5, 1)}})
		l.hear(9, swim.Message{Kind: swim.PingReq, Target: 6, Nack: true})
		l.learn(suspect(0, 0), suspect(1, 0), from(2, suspect(1, 0)), left(3, 0))
		l.silent = true
		l.wait(10 * T)
		return l
	}
	for _, cfg := range []swim.Config{paper(), swim.Deployed(), swim.Recommended()} {
		plain, passing := run(cfg, false), run(cfg, true)
		assert.Equal(t, plain.events, passing.events)
		assert.Equal(t, words(plain.sent), words(passing.sent))
	}
}

// The member isn't woken for rounds of gossip while it has nothing to send, and must not make up for them.
func TestLayersUpdateWaitsForTheNextRoundOfGossip(t *testing.T) {
	for name, trigger := range map[string]func(*layered){
		"Receive":   func(l *layered) { l.learn() },
		"ConnState": func(l *layered) { l.stack.SetConnState(1, 1, swim.ConnEstablished); l.flush() },
	} {
		l := newLayered(t, layerConfig(func(c *swim.Config) { c.GossipInterval, c.GossipNodes = rtt, 1 }))
		l.wait(T + T/2)
		var layer addedLayer
		accuse := func() { layer.Apply(swim.Change{Update: suspect(1, 0)}) }
		layer = l.add("a", swim.Layer{
			Receive:   func(swim.Packet, nextPacket) { accuse() },
			ConnState: func(swim.ID, uint32, swim.ConnState) { accuse() },
		})
		trigger(l)
		assert.GreaterOrEqual(t, l.Deadline(), l.now, name)
		assert.Len(t, ofKind(l.wait(rtt), swim.Gossip), 1, name)
	}
}

func TestReceiveSeesNothingBeforeTheMemberStarts(t *testing.T) {
	h := shell.Host{NewRand: func(string) *rand.Rand { return nil }, Now: func() time.Duration { return 0 }}
	var seen []swim.Packet
	stack := shell.NewStack(process(0, layerConfig()), h)
	_, err := stack.Add("a", func(*swim.Env) (swim.Layer, error) { return swim.Layer{Receive: recordPackets(&seen)}, nil })
	require.NoError(t, err)
	stack.Handle(1, &swim.Message{Kind: swim.Ping})
	assert.Empty(t, seen)
}
