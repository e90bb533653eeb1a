package live_test

import (
	"net"
	"net/netip"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/swim/live"
	"github.com/swimlab/swimlab/swim/live/wire"
)

const (
	longListMembers = 1000
	longListLimit   = 1 << 20 // The list takes nearly half of it.
)

// withLongList runs a test against one member whose list is nearly as long as its limit allows. send opens a stream
// to that member, and leaves the answer unread.
func withLongList(t *testing.T, keys *wire.Keyring, test func(w *world, send func([]byte) net.Conn)) {
	env, err := wire.NewEnvelope(wire.Options{Keys: keys})
	require.NoError(t, err)
	edit := func(c *live.Config) { c.Trusting, c.Keys, c.Limits.StreamBytes = true, keys, longListLimit }
	inWorld(t, 1, edit, func(w *world) {
		host := w.net.Listen()
		defer host.Close()
		send := func(message []byte) net.Conn {
			conn, err := host.Dial(w.Context(), w.members[0].Addr())
			require.NoError(w, err)
			message, err = env.AppendRequest(nil, message)
			require.NoError(w, err)
			_, err = conn.Write(message)
			require.NoError(w, err)
			return conn
		}
		conn := send(madeUpAlive(0, longListMembers, 400, nowhere))
		_, _ = conn.Read(make([]byte, 1))
		require.NoError(w, conn.Close())
		require.Greater(w, w.members[0].GroupSize(), longListMembers)
		time.Sleep(time.Second)
		test(w, send)
	})
}

func listRequest() []byte { return (&wire.PushPullHeader{}).Append(nil) }

func TestUnreadListsStayWithinTheBudgetAndKeepNobodyOut(t *testing.T) {
	withLongList(t, nil, func(w *world, send func([]byte) net.Conn) {
		before := heap()
		for range 40 {
			defer send(listRequest()).Close()
			time.Sleep(100 * time.Millisecond)
		}
		assert.Less(w, heap()-before, int64(2*longListLimit))

		var joins sync.WaitGroup
		seed := w.members[0].Addr().String()
		for range 12 {
			m := w.start()
			joins.Go(func() {
				_, err := m.Join(within(w.T, 100*time.Millisecond), seed) // too short for a second attempt
				assert.NoError(w, err)
				assert.Greater(w, m.GroupSize(), longListMembers)
			})
		}
		joins.Wait()
	})
}

func TestUnreadListsKeepTheAnswerStaleForAtMostOneTimeout(t *testing.T) {
	withLongList(t, nil, func(w *world, send func([]byte) net.Conn) {
		for range 3 {
			defer send(listRequest()).Close()
			time.Sleep(time.Second)
		}
		row := wire.Row{Name: []byte("late"), Addr: netip.MustParseAddrPort("10.9.9.9:9"), Incarnation: 1, Vsn: wire.SerfVersions.Bytes()}
		defer send(row.Append((&wire.PushPullHeader{Nodes: 1}).Append(nil))).Close()
		for range live.LAN("").StreamTimeout / time.Second {
			defer send(listRequest()).Close()
			time.Sleep(time.Second)
		}
		conn := send(listRequest())
		defer conn.Close()
		env, err := wire.NewEnvelope(wire.Options{})
		require.NoError(w, err)
		answer, err := env.ReadAnswer(conn)
		require.NoError(w, err)
		isListed := false
		for row := range answer.PushPull.Rows() {
			isListed = isListed || string(row.Name) == "late"
		}
		assert.True(w, isListed)
	})
}

func TestUnreadListsCountWhileTheyWaitToBeEncrypted(t *testing.T) {
	withLongList(t, ringOf(t, keyOf(1)), func(w *world, send func([]byte) net.Conn) {
		before := heap()
		for range 40 {
			defer send(listRequest()).Close()
			time.Sleep(5 * time.Millisecond)
		}
		assert.Less(w, heap()-before, int64(4*longListLimit))
	})
}
