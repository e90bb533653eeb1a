package archive

import (
	"io"
	"maps"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/lab"
	"github.com/swimlab/swimlab/internal/lab/lockfile"
	"github.com/swimlab/swimlab/internal/lab/run"
)

func TestIgnoredFilesThatReviewersNeedAreNamedButNotPacked(t *testing.T) {
	const (
		definition, recording, stored = "experiments/a/b.yaml", "experiments/a/recorded/b.loopback.jsonl", "experiments/a/reference/b.jsonl.gz"
		figure, values                = "paper/figures/a-b.pdf", "paper/values.tex"
	)
	lock := &lockfile.Lock{Files: map[string]string{values: "sum"}, Experiments: []lockfile.Experiment{{
		ID: "a/b", Artifacts: []lockfile.Artifact{{Path: figure}, {Path: "paper/figures/a-b-unused.pdf"}},
		Reference: &lockfile.Reference{Files: map[string]string{stored: "sum"}},
	}}}
	for pattern, want := range map[string][]string{
		"*.log":       nil,
		"*.pdf":       {figure},
		"values.*":    {values},
		"experiments": {definition, recording, stored},
		"paper":       {lockfile.Path}, // Without the lockfile, nothing is compared.
	} {
		root := folderMadeBy(t, "echo '"+pattern+"' > .gitignore; add paper/repro.lock paper/reviews.pdf "+
			definition+" "+recording+" "+stored+" "+figure+" "+values)
		l := lab.New(run.Config{Root: root}, nil)
		l.Lock = func() (*lockfile.Lock, error) { return lock, nil }
		w := New(io.Discard, "a")
		require.NoError(t, w.AddFolder(t.Context(), ".", root))
		require.NoError(t, w.noteIgnored(Contents{Lab: l}))
		assert.Equal(t, want, slices.Sorted(maps.Keys(w.left)), pattern)
		for _, name := range want {
			assert.NotContains(t, w.had, name)
		}
	}
}
