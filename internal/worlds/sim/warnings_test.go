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

func TestStrandedMemberWarns(t *testing.T) {
	const warning = "faults.1.join started a member that never joined"
	const joinsDuringPause = `{at: 5s, pause: {ids: [0], for: 10s}}, {at: 6s, join: {members: 1}}`
	for then, warned := range map[string]int{
		`{at: 7s, crash: {ids: [0]}}`:                                                   10,
		`{at: 7s, crash: {ids: [0]}}, {at: 30s, crash: {ids: [8]}}`:                     10,
		`{at: 7s, restart: {ids: [0], down: 1s, same_name: true, new_address: true}}`:   9, // In one trial, the contact rejoins through the new member.
		`{at: 7s, restart: {ids: [0], down: 10s, same_name: true, new_address: false}}`: 0,
		`{at: 20s, crash: {ids: [0]}}`:                                                  0,
	} {
		count := countWarned(t, warning, lan, deployed, `run: {duration: 60s}`, "faults: ["+joinsDuringPause+", "+then+"]")
		assert.Equal(t, warned, count, then)
	}
}

// In the SWIM paper's Figure 4, packet loss makes members shut themselves down while others join through them.
func TestContactThatShutsItselfDownGivesNoWarning(t *testing.T) {
	assert.Zero(t, countWarned(t, ".", `
system: {protocol: swim, members: 1, suspicion: false}
network: {latency: 500us, loss: 40%}
faults: [{at: 3s, join: {members: 16, every: 2s, via: random}}]
run: {duration: 100s}
measure: [group_size_end]`))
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

func TestMemberThatJoinsAStrandedOneAtTheSameInstantDoesNotHideIt(t *testing.T) {
	assert.Equal(t, 10, countWarned(t, "never joined", `
system: {protocol: swim, preset: lan, members: 3}
network: {latency: 300us}
faults: [{at: 5s, pause: {ids: [0], for: 10s}}, {at: 4s, restart: {ids: [1, 2], down: 2s}}, {at: 7s, crash: {ids: [0]}}]
run: {duration: 60s}
measure: [agreement]`))
}

func TestSimultaneousRestartsStrandNobody(t *testing.T) {
	for _, restart := range []string{
		`members: 4`, `members: 8`, `members: 4, same_name: true`, `members: 8, same_name: true`,
		`members: 8, same_name: true, new_address: true, leave: true`,
	} {
		faults := `faults: [{at: 5s, restart: {down: 2s, ` + restart + `}}, {at: 20s, crash: {members: 4, overlap: true}}]`
		assert.Zero(t, countWarned(t, "never joined", lan, deployed, `run: {duration: 40s}`, faults), restart)
	}
}

func TestRejectedMemberIsNotStranded(t *testing.T) {
	assert.Zero(t, countWarned(t, "never joined", `
system: {protocol: swim, members: 4, stop_when_excluded: false}
network: {latency: 300us}
faults: [{at: 5s, restart: {ids: [3], down: 40s, same_name: true}}, {at: 100s, crash: {ids: [0]}}]
run: {duration: 150s}
measure: [agreement]`))
}
