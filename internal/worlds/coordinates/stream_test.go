package coordinates

import (
	"context"
	"fmt"
	"math"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/trial"
)

// line is hosts in a row, 10 ms apart; every third slice is three times as slow.
type line struct {
	n    int
	slow bool
}

func (l line) Len() int { return l.n }

func (l line) RTT(i, j int) (time.Duration, bool) {
	rtt := time.Duration(10*max(i-j, j-i)) * time.Millisecond
	if l.slow {
		rtt *= 3
	}
	return rtt, i != j
}

func openLine(name string) (trial.RTTs, error) {
	if !strings.HasPrefix(name, "line") {
		return nil, fmt.Errorf("no dataset %s", name)
	}
	_, slice, _ := strings.Cut(name, ":")
	return line{12, slice == "3"}, nil
}

func streamed(system map[string]any, measure ...string) trial.Spec {
	s := map[string]any{"protocol": "vivaldi", "neighbours": 11, "dimensions": 2, "height": false}
	for k, v := range system {
		s[k] = v
	}
	return trial.Spec{System: s, Network: map[string]any{"dataset": "line", "frames": 3},
		Run: map[string]any{"passes": 40}, Measure: measure, Seed: 1}
}

func valueOf(t *testing.T, s trial.Spec) float64 {
	t.Helper()
	o, err := World{openLine}.Run(context.Background(), s)
	require.NoError(t, err)
	require.Len(t, o.Samples[s.Measure[0]], 1)
	return o.Samples[s.Measure[0]][0]
}

func TestTheSameSeedGivesTheSameObservations(t *testing.T) {
	var names []string
	for _, m := range measures {
		if m.of <= ofHonesty {
			names = append(names, m.Name)
		}
	}
	s := streamed(map[string]any{"preset": "recommended"}, names...)
	first, err := World{openLine}.Run(context.Background(), s)
	require.NoError(t, err)
	again, err := World{openLine}.Run(context.Background(), s)
	require.NoError(t, err)
	assert.Equal(t, first, again)
	s.Seed = 2
	other, err := World{openLine}.Run(context.Background(), s)
	require.NoError(t, err)
	assert.NotEqual(t, first, other)
	for name, values := range first.Samples {
		for _, v := range values {
			assert.False(t, math.IsNaN(v) || math.IsInf(v, 0), name)
		}
	}
}

func TestFiltersSteadyAStreamThatSlowsDownNowAndThen(t *testing.T) {
	raw := valueOf(t, streamed(nil, "instability_ms"))
	filtered := valueOf(t, streamed(map[string]any{"filter_window": 4, "filter_percentile": 25}, "instability_ms"))
	both := valueOf(t, streamed(map[string]any{"filter_window": 4, "filter_percentile": 25, "update_rule": "energy", "update_window": 8, "tau": "8ms"}, "instability_ms"))
	assert.Less(t, filtered, raw)
	assert.Less(t, both, filtered)
}

func TestAStaticMatrixIsLearnt(t *testing.T) {
	s := streamed(nil, "median_relative_error")
	s.Network = map[string]any{"dataset": "line"}
	s.Run = map[string]any{"duration": "2000s"}
	assert.Less(t, valueOf(t, s), 0.02)
}

func TestNoWayOnALineIsShorterThanTheStraightOne(t *testing.T) {
	s := streamed(nil, "detour_share")
	s.Network, s.Run = map[string]any{"dataset": "line"}, map[string]any{"rounds": 1}
	assert.Zero(t, valueOf(t, s))
}

// Whatever a node runs, whoever it samples and however its network changes, it may
// meet liars: what once were three simulators is one.
func TestEveryPatternRunsOnEveryNetwork(t *testing.T) {
	networks := map[string]func(*trial.Spec){
		"frames": func(s *trial.Spec) {},
		"static": func(s *trial.Spec) {
			s.Network, s.Run = map[string]any{"dataset": "line"}, map[string]any{"duration": "100s"}
		},
		"transit-stub": func(s *trial.Spec) {
			s.Network, s.Run = transitStub(map[string]any{}), map[string]any{"duration": "100s"}
			s.Faults = []any{joining("20s", 40), slowing("50s", 1, 10)}
		},
	}
	for network, change := range networks {
		for _, pattern := range patterns {
			for _, attack := range []string{"none", "disorder"} {
				s := streamed(map[string]any{"pattern": pattern, "attack": map[string]any{"kind": attack, "share": 0.1}}, "honest_error", "median_sample_error", "instability_ms", "refused", "displacement_ms")
				change(&s)
				o := observe(t, s, openLine)
				for name, values := range o.Samples {
					require.Len(t, values, 1, "%s of %s on %s", name, pattern, network)
					assert.False(t, math.IsNaN(values[0]) || math.IsInf(values[0], 0), "%s of %s on %s", name, pattern, network)
				}
			}
		}
	}
}

func TestTooManyFramesBlameThatKey(t *testing.T) {
	twoSlices := World{func(name string) (trial.RTTs, error) {
		if name != "line:1" && name != "line:2" {
			return nil, fmt.Errorf("no dataset %s", name)
		}
		return openLine(name)
	}}
	spec := streamed(nil, "changes")
	assert.EqualError(t, twoSlices.Check(spec), "network.frames: 3 is not valid; expected at most 2, the number of time slices in dataset line")
	spec.Network["dataset"] = "other"
	assert.EqualError(t, twoSlices.Check(spec), "network.dataset: no dataset other:1")
}

func TestBadDefinitionsBlameTheKey(t *testing.T) {
	for key, system := range map[string]map[string]any{
		"system.preset":            {"preset": "best"},
		"system.dimensions":        {"dimensions": 0},
		"system.filter_window":     {"filter_window": 99},
		"system.update_rule":       {"update_rule": "sometimes"},
		"system.tau":               {"update_rule": "energy", "update_window": 8},
		"system.neighbour_choice":  {"neighbour_choice": "near"},
		"system.unknown":           {"unknown": 1},
		"system.adjustment_window": {"adjustment_window": -1},
	} {
		var blamed *trial.KeyError
		require.ErrorAs(t, World{openLine}.Check(streamed(system, "changes")), &blamed, key)
		assert.Equal(t, key, blamed.Key)
	}
	var blamed *trial.KeyError
	require.ErrorAs(t, World{openLine}.Check(streamed(nil, "speed")), &blamed)
	assert.Equal(t, "measure.0", blamed.Key)
	assert.NoError(t, World{openLine}.Check(streamed(nil, "changes")))
}
