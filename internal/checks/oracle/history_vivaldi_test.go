package oracle

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
)

var vivaldiSystems = []string{
	"preset: paper",
	"preset: paper, height: false",
	"preset: paper, time_step: constant, delta: 0.2",
	"preset: paper, filter_window: 3, filter_percentile: 50",
	"preset: paper, update_rule: energy, update_window: 2, tau: 2ms",
	"preset: serf",
	"preset: recommended",
}

func randomVivaldiHistory(t *testing.T, seed int) (history, outcome) {
	rng := rand.New(rand.NewPCG(uint64(seed), 7))
	return firstAccepted(t, func() history { return drawVivaldiHistory(rng, seed) })
}

// drawVivaldiHistory draws a trial of standalone Vivaldi. It lasts fewer than 50 time units, so that each frame or
// turn has a snapshot. Latencies change from one frame of a dataset to the next.
func drawVivaldiHistory(rng *rand.Rand, seed int) history {
	nodes, percentMissing, turns := 6+rng.IntN(5), pick(rng, 0, 0, 30), 8+rng.IntN(15)
	h := history{
		seed: seed,
		system: fmt.Sprintf("protocol: vivaldi, %s, dimensions: %d, %s", pick(rng, vivaldiSystems...), 2+rng.IntN(2),
			pick(rng, "neighbours: 2", "neighbours: 3", "pattern: "+pick(rng, "random", "round_robin", "gossip", "sweep", "ring", "tree"))),
		network: "dataset: " + datasetName(nodes, percentMissing, seed) + pick(rng, "", "", "", ", noise: 0.2"),
		length:  fmt.Sprintf(pick(rng, "samples: %d", "duration: %ds", "duration: %ds, every: 2s"), turns),
		metrics: slices.Concat(errorMetrics, heightMetrics, movementMetrics, sampleMetrics, unseenMetrics),
	}
	switch pick(rng, "plain", "rounds", "directed", "join", "join", "frames", "frames", "churn") {
	case "plain":
		h.metrics = append(h.metrics, datasetMetrics...)
	case "rounds":
		h.length = fmt.Sprint("rounds: ", turns/2)
		h.metrics = append(h.metrics, datasetMetrics...)
	case "directed":
		h.network += ", asymmetric: directed"
	case "join":
		h.length = fmt.Sprintf("duration: %ds", turns)
		h.faults = []string{fmt.Sprintf("{at: %ds, join: {nodes: %d}}", 1+rng.IntN(turns-1), 1+rng.IntN(3))}
		h.metrics = append(h.metrics, newcomerMetrics...)
	case "churn": // the rows don't show which moves are replacements
		h.network += ", churn: 0.1"
		h.metrics = slices.Concat(errorMetrics, heightMetrics)
		fallthrough
	case "frames":
		h.network += fmt.Sprint(", frames: ", turns/2)
		h.length = fmt.Sprintf("samples_per_frame: %d, passes: %d", pick(rng, 1, 1, 3), 1+rng.IntN(2))
	}
	if rng.IntN(3) == 0 {
		kind := pick(rng, "disorder", "repulsion", "lure", "isolation", "isolation")
		h.system += fmt.Sprintf(", attack: {kind: %s, share: 0.25}", kind)
		h.length += fmt.Sprint(", attack_after: ", 1+rng.IntN(turns-1))
		if kind == "isolation" {
			h.metrics = append(h.metrics, victimMetrics...)
		}
		if strings.Contains(h.network, "churn") { // the rows don't show whether the victim was replaced
			h.metrics = slices.DeleteFunc(h.metrics, func(name string) bool { return name == "victim_displacement_ms" })
		}
	} else if percentMissing == 0 && !strings.Contains(h.network, "frames") {
		h.system += fmt.Sprintf(", services: %d, requests: 2", nodes-1)
		h.metrics = append(h.metrics, serviceMetrics...)
	}
	return h
}
