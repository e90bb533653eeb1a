package paper

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/labtest"
	"github.com/swimlab/swimlab/internal/lab/lockfile"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/lab/toy"
	"github.com/swimlab/swimlab/internal/publish/figures"
)

func TestDiffShowsWhatMoved(t *testing.T) {
	l, p, _ := published(t)
	before, err := LockAt(l.Root, l.Root)
	require.NoError(t, err)

	// The same experiment, where a fair die has become a loaded one.
	path := filepath.Join(l.Root, "experiments/dice/wait.yaml")
	loaded := strings.Replace(toy.Definition, "{system.loaded: false}", "{system.loaded: true}", 1)
	require.NoError(t, os.WriteFile(path, []byte(loaded), 0o644))
	definitions, err := l.Discover()
	require.NoError(t, err)
	q, err := l.Plan(definitions[0])
	require.NoError(t, err)
	l.RunAll(t, q)
	outcomes, err := run.Each([]*run.Plan{q}, figures.Evaluator(l.Project))
	require.NoError(t, err)
	require.NoError(t, write(l, definitions, outcomes))
	after, err := LockAt(l.Root, filepath.Join(l.Root, lockfile.Path))
	require.NoError(t, err)

	changes := map[string]Change{}
	for _, c := range Diff(l.Project, before, after, definitions) {
		changes[c.ID] = c
	}
	six := changes["dice/wait.mean_of_six"]
	assert.True(t, six.Moved)
	assert.Less(t, *six.Ratio, 0.3)
	assert.Less(t, *six.P, 1e-6, "forty seeds against forty seeds")
	assert.Equal(t, "reproduced before, not reproduced now", six.Note)
	assert.False(t, changes["dice/wait.loaded_never_waits"].Moved)
	assert.True(t, changes["dice/wait.longest"].Moved)

	for _, c := range Diff(l.Project, before, before, []*define.Definition{p.Definition}) {
		assert.False(t, c.Moved, c.ID)
	}
	assert.Equal(t, []Change{{ID: "dice/wait", Note: "new experiment"}}, Diff(l.Project, &lockfile.Lock{}, before, nil))
	assert.Equal(t, []Change{{ID: "dice/wait", Note: "experiment is gone"}}, Diff(l.Project, before, &lockfile.Lock{}, nil))
}

func TestDiffListsNumbersThatOnlyOneSideHas(t *testing.T) {
	l, _ := labtest.Dice(t, nil)
	lockOf := func(claim, value string) *lockfile.Lock {
		return &lockfile.Lock{Experiments: []lockfile.Experiment{{
			ID: "a/b", Claims: []lockfile.Outcome{{ID: claim, Measured: true}}, Values: []lockfile.Outcome{{ID: value, Measured: true}},
		}}}
	}
	has := Side{Measured: true}
	assert.Equal(t, []Change{
		{ID: "a/b.kept", A: has, B: has}, {ID: "a/b.new", B: has, Note: "only in B"}, {ID: "a/b.lost", A: has, Note: "only in A"},
	}, Diff(l.Project, lockOf("kept", "lost"), lockOf("kept", "new"), nil))
	assert.Equal(t, []Change{{ID: "a/b.y", A: has, B: has}, {ID: "a/b.x", A: has, B: has}}, Diff(l.Project, lockOf("x", "y"), lockOf("y", "x"), nil),
		"a value that became a claim is the same number")
}

func TestMovedMeansBeyondBothIntervals(t *testing.T) {
	side := func(measured, low, high any) Side { return Side{Measured: measured, Low: low, High: high} }
	assert.False(t, moved(side(1.0, 0.5, 1.5), side(1.4, 1.3, 1.9)), "the intervals meet")
	assert.True(t, moved(side(1.0, 0.5, 1.5), side(2.0, 1.6, 2.4)))
	assert.True(t, moved(side(1.0, nil, nil), side(1.1, nil, nil)), "without intervals every difference counts")
	assert.False(t, moved(side(true, nil, nil), side(true, nil, nil)))
	assert.True(t, moved(side(true, nil, nil), side(false, nil, nil)))
	assert.True(t, moved(side([]float64{1, 2}, []float64{0, 1}, []float64{2, 3}), side([]float64{1, 9}, []float64{0, 8}, []float64{2, 10})), "one of a list")
	assert.True(t, moved(side([]float64{1, 2}, nil, nil), side(1.0, nil, nil)))
}

func TestALockIsFoundByRevisionFolderOrFile(t *testing.T) {
	l, _, _ := published(t)
	for _, name := range []string{"no-such-revision", "-n", t.TempDir()} {
		_, err := LockAt(l.Root, name)
		require.Error(t, err, name)
		assert.NotContains(t, err.Error(), "\n")
	}
}

func TestRevisionHasTheLockfileOfAWorkspaceInASubdirectory(t *testing.T) {
	if _, err := exec.LookPath("git"); err != nil {
		t.Skip("needs git")
	}
	l, _, _ := published(t)
	study := filepath.Join(l.Root, "study")
	require.NoError(t, os.CopyFS(filepath.Join(study, "paper"), os.DirFS(filepath.Join(l.Root, "paper"))))
	want, err := LockAt(study, study)
	require.NoError(t, err)
	require.NoError(t, os.WriteFile(filepath.Join(l.Root, lockfile.Path), []byte("another workspace's"), 0o644))
	for _, command := range []string{"init -q", "add paper study", "-c user.name=a -c user.email=a@example.org -c commit.gpgsign=false commit -qm results"} {
		out, err := exec.Command("git", append([]string{"-C", l.Root}, strings.Fields(command)...)...).CombinedOutput()
		require.NoError(t, err, string(out))
	}
	got, err := LockAt(study, "HEAD")
	require.NoError(t, err)
	assert.Equal(t, want.Experiments, got.Experiments)
}
