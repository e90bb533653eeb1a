package live_test

import (
	"context"
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/swim/live"
	"github.com/swimlab/swimlab/swim/live/serf"
	"github.com/swimlab/swimlab/swim/live/wire"
)

// load is a series of events or queries.
type load struct {
	members, senders int
	count, perSecond int // of all senders together; a rate of 0 sends them at once
	bytes            int
	accepted         int // at least
}

// send calls f for every message at its time, and returns how many calls succeeded.
func (l load) send(w *world, f func(from *live.Member, payload []byte) error) (accepted int) {
	for i := range l.count {
		if err := f(w.members[i%l.senders], fmt.Appendf(nil, "%*d", l.bytes, i)); err == nil {
			accepted++
		} else {
			require.ErrorContains(w, err, "try again later")
		}
		if l.perSecond > 0 {
			time.Sleep(time.Second / time.Duration(l.perSecond))
		}
	}
	assert.GreaterOrEqual(w, accepted, l.accepted)
	return accepted
}

func TestEveryAcceptedEventIsDeliveredOnce(t *testing.T) {
	for name, l := range map[string]load{
		"a low rate":             {members: 4, senders: 1, count: 500, perSecond: 50, accepted: 500},
		"a small burst":          {members: 4, senders: 1, count: 60, accepted: 60},
		"a member that is alone": {members: 1, senders: 1, count: 2000, accepted: 2000},
		"a steady rate":          {members: 4, senders: 1, count: 2000, perSecond: 100, accepted: 2000},
		"a larger cluster":       {members: 16, senders: 1, count: 2000, perSecond: 100, accepted: 2000},
		"too large a burst":      {members: 4, senders: 1, count: 600, accepted: 512},
		"too high a rate":        {members: 8, senders: 2, count: 6000, perSecond: 4000, accepted: 1024},
		"large bursts of many":   {members: 5, senders: 5, count: 2000, bytes: 1200, accepted: 2000},
	} {
		t.Run(name, func(t *testing.T) {
			inWorld(t, l.members, nil, func(w *world) {
				var all []*live.Subscription
				for _, m := range w.members {
					all = append(all, m.Subscribe(l.count+100))
				}
				accepted := l.send(w, func(from *live.Member, payload []byte) error { return from.UserEvent("e", payload, false) })
				time.Sleep(3 * time.Minute)
				for _, events := range all {
					got := userEvents(events)
					require.Equal(w, accepted, len(got))
					for _, times := range got {
						require.Equal(w, 1, times)
					}
				}
				assert.NoError(w, w.members[0].UserEvent("later", nil, false))
			})
		})
	}
}

// answersAfter makes members answer each query after the time that its name gives.
func answersAfter(c *live.Config) {
	c.Queries = func(ctx context.Context, q serf.UserQuery) ([]byte, error) {
		takes, err := time.ParseDuration(q.Name)
		select {
		case <-time.After(takes):
		case <-ctx.Done():
		}
		return []byte("ok"), err
	}
}

func countAnswers(answers <-chan serf.Answer) (n int) {
	for a := range answers {
		if !a.Ack {
			n++
		}
	}
	return n
}

func TestEveryAcceptedQueryIsAnsweredByAll(t *testing.T) {
	for name, c := range map[string]struct {
		load
		takes, timeout time.Duration
	}{
		"a small burst":         {load{members: 3, senders: 1, count: 30, accepted: 30}, 0, 10 * time.Second},
		"a low rate":            {load{members: 4, senders: 2, count: 100, perSecond: 10, accepted: 100}, 0, 0},
		"a burst":               {load{members: 3, senders: 1, count: 50, accepted: 50}, 0, 10 * time.Second},
		"several askers":        {load{members: 8, senders: 4, count: 1000, perSecond: 100, accepted: 1000}, 0, 0},
		"too large a burst":     {load{members: 16, senders: 1, count: 600, accepted: 250}, 0, 0},
		"a burst between two":   {load{members: 2, senders: 1, count: 600, accepted: 400}, 0, 0},
		"a burst among four":    {load{members: 4, senders: 1, count: 600, accepted: 400}, 0, 0},
		"too many large ones":   {load{members: 8, senders: 1, count: 300, bytes: 800, accepted: 50}, 0, 0},
		"slow handlers":         {load{members: 3, senders: 3, count: 300, perSecond: 30, accepted: 300}, 20 * time.Second, 30 * time.Second},
		"a very slow handler":   {load{members: 3, senders: 1, count: 1, accepted: 1}, 5 * time.Minute, 6 * time.Minute},
		"too many slow queries": {load{members: 3, senders: 3, count: 9000, perSecond: 200, accepted: 4096}, time.Minute, 70 * time.Second},
	} {
		t.Run(name, func(t *testing.T) {
			inWorld(t, c.members, answersAfter, func(w *world) {
				var asked []<-chan serf.Answer
				c.send(w, func(from *live.Member, payload []byte) error {
					answers, err := from.Ask(w.Context(), serf.Question{Name: c.takes.String(), Payload: payload, Timeout: c.timeout})
					if err == nil {
						asked = append(asked, answers)
					}
					return err
				})
				for _, answers := range asked {
					require.Equal(w, c.members, countAnswers(answers))
				}
			})
		})
	}
}

func TestAQuickQueryDoesNotWaitForSlowOnes(t *testing.T) {
	inWorld(t, 3, answersAfter, func(w *world) {
		for range 100 {
			_, err := w.members[0].Ask(w.Context(), serf.Question{Name: "20s", Timeout: 30 * time.Second})
			require.NoError(w, err)
		}
		time.Sleep(2 * time.Second)
		answers, err := w.members[1].Ask(w.Context(), serf.Question{Name: "1ms"})
		require.NoError(w, err)
		assert.Equal(w, 3, countAnswers(answers))
	})
}

func TestAQueryRightAfterJoinIsAnsweredByAll(t *testing.T) {
	inWorld(t, 8, answersAfter, func(w *world) {
		time.Sleep(time.Minute)
		m := w.start()
		_, err := m.Join(w.Context(), w.members[0].Addr().String())
		require.NoError(w, err)
		answers, err := m.Ask(w.Context(), serf.Question{Name: "1ms"})
		require.NoError(w, err)
		assert.Equal(w, 9, countAnswers(answers))
	})
}

func TestASenderGetsAnErrorAtALoweredLimit(t *testing.T) {
	inWorld(t, 2, func(c *live.Config) { c.Limits.Events, c.Limits.Queries = 1, 1 }, func(w *world) {
		m := w.members[0]
		require.NoError(w, m.UserEvent("first", nil, false))
		assert.ErrorContains(w, m.UserEvent("second", nil, false), "raise Limits.Events")
		_, err := m.Ask(w.Context(), serf.Question{Name: "first"})
		require.NoError(w, err)
		_, err = m.Ask(w.Context(), serf.Question{Name: "second"})
		assert.ErrorContains(w, err, "raise Limits.Queries")
	})
}

func TestASlowSubscriberGetsEveryUserEventInOrder(t *testing.T) {
	inWorld(t, 1, nil, func(w *world) {
		m := w.members[0]
		slow, closed, abandoned := m.Subscribe(4), m.Subscribe(4), m.Subscribe(4)
		for i := range 1000 {
			require.NoError(w, m.UserEvent("e", fmt.Append(nil, i), false))
		}
		closed.Close()
		got := uint64(0)
		for range closed.C { // Close ends the wait for room, and so does Shutdown for the abandoned subscription.
			got++
		}
		require.EqualValues(w, 1000, got+closed.Dropped())
		require.Zero(w, slow.Dropped()+abandoned.Dropped())
		for i := range 1000 {
			require.Equal(w, fmt.Sprint(i), string((<-slow.C).Payload))
			time.Sleep(time.Second)
		}
	})
}

// A member joins a second seed just after that seed has sent an event and a query.
func TestASecondJoinLosesNothingRecent(t *testing.T) {
	for i := range 10 {
		inWorld(t, 6, func(c *live.Config) { answersAfter(c); c.Seed += uint64(100 * i) }, func(w *world) {
			time.Sleep(30 * time.Second)
			m, seed := w.start(), w.members[1]
			events := m.Subscribe(1000)
			_, err := m.Join(w.Context(), w.members[0].Addr().String())
			require.NoError(w, err)
			time.Sleep(3*time.Second + time.Duration(i)*23*time.Millisecond)
			require.NoError(w, seed.UserEvent("deploy", nil, false))
			answers, err := seed.Ask(w.Context(), serf.Question{Name: "1ms"})
			require.NoError(w, err)
			_, err = m.Join(w.Context(), seed.Addr().String())
			require.NoError(w, err)
			assert.Equal(w, 7, countAnswers(answers))
			time.Sleep(70 * time.Second)
			assert.Equal(w, map[string]int{"deploy ": 1}, userEvents(events))
		})
	}
}

func TestASecondJoinToAClusterWithEarlierEventsRepairsLostGossip(t *testing.T) {
	inWorld(t, 4, nil, func(w *world) {
		require.NoError(w, w.members[0].UserEvent("old", nil, false))
		time.Sleep(30 * time.Second)
		m, seed := w.start(), w.members[1]
		events := m.Subscribe(1000)
		_, err := m.Join(w.Context(), w.members[0].Addr().String())
		require.NoError(w, err)
		m.SetFaults(live.Faults{LossIn: 1})
		require.NoError(w, seed.UserEvent("new", nil, false))
		time.Sleep(3 * time.Second)
		m.SetFaults(live.Faults{})
		_, err = m.Join(w.Context(), seed.Addr().String())
		require.NoError(w, err)
		time.Sleep(2 * time.Minute)
		assert.Equal(w, map[string]int{"new ": 1}, userEvents(events))
	})
}

// A newcomer meets another newcomer before it joins the cluster. Later, someone replays the gossip about an old event.
func TestANewcomerThatJoinsTwiceGetsNoOldEvent(t *testing.T) {
	inWorld(t, 3, nil, func(w *world) {
		require.NoError(w, w.members[0].UserEvent("old", nil, false))
		time.Sleep(time.Minute)
		m, other := w.start(), w.start()
		events := m.Subscribe(1000)
		for _, seed := range []*live.Member{other, w.members[0]} {
			_, err := m.Join(w.Context(), seed.Addr().String())
			require.NoError(w, err)
			time.Sleep(2 * time.Second)
		}
		time.Sleep(2 * time.Minute)
		stranger := w.asker("stranger", wire.Options{})
		defer stranger.end()
		stranger.send(m, wire.AppendUser(nil, serf.Encode(&serf.UserEvent{LTime: 1, Name: "old"})))
		require.NoError(w, w.members[1].UserEvent("new", nil, false))
		time.Sleep(2 * time.Minute)
		assert.Equal(w, map[string]int{"new ": 1}, userEvents(events))
	})
}

func TestAFirstJoinSkipsWhatGossipIsStillSpreading(t *testing.T) {
	for range 10 {
		inWorld(t, 2, nil, func(w *world) {
			require.NoError(w, w.members[0].UserEvent("old", nil, false))
			m, other := w.start(), w.start()
			events := m.Subscribe(1000)
			_, err := m.Join(w.Context(), other.Addr().String(), w.members[0].Addr().String())
			require.NoError(w, err)
			time.Sleep(time.Minute)
			assert.Empty(w, userEvents(events))
		})
	}
}
