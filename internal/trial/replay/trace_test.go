package replay_test

import (
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"
	"github.com/spf13/viper"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/replay"
	"github.com/swimlab/swimlab/internal/worlds"
)

// The files under testdata/trace tell small trials as a user reads them. Each
//
//	trace seed=N [messages] [summary] [members=(…)]
//
// is followed by a definition's sections and by the trace; -rewrite writes the
// traces anew, to be read before they are believed.
func TestTracesTellWhatHappened(t *testing.T) {
	datadriven.Walk(t, "testdata/trace", func(t *testing.T, path string) {
		datadriven.RunTest(t, path, func(t *testing.T, d *datadriven.TestData) string {
			var seed uint64
			d.ScanArgs(t, "seed", &seed)
			opts := trial.TraceOptions{Seed: int(seed), Messages: d.HasArg("messages"), Summary: d.HasArg("summary")}
			if d.HasArg("members") {
				opts.Members = make([]int, len(d.CmdArgs[len(d.CmdArgs)-1].Vals))
				for i := range opts.Members {
					d.CmdArgs[len(d.CmdArgs)-1].Scan(t, i, &opts.Members[i])
				}
			}
			return mustTrace(t, specOf(t, seed, d.Input), opts)
		})
	})
}

func TestATraceOfSomeMembersLeavesTheOthersOut(t *testing.T) {
	spec := specOf(t, 1, lan, `faults: [{at: 5s, crash: {ids: [2]}}]`)
	all := mustTrace(t, spec, trial.TraceOptions{Messages: true})
	some := mustTrace(t, spec, trial.TraceOptions{Messages: true, Members: []int{2, 3}})
	kept := 0
	for line := range strings.Lines(all) {
		told := strings.Contains(some, line)
		words := strings.Fields(line)
		switch {
		case words[0] == "#" || words[0] == "*":
			assert.True(t, told, line)
		case len(words) > 2 && (strings.Contains("→←✗", words[2])):
			concerns := strings.ContainsAny(words[1]+words[3], "23")
			assert.Equal(t, concerns, told, line)
			if concerns {
				kept++
			}
		}
	}
	assert.Positive(t, kept)
}

// A detector without probes has its trace, too.
func TestAHeartbeatsSilenceIsTold(t *testing.T) {
	trace := mustTrace(t, specOf(t, 1, `
system: {protocol: heartbeat, members: 4, protocol_period: 1s}
network: {latency: 1ms}
faults: [{at: 5s, crash: {ids: [2]}}]
run: {duration: 12s}`), trial.TraceOptions{Messages: true, Summary: true, Members: []int{2}})
	assert.Contains(t, trace, "0 → 2  heartbeat\n")
	assert.Contains(t, trace, "  marks 2 dead: it has been silent for too long\n")
	assert.Contains(t, trace, "\n1. Member 2 (crashed) was silent for too long, and was declared dead.\n   Injected faults: member 2 crashes at 5.000 s.\n")
}

func TestOnlyGroupsHaveATrace(t *testing.T) {
	_, err := worlds.NewSimulation(nil).Session(specOf(t, 1, `system: {protocol: vivaldi}`))
	assert.EqualError(t, err, "system.protocol: vivaldi is not valid; expected a membership protocol, such as swim, to trace, draw or replay")
}

// specOf reads a trial from the text of a definition's sections; the last wins.
func specOf(t *testing.T, seed uint64, sections ...string) trial.Spec {
	t.Helper()
	v := viper.NewWithOptions(viper.KeyDelimiter("::"))
	v.SetConfigType("yaml")
	for _, text := range sections {
		require.NoError(t, v.MergeConfig(strings.NewReader(text)))
	}
	faults, _ := v.Get("faults").([]any)
	return trial.Spec{
		Experiment: "story", World: "simulation", Seed: seed,
		System: v.GetStringMap("system"), Network: v.GetStringMap("network"), Run: v.GetStringMap("run"), Faults: faults,
	}
}

// mustTrace is the trace of a trial and, if a summary is asked for, all its incidents.
func mustTrace(t *testing.T, spec trial.Spec, opts trial.TraceOptions) string {
	t.Helper()
	var b strings.Builder
	world := worlds.NewSimulation(nil)
	require.NoError(t, replay.Trace(t.Context(), world, spec, opts, &b))
	if opts.Summary {
		s, err := world.Session(spec)
		require.NoError(t, err)
		incidents := replay.Follow(s)
		_, err = s.Run(t.Context())
		require.NoError(t, err)
		require.NoError(t, incidents.Tell(t.Context(), world, spec, opts.Members, 0, &b))
	}
	return b.String()
}

// lan is the sections that most of the trials here share.
const lan = `
system: {protocol: swim, members: 8, protocol_period: 1s}
network: {latency: 1ms}
run: {duration: 30s}
`
