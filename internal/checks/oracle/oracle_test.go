// Package oracle checks the membership metrics against a second, deliberately naive implementation.
//
// Its only sources are the descriptions in "repro measures" and the rows of docs/events.md. To keep it independent,
// don't consult package measure when you extend it. If the two disagree, decide from the events which one is right.
// If the description allows both answers, fix the description first.
//
//	go test ./internal/checks/oracle -histories 20000
//	go test ./internal/checks/oracle -run Agree -seed 17 -v   # replays a disagreement, and prints its events
package oracle

import (
	"fmt"
	"math"
	"slices"
	"strings"
)

var implemented = strings.Fields(`
	first_detection first_detection_s undetected first_verdict_s verdict_s removal healthy_removal_s unremoved unremoved_anywhere
	join_latency join_missed join_complete joins_open group_incomplete
	infection_latency infection_missed infection_median infection_max infected
	anomaly_detection anomaly_detected anomaly_dissemination stall_known_s suspicion_time
	false_positives false_positives_at_healthy own_verdicts_at_healthy own_verdicts_at_impaired false_removals
	wrong_verdicts verdicts_on_impaired false_suspicions refutations stream_acks
	probe_failures probe_failures_at_healthy false_detections falsely_detected
	flaps flaps_of_healthy evictions absence_s off_lists
	agreement group_size group_size_end group_size_first group_size_first_end group_sizes
	processes processes_end standing standing_end`)

// outOfScope lists the metrics of traffic, probe schedules, members' internal state, coordinates, and run.check.
var outOfScope = strings.Fields(`
	busiest_bytes busiest_messages bytes_between_sites bytes_by_distance bytes_distance_ms bytes_sent
	messages_between_sites messages_by_distance messages_distance_ms messages_per_probe messages_per_probe_max messages_sent
	received_bytes_max received_bytes_mean received_bytes_p99 received_first received_mean received_sd
	sent_below_5 sent_bytes_max sent_bytes_mean sent_bytes_p99 sent_first sent_mean sent_sd
	chosen probe_gap_max probe_gap_share
	health_score health_score_distressed queue_length queue_max queue_mean
	coordinate_error coordinate_error_ms coordinate_error_ms_over_time coordinate_error_over_time coordinate_samples
	dedicated_error dedicated_error_ms dedicated_error_ms_over_time dedicated_error_over_time
	rules_broken`)

// A curve returns the correct values of y. There is only one, unless a sample coincides with an event.
type curve func(x float64) []float64

// bounds limit the single value of a metric that takes samples. They're equal unless a sample coincides with an event,
// which can then fall on either side of it.
type bounds struct {
	least, most float64
	optional    bool // such an event also decides whether there is a value
}

func (b bounds) allow(values []float64) bool {
	if len(values) == 0 {
		return b.optional
	}
	return len(values) == 1 && near(values[0], min(max(values[0], b.least), b.most))
}

// results holds the second implementation's metrics.
type results struct {
	values map[string][]float64
	curves map[string]curve
	bounds map[string]bounds
}

func (r *results) add(name string, value float64) { r.values[name] = append(r.values[name], value) }

// addRatio adds no value if the denominator is 0.
func (r *results) addRatio(name string, numerator, denominator float64) {
	if denominator > 0 {
		r.add(name, numerator/denominator)
	}
}

func indicator(condition bool) float64 {
	if condition {
		return 1
	}
	return 0
}

func (t *trace) measure() *results {
	out := &results{map[string][]float64{}, map[string]curve{}, map[string]bounds{}}
	t.measureCrashes(out)
	t.measureSuspicions(out)
	t.measureJoins(out)
	t.measureUpdates(out)
	t.measureAnomalies(out)
	t.measureMistakes(out)
	t.measureFailedProbes(out)
	t.measureAbsence(out)
	t.measureAgreement(out)
	t.measureSizes(out)
	t.measureDistinctSizes(out)
	return out
}

func near(a, b float64) bool { return math.Abs(a-b) < 1e-7 }

func containsNear(values []float64, want float64) bool {
	return slices.ContainsFunc(values, func(v float64) bool { return near(v, want) })
}

func sorted(values []float64) []float64 { return slices.Sorted(slices.Values(values)) }

// disagreements describes each metric on which the two implementations differ.
func (o outcome) disagreements() map[string]string {
	found := map[string]string{}
	oracle := o.measure()
	for _, name := range o.metrics {
		if b, ok := oracle.bounds[name]; ok {
			if got := o.Samples[name]; !b.allow(got) {
				found[name] = fmt.Sprintf("package measure has %v, but the events give %v to %v", got, b.least, b.most)
			}
			continue
		}
		if got, want := sorted(o.Samples[name]), sorted(oracle.values[name]); !slices.EqualFunc(got, want, near) {
			found[name] = fmt.Sprintf("package measure has %.9g, but the events give %.9g", got, want)
		}
		got, want := o.Series[name], oracle.curves[name]
		if (len(got.X) > 0) != (want != nil) {
			found[name] = fmt.Sprintf("only one implementation has a curve (package measure has %d points)", len(got.X))
			continue
		}
		for i, x := range got.X {
			if !containsNear(want(x), got.Y[i]) {
				found[name] = fmt.Sprintf("at x = %v, package measure has %v, but the events give %v", x, got.Y[i], want(x))
				break
			}
		}
	}
	return found
}
