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
		oneLink    = "from: {ids: [0]}, to: {ids: [1]}, both_ways: true"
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
		"TCP is blocked early":   {lan, "loss: 35%", "faults: [{at: 10s, rule: {block: connections}}]", ""},
		"TCP is blocked late":    {lan, "loss: 35%", "faults: [{at: 85s, rule: {block: connections}}]", ofNetwork},
		"the block ends first":   {lan, "", "faults: [{at: 5s, rule: {block: connections, for: 30s}}, {at: 50s, rule: {lose: 50%, for: 30s}}]", "faults.1.rule.lose"},
		"both outlast the run":   {lan, "", "faults: [{at: 1s, rule: {block: connections, for: 100s}}, {at: 60s, rule: {lose: 50%, for: 100s}}]", ""},
		"blocked until the end":  {lan, "loss: 35%", "faults: [{at: 0s, rule: {block: connections, for: 90s}}]", ""},
		"a block beyond the run": {lan, "", "faults: [{at: 20s, rule: {block: connections, for: 80s}}, {at: 20s, rule: {lose: 50%, for: 100s}}]", ""},
		"a late block beyond it": {lan, "loss: 35%", "faults: [{at: 85s, rule: {block: connections, for: 100s}}]", ofNetwork},
		"the block ends early":   {lan, "loss: 35%", "faults: [{at: 0s, rule: {block: connections, for: 60s}}]", ofNetwork},
		"both start late":        {lan, "", "faults: [{at: 70s, rule: {lose: 50%}}, {at: 70s, rule: {block: connections}}]", ""},
		"one dead link":          {lan, "rules: [{" + oneLink + ", lose: 100%}]", "", ""},
		"one link, no detour":    {lan + ", ping_req_members: 0", "rules: [{" + oneLink + ", lose: 100%}]", "", "network.rules.0.lose drops"},
		"half of one's links":    {lan, "rules: [{from: {ids: [0]}, to: {ids: [1, 2, 3, 4, 5, 6]}, lose: 100%}]", "", "network.rules.0.lose drops"},
		"one link blocks UDP":    {lan, "loss: 1%, rules: [{" + oneLink + ", block: datagrams}]", "", ""},
		"one member blocks UDP":  {lan, "loss: 1%, rules: [{from: {ids: [0]}, block: datagrams}]", "", ofNetwork},
		"no UDP, a light fault":  {lan, "rules: [{block: datagrams}]", "faults: [{at: 10s, loss: {members: 1, rate: 2%}}]", "faults.0.loss drops"},
		"TCP is briefly blocked": {lan, "loss: 35%", "faults: [{at: 10s, rule: {block: connections, for: 2s}}]", ofNetwork},
	} {
		t.Run(name, func(t *testing.T) {
			assertNote(t, noteAbout(t, labWith(t, twelveMembers(c.system, c.network, c.more)), lossyTCPKey), c.want)
		})
	}
}

func TestLossCountsOnlyUntilATrialStops(t *testing.T) {
	const crash = "faults: [{at: 5s, crash: {members: 1}}]"
	for _, c := range []struct{ loss, run, want string }{
		{"5%", "1h, stop_when: detected", ""},
		{"35%", "1h, stop_when: detected", "Warning: "},
		{"5%", "20m", "Warning: "},
	} {
		body := strings.Replace(twelveMembers("preset: lan", "loss: "+c.loss, crash), "90s", c.run, 1)
		assertNote(t, noteAbout(t, labWith(t, body), lossyTCPKey), c.want)
	}
}

func TestLossOfAFractionOfAGrownClusterIsWarnedAbout(t *testing.T) {
	const faults = "faults: [{at: 1s, join: {members: 11, every: 1s}}, {at: 20s, loss: {fraction: 10%, rate: 100%}}]"
	body := strings.Replace(twelveMembers("preset: lan", "", faults), "members: 12", "members: 4", 1)
	assert.Contains(t, noteAbout(t, labWith(t, body), lossyTCPKey), "Warning: faults.1.loss drops")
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
		matrix, err := datasets.FromFunc(12, func(i, j int) time.Duration {
			if i+j == 1 { // One slow link doesn't delay the other indirect probes.
				return 400 * time.Millisecond
			}
			return rtt
		})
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
	l := labWith(t, twelveMembers("preset: lan", "loss: 35%", "faults: [{at: 10s, pause: {members: 1, for: 40s}}]\nrecompute: 1 repetition"))
	topics := []string{lossyTCPKey, "flaps and evictions"}
	for _, topic := range topics {
		assert.Contains(t, noteAbout(t, l, topic), "Warning: ")
	}
	overridden, err := l.Load(runPlan(t, l)) // As with --set, none of its trials come from stored results.
	require.NoError(t, err)
	_, err = l.WriteReference("0123abcd", runPlan(t, l))
	require.NoError(t, err)
	for _, profile := range []define.Profile{define.Standard, define.Smoke} {
		later := newLab(t, l.Root, func(c *run.Config) { c.Worlds, c.Sources, c.Profile = l.Worlds, l.Sources, profile })
		for _, topic := range topics {
			note := noteAbout(t, later, topic)
			assert.NotEmpty(t, note, profile)
			assert.NotContains(t, note, "Warning", profile)
		}
	}
	overridden.Plan.Overridden = true
	notes := l.WarnOfBlindSpots(overridden)
	require.Len(t, notes, 2)
	assert.Contains(t, notes[0], "add --set network.loss_harms_streams=true")
	assert.NotContains(t, notes[1], "Warning")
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
