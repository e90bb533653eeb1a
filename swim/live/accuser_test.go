package live_test

import (
	"bytes"
	"net/netip"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/swim/live"
	"github.com/swimlab/swimlab/swim/live/wire"
)

// overheard shows a test each datagram that a member sends.
type overheard struct {
	live.Transport
	hear func([]byte)
}

func (t overheard) WritePacket(p []byte, to netip.AddrPort) error {
	t.hear(p)
	return t.Transport.WritePacket(p, to)
}

// A member that wakes from a pause sends old suspicions while the others list it as failed. If they came
// back to it under any other name, even an empty one, memberlist would count that as a confirmation.
func TestAFailedMembersSuspicionIsPassedOnInItsName(t *testing.T) {
	suspicion := func(from string) []byte {
		return (&wire.Suspect{Incarnation: 1, Node: []byte("m1"), From: []byte(from)}).Append(nil)
	}
	var named, nameless atomic.Bool
	listen := func(c *live.Config) {
		c.Compress = false
		c.Transport = overheard{c.Transport, func(p []byte) {
			named.CompareAndSwap(false, bytes.Contains(p, suspicion("m3")))
			nameless.CompareAndSwap(false, bytes.Contains(p, suspicion("")))
		}}
	}
	inWorld(t, 5, listen, func(w *world) {
		time.Sleep(time.Minute)
		require.NoError(w, w.members[3].Shutdown())
		w.believes(w.members[0], "m3", "failed", repaired)
		events := w.members[0].Subscribe(100)
		woken := w.net.Listen()
		defer func() { require.NoError(w, woken.Close()) }()

		require.NoError(w, woken.WritePacket(suspicion("m3"), w.members[0].Addr()))
		time.Sleep(time.Second)

		assert.Equal(w, "m3", w.first(events, live.Suspected, time.Second).By)
		assert.True(w, named.Load())
		assert.False(w, nameless.Load())
	})
}
