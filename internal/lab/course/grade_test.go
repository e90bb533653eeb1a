package course

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/lab/search"
	"github.com/swimlab/swimlab/internal/worlds/program"
)

func TestDifferentSuspicionBugsGetDifferentCauses(t *testing.T) {
	for bug, want := range map[quirk]string{
		oldTimerConvicts: `in response to timer .* left over from an earlier suspicion`,
		sameIncarnation:  `in response to timer .* No member accepted a refutation`,
		keepsSuspicion:   `in response to timer .* No other member picked up the suspicion`,
		aliveWinsTies:    `stopped suspecting member 1 in response to message .*"Inc":\d.* from member 1`,
	} {
		broken := brokenPromises(t, design{lesson: 5, quirks: bug}, Stages()[4])
		require.NotEmpty(t, broken, want)
		assert.Regexp(t, want, broken[0].Evidence().Cause)
	}
}

func TestMoreTrialsFindARareBugWithAReplayableSeed(t *testing.T) {
	// Indirect probes get 130 ms, and occasionally need up to 160 ms.
	member, stage, grader := design{lesson: 3, ackTimeout: 0.87}, Stages()[2], newGrader(t)
	require.Empty(t, brokenPromises(t, member, stage))
	grader.Trials = 100
	ctx := program.Allow(t.Context(), member)
	results, err := grader.Grade(ctx, stage)
	require.NoError(t, err)
	require.True(t, results[0].Broken())
	assert.Greater(t, results[0].Seed, len(stage.Scenes))
	replayed, err := grader.Illustrate(ctx, stage, results[0].Seed, nil)
	require.NoError(t, err)
	assert.Equal(t, results[0].Evidence().Cause, replayed.Cause)
}

func TestPushPullIsNotMistakenForEndlessGossip(t *testing.T) {
	assert.Empty(t, brokenPromises(t, design{lesson: 8}, Stages()[3]))
	broken := brokenPromises(t, design{lesson: 8, quirks: gossipsForEver | pingsOnly}, Stages()[3])
	assert.True(t, slices.ContainsFunc(broken, func(r Result) bool { return r.Measure == "growth" }))
}

func TestQueuedGossipIsNotMistakenForABadMerge(t *testing.T) {
	stage := Stages()[7]
	slow := design{lesson: 8, sends: 30, quirks: localHealth | pingsOnly}
	scene, err := newGrader(t).playLearner(program.Allow(t.Context(), slow), stage, 7)
	require.NoError(t, err)
	require.Greater(t, measures["verdicts"](scene).Value, stage.Promises[7].Bound)
	assert.False(t, stage.judge([]playedScene{scene})[0].Broken())

	scene, err = newGrader(t).playLearner(program.Allow(t.Context(), rfcDesign{bug: believesDeadEntries}), stage, 7)
	require.NoError(t, err)
	assert.True(t, stage.judge([]playedScene{scene})[0].Broken())
}

func TestCheckFailsIfThereIsNothingToTime(t *testing.T) {
	for want, c := range map[string]struct {
		stage int
		design
	}{
		"Nobody lists member 3 when it crashes": {1, design{lesson: 1, timeout: 0.001}},
		"Nobody lists member 2 when it leaves":  {9, design{lesson: 9, timeout: 0.001, quirks: verdictIsFinal}},
		"no timeout to compare":                 {6, design{lesson: 6, quirks: neverAccuses}},
	} {
		var sentences string
		for _, r := range brokenPromises(t, c.design, Stages()[c.stage-1]) {
			sentences += r.Evidence().Sentence + "\n"
		}
		assert.Contains(t, sentences, want)
	}
}

func TestExamRequiresHealing(t *testing.T) {
	member := design{lesson: 9, lifecycle: neverContactsDead}
	grader, status := newGrader(t), ""
	grader.ExamStatus = func(line string) { status += line + "\n" }
	found, _, err := grader.RunExam(program.Allow(t.Context(), member), Stages()[8])
	require.NoError(t, err)
	assert.Regexp(t, `1 of \d+ histories passed`, status)
	require.NotNil(t, found)
	assert.Equal(t, "heals", found.Rule)
	for _, rule := range examRules {
		assert.NotEmpty(t, ExamHints[rule], rule)
	}
}

func TestSlowNewsIsOnlyAdviceInTheExam(t *testing.T) {
	neverLeaves := design{lesson: 8}
	found, advice, err := newGrader(t).RunExam(program.Allow(t.Context(), neverLeaves), Stages()[8])
	require.NoError(t, err)
	require.Nil(t, found)
	require.NotNil(t, advice)
	assert.Contains(t, advice.Symptom, "left")
}

func TestExamTestsTheClusterAgainAfterItRecovers(t *testing.T) {
	for bug, rule := range map[lifecycleQuirk]string{stopsProbingAlone: "removes", contactsFirstDead: "heals"} {
		o := newGrader(t).ExamOptions(Stages()[8])
		o.Histories = 1
		found, err := search.Run(program.Allow(t.Context(), design{lesson: 9, lifecycle: bug}), o)
		require.NoError(t, err)
		require.NotNil(t, found, rule)
		assert.Equal(t, rule, found.Rule)
	}
}

func TestMatrixOfExams(t *testing.T) {
	onlyForPlatforms(t)
	members := map[string]program.Launcher{"the last solution": solution(t, 9)}
	for name, d := range rightDesigns {
		if d.lesson == 9 {
			members[name] = d
		}
	}
	for name, member := range members {
		t.Run(name, func(t *testing.T) {
			grader := newGrader(t)
			if _, isCheap := member.(design); isCheap {
				grader.Trials = 10
			}
			found, advice, err := grader.RunExam(program.Allow(t.Context(), member), Stages()[8])
			require.NoError(t, err)
			if advice != nil {
				t.Logf("advice from %s (%s): %s", advice.Name(), advice.Recurrence, advice.Symptom)
			}
			if found != nil {
				t.Errorf("%s:\n%s", found.Name(), found.Definition())
			}
		})
	}
}
