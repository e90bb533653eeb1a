package view

import (
	"context"
	"flag"
	"fmt"
	"math/rand/v2"
	"net/netip"
	"slices"
	"strconv"
	"testing"
	"time"

	"github.com/hashicorp/raft"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/swim/live"
)

var histories = flag.Uint64("histories", 12, "how many random histories of restarts to run")

// Servers stop, and restart at their own, new, and each other's addresses. There is never a leader without a majority, no
// version has two lists, and in the end every view catches up. A seed fixes the history, but not Raft's timers.
func TestViewsCatchUpAfterAnyRestarts(t *testing.T) {
	for seed := range *histories {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			t.Parallel()
			rng := rand.New(rand.NewPCG(seed, 2))
			inHistory(t, []int{3, 3, 5}[seed%3], func(h *history) {
				for range 3 + rng.IntN(5) {
					h.takeStep(rng)
				}
				for i, s := range h.servers {
					if s == nil {
						h.restart(i, h.pickAddress(i, rng))
					}
				}
				h.requireCurrentViews()
			})
		})
	}
}

// history is a group whose one plain member stays where it is, so that the servers can always find each other.
type history struct {
	*group
	readers  *readers
	free     []netip.AddrPort   // addresses that servers have given up
	majority time.Time          // when a majority of the servers last ran
	entries  map[*Server]uint64 // how long each log was before the majority went
	changes  int
}

func inHistory(t *testing.T, servers int, test func(*history)) {
	inGroup(t, servers, 1, func(g *group) {
		h := &history{group: g, readers: &readers{T: g.T, views: map[uint64]View{}}, entries: map[*Server]uint64{}}
		for _, s := range g.servers {
			h.readers.follow(s)
		}
		h.requireCurrentViews()
		test(h)
	})
}

// takeStep stops one or two servers, and restarts some of those that are down.
func (h *history) takeStep(rng *rand.Rand) {
	for _, i := range rng.Perm(len(h.servers))[:1+rng.IntN(2)] {
		if s := h.servers[i]; s != nil && rng.IntN(4) == 0 {
			h.leave(s)
		}
		h.stop(i)
	}
	for _, i := range rng.Perm(len(h.servers)) {
		if h.servers[i] == nil && rng.IntN(3) > 0 {
			h.restart(i, h.pickAddress(i, rng))
		}
	}
	h.change()
	h.pass(time.Duration(rng.IntN(12_000)) * time.Millisecond)
}

// pickAddress returns a free address, or the zero value for a new one.
func (h *history) pickAddress(i int, rng *rand.Rand) netip.AddrPort {
	switch own, dice := h.cables[i].Addr(), rng.IntN(6); {
	case dice == 0 || len(h.free) == 0:
		return netip.AddrPort{}
	case dice == 1 && slices.Contains(h.free, own):
		return own
	}
	return h.free[rng.IntN(len(h.free))]
}

// leave keeps watching the servers meanwhile, because a leader may still append entries just after its majority has gone.
func (h *history) leave(s *Server) {
	h.Logf("%s leaves", s.Name())
	done := make(chan error, 1)
	go func() { done <- s.Leave(h.Context()) }()
	for len(done) == 0 {
		h.pass(100 * time.Millisecond)
	}
	require.NoError(h, <-done)
}

func (h *history) stop(i int) {
	if s := h.servers[i]; s != nil {
		h.pass(0) // which notes the time of the last majority
		h.Logf("%s stops at %v", s.Name(), s.Addr())
		h.free = append(h.free, s.Addr())
		h.kill(i)
	}
}

func (h *history) restart(i int, at netip.AddrPort) {
	if at.IsValid() {
		h.free = slices.DeleteFunc(h.free, func(a netip.AddrPort) bool { return a == at })
		h.startOn(i, h.net.ListenAt(at))
	} else {
		h.startOn(i, h.net.Listen())
	}
	s := h.servers[i]
	h.Logf("%s starts at %v", s.Name(), s.Addr())
	h.readers.follow(s)
	_, err := s.Join(h.Context(), h.members[0].Addr().String())
	require.NoError(h, err)
}

// change gives the leader something to write.
func (h *history) change() {
	h.changes++
	require.NoError(h, h.members[0].SetTags(map[string]string{"count": strconv.Itoa(h.changes)}))
}

// pass lets time pass, and fails if a server leads for longer than it takes to notice that the majority has gone.
func (h *history) pass(d time.Duration) {
	const notice = 2 * time.Second
	for end := time.Now().Add(d); ; time.Sleep(100 * time.Millisecond) {
		running := slices.DeleteFunc(slices.Clone(h.servers), func(s *Server) bool { return s == nil })
		if 2*len(running) > len(h.servers) {
			h.majority = time.Now()
		}
		for _, s := range running {
			entries, isKnown := h.entries[s]
			if !isKnown || time.Since(h.majority) <= notice {
				h.entries[s] = s.raft.LastIndex()
			} else if s.raft.State() == raft.Leader || s.raft.LastIndex() > entries { // Even the briefest leader appends an entry.
				h.Fatalf("%s leads, but only %d of %d servers run", s.Name(), len(running), len(h.servers))
			}
		}
		if !time.Now().Before(end) {
			return
		}
	}
}

// requireCurrentViews makes a change, and waits until every view has it, and has every server at its address.
func (h *history) requireCurrentViews() {
	h.change()
	for end := time.Now().Add(10 * time.Minute); ; h.pass(time.Second) {
		stale := slices.IndexFunc(h.servers, func(s *Server) bool { return !h.isCurrent(s) })
		if stale < 0 {
			return
		}
		if time.Now().After(end) {
			v, _ := h.servers[stale].log.newest()
			h.Fatalf("the view of %s is still %+v", h.names[stale], v)
		}
	}
}

func (h *history) isCurrent(s *Server) bool {
	v, _ := s.log.newest()
	for _, other := range h.servers {
		if at, found := v.find(other.Name()); !found || v.Members[at].isGone() || v.Members[at].Addr != other.Addr() {
			return false
		}
	}
	return counts(v)[h.members[0].Name()] == h.changes
}

func TestAServerAtAnothersAddressDoesNotElectItself(t *testing.T) {
	inHistory(t, 3, func(h *history) {
		for i := range h.servers {
			h.stop(i)
		}
		h.restart(0, h.cables[1].Addr())
		h.pass(15 * time.Second)
	})
}

func TestViewsCatchUpAfterARollingRestartThatReusesAddresses(t *testing.T) {
	inHistory(t, 3, func(h *history) {
		var at netip.AddrPort
		for _, i := range []int{(h.leader() + 1) % 3, (h.leader() + 2) % 3} {
			old := h.servers[i].Addr()
			h.stop(i)
			h.pass(2 * time.Second)
			h.restart(i, at)
			at = old
			h.change()
			h.pass(10 * time.Second)
		}
		h.requireCurrentViews()
	})
}

// The two clusters even have the same names for their servers.
func TestAnotherClustersServerTakesNoEntries(t *testing.T) {
	dir := t.TempDir()
	inHistory(t, 3, func(h *history) {
		gone := (h.leader() + 1) % 3
		h.stop(gone)
		cfg := Config{Member: live.LAN(h.names[gone]), Servers: h.names, Dir: dir}
		cfg.Member.Label, cfg.Member.Transport = "other", h.net.ListenAt(h.cables[gone].Addr())
		foreign, err := Start(cfg)
		require.NoError(h, err)
		defer func() { require.NoError(h, foreign.Shutdown()) }()
		h.change()
		h.pass(20 * time.Second)
		v, err := foreign.View(context.Background(), 0)
		require.NoError(h, err)
		assert.Empty(h, v.Members)
	})
}

func TestAFailedStartFreesItsPort(t *testing.T) {
	probe, err := live.Listen("127.0.0.1:0")
	require.NoError(t, err)
	cfg := Config{Member: live.LAN("ada"), Servers: []string{"ada"}, Dir: t.TempDir()}
	cfg.Member.Bind, cfg.Member.Tags = probe.Addr().String(), map[string]string{"long": string(make([]byte, 600))}
	require.NoError(t, probe.Close())
	_, err = Start(cfg)
	require.ErrorContains(t, err, "tags of ada")
	cfg.Member.Tags = nil
	s, err := Start(cfg)
	require.NoError(t, err)
	require.NoError(t, s.Shutdown())
}
