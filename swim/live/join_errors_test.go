package live_test

import (
	"context"
	"net"
	"net/netip"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/swim/live"
	"github.com/swimlab/swimlab/swim/live/wire"
)

func TestJoinGivesUpOnAMalformedAddress(t *testing.T) {
	live.ResolveNothing(t)
	const general = "expected host or host:port"
	for address, advice := range map[string]string{
		"10.0.0.5:7946,10.0.0.6:7946": "separate argument", "a,b": "separate argument",
		"web-1/10.0.0.5:7946": "leave out the member's name", "tcp://seed:7946": "URL scheme",
		"": general, ":7946": general, " 10.0.0.5": general, "seed\n": general, "10.0.0.256": general, "10.0.0.5:7946:7946": general,
		"seed..test": general, "${SEED}": general, "-seed": general, strings.Repeat("x", 64): general, strings.Repeat("x.", 128): general,
	} {
		inWorld(t, 1, nil, func(w *world) {
			_, err := w.members[0].Join(within(w.T, time.Minute), address)
			assert.ErrorContains(w, err, "tried once", "%q", address)
			assert.ErrorContains(w, err, advice, "%q", address)
			assert.NotErrorIs(w, err, context.DeadlineExceeded, "%q", address)
		})
	}
}

func TestJoinRetriesUntilItsContextEndsAndWrapsThatError(t *testing.T) {
	live.ResolveNothing(t)
	for _, address := range []string{"seed", "_gossip.seed-1.test.:7946", "1.seed", "10.9.9.9:1"} {
		inWorld(t, 1, nil, func(w *world) {
			_, err := w.members[0].Join(within(w.T, time.Minute), address)
			assert.ErrorIs(w, err, context.DeadlineExceeded, address)

			ctx, cancel := context.WithCancel(w.Context())
			time.AfterFunc(time.Minute, cancel)
			_, err = w.members[0].Join(ctx, address)
			assert.ErrorIs(w, err, context.Canceled, address)
			assert.IsType(w, &live.JoinError{}, err)
		})
	}
}

// serveWith starts a mock peer, which closes each connection once handle has returned. stop waits for the handlers.
func (w *world) serveWith(handle func(net.Conn)) (addr netip.AddrPort, stop func()) {
	host := w.net.Listen()
	var handlers sync.WaitGroup
	handlers.Go(func() {
		for conn, err := host.Accept(); err == nil; conn, err = host.Accept() {
			handlers.Go(func() {
				defer conn.Close()
				handle(conn)
			})
		}
	})
	return host.Addr(), func() {
		_ = host.Close()
		handlers.Wait()
	}
}

// memberlist reads a connection's label, and closes it without an answer if that differs from its own.
func TestJoinGivesUpOnAPeerThatClosesOnEveryRequest(t *testing.T) {
	inWorld(t, 1, nil, func(w *world) {
		addr, stop := w.serveWith(func(conn net.Conn) { _, _ = conn.Read(make([]byte, 1)) })
		defer stop()
		_, err := w.members[0].Join(within(w.T, time.Minute), addr.String())
		assert.ErrorContains(w, err, "(tried once): closed without an answer, as memberlist does if the labels differ")
		assert.NotErrorIs(w, err, context.DeadlineExceeded)
	})
}

func TestJoinKeepsTryingPeersThatCloseForOtherReasons(t *testing.T) {
	env, err := wire.NewEnvelope(wire.Options{})
	require.NoError(t, err)
	for name, handle := range map[string]func(net.Conn){
		"proxy without a backend":       func(net.Conn) {},
		"proxy whose backend times out": func(net.Conn) { time.Sleep(time.Second) },
		"busy member": func(conn net.Conn) {
			if in, err := env.ReadRequest(conn); err == nil && in.Type == wire.TypePing {
				_, _ = conn.Write((&wire.Ack{}).Append(nil))
			}
		},
	} {
		inWorld(t, 1, nil, func(w *world) {
			addr, stop := w.serveWith(handle)
			defer stop()
			_, err := w.members[0].Join(within(w.T, time.Minute), addr.String())
			assert.ErrorIs(w, err, context.DeadlineExceeded, name)
		})
	}
}

func TestJoinWaitsForASeedThatHasLeftAndRestarts(t *testing.T) {
	inWorld(t, 2, nil, func(w *world) {
		seed, joiner := w.members[1], w.start()
		require.NoError(w, seed.Leave(w.Context()))
		joined := make(chan error, 1)
		go func() {
			_, err := joiner.Join(w.Context(), seed.Addr().String())
			joined <- err
		}()
		time.Sleep(20 * time.Second)
		require.NoError(w, seed.Shutdown())
		w.edit = func(c *live.Config) { c.Transport = w.net.ListenAt(seed.Addr()) }
		w.start()
		assert.NoError(w, <-joined)
	})
}
