package serve_test

import (
	"net/http"
	"net/http/httptest"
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
	const local = `<script defer src="assets/echarts.min.js"></script><img src="figure.svg">`
	const remote = `<script defer src="https://example.org/echarts.min.js" integrity="sha384-x"></script>`
	dir := t.TempDir()
	for _, name := range []string{"index.html", "page.html"} {
		require.NoError(t, os.WriteFile(filepath.Join(dir, name), []byte(remote+local), 0o644))
	}
	answer := httptest.NewRecorder()
	serve.Handler(serve.Config{Report: dir}).ServeHTTP(answer, httptest.NewRequest(http.MethodGet, "http://localhost/report/page.html", nil))
	assert.Equal(t, local, answer.Body.String())
	assert.Contains(t, answer.Header().Get("Content-Security-Policy"), "default-src 'self'")
}
