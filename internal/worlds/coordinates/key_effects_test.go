package coordinates

import (
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/datasets"
	"github.com/swimlab/swimlab/internal/trial"
)

type section = map[string]any

var syntheticStore = datasets.NewStore("")

// recording is a dataset with time slices. Without a slice's number, its name stands for the first one.
type recording []table

func (r recording) open(name string) (trial.RTTs, error) {
	if strings.HasPrefix(name, "synthetic") {
		return syntheticStore.Open(name)
	}
	_, number, _ := strings.Cut(name, ":")
	slice, _ := strconv.Atoi(number)
	return r[max(slice, 1)-1], nil
}

// drawRecording returns four slices of asymmetric RTTs that lack about a given fraction of the pairs. A ring of pairs is
// always measured, so that the network is connected.
func drawRecording(rng *rand.Rand, n int, missing float64) recording {
	r := recording{scattered(n, 5), scattered(n, 5), scattered(n, 5), scattered(n, 5)}
	for i := range n {
		for j := range i {
			isMissing := rng.Float64() < missing && i-j > 1 && i-j < n-1
			for _, slice := range r {
				for _, rtt := range []*time.Duration{&slice[i][j], &slice[j][i]} {
					if *rtt = time.Duration(float64(*rtt) * (1 + rng.Float64())); isMissing {
						*rtt = 0
					}
				}
			}
		}
	}
	return r
}

func (r recording) reverseHosts() (reversed recording) {
	for _, slice := range r {
		var rows table
		for _, row := range slices.Backward(slice) {
			rows = append(rows, slices.Clone(row))
			slices.Reverse(rows[len(rows)-1])
		}
		reversed = append(reversed, rows)
	}
	return reversed
}

// withKeys returns a copy of a trial with keys such as system.attack.kind set, or removed if their value is nil.
func withKeys(s trial.Spec, keys section) trial.Spec {
	root := section{"system": s.System, "network": s.Network, "run": s.Run}
	for key, value := range keys {
		at, path := root, strings.Split(key, ".")
		for _, step := range path[:len(path)-1] {
			inner, _ := at[step].(section)
			at[step] = maps.Collect(maps.All(inner))
			at = at[step].(section)
		}
		if at[path[len(path)-1]] = value; value == nil {
			delete(at, path[len(path)-1])
		}
	}
	s.System, s.Network, s.Run = root["system"].(section), root["network"].(section), root["run"].(section)
	return s
}

func pick[T any](rng *rand.Rand, choices ...T) T { return choices[rng.IntN(len(choices))] }

func drawTrial(rng *rand.Rand) trial.Spec {
	s := spec(nil, "median_relative_error", "rms_error_ms")
	s.Seed = rng.Uint64()
	network := pick(rng, section{}, section{"network.asymmetric": "directed"}, section{"network.frames": 3}, section{"network.frames": 3},
		section{"network.dataset": "synthetic-internet:16"}, section{"network.dataset": "synthetic-internet:16", "network.frames": 3},
		section{"system.data_centres": 8, "system.servers": 2})
	if method := pick(rng, "vivaldi", "vivaldi", "landmarks", "direct"); method != "vivaldi" {
		s = withKeys(s, section{"system.method": method, "system.starts": 1})
		if method == "landmarks" {
			s.System["landmarks"] = 6
		}
		return withKeys(s, network)
	}
	s = withKeys(s, pick(rng, section{"system.neighbours": 4}, section{"system.neighbours": 4}, section{"system.pattern": pick(rng, patterns[1:]...)}))
	length := pick(rng, section{"run.samples": 32}, section{"run.duration": "32s"})
	if network["network.frames"] != nil {
		length = section{"run.passes": 3}
	}
	return withKeys(withKeys(s, network), length)
}

// keyChanges has two values for each key, and the other keys that it needs.
var keyChanges = []struct {
	key      string
	from, to any
	needs    section
}{
	{"system.landmark_choice", "medians", "random", nil},
	{"system.pattern", "random", "ring", section{"system.neighbours": nil}},
	{"system.neighbours", 2, 3, nil},
	{"system.neighbour_choice", "random", "near_half", nil},
	{"system.near_within", "150ms", "190ms", section{"system.neighbour_choice": "near_far", "system.far_share": 1}},
	{"system.far_share", 0.2, 0.8, section{"system.neighbour_choice": "near_far", "system.near_within": "170ms"}},
	{"system.burst", 1, 5, section{"system.pattern": "gossip", "system.neighbours": nil}},
	{"system.data_centres", 8, 9, nil},
	{"system.servers", 2, 3, nil},
	{"system.objective", "absolute", "relative", nil},
	{"system.landmarks", 5, 7, nil},
	{"system.preset", "paper", "serf", nil},
	{"system.dimensions", 2, 3, nil},
	{"system.height", false, true, nil},
	{"system.cc", 0.1, 0.3, nil},
	{"system.filter_window", 0, 3, section{"network.noise": 0.3}},
	{"system.guards.max_step", "1ms", "0s", nil},
	{"system.layers", nil, []any{"frog"}, nil},
	{"system.attack", nil, section{"kind": "disorder"}, nil},
	{"system.attack", nil, section{"kind": "disorder", "share": 0.3}, nil},
	{"system.attack", nil, section{"kind": "lure", "share": 0.3}, section{"run.attack_after": 30}},
	{"system.attack.share", 0.2, 0.9, section{"system.attack.kind": "repulsion"}},
	{"network.asymmetric", "mean", "directed", section{"network.dataset": "test"}},
	{"network.frames", 2, 4, nil},
	{"network.noise", 0, 0.3, nil},
	{"network.churn", 0, 0.3, nil},
	{"run.samples_per_frame", 4, 5, nil},
	{"run.attack_after", 0, 8, section{"system.attack": section{"kind": "disorder", "share": 0.3}}},
}

// try runs a trial. told has the error or the warnings that its author would see.
func try(t *testing.T, s trial.Spec, r recording) (seen trial.Observations, told string) {
	t.Helper()
	w := World{r.open}
	if err := w.Check(s); err != nil {
		return seen, "error: " + err.Error()
	}
	var err error
	if !assert.NotPanics(t, func() { seen, err = w.Run(t.Context(), s) }, "%v", s) {
		return seen, "error: panic"
	}
	if err != nil {
		return seen, "error: " + err.Error()
	}
	return seen, strings.Join(Warnings(s), " ")
}

func TestEveryKeyHasItsEffectOrIsReported(t *testing.T) {
	rng, hadEffect := rand.New(rand.NewPCG(1, 2)), map[string]bool{}
	for range 40 {
		base, r := drawTrial(rng), drawRecording(rng, 16, pick(rng, 0, 0, 0.3, 0.85))
		if _, told := try(t, base, r); strings.HasPrefix(told, "error: system.neighbours") {
			assert.NotNil(t, base.System["neighbours"], "%v is rejected for a key that it can't have: %s", base, told)
		}
		for _, c := range keyChanges {
			s := withKeys(base, c.needs)
			before, toldBefore := try(t, withKeys(s, section{c.key: c.from}), r)
			after, toldAfter := try(t, withKeys(s, section{c.key: c.to}), r)
			told := toldBefore + toldAfter
			if strings.Contains(told, "error: ") || strings.Contains(told, c.key+" has no effect") {
				continue
			}
			differs := !reflect.DeepEqual(before.Samples, after.Samples)
			hadEffect[c.key] = hadEffect[c.key] || differs
			assert.True(t, differs, "%s: %v gives the same results as %v in %v", c.key, c.to, c.from, s)
		}
	}
	for _, c := range keyChanges {
		assert.True(t, hadEffect[c.key], "no trial accepted %s", c.key)
	}
}

// Nodes that barely move miss each pair by its RTT, so their errors show which RTTs are graded.
func TestMetricsDependOnlyOnMeasuredRTTs(t *testing.T) {
	rng := rand.New(rand.NewPCG(3, 4))
	for range 20 {
		r := drawRecording(rng, 8+rng.IntN(8), pick(rng, 0.3, 0.6))
		s := spec(section{"neighbours": 1, "height": false, "cc": 1e-9}, "median_absolute_error_ms", "node_median_absolute_error_ms",
			"rms_error_ms", "triangle_violations", "detour_share", "triangle_ratio_cdf")
		s = withKeys(s, section{"run.rounds": 1, "network.asymmetric": pick(rng, "mean", "directed")})
		if rng.IntN(3) == 0 {
			s.System["data_centres"] = r[0].Len()
		}
		want := observe(t, s, r.open)
		others := map[string]trial.Observations{
			"estimates": observe(t, withKeys(s, section{"network.unmeasured": pick(rng, trial.ByShortestPath, trial.ByCoordinates)}), r.open),
		}
		if s.System["data_centres"] == nil {
			others["the order of the hosts"] = observe(t, s, r.reverseHosts().open)
		}
		for cause, got := range others {
			for metric, values := range want.Samples {
				assert.InDeltaSlice(t, values, got.Samples[metric], 0.01, "%s depends on %s", metric, cause)
			}
			assert.True(t, reflect.DeepEqual(want.Series, got.Series), "triangle_ratio_cdf depends on %s", cause)
		}
	}
}

func TestSamplesOfEstimatedPairsAreNotGraded(t *testing.T) {
	s := specOf(nil, section{"samples": 38}, "median_sample_error")
	s.Network["unmeasured"] = trial.ByShortestPath
	w := started(t, s, star().open)
	require.NoError(t, w.run(t.Context()))
	assert.Len(t, w.stream.errors, 2*19, "in one pass, the center and each other node sample each other once")
}

func TestNearHalfUsesTheMedianRTTOverFrames(t *testing.T) {
	r := recording{scattered(12, 0), scattered(12, 0), scattered(12, 0)}
	r[0][0][5], r[1][0][7], r[2][0][7] = time.Microsecond, time.Millisecond, time.Millisecond
	s := withKeys(spec(section{"neighbours": 2, "neighbour_choice": "near_half"}), section{"network.frames": 3})
	assert.Equal(t, 7, started(t, s, r.open).contacts.everPeers()[0][0])
}

func TestFramesOfASyntheticDatasetAreOneNetwork(t *testing.T) {
	for _, name := range []string{"synthetic-internet:16", "synthetic-internet:16:7", "synthetic-grid:16"} {
		s := withKeys(spec(section{"neighbours": 4}), section{"network.dataset": name, "network.frames": 3})
		require.NoError(t, World{recording{}.open}.Check(s))
		want, err := recording{}.open(name)
		require.NoError(t, err)
		assert.True(t, reflect.DeepEqual([]trial.RTTs{want, want, want}, started(t, s, recording{}.open).hosts.slices), name)
		assert.Contains(t, fmt.Sprint(Warnings(s)), "all frames have the same RTTs")
	}
}

func TestFittingMethodsRejectOnlyWhatTheyWouldIgnore(t *testing.T) {
	r := drawRecording(rand.New(rand.NewPCG(5, 6)), 20, 0)
	for _, c := range []struct {
		keys   section
		blamed string
	}{
		{section{}, ""},
		{section{"system.attack": section{"kind": "disorder", "share": 0}}, ""},
		{section{"network.frames": 1}, ""},
		{section{"system.attack": section{"kind": "disorder", "share": 0.5}}, "system.attack"},
		{section{"network.frames": 2}, "network.frames"},
		{section{"network.frames": 1, "network.churn": 0.1}, "network.frames"},
	} {
		for _, system := range []section{{"method": "direct"}, {"method": "landmarks", "landmarks": 5}} {
			err := World{r.open}.Check(withKeys(spec(system), c.keys))
			if c.blamed == "" {
				assert.NoError(t, err, c.keys)
			} else if key, is := errors.AsType[*trial.KeyError](err); assert.True(t, is, c.keys) {
				assert.Equal(t, c.blamed, key.Key)
			}
		}
	}
}

func TestLandmarksNeedEnoughWellMeasuredNodes(t *testing.T) {
	s := spec(section{"method": "landmarks", "landmarks": 5})
	assert.ErrorContains(t, World{star().open}.Check(s), "only 1 of the nodes in test qualify; set network.unmeasured")
	assert.NoError(t, World{star().open}.Check(withKeys(s, section{"network.unmeasured": trial.ByShortestPath})))
}

func TestReplacingANodeIsNotAMove(t *testing.T) {
	s := streamed(section{"attack": section{"kind": "isolation", "share": 0.2}}, "frame_movement_ms", "instability_ms", "victim_displacement_ms")
	seen := observe(t, withKeys(s, section{"network.churn": 0.2, "run.samples_per_frame": 1}), openLine)
	assert.InEpsilon(t, one(t, seen, "instability_ms"), one(t, seen, "frame_movement_ms"), 1e-9, "a frame has one step")
	assert.Empty(t, seen.Samples["victim_displacement_ms"])
}

func TestDataCentresAverageBothDirections(t *testing.T) {
	const short, long = 20 * time.Millisecond, 100 * time.Millisecond
	s := withKeys(spec(section{"data_centres": 3, "servers": 1, "neighbours": 1}), section{"network.asymmetric": "directed"})
	h := started(t, s, table{{0, short, short}, {long, 0, short}, {long, long, 0}}.open).hosts
	assert.InDelta(t, 60, inMs(h.at(0, 1)), 1)
}

func TestLargestAttackLeavesOneNodeHonest(t *testing.T) {
	s := spec(section{"neighbours": 2, "attack": section{"kind": "disorder", "share": 0.9}})
	assert.Equal(t, 4, started(t, s, scattered(5, 0).open).liars.count)
}

func TestGeneratedTopologyViolatesNoTriangleInequality(t *testing.T) {
	s := withKeys(spec(nil, "triangle_ratio_cdf"), section{"network.dataset": nil, "network.transit_stub.hosts": 4, "run.rounds": 1})
	ratios := observe(t, s, nil).Series["triangle_ratio_cdf"]
	assert.InDelta(t, 1, ratios.Y[slices.Index(ratios.X, 1)], 0)
}

// A sweep accepts a key that any of its methods reads, so the others would seem immune to noise.
func TestFittingMethodsWarnThatTheyIgnoreNoise(t *testing.T) {
	s := withKeys(spec(nil), section{"network.noise": 0.2})
	assert.Empty(t, Warnings(s))
	assert.Contains(t, fmt.Sprint(Warnings(withKeys(s, section{"system.method": "direct"}))), "network.noise has no effect")
}
