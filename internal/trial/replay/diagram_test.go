package replay_test

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/replay"
	"github.com/swimlab/swimlab/internal/worlds/sim"
)

// falsePositive is the trial that testdata/trace/false_positive.txt tells: 5
// declares 10 faulty, because it was blocked when 10's refutation came.
const falsePositive = `
system: {protocol: swim, preset: deployed, count_dead: false, await_fallback: false, members: 12, suspicion_mult: 5, push_pull_interval: 15s}
network: {latency: {uniform: [100us, 500us]}}
faults: [{at: 15s, slow: {members: 3, blocked: 12s, normal: 20ms, for: 50s}}]
run: {duration: 40s}
`

func spaceTime(t *testing.T, spec trial.Spec, members ...int) trial.SpaceTime {
	s, err := replay.Diagram(t.Context(), sim.NewWorld(nil), spec, members)
	require.NoError(t, err)
	return s
}

func TestATrialIsComparedWithLifeguardOnlyIfSomeMemberLacksIt(t *testing.T) {
	const stalls = `
network: {latency: 1ms}
faults: [{at: 5s, slow: {members: 4, blocked: 40s, normal: 10ms, for: 150s}}]
run: {duration: 180s}
system: {protocol: swim, members: 16, `
	for system, isCompared := range map[string]bool{
		"preset: memberlist": false,
		"preset: lan":        false,
		"preset: memberlist, lifeguard: {buddy: false}":               true,
		"preset: memberlist, mixed: [{members: 8, preset: deployed}]": true,
	} {
		summary := mustTrace(t, specOf(t, 1, stalls+system+"}"), trial.TraceOptions{Summary: true})
		require.Contains(t, summary, "false positive", system)
		assert.Equal(t, isCompared, strings.Contains(summary, "all of Lifeguard on"), system)
	}
}

func TestASpaceTimePictureShowsHowAFalsePositiveCameAbout(t *testing.T) {
	s := spaceTime(t, specOf(t, 1, falsePositive))
	assert.Equal(t, "Member 5 declares healthy member 10 dead", s.Title)
	assert.Equal(t, []trial.SpaceTimeMember{
		{ID: 7, Role: "suspects first"}, {ID: 5, Role: "declares dead"}, {ID: 10, Role: "target"},
		{ID: 4, Role: "indirect prober"}, {ID: 11, Role: "indirect prober"}, {ID: 8, Role: "indirect prober"},
	}, s.Members)

	require.Len(t, s.Notes, 1)
	assert.Regexp(t, `^Not shown: \d+ other messages`, s.Notes[0])
	ping := s.Messages[0]
	assert.Equal(t, "ping", ping.Label)
	assert.Equal(t, s.From, ping.Written, "it begins with the ping that fails")
	assert.Equal(t, 27*time.Second, ping.Left, "which its slow sender holds back")
	var refutation *trial.SpaceTimeMessage
	for i, m := range s.Messages {
		if m.To == 5 && m.Label == "gossip: 10 alive" {
			refutation = &s.Messages[i]
		}
		assert.LessOrEqual(t, m.Written, m.Left)
		assert.LessOrEqual(t, m.Left, m.Arrived)
		assert.LessOrEqual(t, m.Arrived, m.Read)
	}
	require.NotNil(t, refutation, "the refutation that 5 does not get to read")
	assert.Equal(t, "A probe of member 10 (running) failed, and it was declared dead. This is a false positive: the member was healthy.", s.Story[0])
	assert.Contains(t, s.Story[len(s.Story)-1], "In the same trial with all of Lifeguard on, ")
	declared := trial.SpaceTimeMark{}
	for i, m := range s.Marks {
		if i > 0 {
			assert.GreaterOrEqual(t, m.At, s.Marks[i-1].At)
		}
		if m.Text == "timeout: declares it dead" {
			declared = m
		}
	}
	assert.Contains(t, []int{0, 5, 7}, declared.Member, "all of the slow ones do")
	assert.Less(t, refutation.Arrived, declared.At)
	assert.Greater(t, refutation.Read, declared.At)
	covered := false
	for _, x := range s.Spans {
		assert.Less(t, x.From, x.To)
		assert.GreaterOrEqual(t, x.From, s.From)
		assert.LessOrEqual(t, x.To, s.To)
		if x.Member == 5 && x.State == trial.Stalled && x.From <= refutation.Arrived && x.To >= declared.At {
			covered = true
		}
	}
	assert.True(t, covered, "because it was blocked all that time")
	assert.Equal(t, s, spaceTime(t, specOf(t, 1, falsePositive)), "the same trial, the same picture")
}

func TestWithoutAFalsePositiveThePictureShowsADeclarationOrElseASuspicion(t *testing.T) {
	paused := spaceTime(t, specOf(t, 1, lan, `faults: [{at: 3s, pause: {ids: [5], for: 2s}}]`))
	crash := spaceTime(t, specOf(t, 1, lan, `faults: [{at: 3s, pause: {ids: [5], for: 2s}}, {at: 6s, crash: {ids: [2]}}]`))
	assert.Regexp(t, `^Member \d declares member 2 dead \(it has crashed\)$`, crash.Title)
	assert.Regexp(t, `^Member \d suspects member 5 \(it is running\)$`, paused.Title)
	texts := map[string]bool{}
	for _, m := range paused.Marks {
		if m.Member == 5 {
			texts[m.Text] = true
		}
	}
	assert.Equal(t, map[string]bool{"goes on": true, "refutes": true}, texts)
}

// A multicast goes to every column.
func TestAPictureOfAMulticast(t *testing.T) {
	s := spaceTime(t, specOf(t, 1, lan, `
system: {dissemination: multicast, suspicion: false}
faults: [{at: 6s, crash: {ids: [2]}}]`))
	told := 0
	for _, m := range s.Messages {
		if m.Label == "gossip: 2 faulty" {
			told++
		}
	}
	assert.Equal(t, 1, told, "the helper is told by the accuser")
}

func TestWhereNobodyIsAccusedThereIsNothingToDraw(t *testing.T) {
	_, err := replay.Diagram(t.Context(), sim.NewWorld(nil), specOf(t, 1, lan), nil)
	assert.EqualError(t, err, "nothing to draw, because no member was suspected in this trial; try another --seed or --member")
}
