package paper

import (
	"context"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/lab/judge"
	"github.com/swimlab/swimlab/internal/lab/labtest"
	"github.com/swimlab/swimlab/internal/lab/lockfile"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/lab/toy"
	"github.com/swimlab/swimlab/internal/lab/why"
	"github.com/swimlab/swimlab/internal/publish/figures"
)

const tape = "experiments/dice/recorded/wait.table.jsonl"

// sideLab is a lab over the definition in both worlds, and its plan.
func sideLab(t *testing.T, root string, w toy.Taped, change func(*labtest.Options)) (*labtest.Fixture, *run.Plan) {
	t.Helper()
	l, p, err := trySideLab(t, root, w, change)
	require.NoError(t, err)
	return l, p
}

func trySideLab(t *testing.T, root string, w toy.Taped, change func(*labtest.Options)) (*labtest.Fixture, *run.Plan, error) {
	t.Helper()
	l := labtest.New(t, root, func(c *labtest.Options) {
		c.Worlds = append(c.Worlds, w)
		if change != nil {
			change(c)
		}
	})
	definitions, err := l.Discover()
	require.NoError(t, err)
	p, err := l.Plan(definitions[0])
	return l, p, err
}

func recording(c *labtest.Options) { c.Rerecord = true }

// recordedRepository is a repository whose recording has been made.
func recordedRepository(t *testing.T) (root string, w toy.Taped) {
	t.Helper()
	root, w = toy.Repository(t, map[string]string{"dice/wait.yaml": toy.SideBySide}), toy.NewTaped()
	l, p := sideLab(t, root, w, recording)
	require.NoError(t, l.Runner.Record(context.Background(), []*run.Plan{p}, false, &toy.Progress{}))
	require.NoError(t, l.Runner.EndRecording([]*run.Plan{p}))
	return root, w
}

func TestUnaskedNothingRunsThatCannotBeRepeated(t *testing.T) {
	w := toy.NewTaped()
	l, p := sideLab(t, toy.Repository(t, map[string]string{"dice/wait.yaml": toy.SideBySide}), w, nil)
	watch := l.RunAll(t, p)
	assert.Equal(t, 6*40, watch.Total, "the other world's trials")
	assert.Zero(t, w.Trials.Load())
	outcomes, err := run.Each([]*run.Plan{p}, figures.Evaluator(l.Project))
	require.NoError(t, err)
	c := outcomes[0].Claims[0]
	assert.Equal(t, judge.NotRunVerdict, c.Verdict)
	assert.Contains(t, c.Reason, "is not recorded in world table; `repro run dice/wait --rerecord` measures it")
	size, err := l.Runner.SizeOf(p)
	require.NoError(t, err)
	assert.Zero(t, size.Pending)
}

func TestEveryCloneDrawsTheSameFromARecording(t *testing.T) {
	root, w := recordedRepository(t)
	recorded := w.Trials.Load()
	assert.EqualValues(t, 6*40, recorded, "the repeatable world's trials are not recorded")
	tapeBytes, err := os.ReadFile(filepath.Join(root, tape))
	require.NoError(t, err)

	draw := func(root string, workers int) (csv string, o *figures.Outcome) {
		l, p := sideLab(t, root, w, func(c *labtest.Options) { c.Workers = workers })
		l.RunAll(t, p)
		outcomes, err := run.Each([]*run.Plan{p}, figures.Evaluator(l.Project))
		require.NoError(t, err)
		files, err := renderArtifacts(outcomes[0])
		require.NoError(t, err)
		for _, f := range files {
			csv += f.path + string(f.data)
		}
		return csv, outcomes[0]
	}
	here, o := draw(root, 1)
	clone := toy.Repository(t, map[string]string{"dice/wait.yaml": toy.SideBySide, "dice/recorded/wait.table.jsonl": string(tapeBytes)})
	there, _ := draw(clone, 4)
	assert.Equal(t, here, there)
	assert.Equal(t, recorded, w.Trials.Load(), "drawing ran nothing")
	assert.Equal(t, judge.Reproduced, o.Claims[0].Verdict, "%s", o.Claims[0].Reason)
	assert.Contains(t, here, "table: recorded on 20", "the captions say so")
	assert.Contains(t, here, "with dice on a table, on ")
}

// The lock follows the recording: a new one is a change, the same one is none.
func TestTheLockNamesWhatWasRecorded(t *testing.T) {
	root, w := recordedRepository(t)
	entry := func() (lockfile.Experiment, string) {
		l, p := sideLab(t, root, w, nil)
		l.RunAll(t, p)
		outcomes, err := run.Each([]*run.Plan{p}, figures.Evaluator(l.Project))
		require.NoError(t, err)
		lock := &lockfile.Lock{Format: 1}
		update(lock, outcomes[0], nil)
		why, err := why.Explain(l.Project, p, lock)
		require.NoError(t, err)
		return lock.Experiments[0], why.Cells[6].Reason
	}
	first, reason := entry()
	assert.Contains(t, reason, "recorded on 20")
	again, _ := entry()
	assert.Equal(t, first, again)
	assert.True(t, first.Groups[0].Recorded)
	l, p := sideLab(t, root, w, recording)
	require.NoError(t, l.Runner.Record(context.Background(), []*run.Plan{p}, false, &toy.Progress{}))
	other, _ := entry()
	assert.Equal(t, first.Groups[0].Parameters, other.Groups[0].Parameters)
	assert.NotEqual(t, first.Groups[0].Results, other.Groups[0].Results)
}
