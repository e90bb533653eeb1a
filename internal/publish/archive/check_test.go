package archive

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/lab"
	"github.com/swimlab/swimlab/internal/lab/lockfile"
	"github.com/swimlab/swimlab/internal/lab/run"
)

func TestIgnoredFilesThatReviewersNeedAreRejected(t *testing.T) {
	const (
		definition, recording, stored = "experiments/a/b.yaml", "experiments/a/recorded/b.loopback.jsonl", "experiments/a/reference/b.jsonl.gz"
		figure, spare, values         = "paper/figures/a-b.pdf", "paper/figures/a-b-spare.pdf", "paper/values.tex"
		photo, ownPhoto               = "paper/figures/photo.pdf", "paper/part/figures/map.png"
	)
	lock := &lockfile.Lock{Format: lockfile.Format, Files: map[string]string{values: "sum"}, Experiments: []lockfile.Experiment{{
		ID: "a/b", Artifacts: []lockfile.Artifact{{Path: figure, SHA256: "sum"}, {Path: spare, SHA256: "sum"}},
		Reference: &lockfile.Reference{Files: map[string]string{stored: "sum"}},
	}}}
	lockText, err := lock.Text()
	require.NoError(t, err)
	const workspace = `add repro.yaml data.txt paper/repro.lock paper/reviews.pdf ` +
		definition + ` ` + recording + ` ` + stored + ` ` + figure + ` ` + spare + ` ` + values + ` ` + photo + ` ` + ownPhoto + `
		printf '%s\n' '\includegraphics{figures/a-b} \includegraphics{figures/photo}' > paper/paper.tex
		printf '%s\n' '\includegraphics{figures/map}' > paper/part/part.tex
		printf '%s\n' '\includegraphics{figures/a-b}' > paper/talk.tex
		printf '%s\n' '\includegraphics{figures/a-b-spare}' > paper/notes.tex
		printf 'module mine\ngo 1.21\n' > go.mod; echo 'package main' | tee other.go other_test.go
		printf 'package main\nimport _ "embed"\n//go:embed data.txt\nvar data string\nfunc main() {}\n' > main.go; `
	for ignored, want := range map[string]string{
		"reviews.pdf": "", "talk.tex": "", "*_test.go": "",
		"/paper/":   "", // Without any of it, nothing is compared.
		"notes.tex": "paper/notes.tex", "*spare* notes.tex": spare + ", paper/notes.tex",
		"a-b.pdf": figure, "photo.*": photo, "*.png": ownPhoto, "values.*": values, "*.lock": lockfile.Path,
		"experiments": definition + ", " + recording + ", " + stored,
		"repro.yaml":  "repro.yaml", "other.go": "other.go", "data.txt": "data.txt", "go.mod": "go.mod",
	} {
		root := folderMadeBy(t, workspace+"set -f; printf '%s\\n' "+ignored+" > .gitignore; git init -q; git add .")
		require.NoError(t, os.WriteFile(filepath.Join(root, lockfile.Path), lockText, 0o644))
		l := lab.Open(run.Config{Root: root, Swimlab: t.TempDir()}, lab.Options{})
		err := Check(t.Context(), l, nil, nil, Program{Module: root, Package: "."})
		if want == "" {
			require.NoError(t, err, ignored)
		} else {
			assert.ErrorContains(t, err, "doesn't track: "+want+"; ", ignored)
		}
	}
}
