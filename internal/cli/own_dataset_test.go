package cli

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab"
	"github.com/swimlab/swimlab/internal/lab"
	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/run"
)

// five has less nodes than most experiments want neighbours.
const five = "0,34,31,123,113\n34,0,19,93,82\n31,19,0,91,75\n123,93,91,0,13\n113,82,75,13,0\n"

// importFive imports the dataset five into a cache of the test's own.
func importFive(t *testing.T, code run.Sources) {
	t.Helper()
	t.Setenv("XDG_CACHE_HOME", t.TempDir())
	t.Setenv("HOME", t.TempDir())
	file := filepath.Join(t.TempDir(), "five.csv")
	require.NoError(t, os.WriteFile(file, []byte(five), 0o644))
	var out strings.Builder
	require.Equal(t, exitOK, execute([]string{"datasets", "import", "five", file, "--unit", "ms"}, &out, &out, allWorlds, code), &out)
}

// Only what the experiment is about may keep it from running on somebody's own round trips.
func TestEveryCoordinateExperimentTakesADatasetOfOnesOwn(t *testing.T) {
	code := run.SourcesOf("github.com/swimlab/swimlab", swimlab.Source)
	importFive(t, code)
	root, err := filepath.Abs("../..")
	require.NoError(t, err)

	s := &session{root: root, results: t.TempDir(), worlds: allWorlds, code: code, profile: define.Smoke, overrides: []define.Override{{Key: "dataset", Value: "five"}}}
	j, err := s.loadAll()
	require.NoError(t, err)
	fits := map[string]string{}
	for _, d := range lab.Current(j.definitions) {
		if d.System["protocol"] != "vivaldi" && d.ID != "currey2019/free-coordinates" {
			continue
		}
		p, err := j.project.Plan(d, j.request)
		if err != nil {
			assert.Regexp(t, "the (stream|data|known) axis overrides it|has no time slices|slows a stub domain|near_within|nodes join|one of dataset, grid and transit_stub", err.Error(), d.ID)
			continue
		}
		fits[d.ID] = p.Fits()
	}
	assert.Greater(t, len(fits), 12)
	const ran = "the dataset has fewer nodes than the experiment needs, so it ran with --set "
	assert.Equal(t, ran+"system.neighbours=4", fits["vivaldi2004/placements"])
	require.Contains(t, fits, "currey2019/free-coordinates")
	assert.Empty(t, fits["currey2019/free-coordinates"], "a group's members share the nodes")
	assert.Equal(t, ran+"services=2", fits["currey2019/nearest"])
	assert.Empty(t, fits["vivaldi2004/triangle-inequality"])
}

func TestADatasetWithoutContinentsHasNoColumnsForThem(t *testing.T) {
	code := run.SourcesOf("github.com/swimlab/swimlab", swimlab.Source)
	importFive(t, code)
	var out strings.Builder
	args := []string{"run", "vivaldi2004/placements", "--set", "dataset=five", "--profile", "smoke", "--results", t.TempDir(), "--report", t.TempDir()}
	require.Equal(t, exitOK, execute(args, &out, &out, allWorlds, code), &out)
	assert.Contains(t, out.String(), "median relative error")
	assert.NotContains(t, out.String(), "height ms africa")
	assert.Contains(t, out.String(), "These rows have no value of height_ms_africa")
}
