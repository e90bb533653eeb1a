package differential

import (
	"encoding/binary"
	"fmt"
	"io"
	"log"
	"math/rand/v2"
	"net/netip"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/memberlist"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/peer/replicated"
	"github.com/swimlab/swimlab/swim/live"
)

// carrier is a member of either implementation that carries an application.
type carrier struct {
	member
	addr      netip.AddrPort
	broadcast func(key string, message []byte) error
	send      func(to string, message []byte, stream bool) error
}

// delegate gives memberlist an application, as its users do.
type delegate struct {
	app   live.Application
	queue memberlist.TransmitLimitedQueue
}

func (d *delegate) NodeMeta(int) []byte { return nil }
func (d *delegate) NotifyMsg(b []byte)  { d.app.Receive(slices.Clone(b)) }
func (d *delegate) GetBroadcasts(overhead, most int) [][]byte {
	return d.queue.GetBroadcasts(overhead, most)
}
func (d *delegate) LocalState(join bool) []byte          { return d.app.State(join) }
func (d *delegate) MergeRemoteState(b []byte, join bool) { d.app.Merge(b, join) }

type namedBroadcast struct {
	key     string
	message []byte
}

func (b namedBroadcast) Invalidates(memberlist.Broadcast) bool { return false } // Name decides
func (b namedBroadcast) Name() string                          { return b.key }
func (b namedBroadcast) Message() []byte                       { return b.message }
func (b namedBroadcast) Finished()                             {}

// size counts a memberlist's members without its lock.
type size struct{ atomic.Int32 }

func (s *size) NotifyJoin(*memberlist.Node)   { s.Add(1) }
func (s *size) NotifyLeave(*memberlist.Node)  { s.Add(-1) }
func (s *size) NotifyUpdate(*memberlist.Node) {}

// carry starts a member with the LAN's profile and without compression.
func carry(t *testing.T, h host, name string, isOurs bool, app live.Application) carrier {
	if isOurs {
		c := live.LAN(name)
		c.Family, c.Transport, c.Application = live.Plain, h, app
		m, err := live.Start(c)
		require.NoError(t, err)
		return carrier{ours{m}, h.Addr(), m.Broadcast, func(to string, message []byte, stream bool) error {
			if stream {
				return m.SendStream(t.Context(), to, message)
			}
			return m.Send(to, message)
		}}
	}
	c, d, n := memberlist.DefaultLANConfig(), &delegate{app: app}, &size{}
	d.queue.RetransmitMult, d.queue.NumNodes = c.RetransmitMult, func() int { return int(n.Load()) }
	c.Name, c.Transport, c.Delegate, c.Events = name, newSockets(h, true), d, n
	c.EnableCompression, c.Logger = false, log.New(io.Discard, "", 0)
	m, err := memberlist.Create(c)
	require.NoError(t, err)
	return carrier{&plainAgent{Memberlist: m}, h.Addr(), func(key string, message []byte) error {
		d.queue.QueueBroadcast(namedBroadcast{key, message})
		return nil
	}, func(to string, message []byte, stream bool) error {
		node := m.Members()[slices.IndexFunc(m.Members(), func(n *memberlist.Node) bool { return n.Name == to })]
		if stream {
			return m.SendReliable(node, message)
		}
		return m.SendBestEffort(node, message)
	}}
}

func stopAll(members []carrier) {
	for _, m := range members {
		m.stop()
	}
	time.Sleep(time.Minute) // for memberlist's goroutines that wait for a timeout
}

// within says whether something comes true in so much virtual time.
func within(limit time.Duration, is func() bool) bool {
	for end := time.Now().Add(limit); !is(); time.Sleep(100 * time.Millisecond) {
		if time.Now().After(end) {
			return false
		}
	}
	return true
}

// Four of ours and four of memberlist write through a cut, and while each is replaced by one of the other kind.
func TestAReplicatedMapConvergesInAMixedGroup(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const n = 8
		net, rng := newNetwork(time.Millisecond), rand.New(rand.NewPCG(1, 1))
		members, copies, want := make([]carrier, n), make([]*replicated.Map, n), map[string]string{}
		defer func() { stopAll(members) }()
		start := func(i int, isOurs bool, contact int) {
			name := fmt.Sprint("m", i)
			copies[i] = replicated.New(name)
			members[i] = carry(t, net.listen(members[i].addr), name, isOurs, copies[i])
			copies[i].Connect(members[i].broadcast)
			if contact != i {
				require.NoError(t, members[i].join(members[contact].addr))
			}
		}
		write := func(when string) {
			for i, m := range copies {
				key := fmt.Sprintf("%d of m%d", rng.IntN(5), i)
				want[key] = when
				m.Set(key, when)
				m.Set("contested", fmt.Sprint(when, i))
			}
		}
		requireSame := func(when string) {
			began := time.Now()
			require.True(t, within(15*time.Minute, func() bool {
				want["contested"] = copies[0].Get("contested")
				for key, value := range want {
					if slices.ContainsFunc(copies, func(m *replicated.Map) bool { return m.Get(key) != value }) {
						return false
					}
				}
				return !slices.ContainsFunc(members, func(m carrier) bool { return len(m.view()) != n })
			}), "the maps or the lists differ %s", when)
			t.Logf("the same %v %s", time.Since(began), when)
		}
		for i := range n {
			start(i, i%2 == 0, 0)
		}
		write("after joining")
		requireSame("after joining")

		net.cut(members[0].addr, members[1].addr, members[2].addr, members[3].addr)
		time.Sleep(time.Minute)
		write("after the cut")
		time.Sleep(time.Minute)
		require.NotEqual(t, copies[0].Get("contested"), copies[n-1].Get("contested"))
		net.cut()
		requireSame("after the cut")

		for i := range n {
			members[i].leave()
			members[i].stop()
			time.Sleep(2 * time.Second)
			start(i, i%2 != 0, (i+1)%n)
			write(fmt.Sprint("after replacing m", i))
			time.Sleep(10 * time.Second)
		}
		requireSame("after all were replaced")
	})
}

// counter is an application of numbered messages, which passes on those that are new and notes when they came.
type counter struct {
	mu        sync.Mutex
	came      map[uint32]time.Time
	broadcast func(key string, message []byte) error
}

func (c *counter) Receive(message []byte) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if number := binary.BigEndian.Uint32(message); c.came[number].IsZero() {
		c.came[number] = time.Now()
		if c.broadcast != nil {
			_ = c.broadcast(string(message[:4]), message)
		}
	}
}

func (c *counter) State(bool) []byte  { return nil }
func (c *counter) Merge([]byte, bool) {}

func numbered(number, size int) []byte {
	return append(binary.BigEndian.AppendUint32(nil, uint32(number)), make([]byte, size-4)...)
}

func TestMessagesToOneMemberPassBetweenTheTwo(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		net, names := newNetwork(time.Millisecond), []string{"ours", "theirs"}
		apps := []*counter{{came: map[uint32]time.Time{}}, {came: map[uint32]time.Time{}}}
		members := []carrier{
			carry(t, net.listen(netip.AddrPort{}), names[0], true, apps[0]), carry(t, net.listen(netip.AddrPort{}), names[1], false, apps[1]),
		}
		defer stopAll(members)
		require.NoError(t, members[0].join(members[1].addr))
		time.Sleep(time.Second)
		for from, m := range members {
			require.NoError(t, m.send(names[1-from], numbered(1, 1000), false))
			require.NoError(t, m.send(names[1-from], numbered(2, 1<<20), true))
			time.Sleep(time.Second)
			assert.Len(t, apps[1-from].came, 2, "from %s", names[from])
		}
	})
}

// spread is how 1,000 broadcasts of 64 bytes got about among 64 members, by gossip alone.
type spread struct {
	median, nearlyAll, last time.Duration // until half of all pairs of member and message had met, 99.9 %, and the last that did
	missed                  int
	bytes                   int64 // of all datagrams in that minute
}

func spreadOf(t *testing.T, isOurs bool) (s spread) {
	const n, messages = 64, 1000
	synctest.Test(t, func(t *testing.T) {
		net := newNetwork(time.Millisecond)
		members, apps := make([]carrier, n), make([]*counter, n)
		defer func() { stopAll(members) }()
		for i := range members {
			apps[i] = &counter{came: map[uint32]time.Time{}}
			members[i] = carry(t, net.listen(netip.AddrPort{}), fmt.Sprintf("m%02d", i), isOurs, apps[i])
			apps[i].broadcast = members[i].broadcast
			if i > 0 {
				require.NoError(t, members[i].join(members[0].addr))
			}
			time.Sleep(time.Second / n) // memberlist's tickers keep the phase of their start
		}
		require.True(t, within(10*time.Minute, func() bool {
			time.Sleep(5 * time.Second)
			return !slices.ContainsFunc(members, func(m carrier) bool { return len(m.view()) != n })
		}))
		time.Sleep(15 * time.Second) // the updates of joining die down
		began, before := time.Now(), net.sent.Load()
		for number := range messages {
			apps[number%n].Receive(numbered(number, 64))
		}
		time.Sleep(time.Minute)
		var times []time.Duration
		for _, app := range apps {
			app.mu.Lock()
			for _, at := range app.came {
				times = append(times, at.Sub(began))
			}
			app.mu.Unlock()
		}
		slices.Sort(times)
		s = spread{times[n*messages/2], times[min(n*messages*999/1000, len(times)-1)], times[len(times)-1], n*messages - len(times), net.sent.Load() - before}
	})
	return s
}

func TestBroadcastsSpreadNoWorseThanMemberlists(t *testing.T) {
	if testing.Short() {
		t.Skip("takes seconds")
	}
	theirs, ours := spreadOf(t, false), spreadOf(t, true)
	for name, s := range map[string]spread{"memberlist": theirs, "swim/live": ours} {
		t.Logf("%-10s  median %v, 99.9 %% %v, last %v, %d never; %d bytes", name, s.median, s.nearlyAll, s.last, s.missed, s.bytes)
	}
	assert.Zero(t, ours.missed)
	// Neither has a seed, so the bounds leave room for chance.
	assert.Less(t, ours.nearlyAll, theirs.nearlyAll*3/2)
	assert.Less(t, ours.bytes, theirs.bytes*101/100)
}
