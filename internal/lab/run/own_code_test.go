package run

import (
	"context"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/toy"
	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/added"
)

// addMeasure makes the measure sixes a program's own, whose source has a fingerprint.
func addMeasure(t *testing.T, code string) (remove func()) {
	t.Helper()
	listen := func(*struct{}, added.Trial) func() []float64 { return nil }
	remove, err := added.Register([]added.Addition{added.Measure("sixes", "1", "Sixes.", struct{}{}, listen, listen)}, code, nil)
	require.NoError(t, err)
	return remove
}

func TestARecordingIsOfOneVersionOfAProgramsCode(t *testing.T) {
	remove := addMeasure(t, "first")
	root, w := recordedRepository(t)
	l, p := sideLab(t, root, w, nil)
	assert.Equal(t, 240, p.DeclaredOrigins().Recorded)
	assert.Empty(t, p.UnknownCode())
	results, err := l.Load(p)
	require.NoError(t, err)
	assert.NoError(t, results.Need([]int{6, 11}))
	remove()

	inWorld := func(c *options) { c.World = "table" }
	for _, code := range []string{"second", "third"} {
		remove = addMeasure(t, code)
		_, _, err = trySideLab(t, root, w, nil)
		assert.ErrorContains(t, err, "your program's code has changed since world=table sides=2 variant=fair was recorded")
		assert.ErrorContains(t, err, "`repro run dice/wait --rerecord`")
		l, p = sideLab(t, root, w, inWorld)
		assert.Equal(t, toy.Progress{Total: 240}, *runAll(t, l, p), "nothing comes from the recording or from the cache")
		assert.Equal(t, 240, runAll(t, l, p).Cached)
		remove()
	}
}

func TestARecordingIsOfOneVersionOfACustomWorld(t *testing.T) {
	addWorld := func(code string) (remove func()) {
		world := added.World("table", struct{}{}, "", func(string) trial.World { return toy.NewTaped() })
		remove, err := added.Register([]added.Addition{world}, code, nil)
		require.NoError(t, err)
		return remove
	}
	remove := addWorld("first")
	root, w := recordedRepository(t)
	_, p := sideLab(t, root, w, nil)
	assert.Equal(t, 240, p.DeclaredOrigins().Recorded)
	remove()

	defer addWorld("second")()
	_, _, err := trySideLab(t, root, w, nil)
	assert.ErrorContains(t, err, "your program's code has changed since world=table sides=2 variant=fair was recorded")
}

func TestStoredResultsAreOfOneVersionOfAProgramsCode(t *testing.T) {
	remove := addMeasure(t, "first")
	root, _ := withReference(t, "1 trial")
	_, p := planOn(t, root, "wait.yaml", nil)
	assert.Equal(t, Origins{Recomputed: 1, Read: 239}, p.DeclaredOrigins())
	assert.Empty(t, p.UnknownCode())
	remove()

	defer addMeasure(t, "second")()
	_, p = planOn(t, root, "wait.yaml", nil)
	assert.Equal(t, Origins{Computed: 240}, p.DeclaredOrigins())
}

func TestAnEditToTheCodeThatAProgramCallsRunsItsTrialsAgainAndKeepsItsRecording(t *testing.T) {
	defer addMeasure(t, "first")()
	root, w := recordedRepository(t)
	calling := func(code string) toy.Progress {
		l, p := sideLab(t, root, w, func(c *options) { c.CalledCode = code })
		assert.Equal(t, 240, p.DeclaredOrigins().Recorded)
		return *runAll(t, l, p)
	}
	assert.Equal(t, toy.Progress{Total: 240}, calling("one"))
	assert.Equal(t, 240, calling("one").Cached)
	assert.Equal(t, toy.Progress{Total: 240}, calling("another"))
}

func TestFilesThatNameNoCodeAreReadWithANote(t *testing.T) {
	recorded, w := recordedRepository(t)
	stored, _ := withReference(t, "1 trial")
	text, err := os.ReadFile(filepath.Join(recorded, tape))
	require.NoError(t, err)
	assert.NotContains(t, string(text), `"code"`)

	defer addMeasure(t, "first")()
	_, p := sideLab(t, recorded, w, nil)
	assert.Equal(t, 240, p.DeclaredOrigins().Recorded)
	require.Len(t, p.UnknownCode(), 1)
	assert.Contains(t, p.UnknownCode()[0], "`repro run dice/wait --rerecord`")
	_, p = planOn(t, stored, "wait.yaml", nil)
	assert.Equal(t, 239, p.DeclaredOrigins().Read)
	require.Len(t, p.UnknownCode(), 1)
	assert.Contains(t, p.UnknownCode()[0], "`repro reference dice/wait`")
}

func TestAWorkspaceComputesOnlyItsNewLine(t *testing.T) {
	swimlab, _ := withReference(t, "5 trials")
	const mine = `extends: dice/wait@1
profiles: {smoke: {set: null}}
sweep:
  variant:
    - {name: mine, extends: fair, set: {system.players: 2}}
`
	root := toy.Repository(t, map[string]string{"mine/x.yaml": mine})
	d, err := define.Read(root, "experiments/mine/x.yaml", swimlab)
	require.NoError(t, err)
	for profile, want := range map[define.Profile]Origins{
		define.Standard: {Computed: 3 * 40, Recomputed: 5, Read: 6*40 - 5},
		define.Smoke:    {Computed: 2 * 2, Recomputed: 5, Read: 4*2 - 5},
	} {
		l := newLab(t, root, func(c *options) { c.Swimlab, c.Profile, c.Results = swimlab, profile, t.TempDir() })
		p, err := l.Plan(d)
		require.NoError(t, err)
		assert.Equal(t, want, p.DeclaredOrigins(), profile)
		watch := &toy.Progress{}
		require.NoError(t, l.Run(context.Background(), []*Plan{p}, watch))
		assert.Equal(t, want.Computed+want.Recomputed, watch.Total)
		results, err := l.Load(p)
		require.NoError(t, err)
		assert.NoError(t, results.Need(p.All()))
	}
}

func TestFilesWithTheFormerFingerprintAreReadWithANote(t *testing.T) {
	remove := addMeasure(t, "first")
	recorded, w := recordedRepository(t)
	stored, _ := withReference(t, "1 trial")
	remove()

	defer addMeasure(t, "first-exactly")()
	_, p := sideLab(t, recorded, w, nil)
	assert.Equal(t, 240, p.DeclaredOrigins().Recorded)
	assert.Len(t, p.UnknownCode(), 1)
	_, p = planOn(t, stored, "wait.yaml", nil)
	assert.Equal(t, 239, p.DeclaredOrigins().Read)
	assert.Len(t, p.UnknownCode(), 1)
}

func TestAProgramsOwnNameReadsNoneOfSwimlabsTrials(t *testing.T) {
	recorded, w := recordedRepository(t)
	stored, _ := withReference(t, "1 trial")
	listen := func(*struct{}, added.Trial) func() []float64 { return nil }
	own := added.Measure("sixes", "1", "Sixes.", struct{}{}, listen, listen)
	remove, err := added.Register([]added.Addition{own}, "first", map[added.Kind][]string{added.AMeasure: {"sixes"}})
	require.NoError(t, err)
	defer remove()
	_, p := sideLab(t, recorded, w, nil)
	assert.Zero(t, p.DeclaredOrigins().Recorded)
	_, p = planOn(t, stored, "wait.yaml", nil)
	assert.Equal(t, Origins{Computed: 240}, p.DeclaredOrigins())
}
