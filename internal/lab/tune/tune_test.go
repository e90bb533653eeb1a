package tune

import (
	"maps"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/scenario"
	"github.com/swimlab/swimlab/internal/worlds"
	"github.com/swimlab/swimlab/lifeguard"
)

func question(members int, deadline time.Duration, slow float64) *Question {
	q := &Question{
		Deadline: deadline,
		Spec: trial.Spec{
			System:  map[string]any{"protocol": "swim", "preset": "lan", "members": members},
			Network: map[string]any{"latency": "500us", "loss": 0.01},
		},
	}
	if slow > 0 {
		q.Spec.Faults = []any{map[string]any{"at": "1s", "cpu_exhaustion": map[string]any{
			"members": int(slow * float64(members)), "run": map[string]any{"exponential": "50ms"}, "stall": map[string]any{"exponential": "200ms"}, "per_message": "10ms", "backlog": 256,
		}}}
	}
	return q
}

// decoded returns the question as Ask has it before the first trial.
func decoded(t *testing.T, q *Question) *Question {
	t.Helper()
	_, err := q.read()
	require.NoError(t, err)
	return q
}

// outcome is what comes of one setting in one experiment.
func outcome(t *testing.T, q *Question, p plan, s Setting) Outcome {
	all := []Outcome{{Setting: s}}
	require.NoError(t, decoded(t, q).try(t.Context(), runner(t), quiet{}, []plan{p}, all))
	return all[0]
}

func TestAQuestionAboutThePaperPresetStatesCountOnly(t *testing.T) {
	q := question(8, 20*time.Second, 0)
	q.Spec.System["preset"], q.Spec.System["wire"] = "paper", map[string]any{"codec": "memberlist"}
	d, err := decoded(t, q).definition(plan{name: "tune/paper", members: 8, crashes: 1, trials: 1, window: time.Second, network: q.Spec.Network}, []Setting{{time.Second, 500 * time.Millisecond, 4}})
	require.NoError(t, err)
	_, err = runner(t).Plan(d, run.Standard)
	assert.NoError(t, err)
}

type quiet struct{}

func (quiet) Begin(string, int, int) {}
func (quiet) Advance(string)         {}

func runner(t *testing.T) *run.Runner {
	return run.New(run.Config{Results: t.TempDir(), Worlds: []trial.World{worlds.NewSimulation(nil)}, Sources: run.SourcesOf("github.com/swimlab/swimlab", swimlab.Source)})
}

func ask(t *testing.T, q *Question) *Answer {
	a, err := q.Ask(t.Context(), runner(t), quiet{})
	require.NoError(t, err)
	return a
}

// A smaller group can stand for a larger one: suspicions last as long, however many confirm
// them, updates are sent as often, and lists are exchanged as rarely.
func TestASmallGroupHasTheTimeOutsOfALargeOne(t *testing.T) {
	for _, preset := range []string{"lan", "wan", "deployed"} {
		q := question(3000, 8*time.Second, 0)
		q.Spec.System["preset"] = preset
		s := Setting{500 * time.Millisecond, 250 * time.Millisecond, 5}
		var small scenario.System
		whole := decoded(t, q).with(s)
		set := q.in(s, 512)
		section, of := map[string]any{"protocol": "swim", "preset": preset, "members": 512}, map[string]any{}
		for key, value := range set {
			if name, is := strings.CutPrefix(key, "system.lifeguard."); is {
				of[name] = value
				section["lifeguard"] = of
			} else {
				section[strings.TrimPrefix(key, "system.")] = value
			}
		}
		require.NoError(t, small.Read(section))
		large, less := whole.Config(), small.Config()
		for confirmations := range 5 {
			assert.InDelta(t, lifeguard.New(large, whole.Lifeguard.Config()).TimeoutAfter(3000, confirmations).Seconds(),
				lifeguard.New(less, small.Lifeguard.Config()).TimeoutAfter(512, confirmations).Seconds(), 1e-6, "%s, %d confirmations", preset, confirmations)
		}
		assert.Equal(t, large.RetransmitLimit(3000), less.RetransmitLimit(512), preset)
		assert.InDelta(t, large.PushPullEvery(3000).Seconds(), less.PushPullEvery(512).Seconds(), 1e-6, preset)
	}
}

// So its crashes are declared as late.
func TestCrashesOfALargeGroupInASmallOne(t *testing.T) {
	q := question(3000, 8*time.Second, 0.02)
	usual := Setting{time.Second, 500 * time.Millisecond, 4}
	is := outcome(t, q, q.plans()[0], usual)
	assert.InDelta(t, q.within(usual).Seconds(), float64(is.Late), 2)
	assert.InDelta(t, 15.9, float64(is.Typical), 1, "as repro expect --members 3000 says")
	assert.Zero(t, is.InTime)
}

// Its slow members are declared failed by mistake as often, each of them.
func TestFalseVerdictsOfALargeGroupInASmallOne(t *testing.T) {
	q := question(400, 5*time.Second, 0.15)
	fast := Setting{500 * time.Millisecond, 250 * time.Millisecond, 3}
	plans := q.plans()
	small := plans[2]
	assert.Equal(t, 133, small.members)
	assert.Equal(t, 20, small.slow)
	small.trials = 2
	whole := small
	whole.members, whole.slow, whole.trials = 400, 60, 1
	large, less := outcome(t, q, whole, fast).Slow, outcome(t, q, small, fast).Slow
	assert.InDelta(t, 1, less.Hour/large.Hour, 0.3, "%.0f an hour, and %.0f in the small group", large.Hour, less.Hour)
}

// The default takes 5.5 s in a group of eight. Who wants it sooner has to change it, and what
// is advised then declares as many other crashes in time as it promises.
func TestAdviceHoldsForOtherCrashes(t *testing.T) {
	a := ask(t, question(8, 12*time.Second, 0))
	require.NotNil(t, a.Advice)
	assert.Equal(t, Setting{time.Second, 500 * time.Millisecond, 4}, a.Advice.Setting, "the default is in time, and nothing is better")

	q := question(8, 4*time.Second, 0)
	a = ask(t, q)
	require.NotNil(t, a.Advice)
	assert.NotEqual(t, a.Now.Setting, a.Advice.Setting)
	assert.Less(t, a.Now.Sure(), 0.1)
	assert.GreaterOrEqual(t, a.Advice.Sure(), 0.85)
	declared := 0
	system, advised := maps.Clone(q.Spec.System), a.Advice.Setting
	system["protocol_period"], system["ping_timeout"], system["suspicion_mult"] = advised.ProbeInterval.String(), advised.ProbeTimeout.String(), advised.SuspicionMult
	for seed := range uint64(50) {
		seen, err := worlds.NewSimulation(nil).Run(t.Context(), trial.Spec{
			Seed: 1e6 + seed, System: system, Network: q.Spec.Network,
			Faults: []any{map[string]any{"at": map[string]any{"uniform": []any{"20s", "25s"}}, "crash": map[string]any{"members": 1}}},
			Run:    map[string]any{"duration": "40s"}, Measure: []string{"verdict_s"},
		})
		require.NoError(t, err)
		if within := seen.Samples["verdict_s"]; len(within) == 1 && within[0] <= 4 {
			declared++
		}
	}
	assert.GreaterOrEqual(t, declared, 43, "of 50, which fewer than 1 in 50 groups miss that declare 95 %% in time")
}

func TestWhatNoSettingCanDo(t *testing.T) {
	a := ask(t, question(5, 100*time.Millisecond, 0))
	assert.Nil(t, a.Advice)
	assert.Less(t, float64(a.Settings[0].Late), 3.0, "the fastest comes first")
}

func TestTheChoice(t *testing.T) {
	of := func(mult, inTime int, interval time.Duration, seen float64) Outcome {
		return Outcome{Setting: Setting{ProbeInterval: interval, SuspicionMult: mult}, Crashes: 100, InTime: inTime, Slow: False{Hour: seen, seen: seen}}
	}
	choice := func(all ...Outcome) int {
		if best := choose(all, true); best != nil {
			return best.SuspicionMult
		}
		return 0
	}
	assert.Equal(t, 4, choice(of(4, 99, 4, 0), of(6, 99, 4, 0)), "where nothing is to be gained nothing changes")
	assert.Equal(t, 6, choice(of(4, 99, 4, 3), of(6, 99, 4, 2)), "of equals the more patient one")
	assert.Equal(t, 6, choice(of(4, 99, 4, 90), of(6, 99, 4, 2), of(8, 99, 4, 50)), "few false verdicts come first")
	assert.Equal(t, 3, choice(of(4, 9, 4, 0), of(2, 99, 4, 0), of(3, 99, 4, 0.2), of(8, 99, 1, 0)))
	repaired := choose([]Outcome{of(4, 9, 4, 0), of(3, 99, 4, 0.5), of(6, 99, 2, 28)}, false)
	assert.Equal(t, 3, repaired.SuspicionMult, "a host may become slow again")
	assert.Zero(t, choice(of(4, 9, 4, 0), of(3, 99, 4, 2)), "no setting that is in time and more dangerous than now")
	assert.Zero(t, choice(of(4, 9, 4, 0)))
	assert.Zero(t, choice(of(4, 9, 4, 0), of(2, 99, 4, 0)), "a multiplier of 2 turns off the adaptive timeout")
	assert.Equal(t, 3, choice(of(2, 99, 4, 0), of(3, 99, 4, 0)), "even if the group has it now")
}

// The formulas expect a larger multiplier to be in time, because they ignore the slow host.
func TestFastestSettingIsTriedIfNoOtherIsInTime(t *testing.T) {
	a := ask(t, question(4, 2*time.Second, 0.25))
	assert.Less(t, float64(a.Settings[0].Late), 2.5)
	for _, o := range a.Settings {
		assert.GreaterOrEqual(t, o.SuspicionMult, 3)
	}
}
