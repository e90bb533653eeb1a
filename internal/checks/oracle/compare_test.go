package oracle

import (
	"flag"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/scenario"
	"github.com/swimlab/swimlab/internal/worlds"
)

const defaultHistories = 400

var (
	histories = flag.Int("histories", defaultHistories, "the number of random histories of each kind to compare")
	onlySeed  = flag.Int("seed", 0, "run only the history with this seed")
)

// seeds returns 1 to n, or the value of -seed.
func seeds(n int) (all []int) {
	if *onlySeed != 0 {
		return []int{*onlySeed}
	}
	for i := range n {
		all = append(all, i+1)
	}
	return all
}

// isFullRun reports whether there are enough histories to expect every case among them.
func isFullRun() bool { return *onlySeed == 0 && *histories >= defaultHistories }

func (h history) replay(t *testing.T) string {
	return fmt.Sprintf("%vReplay: go test ./internal/checks/oracle -run %s -seed %d -v", h, t.Name(), h.seed)
}

// shrink drops the faults that a disagreement about a metric doesn't need.
func shrink(t *testing.T, h history, o outcome, metric string) (history, outcome) {
	for i := len(h.faults) - 1; i >= 0; i-- {
		smaller := h
		smaller.faults = slices.Delete(slices.Clone(h.faults), i, i+1)
		if result, err := smaller.run(t); err == nil && result.disagreements(result.measure())[metric] != "" {
			h, o = smaller, result
		}
	}
	return h, o
}

// A suite is one kind of random history, and what it must exercise.
type suite struct {
	name       string
	random     func(t *testing.T, seed int) (history, outcome)
	metrics    []string
	rows       []string // keys of coverage.rows
	properties []property
}

var suites = []suite{
	{
		name: "membership", random: randomHistory, metrics: membershipMetrics,
		rows: append(everyFault(), "mark stalled", "reason join", "reason restart", "reason crash", "reason join_timeout",
			"reason layer_crash", "reason left", "reason leave_timeout", "reason excluded"),
	},
	{
		name: "messages", random: randomMessageHistory, metrics: slices.Concat(trafficMetrics, probeMetrics, coordinateMetrics),
		rows:       everyFault(),
		properties: []property{messageDelays, rowErrors, snapshotMembers, joinsAtOrigin, restartsAtOrigin},
	},
	{
		name: "vivaldi", random: randomVivaldiHistory, metrics: vivaldiMetrics,
		rows:       []string{"role newcomer", "role malicious", "role victim"},
		properties: []property{rowErrors},
	},
}

func everyFault() (rows []string) {
	for field := range reflect.TypeFor[scenario.Fault]().Fields() {
		if kind := field.Tag.Get("key"); kind != "" && kind != "at" {
			rows = append(rows, "fault "+kind)
		}
	}
	return rows
}

func TestImplementationsAgree(t *testing.T) {
	registerLayers(t)
	for _, s := range suites {
		t.Run(s.name, s.compare)
	}
}

func (s suite) compare(t *testing.T) {
	failures := map[string]int{}
	seen := coverage{map[string]bool{}, map[property]bool{}, map[string]int{}, map[string]map[float64]bool{}}
	for _, seed := range seeds(*histories) {
		h, o := s.random(t, seed)
		oracle := o.measure()
		seen.record(o, oracle)
		for _, metric := range slices.Sorted(maps.Keys(o.disagreements(oracle))) {
			if failures[metric]++; failures[metric] > 1 {
				continue
			}
			h, o := shrink(t, h, o, metric)
			t.Errorf("%s: %s\n%s", metric, o.disagreements(o.measure())[metric], h.replay(t))
			if *onlySeed != 0 {
				t.Logf("events:\n%s", o.jsonLines)
			}
		}
	}
	assert.Empty(t, failures, "the number of histories with a disagreement, by metric")
	if isFullRun() {
		seen.check(t, s)
	}
}

// coverage records what the histories have exercised. A history tests a metric only if the comparison would notice an
// error of 0.1% in either direction, which rules out zeros, missing values, and wide bounds.
type coverage struct {
	rows       map[string]bool // keyed like "fault crash" or "reason left"
	properties map[property]bool
	histories  map[string]int              // by metric
	values     map[string]map[float64]bool // a few for each metric
}

const minHistories, minValues = 5, 4

func (c coverage) record(o outcome, oracle *results) {
	for _, r := range o.rows.where(func(r *row) bool { return r.Fault != "" || r.Reason != "" || r.Event == "mark" || r.Role != "" }) {
		c.rows["fault "+r.Fault], c.rows["reason "+r.Reason], c.rows["mark "+r.Name], c.rows["role "+r.Role] = true, true, true, true
	}
	maps.Copy(c.properties, oracle.checked)
	for _, metric := range o.metrics {
		values, series := o.Samples[metric], o.Series[metric]
		notices := func(factor float64) bool {
			scale := func(v float64) float64 { return v * factor }
			return oracle.compare(metric, each(values, scale), trial.Series{X: series.X, Y: each(series.Y, scale)}) != ""
		}
		if c.histories[metric] < defaultHistories && notices(0.999) && notices(1.001) {
			c.histories[metric]++
		}
		if c.values[metric] == nil {
			c.values[metric] = map[float64]bool{}
		}
		for _, v := range slices.Concat(values, series.Y) {
			if !oracle.skipped[metric] && len(c.values[metric]) < minValues {
				c.values[metric][v] = true
			}
		}
	}
}

func (c coverage) check(t *testing.T, s suite) {
	t.Logf("histories that test each metric (counted up to %d): %v", defaultHistories, c.histories)
	for _, key := range s.rows {
		assert.True(t, c.rows[key], "no history has a row with the %s (a new fault goes in faultForms)", key)
	}
	for _, p := range s.properties {
		assert.True(t, c.properties[p], "no history tests that %s", p)
	}
	for _, metric := range s.metrics {
		assert.GreaterOrEqual(t, c.histories[metric], minHistories, "too few histories test %s", metric)
		if strings.HasPrefix(metric, "unremoved") || metric == "group_incomplete" { // these are either 0 or 1
			assert.True(t, c.values[metric][0] && c.values[metric][1], "%s is always the same", metric)
		} else {
			assert.Len(t, c.values[metric], minValues, "%s has too few distinct values", metric)
		}
	}
}

func implemented() (metrics []string) {
	for _, s := range suites {
		metrics = append(metrics, s.metrics...)
	}
	return metrics
}

func TestEveryMetricIsImplementedOrOutOfScope(t *testing.T) {
	metrics := map[string]bool{}
	for _, protocol := range world.Protocols() {
		for _, m := range world.Measures(protocol) {
			metrics[m.Name] = true
		}
	}
	assert.ElementsMatch(t, slices.Collect(maps.Keys(metrics)), slices.Concat(implemented(), outOfScope),
		"a new metric needs a second implementation in this package and an entry in internal/worlds/cross_checked.go, "+
			"or an entry in outOfScope if the rows don't determine it")
}

func TestExactlyTheComparedMetricsAreShownAsCrossChecked(t *testing.T) {
	const fix = "each group in internal/worlds/cross_checked.go must be among the metrics of a suite"
	listAll := func(groups map[string][]string) []string {
		return slices.Concat(slices.Collect(maps.Values(groups))...)
	}
	assert.ElementsMatch(t, implemented(), slices.Concat(listAll(worlds.CrossCheckedCluster), listAll(worlds.CrossCheckedVivaldi)), fix)
	assert.ElementsMatch(t, vivaldiMetrics, listAll(worlds.CrossCheckedVivaldi), fix)
}
