package cli

import (
	"errors"
	"net/http"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/swimlab/swimlab/datasets"
	"github.com/swimlab/swimlab/internal/lab/toy"
)

type mockNetwork struct{}

func (mockNetwork) RoundTrip(*http.Request) (*http.Response, error) {
	return nil, errors.New("the mock got a request")
}

func TestOfflineAssetsReadsOnlyFiles(t *testing.T) {
	defer func(before http.RoundTripper) { http.DefaultClient.Transport = before }(http.DefaultClient.Transport)
	http.DefaultClient.Transport = mockNetwork{}
	root := toy.Repository(t, map[string]string{"dice/wait.yaml": toy.Definition})
	for _, c := range []struct{ offline, from, want string }{
		{"1", "", "REPRO_OFFLINE forbids downloads; to install from a local copy, run `repro assets FILE`"},
		{"1", "https://mirror.invalid/echarts.min.js", "REPRO_OFFLINE forbids downloads"},
		{"1", "main.go", "main.go is not Apache ECharts"},
		{"0", "", "the mock got a request"},
		{"", "", "the mock got a request"},
	} {
		t.Setenv(datasets.EnvOffline, c.offline)
		var out strings.Builder
		execute(append([]string{"assets", "--root", root}, strings.Fields(c.from)...), &out, &out, allWorlds, sources())
		assert.Contains(t, out.String(), c.want)
	}
}
