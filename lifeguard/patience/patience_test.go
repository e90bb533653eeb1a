package patience_test

import (
	"math/rand/v2"
	"slices"
	"strconv"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/shell"
	"github.com/swimlab/swimlab/lifeguard/patience"
	"github.com/swimlab/swimlab/swim"
)

const (
	silentPeer    = swim.ID(1)
	suspicionTime = 10 * time.Second
)

// member runs Patience in a cluster of four. It probes silentPeer once, and member 2 from then on.
// Only silentPeer doesn't ack.
type member struct {
	*swim.Node
	stack     shell.Stack
	out       swim.Output
	now       time.Duration
	accepting bool // silentPeer's kernel accepts connections
	marked    bool
}

// startWithStalledPeer returns a member whose probe of silentPeer has failed, although its connection was accepted.
func startWithStalledPeer(t *testing.T) *member {
	cfg, rng := swim.Recommended(), rand.New(rand.NewPCG(1, 2))
	cfg.FixedSuspicionTimeout = suspicionTime
	m := &member{Node: swim.NewNode(0, &cfg, swim.NewDenseTableOf(0, 4, rng), rng), accepting: true}
	require.NoError(t, m.SetPolicy(swim.Policy{ChooseTarget: func([]swim.ID, int, swim.ID) []swim.ID {
		if m.now == 0 {
			return []swim.ID{silentPeer}
		}
		return []swim.ID{2}
	}}))
	m.stack = shell.NewStack(m.Node, shell.Host{
		Output: &m.out, StreamTimeout: time.Second,
		Now:     func() time.Duration { return m.now },
		NewRand: func(string) *rand.Rand { return rng },
		Name:    func(id swim.ID) string { return strconv.Itoa(int(id)) },
		Mark:    func(_ swim.ID, _ string, on bool) { m.marked = on },
	})
	_, err := m.stack.Add(patience.Name, patience.Default().NewLayer)
	require.NoError(t, err)
	m.Start(0)
	m.wait(3 * cfg.ProtocolPeriod)
	require.Equal(t, swim.Alive, m.Lookup(silentPeer).State)
	require.True(t, m.marked)
	return m
}

func (m *member) wait(d time.Duration) {
	for end := m.now + d; m.now < end; m.now += 100 * time.Millisecond {
		m.Tick(m.now, &m.out)
		m.stack.Flush()
		sends := slices.Clone(m.out.Sends)
		m.out.Reset()
		for _, s := range sends {
			switch {
			case s.Message.Kind != swim.Ping:
			case s.To != silentPeer:
				m.stack.Handle(s.To, &swim.Message{Kind: swim.Ack, Seq: s.Message.Seq, Target: s.To})
			case s.Message.Stream && m.accepting:
				m.stack.SetConnState(s.To, s.Message.Seq, swim.ConnEstablished)
			}
		}
	}
}

func TestOldConnectionDoesNotSpareADeadMachine(t *testing.T) {
	for accepting, want := range map[bool]swim.State{true: swim.Suspect, false: swim.Faulty} {
		m := startWithStalledPeer(t)
		m.accepting = accepting
		m.stack.Handle(2, &swim.Message{Kind: swim.Gossip, Updates: []swim.Update{{Member: silentPeer, From: 2, State: swim.Suspect}}})
		m.wait(suspicionTime + patience.Default().Silence + time.Second)
		assert.Equal(t, want, m.Lookup(silentPeer).State)
	}
}

func TestOnlyThePeersOwnAckEndsTheWaitForIt(t *testing.T) {
	for sender, want := range map[swim.ID]swim.State{silentPeer: swim.Alive, 2: swim.Suspect} {
		m := startWithStalledPeer(t)
		m.stack.Handle(sender, &swim.Message{Kind: swim.Ack, Target: silentPeer})
		m.wait(patience.Default().For)
		assert.Equal(t, want, m.Lookup(silentPeer).State)
	}
}
