package sim

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/trial/scenario"
)

func TestEachSeedDrawsItsOwnFaultDuration(t *testing.T) {
	draw := func(seed uint64, more string) time.Duration {
		s, err := scenario.Decode(specOf(t, seed, lan, more, `
network: {sites: [{name: a, members: 3}, {name: b, members: 5}]}
faults: [{at: 1s, partition: {site: a, for: {uniform: [5s, 15s]}}}]`))
		require.NoError(t, err)
		assert.Equal(t, 3, s.Faults[0].Partition.Named())
		assert.InDelta(t, 10, s.Faults[0].Partition.For.Seconds(), 5)
		return s.Faults[0].Partition.For
	}
	assert.Equal(t, draw(1, ""), draw(1, "system: {suspicion_mult: 9}"), "variants face the same faults")
	assert.NotEqual(t, draw(1, ""), draw(2, ""))
	assert.NotEqual(t, draw(1, ""), draw(1, "run: {seed_offset: 7}"))
}

func TestFaultDurationMustBeABoundedPositiveRange(t *testing.T) {
	for _, lasts := range []string{"{exponential: 5s}", "{uniform: [0s, 5s]}", "{uniform: [9s, 5s]}", "{}"} {
		_, err := scenario.Decode(specOf(t, 1, lan, "faults: [{at: 1s, pause: {members: 1, for: "+lasts+"}}]"))
		assert.ErrorContains(t, err, "faults.0.pause.for", lasts)
	}
}

func TestEachFaultDrawsItsOwnDuration(t *testing.T) {
	s, err := scenario.Decode(specOf(t, 1, lan, `faults:
  - {at: 1s, pause: {ids: [0], for: {uniform: [5s, 15s]}}}
  - {at: 1s, pause: {ids: [1], for: {uniform: [5s, 15s]}}}`))
	require.NoError(t, err)
	assert.NotEqual(t, s.Faults[0].Pause.For, s.Faults[1].Pause.For)
}
