package cli

import (
	"net/url"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/datasets"
	"github.com/swimlab/swimlab/internal/checks/recorded"
	"github.com/swimlab/swimlab/internal/lab"
	"github.com/swimlab/swimlab/internal/publish/serve"
	"github.com/swimlab/swimlab/internal/trial"
)

// Every definition with coordinates can be chosen, or says why not.
func TestEveryDefinitionOfCoordinatesCanBeChosen(t *testing.T) {
	s := &session{worlds: allWorlds, root: "../..", report: t.TempDir(), results: t.TempDir(), profile: "standard"}
	j, err := s.loadAll()
	require.NoError(t, err)
	definitions := j.definitions
	pages, err := s.livePages(t.Context(), recorded.Store(t))
	require.NoError(t, err)
	list, err := pages.Catalogue()
	require.NoError(t, err)
	embeddings := list.(serve.Catalogue).Embeddings
	var listed []string
	for _, e := range embeddings {
		listed = append(listed, e.ID)
	}
	for _, d := range lab.Current(definitions) {
		if d.System["protocol"] == "vivaldi" && d.Control() == nil {
			assert.Contains(t, listed, d.ID)
		}
	}
	assert.Contains(t, listed, "currey2019/free-coordinates", "SWIM's members have coordinates there")
	assert.True(t, slices.IsSorted(listed))
	at := slices.Index(listed, "vivaldi2004/landmarks")
	method := embeddings[at].Axes[1]
	assert.Equal(t, "method", method.Name)
	assert.NotContains(t, method.Cannot, "vivaldi")
	assert.Equal(t, "system.method: direct is not valid; expected vivaldi, the only method that can be replayed", method.Cannot["best"])
	assert.Contains(t, embeddings[at].Axes[0].Cannot["king1740"], "king1740 is not on this machine")
}

func TestOnlySimulatedTrialsOfThePagesProtocolAreReplayed(t *testing.T) {
	s := &session{worlds: allWorlds, root: "../..", report: t.TempDir(), results: t.TempDir(), profile: "standard"}
	pages, err := s.livePages(t.Context(), datasets.Computed())
	require.NoError(t, err)
	list, err := pages.Catalogue()
	require.NoError(t, err)
	groups := list.(serve.Catalogue).Groups
	for _, e := range groups {
		assert.NotContains(t, e.Cannot, "replay", "%s has simulated trials of SWIM", e.ID)
	}
	for _, c := range []struct{ experiment, axis, level, key string }{
		{"agreement/detection", "world", "memberlist", "world: "},
		{"detectors/loss", "detector", "heartbeat", "system.protocol: "},
	} {
		axes := groups[slices.IndexFunc(groups, func(e serve.ExperimentEntry) bool { return e.ID == c.experiment })].Axes
		axis := axes[slices.IndexFunc(axes, func(a serve.AxisEntry) bool { return a.Name == c.axis })]
		assert.Len(t, axis.Cannot, 1)
		assert.Contains(t, axis.Cannot[c.level], c.key)

		cells := pages.Cells[c.experiment]
		cell := cells[slices.IndexFunc(cells, func(n serve.NamedCell) bool { return strings.Contains(n.Name, c.axis+"="+c.level) })]
		_, err := pages.Replays["cluster"](t.Context(), url.Values{"experiment": {c.experiment}, "cell": {cell.Name}})
		assert.ErrorContains(t, err, c.key+c.level)
	}
	loopback := trial.Spec{World: "loopback", System: map[string]any{"protocol": "vivaldi"}}
	assert.ErrorContains(t, serve.CheckEmbedding(loopback), "world: loopback")
}
