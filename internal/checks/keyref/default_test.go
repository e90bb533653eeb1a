package keyref

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/experiments"
	"github.com/swimlab/swimlab/swim"
)

const (
	cluster = "run: {duration: 30s}\nmeasure: [messages_sent, false_suspicions]\n"
	hosts   = "run: {duration: 30s}\nmeasure: [tcp_states]\nsystem: {protocol: swim, preset: lan, members: 4, layers: [tcp_states]}\nnetwork: {latency: 1ms, hosts: {accept_queue: 0, KEY}}\n"
	lan     = cluster + "system: {protocol: swim, preset: lan, members: 6}\n"
	nodes   = "measure: [median_relative_error]\n"
	grid    = nodes + "network: {grid: {nodes: 36, spacing: 10ms}}\n"
	plotted = "system: {protocol: swim}\nrun: {duration: 10s}\nmeasure: [messages_sent]\nsweep: {members: [2, 3, 8]}\n"
)

// defaultCases has a definition for each default that descriptions.txt states as a value, and for a few that mirror.go
// reads. KEY marks the key's place, and other is a value that changes the outcome.
var defaultCases = map[string]struct{ definition, other string }{
	"system.wire.codec":          {"run: {duration: 60s}\nmeasure: [removal]\nsystem: {protocol: swim, preset: paper, members: 40, wire: {count_only: false, KEY}}\nfaults: [{at: 1s, crash: {members: 20}}]", "memberlist"},
	"system.wire.packet_bytes":   {cluster + "system: {protocol: swim, preset: lan, members: 16, wire: {codec: memberlist, name_bytes: 60, KEY}}\nfaults: [{at: 1s, crash: {members: 8}}]", "600"},
	"network.rtt_within_site":    {"measure: [coordinate_error]\nrun: {duration: 20s}\nsystem: {protocol: swim, members: 6, coordinates: {preset: serf}}\nnetwork: {dataset: 'synthetic-internet:2', KEY}", "2ms"},
	"network.loss_harms_streams": {"run: {duration: 60s}\nmeasure: [false_suspicions]\nsystem: {protocol: swim, preset: lan, members: 8}\nnetwork: {latency: 1ms, loss: 50%, KEY}", "false"},
	"network.hosts.crash":        {hosts + "faults: [{at: 1s, crash: {members: 1}}]", "process"},
	"network.hosts.stall":        {hosts + "faults: [{at: 1s, pause: {members: 1, for: 20s}}]", "machine"},
	"network.hosts.firewall":     {hosts + "faults: [{at: 1s, partition: {members: 1}}]", "reject"},
	"faults[].join.via":          {lan + "faults: [{at: 1s, join: {members: 5, KEY}}, {at: 2s, crash: {ids: [0]}}]", "random"},
	"faults[].loss.direction":    {lan + "faults: [{at: 1s, loss: {members: 1, rate: 50%, KEY}}]", "in"},

	"network.asymmetric (vivaldi)":         {nodes + "system: {protocol: vivaldi}\nnetwork: {dataset: 'synthetic-internet:40', KEY}\nrun: {rounds: 2}", "directed"},
	"network.transit_stub.hosts (vivaldi)": {nodes + "system: {protocol: vivaldi}\nnetwork: {transit_stub: {stubs: 2, KEY}}\nrun: {rounds: 2}", "7"},
	"system.burst (vivaldi)":               {grid + "system: {protocol: vivaldi, pattern: gossip, KEY}", "4"},
	"run.rounds (vivaldi)":                 {grid + "system: {protocol: vivaldi}\nrun: {seed_offset: 0, KEY}", "201"},
	"run.samples (vivaldi)":                {grid + "system: {protocol: vivaldi, pattern: random}\nrun: {seed_offset: 0, KEY}", "501"},
	"run.passes (vivaldi)":                 {nodes + "system: {protocol: vivaldi}\nnetwork: {dataset: 'synthetic-internet:40', frames: 2}\nrun: {seed_offset: 0, KEY}", "2"},

	"figures[].bins":             {plotted + "figures: [{name: f, kind: histogram, y: messages_sent, KEY}]", "31"},
	"figures[].x_axis.scale":     {plotted + "figures: [{name: f, x: members, y: messages_sent, x_axis: {label: l, KEY}}]", "log"},
	"figures[].reference[].draw": {plotted + "figures: [{name: f, x: members, y: messages_sent, reference: [{label: l, y: x, KEY}]}]", "points"},
	"figures[].published[].draw": {plotted + "figures: [{name: f, x: members, y: messages_sent, published: [{label: l, known: read, points: [[2, 1], [8, 3]], KEY}]}]", "line"},
}

// tcpStates are a layer and a metric that report what happens to TCP pings, which is all that network.hosts affects.
var tcpStates = []experiments.Addition{
	experiments.Layer("tcp_states", struct{}{}, func(_ *struct{}, env *swim.Env) (swim.Layer, error) {
		return swim.Layer{ConnState: func(peer swim.ID, _ uint32, s swim.ConnState) { env.Emit("state", peer, float64(s)) }}, nil
	}),
	experiments.Measure("tcp_states", "1", "States of TCP pings.", struct{}{}, func(_ *struct{}, t experiments.Trial) func() []float64 {
		var states []float64
		t.OnEmit("state", func(_ time.Duration, _, _ swim.ID, s float64) { states = append(states, s) })
		return func() []float64 { return states }
	}),
}

var literalDefault = regexp.MustCompile("Default: `([^`]+)`\\.")

// Some defaults are applied where the value is used, so no struct shows them. Writing one out must change nothing.
func TestStatedDefaultsAreTheRealOnes(t *testing.T) {
	top, descriptions := load(t)
	ran := 0
	for _, e := range top.descendants() {
		d := descriptions[e.String()]
		if d == nil {
			continue // TestPageIsUpToDate reports it.
		}
		facts, _ := e.formatFacts(d)
		stated := literalDefault.FindStringSubmatch(facts)
		c, hasCase := defaultCases[e.String()]
		if !hasCase {
			assert.False(t, stated != nil && d.defaultValue != "", "nothing checks the default of %s; add it to defaultCases", e)
			continue
		}
		ran++
		t.Run(e.String(), func(t *testing.T) {
			require.NotNil(t, stated, facts)
			key := e.path[strings.LastIndexByte(e.path, '.')+1:]
			omitted := runDefinition(t, c.definition, "")
			assert.True(t, omitted == runDefinition(t, c.definition, key+": "+stated[1]), "the default isn't %s", stated[1])
			assert.True(t, omitted != runDefinition(t, c.definition, key+": "+c.other), "the key makes no difference in this definition")
		})
	}
	assert.Equal(t, len(defaultCases), ran, "a case names no key")
}

// runDefinition puts setting in the place of KEY, and returns the trials' metrics and the figures as text.
func runDefinition(t *testing.T, definition, setting string) string {
	results, err := experiments.Run("title: t\ntrials: {standard: 1}\n"+strings.Replace(definition, "KEY", setting, 1), tcpStates...)
	require.NoError(t, err)
	if !strings.Contains(definition, "figures:") {
		return fmt.Sprint(results.Trials()[0].Values)
	}
	t.Setenv("SWIMLAB_NOTEBOOK", "1") // makes Show print each figure's SVG
	output, err := os.Create(filepath.Join(t.TempDir(), "output"))
	require.NoError(t, err)
	defer func(stdout *os.File) { os.Stdout = stdout }(os.Stdout)
	os.Stdout = output
	require.NoError(t, results.Show())
	require.NoError(t, output.Close())
	shown, err := os.ReadFile(output.Name())
	require.NoError(t, err)
	return string(shown)
}
