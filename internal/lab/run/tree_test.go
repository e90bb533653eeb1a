package run

import (
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/lab/toy"
)

// commitAll makes root a repository with one commit.
func commitAll(t *testing.T, root string) {
	t.Helper()
	if _, err := exec.LookPath("git"); err != nil {
		t.Skip("needs git")
	}
	for _, args := range [][]string{{"init"}, {"add", "."}, {"-c", "user.name=a", "-c", "user.email=a@example.org", "commit", "-m", "a"}} {
		out, err := exec.Command("git", append([]string{"-C", root}, args...)...).CombinedOutput()
		require.NoError(t, err, "%s", out)
	}
}

func TestAnInterruptedRecordingGoesOnAfterAnotherTrackedFileHasChanged(t *testing.T) {
	root, w := toy.Repository(t, map[string]string{"dice/wait.yaml": toy.SideBySide, "dice/README.md": ""}), toy.NewTaped()
	commitAll(t, root)
	l, p := sideLab(t, root, w, recording)
	w.Failing.Store(100)
	require.ErrorContains(t, l.Record(t.Context(), []*Plan{p}, false, &toy.Progress{}), "the table fell over")

	require.NoError(t, os.WriteFile(filepath.Join(root, "experiments/dice/README.md"), []byte("edited"), 0o644))
	var progress toy.Progress
	require.NoError(t, l.Record(t.Context(), []*Plan{p}, false, &progress))
	assert.Positive(t, progress.Cached)
}

func TestAnUntrackedGoFileWhoseNameGitQuotesMakesATreeUnclean(t *testing.T) {
	root := toy.Repository(t, nil)
	commitAll(t, root)
	require.NoError(t, os.WriteFile(filepath.Join(root, "my layer.go"), nil, 0o644))
	assert.Contains(t, ReadTree(root).Edited, "my layer.go")
}
