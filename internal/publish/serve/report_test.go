package serve_test

import (
	"net/http"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/publish/serve"
)

func TestBrowserStoresNoFileThatARunRewrites(t *testing.T) {
	c, _ := site(t)
	require.NoError(t, os.MkdirAll(c.Report, 0o755))
	for _, name := range []string{"index.html", "page.html", "figure.svg", "table.csv"} {
		require.NoError(t, os.WriteFile(filepath.Join(c.Report, name), nil, 0o644))
	}
	for _, target := range []string{"/report/", "/report/page.html", "/report/figure.svg", "/report/table.csv", "/", "/api/replay/embedding"} {
		answer := ask(c, target, nil)
		assert.Equal(t, http.StatusOK, answer.Code, target)
		assert.Equal(t, "no-store", answer.Header().Get("Cache-Control"), target)
	}
}

func TestAServedReportAsksNoOtherHostForItsCharts(t *testing.T) {
	var installed []byte
	c := serve.Config{Report: t.TempDir(), ReadECharts: func() []byte { return installed }}
	const remote = `<script defer src="https://example.org/echarts.min.js" integrity="sha384-x"></script><img src="figure.svg">`
	for _, name := range []string{"index.html", "page.html"} {
		require.NoError(t, os.WriteFile(filepath.Join(c.Report, name), []byte(remote), 0o644))
	}
	const script = "/report/assets/echarts.min.js"
	page := ask(c, "/report/page.html", nil)
	assert.Equal(t, `<script defer src="`+script+`"></script><img src="figure.svg">`, page.Body.String())
	assert.Contains(t, page.Header().Get("Content-Security-Policy"), "default-src 'self'")

	assert.Contains(t, ask(c, script, nil).Body.String(), "repro assets")
	installed = []byte("installed copy")
	assert.Equal(t, "installed copy", ask(c, script, nil).Body.String())
	require.NoError(t, os.Mkdir(filepath.Join(c.Report, "assets"), 0o755))
	require.NoError(t, os.WriteFile(filepath.Join(c.Report, "assets", "echarts.min.js"), []byte("report's copy"), 0o644))
	assert.Equal(t, "report's copy", ask(c, script, nil).Body.String())
}

func TestUnknownURLGetsAPageWithNavigation(t *testing.T) {
	c, _ := site(t)
	require.NoError(t, os.MkdirAll(c.Report, 0o755))
	require.NoError(t, os.WriteFile(filepath.Join(c.Report, "index.html"), nil, 0o644))
	for _, target := range []string{"/nowhere", "/a/b/c.html", "/source/docs/absent.md", "/report/swim2002/absent.html"} {
		answer := ask(c, target, nil)
		assert.Equal(t, http.StatusNotFound, answer.Code, target)
		for _, want := range []string{"Page not found", filepath.Base(target), `href="/report/index.html"`, `href="/style.css"`} {
			assert.Contains(t, answer.Body.String(), want, target)
		}
	}
}
