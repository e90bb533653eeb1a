package run

import (
	"bytes"
	"compress/gzip"
	"context"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/toy"
	"github.com/swimlab/swimlab/internal/trial"
)

const diceReference = "experiments/dice/reference/wait.jsonl.gz"

// planOn plans a definition of the repository on a machine with an empty cache.
func planOn(t *testing.T, root, file string, change func(*options)) (finder, *Plan) {
	t.Helper()
	l := newLab(t, root, func(c *options) {
		c.Results = t.TempDir()
		if change != nil {
			change(c)
		}
	})
	d, err := define.Read(root, "experiments/dice/"+file)
	require.NoError(t, err)
	p, err := l.Plan(d)
	require.NoError(t, err)
	return l, p
}

// withReference is a repository whose dice experiment, 6 cells of 40 trials, has its reference.
func withReference(t *testing.T, recompute string) (root string, all *Results) {
	t.Helper()
	root = toy.Repository(t, map[string]string{"dice/wait.yaml": toy.Definition + "recompute: " + recompute + "\n"})
	l, p := planOn(t, root, "wait.yaml", func(c *options) { c.NoReference = true })
	runAll(t, l, p)
	written, err := l.WriteReference("0123abcd", p)
	require.NoError(t, err)
	require.Equal(t, diceReference, written.Path)
	again, err := l.WriteReference("another commit", p)
	require.NoError(t, err)
	require.True(t, again.Unchanged)
	all, err = l.Load(p)
	require.NoError(t, err)
	return root, all
}

func TestAReferenceIsRecomputedInPartAndDrawnFromWhole(t *testing.T) {
	for recompute, computed := range map[string]int{"1 repetition": 6, "2 repetitions": 12, "25 trials": 25, "1000 trials": 240} {
		root, all := withReference(t, recompute)
		l, p := planOn(t, root, "wait.yaml", func(c *options) { c.Sources.Versions["example.org/die"] = "v2.0.0" })
		require.NotEqual(t, all.Plan.Cells[0].Key, p.Cells[0].Key, "the code has changed")
		unchecked, err := l.Load(p)
		require.NoError(t, err)
		assert.ErrorContains(t, unchecked.Need([]int{0}), "have not been checked on this machine")
		unconfirmed, err := l.LoadUnconfirmed(p)
		require.NoError(t, err)
		assert.Equal(t, all.Digest(p.All()), unconfirmed.Digest(p.All()), "the report can show them meanwhile")

		assert.Equal(t, computed, runAll(t, l, p).Total, recompute)
		assert.Equal(t, Origins{Recomputed: computed, Read: 240 - computed}, p.Origins(), recompute)
		read, err := l.Load(p)
		require.NoError(t, err)
		assert.Equal(t, all.Trials, read.Trials, recompute)
	}
}

func TestTrialsAreFoundByParametersAndSeed(t *testing.T) {
	root, _ := withReference(t, "1 repetition")
	more := strings.NewReplacer("dice/wait", "dice/more", "sides: [2, 4, 6]", "sides: [2, 6, 8]", "standard: 40", "standard: 50").Replace(toy.Definition)
	require.NoError(t, os.WriteFile(filepath.Join(root, "experiments/dice/more.yaml"), []byte(more+"recompute: 3 trials\n"), 0o644))
	l, p := planOn(t, root, "more.yaml", nil)
	assert.Equal(t, Origins{Computed: 4*10 + 2*50, Recomputed: 3, Read: 4*40 - 3}, p.Origins())
	assert.Equal(t, 143, runAll(t, l, p).Total)

	for name, change := range map[string]func(*options){
		"--no-reference": func(c *options) { c.NoReference = true },
		"--set":          func(c *options) { c.Overrides = []define.Override{{Key: "run.throws", Value: "3"}} },
		"full":           func(c *options) { c.Profile = define.Full },
	} {
		_, p := planOn(t, root, "wait.yaml", change)
		assert.Equal(t, Origins{Computed: 6 * p.Trials}, p.Origins(), name)
	}
}

// changedWorld is the world of dice after a change of its code.
type changedWorld struct {
	toy.World
	change func(*trial.Observations)
}

func (w changedWorld) Run(ctx context.Context, spec trial.Spec) (trial.Observations, error) {
	seen, err := w.World.Run(ctx, spec)
	w.change(&seen)
	return seen, err
}

func TestAChangedProtocolMakesTheReferenceStale(t *testing.T) {
	root, _ := withReference(t, "2 trials")
	l, p := planOn(t, root, "wait.yaml", func(c *options) {
		c.Worlds = []trial.World{changedWorld{change: func(seen *trial.Observations) { seen.Samples["wait"][0]++ }}}
	})
	for range 3 { // the trials are in the cache by the third time
		var stale *StaleError
		err := l.Run(context.Background(), []*Plan{p}, &toy.Progress{})
		require.ErrorAs(t, err, &stale)
		assert.ErrorContains(t, err, "than at commit 0123abcd.\n  The metric wait was ")
		assert.ErrorContains(t, err, "without changing paper/, run `repro run dice/wait --no-reference`")
		assert.ErrorContains(t, err, "If the change is intended, run `repro reference dice/wait`")
	}
	results, err := l.Load(p)
	require.NoError(t, err)
	assert.ErrorContains(t, results.Need([]int{0}), "is stale")
	contradicted, err := l.LoadUnconfirmed(p)
	require.NoError(t, err)
	assert.Nil(t, contradicted, "not even the report shows stale results")

	// A run stops at its first mismatch, so any of the other trials may be missing.
	l, p = planOn(t, root, "wait.yaml", nil)
	require.NoError(t, l.Store.Append(t.Context(), p.Cells[len(p.Cells)-1], 40, trial.Observations{Samples: map[string][]float64{"wait": {-1}}}))
	assert.ErrorContains(t, l.checkReferences(p), "is stale")

	l, p = planOn(t, root, "wait.yaml", func(c *options) {
		c.Worlds = []trial.World{changedWorld{change: func(seen *trial.Observations) { seen.Events = 7 }}}
	})
	assert.Equal(t, p.Origins().Recomputed, runAll(t, l, p).Total, "less work for the same results is no change")
}

func TestAnEditedReferenceIsRefused(t *testing.T) {
	for name, edit := range map[string]func(lines []string){
		"a value":              func(lines []string) { lines[20] = strings.Replace(lines[20], `"wait":[`, `"wait":[9`, 1) },
		"another cell's lines": func(lines []string) { copy(lines[4:43], lines[45:84]) },
	} {
		root, _ := withReference(t, "1 repetition")
		file := filepath.Join(root, diceReference)
		packed, err := os.ReadFile(file)
		require.NoError(t, err)
		r, err := gzip.NewReader(bytes.NewReader(packed))
		require.NoError(t, err)
		text, err := io.ReadAll(r)
		require.NoError(t, err)
		lines := strings.Split(string(text), "\n")
		edit(lines)
		var edited bytes.Buffer
		w := gzip.NewWriter(&edited)
		_, err = io.WriteString(w, strings.Join(lines, "\n"))
		require.NoError(t, err)
		require.NoError(t, w.Close())
		require.NoError(t, os.WriteFile(file, edited.Bytes(), 0o644))

		l, p := planOn(t, root, "wait.yaml", nil)
		assert.ErrorContains(t, l.Run(context.Background(), []*Plan{p}, &toy.Progress{}), diceReference+": edited or damaged", name)
	}
}

func TestAnotherCellsLinesInTheCacheRunAgain(t *testing.T) {
	l, p := diceLab(t, nil)
	runAll(t, l, p)
	own, other := l.Store.path(p.Cells[0].Key), l.Store.path(p.Cells[1].Key)
	right, err := os.ReadFile(own)
	require.NoError(t, err)
	wrong, err := os.ReadFile(other)
	require.NoError(t, err)
	header, _, _ := bytes.Cut(right, []byte("\n"))
	_, lines, _ := bytes.Cut(wrong, []byte("\n"))
	require.NoError(t, os.WriteFile(own, []byte(string(header)+"\n"+string(lines)), 0o644))

	assert.Equal(t, 200, runAll(t, l, p).Cached)
	mended, err := os.ReadFile(own)
	require.NoError(t, err)
	assert.Equal(t, right, mended)
}
