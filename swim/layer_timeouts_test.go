package swim_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/shell"
	"github.com/swimlab/swimlab/lifeguard"
	"github.com/swimlab/swimlab/swim"
)

// scales returns a layer that multiplies one kind of timeout by a factor.
func scales(kind swim.TimeoutKind, factor float64) swim.Layer {
	return swim.Layer{Timeout: func(k swim.TimeoutKind, _ swim.ID, d time.Duration) time.Duration {
		if k == kind {
			return time.Duration(factor * float64(d))
		}
		return d
	}}
}

func withTCPPings(c *swim.Config) { c.StreamFallback = true }

func TestTimeoutSeesEachKindAsPoliciesAndEarlierLayersAdjustedIt(t *testing.T) {
	slow := swim.Policy{NackAfter: rtt, Probe: func() (period, timeout time.Duration) { return 3 * T, 2 * rtt }}
	l := newLayered(t, layerConfig(withTCPPings), slow, confirmable(), probesFirstPeer())
	l.silent = true
	var calls []string
	l.add("a", swim.Layer{Timeout: func(_ swim.TimeoutKind, _ swim.ID, d time.Duration) time.Duration { return 2 * d }})
	l.add("b", swim.Layer{Timeout: func(k swim.TimeoutKind, peer swim.ID, d time.Duration) time.Duration {
		calls = append(calls, words(k, peer, d))
		return d
	}})
	l.learn(suspect(2, 0), from(3, suspect(2, 0)))
	l.hear(9, swim.Message{Kind: swim.PingReq, Target: 4, Nack: true})
	l.wait(2 * T)
	assert.Equal(t, []string{
		"suspicion timeout 2 10s", "suspicion timeout 2 8s", "nack timeout 4 200ms",
		"protocol period 1 6s", "ping timeout 1 400ms", "stream timeout 1 20s",
	}, calls)
}

func TestPingTimeoutDelaysTheIndirectProbeAndTheTCPPing(t *testing.T) {
	for factor, want := range map[float64][]time.Duration{3: {T, T + 3*rtt, T + 3*rtt, 2 * T}, 11: {T, 2 * T}} {
		l := newLayered(t, layerConfig(withTCPPings))
		l.silent = true
		l.add("a", scales(swim.PingTimeout, factor))
		assert.Equal(t, want, timesOf(l.wait(2*T+2*rtt)))
	}
}

func TestProbeFailsAtTheEndOfALayersPeriod(t *testing.T) {
	l := newLayered(t, layerConfig(), probesFirstPeer())
	l.silent = true
	l.add("a", scales(swim.ProtocolPeriod, 3))
	l.wait(4*T - 1)
	assert.Equal(t, swim.Alive, l.state(1))
	l.wait(1)
	assert.Equal(t, swim.Suspect, l.state(1))
}

// With KeepPace, Lifeguard extends only the period of a probe without an ack.
func TestLayersFactorAppliesToBothKindsOfPeriodWithKeepPace(t *testing.T) {
	for _, c := range []struct {
		health int
		silent bool
		factor float64
		period time.Duration
	}{{0, false, 2, 2 * T}, {7, false, 2, 2 * T}, {7, false, 0.5, T / 2}, {7, true, 2, 16 * T}, {7, true, 0.5, 4 * T}} {
		health := lifeguard.New(swim.Deployed(), lifeguard.Deployed())
		health.AdjustHealth(c.health)
		l := newLayered(t, swim.Deployed(), health.Policy)
		l.silent = c.silent
		l.add("a", scales(swim.ProtocolPeriod, c.factor))
		l.wait(T)
		assert.Equal(t, T+c.period, shell.TimersOf(l.Node).NextPeriod, "%+v", c)
	}
}

func TestSuspicionLastsAsLongAsALayerSays(t *testing.T) {
	l := newLayered(t, layerConfig(selfOnly), confirmable())
	l.add("a", scales(swim.SuspicionTimeout, 2))
	l.wait(rtt)
	l.learn(suspect(1, 0), from(2, suspect(1, 0)))
	l.wait(2*(suspicionTime-T) - 1)
	assert.Equal(t, swim.Suspect, l.state(1))
	l.wait(1)
	assert.Equal(t, swim.Faulty, l.state(1))
}

func TestLastProbeWaitsForALayersSuspicionTimeout(t *testing.T) {
	l := newLayered(t, layerConfig(selfOnly), swim.Policy{NackAfter: rtt, LastProbe: &swim.LastProbe{Demand: noWitnesses}})
	l.add("a", scales(swim.SuspicionTimeout, 2))
	l.learn(suspect(1, 0))
	assert.Equal(t, 2*suspicionTime, shell.TimersOf(l.Node).Suspicions[0].Deadline)
}

func TestNackTimeoutDelaysTheNackButDoesNotExtendTheRelay(t *testing.T) {
	for ackAfter, relayed := range map[time.Duration]int{T - 1: 1, T: 0} {
		l := newLayered(t, layerConfig(), swim.Policy{NackAfter: rtt})
		l.silent = true
		l.add("a", scales(swim.NackTimeout, 20))
		ping := l.hear(9, swim.Message{Kind: swim.PingReq, Target: 1, Nack: true})[0].Message
		l.hear(9, swim.Message{Kind: swim.PingReq, Target: 2, Nack: true})
		l.wait(ackAfter)
		assert.Len(t, l.hear(1, swim.Message{Kind: swim.Ack, Seq: ping.Seq, Target: 1}), relayed)
		assert.Equal(t, []time.Duration{20 * rtt}, timesOf(ofKind(l.wait(2*T), swim.Nack)))
	}
}

func TestTimeoutMustBePositiveAndAtMostAYear(t *testing.T) {
	for d, valid := range map[time.Duration]bool{-1: false, 0: false, 1: true, year: true, year + 1: false} {
		l := newLayered(t, layerConfig())
		l.add("a", swim.Layer{Timeout: func(swim.TimeoutKind, swim.ID, time.Duration) time.Duration { return d }})
		l.learn(suspect(1, 0))
		want := d
		if !valid {
			want = suspicionTime
			l.requirePanic("returns a suspicion timeout of " + d.String() + " at layer_timeouts_test.go:")
		}
		assert.Equal(t, want, shell.TimersOf(l.Node).Suspicions[0].Deadline)
	}
}

func TestTimeoutMayAlwaysReturnItsArgument(t *testing.T) {
	l := newLayered(t, layerConfig(), swim.Policy{BaseTimeout: func(int) time.Duration { return 2 * year }})
	l.add("a", scales(swim.PingTimeout, 2))
	l.learn(suspect(1, 0))
	assert.Empty(t, l.panics)
}

func TestShellLearnsThePingTimeoutOnlyIfALayerSetIt(t *testing.T) {
	l := newLayered(t, layerConfig())
	for _, c := range []struct {
		layer swim.Layer
		want  time.Duration
	}{
		{scales(swim.PingTimeout, 2), 2 * rtt},
		{scales(swim.PingTimeout, 0.5), rtt / 2},
		{scales(swim.PingTimeout, 1), 0},
		{swim.Layer{Policy: swim.Policy{Probe: func() (period, timeout time.Duration) { return T, 3 * rtt }}}, 3 * rtt},
	} {
		layer := l.add("a", c.layer)
		l.wait(T)
		assert.Equal(t, c.want, l.stack.PingTimeout())
		layer.remove()
	}
}

// A layer may delay such a ping for longer than the node remembers whom it was for.
func TestSimulatorCanLookUpTheLatest64Relays(t *testing.T) {
	l := newLayered(t, layerConfig())
	var seqs []uint32
	for i := range uint32(200) {
		seqs = append(seqs, l.hear(9, swim.Message{Kind: swim.PingReq, Seq: 1000 + i, Target: 1})[0].Message.Seq)
		oldest := max(i, 63) - 63
		require.Equal(t, words(9, 1000+oldest, true), words(shell.RelayOf(l.Node, seqs[oldest])))
	}
	for _, seq := range []uint32{seqs[0], l.wait(T)[0].Message.Seq} {
		_, _, isRelay := shell.RelayOf(l.Node, seq)
		assert.False(t, isRelay, "old relays are forgotten, and a probe isn't one")
	}
}
