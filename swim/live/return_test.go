package live_test

import (
	"net/netip"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/swim/live"
	"github.com/swimlab/swimlab/swim/live/wire"
)

// pushPull sends a member a list and the state of an application, and returns its answer.
func (a *asker) pushPull(m *live.Member, state []byte, rows ...wire.Row) *wire.PushPull {
	a.Helper()
	return a.exchange(m, wire.PushPullHeader{Nodes: len(rows), UserStateLen: len(state)}, state, rows)
}

func (a *asker) exchange(m *live.Member, header wire.PushPullHeader, state []byte, rows []wire.Row) *wire.PushPull {
	a.Helper()
	list := header.Append(nil)
	for _, row := range rows {
		list = row.Append(list)
	}
	conn, err := a.host.Dial(a.Context(), m.Addr())
	require.NoError(a, err)
	defer conn.Close()
	_, err = conn.Write(append(list, state...))
	require.NoError(a, err)
	in, err := a.env.ReadAnswer(conn)
	require.NoError(a, err)
	return &in.PushPull
}

func aliveRow(name string, at netip.AddrPort, incarnation uint32) wire.Row {
	return wire.Row{Name: []byte(name), Addr: at, Incarnation: incarnation, Vsn: wire.SerfVersions.Bytes()}
}

func rowsByName(list *wire.PushPull) map[string]wire.Row {
	rows := map[string]wire.Row{}
	for row := range list.Rows() {
		rows[string(row.Name)] = row
	}
	return rows
}

// Agents have forgotten a member half a minute after it went, so it returns in incarnation 1.
func TestAMemberThatReturnsIsTakenBackInAnyIncarnation(t *testing.T) {
	for name, c := range map[string]struct {
		by    string // who says that it has gone
		after time.Duration
		moves bool
	}{
		"left and moves":        {"x", 3 * time.Second, true},
		"failed long ago":       {"m0", 45 * time.Second, false},
		"failed and then moves": {"m0", 45 * time.Second, true},
	} {
		t.Run(name, func(t *testing.T) {
			inWorld(t, 1, nil, func(w *world) {
				m, x, third := w.members[0], w.asker("x", wire.Options{}), w.asker("third", wire.Options{})
				defer x.end()
				defer third.end()
				x.pushPull(m, nil, aliveRow("x", x.host.Addr(), 7))
				require.Equal(w, "alive", statusOf(m, "x"))
				x.send(m, (&wire.Dead{Incarnation: 7, Node: []byte("x"), From: []byte(c.by)}).Append(nil))
				time.Sleep(c.after)
				at := x.host.Addr()
				if c.moves {
					at = third.host.Addr()
				}
				answer := third.pushPull(m, nil, aliveRow("m0", m.Addr(), 1), aliveRow("x", at, 1))
				if c.after > 30*time.Second {
					assert.NotContains(w, rowsByName(answer), "x", "a third party would believe the old end")
				} else {
					third.send(m, (&wire.Alive{Incarnation: 1, Node: []byte("x"), Addr: at, Vsn: wire.SerfVersions.Bytes()}).Append(nil))
				}
				w.believes(m, "x", "alive", time.Second)
				p, _ := m.Lookup("x")
				assert.Equal(w, at, p.Addr)
			})
		})
	}
}

func TestALateUpdateBringsNobodyBackWhoDoesNotAck(t *testing.T) {
	inWorld(t, 3, nil, func(w *world) {
		gone := w.members[2]
		require.NoError(w, gone.Leave(w.Context()))
		time.Sleep(time.Minute)
		late := w.asker("late", wire.Options{})
		defer late.end()
		late.pushPull(w.members[0], nil, aliveRow("m2", gone.Addr(), 1))
		time.Sleep(time.Second)
		assert.Equal(w, "left", statusOf(w.members[0], "m2"))
	})
}

func longForm(a netip.AddrPort) netip.AddrPort {
	return netip.AddrPortFrom(netip.AddrFrom16(a.Addr().As16()), a.Port())
}

func TestAnAddressIsPassedOnInTheFormInWhichItCame(t *testing.T) {
	inWorld(t, 2, nil, func(w *world) {
		long, short := w.asker("long", wire.Options{}), w.asker("short", wire.Options{})
		defer long.end()
		defer short.end()
		long.pushPull(w.members[0], nil, aliveRow("long", longForm(long.host.Addr()), 1))
		short.pushPull(w.members[0], nil, aliveRow("short", short.host.Addr(), 1))
		time.Sleep(2 * time.Second)
		rows := rowsByName(short.pushPull(w.members[1], nil)) // it has both by gossip
		assert.Equal(w, longForm(long.host.Addr()), rows["long"].Addr)
		assert.Equal(w, short.host.Addr(), rows["short"].Addr)
		p, _ := w.members[1].Lookup("long")
		assert.Equal(w, long.host.Addr(), p.Addr, "programs see one form")
	})
}

func TestAMemberThatReplacesAnAgentKeepsTheFormOfItsAddress(t *testing.T) {
	inWorld(t, 1, nil, func(w *world) {
		agent := w.asker("m1", wire.Options{})
		at := agent.host.Addr()
		agent.pushPull(w.members[0], nil, aliveRow("m1", longForm(at), 3))
		agent.end()
		w.edit = func(c *live.Config) { c.Transport = w.net.ListenAt(at) }
		m := w.start()
		_, err := m.Join(w.Context(), w.members[0].Addr().String())
		require.NoError(w, err)
		other := w.asker("other", wire.Options{})
		defer other.end()
		own := rowsByName(other.pushPull(m, nil))["m1"]
		assert.Equal(w, longForm(at), own.Addr)
		assert.Greater(w, own.Incarnation, uint32(3))
	})
}
