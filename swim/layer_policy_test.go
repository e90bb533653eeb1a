package swim_test

import (
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/shell"
	"github.com/swimlab/swimlab/internal/shell/link"
	"github.com/swimlab/swimlab/swim"
)

func TestEveryPolicyHearsOfProbesAndRefutations(t *testing.T) {
	var calls []string
	listener := func(name string) swim.Policy {
		return swim.Policy{
			ProbeEnded: func(r swim.ProbeResult) { calls = append(calls, words(name, r.Acked)) },
			Refuted:    func() { calls = append(calls, name+" refuted") },
		}
	}
	l := newLayered(t, layerConfig(), listener("own"))
	l.add("a", swim.Layer{Policy: listener("a")})
	l.add("b", swim.Layer{Policy: listener("b")})
	l.add("no listener", swim.Layer{Policy: probesFirstPeer()})
	l.wait(T)
	l.learn(suspect(0, 0))
	assert.Equal(t, []string{"own true", "a true", "b true", "own refuted", "a refuted", "b refuted"}, calls)
}

func TestLayerWithAConflictingOrIncompletePolicyIsRejected(t *testing.T) {
	l := newLayered(t, layerConfig(), swim.Policy{Name: "own", NackAfter: rtt})
	l.add("a", swim.Layer{Policy: swim.Policy{ChooseTarget: only(5)}})
	_, err := l.tryAdd("b", swim.Layer{Policy: swim.Policy{NackAfter: T}})
	assert.ErrorContains(t, err, "the policies own and b both set NackAfter")
	_, err = l.tryAdd("b", swim.Layer{Policy: swim.Policy{Probe: atEase().policy().Probe, ChooseTarget: only(6)}})
	assert.ErrorContains(t, err, "the policies a and b both set ChooseTarget")
	_, err = l.tryAdd("b", swim.Layer{Policy: swim.Policy{LastProbe: &swim.LastProbe{}}})
	assert.ErrorContains(t, err, "incomplete LastProbe")

	l.add("c", swim.Layer{}).remove()
	assert.Equal(t, swim.ID(5), l.wait(T)[0].To)
}

func TestRejectedLayersPolicyHasNoEffect(t *testing.T) {
	l := newLayered(t, layerConfig(), probesFirstPeer())
	long := func() (period, timeout time.Duration) { return 5 * T, rtt }
	_, err := l.tryAdd("a", swim.Layer{Policy: swim.Policy{Probe: long, ChooseTarget: only(6)}})
	require.Error(t, err)
	assert.Equal(t, []time.Duration{T, 2 * T}, timesOf(l.wait(2*T)))
}

func TestRemovingALayerRestoresTheMembersOwnPolicy(t *testing.T) {
	for want, own := range map[time.Duration][]swim.Policy{suspicionTime: nil, suspicionTime - T: {confirmable()}} {
		l := newLayered(t, layerConfig(), own...)
		l.add("a", swim.Layer{Policy: swim.Policy{BaseTimeout: func(int) time.Duration { return T }}}).remove()
		l.learn(suspect(1, 0), from(2, suspect(1, 0)))
		assert.Equal(t, want, shell.TimersOf(l.Node).Suspicions[0].Deadline)
	}
}

func TestAddingAPolicyKeepsTheLastProbeThatIsUnderWay(t *testing.T) {
	l := newLayered(t, layerConfig(), swim.Policy{NackAfter: rtt, LastProbe: &swim.LastProbe{Demand: noWitnesses}})
	l.silent = true
	l.learn(suspect(1, 0))
	l.wait(suspicionTime + rtt)
	l.add("a", swim.Layer{Policy: swim.Policy{Refuted: func() {}}})
	l.wait(T)
	assert.Equal(t, swim.Faulty, l.state(1))
}

// everyFunction returns a policy that sets every function. Each one first passes its name and arguments to called.
func everyFunction(called func(name string, args ...any)) swim.Policy {
	choice := func(name string) swim.Choice {
		return func(candidates []swim.ID, k int, target swim.ID) []swim.ID {
			called(name, len(candidates), k, target)
			return candidates[:k]
		}
	}
	demand := func(n int, overdue time.Duration) (int, time.Duration) { called("Demand", n, overdue); return 1, 3 * T }
	return swim.Policy{
		ChooseTarget: choice("ChooseTarget"), ChooseHelpers: choice("ChooseHelpers"),
		ChooseGossip: choice("ChooseGossip"), ChoosePushPull: choice("ChoosePushPull"),
		NackAfter: rtt, LastProbe: &swim.LastProbe{Demand: demand, Lag: rtt},
		Probe:         func() (period, timeout time.Duration) { called("Probe"); return 2 * T, 3 * rtt },
		BaseTimeout:   func(n int) time.Duration { called("BaseTimeout", n); return 4 * T },
		Confirmations: func(n int) int { called("Confirmations", n); return 1 },
		Confirmed: func(d time.Duration, n, confirmations int) time.Duration {
			called("Confirmed", d, n, confirmations)
			return d - time.Duration(confirmations)*T
		},
		ProbeEnded: func(r swim.ProbeResult) { called("ProbeEnded", r) },
		Refuted:    func() { called("Refuted") },
	}
}

// useEveryFunction takes a member through events that call each function of its policy.
func (l *layered) useEveryFunction() {
	l.silent = true
	l.learn(suspect(0, 0), suspect(2, 0), from(3, suspect(2, 0)), from(4, suspect(2, 0)))
	l.wait(12 * T)
}

func everyTask(c *swim.Config) { c.GossipInterval, c.GossipNodes, c.PushPullInterval = T, 2, T }

func TestLayersPolicyDecidesAsTheMembersOwnWouldAndMayUseEnv(t *testing.T) {
	ownCalls, calls := map[string]bool{}, map[string]bool{}
	own := newUnlayered(t, layerConfig(everyTask), everyFunction(func(name string, args ...any) { ownCalls[words(name, args)] = true }))
	own.useEveryFunction()

	l := newLayered(t, layerConfig(everyTask))
	var layer addedLayer
	layer = l.add("a", swim.Layer{Policy: everyFunction(func(name string, args ...any) {
		calls[words(name, args)] = true
		layer.Emit(name, 0, 0)
	})})
	l.useEveryFunction()

	assert.Equal(t, ownCalls, calls)
	assert.Equal(t, words(own.sent), words(l.sent))
	assert.Equal(t, own.events, l.events)
	slices.Sort(l.reports)
	assert.Len(t, slices.Compact(l.reports), 11, "each function was called")
}

func TestActionsOfAPolicyFunctionTakeEffectInTheSameFlush(t *testing.T) {
	l := newLayered(t, layerConfig())
	var layer addedLayer
	layer = l.add("a", swim.Layer{Policy: swim.Policy{ProbeEnded: func(swim.ProbeResult) { layer.Send(gossipTo(1)) }}})
	assert.Equal(t, []time.Duration{T}, timesOf(ofKind(l.wait(T), swim.Gossip)))
}

func TestMemberUsesItsSettingsWhenALayersPolicyPanics(t *testing.T) {
	l := newLayered(t, layerConfig(everyTask))
	l.add("a", swim.Layer{Policy: everyFunction(func(name string, _ ...any) { panic(name) })})
	l.useEveryFunction()
	assert.Equal(t, []time.Duration{T, 2 * T}, timesOf(ofKind(l.sent, swim.Ping))[:2])
	assert.Equal(t, []time.Duration{T + rtt, 2*T + rtt}, timesOf(ofKind(l.sent, swim.PingReq))[:2])
	assert.NotEqual(t, ofKind(l.sent, swim.Ping)[0].To, ofKind(l.sent, swim.Ping)[1].To, "targets are random")
	rounds := timesOf(ofKind(l.sent, swim.Gossip))
	assert.Equal(t, rounds[0], rounds[1], "a round of gossip still goes to two members")
	assert.NotContains(t, kinds(swim.Output{Events: l.events}), swim.Confirmation)
	l.panics = nil

	l.learn(suspect(50, 1))
	assert.Contains(t, shell.TimersOf(l.Node).Suspicions, link.Suspicion[swim.ID]{Member: 50, Began: l.now, Deadline: l.now + suspicionTime})
	l.panics = nil
}

func TestInvalidResultsOfALayersPolicyAreExplained(t *testing.T) {
	for text, policy := range map[string]swim.Policy{
		"returns a protocol period of 0s":    {Probe: func() (period, timeout time.Duration) { return 0, rtt }},
		"returns a ping timeout of 0s":       {Probe: func() (period, timeout time.Duration) { return T, 0 }},
		"returns a suspicion timeout of 0s":  {BaseTimeout: func(int) time.Duration { return 0 }},
		"returns a suspicion timeout of -1s": {Confirmed: func(time.Duration, int, int) time.Duration { return -T }},
		"the layer a chose [0]":              {ChooseTarget: only(0)},
		"choose at most 1 distinct members":  {ChooseTarget: only(1, 2)},
		"the layer a chose [500]":            {ChooseTarget: func(c []swim.ID, _ int, _ swim.ID) []swim.ID { c[len(c)-1] = 500; return c[len(c)-1:] }},
	} {
		l := newLayered(t, layerConfig())
		l.add("a", swim.Layer{Policy: policy})
		l.learn(suspect(1, 0))
		assert.Len(t, l.wait(T), 1, text)
		l.requirePanic(text)
	}
}

func TestPanicInConfirmedKeepsTheBaseTimeoutOfAnotherPolicy(t *testing.T) {
	l := newLayered(t, layerConfig(), swim.Policy{BaseTimeout: func(int) time.Duration { return 2 * T }})
	l.add("a", swim.Layer{Policy: swim.Policy{Confirmed: func(time.Duration, int, int) time.Duration { panic("oops") }}})
	l.learn(suspect(1, 0))
	l.requirePanic("oops")
	assert.Equal(t, 2*T, shell.TimersOf(l.Node).Suspicions[0].Deadline)
}
