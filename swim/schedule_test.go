package swim_test

import (
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/swimlab/swimlab/internal/checks/swimtest"
	"github.com/swimlab/swimlab/swim"
)

// failer is what a check needs of a test.
type failer interface {
	Errorf(format string, args ...any)
	FailNow()
}

// chaos is a small group in the worst of networks: a schedule says which message is
// delivered, lost or doubled next, in any order, and when whose clock moves how
// far. After every step it checks what must hold whatever happens.
type chaos struct {
	t       failer
	nodes   []*swim.Node
	cfg     swim.Config
	started []bool
	held    []bool
	now     time.Duration
	flying  []swimtest.Flight
	reuse   bool // one Output for all calls, Updates borrowed from it scribbled over
	out     swim.Output

	seen       map[swim.EventKind]int
	believed   [][]swim.Entry // believed[i][j] is what i last held of j
	contracts  []*contract
	own        []uint32 // incarnations
	transcript strings.Builder
}

const newcomers = 2 // of the group: not started, join later

func newChaos(t failer, cfg swim.Config, adaptive bool, n int, seed uint64, reuse bool) *chaos {
	c := &chaos{t: t, cfg: cfg, held: make([]bool, n+newcomers), reuse: reuse, seen: map[swim.EventKind]int{}, own: make([]uint32, n+newcomers)}
	for id := range swim.ID(n + newcomers) {
		rng := rand.New(rand.NewPCG(seed, uint64(id)))
		table := &swim.DenseTable{}
		if int(id) < n {
			table = swim.NewDenseTableOf(id, n, rng)
		}
		node := swim.NewNode(id, &cfg, table, rng)
		if adaptive {
			p := &scripted{period: cfg.ProtocolPeriod, timeout: cfg.PingTimeout, nackAfter: cfg.PingTimeout / 2, tell: true,
				suspicion: []time.Duration{9 * T, 6 * T, 4 * T, 3 * T}}
			_ = node.SetPolicy(p.policy())
		}
		if int(id) < n {
			node.Start(time.Duration(id) * T / 7)
		}
		c.nodes = append(c.nodes, node)
		c.started = append(c.started, int(id) < n)
		c.believed = append(c.believed, make([]swim.Entry, n+newcomers))
	}
	for i, node := range c.nodes {
		c.contracts = append(c.contracts, newContract(node, cfg))
		c.observe(i)
	}
	return c
}

// step does what a number says: its low byte what, the others to whom or how far.
func (c *chaos) step(what uint32) {
	arg := int(what >> 8)
	switch kind := what & 0xff; {
	case kind < 120: // time goes on and everybody is on time
		c.now += time.Duration(arg%1000) * T / 4000
		for i := range c.nodes {
			c.do(i, func(n *swim.Node, out *swim.Output) { n.Tick(c.now, out) })
		}
	case kind < 130: // one member alone gets to run, the others are late
		c.now += time.Duration(arg%1000) * T / 500
		c.do(arg%len(c.nodes), func(n *swim.Node, out *swim.Output) { n.Tick(c.now, out) })
	case kind < 230 && len(c.flying) > 0: // a message arrives, out of order
		c.deliver(arg%len(c.flying), kind < 220)
	case kind < 243 && len(c.flying) > 0: // one is lost
		i := arg % len(c.flying)
		c.flying = slices.Delete(c.flying, i, i+1)
	case kind < 245: // a member is held, or let go on
		c.do(arg%len(c.nodes), func(n *swim.Node, out *swim.Output) {
			if c.held[n.ID()] = !c.held[n.ID()]; c.held[n.ID()] {
				n.BlockSends()
			} else {
				n.UnblockSends(c.now, out)
			}
		})
	case kind < 247:
		c.do(arg%len(c.nodes), func(n *swim.Node, out *swim.Output) {
			if c.started[n.ID()] {
				n.Leave(c.now, out)
			}
		})
	case kind < 249: // what a shell asks of a member
		c.do(arg%len(c.nodes), func(n *swim.Node, out *swim.Output) {
			switch other := swim.ID(arg / len(c.nodes) % len(c.nodes)); {
			case !c.started[n.ID()]:
			case arg%3 == 0:
				n.BumpIncarnation(c.now, out)
			case arg%3 == 1 && other != n.ID():
				n.PushPull(c.now, other, out)
			default:
				n.Compact()
			}
		})
	case kind < 256: // a member joins
		i := len(c.nodes) - 1 - arg%newcomers
		if !c.started[i] {
			c.started[i] = true
			c.do(i, func(n *swim.Node, out *swim.Output) { n.Join(c.now, swim.ID(arg/newcomers%i), out) })
		}
	}
}

func (c *chaos) deliver(i int, once bool) {
	f := c.flying[i]
	if once { // or else a duplicate stays
		c.flying = slices.Delete(c.flying, i, i+1)
	}
	c.do(int(f.To), func(n *swim.Node, out *swim.Output) { n.Handle(c.now, f.From, &f.Message, out) })
}

// do has one member act, takes note of what it wants done, and checks.
func (c *chaos) do(i int, act func(*swim.Node, *swim.Output)) {
	n, out := c.nodes[i], &c.out
	if !c.reuse {
		out = new(swim.Output)
	}
	stopped := n.Stopped()
	act(n, out)

	if stopped {
		require.Empty(c.t, out.Sends, "%d has stopped", i)
		require.Empty(c.t, out.Events, "%d has stopped", i)
	}
	if n.Stopped() {
		require.Equal(c.t, time.Duration(math.MaxInt64), n.Deadline(), "%d has stopped", i)
	}
	for _, e := range out.Events {
		c.seen[e.Kind]++
		c.contracts[i].check(c.t, n.ID(), e)
		fmt.Fprintln(&c.transcript, c.now, swimtest.Sentence(n.ID(), e))
	}
	for _, s := range out.Sends {
		f := swimtest.Flight{From: n.ID(), To: s.To, Message: s.Message}
		f.Message.Updates = slices.Clone(s.Message.Updates)
		fmt.Fprintln(&c.transcript, c.now, f)
		c.checkMessage(f)
		for to := range c.nodes {
			if s.To == swim.ID(to) || s.To == swim.Nobody && to != i {
				f.To = swim.ID(to)
				c.flying = append(c.flying, f)
			}
		}
	}
	if c.reuse {
		for _, s := range out.Sends {
			for j := range s.Message.Updates {
				s.Message.Updates[j] = swim.Update{Member: 12345, Incarnation: 12345, State: swim.Faulty}
			}
		}
		out.Reset()
	}
	c.observe(i)
}

// checkMessage: a member sends to others only, and at most as many updates as it may.
func (c *chaos) checkMessage(f swimtest.Flight) {
	require.NotEqual(c.t, f.From, f.To)
	if f.Message.Kind != swim.Welcome && f.Message.Kind != swim.PushPull && f.Message.Kind != swim.PushPullReply {
		require.LessOrEqual(c.t, len(f.Message.Updates), c.cfg.MaxUpdates)
	}
	for _, u := range f.Message.Updates {
		require.LessOrEqual(c.t, u.Incarnation, c.nodes[u.Member].Incarnation(), "%v: nobody but the member itself raises an incarnation", u)
	}
}

// observe checks what a member believes against what it believed before.
func (c *chaos) observe(i int) {
	n := c.nodes[i]
	require.Empty(c.t, n.Inconsistency(c.now), "%d", i)
	require.GreaterOrEqual(c.t, n.Incarnation(), c.own[i], "incarnations only grow")
	c.own[i] = n.Incarnation()
	size, known := 1, map[swim.ID]swim.Entry{}
	last := -1
	n.Each(func(id swim.ID, e swim.Entry) {
		require.Greater(c.t, int(id), last, "%d lists its members in their order", i)
		last, known[id] = int(id), e
	})
	for j, before := range c.believed[i] {
		if j == i {
			continue
		}
		now := n.Lookup(swim.ID(j))
		require.Equal(c.t, now, known[swim.ID(j)], "%d of %d", i, j)
		if now.State.InGroup() {
			size++
		}
		require.LessOrEqual(c.t, now.Incarnation, c.nodes[j].Incarnation(), "%d of %d: nobody but the member itself raises an incarnation", i, j)
		require.GreaterOrEqual(c.t, now.Incarnation, before.Incarnation, "%d of %d", i, j)
		if gone := before.State == swim.Faulty || before.State == swim.Left; gone && c.cfg.Precedence == swim.PaperPrecedence {
			require.Equal(c.t, before, now, "%d of %d: nothing overrides a Confirm", i, j)
		} else if gone && now != before && (before.State == swim.Left || c.cfg.ReconnectInterval == 0) {
			require.Greater(c.t, now.Incarnation, before.Incarnation, "%d of %d: nobody comes back but by refuting", i, j)
		}
		if before.State != swim.Unknown {
			require.NotEqual(c.t, swim.Unknown, now.State, "%d of %d: nothing is forgotten", i, j)
		}
		c.believed[i][j] = now
	}
	require.Equal(c.t, size, n.GroupSize(), "%d", i)
}

func drawConfig(t *rapid.T) swim.Config {
	return paper(func(c *swim.Config) {
		c.PingReqMembers = rapid.IntRange(0, 3).Draw(t, "k")
		c.Selection = rapid.SampledFrom([]swim.Selection{swim.RoundRobin, swim.RandomTarget}).Draw(t, "selection")
		c.Dissemination = rapid.SampledFrom([]swim.Dissemination{swim.Infection, swim.Multicast, swim.NoDissemination}).Draw(t, "dissemination")
		c.Suspicion = rapid.Bool().Draw(t, "suspicion")
		c.SuspicionMult = rapid.SampledFrom([]float64{0.5, 1, 3}).Draw(t, "suspicion multiplier")
		c.PingerClears = rapid.Bool().Draw(t, "pinger clears")
		c.StopWhenExcluded = rapid.Bool().Draw(t, "stop when excluded")

		if rapid.Bool().Draw(t, "deployed order") {
			c.Precedence, c.StopWhenExcluded = swim.DeployedPrecedence, false
			c.ReconnectInterval = rapid.SampledFrom([]time.Duration{0, 6 * T}).Draw(t, "reconnect")
		}
		c.Log10 = rapid.Bool().Draw(t, "log10")
		c.GossipNodes = 2
		c.GossipInterval = rapid.SampledFrom([]time.Duration{0, T / 5}).Draw(t, "gossip")
		c.GossipToTheDead = rapid.SampledFrom([]time.Duration{0, 5 * T}).Draw(t, "gossip to the dead")
		c.PushPullInterval = rapid.SampledFrom([]time.Duration{0, 4 * T}).Draw(t, "push/pull")
		c.PushPullConfirms = rapid.Bool().Draw(t, "laundering")
		c.StreamFallback = rapid.Bool().Draw(t, "stream fallback")
		c.KeepPace = rapid.Bool().Draw(t, "keep pace")
		c.AccusePinged = rapid.Bool().Draw(t, "accuse pinged")
		c.AnswerFirst = rapid.Bool().Draw(t, "answer first")
		c.LargestFirst = rapid.Bool().Draw(t, "largest first")
		c.Balanced = rapid.Bool().Draw(t, "balanced")
		c.MaxUpdates = rapid.IntRange(1, 6).Draw(t, "updates a message")
	})
}

// Whatever the network does: incarnations grow, and by their owners alone; nothing
// overrides a Confirm, or only its refutation where that is allowed; a stopped member is silent; the list's size is right. And the
// same seed and schedule give the same, whether the Output is a new one for each
// call or one that is reused and whose contents were overwritten in between.
func TestAnySchedule(t *testing.T) { rapid.Check(t, anySchedule) }

func FuzzAnySchedule(f *testing.F) { f.Fuzz(rapid.MakeFuzz(anySchedule)) }

func anySchedule(t *rapid.T) {
	cfg := drawConfig(t)
	adaptive := rapid.Bool().Draw(t, "adaptive")
	n := rapid.IntRange(1, 5).Draw(t, "members")
	seed := rapid.Uint64().Draw(t, "seed")
	steps := rapid.IntRange(0, 600).Draw(t, "steps")

	require.Equal(t, play(t, cfg, adaptive, n, seed, steps, false).transcript.String(), play(t, cfg, adaptive, n, seed, steps, true).transcript.String())
}

// play lets a group live through a schedule drawn from a seed.
func play(t failer, cfg swim.Config, adaptive bool, n int, seed uint64, steps int, reuse bool) *chaos {
	c := newChaos(t, cfg, adaptive, n, seed, reuse)
	// Not drawn by rapid, which prefers small numbers and so seldom gets far.
	schedule := rand.New(rand.NewPCG(seed, math.MaxUint64))
	for range steps {
		c.step(schedule.Uint32())
	}
	return c
}

// The schedules are of use only if everything that can happen does happen in them.
func TestSchedulesReachEverything(t *testing.T) {
	seen := map[swim.EventKind]int{}
	for seed := range uint64(24) {
		for kind, times := range play(t, paper(), seed%2 == 0, 4, seed, 600, false).seen {
			seen[kind] += times
		}
	}
	for kind := swim.ProbeFailed; kind <= swim.Stopped; kind++ {
		if kind == swim.Reaped || kind == swim.StreamAcked || kind == swim.Implausible { // after longer than a schedule lasts; not in the paper; a lie
			continue
		}
		require.Greater(t, seen[kind], 3, "%v", kind)
	}
}

// The caller's codec hands out handles, so that a peer cannot invent large ones;
// Nobody is the one that it might let through.
var anyID = rapid.Custom(func(t *rapid.T) swim.ID {
	if rapid.IntRange(0, 9).Draw(t, "nobody") == 0 {
		return swim.Nobody
	}
	return swim.ID(rapid.IntRange(0, 12).Draw(t, "id"))
})

var anyUpdate = rapid.Custom(func(t *rapid.T) swim.Update {
	return swim.Update{
		Member:      anyID.Draw(t, "member"),
		From:        anyID.Draw(t, "from"),
		Incarnation: rapid.OneOf(rapid.Uint32Range(0, 3), rapid.Uint32Range(math.MaxUint32-2, math.MaxUint32)).Draw(t, "incarnation"),
		State:       swim.State(rapid.IntRange(0, 7).Draw(t, "state")),
	}
})

// Nothing that a peer can send makes a member panic, believe in a state that does not
// exist, turn its own incarnation back, or multicast a probe.
func TestAnyMessage(t *testing.T) { rapid.Check(t, anyMessage) }

func FuzzAnyMessage(f *testing.F) { f.Fuzz(rapid.MakeFuzz(anyMessage)) }

func anyMessage(t *rapid.T) {
	rng := rand.New(rand.NewPCG(rapid.Uint64().Draw(t, "seed"), 0))
	n := swim.NewNode(0, new(drawConfig(t)), swim.NewDenseTableOf(0, 6, rng), rng)
	var now time.Duration
	var out swim.Output
	if rapid.Bool().Draw(t, "joining") {
		n.Join(0, 3, &out)
	} else {
		n.Start(0)
	}
	for range rapid.IntRange(1, 40).Draw(t, "messages") {
		incarnation := n.Incarnation()
		out.Reset()
		if now += time.Duration(rapid.IntRange(0, 2000).Draw(t, "ms")) * time.Millisecond; rapid.Bool().Draw(t, "tick") {
			n.Tick(now, &out)
			require.Greater(t, n.Deadline(), now)
		}
		n.Handle(now, swim.ID(rapid.IntRange(1, 8).Draw(t, "sender")), &swim.Message{
			Kind:    swim.Kind(rapid.IntRange(0, int(swim.PushPullReply)+1).Draw(t, "kind")),
			Seq:     rapid.Uint32Range(0, 20).Draw(t, "seq"),
			Target:  anyID.Draw(t, "target"),
			Nack:    rapid.Bool().Draw(t, "nack"),
			Stream:  rapid.Bool().Draw(t, "stream"),
			Updates: rapid.SliceOfN(anyUpdate, 0, 12).Draw(t, "updates"),
		}, &out)

		require.GreaterOrEqual(t, n.Incarnation(), incarnation)
		for _, s := range out.Sends {
			require.NotEqual(t, n.ID(), s.To)
			if s.To == swim.Nobody {
				require.Equal(t, swim.Gossip, s.Message.Kind)
			}
		}
		for id := range swim.ID(16) {
			require.LessOrEqual(t, n.Lookup(id).State, swim.Left)
		}
		require.Empty(t, n.Inconsistency(now))
	}
}
