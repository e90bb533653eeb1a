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

	"github.com/swimlab/swimlab/internal/trial/scenario"
)

const defaultHistories = 400

var (
	histories = flag.Int("histories", defaultHistories, "the number of random histories to compare")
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
		if result, err := smaller.run(t); err == nil && result.disagreements()[metric] != "" {
			h, o = smaller, result
		}
	}
	return h, o
}

func TestImplementationsAgree(t *testing.T) {
	registerLayers(t)
	failures := map[string]int{}
	seen := coverage{map[string]bool{}, map[string]map[float64]bool{}}
	for _, seed := range seeds(*histories) {
		h, o := randomHistory(t, seed)
		seen.record(o)
		for _, metric := range slices.Sorted(maps.Keys(o.disagreements())) {
			if failures[metric]++; failures[metric] > 1 {
				continue
			}
			h, o := shrink(t, h, o, metric)
			t.Errorf("%s: %s\n%s", metric, o.disagreements()[metric], h.replay(t))
			if *onlySeed != 0 {
				t.Logf("events:\n%s", o.jsonLines)
			}
		}
	}
	assert.Empty(t, failures, "the number of histories with a disagreement, by metric")
	if isFullRun() {
		seen.check(t)
	}
}

// coverage records what the histories have exercised.
type coverage struct {
	rows   map[string]bool             // keyed like "fault crash" or "reason left"
	values map[string]map[float64]bool // by metric
}

func (c coverage) record(o outcome) {
	for _, r := range o.rows {
		c.rows["fault "+r.Fault], c.rows["reason "+r.Reason], c.rows["mark "+r.Name] = true, true, true
	}
	for _, metric := range o.metrics {
		if c.values[metric] == nil {
			c.values[metric] = map[float64]bool{}
		}
		for _, v := range slices.Concat(o.Samples[metric], o.Series[metric].Y) {
			c.values[metric][v] = true
		}
	}
}

func (c coverage) check(t *testing.T) {
	for field := range reflect.TypeFor[scenario.Fault]().Fields() {
		if kind := field.Tag.Get("key"); kind != "" && kind != "at" {
			assert.True(t, c.rows["fault "+kind], "no history has a %s fault: add it to faultForms", kind)
		}
	}
	for _, reason := range strings.Fields("join restart crash join_timeout layer_crash left leave_timeout excluded") {
		assert.True(t, c.rows["reason "+reason], "no process starts or stops with the reason %s", reason)
	}
	assert.True(t, c.rows["mark stalled"], "no member is marked as stalled")
	for _, metric := range implemented {
		want := 4
		if strings.HasPrefix(metric, "unremoved") || metric == "group_incomplete" {
			want = 2 // these are either 0 or 1
		}
		assert.GreaterOrEqual(t, len(c.values[metric]), want, "%s has too few distinct values", metric)
	}
}

func TestEveryMetricIsImplementedOrOutOfScope(t *testing.T) {
	metrics := map[string]bool{}
	for _, protocol := range world.Protocols() {
		if protocol == "vivaldi" {
			continue
		}
		for _, m := range world.Measures(protocol) {
			metrics[m.Name] = true
		}
	}
	assert.ElementsMatch(t, slices.Collect(maps.Keys(metrics)), slices.Concat(implemented, outOfScope),
		"a new membership metric needs a second implementation in this package; add any other metric to outOfScope")
}
