package course

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/lab/search"
	"github.com/swimlab/swimlab/internal/worlds/program"
)

// rfcDesigns are the two ways to follow RFC.md that the grader must accept.
var rfcDesigns = map[string]rfcDesign{"lan": {}, "course constants": {courseConstants: true}}

func TestRFCMemberPassesEveryStage(t *testing.T) {
	for _, s := range Stages() {
		assert.Empty(t, brokenPromises(t, rfcDesign{}, s), s.Name)
	}
}

func TestEveryCheckHasABugInTheRFCMember(t *testing.T) {
	covered := slices.Concat(slices.Collect(maps.Values(checksOfBugs))...)
	for _, s := range Stages() {
		for i, p := range s.Promises {
			assert.Contains(t, covered, check{s.Number, i + 1}, p.Statement())
		}
	}
}

func TestMatrixOfRFCMembers(t *testing.T) {
	onlyForPlatforms(t)
	for name, d := range rfcDesigns {
		for _, s := range Stages() {
			t.Run(fmt.Sprintf("%s/%d/right", name, s.Number), func(t *testing.T) {
				assert.GreaterOrEqual(t, countPasses(t, d, s), draws-1)
			})
		}
		for _, d.bug = range slices.Sorted(maps.Keys(checksOfBugs)) {
			if d.courseConstants && d.bug == neverGossipsSuspicions {
				continue // it does no harm, because a push/pull every 10 s reaches the suspect within the 36 s timeout
			}
			for _, c := range checksOfBugs[d.bug] {
				t.Run(fmt.Sprintf("%s/%d/wrong/%d/%s", name, c.stage, c.promise, d.bug), func(t *testing.T) {
					assert.GreaterOrEqual(t, countFailures(t, d, c), draws-1)
				})
			}
		}
	}
}

func TestMatrixOfRFCExams(t *testing.T) {
	onlyForPlatforms(t)
	for name, d := range rfcDesigns {
		t.Run(name, func(t *testing.T) {
			found, _, err := newGrader(t).RunExam(program.Allow(t.Context(), d), Stages()[8])
			require.NoError(t, err)
			if found != nil {
				t.Errorf("%s:\n%s", found.Name(), found.Definition())
			}
		})
	}
}

func TestMatrixOfRFCExamBugs(t *testing.T) {
	onlyForPlatforms(t)
	for _, rule := range examRules {
		t.Run(rule, func(t *testing.T) {
			require.Contains(t, bugsOfExamRules, rule)
			ctx, stop := context.WithCancel(program.Allow(t.Context(), rfcDesign{bug: bugsOfExamRules[rule]}))
			defer stop()
			var broken string
			o := newGrader(t).ExamOptions(Stages()[8])
			o.Rules = []string{rule} // a bug may break another rule first
			o.Found = func(f *search.Finding) {
				broken = f.Rule
				stop() // shrinking is slow, and has its own tests
			}
			_, err := search.Run(ctx, o)
			assert.Equal(t, rule, broken, "error: %v", err)
		})
	}
}
