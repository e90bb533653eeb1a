package worlds

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"go.yaml.in/yaml/v3"

	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/scenario"
)

func TestTypesAddUpToTheTotals(t *testing.T) {
	for _, system := range []string{
		"preset: memberlist, wire: {codec: memberlist}",
		"preset: memberlist, wire: {codec: memberlist, contents: serf, compress: true}",
		"preset: memberlist, wire: {codec: memberlist, contents: serf, compress: true, compress_every: 7}",
		"preset: patient, layers: [rollcall], wire: {codec: memberlist}",
		"preset: paper, suspicion: false, dissemination: multicast, wire: {codec: memberlist, count_only: true}",
	} {
		spec := trial.Spec{World: "simulation", Seed: 1, Measure: []string{"messages_sent", "bytes_sent"}}
		for text, section := range map[string]any{
			"{protocol: swim, members: 8, " + system + "}":                   &spec.System,
			"{latency: 1ms, loss: 10%}":                                      &spec.Network,
			"[{at: 9s, crash: {members: 1}}, {at: 12s, join: {members: 1}}]": &spec.Faults,
			"{duration: 70s, warmup: 5s}":                                    &spec.Run,
		} {
			require.NoError(t, yaml.Unmarshal([]byte(text), section))
		}
		alone, err := NewSimulation(nil).Run(t.Context(), spec)
		require.NoError(t, err, system)
		spec.Measure = append(spec.Measure, CrossCheckedCluster["by type"]...)
		seen, err := NewSimulation(nil).Run(t.Context(), spec)
		require.NoError(t, err, system)
		for _, total := range []string{"messages_sent", "bytes_sent"} {
			sum := 0.0
			for _, name := range scenario.MessageTypes {
				sum += seen.Samples[total+"_"+name][0]
			}
			assert.Positive(t, sum, system)
			assert.Equal(t, alone.Samples[total], []float64{sum}, system)
			assert.Equal(t, alone.Samples[total], seen.Samples[total], system)
		}
	}
}

func TestOnlySimulatedSWIMHasMetricsByType(t *testing.T) {
	isByType := func(m trial.Measure) bool { return strings.Contains(m.Name, "_sent_") }
	for _, world := range All("", nil) {
		for _, protocol := range world.Protocols() {
			isOffered := slices.ContainsFunc(world.Measures(protocol), isByType)
			assert.Equal(t, world.Name() == "simulation" && protocol == "swim", isOffered, "%s in %s", protocol, world.Name())
		}
	}
}
