package sim

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/swimlab/swimlab/internal/trial/measure"
)

// wholeTrial lists the metrics that ignore the warm-up on purpose. They time one event, such as
// a crash, or describe the cluster's state. Every other metric must exclude the warm-up.
var wholeTrial = strings.Fields(`
	agreement anomaly_detected anomaly_detection anomaly_dissemination rules_broken stall_known_s suspicion_time
	first_detection first_detection_s first_verdict_s verdict_s removal healthy_removal_s undetected unremoved unremoved_anywhere
	departure_removal_s wrong_entries_over_time
	infected infection_latency infection_max infection_median infection_missed
	group_incomplete join_complete join_latency join_missed joins_open probe_gap_max probe_gap_share
	group_size group_size_end group_size_first group_size_first_end group_sizes processes processes_end standing standing_end`)

func TestEveryMetricExcludesTheWarmup(t *testing.T) {
	const earlyTrouble = `
system: {protocol: swim, preset: deployed, suspicion_mult: 1, reconnect_interval: 5s, lifeguard: {lha_probe: true, s: 1}, wire: {codec: memberlist}}
network: {latency: 1ms, sites: [{name: a, members: 6}, {name: b, members: 6}], between_sites: 5ms}
faults:
  - {at: 2s, slow: {members: 3, blocked: 9s, normal: 100ms, for: 40s}}
  - {at: 2s, rule: {lose: 70%, for: 20s}}
  - {at: 25s, rule: {delay: 3s, for: 10s}}
  - {at: 30s, crash: {members: 1, overlap: true}}
  - {at: 50s, join: {members: 1}}
run: {duration: 260s}`
	metrics := measure.List(measure.Everything)
	all := "measure: [" + strings.Join(measure.Names(metrics), ", ") + "]"
	whole := mustRun(t, specOf(t, 1, earlyTrouble, all))
	late := mustRun(t, specOf(t, 1, earlyTrouble, all, `run: {warmup: 240s}`))
	for _, m := range metrics {
		before, after := []any{whole.Samples[m.Name], whole.Series[m.Name]}, []any{late.Samples[m.Name], late.Series[m.Name]}
		if slices.Contains(wholeTrial, m.Name) {
			assert.Equal(t, before, after, m.Name)
			continue
		}
		assert.NotEqual(t, before, after, m.Name)
		if m.Unit == "events" {
			assert.Equal(t, []float64{0}, late.Samples[m.Name], m.Name)
		}
	}
}
