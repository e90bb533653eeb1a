package lab

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/datasets"
	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/lab/toy"
	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/scenario"
	"github.com/swimlab/swimlab/internal/worlds"
)

func labWith(t *testing.T, body string) *Lab {
	t.Helper()
	const head = "id: mine/k\nversion: 1\ntitle: T\nsource: {paper: mine}\nquestion: Q?\nmethod: M.\nworlds: [simulation]\n" +
		"trials: {smoke: 2, standard: 5, full: 5}\n"
	return simulating(t, head+body+"\n")
}

func useDatasets(l *Lab, store *datasets.Store) {
	l.Datasets = store
	l.Worlds = []trial.World{worlds.NewSimulation(func(name string) (trial.RTTs, error) { return store.Open(name) })}
}

func runPlan(t *testing.T, l *Lab) *run.Plan {
	t.Helper()
	p, err := planned(t, l)
	require.NoError(t, err)
	require.NoError(t, l.Run(t.Context(), []*run.Plan{p}, &toy.Progress{}))
	return p
}

// noteAbout runs the lab's experiment, and returns its note that contains topic, or "". It fails if there are several.
func noteAbout(t *testing.T, l *Lab, topic string) string {
	t.Helper()
	notes, err := l.Notes(runPlan(t, l))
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

func TestLossThatSparesTCPIsWarnedAbout(t *testing.T) {
	const (
		lan        = "preset: lan"
		ofNetwork  = "Warning: network.loss drops only UDP packets"
		deafMember = "{at: 10s, loss: {ids: [3], rate: 100%}}"
	)
	for name, c := range map[string]struct{ system, network, more, want string }{
		"heavy loss":             {lan, "loss: 35%", "", ofNetwork},
		"light loss":             {lan, "loss: 2%", "", ""},
		"no loss":                {lan, "", "", ""},
		"chosen off":             {lan, "loss: 35%, loss_harms_streams: false", "", ""},
		"chosen on":              {lan, "loss: 35%, loss_harms_streams: true", "", ""},
		"no fallback":            {lan + ", stream_fallback: false", "loss: 35%", "", ""},
		"fallback in some":       {"preset: recommended, stream_fallback: false", "loss: 35%", "sweep: {stream_fallback: [false, true]}", "stream_fallback=true"},
		"no indirect probes":     {lan + ", ping_req_members: 0", "loss: 2%", "", ofNetwork},
		"late indirect probes":   {lan, "loss: 2%, jitter: 150ms", "", ofNetwork},
		"UDP is blocked":         {lan, "loss: 2%, rules: [{block: datagrams}]", "", ofNetwork},
		"blocked UDP, no loss":   {lan, "rules: [{block: datagrams}]", "", ""},
		"a sweep":                {lan, "", "sweep: {network.loss: [0%, 1%, 30%, 40%]}", "fail (first with loss=30%)"},
		"a sweep of the key":     {lan, "loss: 35%", "sweep: {network.loss_harms_streams: [false, true]}", ""},
		"one variant chooses":    {lan, "loss: 35%", "sweep: {v: [{name: a, set: {network.loss_harms_streams: true}}, {name: b}]}", "(first with v=b)"},
		"a loss fault":           {lan, "loss: 1%", "faults: [" + deafMember + "]", "Warning: faults.0.loss drops"},
		"a brief, light fault":   {lan, "", "faults: [{at: 10s, loss: {members: 1, rate: 15%, for: 5s}}]", ""},
		"a rule fault":           {lan, "", "faults: [{at: 10s, rule: {lose: 50%, for: 20s}}]", "Warning: faults.0.rule.lose drops"},
		"a few dead links":       {lan, "rules: [{links: 20%, lose: 100%}]", "", "Warning: network.rules.0.lose drops"},
		"a few lossy links":      {lan, "rules: [{links: 20%, lose: 10%}]", "", ""},
		"large datagrams":        {lan + ", wire: {codec: memberlist}", "rules: [{larger_than: 1000, lose: 50%}]", "", ""},
		"TCP is blocked":         {lan, "loss: 35%, rules: [{block: connections}]", "", ""},
		"one rule does both":     {lan, "", "faults: [{at: 10s, rule: {from: {members: 1}, lose: 90%, block: connections}}]", ""},
		"its TCP is blocked":     {lan, "", "faults: [" + deafMember + ", {at: 10s, rule: {from: {ids: [3]}, both_ways: true, block: connections}}]", ""},
		"other TCP is blocked":   {lan, "", "faults: [" + deafMember + ", {at: 10s, rule: {from: {ids: [4]}, block: connections}}]", "faults.0.loss drops"},
		"TCP is briefly blocked": {lan, "loss: 35%", "faults: [{at: 10s, rule: {block: connections, for: 2s}}]", ofNetwork},
	} {
		t.Run(name, func(t *testing.T) {
			assertNote(t, noteAbout(t, labWith(t, twelveMembers(c.system, c.network, c.more)), lossyTCPKey), c.want)
		})
	}
}

func TestOnlyPresetsWithATCPFallbackWarnOfLoss(t *testing.T) {
	for _, preset := range scenario.PresetNames() {
		note := noteAbout(t, labWith(t, twelveMembers("preset: "+preset, "loss: 35%", "")), lossyTCPKey)
		assert.Equal(t, preset == "paper", note == "", preset)
	}
	for _, protocol := range []string{"heartbeat", "gossip", "rapid"} {
		body := strings.Replace(twelveMembers("", "loss: 35%", ""), "swim", protocol, 1)
		assert.Empty(t, noteAbout(t, labWith(t, body), lossyTCPKey), protocol)
	}
}

func TestLossOfADatasetThatSparesTCPIsWarnedAbout(t *testing.T) {
	nodes := []datasets.Node{{Name: "a"}, {Name: "b"}, {Name: "c"}}
	rtts := slices.Repeat([]time.Duration{10 * time.Millisecond}, 9)
	matrix, err := datasets.New(nodes, rtts, []float32{0, 0, 0.5, 0, 0, 0.5, 0.5, 0.5, 0})
	require.NoError(t, err)
	store := datasets.NewStore(t.TempDir())
	_, err = store.Add(datasets.Dataset{Name: "offices", Title: "Office c loses half"}, matrix, false)
	require.NoError(t, err)
	for site, want := range map[string]string{"b": "", "c": "Warning: network.dataset drops"} {
		sites := "dataset: offices, sites: [{name: a, members: 6}, {name: " + site + ", members: 6}]"
		l := labWith(t, strings.NewReplacer("latency: 1ms, ", "", "members: 12, ", "").Replace(twelveMembers("preset: lan", sites, "")))
		useDatasets(l, store)
		assertNote(t, noteAbout(t, l, lossyTCPKey), want)
	}
}

func TestLightLossMattersIfADatasetIsTooSlowForIndirectProbes(t *testing.T) {
	for rtt, want := range map[time.Duration]string{20 * time.Millisecond: "", 400 * time.Millisecond: "Warning: network.loss drops"} {
		matrix, err := datasets.FromFunc(12, func(_, _ int) time.Duration { return rtt })
		require.NoError(t, err)
		store := datasets.NewStore(t.TempDir())
		_, err = store.Add(datasets.Dataset{Name: "even", Title: "All RTTs are equal"}, matrix, false)
		require.NoError(t, err)
		l := labWith(t, strings.Replace(twelveMembers("preset: lan", "loss: 2%", ""), "latency: 1ms", "dataset: even", 1))
		useDatasets(l, store)
		assertNote(t, noteAbout(t, l, lossyTCPKey), want)
	}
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
		"false_positives_at_healthy":            "add flaps and evictions",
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
	l := labWith(t, twelveMembers("preset: lan", "loss: 35%", "faults: [{at: 10s, pause: {members: 1, for: 40s}}]\nrecompute: 1 repetition"))
	topics := []string{lossyTCPKey, "flaps and evictions"}
	for _, topic := range topics {
		assert.Contains(t, noteAbout(t, l, topic), "Warning: ")
	}
	_, err := l.WriteReference("0123abcd", runPlan(t, l))
	require.NoError(t, err)
	for _, profile := range []define.Profile{define.Standard, define.Smoke} {
		later := newLab(t, l.Root, func(c *run.Config) { c.Worlds, c.Sources, c.Profile = l.Worlds, l.Sources, profile })
		for _, topic := range topics {
			note := noteAbout(t, later, topic)
			assert.NotEmpty(t, note, profile)
			assert.NotContains(t, note, "Warning", profile)
		}
	}
}

func TestUnchangedBuiltInGetsNoWarningOfBlindSpots(t *testing.T) {
	l := labWith(t, twelveMembers("preset: lan", "loss: 35%", "faults: [{at: 10s, pause: {members: 1, for: 40s}}]"))
	p := runPlan(t, l)
	results, err := l.Load(p)
	require.NoError(t, err)
	p.IsBuiltIn = true
	notes := l.WarnOfBlindSpots(results)
	require.Len(t, notes, 1)
	assert.Contains(t, notes[0], "In this experiment, network.loss drops only UDP packets")
	p.Overridden = true
	assert.Equal(t, 2, strings.Count(strings.Join(l.WarnOfBlindSpots(results), " "), "Warning: "))
}
