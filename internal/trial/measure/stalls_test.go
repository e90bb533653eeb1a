package measure_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/measure"
	"github.com/swimlab/swimlab/internal/trial/scenario"
	"github.com/swimlab/swimlab/lifeguard/patience"
)

func TestAStallIsKnownWhenTheLastHealthyMemberHasAMarkOrAVerdict(t *testing.T) {
	type step func(*scenario.Log)
	fault := func(at time.Duration, what scenario.Kind, id uint32) step {
		return func(log *scenario.Log) {
			log.Add(schedule(at, scenario.FaultBegan, id))
			log.Add(schedule(at, what, id))
		}
	}
	happens := func(e scenario.Event) step { return func(log *scenario.Log) { log.Add(e) } }
	emits := func(at time.Duration, by uint32, name string, about uint32, value float64) step {
		return func(log *scenario.Log) {
			log.Emit(scenario.Emission{At: at, Name: name, By: by, About: about, Value: value, IsMark: true})
		}
	}
	marks := func(at time.Duration, by, about uint32) step { return emits(at, by, patience.Stalled, about, 1) }
	pause, first := fault(10*s, scenario.Paused, 0), marks(11*s, 1, 0)
	for name, c := range map[string]struct {
		steps []step // among three members
		want  []float64
	}{
		"marks":                  {[]step{pause, first, marks(13*s, 2, 0)}, []float64{3}},
		"a block":                {[]step{fault(10*s, scenario.Blocked, 0), first, marks(13*s, 2, 0)}, []float64{3}},
		"a mark and a verdict":   {[]step{pause, first, happens(event(18*s, 2, scenario.Faulty, 0))}, []float64{8}},
		"a verdict after a mark": {[]step{pause, first, marks(13*s, 2, 0), happens(event(70*s, 1, scenario.Faulty, 0))}, []float64{3}},
		"a second stall":         {[]step{pause, first, fault(30*s, scenario.Paused, 0), marks(32*s, 2, 0)}, []float64{22}},
		"a crashed observer":     {[]step{pause, first, happens(schedule(12*s, scenario.Crashed, 2))}, []float64{1}},
		"two stalled members":    {[]step{pause, first, fault(12*s, scenario.Paused, 2), marks(16*s, 1, 2)}, []float64{1, 4}},

		"one never learns":        {[]step{pause, first}, nil},
		"a suspicion":             {[]step{pause, first, happens(event(13*s, 2, scenario.Suspected, 0))}, nil},
		"a mark that is cleared":  {[]step{pause, first, emits(13*s, 2, patience.Stalled, 0, 0)}, nil},
		"another mark":            {[]step{pause, first, emits(13*s, 2, "slow", 0, 1)}, nil},
		"a value about nobody":    {[]step{pause, first, marks(13*s, 2, scenario.Nobody)}, nil},
		"a mark before the stall": {[]step{marks(5*s, 2, 0), pause, first}, nil},
		"nobody is healthy":       {[]step{pause, first, fault(12*s, scenario.Paused, 1), fault(12*s, scenario.Paused, 2)}, nil},
	} {
		log := scenario.NewLog(3, 3)
		log.Period = s
		write := measure.Observe(&measure.Source{Log: log}, []string{"stall_known_s"})
		for _, step := range c.steps {
			step(log)
		}
		var seen trial.Observations
		write(&seen)
		assert.ElementsMatch(t, c.want, seen.Samples["stall_known_s"], name)
	}
}
