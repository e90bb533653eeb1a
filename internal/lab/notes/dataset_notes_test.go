package notes_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/lab/sweep"
	"github.com/swimlab/swimlab/internal/trial"
)

func TestNotesWarnOnceOfUnplacedSitesAndUnjudgedPairs(t *testing.T) {
	cell := run.Cell{Configuration: sweep.Configuration{Spec: trial.Spec{Network: map[string]any{"dataset": "office"}}}}
	seen := trial.Observations{Unplaced: []string{"Lyons", "rack"}, Unjudged: 0.989}
	notes := ofTrials(&run.Results{Plan: planOf([]run.Cell{cell, cell}), Trials: [][]trial.Observations{{seen, seen}, {{}}}})
	require.Len(t, notes, 2)
	assert.Contains(t, notes[0], "98.9% of the pairs of nodes were not measured in office")
	assert.Contains(t, notes[1], "office has no node called Lyons or rack")
}

func TestTimeoutsAreCountedOnceForEachSlice(t *testing.T) {
	in := func(slice string) run.Cell {
		return run.Cell{Configuration: sweep.Configuration{Spec: trial.Spec{Network: map[string]any{"dataset": slice}}}}
	}
	notes := ofTrials(&run.Results{
		Plan:   planOf([]run.Cell{in("a:1"), in("a:1"), in("a:2"), in("a:3")}),
		Trials: [][]trial.Observations{{{Timeouts: 3}, {Timeouts: 3}}, {{Timeouts: 3}}, {{Timeouts: 4}}, {{}}},
	})
	assert.Equal(t, []string{"7 RTTs in 2 datasets or slices (such as a:1) exceed 10s, so Vivaldi treats them as missing."}, notes)
}

func planOf(cells []run.Cell) *run.Plan {
	return &run.Plan{Grid: sweep.Grid{Definition: &define.Definition{}}, Cells: cells}
}
