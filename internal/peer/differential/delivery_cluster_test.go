package differential

import (
	"context"
	"fmt"
	"io"
	"log"
	"net/netip"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/memberlist"
	"github.com/hashicorp/serf/serf"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/swim/live"
	liveserf "github.com/swimlab/swimlab/swim/live/serf"
)

// traffic is a series of user events or queries, and the cluster that carries it.
type traffic struct {
	queries          bool
	members, senders int
	count            int           // of all senders together
	perSecond        int           // 0 sends them all at once
	bytes            int           // of each payload
	takes            time.Duration // for a subscriber to read an event, or for a handler to answer
	timeout          time.Duration // of a query; 0 is the library's default
}

// delivery counts the messages for which the sender got no error, and those that arrived. For events, that is the
// number at the member that got the fewest. For queries, it is the number that every member answered.
type delivery struct{ accepted, delivered int }

// messenger is a member of either library.
type messenger interface {
	join(to netip.AddrPort) error
	stop()
	event(payload []byte) error
	// ask sends a query, and returns a function that waits for its timeout and counts the answers.
	ask(payload []byte, timeout time.Duration) (answers func() int, err error)
}

// inbox is the application of one member.
type inbox struct {
	takes  time.Duration
	events atomic.Int64
}

func (in *inbox) readEvent() {
	time.Sleep(in.takes)
	in.events.Add(1)
}

// subscriberRoom is the size of the channel for events in Serf's own agent.
const subscriberRoom = 64

type serfMessenger struct {
	serfAgent
	done chan struct{}
}

func startSerfMessenger(t *testing.T, name string, h host, in *inbox) messenger {
	events, done := make(chan serf.Event, subscriberRoom), make(chan struct{})
	c := serf.DefaultConfig()
	c.NodeName, c.EventCh, c.Logger = name, events, log.New(io.Discard, "", 0)
	c.MemberlistConfig = memberlist.DefaultLANConfig()
	c.MemberlistConfig.Transport, c.MemberlistConfig.Logger = newSockets(h, false), c.Logger
	c.MemberlistConfig.EnableCompression = false // It only costs time, because packets are filled before they are compressed.
	go func() {
		for {
			select {
			case <-done:
				return
			case e := <-events:
				switch e := e.(type) {
				case serf.UserEvent:
					in.readEvent()
				case *serf.Query:
					time.AfterFunc(in.takes, func() { _ = e.Respond([]byte("ok")) }) // A late answer counts as lost.
				}
			}
		}
	}()
	agent, err := serf.Create(c)
	require.NoError(t, err)
	return serfMessenger{serfAgent{agent}, done}
}

func (m serfMessenger) stop() {
	m.serfAgent.stop()
	time.AfterFunc(time.Second, func() { close(m.done) })
}

func (m serfMessenger) event(payload []byte) error { return m.UserEvent("e", payload, false) }

func (m serfMessenger) ask(payload []byte, timeout time.Duration) (func() int, error) {
	response, err := m.Query("q", payload, &serf.QueryParam{RequestAck: true, Timeout: timeout})
	return func() (n int) {
		for range response.ResponseCh() {
			n++
		}
		return n
	}, err
}

type liveMessenger struct{ ours }

func startLiveMessenger(t *testing.T, name string, h host, in *inbox) messenger {
	c := live.LAN(name)
	c.Transport, c.Seed = h, uint64(h.Addr().Addr().As4()[3])
	c.Queries = func(context.Context, liveserf.UserQuery) ([]byte, error) {
		time.Sleep(in.takes)
		return []byte("ok"), nil
	}
	m, err := live.Start(c)
	require.NoError(t, err)
	events := m.Subscribe(subscriberRoom)
	go func() {
		for e := range events.C {
			if e.Kind == live.UserMessage {
				in.readEvent()
			}
		}
	}()
	return liveMessenger{ours{m}}
}

func (m liveMessenger) event(payload []byte) error { return m.UserEvent("e", payload, false) }

func (m liveMessenger) ask(payload []byte, timeout time.Duration) (func() int, error) {
	answers, err := m.Ask(context.Background(), liveserf.Question{Name: "q", Payload: payload, Timeout: timeout})
	return func() (n int) {
		for a := range answers {
			if !a.Ack {
				n++
			}
		}
		return n
	}, err
}

type startMessenger func(t *testing.T, name string, h host, in *inbox) messenger

// deliver sends the traffic over a network that loses a datagram only if 1,024 others are waiting to be read, as a
// socket does. The members take turns in using the libraries.
func (x traffic) deliver(t *testing.T, libraries ...startMessenger) (d delivery) {
	synctest.Test(t, func(t *testing.T) {
		network := newNetwork(time.Millisecond)
		var members []messenger
		var inboxes []*inbox
		var seed netip.AddrPort
		for i := range x.members {
			h, in := network.listen(netip.AddrPort{}), &inbox{takes: x.takes}
			m := libraries[i%len(libraries)](t, fmt.Sprint("m", i), h, in)
			if i == 0 {
				seed = h.Addr()
			} else {
				require.NoError(t, m.join(seed))
			}
			members, inboxes = append(members, m), append(inboxes, in)
			time.Sleep(37 * time.Millisecond) // Real members don't gossip at the same instant.
		}
		time.Sleep(90 * time.Second) // Syncs complete the lists.
		if x.queries {
			d = x.sendQueries(members)
		} else {
			d = x.sendEvents(members, inboxes)
		}
		for _, m := range members {
			m.stop()
		}
		time.Sleep(time.Hour) // memberlist's goroutines end at their next timeout.
	})
	return d
}

// each calls send for every message at its time, and counts the calls that succeed.
func (x traffic) each(members []messenger, send func(from messenger, payload []byte) error) (accepted int) {
	for i := range x.count {
		if send(members[i%x.senders], fmt.Appendf(nil, "%*d", x.bytes, i)) == nil {
			accepted++
		}
		if x.perSecond > 0 {
			time.Sleep(time.Second / time.Duration(x.perSecond))
		}
	}
	return accepted
}

func (x traffic) sendEvents(members []messenger, inboxes []*inbox) (d delivery) {
	d.accepted = x.each(members, messenger.event)
	time.Sleep(3 * time.Minute) // Syncs repair what gossip has lost.
	d.delivered = int(inboxes[0].events.Load())
	for _, in := range inboxes {
		d.delivered = min(d.delivered, int(in.events.Load()))
	}
	return d
}

func (x traffic) sendQueries(members []messenger) delivery {
	var open sync.WaitGroup
	var complete atomic.Int64
	accepted := x.each(members, func(from messenger, payload []byte) error {
		answers, err := from.ask(payload, x.timeout)
		if err == nil {
			open.Go(func() {
				if answers() == len(members) {
					complete.Add(1)
				}
			})
		}
		return err
	})
	open.Wait()
	return delivery{accepted, int(complete.Load())}
}
