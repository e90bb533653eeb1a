package lab

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestFilterWindowWithoutAPercentileIsWarnedAbout(t *testing.T) {
	standalone := func(keys string) string {
		return warningsOfRun(t, "system: {protocol: vivaldi, "+keys+"}\nnetwork: {transit_stub: {transits: 2, stubs: 2, hosts: 16}}\n"+
			"run: {duration: 5s}\nmeasure: [median_relative_error]")
	}
	inSWIM := func(keys string) string {
		return warningsOfRun(t, "system: {protocol: swim, preset: lan, members: 4, coordinates: {"+keys+"}}\nnetwork: {latency: 1ms}\n"+
			"run: {duration: 5s}\nmeasure: [coordinate_error]")
	}
	assert.Contains(t, standalone("filter_window: 4"), "Set system.filter_percentile to 50")
	assert.Contains(t, inSWIM("preset: paper, filter_window: 2"), "Set system.coordinates.filter_percentile to 50")
	for _, keys := range []string{
		"filter_window: 1", "filter_window: 4, filter_percentile: 0", "filter_window: 4, filter_percentile: 50",
		"preset: serf, filter_window: 4", "preset: recommended",
	} {
		assert.NotContains(t, standalone(keys), "moving minimum", keys)
		assert.NotContains(t, inSWIM(keys), "moving minimum", keys)
	}
}
