package cli

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/datasets"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/lab/toy"
	"github.com/swimlab/swimlab/internal/trial"
)

func TestPublishedTrialsWithoutARecordingGetAWarning(t *testing.T) {
	root, world := toy.Repository(t, map[string]string{"dice/real.yaml": recordedDice}), toy.NewTaped()
	worlds := func(string, *datasets.Store) []trial.World { return []trial.World{world} }
	call := func(command string) string {
		var out strings.Builder
		require.Zero(t, execute(append(strings.Fields(command), "--root", root), &out, &out, worlds, run.Sources(toy.NewCode())), out.String())
		return strings.Join(strings.Fields(out.String()), " ")
	}
	const warning = "only in the cache"
	assert.NotContains(t, call("run dice/real --world table"), warning)
	for _, command := range []string{"run dice/real --accept", "all", "verify"} {
		out := call(command)
		assert.Contains(t, out, warning, command)
		assert.NotContains(t, out, "is not recorded", command)
	}
	assert.Contains(t, call("run dice/real --rerecord"), "6 trials run")
	assert.NotContains(t, call("verify"), warning)
}
