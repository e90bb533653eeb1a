package virtual_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/peer/virtual"
)

func TestClusterIsWholeAfterRestarts(t *testing.T) {
	for _, c := range []struct {
		name    string
		restart map[string]any
	}{
		{"all at once", map[string]any{"down": "2s", "same_name": true}},
		{"one starts as the next stops", map[string]any{"every": "5s", "down": "5s"}},
		{"rolling with leaves", map[string]any{"every": "8s", "down": "4s", "leave": true, "same_name": true}},
		{"leaves cut short", map[string]any{"every": "8s", "down": "10ms", "leave": true, "same_name": true}},
	} {
		t.Run(c.name, func(t *testing.T) {
			for seed := range uint64(5) {
				spec := aCrash(seed)
				spec.System["members"], c.restart["members"] = 4, 4
				spec.Faults = []any{map[string]any{"at": "40s", "restart": c.restart}}
				spec.Run, spec.Measure = map[string]any{"duration": "200s"}, []string{"agreement"}
				seen, err := virtual.Run(t.Context(), t, spec)
				require.NoError(t, err)
				assert.Empty(t, seen.Warnings)
				assert.Len(t, seen.Samples["agreement"], 1, "seed %d", seed)
			}
		})
	}
}

func TestChurnReplacesMembers(t *testing.T) {
	for _, leaves := range []float64{0, 1} {
		spec := aCrash(1)
		spec.System["members"] = 6
		spec.Faults = []any{map[string]any{"at": "20s", "churn": map[string]any{"rate": 0.1, "down": "2s", "leaves": leaves, "for": "60s"}}}
		spec.Run, spec.Measure = map[string]any{"duration": "300s"}, []string{"processes_end", "join_latency"}
		seen, err := virtual.Run(t.Context(), t, spec)
		require.NoError(t, err)
		assert.Empty(t, seen.Unmet)
		assert.Equal(t, []float64{6}, seen.Samples["processes_end"])
		assert.NotEmpty(t, seen.Samples["join_latency"], "the others list the replacements")
	}
}
