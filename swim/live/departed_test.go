package live_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/swim/live"
	"github.com/swimlab/swimlab/swim/live/wire"
)

func (w *world) retire(i int) {
	require.NoError(w, w.members[i].Leave(w.Context()))
	require.NoError(w, w.members[i].Shutdown())
}

// startAgain replaces a stopped member with one that has its name and address, and joins through contact.
func (w *world) startAgain(i int, contact *live.Member) {
	cfg := live.LAN(w.members[i].Name())
	cfg.Seed, cfg.Transport = uint64(100+i), w.net.ListenAt(w.members[i].Addr())
	w.edit(&cfg)
	m, err := live.Start(cfg)
	require.NoError(w, err)
	w.members[i] = m
	_, err = m.Join(w.Context(), contact.Addr().String())
	require.NoError(w, err)
}

func TestRestartThroughANewcomerIsListedWithinSeconds(t *testing.T) {
	for name, edit := range map[string]func(*live.Config){
		"plain":       func(c *live.Config) { c.Family, c.Tags = live.Plain, nil },
		"encrypted":   func(c *live.Config) { c.Keys = ringOf(t, keyOf(1)) },
		"slow probes": func(c *live.Config) { c.Protocol.ProtocolPeriod = 5 * time.Second },
	} {
		for _, down := range []time.Duration{0, 3 * time.Second, time.Minute} {
			t.Run(fmt.Sprint(name, " ", down), func(t *testing.T) {
				inWorld(t, 6, edit, func(w *world) {
					time.Sleep(15 * time.Second)
					w.retire(1)
					w.retire(2)
					w.startAgain(1, w.members[0])
					time.Sleep(down)
					w.startAgain(2, w.members[1])
					time.Sleep(3 * time.Second)
					for _, m := range w.members {
						assert.Equal(w, 6, m.GroupSize(), m.Name())
					}
				})
			})
		}
	}
}

func TestContactListsALongGoneMemberBeforeJoinReturns(t *testing.T) {
	inWorld(t, 3, func(*live.Config) {}, func(w *world) {
		w.retire(2)
		time.Sleep(time.Minute)
		w.startAgain(2, w.members[0])
		assert.Equal(w, "alive", statusOf(w.members[0], "m2"))
	})
}

func TestLateGossipDoesNotBringBackAProcessThatLeftButAcks(t *testing.T) {
	inWorld(t, 1, nil, func(w *world) {
		m, x, late := w.members[0], w.asker("x", wire.Options{}), w.asker("late", wire.Options{})
		defer x.end()
		defer late.end()
		x.joins()
		x.send(m, (&wire.Dead{Incarnation: 1, Node: []byte("x"), From: []byte("x")}).Append(nil))
		for _, wait := range []time.Duration{time.Second, 5 * time.Second, time.Minute} {
			time.Sleep(wait)
			late.send(m, (&wire.Alive{Incarnation: 1, Node: []byte("x"), Addr: x.host.Addr(), Vsn: wire.SerfVersions.Bytes()}).Append(nil))
			answer := late.pushPull(m, nil, aliveRow("m0", m.Addr(), 1), aliveRow("x", x.host.Addr(), 1))
			time.Sleep(time.Second)
			assert.Equal(w, "left", statusOf(m, "x"), wait)
			if wait == time.Minute {
				assert.NotContains(w, rowsByName(answer), "x", "the acks may be a new process's")
			}
		}
	})
}

func TestAJoinersStaleListDoesNotBringBackAProcessThatLeftButAcks(t *testing.T) {
	inWorld(t, 1, nil, func(w *world) {
		m, x, joiner := w.members[0], w.asker("x", wire.Options{}), w.asker("joiner", wire.Options{})
		defer x.end()
		defer joiner.end()
		x.joins()
		x.send(m, (&wire.Dead{Incarnation: 1, Node: []byte("x"), From: []byte("x")}).Append(nil))
		for _, wait := range []time.Duration{time.Second, 5 * time.Second, time.Minute} {
			time.Sleep(wait)
			rows := []wire.Row{aliveRow("joiner", joiner.host.Addr(), 1), aliveRow("x", x.host.Addr(), 1)}
			joiner.exchange(m, wire.PushPullHeader{Nodes: len(rows), Join: true}, nil, rows)
			time.Sleep(time.Second)
			assert.Equal(w, "left", statusOf(m, "x"), wait)
		}
	})
}

func TestSyncRepairsAMissedLeaveWithSlowTimers(t *testing.T) {
	const syncInterval = time.Minute
	repairs := 0
	for seed := range uint64(30) {
		inWorld(t, 12, func(c *live.Config) {
			c.Family, c.Tags, c.Seed = live.Plain, nil, seed<<20+c.Seed
			c.Protocol.ProtocolPeriod, c.Protocol.PingTimeout = 5*time.Second, 2*time.Second
			c.Protocol.PushPullInterval, c.Protocol.GossipToTheDead = syncInterval, 5*time.Second
		}, func(w *world) {
			time.Sleep(95 * time.Second)
			deaf := w.members[5]
			deaf.SetFaults(live.Faults{LossIn: 1})
			w.retire(9)
			time.Sleep(3 * time.Second)
			deaf.SetFaults(live.Faults{})
			time.Sleep(syncInterval)
			if statusOf(deaf, "m9") == "left" {
				repairs++
			}
		})
	}
	t.Log("repairs:", repairs)
	assert.GreaterOrEqual(t, repairs, 22, "of 30, since one sync in 11 goes to the member that left")
}

func TestAPeerThatSuspectsARestartedMemberIsNotToldOfItsOldLeave(t *testing.T) {
	inWorld(t, 1, nil, func(w *world) {
		m, x, peer := w.members[0], w.asker("x", wire.Options{}), w.asker("peer", wire.Options{})
		defer x.end()
		defer peer.end()
		x.joins()
		x.send(m, (&wire.Dead{Incarnation: 7, Node: []byte("x"), From: []byte("x")}).Append(nil))
		time.Sleep(time.Minute)
		suspect := aliveRow("x", x.host.Addr(), 1)
		suspect.State = wire.StateSuspect
		assert.NotContains(w, rowsByName(peer.pushPull(m, nil, aliveRow("m0", m.Addr(), 1), suspect)), "x", "it acks")

		time.Sleep(time.Second)
		m.SetFaults(live.Faults{LossIn: 1})
		assert.Contains(w, rowsByName(peer.pushPull(m, nil, aliveRow("m0", m.Addr(), 1), suspect)), "x", "it is silent")
	})
}
