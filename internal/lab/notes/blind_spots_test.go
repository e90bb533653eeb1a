package notes_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/labtest"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/lab/toy"
)

func labWith(t *testing.T, body string) *labtest.Fixture {
	t.Helper()
	const head = "id: mine/k\nversion: 1\ntitle: T\nsource: {paper: mine}\nquestion: Q?\nmethod: M.\nworlds: [simulation]\n" +
		"trials: {smoke: 2, standard: 5, full: 5}\n"
	return simulating(t, head+body+"\n")
}

func runPlan(t *testing.T, l *labtest.Fixture) *run.Plan {
	t.Helper()
	p, err := planned(t, l)
	require.NoError(t, err)
	require.NoError(t, l.Runner.Run(t.Context(), []*run.Plan{p}, &toy.Progress{}))
	return p
}

// noteAbout runs the lab's experiment, and returns its note that contains topic, or "". It fails if there are several.
func noteAbout(t *testing.T, l *labtest.Fixture, topic string) string {
	t.Helper()
	notes, err := notesOf(l, runPlan(t, l))
	require.NoError(t, err)
	notes = slices.DeleteFunc(notes, func(note string) bool { return !strings.Contains(note, topic) })
	require.LessOrEqual(t, len(notes), 1, notes)
	return strings.Join(notes, "")
}

// assertNote checks that a note contains want, or that there is none if want is empty.
func assertNote(t *testing.T, note, want string) {
	t.Helper()
	if want == "" {
		assert.Empty(t, note)
	}
	assert.Contains(t, note, want)
}

// twelveMembers is a definition's body with some more keys of system and network.
func twelveMembers(system, network, more string) string {
	return "system: {protocol: swim, members: 12, " + system + "}\nnetwork: {latency: 1ms, " + network + "}\n" +
		"run: {duration: 90s}\nmeasure: [false_positives]\n" + more
}

func TestUncountedTargetsAreWarnedAbout(t *testing.T) {
	for fault, want := range map[string]string{
		"pause: {members: 1, for: 40s}":                                "Warning: false_positives is 0 in every trial with faults.0.pause",
		"slow: {members: 1, blocked: 20s, normal: 1s, for: 40s}":       "faults.0.slow",
		"cpu_exhaustion: {members: 1, stall: 20s, run: 10s, for: 40s}": "faults.0.cpu_exhaustion",
		"partition: {members: 1, for: 1s}":                             "faults.0.partition",
		"loss: {members: 1, rate: 50%}":                                "faults.0.loss",
		"rule: {from: {members: 1}, block: everything, for: 1s}":       "faults.0.rule",
		"one_way: {from: {ids: [0]}, to: {ids: [1]}}":                  "faults.0.one_way",
		"partition: {members: 1}":                                      "", // It declares the healthy members dead, which counts.
		"pause: {members: 8, for: 40s}":                                "", // Another note covers a majority of targets.
		"pause: {members: 1, for: 200ms}":                              "",
		"slow: {members: 1, blocked: 100ms, normal: 1s, for: 40s}":     "",
		"pause: {members: 0, for: 40s}":                                "",
		"loss: {members: 1, rate: 0%}":                                 "",
		"loss: {members: 1, rate: 1%}":                                 "",
		"rule: {from: {members: 1}, delay: 5ms}":                       "",
		"rule: {from: {members: 1}, delay: 300ms}":                     "faults.0.rule",
		"clock: {members: 1, speed: 0.5}":                              "",
		"rule: {delay: 50ms}":                                          "",
		"rule: {from: {members: 1}, duplicate: 50%}":                   "",
		"crash: {members: 1}":                                          "",
		"leave: {members: 1}":                                          "",
		"restart: {members: 2, down: 20s, every: 5s, same_name: true}": "",
	} {
		t.Run(fault, func(t *testing.T) {
			l := labWith(t, twelveMembers("preset: lan", "", "faults: [{at: 10s, "+fault+"}]"))
			assertNote(t, noteAbout(t, l, "that fault's targets"), want)
		})
	}
}

func TestUncountedTargetsDependOnTheMetrics(t *testing.T) {
	paused := twelveMembers("preset: lan", "", "faults: [{at: 10s, pause: {members: 1, for: 40s}}]")
	for metrics, want := range map[string]string{
		"false_positives_at_healthy":            "add evictions",
		"false_removals, false_positives":       "false_positives is 0",
		"false_positives, flaps":                "",
		"false_positives, evictions":            "",
		"false_positives, verdicts_on_impaired": "",
		"sent_mean":                             "",
	} {
		assertNote(t, noteAbout(t, labWith(t, strings.Replace(paused, "false_positives", metrics, 1)), "that fault's targets"), want)
	}
	heartbeats := strings.NewReplacer("swim", "heartbeat", "preset: lan", "", "pause: {members: 1, for: 40s}", "clock: {members: 1, speed: 0.05}")
	assert.Contains(t, noteAbout(t, labWith(t, heartbeats.Replace(paused)), "that fault's targets"), "faults.0.clock")
}

func TestUncountedTargetsDependOnTheProtocol(t *testing.T) {
	for _, c := range []struct{ system, fault, want string }{
		{"gossip", "pause: {members: 1, for: 10ms}", ""},
		{"gossip", "pause: {members: 1, for: 1s}", "faults.0.pause"},
		{"heartbeat, protocol_period: 100ms", "pause: {members: 1, for: 50ms}", "faults.0.pause"},
		{"swim, preset: lan, suspicion: false", "loss: {members: 1, rate: 1%}", "faults.0.loss"},
	} {
		body := strings.Replace(twelveMembers("", "", "faults: [{at: 10s, "+c.fault+"}]"), "swim", c.system, 1)
		assertNote(t, noteAbout(t, labWith(t, body), "that fault's targets"), c.want)
	}
}

func TestEveryFaultWithUncountedTargetsIsNamed(t *testing.T) {
	const faults = "faults: [{at: 5s, pause: {members: 1, for: 1s}}, {at: 10s, pause: {members: 1, for: 30s}}]"
	note := noteAbout(t, labWith(t, twelveMembers("preset: lan", "", faults)), "those faults' targets")
	assert.Contains(t, note, "with faults.0.pause and faults.1.pause,")
}

func TestEachKindOfFaultInASweepIsCheckedForUncountedTargets(t *testing.T) {
	const cut = "faults: [{at: 10s, partition: {members: 1, for: 60s}}]\n"
	for sweep, want := range map[string]string{
		"{faults.0.partition.for: [2s, 60s]}": "",
		"{kind: [{name: cut}, {name: paused, set: {faults.0: {at: 10s, pause: {members: 1, for: 60s}}}}]}": "faults.0.pause",
	} {
		assertNote(t, noteAbout(t, labWith(t, twelveMembers("preset: lan", "", cut+"sweep: "+sweep)), "that fault's targets"), want)
	}
}

func TestBlindSpotsNeedNoActionOnceResultsAreStored(t *testing.T) {
	l := labWith(t, twelveMembers("preset: lan", "loss: 1%", "faults: [{at: 10s, pause: {members: 1, for: 40s}}]\nrecompute: 1 repetition"))
	assert.Contains(t, noteAbout(t, l, "evictions"), "Warning: ")
	overridden, err := l.Runner.Load(runPlan(t, l)) // As with --set, none of its trials come from stored results.
	require.NoError(t, err)
	_, err = l.Runner.WriteReference("0123abcd", runPlan(t, l))
	require.NoError(t, err)
	for _, profile := range []define.Profile{define.Standard, define.Smoke} {
		later := labtest.New(t, l.Root, func(c *labtest.Options) { c.Worlds, c.Sources, c.Profile = l.Worlds, l.Sources, profile })
		note := noteAbout(t, later, "evictions")
		assert.NotEmpty(t, note, profile)
		assert.NotContains(t, note, "Warning", profile)
	}
	overridden.Plan.Overridden = true
	notes := ofTrials(overridden)
	require.Len(t, notes, 1)
	assert.NotContains(t, notes[0], "Warning")
}

func TestUnchangedBuiltInGetsNoWarningOfBlindSpots(t *testing.T) {
	l := labWith(t, twelveMembers("preset: lan", "loss: 1%", "faults: [{at: 10s, pause: {members: 1, for: 40s}}]"))
	p := runPlan(t, l)
	results, err := l.Runner.Load(p)
	require.NoError(t, err)
	p.IsBuiltIn = true
	assert.Empty(t, ofTrials(results))
	p.Overridden = true
	assert.Equal(t, 1, strings.Count(strings.Join(ofTrials(results), " "), "Warning: "))
}

func TestNoFlapsDoNotSilenceTheWarningOfUncountedTargets(t *testing.T) {
	const paused = "network: {latency: 1ms}\nfaults: [{at: 10s, pause: {members: 1, for: 60s}}]\nrun: {duration: 120s}\nmeasure: [false_positives, flaps]\n"
	assertNote(t, noteAbout(t, labWith(t, paused+"system: {protocol: swim, members: 12}"), "false_positives"), "add evictions")
	assertNote(t, noteAbout(t, labWith(t, paused+"system: {protocol: swim, members: 12, preset: lan}"), "false_positives"), "")
}

func TestOnlyRunningTargetsAreSaidToBeLeftOut(t *testing.T) {
	const churn = "{at: 0s, churn: {lifetime: {exponential: 30s}, down: 5s}}"
	for faults, want := range map[string]string{
		churn: "", "{at: 5s, crash: {members: 8}}": "", churn + ", {at: 1s, pause: {members: 1, for: 10ms}}": "",
		"{at: 5s, pause: {members: 8, for: 30s}}": "more than half",
	} {
		assertNote(t, noteAbout(t, labWith(t, twelveMembers("preset: lan", "loss: 0", "faults: ["+faults+"]")), "excludes members"), want)
	}
}
