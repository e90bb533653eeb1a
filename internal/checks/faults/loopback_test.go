//go:build unix

package faults

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/worlds/loopback"
)

// The loopback world has no rows, but a custom metric can tell whom faults hit. Each case's targets follow from the
// order of the faults' steps alone, so a slow machine doesn't change them.
func TestLoopbackHitsTheSameMembers(t *testing.T) {
	if testing.Short() {
		t.Skip("starts processes")
	}
	const setup = `system: {protocol: swim, preset: deployed, protocol_period: 300ms, ping_timeout: 150ms}
network: {latency: 1ms, sites: [{name: north, members: 2}, {name: south, members: 2}]}
run: {duration: 4s}
measure: [crashed, started, impaired]
faults: [%s]`
	for name, c := range map[string]struct {
		faults                     string
		crashed, started, impaired []float64
	}{
		"a site includes members that joined": {
			faults:  "{at: 200ms, join: {members: 1}}, {at: 2s, crash: {site: north}}",
			crashed: []float64{0, 1, 4}, started: []float64{4},
		},
		"a site includes replacements": {
			faults:  "{at: 200ms, restart: {ids: [3], down: 200ms}}, {at: 2s, partition: {site: south}}",
			crashed: []float64{3}, started: []float64{4}, impaired: []float64{2, 4},
		},
		"a rolling restart skips a crashed member": {
			faults:  "{at: 200ms, restart: {site: south, down: 200ms, every: 2s}}, {at: 1s, crash: {ids: [3]}}",
			crashed: []float64{2, 3}, started: []float64{4},
		},
		"a site's crash keeps a restarting member down": {
			faults:  "{at: 200ms, restart: {ids: [3], down: 2s}}, {at: 1s, crash: {site: south}}",
			crashed: []float64{2, 3},
		},
		"a fraction counts the running members": {
			faults:  "{at: 200ms, crash: {ids: [0]}}, {at: 1s, join: {members: 1}}, {at: 2s, pause: {fraction: 100%, for: 500ms}}",
			crashed: []float64{0}, started: []float64{4}, impaired: []float64{1, 2, 3, 4},
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			spec := parseSpec(fmt.Sprintf(setup, c.faults), 1)
			simulated, err := simulator.Run(t.Context(), spec)
			require.NoError(t, err)
			spec.World = "loopback"
			actual, err := (&loopback.World{}).Run(t.Context(), spec)
			require.NoError(t, err)
			for metric, want := range map[string][]float64{"crashed": c.crashed, "started": c.started, "impaired": c.impaired} {
				assert.ElementsMatch(t, want, simulated.Samples[metric], "%s in the simulator", metric)
				assert.ElementsMatch(t, want, actual.Samples[metric], "%s on loopback", metric)
			}
			assert.Empty(t, simulated.Unmet+actual.Unmet)
			assert.Equal(t, simulated.Warnings, actual.Warnings)
		})
	}
}
