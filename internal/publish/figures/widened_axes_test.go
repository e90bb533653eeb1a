package figures

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/labtest"
	"github.com/swimlab/swimlab/internal/lab/toy"
)

func TestAxisThatHadOneValueIsNotPooled(t *testing.T) {
	root := toy.Repository(t, map[string]string{"dice/x.yaml": `title: Dice
worlds: [toy]
system: {protocol: dice}
run: {throws: 20}
sweep: {players: [4], sides: [2]}
trials: {standard: 2}
measure: [wait]
figures: [{name: a, x: players, y: wait, series: []}, {name: b, x: sides, y: wait, series: [players]}]
tables: [{name: c, rows: [players], columns: [{label: Wait, value: mean(wait)}]}]
`})
	withSides := func(sides string) *Outcome {
		l := newLab(t, root, func(c *labtest.Options) { c.Overrides = []define.Override{{Key: "sides", Value: sides}} })
		return runFirstDefinition(t, l)
	}
	both, alone := withSides("2,6"), withSides("6")
	require.Len(t, both.Tables[0].What.Rows, 2)
	assert.Equal(t, alone.Tables[0].What.Rows[0][1], both.Tables[0].What.Rows[1][2])
	require.Len(t, both.Figures[0].What.Panels, 2)
	assert.Equal(t, alone.Figures[0].What.Series, both.Figures[0].What.Panels[1].Series)
	assert.Empty(t, both.Figures[1].What.Panels, "its x axis already shows the values")
}
