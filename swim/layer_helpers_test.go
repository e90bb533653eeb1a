package swim_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/shell"
	"github.com/swimlab/swimlab/swim"
)

const (
	layeredSize   = 100 // the number of members in a layered member's cluster
	suspicionTime = 5 * T
	streamTimeout = 10 * T
	year          = 365 * 24 * time.Hour
)

type (
	nextPacket = func(swim.Packet)
	nextChange = func(swim.Change)
)

// layered is member 0 of an established cluster, in a shell that runs layers and records what they do.
// Its first probe starts at T. A hook's panic fails the test, unless the test expects it with requirePanic.
type layered struct {
	*swim.Node
	t     *testing.T
	table swim.Table
	stack shell.Stack
	out   swim.Output
	now   time.Duration

	silent  bool // peers don't ack UDP pings; they never ack TCP pings
	sent    []sent
	events  []swim.Event
	reports []string // calls of the host's Emit, Mark, and Crash
	panics  []string
}

// addedLayer is a layer that a member runs.
type addedLayer struct {
	*swim.Env
	member *layered
	remove func()
}

// layerConfig is paper with a round suspicion timeout, in which dead members can return.
func layerConfig(change ...func(*swim.Config)) swim.Config {
	fixed := func(c *swim.Config) { c.FixedSuspicionTimeout = suspicionTime }
	return paper(append([]func(*swim.Config){comesBack, fixed}, change...)...)
}

func newLayered(t *testing.T, cfg swim.Config, policies ...swim.Policy) *layered {
	return newLayeredOn(t, func(*shell.Host) {}, cfg, policies...)
}

// noStack stands in for the stack of a node that has none.
type noStack struct {
	shell.Stack
	member *layered
}

func (noStack) Flush() {}

func (s noStack) Handle(from swim.ID, m *swim.Message) {
	s.member.Handle(s.member.now, from, m, &s.member.out)
}

// newUnlayered returns a member that runs none of the code for layers.
func newUnlayered(t *testing.T, cfg swim.Config, policies ...swim.Policy) *layered {
	require.NoError(t, cfg.Validate())
	rng := rand.New(rand.NewPCG(1, 2))
	table := swim.NewDenseTableOf(0, layeredSize, rng)
	l := &layered{Node: swim.NewNode(0, &cfg, table, rng), t: t, table: table}
	require.NoError(t, l.SetPolicy(policies...))
	l.stack = noStack{member: l}
	l.Start(T)
	return l
}

// newLayeredOn is newLayered with a modified host.
func newLayeredOn(t *testing.T, change func(*shell.Host), cfg swim.Config, policies ...swim.Policy) *layered {
	l := newUnlayered(t, cfg, policies...)
	report := func(args ...any) { l.reports = append(l.reports, words(args...)) }
	h := shell.Host{
		Output: &l.out, StreamTimeout: streamTimeout, Simulated: true, Guard: l.guard,
		Now:     func() time.Duration { return l.now },
		Post:    func(f func()) { f() },
		NewRand: func(string) *rand.Rand { return rand.New(rand.NewPCG(3, 4)) },
		Emit:    func(name string, about swim.ID, value float64) { report("emit", name, about, value) },
		Mark:    func(peer swim.ID, name string, on bool) { report("mark", peer, name, on) },
		Crash:   func() { report("crash") },
		Name: func(id swim.ID) string {
			if id >= layeredSize {
				return ""
			}
			return "m" + strconv.Itoa(int(id))
		},
	}
	change(&h)
	l.stack = shell.NewStack(l.Node, h)
	t.Cleanup(func() { assert.Empty(t, l.panics) })
	return l
}

func (l *layered) guard(_ string, hook func()) (returned bool) {
	defer func() {
		if r := recover(); r != nil {
			l.panics = append(l.panics, fmt.Sprint(r))
		}
	}()
	hook()
	return true
}

// requirePanic checks that exactly one hook has panicked since the last call, and that its message contains a text.
func (l *layered) requirePanic(text string) {
	l.t.Helper()
	require.Len(l.t, l.panics, 1, text)
	assert.Contains(l.t, l.panics[0], text)
	l.panics = nil
}

func (l *layered) tryAdd(name string, layer swim.Layer) (added addedLayer, err error) {
	added.member = l
	added.remove, err = l.stack.Add(name, func(env *swim.Env) (swim.Layer, error) {
		added.Env = env
		return layer, nil
	})
	return added, err
}

// add adds a layer next to the network.
func (l *layered) add(name string, layer swim.Layer) addedLayer {
	l.t.Helper()
	added, err := l.tryAdd(name, layer)
	require.NoError(l.t, err)
	return added
}

// do runs f as one of the layer's callbacks, which takes a nanosecond.
func (a addedLayer) do(f func()) {
	a.Post(f)
	a.member.wait(1)
}

// flush records the member's output, and has the peers answer its pings.
func (l *layered) flush() {
	l.stack.Flush()
	first := len(l.sent)
	for _, s := range l.out.Sends {
		s.Message.Updates = slices.Clone(s.Message.Updates)
		l.sent = append(l.sent, sent{s, l.now})
	}
	l.events = append(l.events, l.out.Events...)
	l.out.Reset()
	for _, s := range ofKind(l.sent[first:], swim.Ping) {
		if !l.silent && !s.Message.Stream {
			l.hear(s.To, swim.Message{Kind: swim.Ack, Seq: s.Message.Seq, Target: s.To})
		}
	}
}

// wait lets time pass, and returns what the member sent meanwhile.
func (l *layered) wait(d time.Duration) []sent {
	first, end := len(l.sent), l.now+d
	for l.Deadline() <= end {
		l.now = max(l.now, l.Deadline())
		l.Tick(l.now, &l.out)
		l.flush()
	}
	l.now = end
	return l.sent[first:]
}

// hear delivers a message, and returns what the member sent in response.
func (l *layered) hear(from swim.ID, m swim.Message) []sent {
	first := len(l.sent)
	l.stack.Handle(from, &m)
	l.flush()
	return l.sent[first:]
}

// learn delivers updates as gossip from member 9.
func (l *layered) learn(updates ...swim.Update) {
	l.hear(9, swim.Message{Kind: swim.Gossip, Updates: updates})
}

// ping pings the member, and returns its ack, which carries the updates that it is gossiping.
func (l *layered) ping() swim.Message {
	l.t.Helper()
	acks := l.hear(9, swim.Message{Kind: swim.Ping, Seq: 7})
	require.Len(l.t, acks, 1)
	return acks[0].Message
}

// reap marks a peer as dead without asking the layers, and frees its ID.
func (l *layered) reap(id swim.ID) {
	l.t.Helper()
	l.table.Store(id, swim.Entry{State: swim.Faulty}, rand.New(rand.NewPCG(1, 1)))
	require.True(l.t, l.Reap(id))
	l.flush()
}

func (l *layered) leave() {
	l.Leave(l.now, &l.out)
	l.flush()
}

func (l *layered) state(id swim.ID) swim.State { return l.Lookup(id).State }

// probesFirstPeer makes a member probe the live peer with the lowest ID.
func probesFirstPeer() swim.Policy {
	return swim.Policy{ChooseTarget: func(candidates []swim.ID, _ int, _ swim.ID) []swim.ID { return candidates[:1] }}
}

// confirmable is a policy under which two further suspicions count, and each takes T off the timeout.
func confirmable() swim.Policy {
	return swim.Policy{
		Confirmations: func(int) int { return 2 },
		Confirmed:     func(d time.Duration, _, confirmations int) time.Duration { return d - time.Duration(confirmations)*T },
	}
}

// noWitnesses is a LastProbe's Demand that any probe meets.
func noWitnesses(int, time.Duration) (witnesses int, limit time.Duration) { return 0, 10 * T }

// ackRoom is how many updates fit in an ack with smallPackets.
const ackRoom = 57

// smallPackets limits a packet to 70 bytes. An update takes 1 byte, a ping 11, an ack 13, and a gossip packet 14.
func smallPackets(c *swim.Config) {
	c.PacketBytes, c.Sizer = 70, scale{func(swim.Update) int { return 1 }}
}

// recordChanges returns an Apply hook that records each change and forwards it.
func recordChanges(seen *[]swim.Change) func(swim.Change, nextChange) {
	return func(c swim.Change, next nextChange) {
		*seen = append(*seen, c)
		next(c)
	}
}

// recordPackets returns a Send or Receive hook that records each packet and forwards it.
func recordPackets(seen *[]swim.Packet) func(swim.Packet, nextPacket) {
	return func(p swim.Packet, next nextPacket) {
		*seen = append(*seen, p)
		next(p)
	}
}

// delay returns a hook that forwards its argument after d. The layer must be set before the hook runs.
func delay[V any](layer *addedLayer, d time.Duration) func(V, func(V)) {
	return func(v V, next func(V)) { layer.AfterFunc(d, func() { next(v) }) }
}

func gossipTo(peer swim.ID, updates ...swim.Update) swim.Packet {
	return swim.Packet{Peer: peer, Message: swim.Message{Kind: swim.Gossip, Updates: updates}}
}

// refutations returns an update with a new incarnation for each of the members 1 to n.
func refutations(n swim.ID) (updates []swim.Update) {
	for id := range n {
		updates = append(updates, alive(id+1, 1))
	}
	return updates
}

// from returns an update with another author.
func from(author swim.ID, u swim.Update) swim.Update {
	u.From = author
	return u
}

func timesOf(all []sent) (times []time.Duration) {
	for _, s := range all {
		times = append(times, s.at)
	}
	return times
}

// words joins values with spaces.
func words(values ...any) string {
	line := fmt.Sprintln(values...)
	return line[:len(line)-1]
}
