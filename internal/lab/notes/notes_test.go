package notes_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab"
	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/labtest"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/lab/toy"
	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/worlds"
)

const slowMembers = `id: mine/k
version: 1
title: Does K matter
source: {paper: mine}
question: Does K matter?
method: Slow members.
worlds: [simulation]
system: {protocol: swim, preset: deployed, members: 16, lifeguard: {lha_suspicion: true}}
network: {latency: {uniform: [100us, 500us]}}
faults: [{at: 5s, slow: {members: 4, blocked: 16s, normal: 1s, for: 40s}}]
run: {duration: 50s}
sweep: {system.lifeguard.k: [1, 6], protocol_period: [1s, 2s]}
trials: {smoke: 1, standard: 1, full: 1}
measure: [false_suspicions]
`

// Deployed Lifeguard takes K from α. Who sweeps K all the same is told before anything runs, and
// with what K does something.
func TestAKeyThatNoTrialReadsIsAnError(t *testing.T) {
	kFromAlpha := "experiments/mine/k.yaml:12: sweep.system.lifeguard.k: system.lifeguard.k: this key has no effect when system.lifeguard.k_from_alpha is true; " +
		"expected system.lifeguard.k_from_alpha other than true (or remove this key)"
	cases := map[string]struct{ replace, with, set, message string }{
		"a swept key":                      {"", "", "", kFromAlpha},
		"with the number of trials set":    {"", "", "trials=3", kFromAlpha},
		"one that a variant reads":         {"protocol_period: [1s, 2s]", "who: [{name: alpha, set: {system.ping_req_members: 2}}, {name: own, set: {system.lifeguard.k_from_alpha: false}}]", "", ""},
		"one that a change makes idle":     {"preset: deployed", "preset: paper", "system.suspicion=false", ""},
		"a change that does nothing":       {"preset: deployed", "preset: paper", "network.reorder_delay=5ms", "--set network.reorder_delay=5ms: mine/k: network.reorder_delay: this key has no effect when network.reorder is 0; expected network.reorder above 0 (or remove this key)"},
		"a key that only full has read":    {"measure: ", "profiles: {full: {set: {system.lifeguard.k_from_alpha: false}}}\nmeasure: ", "", ""},
		"a key of a component that is off": {"lha_suspicion: true", "s: 5, k_from_alpha: false, lha_suspicion: true", "", "experiments/mine/k.yaml:8: system.lifeguard.s: this key has no effect when system.lifeguard.lha_probe is false; expected system.lifeguard.lha_probe: true (or remove this key)"},
	}
	l := simulating(t, slowMembers)
	for name, c := range cases {
		t.Run(name, func(t *testing.T) {
			require.NoError(t, os.WriteFile(filepath.Join(l.Root, "experiments/mine/k.yaml"), []byte(strings.Replace(slowMembers, c.replace, c.with, 1)), 0o600))
			l.Request.Overrides = nil
			if c.set != "" {
				change, err := define.ParseOverride(c.set)
				require.NoError(t, err)
				l.Request.Overrides = []define.Override{change}
			}
			_, err := planned(t, l)
			if c.message == "" {
				require.NoError(t, err)
				return
			}
			require.EqualError(t, err, c.message)
		})
	}
}

// Where no suspicion runs out, K has nothing to do, although it is read.
func TestAnAxisWithoutEffectIsReported(t *testing.T) {
	quiet := strings.NewReplacer("faults: [{at: 5s, slow: {members: 4, blocked: 16s, normal: 1s, for: 40s}}]\n", "", "{uniform: [100us, 500us]}}", "{uniform: [100us, 500us]}, loss: 0.02}",
		"preset: deployed", "preset: paper", "duration: 50s", "duration: 20s", "[false_suspicions]", "[false_suspicions, messages_sent]").Replace(slowMembers)
	l := simulating(t, quiet)
	p, err := planned(t, l)
	require.NoError(t, err)
	require.NoError(t, l.Runner.Run(t.Context(), []*run.Plan{p}, &toy.Progress{}))
	notes, err := notesOf(l, p)
	require.NoError(t, err)
	assert.Equal(t, []string{"k had no effect on the metrics: all values from 1 to 6 gave identical results."}, notes, "the protocol period has one")
}

func TestATimeThatIsTooLongIsCalledSo(t *testing.T) {
	for _, change := range [][2]string{{"duration: 50s", "duration: 1000000h"}, {"for: 40s", "for: 1000000h"}} {
		_, err := planned(t, simulating(t, strings.Replace(slowMembers, change[0], change[1], 1)))
		assert.ErrorContains(t, err, "1000000h0m0s is not valid; expected at most 320255h (36 years)")
	}
}

func TestTheLengthOfAJumpIsRejected(t *testing.T) {
	plan := func(clock string) error {
		definition := strings.NewReplacer("slow: {members: 4, blocked: 16s, normal: 1s,", "clock: {members: 4, "+clock+",", "preset: deployed", "preset: paper").Replace(slowMembers)
		_, err := planned(t, simulating(t, definition))
		return err
	}
	assert.ErrorContains(t, plan("jump: 1s"), "faults.0.clock.for: this key has no effect when faults.0.clock.speed is 0")
	assert.NoError(t, plan("jump: 1s, speed: 2"))
}

// simulating is a lab with one definition, for the simulation.
func simulating(t *testing.T, definition string) *labtest.Fixture {
	t.Helper()
	return labtest.New(t, toy.Repository(t, map[string]string{"mine/k.yaml": definition}), func(c *labtest.Options) {
		c.Worlds = []trial.World{worlds.NewSimulation(nil)}
		c.Sources = run.SourcesOf("github.com/swimlab/swimlab", swimlab.Source)
	})
}

func planned(t *testing.T, l *labtest.Fixture) (*run.Plan, error) {
	t.Helper()
	definitions, err := l.Discover()
	require.NoError(t, err)
	return l.Plan(definitions[0])
}

// ranWith runs slowMembers with some of its text replaced.
func ranWith(t *testing.T, oldNew ...string) (*labtest.Fixture, *run.Plan, error) {
	t.Helper()
	l := simulating(t, strings.NewReplacer(append(oldNew, "preset: deployed", "preset: paper")...).Replace(slowMembers))
	p, err := planned(t, l)
	require.NoError(t, err)
	return l, p, l.Runner.Run(t.Context(), []*run.Plan{p}, &toy.Progress{})
}

func TestAFaultThatFindsNobodyEndsTheRun(t *testing.T) {
	_, _, err := ranWith(t, "members: 4", "fraction: 1%")
	assert.ErrorContains(t, err, "faults.0: at 5s the fault found 0 members")
}

func TestNoClaimHoldsByTheSumOfNothing(t *testing.T) {
	l, p, err := ranWith(t, "members: 4", "members: 16", "run: {", "run: {warmup: 5s, ", "[false_suspicions]", `[false_suspicions]
claims: [{id: none, statement: None, location: here, known: derived, expect: "0", measured: sum(false_suspicions), kind: exact}]`)
	require.NoError(t, err)
	claims, err := l.ClaimsOf([]*run.Plan{p})
	require.NoError(t, err)
	assert.Contains(t, claims[0].Reason, "false_suspicions was never observed")
}

func TestNotesSayWhatWasLeftOut(t *testing.T) {
	l, p, err := ranWith(t, "members: 4", "members: 15", "latency: {uniform: [100us, 500us]}", "loss: 0")
	require.NoError(t, err)
	notes, err := notesOf(l, p)
	require.NoError(t, err)
	assert.Contains(t, notes[0], "in some trials is more than half")
	assert.Contains(t, notes[len(notes)-1], "Messages are delivered instantly")
}

func TestAnEmptyMetricNamesWhatItNeeds(t *testing.T) {
	l, p, err := ranWith(t, "[false_suspicions]", "[messages_sent, sent_bytes_mean, removal, health_score]")
	require.NoError(t, err)
	results, err := l.Runner.Load(p)
	require.NoError(t, err)
	notes := ofTrials(results)
	require.Len(t, notes, 3)
	for i, needed := range []string{"system.wire.codec", "a crash", "LHA-Probe"} {
		assert.Contains(t, notes[i], needed)
	}
}

func TestNotesSayWhyACutDoesNotHeal(t *testing.T) {
	for preset, said := range map[string]bool{
		"deployed": true, "memberlist-2017": true, "deployed, reconnect_interval: 30s": false, "deployed, reconnect_interval: 0s": false, "lan": false,
	} {
		l, p, err := ranWith(t, "slow: {members: 4, blocked: 16s, normal: 1s,", "partition: {members: 4,", "preset: deployed", "preset: "+preset, "lha_suspicion: true", "lha_suspicion: true, k_from_alpha: false")
		require.NoError(t, err)
		notes, err := notesOf(l, p)
		require.NoError(t, err)
		assert.Equal(t, said, strings.Contains(strings.Join(notes, " "), "reconnect_interval=30s"), preset)
	}
}

func TestAVariantMayNotOverruleAnAxis(t *testing.T) {
	_, err := simulating(t, strings.Replace(slowMembers, "[1s, 2s]", "[1s, 2s], pace: [{name: slow, set: {system.protocol_period: 5s}}]", 1)).Discover()
	assert.ErrorContains(t, err, "overrides the values of the protocol_period axis")
}

func TestNotesCountTrialsWithoutAValue(t *testing.T) {
	p, err := planned(t, simulating(t, strings.NewReplacer("preset: deployed", "preset: paper", "false_suspicions", "suspicion_time").Replace(slowMembers)))
	require.NoError(t, err)
	agreed := trial.Observations{Samples: map[string][]float64{"suspicion_time": {0}}}
	r := &run.Results{Plan: p, Trials: [][]trial.Observations{{agreed, agreed}, {{}, {}}, nil, nil}}
	assert.Empty(t, leftOut(r))
	r.Trials[2] = []trial.Observations{{}, agreed, {}}
	assert.Contains(t, strings.Join(leftOut(r), ""), "4 of 5 trials in 2 configurations")
	r.Trials[1] = r.Trials[0]
	assert.Contains(t, strings.Join(leftOut(r), ""), "suspicion_time leave out 2 of 3 trials in "+p.Name(p.Cells[2]))
	r.Trials[3] = []trial.Observations{{}, agreed}
	assert.Contains(t, strings.Join(leftOut(r), ""), "3 of 5 trials in 2 configurations")
}

func TestOnlyAnEmbeddedExperimentIsBuiltIn(t *testing.T) {
	root := toy.Repository(t, map[string]string{"mine/k.yaml": slowMembers, "swim2002/fig4.yaml": strings.Replace(slowMembers, "mine/k", "swim2002/fig4", 1)})
	l := labtest.New(t, root, func(c *labtest.Options) {
		c.Worlds, c.Sources = []trial.World{worlds.NewSimulation(nil)}, run.SourcesOf("github.com/swimlab/swimlab", swimlab.Source)
	})
	for id, want := range map[string]bool{"mine/k": false, "swim2002/fig4": true} {
		d, err := define.Read(root, "experiments/"+id+".yaml")
		require.NoError(t, err)
		p, err := l.Runner.Outline(d, l.Request)
		require.NoError(t, err)
		assert.Equal(t, want, p.IsBuiltIn, id)
	}
}

func TestOldVersionSaysThatItsControlsAreSkipped(t *testing.T) {
	const controlled = "version: 1\ntitle: T\nquestion: Q?\nmethod: M.\nworlds: [toy]\nsystem: {protocol: dice, sides: 2}\ntrials: 2\nmeasure: [wait]\n" +
		"claims: [{id: c, statement: s, location: l, known: expected, published: 9, kind: at_most, measured: mean(wait)}]\n" +
		"controls: [{name: more, change: c, set: {system.sides: 99}, trials: 2, fails: [c]}]"
	root := toy.Repository(t, map[string]string{
		"mine/k.yaml": strings.Replace(controlled, "version: 1", "version: 2", 1), "mine/superseded/k.v1.yaml": controlled,
	})
	l := labtest.New(t, root, nil)
	for file, isSkipped := range map[string]bool{"k.yaml": false, "superseded/k.v1.yaml": true} {
		d, err := define.Read(root, "experiments/mine/"+file)
		require.NoError(t, err)
		p, err := l.Plan(d)
		require.NoError(t, err)
		notes, err := notesOf(l, p)
		require.NoError(t, err)
		assert.Equal(t, isSkipped, strings.Contains(strings.Join(notes, ""), "its controls are skipped"), file)
	}
}

func TestOnlyANetworkWithoutAnyDelayIsCalledInstant(t *testing.T) {
	for setup, isInstant := range map[string]bool{
		"network: {}": true,
		"network: {rules: [{links: 50%, lose: 1%}]}":                       true,
		"network: {latency: 1ms}":                                          false,
		"network: {rules: [{links: 50%, delay: 2s}]}":                      false,
		"faults: [{at: 1s, rule: {from: {ids: [1]}, delay: 2s, for: 2s}}]": false,
	} {
		l := labWith(t, "system: {protocol: swim, members: 4}\nrun: {duration: 5s}\nmeasure: [messages_sent]\n"+setup)
		assert.Equal(t, isInstant, noteAbout(t, l, "delivered instantly") != "", setup)
	}
}
