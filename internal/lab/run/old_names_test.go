package run

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"go.yaml.in/yaml/v3"

	"github.com/swimlab/swimlab/internal/trial"
)

func TestARequiredKeyWithItsDefaultFindsTheFormWithoutIt(t *testing.T) {
	read := func(system string) (spec trial.Spec) {
		require.NoError(t, yaml.Unmarshal([]byte("{"+system+"}"), &spec.System))
		return spec
	}
	for _, c := range []struct {
		now, stored string
		isSame      bool
	}{
		{"protocol: vivaldi, filter_window: 5, filter_percentile: 0", "protocol: vivaldi, filter_window: 5", true},
		{"protocol: vivaldi, filter_percentile: 0", "protocol: vivaldi", true},
		{"protocol: swim, coordinates: {filter_window: 5, filter_percentile: 0}", "protocol: swim, coordinates: {filter_window: 5}", true},
		{"protocol: swim, wire: {codec: memberlist, count_only: false}", "protocol: swim, wire: {codec: memberlist}", true},
		{"protocol: vivaldi, filter_window: 5, filter_percentile: 50", "protocol: vivaldi, filter_window: 5", false},
		{"protocol: vivaldi, preset: serf, filter_percentile: 0", "protocol: vivaldi, preset: serf", false},
		{"protocol: swim, wire: {codec: memberlist, count_only: true}", "protocol: swim, wire: {codec: memberlist}", false},
	} {
		now := read(c.now)
		if c.isSame {
			assert.Contains(t, earlierSpellings(now), read(c.stored))
		} else {
			assert.NotContains(t, earlierSpellings(now), read(c.stored))
		}
		assert.Equal(t, read(c.now), now, "the trial itself is unchanged")
	}
}
