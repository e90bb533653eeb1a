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

func TestEnvReadsTheMemberAndItsHost(t *testing.T) {
	rngs := map[string]*rand.Rand{"a": rand.New(rand.NewPCG(1, 1)), "b": rand.New(rand.NewPCG(2, 2))}
	l := newLayeredOn(t, func(h *shell.Host) {
		h.NewRand = func(layer string) *rand.Rand { return rngs[layer] }
		h.Find = func(name string) (swim.ID, bool) { return 3, name == "m3" }
		h.HealthScore = func() int { return 4 }
		h.Distance = func(peer swim.ID) (time.Duration, bool) { return rtt, peer == 3 }
	}, layerConfig())
	l.learn(suspect(1, 0), faulty(2, 0), suspect(0, 0))
	l.wait(rtt)
	a, b := l.add("a", swim.Layer{}), l.add("b", swim.Layer{})

	assert.Same(t, rngs["a"], a.Rand())
	assert.Same(t, rngs["b"], b.Rand())
	assert.Equal(t, "0 m3 100ms 4", words(a.ID(), a.Name(3), a.Now(), a.HealthScore()))
	assert.Equal(t, "3 true", words(a.Find("m3")))
	assert.Equal(t, "100ms true", words(a.Distance(3)))
	assert.Equal(t, layeredSize-1, a.GroupSize(), "includes the member and the suspect, but not the dead peer")
	assert.Equal(t, swim.Entry{Incarnation: 1, State: swim.Alive}, a.Lookup(0))
	var listed []string
	a.Each(func(id swim.ID, e swim.Entry) { listed = append(listed, words(id, e.State)) })
	require.Len(t, listed, layeredSize-1)
	assert.Equal(t, []string{"1 suspect", "2 faulty", "3 alive"}, listed[:3])
}

func TestEnvConfigIsACopyWithoutThePacketSize(t *testing.T) {
	l := newLayered(t, layerConfig(smallPackets))
	layer := l.add("a", swim.Layer{})
	assert.Equal(t, layerConfig(), layer.Config())
	l.learn(refutations(60)...)
	assert.Len(t, l.ping().Updates, ackRoom, "the member still has its Sizer")
}

func TestRepliesToALayersPingDoNotCountForTheProbe(t *testing.T) {
	l := newLayered(t, layerConfig(), probesFirstPeer())
	l.silent = true
	var received []swim.Packet
	layer := l.add("a", swim.Layer{Receive: recordPackets(&received)})
	var before, after uint32
	layer.do(func() { before = layer.NextSeq() })
	l.wait(T)
	layer.do(func() { after = layer.NextSeq() })
	for _, seq := range []uint32{before, after} {
		l.hear(1, swim.Message{Kind: swim.Ack, Seq: seq, Target: 1})
	}
	l.wait(T)
	assert.NotEqual(t, before, after)
	assert.Len(t, received, 2)
	assert.Equal(t, swim.Suspect, l.state(1))
}

func TestEnvSendPassesOnlyThroughLaterLayers(t *testing.T) {
	l := newLayered(t, layerConfig())
	var later, others []swim.Packet
	l.add("a", swim.Layer{Send: recordPackets(&others)})
	layer := l.add("b", swim.Layer{Send: recordPackets(&others)})
	l.add("c", swim.Layer{Send: recordPackets(&later)})
	l.add("d", swim.Layer{Send: recordPackets(&later)})
	layer.do(func() { layer.Send(gossipTo(1)) })
	assert.Empty(t, others)
	assert.Len(t, later, 2)
	assert.Len(t, l.sent, 1)
}

func TestEnvSendSetsTheTargetOfPingsAndGossipOnly(t *testing.T) {
	for kind, target := range map[swim.Kind]swim.ID{swim.Ping: 1, swim.Gossip: 1, swim.PingReq: 2, swim.Ack: 2, swim.Nack: 2} {
		l := newLayered(t, layerConfig())
		layer := l.add("a", swim.Layer{})
		layer.do(func() {
			layer.Send(swim.Packet{Peer: swim.Nobody, Message: swim.Message{Kind: kind, Target: 2}}) // dropped
			layer.Send(swim.Packet{Peer: 1, Message: swim.Message{Kind: kind, Target: 2}})
		})
		require.Len(t, l.sent, 1, kind)
		assert.Equal(t, swim.Send{To: 1, Message: swim.Message{Kind: kind, Target: target}}, l.sent[0].Send)
	}
}

func TestEnvSendPiggybacksOnlyIfUpdatesIsNil(t *testing.T) {
	l := newLayered(t, layerConfig(func(c *swim.Config) { c.FixedRetransmitLimit = 1 }))
	l.learn(alive(2, 1))
	layer := l.add("a", swim.Layer{})
	layer.do(func() {
		layer.Send(gossipTo(1, []swim.Update{}...))
		layer.Send(gossipTo(1, left(3, 0)))
		layer.PingTCP(1)
		layer.Send(gossipTo(1))
		layer.Send(gossipTo(1)) // the update has used up its transmissions
	})
	var carried []string
	for _, s := range l.sent {
		carried = append(carried, words(s.Message.Updates))
	}
	assert.Equal(t, []string{"[]", "[left 3 inc 0 by 3]", "[]", "[alive 2 inc 1 by 2]", "[]"}, carried)
}

func TestTimersFireOnceInOrderUnlessStopped(t *testing.T) {
	l := newLayered(t, layerConfig())
	layer := l.add("a", swim.Layer{})
	var fired []string
	set := func(name string, d time.Duration) func() {
		return layer.AfterFunc(d, func() { fired = append(fired, words(name, int(l.now-1))) })
	}
	var stop func()
	layer.do(func() {
		set("late", 30)
		set("first of two", 20)
		stop = set("stopped", 20)
		set("second of two", 20)
		set("negative", -5)
		set("zero", 0)
		set("longest", 1<<63-1)
	})
	layer.do(stop)
	l.wait(rtt)
	assert.Equal(t, []string{"negative 1", "zero 1", "first of two 20", "second of two 20", "late 30"}, fired)
}

func TestTimerCanWaitForAYear(t *testing.T) {
	l := newLayered(t, layerConfig())
	l.Start(2 * year) // postpones the first probe
	layer := l.add("a", swim.Layer{})
	layer.do(func() { layer.AfterFunc(year, func() {}) })
	assert.Equal(t, l.now+year, l.Deadline())
}

func TestStoppingTheOnlyTimerCancelsItsDeadline(t *testing.T) {
	l := newLayered(t, layerConfig())
	layer := l.add("a", swim.Layer{})
	layer.do(func() { layer.AfterFunc(rtt, func() {})() })
	assert.Equal(t, T, l.Deadline())
}

func TestPostRunsItsCallbackAsAnInputOfTheShell(t *testing.T) {
	var posted func()
	l := newLayeredOn(t, func(h *shell.Host) { h.Post = func(f func()) { posted = f } }, layerConfig())
	layer := l.add("a", swim.Layer{})
	layer.do(func() { layer.Apply(swim.Change{Update: faulty(1, 0)}) })
	assert.Equal(t, swim.Alive, l.state(1))
	posted()
	l.wait(1)
	assert.Equal(t, swim.Faulty, l.state(1))
}

func TestEmitReportsAtOnce(t *testing.T) {
	l := newLayered(t, layerConfig())
	layer := l.add("a", swim.Layer{})
	layer.do(func() {
		layer.Emit("rtt", 1, 2.5)
		assert.Len(t, l.reports, 1)
		layer.Emit("load", swim.Nobody, 3)
	})
	assert.Equal(t, []string{"emit rtt 1 2.5", words("emit load", swim.Nobody, 3)}, l.reports)
}

func TestOnlyChangesOfMarksOnLiveMembersAreReported(t *testing.T) {
	l := newLayered(t, layerConfig())
	l.learn(suspect(2, 0), faulty(3, 0))
	layer, queued := l.add("a", swim.Layer{}), l.Queued()
	layer.do(func() {
		for _, id := range []swim.ID{1, 1, 2, 3, swim.Nobody} {
			layer.Mark(id, "slow", true)
		}
		layer.Mark(1, "far", true)
		layer.Mark(1, "slow", false)
		layer.Mark(1, "slow", false)
	})
	assert.Equal(t, []string{"mark 1 slow true", "mark 2 slow true", "mark 1 far true", "mark 1 slow false"}, l.reports)
	assert.Equal(t, queued, l.Queued(), "marks aren't gossiped")
}

func TestLayersShareAMarkOfTheSameName(t *testing.T) {
	l := newLayered(t, layerConfig())
	a, b := l.add("a", swim.Layer{}), l.add("b", swim.Layer{})
	a.do(func() { a.Mark(1, "slow", true) })
	b.do(func() { b.Mark(1, "slow", true); b.Mark(1, "slow", false) })
	assert.Equal(t, []string{"mark 1 slow true", "mark 1 slow false"}, l.reports)
}

func TestMarksAreClearedWhenTheirMemberDiesOrLeaves(t *testing.T) {
	for _, gone := range []swim.Update{faulty(1, 1), left(1, 1)} {
		l := newLayered(t, layerConfig())
		layer := l.add("a", swim.Layer{})
		layer.do(func() {
			layer.Mark(1, "slow", true)
			layer.Mark(2, "slow", true)
			layer.Mark(1, "far", true)
		})
		l.reports = nil
		l.learn(suspect(1, 0), alive(1, 1))
		assert.Empty(t, l.reports)
		l.learn(gone)
		assert.Equal(t, []string{"mark 1 slow false", "mark 1 far false"}, l.reports)
	}
}

func TestCrashStopsTheMemberAfterTheHookWithoutAGoodbye(t *testing.T) {
	l := newLayered(t, layerConfig())
	var layer addedLayer
	layer = l.add("a", swim.Layer{Receive: func(p swim.Packet, next nextPacket) {
		layer.Send(gossipTo(1))
		layer.Crash()
		assert.Empty(t, l.reports)
		layer.Send(gossipTo(2))
		next(p)
	}})
	l.learn(suspect(3, 0))
	l.learn(suspect(4, 0))
	l.wait(T)
	assert.Equal(t, []string{"crash"}, l.reports)
	assert.Empty(t, l.events)
	require.Len(t, l.sent, 1)
	assert.Equal(t, swim.Send{To: 1, Message: swim.Message{Kind: swim.Gossip, Target: 1}}, l.sent[0].Send)
}

func TestPacketThatIsForwardedAfterCrashIsNotSent(t *testing.T) {
	l := newLayered(t, layerConfig())
	var layer addedLayer
	layer = l.add("a", swim.Layer{Send: func(p swim.Packet, next nextPacket) { layer.Crash(); next(p) }})
	assert.Empty(t, l.wait(T))
	assert.Equal(t, []string{"crash"}, l.reports)
}
