// Two-level coordinates in the style of Pharos (Chen et al., IET Communications, 2009). Each node joins the cluster
// of its nearest anchor. It keeps one Vivaldi coordinate for peers in that cluster, and another for everyone else.
//
// The example shows a custom method that chooses its peers (method.go), and a custom metric that evaluates it.
// It follows summaries of the paper, and isn't a reproduction.
//
// Untuned, it does worse than Vivaldi: `go run . all` reports a median relative error of 13.4% against 11.1% on
// synthetic data, and `go run . run pharos/error --set network.dataset=planetlab490` reports 10.7% against 9.5%.
package main

import (
	"embed"
	"math"
	"slices"
	"time"

	"github.com/swimlab/swimlab/experiments"
)

//go:embed [^.]*.go
var source embed.FS

func main() {
	experiments.Main(source,
		experiments.Coordinates("pharos", keys{Anchors: 3, Neighbors: 8}, start),
		experiments.Measure("p90_symmetric_error", "1", "90th percentile of |predicted-true|/min(predicted, true) over all measured pairs.",
			struct{}{}, measureSymmetricError))
}

// measureSymmetricError penalizes predicting half of an RTT as much as predicting twice the RTT.
func measureSymmetricError(_ *struct{}, t experiments.Trial) func() []float64 {
	return func() []float64 {
		var errs []float64
		nodes := t.Running()
		for i, a := range nodes {
			for _, b := range nodes[:i] {
				if rtt := t.RoundTrip(a, b).Seconds(); rtt > 0 {
					predicted := max(t.Predict(a, b), time.Nanosecond).Seconds()
					errs = append(errs, math.Abs(predicted-rtt)/min(predicted, rtt))
				}
			}
		}
		if len(errs) == 0 {
			return nil
		}
		slices.Sort(errs)
		return []float64{errs[len(errs)*9/10]}
	}
}
