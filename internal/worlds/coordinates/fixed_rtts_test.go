package coordinates

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/swimlab/swimlab/internal/trial"
)

func TestOnlyMetricsOfFixedRTTsDescribeADataset(t *testing.T) {
	describes := func(network map[string]any) (names []string) {
		spec := trial.Spec{System: map[string]any{"protocol": Protocol}, Network: network, Run: map[string]any{"rounds": 1}}
		_, err := decodeAny(spec)
		assert.NoError(t, err)
		for _, m := range (World{}).Measures() {
			if m.DescribesDataset != nil && m.DescribesDataset(spec) {
				names = append(names, m.Name)
			}
		}
		return names
	}
	assert.Equal(t, []string{"detour_20_share", "detour_share", "direction_share", "triangle_ratio_cdf", "triangle_violations", "triangle_violations_notable"},
		describes(map[string]any{"dataset": "any"}))
	assert.Empty(t, describes(map[string]any{"transit_stub": map[string]any{}}), "the seed generates this network")
}
