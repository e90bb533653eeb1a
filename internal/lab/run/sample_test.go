package run

import (
	"errors"
	"sync"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/lab/toy"
	"github.com/swimlab/swimlab/internal/trial"
)

func TestEachChangeOfTheCodeRecomputesOtherTrials(t *testing.T) {
	for _, recompute := range []string{"1 repetition", "6 trials"} {
		root, _ := withReference(t, recompute)
		sample := func(version string) (chosen []map[int]bool) {
			_, p := planOn(t, root, "wait.yaml", func(c *options) { c.Sources.Versions["example.org/die"] = version })
			assert.Equal(t, 6, p.DeclaredOrigins().Recomputed)
			for _, c := range p.Cells {
				chosen = append(chosen, c.reference.again)
			}
			return chosen
		}
		assert.Equal(t, sample("v2"), sample("v2"))
		assert.NotEqual(t, sample("v2"), sample("v3"))
	}
}

func TestACheckVouchesForNoOtherFileOfThatName(t *testing.T) {
	root, _ := withReference(t, "1 trial")
	l, p := planOn(t, root, "wait.yaml", nil)
	require.NoError(t, l.NoteComputed(t.Context(), p, p.References()[0].SHA256, Tree{}))
	assert.False(t, l.ReadsUnchecked(p))
	require.NoError(t, l.NoteComputed(t.Context(), p, "0123456789abcdef", Tree{}))
	assert.True(t, l.ReadsUnchecked(p))
}

func TestTheSampleChangesNoResultOfAFileWithoutOmittedCrashes(t *testing.T) {
	root, stored := withReference(t, "6 trials")
	l, p := planOn(t, root, "wait.yaml", func(c *options) {
		c.Worlds = []trial.World{changedWorld{change: func(seen *trial.Observations) { seen.Omit("wait", 1) }}}
	})
	runAll(t, l, p)
	read, err := l.Load(p)
	require.NoError(t, err)
	assert.Equal(t, stored.Digest(p.All()), read.Digest(p.All()))
}

func TestWatchesChangeNoDigestAndOutdateOnlyAFileThatLacksAMissingEvent(t *testing.T) {
	watching := func(waits trial.Waits, isFresh bool) func(*options) {
		return func(c *options) {
			add := func(seen *trial.Observations) { seen.AddWaits("wait", waits) }
			c.Worlds, c.NoReference = []trial.World{changedWorld{change: add}}, isFresh
		}
	}
	root, stored := withReference(t, "6 trials")
	load := func(waits trial.Waits, isFresh bool) (finder, *Results) {
		l, p := planOn(t, root, "wait.yaml", watching(waits, isFresh))
		runAll(t, l, p)
		r, err := l.Load(p)
		require.NoError(t, err)
		assert.Equal(t, stored.Digest(p.All()), r.Digest(p.All()))
		return l, r
	}
	_, old := load(trial.Waits{Room: []int{9}}, false)
	assert.Equal(t, stored.Trials, old.Trials, "an old file's trials gain no watch, even if they are rerun")

	missing := trial.Waits{Missing: []float64{3}}
	l, p := planOn(t, root, "wait.yaml", watching(missing, false))
	assert.ErrorContains(t, l.Run(t.Context(), []*Plan{p}, &toy.Progress{}), "wait has 1 missing event, but the stored trial counts 0")

	l, fresh := load(missing, true)
	_, err := l.WriteReference("4567abcd", fresh.Plan)
	require.NoError(t, err)
	_, regenerated := load(missing, false)
	assert.Equal(t, missing, regenerated.Trials[0][0].Waits["wait"])
}

func TestOtherCodeRerunsTheStoredTrialThatWaitedLongest(t *testing.T) {
	calls := 0
	var mu sync.Mutex
	lateOnce := changedWorld{change: func(seen *trial.Observations) {
		mu.Lock()
		defer mu.Unlock()
		if calls++; calls == 7 {
			seen.AddWaits("wait", trial.Waits{Missing: []float64{50}})
		} else {
			seen.AddWaits("wait", trial.Waits{})
		}
	}}
	root, _ := withReference(t, "1 trial")
	l, p := planOn(t, root, "wait.yaml", func(c *options) { c.Worlds, c.NoReference = []trial.World{lateOnce}, true })
	runAll(t, l, p)
	_, err := l.WriteReference("4567abcd", p)
	require.NoError(t, err)

	l, p = planOn(t, root, "wait.yaml", func(c *options) {
		c.Worlds, c.Swimlab, c.Sources.Versions["example.org/die"] = []trial.World{lateOnce}, t.TempDir(), "v2"
	})
	assert.Equal(t, 1, p.DeclaredOrigins().Recomputed)
	_, isStale := errors.AsType[*StaleError](l.Run(t.Context(), []*Plan{p}, &toy.Progress{}))
	assert.True(t, isStale)
}

func TestOnlyACleanTreeCallsAFileLongAndAFullCheckUndoesIt(t *testing.T) {
	root, _ := withReference(t, "1 trial")
	l, p := planOn(t, root, "wait.yaml", nil)
	kindAfter := func(long bool, tree Tree) string {
		check, err := l.PlanRecheck(p, long)
		require.NoError(t, err)
		require.NoError(t, l.NoteRecheck(t.Context(), check, tree))
		return l.LastComputation(check.File).Kind
	}
	assert.Equal(t, kindStored, kindAfter(false, Tree{}))
	assert.Equal(t, kindStored, kindAfter(true, Tree{Edited: "a.go"}))
	assert.Equal(t, kindLong, kindAfter(true, Tree{}))
	assert.Equal(t, kindStored, kindAfter(false, Tree{}))
}

func TestTheCheckOfALongGridFailsIfItsTrialsAreOfOtherParameters(t *testing.T) {
	root, _ := withReference(t, "1 trial")
	l, p := planOn(t, root, "wait.yaml", nil)
	p.Cells = p.Cells[1:]
	check, err := l.PlanRecheck(p, true)
	require.NoError(t, err)
	assert.ErrorContains(t, l.NoteRecheck(t.Context(), check, Tree{}), "40 of its trials used different parameters")
}

func TestACheckNamesTheFirstCommitOfResultsThatHadNone(t *testing.T) {
	root, _ := withReference(t, "1 trial")
	l, p := planOn(t, root, "wait.yaml", nil)
	file := p.References()[0]
	for _, commit := range []string{"", "0123abcd", "4567abcd", ""} {
		require.NoError(t, l.NoteComputed(t.Context(), p, file.SHA256, Tree{Commit: ShortenCommit(commit)}))
	}
	assert.Equal(t, "0123abcd", l.LastComputation(file).Commit)
}

func TestUncheckedSampleCoversEveryScenario(t *testing.T) {
	root, _ := withReference(t, "1 trial")
	for _, version := range []string{"v2", "v3", "v4", "v5"} {
		code := func(c *options) { c.Sources.Versions["example.org/die"] = version }
		l, p := planOn(t, root, "wait.yaml", code)
		sampled := map[string]bool{}
		for _, c := range p.Cells {
			if len(c.reference.again) > 0 {
				sampled[c.Levels[0].Name], sampled[c.Levels[1].Name] = true, true
			}
		}
		assert.Len(t, sampled, 5, "three dice and two variants")
		assert.Equal(t, Origins{Recomputed: 3, Read: 237}, p.Origins())
		assert.Equal(t, Origins{Recomputed: 1, Read: 239}, p.DeclaredOrigins())

		require.NoError(t, l.NoteComputed(t.Context(), p, p.References()[0].SHA256, Tree{}))
		_, p = planOn(t, root, "wait.yaml", code)
		assert.Equal(t, 1, p.Origins().Recomputed, "after a full check")
	}
}

func TestSampledCheckOnlyCoversTheCodeThatPassedIt(t *testing.T) {
	root, _ := withReference(t, "1 trial")
	l, p := planOn(t, root, "wait.yaml", nil)
	check, err := l.PlanRecheck(p, true)
	require.NoError(t, err)
	computedAt := l.LastComputation(check.File).Commit
	require.NoError(t, l.NoteRecheck(t.Context(), check, Tree{Commit: "4567abcd"}))
	assert.False(t, l.ReadsUnchecked(p))
	assert.Equal(t, computedAt, l.LastComputation(check.File).Commit)

	l, p = planOn(t, root, "wait.yaml", func(c *options) { c.Sources.Versions["example.org/die"] = "changed" })
	assert.True(t, l.ReadsUnchecked(p))
}
