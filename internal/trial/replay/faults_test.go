package replay_test

import (
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/replay"
	"github.com/swimlab/swimlab/internal/trial/scenario"
	"github.com/swimlab/swimlab/internal/worlds"
)

// twoMinutes is a cluster with Lifeguard. Each test adds its faults.
const twoMinutes = `
system: {protocol: swim, preset: lan, members: 8}
network: {latency: 1ms}
run: {duration: 120s}
`

// incidentsOf returns a trial's incidents, and its log with all events.
func incidentsOf(t *testing.T, spec trial.Spec) ([]replay.Incident, *scenario.Log) {
	s, err := worlds.NewSimulation(nil).Session(spec)
	require.NoError(t, err)
	s.Log.Keep(scenario.AllKinds)
	incidents := replay.Follow(s)
	_, err = s.Run(t.Context())
	require.NoError(t, err)
	return incidents.List(), s.Log
}

func TestASuspicionEndsWithTheProcessThatHoldsIt(t *testing.T) {
	incidents, _ := incidentsOf(t, specOf(t, 1, twoMinutes, `
faults:
  - {at: 10s, partition: {ids: [3]}}
  - {at: 16s, crash: {ids: [3]}}
  - {at: 80s, crash: {ids: [0, 1, 2, 4, 5, 6]}}`))
	dropped := 0
	for _, a := range incidents {
		if a.Accuser == 3 {
			dropped++
			assert.Contains(t, a.Headline, "its accusers stopped")
			assert.False(t, a.Cleared, a.Headline)
		} else if a.Member != 3 {
			assert.Contains(t, a.Headline, "(crashed)", "the later crash is an incident of its own")
		}
	}
	assert.Positive(t, dropped)
}

func TestOnlyAMemberThatSomebodySuspectsAtTheEndIsStillSuspected(t *testing.T) {
	told := 0
	for _, faults := range []string{
		`{churn: {rate: 0.3, leaves: 50%, down: 2s}, at: 5s}`,
		`{restart: {fraction: 100%, same_name: true, every: 5s, down: 2s}, at: 5s}`,
		`{restart: {members: 8, leave: true, every: 5s, down: 2s}, at: 5s}`,
	} {
		for seed := range uint64(8) {
			incidents, log := incidentsOf(t, specOf(t, seed, twoMinutes,
				`faults: [`+faults+`, {at: 5s, rule: {lose: 40%}}]`, `{system: {stream_fallback: false}, run: {duration: 60s}}`))
			suspected := suspectedAtEnd(log)
			for _, a := range incidents {
				if strings.Contains(a.Headline, "still suspected") {
					told++
					assert.True(t, suspected[a.Member], "%s, seed %d: %s", faults, seed, a.Headline)
				}
			}
		}
	}
	assert.Positive(t, told)
}

func suspectedAtEnd(log *scenario.Log) map[uint32]bool {
	latest := map[[2]uint32]scenario.Event{}
	for _, e := range log.Events {
		if scenario.Of(scenario.Suspected, scenario.Cleared, scenario.Faulty, scenario.Left).Has(e.Kind) {
			latest[[2]uint32{e.Observer, e.Subject}] = e
		}
	}
	suspected := map[uint32]bool{}
	for _, e := range latest {
		if h := log.Histories[e.Observer]; e.Kind == scenario.Suspected && h.Running() && e.At >= h.Started {
			suspected[e.Subject] = true
		}
	}
	return suspected
}

func TestARestartedMemberHasNeitherItsOldStallNorItsOldList(t *testing.T) {
	summary := mustTrace(t, specOf(t, 1, twoMinutes, `
faults:
  - {at: 10s, pause: {ids: [0, 1, 2, 3, 4, 5, 6], for: 500s}}
  - {at: 11s, restart: {ids: [0, 1, 2, 3, 4, 5, 6], same_name: true, every: 10ms, down: 1ms}}
  - {at: 80s, crash: {ids: [7]}}`), trial.TraceOptions{Summary: true, Members: []int{7}})
	assert.Contains(t, summary, "timeout reduced from 24.0 s to 4.0 s")
	assert.NotContains(t, summary, "has read nothing since")
}

func TestAReducedTimeoutIsTheOneThatExpired(t *testing.T) {
	reduced := regexp.MustCompile(`times out, (\S+) s after .* reduced from (\S+) s to (\S+) s`)
	for name, sections := range map[string]string{
		"only some have Lifeguard": `{system: {preset: deployed, mixed: [{members: 7, preset: memberlist}]}, faults: [{at: 10s, crash: {ids: [7]}}]}`,
		"some have longer timers":  `{system: {mixed: [{members: 7, suspicion_mult: 5}]}, faults: [{at: 10s, crash: {ids: [7]}}]}`,
		"the dead count":           `{system: {preset: memberlist, members: 40}, faults: [{at: 10s, crash: {members: 20}}, {at: 30s, crash: {members: 1}}]}`,
	} {
		summary := mustTrace(t, specOf(t, 1, twoMinutes, sections), trial.TraceOptions{Summary: true})
		require.Contains(t, summary, "confirmed by", name)
		for _, found := range reduced.FindAllStringSubmatch(summary, -1) {
			const ofAll40 = "6.4" // also right if the last confirmation comes later than that
			assert.Contains(t, []string{found[1], ofAll40}, found[3], "%s: %s", name, found[0])
			assert.NotEqual(t, found[2], found[3], "%s: %s", name, found[0])
		}
	}
}

func TestADiagramsTitleSaysThatAMemberHasRestarted(t *testing.T) {
	s := spaceTime(t, specOf(t, 1, twoMinutes, `
faults: [{at: 10s, restart: {ids: [3], down: 100ms, same_name: true}}, {at: 40s, pause: {ids: [3], for: 60s}}]`))
	assert.Contains(t, s.Title, "declares member 3 dead (it has restarted)")
}

func TestAMemberThatStartsAfterACrashHasNothingToDetect(t *testing.T) {
	s, err := replay.Diagram(t.Context(), worlds.NewSimulation(nil), specOf(t, 1, `
system: {protocol: heartbeat, members: 8}
network: {latency: 1ms}
faults: [{at: 10s, crash: {ids: [3]}}, {at: 70s, restart: {members: 1}}]
run: {duration: 120s}`), nil)
	require.NoError(t, err)
	assert.Regexp(t, `^Member 3 crashes at 10.0 s; member \d says faulty at \S+ s, and member [0-7] at \S+ s$`, s.Title)
}

func TestAMemberThatIsBackUnderItsNameIsNotDrawnAsCrashed(t *testing.T) {
	log := scenario.NewLog(3, 3)
	log.Period, log.End = 1e9, 60e9
	log.Keep(scenario.AllKinds)
	log.Schedule(10e9, scenario.Crashed, 2, "crashes")
	log.Add(scenario.Event{At: 15e9, Kind: scenario.Faulty, Observer: 0, Subject: 2})
	log.Schedule(20e9, scenario.Started, 2, "restarts")
	s, err := (&replay.Recording{Log: log}).Diagram(nil)
	require.NoError(t, err)
	assert.Equal(t, "At 15.0 s, 0 says that 2 is faulty", s.Title)
}

func TestATraceOfOneMemberShowsTheFaultsOfTheWholeNetwork(t *testing.T) {
	trace := mustTrace(t, specOf(t, 1, lan, `faults: [{at: 10s, rule: {lose: 50%, for: 5s}}]`), trial.TraceOptions{Members: []int{2}})
	assert.Contains(t, trace, "all  gets a network that loses")
}

func TestAFailedProbeIsToldWithItsOwnMessages(t *testing.T) {
	told := 0
	for seed := range uint64(3) {
		incidents, _ := incidentsOf(t, specOf(t, seed, twoMinutes, `
system: {preset: witness}
faults: [{at: 5s, churn: {rate: 0.2, leaves: 50%, down: 2s}}, {at: 5s, rule: {lose: 30%}}]`))
		for _, a := range incidents {
			found := regexp.MustCompile(`the probe of (\d+) by (\d+) failed:\n.* s  (\d+) → (\d+)`).FindStringSubmatch(strings.Join(a.Account, "\n"))
			require.NotNil(t, found, a.Headline)
			assert.Equal(t, []string{found[2], found[1]}, found[3:], found[0])
			told++
		}
	}
	assert.Positive(t, told)
}
