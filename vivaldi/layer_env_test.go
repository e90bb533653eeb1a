package vivaldi_test

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/shell"
	"github.com/swimlab/swimlab/vivaldi"
)

// onHost returns a member without layers whose host doesn't catch panics. Members 0 to 8 have names.
func onHost(t *testing.T, config vivaldi.MemberConfig, host shell.CoordinateHost) *layered {
	member, err := vivaldi.NewMember[int](config, rand.New(rand.NewPCG(1, 1)))
	require.NoError(t, err)
	host.Name = func(id int) string {
		if id > 8 {
			return ""
		}
		return fmt.Sprint("m", id)
	}
	if host.NewRand == nil {
		host.NewRand = func(string) *rand.Rand { return nil }
	}
	return &layered{member: member, CoordinateStack: shell.NewCoordinateStack(member, host)}
}

// paperMember is the configuration that withLayers uses.
func paperMember() vivaldi.MemberConfig {
	return vivaldi.MemberConfig{Config: vivaldi.Paper(vivaldi.Euclidean(2).WithHeight())}
}

// add adds a layer next to the network.
func (l *layered) add(t *testing.T, name string, layer vivaldi.Layer) (env *vivaldi.Env, remove func()) {
	remove, err := l.Add(name, func(e *vivaldi.Env) (vivaldi.Layer, error) { env = e; return layer, nil })
	require.NoError(t, err)
	return env, remove
}

func TestEnvReadsTheMemberAndItsHost(t *testing.T) {
	rngs := map[string]*rand.Rand{"a": rand.New(rand.NewPCG(1, 2))}
	var emitted string
	l := onHost(t, paperMember(), shell.CoordinateHost{
		ID:      5,
		Now:     func() time.Duration { return time.Minute },
		NewRand: func(layer string) *rand.Rand { return rngs[layer] },
		Emit:    func(name string, about int, value float64) { emitted += fmt.Sprintln(name, about, value) },
	})
	var env *vivaldi.Env
	env, _ = l.add(t, "a", vivaldi.Layer{
		Reply:  func(_ vivaldi.Asker, own vivaldi.Sample) vivaldi.Sample { return sampleOfPeer(1) },
		Forget: func(peer int) { env.Emit("gone", peer, 1.5); env.Emit("peers", env.ID(), 7) },
	})
	l.callEveryHook(t)

	assert.Equal(t, []any{5, "m3", time.Minute, paperMember()}, []any{env.ID(), env.Name(3), env.Now(), env.Config()})
	assert.Same(t, rngs["a"], env.Rand())
	assert.Equal(t, l.member.Coordinate(), env.Coordinate(), "Reply doesn't change the true coordinate")
	assert.Equal(t, l.member.ErrorEstimate(), env.ErrorEstimate())
	assert.Equal(t, "gone 2 1.5\npeers 5 7\n", emitted)
	assert.PanicsWithError(t, "vivaldi: the layer a emits a value outside its hooks; emit values only from a hook", func() { env.Emit("x", 1, 1) })
}

func TestConstructorCannotSkipOrEmit(t *testing.T) {
	for text, call := range map[string]func(*vivaldi.Env){
		"calls Env.Skip outside its Receive": (*vivaldi.Env).Skip,
		"emits a value outside its hooks":    func(env *vivaldi.Env) { env.Emit("x", 1, 1) },
	} {
		l := withLayers(t)
		_, err := l.Add("a", func(env *vivaldi.Env) (vivaldi.Layer, error) { call(env); return vivaldi.Layer{}, nil })
		assert.ErrorContains(t, err, "the layer a panicked in its constructor")
		require.Len(t, l.panics, 1)
		assert.Contains(t, l.panics[0], text)
	}
}

func TestRejectedAndRemovedLayersDoNotRun(t *testing.T) {
	l, calls := withLayers(t), ""
	named := func(name string) vivaldi.Layer { return vivaldi.Layer{Forget: func(int) { calls += name }} }
	l.add(t, "a", named("a"))
	_, remove := l.add(t, "b", named("b"))
	l.add(t, "c", named("c"))
	remove()

	_, err := l.Add("a", func(*vivaldi.Env) (vivaldi.Layer, error) { return named("duplicate"), nil })
	assert.ErrorContains(t, err, "already has this layer")
	invalid := errors.New("invalid setting")
	_, err = l.Add("d", func(*vivaldi.Env) (vivaldi.Layer, error) { return named("invalid"), invalid })
	assert.ErrorIs(t, err, invalid)

	l.Forget(1)
	assert.Equal(t, "ac", calls)
}

func TestLayerWithinSWIMCannotChooseTargetsOrDelayReplies(t *testing.T) {
	l := onHost(t, paperMember(), shell.CoordinateHost{WithinSWIM: true})
	_, err := l.Add("a", func(*vivaldi.Env) (vivaldi.Layer, error) {
		return vivaldi.Layer{ChooseTarget: func(usual int, _ []int) int { return usual }}, nil
	})
	assert.ErrorContains(t, err, "ChooseTarget isn't supported within SWIM")

	var delay time.Duration
	l.add(t, "b", vivaldi.Layer{Reply: func(_ vivaldi.Asker, own vivaldi.Sample) vivaldi.Sample { own.RTT += delay; return own }})
	assert.NotPanics(t, func() { l.Reply(vivaldi.Asker{Peer: 1}, 0) })
	delay = 1
	assert.Panics(t, func() { l.Reply(vivaldi.Asker{Peer: 1}, 0) })
}
