package swim_test

import (
	"errors"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/swim"
)

func TestConstructorMaySetTimers(t *testing.T) {
	l := newLayered(t, layerConfig())
	_, err := l.stack.Add("a", func(env *swim.Env) (swim.Layer, error) {
		env.AfterFunc(rtt, func() { env.Send(gossipTo(1)) })
		return swim.Layer{}, nil
	})
	require.NoError(t, err)
	assert.Equal(t, []time.Duration{rtt}, timesOf(l.wait(T/2)))
}

func TestRejectedLayerLeavesNoHooksOrTimers(t *testing.T) {
	l := newLayered(t, layerConfig())
	var calls []string
	first := l.add("a", swim.Layer{})
	first.do(func() { first.AfterFunc(rtt, func() { calls = append(calls, "first layer's timer") }) })
	for text, c := range map[string]struct {
		maxPayload int
		err        error
	}{"bad setting": {0, errors.New("bad setting")}, "MaxPayload": {-1, nil}} {
		_, err := l.stack.Add("b", func(env *swim.Env) (swim.Layer, error) {
			env.AfterFunc(0, func() { calls = append(calls, "timer") })
			return swim.Layer{MaxPayload: c.maxPayload, Event: func(swim.Event) { calls = append(calls, "event") }}, c.err
		})
		assert.ErrorContains(t, err, text)
	}
	l.learn(suspect(1, 0))
	l.wait(rtt)
	assert.Equal(t, []string{"first layer's timer"}, calls)
}

func TestRemovedLayersMarksAreCleared(t *testing.T) {
	l := newLayered(t, layerConfig())
	a, b := l.add("a", swim.Layer{}), l.add("b", swim.Layer{})
	a.do(func() { a.Mark(1, "slow", true) })
	b.do(func() { b.Mark(1, "far", true) })
	a.remove()
	assert.Equal(t, []string{"mark 1 slow true", "mark 1 far true", "mark 1 slow false"}, l.reports)
}

func TestRemovedLayerStillForwardsWhatItDelayed(t *testing.T) {
	l := newLayered(t, layerConfig())
	var layer addedLayer
	layer = l.add("a", swim.Layer{Send: delay[swim.Packet](&layer, rtt), Apply: delay[swim.Change](&layer, rtt)})
	require.Empty(t, l.hear(9, swim.Message{Kind: swim.Ping, Updates: []swim.Update{suspect(1, 0)}}))
	layer.remove()
	assert.Len(t, l.wait(rtt), 1)
	assert.Equal(t, swim.Suspect, l.state(1))
}

func TestRemovedLayersTimerCannotAct(t *testing.T) {
	l := newLayered(t, layerConfig())
	layer := l.add("a", swim.Layer{})
	var calls []string
	layer.do(func() {
		layer.AfterFunc(rtt, func() {
			calls = append(calls, "pending timer")
			layer.Send(gossipTo(1))
			layer.Apply(swim.Change{Update: suspect(1, 0)})
			layer.Mark(1, "slow", true)
			layer.Emit("rtt", 1, 1)
			layer.Crash()
			layer.AfterFunc(0, func() { calls = append(calls, "new timer") })
			layer.Post(func() { calls = append(calls, "post") })
		})
	})
	layer.remove()
	assert.Empty(t, l.wait(T/2))
	assert.Equal(t, []string{"pending timer"}, calls)
	assert.Empty(t, l.events)
	assert.Empty(t, l.reports)
}

func TestRemovedLayerSeesNothingThatAnotherLayerDelayed(t *testing.T) {
	l := newLayered(t, layerConfig())
	var first, last addedLayer
	var packets []swim.Packet
	var changes []swim.Change
	first = l.add("a", swim.Layer{Send: delay[swim.Packet](&first, rtt)})
	middle := l.add("b", swim.Layer{
		Send: recordPackets(&packets), Receive: recordPackets(&packets), Apply: recordChanges(&changes),
		Event: func(e swim.Event) { t.Errorf("the removed layer saw %v", e) },
	})
	last = l.add("c", swim.Layer{Receive: delay[swim.Packet](&last, rtt), Apply: delay[swim.Change](&last, rtt)})
	l.hear(9, swim.Message{Kind: swim.Ping})
	l.wait(rtt) // the ack now waits in the first layer
	l.learn(suspect(1, 0))
	l.hear(9, swim.Message{Kind: swim.PushPullReply, Updates: []swim.Update{suspect(2, 0)}})
	middle.remove()
	packets = nil
	assert.Len(t, l.wait(2*rtt), 1)
	assert.Len(t, l.events, 2)
	assert.Empty(t, packets)
	assert.Empty(t, changes)
}

func TestLayersHearOfAReapedMemberAtOnceAndCannotActOnIt(t *testing.T) {
	l := newLayered(t, layerConfig())
	l.learn(faulty(1, 0))
	var layer addedLayer
	var events []swim.Event
	layer = l.add("a", swim.Layer{Event: func(e swim.Event) {
		if events = append(events, e); e.Kind == swim.Reaped {
			layer.Send(gossipTo(1))
			layer.Send(swim.Packet{Peer: 2, Message: swim.Message{Kind: swim.PingReq, Target: 1}})
			layer.Apply(swim.Change{Update: alive(1, 1)})
			layer.Send(gossipTo(3))
		}
	}})
	require.True(t, l.Reap(1))
	assert.Equal(t, []swim.Event{{Kind: swim.Reaped, Member: 1}}, events)
	l.flush()
	assert.Equal(t, swim.Unknown, l.state(1))
	require.Len(t, l.sent, 1)
	assert.Equal(t, swim.ID(3), l.sent[0].To)
}

func TestMarkDoesNotReachTheNextHolderOfAnID(t *testing.T) {
	l := newLayered(t, layerConfig())
	l.learn(faulty(1, 0))
	var layer addedLayer
	layer = l.add("a", swim.Layer{Event: func(e swim.Event) {
		if e.Kind == swim.Reaped {
			layer.Mark(1, "slow", true)
		}
	}})
	require.True(t, l.Reap(1))
	l.learn(alive(1, 0)) // before the shell flushes
	assert.Equal(t, swim.Alive, l.state(1))
	assert.Empty(t, l.reports)
}

func TestDelayedPacketsOfAReapedMemberAreDropped(t *testing.T) {
	for _, outgoing := range []bool{true, false} {
		for reaped, want := range map[swim.ID]int{1: 0, 2: 0, 3: 1} { // the peer, the target, and a bystander
			l := newLayered(t, layerConfig())
			var layer addedLayer
			var passed []swim.Packet
			p := swim.Packet{Peer: 1, Message: swim.Message{Kind: swim.Nack, Target: 2}}
			outer := l.add("a", swim.Layer{Receive: recordPackets(&passed)})
			layer = l.add("b", swim.Layer{Send: delay[swim.Packet](&layer, rtt), Receive: delay[swim.Packet](&layer, rtt)})
			if outgoing {
				outer.do(func() { outer.Send(p) })
			} else {
				l.hear(p.Peer, p.Message)
			}
			l.reap(reaped)
			l.wait(rtt)
			assert.Equal(t, want, len(l.sent)+len(passed), "outgoing: %v, reaped: %d", outgoing, reaped)
		}
	}
}

func TestDelayedPacketLosesTheUpdatesThatNameAReapedMember(t *testing.T) {
	l := newLayered(t, layerConfig())
	var layer addedLayer
	sender := l.add("a", swim.Layer{})
	layer = l.add("b", swim.Layer{Send: delay[swim.Packet](&layer, rtt)})
	sender.do(func() { sender.Send(gossipTo(9, suspect(1, 0), from(1, suspect(2, 0)), alive(3, 0))) })
	l.reap(1)
	require.Len(t, l.wait(rtt), 1)
	assert.Equal(t, []swim.Update{alive(3, 0)}, l.sent[0].Message.Updates)
}

func TestDelayedChangeDoesNotReachTheNextHolderOfAnID(t *testing.T) {
	l := newLayered(t, layerConfig())
	var layer addedLayer
	layer = l.add("a", swim.Layer{Apply: delay[swim.Change](&layer, rtt)})
	l.learn(alive(1, 5), from(1, suspect(2, 0)))
	l.reap(1)
	l.learn(alive(1, 1)) // a new member
	l.reap(3)
	l.wait(rtt)
	assert.Equal(t, swim.Entry{Incarnation: 1, State: swim.Alive}, l.Lookup(1))
	assert.Contains(t, l.events, swim.Event{Kind: swim.Suspected, Member: 2, By: swim.Nobody}, "a change outlives its author")
}
