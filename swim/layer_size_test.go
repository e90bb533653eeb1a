package swim_test

import (
	"encoding/binary"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/shell"
	"github.com/swimlab/swimlab/swim"
)

// A packet reserves 16 bytes if any layer has payloads, and 3 bytes plus MaxPayload for each such layer.
func TestEveryPacketReservesRoomForPayloads(t *testing.T) {
	l := newLayered(t, layerConfig(smallPackets))
	l.learn(refutations(60)...)
	l.add("none", swim.Layer{})
	assert.Len(t, l.ping().Updates, ackRoom)
	a := l.add("a", swim.Layer{MaxPayload: 10})
	assert.Len(t, l.ping().Updates, ackRoom-16-13)
	b := l.add("b", swim.Layer{MaxPayload: 20})
	assert.Len(t, l.ping().Updates, ackRoom-16-13-23)
	a.remove()
	b.remove()
	assert.Len(t, l.ping().Updates, ackRoom)
}

func TestEnvSendPiggybacksWhatFitsInItsKindOfPacket(t *testing.T) {
	l := newLayered(t, layerConfig(smallPackets))
	l.learn(refutations(60)...)
	layer := l.add("a", swim.Layer{})
	layer.do(func() { layer.Send(gossipTo(1)) })
	require.Len(t, l.sent, 1)
	assert.Len(t, l.sent[0].Message.Updates, ackRoom-1)
}

func TestLayersShare255BytesOfPayload(t *testing.T) {
	l := newLayered(t, layerConfig())
	l.add("a", swim.Layer{MaxPayload: 200})
	_, err := l.tryAdd("b", swim.Layer{MaxPayload: 56})
	assert.ErrorContains(t, err, "the layer b has a MaxPayload of 56; expected 0 to 55")
	l.add("b", swim.Layer{MaxPayload: 55})
}

func TestLayersWithPayloadsNeedDistinctNames(t *testing.T) {
	l := newLayered(t, layerConfig())
	l.add("a", swim.Layer{})
	l.add("a", swim.Layer{MaxPayload: 1})
	l.add("a", swim.Layer{})
	_, err := l.tryAdd("a", swim.Layer{MaxPayload: 1})
	assert.ErrorContains(t, err, "cannot be told apart")
}

func TestPayloadsMustLeaveRoomToRefute(t *testing.T) {
	// The refutation has to fit in a ping, or in a gossip packet if the member sends those.
	for most, cfg := range map[int]swim.Config{39: layerConfig(smallPackets), 36: layerConfig(smallPackets, gossips(1))} {
		l := newLayered(t, cfg)
		_, err := l.tryAdd("a", swim.Layer{MaxPayload: most + 2})
		assert.ErrorContains(t, err, "leaves no room for the member's refutation; shorten the payloads, name and tags by 2 bytes")
		l.add("a", swim.Layer{MaxPayload: most})
	}
}

func TestRoomToRefuteMustSufficeForTheHighestIncarnation(t *testing.T) {
	varint := scale{func(u swim.Update) int { return len(binary.AppendUvarint(nil, uint64(u.Incarnation))) }}
	l := newLayered(t, layerConfig(smallPackets, func(c *swim.Config) { c.Sizer = varint }))
	_, err := l.tryAdd("a", swim.Layer{MaxPayload: 39})
	assert.ErrorContains(t, err, "by 4 bytes")
}

func TestRoomToRefuteIsCheckedAgainWhenTheMembersUpdateGrows(t *testing.T) {
	size := 1
	l := newLayered(t, layerConfig(smallPackets, func(c *swim.Config) { c.Sizer = scale{func(swim.Update) int { return size }} }))
	layer := l.add("a", swim.Layer{MaxPayload: 39})
	l.add("b", swim.Layer{})
	assert.NoError(t, l.stack.CheckRoomToRefute())
	size++
	assert.ErrorContains(t, l.stack.CheckRoomToRefute(), "the layer a has a MaxPayload of 39")
	layer.remove()
	size = 100
	assert.NoError(t, l.stack.CheckRoomToRefute(), "without payloads, the layers aren't to blame")
}

func TestUpdatesThatDoNotFitFollowInGossipWithoutThePayload(t *testing.T) {
	roomy := func(c *swim.Config) { c.PacketBytes = 1000 }
	for name, c := range map[string]struct {
		cfg   swim.Config
		sizes []int
	}{
		"MaxUpdates":  {layerConfig(), []int{6, 6, 1}},
		"PacketBytes": {layerConfig(smallPackets), []int{ackRoom - 20, ackRoom - 21, 1}},
		"at most 64":  {layerConfig(smallPackets, roomy), []int{64, 1}},
	} {
		var total int
		for _, size := range c.sizes {
			total += size
		}
		updates := refutations(swim.ID(total))
		fill := func(p swim.Packet, next nextPacket) { p.Updates, p.Payload = updates, []byte{1}; next(p) }
		ack := swim.Packet{Peer: 9, Message: swim.Message{Kind: swim.Ack}}
		l := newLayered(t, c.cfg)
		layer := l.add("a", swim.Layer{MaxPayload: 1, Send: fill})
		byHook := l.hear(9, swim.Message{Kind: swim.Ping})
		layer.Post(func() { fill(ack, layer.Send) })

		for _, packets := range [][]sent{byHook, l.wait(1)} {
			require.Len(t, packets, len(c.sizes), name)
			var all []swim.Update
			for i, s := range packets {
				assert.Len(t, s.Message.Updates, c.sizes[i], name)
				assert.Equal(t, i == 0, shell.AttachmentOf(&s.Message) != nil, name)
				if i > 0 {
					assert.Equal(t, "9 gossip 9", words(s.To, s.Message.Kind, s.Message.Target), name)
				}
				all = append(all, s.Message.Updates...)
			}
			assert.Equal(t, updates, all, name)
		}
	}
}

func TestPacketThatAHookEnlargesInPlaceIsSplit(t *testing.T) {
	sizer := scale{func(u swim.Update) int { return int(u.Incarnation) }}
	for name, enlarge := range map[string]func(*swim.Packet){
		"kind":   func(p *swim.Packet) { p.Kind = swim.Nack },
		"update": func(p *swim.Packet) { p.Updates[0].Incarnation++ },
	} {
		l := newLayered(t, layerConfig(smallPackets, func(c *swim.Config) { c.Sizer = sizer }))
		l.learn(refutations(60)...)
		l.add("a", swim.Layer{Send: func(p swim.Packet, next nextPacket) { enlarge(&p); next(p) }})
		assert.Len(t, l.hear(9, swim.Message{Kind: swim.Ping}), 2, name)
	}
}

func TestOversizedUpdateIsSentAloneInGossip(t *testing.T) {
	l := newLayered(t, layerConfig(smallPackets, func(c *swim.Config) { c.Sizer = scale{func(swim.Update) int { return 100 }} }))
	layer := l.add("a", swim.Layer{})
	layer.do(func() {
		layer.Send(swim.Packet{Peer: 9, Message: swim.Message{Kind: swim.Ack, Updates: refutations(2)}})
	})
	var packets []string
	for _, s := range l.sent {
		packets = append(packets, words(s.Message.Kind, len(s.Message.Updates)))
	}
	assert.Equal(t, []string{"ack 0", "gossip 1", "gossip 1"}, packets)
}

// A payload adds 8 bytes and its length to an update.
func TestUpdateIsSentWithoutAPayloadThatDoesNotFit(t *testing.T) {
	for size, fits := range map[int]bool{11: true, 12: false} {
		l := newLayered(t, layerConfig(smallPackets))
		layer := l.add("a", swim.Layer{MaxPayload: 20})
		layer.do(func() { layer.Apply(swim.Change{Update: left(1, 0), Payload: make([]byte, size)}) })
		ping := l.wait(T)[0].Message
		assert.Len(t, ping.Updates, 1)
		assert.Equal(t, fits, shell.AttachmentOf(&ping) != nil, size)
	}
}

func TestPayloadsCountTowardTheSizeOfTheirUpdates(t *testing.T) {
	l := newLayered(t, layerConfig(smallPackets))
	l.add("a", swim.Layer{MaxPayload: 1, Apply: func(c swim.Change, next nextChange) { c.Payload = []byte{1}; next(c) }})
	l.learn(refutations(60)...)
	assert.Len(t, l.ping().Updates, (ackRoom-20)/(1+8+1))
}
