package live_test

import (
	"net/netip"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/swim/live"
)

// dialling is a transport that carries datagrams over streams: a write to a dead host waits for the dial's time-out.
type dialling struct {
	live.Transport
	dead *sync.Map
	end  chan struct{}
}

func (t dialling) WritePacket(p []byte, to netip.AddrPort) error {
	if _, is := t.dead.Load(to); is {
		select {
		case <-time.After(10 * time.Second):
		case <-t.end:
		}
	}
	return t.Transport.WritePacket(p, to)
}

func TestAWriteToADeadHostHoldsUpNoOthers(t *testing.T) {
	var dead sync.Map
	var end chan struct{}
	edit := func(c *live.Config) {
		if end == nil {
			end = make(chan struct{})
		}
		c.Transport = dialling{c.Transport, &dead, end}
	}
	inWorld(t, 5, edit, func(w *world) {
		defer close(end)
		time.Sleep(time.Minute)
		events := w.members[0].Subscribe(4096)
		dead.Store(w.members[4].Addr(), true)
		require.NoError(w, w.members[4].Shutdown())
		time.Sleep(2 * time.Minute)
		overTCP, accused := 0, 0
		for len(events.C) > 0 {
			switch e := <-events.C; {
			case e.Kind == live.StreamAcked:
				overTCP++
			case e.Member != "m4" && (e.Kind == live.Suspected || e.Kind == live.Failed):
				accused++
			}
		}
		assert.Zero(w, overTCP, "probes of healthy members that only the stream answered")
		assert.Zero(w, accused, "healthy members accused")
	})
}

// exclusive notes whether writes overlap. Each takes a millisecond.
type exclusive struct {
	live.Transport
	writing, overlapped *atomic.Bool
}

func (t exclusive) WritePacket(p []byte, to netip.AddrPort) error {
	if t.writing.Swap(true) {
		t.overlapped.Store(true)
	}
	defer t.writing.Store(false)
	time.Sleep(time.Millisecond)
	return t.Transport.WritePacket(p, to)
}

func TestWritesThatDoNotBlockComeOneAtATime(t *testing.T) {
	var overlapped atomic.Bool
	inWorld(t, 5, func(c *live.Config) { c.Transport = exclusive{c.Transport, new(atomic.Bool), &overlapped} }, func(*world) {
		time.Sleep(10 * time.Second)
	})
	assert.False(t, overlapped.Load())
}

func TestTheQueueOfADeadHostIsBounded(t *testing.T) {
	var dead sync.Map
	var end chan struct{}
	inWorld(t, 3, func(c *live.Config) {
		c.Family, c.Tags = live.Plain, nil
		if c.Name == "m0" {
			end = make(chan struct{})
			c.Transport = dialling{c.Transport, &dead, end}
		}
	}, func(w *world) {
		time.Sleep(time.Minute)
		m, healthy, blocked := w.members[0], w.members[1].Subscribe(10), w.members[2].Subscribe(4096)
		dead.Store(w.members[2].Addr(), true)
		for range 1000 {
			require.NoError(w, m.Send("m2", []byte("to the dead")))
		}
		require.NoError(w, m.Send("m1", []byte("to the healthy")))
		time.Sleep(150 * time.Millisecond)
		assert.Contains(w, kindsOf(healthy), live.UserMessage)
		close(end)
		time.Sleep(10 * time.Millisecond)
		assert.Len(w, kindsOf(blocked), 256)
	})
}
