package vivaldi_test

import (
	"math"
	"math/rand/v2"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/shell"
	"github.com/swimlab/swimlab/vivaldi"
)

// movesTo returns a layer that always moves its member to the same position.
func movesTo(x, height float64) vivaldi.Layer {
	return vivaldi.Layer{Move: func(_ vivaldi.Sample, _, _ vivaldi.Coordinate) vivaldi.Coordinate {
		return vivaldi.Coordinate{Vec: [vivaldi.MaxDimensions]float64{x}, Height: height, Adjustment: 1}
	}}
}

func (l *layered) update(t *testing.T, s vivaldi.Sample) {
	_, _, err := l.Update(0, s)
	require.NoError(t, err)
}

func TestReplySeesTheAskerAndWhatEarlierLayersReport(t *testing.T) {
	l := onHost(t, paperMember(), shell.CoordinateHost{ID: 5})
	l.update(t, sampleOfPeer(1))
	asker := vivaldi.Asker{Peer: 1, Coordinate: sampleOfPeer(1).Coordinate, ErrorEstimate: 0.3, Victim: true}
	truth := vivaldi.Sample{Peer: 5, Coordinate: l.member.Coordinate(), ErrorEstimate: l.member.ErrorEstimate(), RTT: time.Second}
	lie := sampleOfPeer(5)
	lie.RTT = 2 * time.Second
	l.add(t, "a", vivaldi.Layer{Reply: func(a vivaldi.Asker, own vivaldi.Sample) vivaldi.Sample {
		assert.Equal(t, []any{asker, truth}, []any{a, own})
		told := lie
		told.Peer, told.Coordinate.Vec[2] = 7, 1 // a reply can't name another member, or use a third dimension
		return told
	}})
	l.add(t, "b", vivaldi.Layer{Reply: func(_ vivaldi.Asker, own vivaldi.Sample) vivaldi.Sample {
		assert.Equal(t, lie, own)
		own.Coordinate.Height = math.Inf(1) // it's up to the peer to reject this
		return own
	}})
	reply := l.Reply(asker, time.Second)
	lie.Coordinate.Height = math.Inf(1)
	assert.Equal(t, lie, reply)
}

func TestReceiveSeesOnlyValidSamples(t *testing.T) {
	longest := paperMember().MaxRTT
	for name, c := range map[string]struct {
		change func(*vivaldi.Sample)
		want   error
	}{
		"no RTT":            {func(s *vivaldi.Sample) { s.RTT = 0 }, vivaldi.ErrRTT},
		"the longest RTT":   {func(s *vivaldi.Sample) { s.RTT = longest }, nil},
		"a longer RTT":      {func(s *vivaldi.Sample) { s.RTT = longest + 1 }, vivaldi.ErrRTT},
		"negative estimate": {func(s *vivaldi.Sample) { s.ErrorEstimate = -1 }, vivaldi.ErrErrorEstimate},
	} {
		for _, changedByLayer := range []bool{false, true} {
			l, seen, s := withLayers(t), false, sampleOfPeer(1)
			l.add(t, "a", vivaldi.Layer{Receive: func(s vivaldi.Sample, next passOn) { seen = true; next(s) }})
			if changedByLayer {
				l.add(t, "b", vivaldi.Layer{Receive: func(s vivaldi.Sample, next passOn) { c.change(&s); next(s) }})
			} else {
				c.change(&s)
			}
			_, _, err := l.Update(0, s)
			assert.Equal(t, c.want == nil, seen, name)
			if changedByLayer && c.want != nil {
				assert.ErrorIs(t, err, vivaldi.ErrOutlier, name)
			} else {
				assert.ErrorIs(t, err, c.want, name)
			}
		}
	}
}

func TestSavedSamplesTakeEffectInOrderAfterReceiveReturns(t *testing.T) {
	l, plain := withLayers(t), withLayers(t)
	start := l.member.Coordinate()
	var env *vivaldi.Env
	var saved []vivaldi.Sample
	env, _ = l.add(t, "a", vivaldi.Layer{Receive: func(s vivaldi.Sample, next passOn) {
		if saved = append(saved, s); len(saved) == 1 {
			env.Skip()
		} else if len(saved) == 2 {
			next(saved[0])
			next(saved[1])
			assert.Equal(t, start, env.Coordinate())
		}
	}})
	second := sampleOfPeer(2)
	second.Coordinate.Vec[1] = 0.2
	for _, s := range []vivaldi.Sample{sampleOfPeer(1), second} {
		believed, _, err := l.Update(0, s)
		require.NoError(t, err)
		assert.Equal(t, s.Coordinate, believed)
		plain.update(t, s)
	}
	_, _, err := l.Update(0, second)
	assert.ErrorIs(t, err, vivaldi.ErrOutlier, "neither Skip nor next carries over to a later sample")
	assert.Equal(t, plain.member.Coordinate(), l.member.Coordinate())
}

func TestShellBelievesTheCoordinateThatReceiveForwards(t *testing.T) {
	l := withLayers(t)
	want := sampleOfPeer(9).Coordinate
	want.Vec[1] = 0.2
	l.add(t, "a", vivaldi.Layer{Receive: func(s vivaldi.Sample, next passOn) {
		s.Coordinate.Vec[1], s.Coordinate.Vec[2] = 0.2, 0.3 // the space has two dimensions
		next(s)
		next(sampleOfPeer(2))
	}})
	believed, learnt, err := l.Update(0, sampleOfPeer(9)) // the current sample's peer needs no name
	require.NoError(t, err)
	assert.True(t, learnt)
	assert.Equal(t, want, believed)
}

func TestSkipExcusesOnlyTheCurrentSampleIfItIsNotForwarded(t *testing.T) {
	for name, outer := range map[string]func(*vivaldi.Env, vivaldi.Sample, passOn){
		"skipped, but also forwarded":      func(env *vivaldi.Env, s vivaldi.Sample, next passOn) { env.Skip(); next(s) },
		"another peer's sample is skipped": func(_ *vivaldi.Env, _ vivaldi.Sample, next passOn) { next(sampleOfPeer(2)) },
	} {
		l := withLayers(t, func(env *vivaldi.Env) vivaldi.Layer {
			return vivaldi.Layer{Receive: func(s vivaldi.Sample, _ passOn) {
				if s.Peer == 2 {
					env.Skip()
				}
			}}
		}, func(env *vivaldi.Env) vivaldi.Layer {
			return vivaldi.Layer{Receive: func(s vivaldi.Sample, next passOn) { outer(env, s, next) }}
		})
		_, _, err := l.Update(0, sampleOfPeer(1))
		assert.ErrorIs(t, err, vivaldi.ErrOutlier, name)
	}
}

func TestOutlierReachesReceiveButNotMove(t *testing.T) {
	config := paperMember()
	config.Outliers = vivaldi.RefuseOutliers(5, 4)
	l, calls := onHost(t, config, shell.CoordinateHost{}), ""
	l.add(t, "a", vivaldi.Layer{
		Receive: func(s vivaldi.Sample, next passOn) { calls += "receive "; next(s) },
		Move:    func(_ vivaldi.Sample, from, _ vivaldi.Coordinate) vivaldi.Coordinate { calls += "move "; return from },
	})
	s := sampleOfPeer(1)
	for range 4 {
		l.update(t, s)
	}
	calls, s.RTT = "", 5*time.Second
	_, learnt, err := l.Update(0, s)
	assert.ErrorIs(t, err, vivaldi.ErrOutlier)
	assert.False(t, learnt)
	assert.Equal(t, "receive ", calls)
	assert.Zero(t, l.member.Coordinate().Vec, "Move has kept the member at the origin")
}

func TestMoveIsLimitedByHeightAndDistanceButNotByMaxStep(t *testing.T) {
	config := paperMember()
	config.MaxStep, config.MaxRTT, config.MaxDistance = time.Millisecond, 2*time.Second, 5*time.Second
	for _, c := range []struct{ x, height, wantX, wantHeight float64 }{
		{1, 0.5, 1, 0.5}, {0, 0.5, 0, 0.5}, {1, 0, 1, config.HeightFloor.Seconds()}, {1, 3, 1, 2}, {-9, 1, -4, 1},
	} {
		l := onHost(t, config, shell.CoordinateHost{})
		l.add(t, "a", movesTo(c.x, c.height))
		l.update(t, sampleOfPeer(1))
		place := l.member.Coordinate()
		assert.InDeltaSlice(t, []float64{c.wantX, c.wantHeight, 0}, []float64{place.Vec[0], place.Height, place.Adjustment}, 1e-12, "%+v", c)
	}
}

func TestMoveMustEndAtAFinitePositionAndNotAtTheCenterOfASphere(t *testing.T) {
	for space, x := range map[vivaldi.Space]float64{vivaldi.Euclidean(2): math.Inf(1), vivaldi.Sphere(time.Second): 0} {
		l := withLayersIn(t, space)
		l.add(t, "a", movesTo(x, 0))
		l.update(t, vivaldi.Sample{Peer: 1, Coordinate: l.member.Coordinate(), RTT: time.Millisecond})
		require.Len(t, l.panics, 1)
		assert.Contains(t, l.panics[0], "expected a finite position")
	}
}

func TestMoveIntoASphereIsProjectedOntoIt(t *testing.T) {
	l := withLayersIn(t, vivaldi.Sphere(time.Second))
	l.add(t, "a", movesTo(-0.25, 0))
	l.update(t, vivaldi.Sample{Peer: 1, Coordinate: l.member.Coordinate(), RTT: time.Millisecond})
	assert.Equal(t, -1.0, l.member.Coordinate().Vec[0])
}

func TestGravityAndTheUpdateFilterActAfterMove(t *testing.T) {
	config := paperMember()
	config.Gravity = vivaldi.GravityConfig{Rho: 256 * time.Millisecond, Unit: time.Millisecond}
	l := onHost(t, config, shell.CoordinateHost{})
	l.add(t, "a", movesTo(1, 0))
	l.update(t, sampleOfPeer(1))
	assert.InDelta(t, 0.985, l.member.Coordinate().Vec[0], 0.001) // pulled back by (1000/256)² ms
	assert.Equal(t, l.member.Coordinate(), l.member.ApplicationCoordinate())
}

func TestCoordinateLayerThatForwardsEverythingChangesNothing(t *testing.T) {
	decaying := paperMember()
	decaying.Decay = vivaldi.DecayConfig{Neighbours: 4, MaxAge: time.Minute}
	for _, config := range []vivaldi.MemberConfig{vivaldi.Recommended(), decaying} {
		l := onHost(t, config, shell.CoordinateHost{})
		l.add(t, "a", vivaldi.Layer{
			Receive: func(s vivaldi.Sample, next passOn) { next(s) },
			Move:    func(_ vivaldi.Sample, _, to vivaldi.Coordinate) vivaldi.Coordinate { return to },
		})
		plain, err := vivaldi.NewMember[int](config, rand.New(rand.NewPCG(1, 1)))
		require.NoError(t, err)
		for i := range 9 {
			now, s := time.Duration(i*i)*time.Second, sampleOfPeer(1+i%3)
			s.Coordinate.Vec[1] = 0.02 * float64(s.Peer)
			_, _, err := l.Update(now, s)
			require.NoError(t, err)
			require.NoError(t, plain.Update(now, s.Peer, &s.Coordinate, s.ErrorEstimate, s.RTT))
		}
		assert.Equal(t, []any{plain.Coordinate(), plain.ErrorEstimate()}, []any{l.member.Coordinate(), l.member.ErrorEstimate()})
	}
}

func TestChooseTargetSeesTheChoiceOfEarlierLayers(t *testing.T) {
	l := withLayers(t)
	l.add(t, "no choice", vivaldi.Layer{})
	assert.False(t, l.Chooses())
	for _, name := range []string{"a", "b"} {
		l.add(t, name, vivaldi.Layer{ChooseTarget: func(usual int, _ []int) int { return 2 * usual }})
	}
	assert.True(t, l.Chooses())
	assert.Equal(t, 4, l.ChooseTarget(1, []int{1, 2, 4}))
}

func TestEachReceiveSeesWhatTheLayerAfterItForwarded(t *testing.T) {
	l := withLayers(t)
	var seen []time.Duration
	for _, name := range []string{"a", "b", "c"} {
		l.add(t, name, vivaldi.Layer{Receive: func(s vivaldi.Sample, next passOn) { seen = append(seen, s.RTT); s.RTT /= 2; next(s) }})
	}
	l.update(t, sampleOfPeer(1))
	assert.Equal(t, []time.Duration{80 * time.Millisecond, 40 * time.Millisecond, 20 * time.Millisecond}, seen)
}
