package doctest

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"gonum.org/v1/gonum/floats"
	"gonum.org/v1/gonum/stat"
)

// starvedResults sums up each line of the recording of starved processes, as starved.N.
// No page quotes line 2, a run without chrt, which starved the healthy members too.
func starvedResults(t *testing.T) results {
	type side struct {
		Read           float64 `json:"datagrams_read"`
		CPU            float64 `json:"cpu_s"`
		FalsePositives float64 `json:"false_positives"`
	}
	known := results{}
	for line := range strings.Lines(read(t, "experiments/agreement/recorded/starved.jsonl")) {
		var r struct {
			Starved, Busy float64
			BusyShare     float64     `json:"busy_share"`
			AtStarved     side        `json:"at_starved"`
			AtHealthy     side        `json:"at_healthy"`
			Stalls        [][]float64 `json:"stalls_ms"`
			Runs          [][]float64 `json:"runs_ms"`
		}
		require.NoError(t, json.Unmarshal([]byte(line), &r))
		stalls, runs := slices.Concat(r.Stalls...), slices.Concat(r.Runs...)
		slices.Sort(stalls)
		stallsOfAll := float64(len(stalls)) * r.Starved / float64(len(r.Stalls))
		known[fmt.Sprint("starved.", len(known)+1)] = map[string]string{"measured": strings.ReplaceAll(strings.TrimSpace(fmt.Sprintln(
			100*floats.Sum(stalls)/(floats.Sum(stalls)+floats.Sum(runs)),
			stat.Quantile(0.5, stat.Empirical, stalls, nil), stat.Quantile(0.99, stat.Empirical, stalls, nil),
			stat.Mean(runs, nil), 1e3*r.AtStarved.CPU/stallsOfAll, 1e6*r.AtStarved.CPU/r.AtStarved.Read,
			r.AtStarved.FalsePositives, r.AtHealthy.FalsePositives, 100*r.BusyShare/r.Busy,
		)), " ", ", ")}
	}
	return known
}
