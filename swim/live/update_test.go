package live_test

import (
	"fmt"
	"io"
	"net/netip"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/swim"
	"github.com/swimlab/swimlab/swim/live"
	"github.com/swimlab/swimlab/swim/live/wire"
)

func aliveAt(addr netip.AddrPort, name string, incarnation uint32, meta string) []byte {
	return (&wire.Alive{Incarnation: incarnation, Node: []byte(name), Addr: addr, Meta: []byte(meta), Vsn: wire.MemberlistVersions.Bytes()}).Append(nil)
}

// gossipTo sends messages in one packet, and lets it arrive.
func (w *world) gossipTo(m *live.Member, from live.Transport, messages ...[]byte) {
	env, err := wire.NewEnvelope(wire.Options{})
	require.NoError(w, err)
	writer, err := env.NewPacketWriter(1400)
	require.NoError(w, err)
	for _, message := range messages {
		writer.Add(message)
	}
	packet, err := writer.Seal(false)
	require.NoError(w, err)
	require.NoError(w, from.WritePacket(packet, m.Addr()))
	time.Sleep(5 * time.Millisecond)
}

func TestEventsOfOnePacketComeInTheOrderOfItsMessages(t *testing.T) {
	passive := live.Layer{Name: "passive", New: func(*swim.Env) (swim.Layer, error) { return swim.Layer{}, nil }}
	for _, layers := range [][]live.Layer{nil, {passive}} {
		inWorld(t, 1, func(c *live.Config) { c.Family, c.Tags, c.Trusting, c.Layers = live.Plain, nil, true, layers }, func(w *world) {
			events, peer, other := w.members[0].Subscribe(16), w.net.Listen(), w.net.Listen()
			w.gossipTo(w.members[0], peer,
				aliveAt(peer.Addr(), "b", 1, "old"), aliveAt(peer.Addr(), "b", 2, "new"), aliveAt(other.Addr(), "b", 1, ""),
				(&wire.Dead{Incarnation: 2, Node: []byte("b"), From: []byte("b")}).Append(nil), wire.AppendUser(nil, []byte("bye")))
			want := []live.EventKind{live.Joined, live.Updated, live.NameConflict, live.Left, live.UserMessage}
			assert.Equal(w, want, kindsOf(events), "with %d layers", len(layers))
		})
	}
}

func TestEachNameGetsOneConflictEventPerSecond(t *testing.T) {
	inWorld(t, 3, func(c *live.Config) { c.Family, c.Tags = live.Plain, nil }, func(w *world) {
		events, other := w.members[0].Subscribe(256), w.net.Listen()
		for range 3 {
			w.gossipTo(w.members[0], other, aliveAt(other.Addr(), "m1", 1, ""), aliveAt(other.Addr(), "m2", 1, ""))
			time.Sleep(600 * time.Millisecond)
		}
		var names []string
		for e := range drain(events) {
			if e.Kind == live.NameConflict {
				names = append(names, e.Member)
			}
		}
		assert.Equal(w, []string{"m1", "m2", "m1", "m2"}, names)
	})
}

func TestMetadataIsEitherRejectedOrGossiped(t *testing.T) {
	for _, keys := range []*wire.Keyring{nil, ringOf(t, keyOf(1))} {
		edit := func(c *live.Config) { c.Family, c.Tags, c.PacketBytes, c.Keys = live.Plain, nil, 512, keys }
		inWorld(t, 2, edit, func(w *world) {
			m, size := w.members[0], wire.MaxMeta
			require.ErrorContains(w, m.SetMeta(make([]byte, size)), "raise PacketBytes from 512 to ")
			own, _ := m.Lookup(m.Name())
			assert.Empty(w, own.Meta, "a rejected change leaves the metadata alone")
			for m.SetMeta(make([]byte, size)) != nil {
				size--
			}
			assert.Greater(w, size, 380)
			time.Sleep(time.Second)
			seen, _ := w.members[1].Lookup(m.Name())
			assert.Len(w, seen.Meta, size)
		})
	}
}

func TestStartRejectsAMemberThatCouldNotGossip(t *testing.T) {
	for want, edit := range map[string]func(*live.Config){
		"don't fit in a UDP packet": func(c *live.Config) { c.PacketBytes, c.Tags = 512, map[string]string{"k": strings.Repeat("v", 480)} },
		"shorten them by":           func(c *live.Config) { c.PacketBytes, c.Name = 256, strings.Repeat("n", live.MaxName) },
		"Keys is an empty keyring":  func(c *live.Config) { c.Keys = &wire.Keyring{} },
	} {
		cfg := live.LAN("m")
		cfg.Transport = new(live.Network).Listen()
		edit(&cfg)
		_, err := live.Start(cfg)
		assert.ErrorContains(t, err, want)
	}
}

func TestZeroKeyringWorksOnceItHasAKey(t *testing.T) {
	var ring wire.Keyring
	assert.Empty(t, ring.Keys())
	assert.Error(t, ring.Use(keyOf(1)))
	assert.NoError(t, ring.Remove(keyOf(1)))
	_, err := wire.NewEnvelope(wire.Options{Keys: &ring})
	assert.ErrorContains(t, err, "no key")

	require.NoError(t, ring.Add(keyOf(1)))
	inWorld(t, 2, func(c *live.Config) { c.Keys = &ring }, func(w *world) { assert.Equal(w, 2, w.members[0].GroupSize()) })
}

func TestFindSaysThatThePlainFamilyHasNoCoordinates(t *testing.T) {
	inWorld(t, 2, func(c *live.Config) { c.Family, c.Tags = live.Plain, nil }, func(w *world) {
		_, err := w.members[0].Find(live.Query{Near: "m1"})
		assert.ErrorContains(w, err, "keeps no coordinates; use the Serf or Consul family")
	})
}

// tally is a transport that counts what a member sends, and delivers none of it.
type tally struct {
	live.Transport
	packets, bytes atomic.Int64
}

func (c *tally) WritePacket(p []byte, _ netip.AddrPort) error {
	c.packets.Add(1)
	c.bytes.Add(int64(len(p)))
	return nil
}

// pushList sends a member with the given name a list of 300 new peers. It returns the
// number of pings that this triggered, their bytes, and the bytes of the request.
func pushList(t *testing.T, name string, options wire.Options) (pings, sent, received int64) {
	const peers = 300
	list := (&wire.PushPullHeader{Nodes: peers}).Append(nil)
	for i := range peers {
		addr := netip.AddrPortFrom(netip.AddrFrom4([4]byte{10, 1, byte(i >> 8), byte(i)}), live.DefaultPort)
		row := wire.Row{Name: fmt.Appendf(nil, "consul-client-eu-west-%04d", i), Addr: addr, Incarnation: 1, Vsn: wire.SerfVersions.Bytes()}
		list = row.Append(list)
	}
	env, err := wire.NewEnvelope(options)
	require.NoError(t, err)
	request, err := env.AppendRequest(nil, list)
	require.NoError(t, err)
	var counted tally
	inWorld(t, 1, func(c *live.Config) { counted.Transport, c.Transport, c.Name = c.Transport, &counted, name }, func(w *world) {
		conn, err := w.net.Listen().Dial(w.Context(), w.members[0].Addr())
		require.NoError(w, err)
		_, err = conn.Write(request)
		require.NoError(w, err)
		_, _ = io.Copy(io.Discard, conn)
		time.Sleep(time.Second)
	})
	return counted.packets.Load(), counted.bytes.Load(), int64(len(request))
}

func TestLongOwnNameDoesNotReduceThePeersThatAListVerifies(t *testing.T) {
	for _, name := range []string{"m", strings.Repeat("m", 26), strings.Repeat("m", live.MaxName)} {
		pings, _, _ := pushList(t, name, wire.Options{})
		assert.EqualValues(t, 300, pings, "with a name of %d bytes", len(name))
	}
}

func TestCompressedListTriggersNoMoreBytesThanItHas(t *testing.T) {
	pings, sent, received := pushList(t, strings.Repeat("m", 26), wire.Options{Compress: true})
	assert.Positive(t, pings)
	assert.LessOrEqual(t, sent, received)
}
