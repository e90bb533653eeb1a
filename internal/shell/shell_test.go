package shell_test

import (
	"fmt"
	"math/rand/v2"
	"runtime"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/shell"
	"github.com/swimlab/swimlab/swim"
	"github.com/swimlab/swimlab/vivaldi"
)

func newRand(string) *rand.Rand { return rand.New(rand.NewPCG(1, 2)) }

// newNode returns member 0 of four, which hasn't started.
func newNode(policies ...swim.Policy) (*swim.Node, *swim.Output) {
	cfg := swim.Recommended()
	cfg.FixedSuspicionTimeout = 5 * time.Second
	n := swim.NewNode(0, &cfg, swim.NewDenseTableOf(0, 4, newRand("")), newRand(""))
	_ = n.SetPolicy(policies...) // one policy can't conflict
	return n, new(swim.Output)
}

func gossip(updates ...swim.Update) *swim.Message {
	return &swim.Message{Kind: swim.Gossip, Updates: updates}
}

func TestAnnounceGossipsTheCurrentIncarnationInTheNextRound(t *testing.T) {
	n, out := newNode()
	n.Restore(3)
	n.Start(0)
	n.Tick(0, out)
	n.Handle(0, 1, &swim.Message{Kind: swim.Ack, Seq: out.Sends[0].Message.Seq, Target: swim.Nobody}, out)
	const now = time.Second / 2
	shell.Announce(n, now, out)
	require.GreaterOrEqual(t, n.Deadline(), now)
	n.Tick(n.Deadline(), out)
	assert.Equal(t, []swim.Update{{Incarnation: 3, State: swim.Alive}}, out.Sends[1].Message.Updates)
}

func TestDeleteTombstoneLetsOnlyADeadMemberReturnAtItsOldIncarnation(t *testing.T) {
	n, out := newNode()
	n.Start(0)
	n.Handle(0, 2, gossip(swim.Update{Member: 1, From: 2, State: swim.Faulty}), out)
	shell.DeleteTombstone(n, 1)
	shell.DeleteTombstone(n, 2)
	assert.Equal(t, 1, n.Queued(), "the death is still gossiped")
	n.Handle(0, 1, gossip(swim.Update{Member: 1, From: 1, State: swim.Alive}), out)
	assert.Equal(t, 4, n.GroupSize())
}

func TestDelayFirstRoundCountsFromTheStartOfTheProcess(t *testing.T) {
	const started, now = time.Second, time.Second + time.Millisecond
	n, out := newNode()
	n.Start(now)
	shell.DelayFirstRound(n, started, now)
	shell.Announce(n, now, out)
	assert.Equal(t, started+swim.Recommended().GossipInterval, n.Deadline())
	assert.Equal(t, started+swim.Recommended().ProtocolPeriod, shell.TimersOf(n).NextPeriod)
}

func TestTimersOfShowsTheProbeAndTheSuspicions(t *testing.T) {
	n, out := newNode(swim.Policy{Confirmations: func(int) int { return 2 }})
	n.Start(0)
	assert.Equal(t, swim.Nobody, shell.TimersOf(n).Awaited)
	n.Tick(0, out)
	ping := out.Sends[0]
	assert.Equal(t, shell.Timers{NextPeriod: time.Second, Awaited: ping.To}, shell.TimersOf(n))

	n.Handle(time.Millisecond, ping.To, &swim.Message{Kind: swim.Ack, Seq: ping.Message.Seq, Target: ping.To}, out)
	n.Handle(time.Millisecond, 2, gossip(swim.Update{Member: 1, From: 2, State: swim.Suspect}, swim.Update{Member: 1, From: 3, State: swim.Suspect}), out)
	timers := shell.TimersOf(n)
	assert.Equal(t, swim.Nobody, timers.Awaited)
	assert.Equal(t, "[{Member:1 Began:1ms Deadline:5.001s Confirmations:1}]", fmt.Sprintf("%+v", timers.Suspicions))
}

func TestRelayOfWorksWithoutLayers(t *testing.T) {
	n, out := newNode()
	n.Start(0)
	n.Handle(0, 2, &swim.Message{Kind: swim.PingReq, Seq: 7, Target: 1}, out)
	seq := out.Sends[0].Message.Seq
	assert.Equal(t, "2 7 true", fmt.Sprint(shell.RelayOf(n, seq)))
	assert.Equal(t, "0 0 false", fmt.Sprint(shell.RelayOf(n, seq+1)))
}

func TestAttachmentStaysOnItsMessage(t *testing.T) {
	m, a := gossip(), &shell.Attachment{Payload: "x"}
	shell.Attach(m, a)
	assert.Same(t, a, shell.AttachmentOf(m))
}

func TestCoordinateLayersWithinSWIMShareTheHostOfTheOtherLayers(t *testing.T) {
	var emitted string
	h := shell.WithinSWIM(3, shell.Host{
		Now: func() time.Duration { return time.Minute }, NewRand: newRand,
		Name:  func(id swim.ID) string { return fmt.Sprint("m", id) },
		Emit:  func(name string, about swim.ID, value float64) { emitted = fmt.Sprintln(name, about, value) },
		Guard: func(layer string, _ func()) bool { return layer == "a" },
	})
	h.Emit("force", 2, 1.5)
	assert.Equal(t, []any{3, true, time.Minute, "m2", true}, []any{h.ID, h.WithinSWIM, h.Now(), h.Name(2), h.Guard("a", nil)})
	assert.Equal(t, newRand(""), h.NewRand("a"))
	assert.Equal(t, "force 2 1.5\n", emitted)
}

func TestShownCoordinateIsTheApplicationsOnceThereIsOne(t *testing.T) {
	m, err := vivaldi.NewMember[int](vivaldi.Recommended(), newRand(""))
	require.NoError(t, err)
	origin := m.Coordinate()
	assert.Equal(t, origin, shell.ShownCoordinate(m))
	for range 100 { // enough for the update filter to hide small moves
		require.NoError(t, m.Update(0, 1, &origin, 1, 50*time.Millisecond))
	}
	assert.NotEqual(t, m.Coordinate(), shell.ShownCoordinate(m))
	assert.Equal(t, m.ApplicationCoordinate(), shell.ShownCoordinate(m))
}

// placeOfPanic calls f, which must panic, and returns what PlaceOfPanic reports.
func placeOfPanic(f func()) (place string, inLayer bool) {
	defer func() {
		place, inLayer = shell.PlaceOfPanic()
		_ = recover()
	}()
	f()
	return "no panic", false
}

func TestPlaceOfPanicIsTheInnermostLineOfTheLayer(t *testing.T) {
	var want string
	here := func() int {
		_, _, line, _ := runtime.Caller(1)
		want = fmt.Sprint("shell_test.go:", line)
		return 0
	}
	inSWIM := func(f func(*swim.Env)) func() {
		return func() {
			n, _ := newNode()
			_, _ = shell.NewStack(n, shell.Host{NewRand: newRand}).Add("a", func(env *swim.Env) (swim.Layer, error) {
				f(env)
				return swim.Layer{}, nil
			})
		}
	}
	for name, run := range map[string]func(){
		"in the layer": inSWIM(func(*swim.Env) { panic(here()) }),
		"in Env":       inSWIM(func(env *swim.Env) { env.AfterFunc(time.Duration(here()), nil) }),
		"in a library": inSWIM(func(*swim.Env) { rand.IntN(here()) }),
		"in Weighted": inSWIM(func(env *swim.Env) {
			choose := swim.Weighted(env.Rand(), func(swim.ID) float64 { return -1 })
			choose([]swim.ID{1}, 1+here(), swim.Nobody)
		}),
		"in a coordinate layer": func() {
			m, _ := vivaldi.NewMember[int](vivaldi.Recommended(), newRand(""))
			stack := shell.NewCoordinateStack(m, shell.CoordinateHost{NewRand: newRand})
			_, _ = stack.Add("a", func(*vivaldi.Env) (vivaldi.Layer, error) { panic(here()) })
		},
	} {
		place, inLayer := placeOfPanic(run)
		assert.Equal(t, want, place, name)
		assert.True(t, inLayer, name)
	}
	place, inLayer := placeOfPanic(func() { panic("not in a layer") })
	assert.Empty(t, place)
	assert.False(t, inLayer)
}

func TestPackageOfIgnoresReceiversAndTypeArguments(t *testing.T) {
	for function, want := range map[string]string{
		"main.main.func1":                   "main",
		"example.com/a/b.(*T).Method":       "example.com/a/b",
		"example.com/a.F[example.com/b.ID]": "example.com/a",
	} {
		assert.Equal(t, want, shell.PackageOf(function))
	}
}
