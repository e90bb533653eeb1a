package sim

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/trial/scenario"
)

// countWarned returns in how many of ten trials a warning contains some text.
func countWarned(t *testing.T, text string, sections ...string) (count int) {
	for seed := range uint64(10) {
		if strings.Contains(strings.Join(mustRun(t, specOf(t, seed, sections...)).Warnings, "\n"), text) {
			count++
		}
	}
	return count
}

func TestCollapseWarnsUnlessTheDefinitionExpectsIt(t *testing.T) {
	const lossy = `
system: {protocol: swim, members: 6, protocol_period: 1s, suspicion: false}
network: {latency: 500us, loss: 30%}
run: {duration: 5m}
measure: [false_detections]`
	const warning = "shut themselves down"
	assert.GreaterOrEqual(t, countWarned(t, warning, lossy), 5)
	assert.Positive(t, countWarned(t, warning, lossy, `system: {members: 2}`))
	for _, quiet := range []string{
		`system: {stop_when_excluded: true}`, `system: {stop_when_excluded: false}`,
		`measure: [processes_end]`, `measure: [group_size]`, `measure: [standing]`,
		`{network: {loss: 0}, faults: [{at: 5s, crash: {members: 2}}, {at: 20s, leave: {members: 3}}]}`,
		`{network: {loss: 0}, faults: [{at: 5s, pause: {members: 1, for: 3s}}]}`,
	} {
		assert.Zero(t, countWarned(t, warning, lossy, quiet), quiet)
	}
}

func TestCollapseWarningFitsTheFaultsAndTheProtocol(t *testing.T) {
	const mostCrash = `
system: {protocol: swim, members: 10, protocol_period: 1s}
network: {latency: 300us}
faults: [{at: 5s, crash: {members: 8}}, {at: 60s, pause: {members: 1, for: 20s}}]
run: {duration: 100s}
measure: [false_detections]`
	assert.Positive(t, countWarned(t, "half of the members that no fault stopped", mostCrash))
	assert.Positive(t, countWarned(t, "stop_when_excluded", mostCrash))

	spec := specOf(t, 1, mostCrash)
	k := play(t, spec)
	k.detector = struct{ scenario.Detector }{k.detector} // It now counts as another protocol.
	warnings := k.warnOfCollapse(spec)
	require.Len(t, warnings, 1)
	assert.NotContains(t, warnings[0], "stop_when_excluded")
}
