package publish

import (
	"encoding/json"
	"net/url"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/lab"
	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/labtest"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/lab/toy"
)

func TestStaticSiteDrawsWhatTheServerDraws(t *testing.T) {
	const base = `title: Dice
worlds: [toy]
system: {protocol: dice, players: 2}
run: {throws: 20}
sweep: {sides: [2, 8]}
trials: {standard: 2}
measure: [wait]
claims: [{id: short, statement: Waits are short, location: here, published: 2, known: read, measured: mean(wait), kind: relative, tolerance: 40%}]
`
	const figure = "figures: [{name: x, x: sides, y: wait}]\n"
	l := labtest.New(t, toy.Repository(t, map[string]string{
		"dice/base.yaml":               "version: 2\n" + base + figure,
		"dice/superseded/base.v1.yaml": base + figure,
		"dice/renamed.yaml":            "extends: dice/base\ntitle: Renamed\n",
		"dice/axis.yaml":               "extends: dice/base\nsweep: {loaded: [false, true]}\n",
		"dice/grandchild.yaml":         "extends: dice/axis\nrun: {throws: 30}\n",
		"dice/old.yaml":                "extends: dice/base@1\nrun: {throws: 30}\n",
		"dice/quoting.yaml":            "extends: dice/base\ntables: [{name: t, rows: [sides], columns: [{label: Other, quoted: [[2, dice/base.short]]}]}]\n",
	}), nil)
	definitions, err := l.Discover()
	require.NoError(t, err)
	for _, d := range lab.Current(definitions) {
		sent, err := json.Marshal(d.Lineage())
		require.NoError(t, err)
		var lineage define.Lineage
		require.NoError(t, json.Unmarshal(sent, &lineage))
		received, err := lineage.Parse()
		require.NoError(t, err)

		query := url.Values{"experiment": {d.ID}, "set": {"sides=2,4"}, "trials": {"2"}}
		served, err := Try(t.Context(), l.Project, definitions, query)
		require.NoError(t, err, d.ID)
		static, err := Try(t.Context(), lab.Open(run.Config{Worlds: l.Worlds}, lab.Options{}), []*define.Definition{received}, query)
		if d.ID == "dice/quoting" {
			assert.ErrorContains(t, err, "use `repro run dice/quoting --set")
			continue
		}
		require.NoError(t, err, d.ID)
		assert.Equal(t, string(served), string(static), d.ID)
	}
}
