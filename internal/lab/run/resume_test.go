package run

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/toy"
)

const trialsPerRecording = 6 * 40

// recorder imitates `repro run --rerecord` in a repository with the experiments a and b.
type recorder struct {
	t       *testing.T
	root    string
	world   toy.Taped
	program string
	chosen  string // --world
}

func newRecorder(t *testing.T) *recorder {
	const extension = "extends: dice/wait@1\n"
	root := toy.Repository(t, map[string]string{"dice/wait.yaml": toy.SideBySide, "dice/a.yaml": extension, "dice/b.yaml": extension})
	return &recorder{t: t, root: root, world: toy.NewTaped()}
}

func (r *recorder) write(name, text string) {
	require.NoError(r.t, os.WriteFile(filepath.Join(r.root, name), []byte(text), 0o644))
}

func (r *recorder) plan(names []string) (l finder, plans []*Plan) {
	l, _ = sideLab(r.t, r.root, r.world, func(c *options) { c.Rerecord, c.Workers, c.Program, c.World = true, 1, r.program, r.chosen })
	for _, name := range names {
		d, err := define.Read(r.root, "experiments/dice/"+name+".yaml")
		require.NoError(r.t, err)
		p, err := l.Plan(d)
		require.NoError(r.t, err)
		plans = append(plans, p)
	}
	return l, plans
}

func (r *recorder) interruptAfter(trials int64, names ...string) {
	l, plans := r.plan(names)
	r.world.Failing.Store(r.world.Trials.Load() + trials + 1)
	require.ErrorContains(r.t, l.Record(r.t.Context(), plans, false, &toy.Progress{}), "the table fell over")
}

func (r *recorder) finish(names ...string) (measured int, notes string) {
	l, plans := r.plan(names)
	before, notes := r.world.Trials.Load(), strings.Join(l.ResumeNotes(plans), "\n")
	require.NoError(r.t, l.Record(r.t.Context(), plans, false, &toy.Progress{}))
	require.NoError(r.t, l.EndRecording(plans))
	return int(r.world.Trials.Load() - before), notes
}

func TestRecordingResumesAfterACommit(t *testing.T) {
	r := newRecorder(t)
	commitAll(t, r.root)
	r.interruptAfter(100, "a")
	r.write("notes.md", "An idea.")
	commitAll(t, r.root)
	measured, notes := r.finish("a")
	assert.Equal(t, trialsPerRecording-100, measured)
	assert.Empty(t, notes)
	left, err := os.ReadDir(filepath.Join(r.root, ".repro", "recording"))
	require.NoError(t, err)
	assert.Empty(t, left)
}

func TestOnlyTheSameCommandKeepsFinishedExperiments(t *testing.T) {
	r := newRecorder(t)
	r.interruptAfter(trialsPerRecording+100, "a", "b")
	measured, notes := r.finish("a", "b")
	assert.Equal(t, trialsPerRecording-100, measured)
	assert.Contains(t, notes, "dice/a: keeping the recording")

	r.interruptAfter(trialsPerRecording+100, "a", "b")
	measured, notes = r.finish("a")
	assert.Equal(t, trialsPerRecording, measured)
	assert.Empty(t, notes)
}

func TestFinishedExperimentIsMeasuredAgainIfItsRecordingIsGone(t *testing.T) {
	r := newRecorder(t)
	r.interruptAfter(trialsPerRecording+100, "a", "b")
	require.NoError(t, os.RemoveAll(filepath.Join(r.root, "experiments/dice/recorded")))
	measured, _ := r.finish("a", "b")
	assert.Equal(t, 2*trialsPerRecording-100, measured)
}

func TestUnusableTrialsAreReportedAndKept(t *testing.T) {
	for why, change := range map[string]func(*recorder){
		"the code of repro":                  func(r *recorder) { r.program = "edited" },
		"they were measured without --world": func(r *recorder) { r.chosen = "table" },
		"the experiment's parameters":        func(r *recorder) { r.write("experiments/dice/a.yaml", "extends: dice/wait@1\nrun: {throws: 5}\n") },
	} {
		r := newRecorder(t)
		r.interruptAfter(100, "a")
		changed := *r
		change(&changed)
		measured, notes := changed.finish("a")
		assert.Equal(t, trialsPerRecording, measured, why)
		assert.Contains(t, notes, "100 trials in "+filepath.Join(r.root, ".repro", "recording", "dice-a-"))
		assert.Contains(t, notes, "because "+why)

		r.write("experiments/dice/a.yaml", "extends: dice/wait@1\n")
		measured, _ = r.finish("a")
		assert.Equal(t, trialsPerRecording-100, measured, why)
	}
}
