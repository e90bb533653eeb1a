package live_test

import (
	"fmt"
	"net/netip"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/swim/live"
	"github.com/swimlab/swimlab/swim/live/serf"
)

// busyReader is the worst that a scheduler can do in virtual time: all datagrams of an instant arrive before the
// member reads on. A burst that can overflow the receive buffer therefore always does.
type busyReader struct {
	live.Transport
	resumed time.Time
}

func (r *busyReader) ReadPacket(p []byte) (int, netip.AddrPort, error) {
	n, from, err := r.Transport.ReadPacket(p)
	if time.Now().After(r.resumed) {
		time.Sleep(time.Nanosecond)
		r.resumed = time.Now()
	}
	return n, from, err
}

func withBusyReader(c *live.Config) {
	answersAfter(c)
	c.Transport = &busyReader{Transport: c.Transport}
}

// afterEachCall has the two extremes of how a member's timer may interleave with a burst of calls.
var afterEachCall = map[string]func(){"the caller runs ahead": func() {}, "the timer keeps up": synctest.Wait}

func TestABusyAskerGetsEveryAnswerToABurst(t *testing.T) {
	for name, pause := range afterEachCall {
		for _, l := range []load{
			{members: 2, senders: 1, count: 600, accepted: 400},
			{members: 4, senders: 1, count: 600, accepted: 512},
			{members: 16, senders: 1, count: 600, accepted: 512},
			{members: 8, senders: 2, count: 600, accepted: 600},
		} {
			t.Run(fmt.Sprintf("%s/%d members", name, l.members), func(t *testing.T) {
				inWorld(t, l.members, withBusyReader, func(w *world) {
					time.Sleep(time.Minute) // Members with empty queues forward at once.
					var asked []<-chan serf.Answer
					l.send(w, func(from *live.Member, payload []byte) error {
						defer pause()
						answers, err := from.Ask(w.Context(), serf.Question{Name: "0s", Payload: payload, Timeout: 30 * time.Second})
						if err == nil {
							asked = append(asked, answers)
						}
						return err
					})
					got := 0
					for _, answers := range asked {
						for range answers {
							got++
						}
					}
					assert.Equal(w, 2*l.members*len(asked), got, "acks and answers")
				})
			})
		}
	}
}

func TestABusyMemberGetsEveryEventOfABurst(t *testing.T) {
	for name, pause := range afterEachCall {
		t.Run(name, func(t *testing.T) {
			l := load{members: 4, senders: 1, count: 3000, accepted: 512}
			inWorld(t, l.members, withBusyReader, func(w *world) {
				time.Sleep(time.Minute) // Members with empty queues forward at once.
				var all []*live.Subscription
				for _, m := range w.members {
					all = append(all, m.Subscribe(l.count))
				}
				accepted := l.send(w, func(from *live.Member, payload []byte) error {
					defer pause()
					return from.UserEvent("e", payload, false)
				})
				time.Sleep(3 * time.Minute)
				for _, events := range all {
					assert.Equal(w, accepted, len(userEvents(events)))
				}
			})
		})
	}
}

func TestASingleQueryDoesNotWait(t *testing.T) {
	inWorld(t, 2, answersAfter, func(w *world) {
		time.Sleep(time.Minute)
		answers, err := w.members[0].Ask(w.Context(), serf.Question{Name: "0s", Nodes: []string{"m1"}})
		require.NoError(w, err)
		const roundTrip = 2 * time.Millisecond
		assert.Equal(w, roundTrip, (<-answers).After)
		assert.Equal(w, roundTrip, (<-answers).After)
	})
}

func TestShutdownSendsTheAnswersThatWait(t *testing.T) {
	const burst = 50
	inWorld(t, 2, answersAfter, func(w *world) {
		time.Sleep(time.Minute)
		var asked []<-chan serf.Answer
		for range burst {
			answers, err := w.members[0].Ask(w.Context(), serf.Question{Name: "0s", Nodes: []string{"m1"}})
			require.NoError(w, err)
			asked = append(asked, answers)
			synctest.Wait()
		}
		queries := w.members[1].Subscribe(burst)
		for range burst {
			<-queries.C
		}
		synctest.Wait()
		require.NoError(w, w.members[1].Shutdown())
		for _, answers := range asked {
			require.Equal(w, 1, countAnswers(answers))
		}
	})
}
