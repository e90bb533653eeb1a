package course

import (
	"fmt"
	"os"
	"os/exec"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/worlds/program"
)

const courseDir = "../../../" + Folder + "/"

// solution is the command of the solution of a stage; that of stage 0 is the starter.
func solution(t *testing.T, stage int) *program.Command {
	interpreter, err := exec.Command("python3", "-c", "import sys; print(sys.executable, end='')").Output() // past any slow wrapper
	if err != nil || testing.Short() {
		t.Skip("needs python3, and starts many processes")
	}
	file := "starters/member.py"
	if stage > 0 {
		file = "solutions/" + Stages()[stage-1].Name + ".py"
	}
	return &program.Command{Line: fmt.Sprintf(`"%s" -S %s`, interpreter, file), Dir: courseDir}
}

func brokenPromises(t *testing.T, launcher program.Launcher, s *Stage) []Result {
	results, err := newGrader(t).Grade(program.Allow(t.Context(), launcher), s)
	require.NoError(t, err)
	require.Len(t, results, len(s.Promises))
	return slices.DeleteFunc(results, func(r Result) bool { return !r.Broken() })
}

func readPage(t *testing.T, name string) string {
	text, err := os.ReadFile(courseDir + name)
	require.NoError(t, err)
	return string(text)
}

func TestEachSolutionPassesItsStage(t *testing.T) {
	for _, s := range Stages() {
		assert.Empty(t, brokenPromises(t, solution(t, s.Number), s), s.Name)
	}
}

func TestRetriesCannotReplaceRefutation(t *testing.T) {
	broken := brokenPromises(t, design{lesson: 4, misses: 8}, Stages()[4])
	require.NotEmpty(t, broken)
	assert.Equal(t, 2, broken[0].Seed)
	assert.Regexp(t, `[01] says that [01] is faulty, but [01] is running`, broken[0].Evidence().Sentence)
}

func TestOurSWIMKeepsEveryPromiseThatItCanBeAsked(t *testing.T) {
	for _, s := range Stages() {
		results, err := newGrader(t).GradeOurs(t.Context(), s)
		require.NoError(t, err)
		for _, r := range results {
			needsProgram := slices.Contains([]string{"growth", "bytes", "all_bytes", "unmeasured_estimates"}, r.Measure)
			assert.Equal(t, needsProgram, r.Broken(), "%s: %s: %v", s.Name, r.Statement(), r.Value)
		}
	}
}

func TestLessonsLinkToSolutionsAndHintsAreDistinct(t *testing.T) {
	_, plumbing, found := strings.Cut(readPage(t, "starters/member.py"), "# The code below talks")
	require.True(t, found)
	hints := map[string]bool{"": true}
	for _, s := range Stages() {
		lesson, solution := readPage(t, s.Lesson()), "solutions/"+s.Name+".py"
		assert.True(t, strings.HasSuffix(lesson, solution+").\n"), "%s links to its solution last", s.Name)
		assert.True(t, strings.HasSuffix(readPage(t, solution), plumbing), "%s ends as the starter does", solution)
		for _, p := range s.Promises {
			assert.False(t, hints[p.Hint], "%s: %s has no hint of its own", s.Name, p.Statement())
			hints[p.Hint] = true
		}
	}
}

// Each solution passes the earlier stages too, and fails the next one as that lesson shows.
func TestMatrixOfSolutions(t *testing.T) {
	onlyForPlatforms(t)
	for solved := range len(Stages()) + 1 {
		t.Run(fmt.Sprint(solved), func(t *testing.T) {
			command := solution(t, solved)
			for _, s := range Stages()[:max(0, solved-1)] {
				assert.Empty(t, brokenPromises(t, command, s), s.Name)
			}
			if solved == len(Stages()) {
				return
			}
			next := Stages()[solved]
			if next.Name == "8-joining" { // the lesson predicts a crash instead of quoting a failed check
				_, err := newGrader(t).Grade(program.Allow(t.Context(), command), next)
				assert.ErrorContains(t, err, "KeyError")
				return
			}
			broken := brokenPromises(t, command, next)
			require.NotEmpty(t, broken)
			r, quoted := broken[0], strings.Split(readPage(t, next.Lesson()), "```")[1]
			printed := fmt.Sprintf("FAIL %s %s Seen: %s. ", r.Statement(), r.Format(r.Value), r.Evidence().Sentence)
			assert.Contains(t, printed, strings.Join(strings.Fields(quoted), " ")+" ")
		})
	}
}
