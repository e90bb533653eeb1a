package chaos

import (
	"maps"
	"reflect"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/added"
	"github.com/swimlab/swimlab/internal/trial/scenario"
	"github.com/swimlab/swimlab/internal/worlds/sim"
	"github.com/swimlab/swimlab/swim"
)

func addLayer(t *testing.T, name string, layer func(*swim.Env) swim.Layer) {
	newLayer := func(_ *struct{}, env *swim.Env) (swim.Layer, error) { return layer(env), nil }
	remove, err := added.Register([]added.Addition{added.Layer(name, struct{}{}, newLayer)}, "", nil)
	require.NoError(t, err)
	t.Cleanup(remove)
}

// passAll has every hook, draws random numbers, and changes nothing.
func passAll(env *swim.Env) swim.Layer {
	return swim.Layer{
		Send:      func(p swim.Packet, next func(swim.Packet)) { next(p) },
		Receive:   func(p swim.Packet, next func(swim.Packet)) { next(p) },
		Apply:     func(c swim.Change, next func(swim.Change)) { next(c) },
		Timeout:   func(_ swim.TimeoutKind, _ swim.ID, d time.Duration) time.Duration { return d },
		Event:     func(swim.Event) { env.Rand().Uint64() },
		ConnState: func(swim.ID, uint32, swim.ConnState) {},
	}
}

func eventsOf(t *testing.T, h trial.Spec) (events []scenario.Event) {
	session, err := sim.NewWorld(nil).Session(h)
	require.NoError(t, err)
	session.Log.Listen(func(e *scenario.Event) { events = append(events, *e) })
	_, err = session.Run(t.Context())
	require.NoError(t, err)
	return events
}

// isSameEvent allows for rounding: a member whose clock has another speed sets its timer anew when it hears of a connection.
func isSameEvent(a, b scenario.Event) bool {
	apart := (a.At - b.At).Abs()
	a.At = b.At
	return reflect.DeepEqual(a, b) && apart < 100*time.Nanosecond
}

func TestALayerThatChangesNothingChangesNoEvent(t *testing.T) {
	addLayer(t, "nothing", passAll)
	count := *histories / 5
	if testing.Short() {
		count /= 10
	}
	for number := *first; number < *first+count; number++ {
		h := historyOfAtMost(number, 12)
		if number%4 == 0 {
			h = witnessHistory(number)
		}
		h.Run = section{"duration": "200s"} // the faults are over by then
		without := eventsOf(t, h)
		h.System = maps.Clone(h.System)
		h.System["layers"] = []any{"nothing"}
		with := eventsOf(t, h)
		for i := range min(len(without), len(with)) {
			if !isSameEvent(without[i], with[i]) {
				t.Fatalf("history %d has %+v without the layer, and %+v with it\n%s",
					number, without[i], with[i], definition(h, "no change"))
			}
		}
		require.Equal(t, len(without), len(with), "events of history %d", number)
	}
}
