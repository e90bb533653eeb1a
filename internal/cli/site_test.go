package cli

import (
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/datasets"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/lab/toy"
	"github.com/swimlab/swimlab/internal/publish/literature"
	"github.com/swimlab/swimlab/internal/publish/serve"
	"github.com/swimlab/swimlab/internal/trial"
)

// openRepository returns a session in a copy of the test repository, which a shell script has changed.
func openRepository(t *testing.T, script string) *session {
	t.Helper()
	if _, err := exec.LookPath("git"); err != nil {
		t.Skip("needs git")
	}
	root := t.TempDir()
	require.NoError(t, os.CopyFS(root, os.DirFS("testdata/repository")))
	shell := exec.Command("sh", "-ec", script)
	shell.Dir = root
	said, err := shell.CombinedOutput()
	require.NoError(t, err, "%s", said)
	return &session{
		worlds: func(string, *datasets.Store) []trial.World { return []trial.World{toy.World{}} },
		code:   run.Sources(toy.NewCode()), root: root, report: filepath.Join(root, "report"), results: t.TempDir(), profile: "standard",
	}
}

func TestServerShowsOnlyPublicFiles(t *testing.T) {
	s := openRepository(t, `mkdir -p docs report/notebooks `+literature.Dir+`; notes=`+literature.Dir+`
		note() { printf -- '---\n{title: %s, short: S, authors: A, venue: V, year: 2000, topic: gossip, idea: i, known: paper}\n---\nText.' $1; }
		note Committed > $notes/a.md; echo '[]' > $notes/questions.yaml; touch docs/decisions.md docs/fork.md
		printf '# Notes\n\n### For operators\n\n### For newcomers\n\n### For researchers\nWhy?\n' > RESEARCH.md
		git init -q; git add .; echo office.key > .git/info/exclude
		note Private > $notes/b.md; touch office.key docs/draft.md
		cd report; echo index.html > .swimlab-files; touch index.html notebooks/a.html office.key`)
	pages, err := s.livePages(t.Context(), datasets.Computed())
	require.NoError(t, err)
	get := func(path string) *httptest.ResponseRecorder {
		w := httptest.NewRecorder()
		serve.Handler(pages).ServeHTTP(w, httptest.NewRequest(http.MethodGet, "http://localhost"+path, nil))
		return w
	}
	for _, path := range []string{"/source/docs/fork.md", "/source/experiments/dice/wait.yaml", "/report/", "/report/notebooks/a.html"} {
		assert.Equal(t, http.StatusOK, get(path).Code, path)
	}
	for _, path := range []string{"/source/office.key", "/source/docs/draft.md", "/source/.git/config", "/report/office.key", "/report/notebooks/"} {
		assert.Equal(t, http.StatusNotFound, get(path).Code, path)
	}
	assert.Contains(t, get("/literature").Body.String(), "Committed")
	assert.NotContains(t, get("/literature").Body.String(), "Private")
}
