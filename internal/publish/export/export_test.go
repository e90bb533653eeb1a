package export

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/lab/sweep"
	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/worlds"
)

func TestANodesNameStaysAString(t *testing.T) {
	p := &run.Plan{Grid: sweep.Grid{Definition: &define.Definition{ID: "a/b", Version: 2}}, Cells: []run.Cell{{Configuration: sweep.Configuration{Spec: trial.Spec{Measure: []string{"places", "error"}}}}}}
	seen := trial.Observations{
		Maps:   map[string][]trial.Place{"places": {{Name: "9e12", X: 3}, {Name: "2.50"}}},
		Series: map[string]trial.Series{"error": {X: []float64{2.5}, Y: []float64{7}}},
	}
	var lines strings.Builder
	require.NoError(t, Results(&lines, []*run.Results{{Plan: p, Trials: [][]trial.Observations{{seen}}}}, true))
	for _, want := range []string{`"version":2,"seed":1,`, `"at":"9e12","value":3,`, `"at":"2.50","value":0,`, `"at":2.5,"value":7,`} {
		assert.Contains(t, lines.String(), want)
	}
}

func TestExportContinuesACurveThatKeepsItsLastValue(t *testing.T) {
	for stop, isContinued := range map[string]bool{"removed": true, "detected": false} {
		spec := trial.Spec{
			System: map[string]any{"protocol": "swim", "members": 4}, Run: map[string]any{"duration": "30s", "stop_when": stop}, Measure: []string{"group_size"},
		}
		short := trial.Observations{Series: map[string]trial.Series{"group_size": {X: []float64{0, 1}, Y: []float64{4, 3}}}}
		long := trial.Observations{Series: map[string]trial.Series{"group_size": {X: []float64{0, 1, 2}, Y: []float64{4, 4, 3}}}}
		cell := run.Cell{Configuration: sweep.Configuration{Spec: spec, World: worlds.NewSimulation(nil)}}
		p := &run.Plan{Grid: sweep.Grid{Definition: &define.Definition{ID: "a/b"}}, Cells: []run.Cell{cell}}
		var rows strings.Builder
		require.NoError(t, Results(&rows, []*run.Results{{Plan: p, Trials: [][]trial.Observations{{short, long}}}}, false))
		assert.Equal(t, isContinued, strings.Contains(rows.String(), ",1,group_size,,2,3,"), rows.String())
		assert.Len(t, short.Series["group_size"].X, 2, "the results stay as they are")
	}
}
