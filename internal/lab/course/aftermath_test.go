package course

import (
	"context"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/lab/search"
	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/worlds/program"
)

func TestOnlyTheAftermathShowsAStuckOrLateSuspicion(t *testing.T) {
	for b, want := range map[bug]string{
		oldNewsCancelsTimer:   `Member 0 still lists member 1, which crashed 30\d s ago`,
		oldNewsPostponesTimer: `Member 0 removes member 1 only at .*limit: .* a new cluster of 4 members needs only`,
	} {
		member, stage := rfcDesign{bug: b}, Stages()[4]
		broken := brokenPromises(t, member, stage)
		require.Len(t, broken, 1, b)
		assert.Regexp(t, want, broken[0].Evidence().Sentence)

		var trace strings.Builder
		require.NoError(t, newGrader(t).Trace(program.Allow(t.Context(), member), stage, broken[0].Seed, trial.TraceOptions{}, &trace))
		assert.Regexp(t, `ended at \d{3}\.`, trace.String(), "the replay must include the aftermath")
	}
}

func TestAftermathDoesNotChangeOtherPromises(t *testing.T) {
	ctx := program.Allow(t.Context(), design{lesson: 9})
	for _, stage := range []*Stage{Stages()[4], Stages()[8]} {
		short := *stage
		short.Promises = slices.DeleteFunc(slices.Clone(stage.Promises), func(p Promise) bool { return p.Rules != nil })
		for seed := 1; seed <= len(stage.Scenes); seed++ {
			with, err := newGrader(t).playLearner(ctx, stage, seed)
			require.NoError(t, err)
			without, err := newGrader(t).playLearner(ctx, &short, seed)
			require.NoError(t, err)
			assert.Equal(t, without.End, with.End)
			assert.Equal(t, without.Histories, with.Histories)
			assert.Len(t, with.Events, len(without.Events))
			assert.Equal(t, without.Messages, with.Messages)
		}
	}
}

// findInExam returns the first history that fails, without shrinking it, or nil.
func findInExam(t *testing.T, member program.Launcher) (found *search.Finding) {
	ctx, stop := context.WithCancel(program.Allow(t.Context(), member))
	defer stop()
	o := newGrader(t).ExamOptions(Stages()[8])
	o.Found = func(f *search.Finding) {
		found = f
		stop()
	}
	if _, err := search.Run(ctx, o); found == nil {
		require.NoError(t, err)
	}
	return found
}

func TestExamFailsALateRemoval(t *testing.T) {
	grader, late := newGrader(t), program.Allow(t.Context(), rfcDesign{bug: waitsForDeadlineOfReturned})
	o := grader.ExamOptions(Stages()[8])
	o.Histories = 1
	found, err := search.Run(late, o)
	require.NoError(t, err)
	require.NotNil(t, found)
	t.Log(found.Faults, found.Symptom, found.Details)
	assert.Equal(t, "removes", found.Rule)
	assert.Regexp(t, `That took .* \(limit: \d+ s\)`, found.Symptom)

	// The saved definition must fail until the bug is fixed, although the removal does happen in the end.
	found.Spec.Measure = []string{"rules_broken"}
	for ctx, broken := range map[context.Context]float64{late: 1, program.Allow(t.Context(), rfcDesign{}): 0} {
		seen, err := program.World{Open: grader.Open}.Run(ctx, found.Spec)
		require.NoError(t, err)
		assert.Equal(t, []float64{broken}, seen.Samples["rules_broken"])
	}
}

func TestMatrixOfExamBookkeepingBugs(t *testing.T) {
	onlyForPlatforms(t)
	for name, d := range rfcDesigns {
		for _, d.bug = range []bug{sharesOneTimer, neverProbesReturned, keepsRemovedFlag, doublesTimeout, waitsForDeadlineOfReturned, delaysNewcomers} {
			t.Run(name+"/"+string(d.bug), func(t *testing.T) {
				if d.bug == doublesTimeout && !d.courseConstants {
					// The exam's histories reach this bug only in a cluster that has shrunk, where a correct member may wait almost as long.
					assert.NotEmpty(t, brokenPromises(t, d, Stages()[5]))
					return
				}
				found := findInExam(t, d)
				require.NotNil(t, found)
				t.Log(found.Name(), found.Symptom)
			})
		}
	}
}

func TestRelapseIsNotMistakenForAMissingTimer(t *testing.T) {
	broken := brokenPromises(t, rfcDesign{bug: suspectsTheDead}, Stages()[5])
	require.NotEmpty(t, broken)
	evidence := broken[0].Evidence()
	assert.Regexp(t, `says faulty at .*, but member \d+ lists it again at`, evidence.Sentence)
	assert.Equal(t, relapseHint, evidence.Hint)

	assert.Empty(t, brokenPromises(t, rfcDesign{bug: neverTimesOut}, Stages()[0])[0].Evidence().Hint)
}
