package swim_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/shell"
	"github.com/swimlab/swimlab/swim"
)

// writes returns a layer that puts a payload on each outgoing packet and each change.
func writes(payload string) swim.Layer {
	return swim.Layer{
		MaxPayload: len(payload),
		Send:       func(p swim.Packet, next nextPacket) { p.Payload = []byte(payload); next(p) },
		Apply:      func(c swim.Change, next nextChange) { c.Payload = []byte(payload); next(c) },
	}
}

// reads returns a layer that records the payloads of incoming packets and changes.
func reads(maxPayload int, seen *[]string) swim.Layer {
	return swim.Layer{
		MaxPayload: maxPayload,
		Receive:    func(p swim.Packet, next nextPacket) { *seen = append(*seen, "packet:"+string(p.Payload)); next(p) },
		Apply:      func(c swim.Change, next nextChange) { *seen = append(*seen, "change:"+string(c.Payload)); next(c) },
	}
}

// ackWithPayloads returns an ack with one update. The layers a, b, and c have put their payloads on both.
func ackWithPayloads(t *testing.T) swim.Message {
	sender := newLayered(t, layerConfig())
	sender.add("a", writes("A"))
	sender.add("b", writes("BB"))
	sender.add("c", writes("CCC"))
	sender.learn(suspect(1, 0))
	return sender.ping()
}

func TestPayloadReachesOnlyTheLayerOfTheSameName(t *testing.T) {
	l := newLayered(t, layerConfig())
	var a, b, c, other []string
	l.add("c", reads(3, &c))
	l.add("a", reads(3, &a))
	l.add("other", reads(3, &other))
	l.add("b", reads(1, &b))
	l.hear(9, ackWithPayloads(t))
	assert.Equal(t, []string{"packet:A", "change:A"}, a)
	assert.Equal(t, []string{"packet:CCC", "change:CCC"}, c)
	assert.Equal(t, []string{"packet:", "change:"}, b, "the payload exceeds MaxPayload")
	assert.Equal(t, []string{"packet:", "change:"}, other)
}

// Members of different versions must agree on this format.
func TestPayloadIsTaggedWithTwoBytesOfItsLayersCRCAndItsLength(t *testing.T) {
	l := newLayered(t, layerConfig())
	l.add("a", writes("xyz")) // the CRC-32 of "a" is 0xe8b7be43
	assert.Equal(t, "\xbe\x43\x03xyz", shell.AttachmentOf(new(l.ping())).OnMessage())
}

func TestTruncatedPayloadIsIgnored(t *testing.T) {
	l := newLayered(t, layerConfig())
	var seen []string
	l.add("a", reads(255, &seen))
	longest := strings.Repeat("x", 255)
	whole := "\xbe\x43\xff" + longest
	for _, size := range []int{2, 3, len(whole) - 1, len(whole)} {
		l.stack.Receive(gossipTo(1), whole[:size], func(swim.Packet) {})
	}
	assert.Equal(t, []string{"packet:", "packet:", "packet:", "packet:" + longest}, seen)
}

func TestUpdatesPayloadIsGossipedOnOnlyByMembersWithItsLayer(t *testing.T) {
	relay := newLayered(t, layerConfig())
	relay.add("a", swim.Layer{MaxPayload: 1})
	relay.add("c", reads(3, new([]string)))
	relay.hear(9, ackWithPayloads(t))

	l := newLayered(t, layerConfig())
	var seen []string
	for _, name := range []string{"c", "b", "a"} {
		l.add(name, reads(3, &seen))
	}
	l.hear(9, relay.ping())
	assert.Equal(t, []string{"packet:", "packet:", "packet:", "change:A", "change:", "change:CCC"}, seen)
}

func TestApplyCanReplaceOrRemoveAPayload(t *testing.T) {
	for _, payload := range []string{"X", ""} {
		relay := newLayered(t, layerConfig())
		relay.add("a", swim.Layer{MaxPayload: 1, Apply: writes(payload).Apply})
		relay.hear(9, ackWithPayloads(t))
		l := newLayered(t, layerConfig())
		var seen []string
		l.add("a", reads(1, &seen))
		l.hear(9, relay.ping())
		assert.Equal(t, []string{"packet:", "change:" + payload}, seen)
	}
}

func TestEnvSendAndEnvApplyAttachTheirPayloads(t *testing.T) {
	sender := newLayered(t, layerConfig())
	layer := sender.add("a", swim.Layer{MaxPayload: 4})
	layer.do(func() {
		layer.Apply(swim.Change{Update: alive(0, 0), Payload: []byte("self")})
		layer.Apply(swim.Change{Update: suspect(1, 0), Payload: []byte("peer")})
		layer.Send(swim.Packet{Peer: 2, Message: swim.Message{Kind: swim.Gossip}, Payload: []byte("news")})
	})
	require.Len(t, sender.sent, 1)
	l := newLayered(t, layerConfig())
	var seen []string
	l.add("a", reads(4, &seen))
	l.hear(9, sender.sent[0].Message)
	assert.Subset(t, seen, []string{"packet:news", "change:self", "change:peer"})
}

func TestPayloadDoesNotOutliveItsUpdate(t *testing.T) {
	for name, replace := range map[string]func(*layered, addedLayer){
		"a later update": func(l *layered, _ addedLayer) { l.learn(alive(0, 0), alive(1, 2)) },
		"the same update about the next holder of the ID": func(l *layered, layer addedLayer) {
			l.reap(1)
			layer.do(func() { layer.Send(gossipTo(2, from(0, alive(1, 1)))) })
		},
		"another update that a layer sends": func(_ *layered, layer addedLayer) {
			layer.do(func() { layer.Send(gossipTo(2, suspect(1, 1))) })
		},
	} {
		l := newLayered(t, layerConfig())
		layer := l.add("a", swim.Layer{MaxPayload: 1})
		layer.do(func() { layer.Apply(swim.Change{Update: alive(1, 1), Payload: []byte{1}}) })
		replace(l, layer)
		l.ping()
		require.Len(t, l.sent[0].Message.Updates, 1, name)
		assert.Nil(t, shell.AttachmentOf(&l.sent[0].Message), name)
	}
}

func TestRepeatedAnnouncementDropsTheEarlierPayload(t *testing.T) {
	l := newLayered(t, layerConfig())
	layer := l.add("a", swim.Layer{MaxPayload: 1})
	layer.do(func() { layer.Apply(swim.Change{Update: alive(0, 0), Payload: []byte{1}}) })
	shell.Announce(l.Node, l.now, &l.out)
	ack := l.ping()
	assert.Equal(t, []swim.Update{alive(0, 1)}, ack.Updates)
	assert.Nil(t, shell.AttachmentOf(&ack))
}

func TestRedundantUpdateIsDiscardedWithItsPayload(t *testing.T) {
	l := newLayered(t, layerConfig())
	l.add("a", swim.Layer{MaxPayload: 1})
	l.learn(suspect(1, 0))
	l.hear(9, ackWithPayloads(t))
	assert.Nil(t, shell.AttachmentOf(new(l.ping())))
}

func TestConfirmationIsGossipedWithItsPayload(t *testing.T) {
	l := newLayered(t, layerConfig(), confirmable())
	l.add("a", swim.Layer{MaxPayload: 1})
	l.learn(from(2, suspect(1, 0)))
	l.hear(9, ackWithPayloads(t))
	assert.NotEmpty(t, shell.AttachmentOf(new(l.ping())).OnUpdate(suspect(1, 0)))
}

func TestListsAndTCPPacketsCarryNoPayloads(t *testing.T) {
	l := newLayered(t, layerConfig())
	l.add("a", writes("A"))
	l.add("b", swim.Layer{Send: func(p swim.Packet, next nextPacket) { p.Updates = refutations(20); next(p) }})
	l.learn(suspect(1, 0))
	for _, kind := range []swim.Kind{swim.Join, swim.PushPull, swim.Ping} {
		replies := l.hear(9, swim.Message{Kind: kind, Stream: true})
		require.Len(t, replies, 1, kind)
		assert.Nil(t, shell.AttachmentOf(&replies[0].Message), kind)
		assert.Equal(t, kind == swim.Ping, len(replies[0].Message.Updates) == 0, kind)
	}
}

func TestShellGetsAReceivedPacketWithoutPayloadOrUpdates(t *testing.T) {
	l := newLayered(t, layerConfig())
	var seen []string
	l.add("a", reads(1, &seen))
	ack := ackWithPayloads(t)
	var delivered []swim.Packet
	l.stack.Receive(swim.Packet{Peer: 9, Message: ack}, shell.AttachmentOf(&ack).OnMessage(), func(p swim.Packet) { delivered = append(delivered, p) })
	assert.Equal(t, []string{"packet:A"}, seen)
	assert.Equal(t, []swim.Packet{{Peer: 9, Message: swim.Message{Kind: swim.Ack, Seq: ack.Seq}}}, delivered)
}
