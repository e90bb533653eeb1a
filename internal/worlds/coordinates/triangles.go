package coordinates

import (
	"github.com/swimlab/swimlab/datasets"
	"github.com/swimlab/swimlab/internal/trial"
)

// triangles are the statistics of the round trips and their triangle inequalities.
func (v *view) triangles() *datasets.Statistics {
	if v.summary == nil {
		set, err := datasets.FromFunc(v.hosts.n, v.hosts.at)
		if err != nil {
			panic(err) // load refuses what FromFunc would
		}
		summary := datasets.Summarize(set)
		v.summary = &summary
	}
	return v.summary
}

// hasFixedRTTs reports whether a trial's RTTs are the same for every seed. The seed generates a transit-stub network, and
// chooses the hosts that become data centers.
func hasFixedRTTs(spec trial.Spec) bool {
	p, err := decodeAny(spec)
	return err == nil && p.network.TransitStub == nil && p.DataCentres == 0
}

// The grid of triangle_ratio_cdf: 0.5, 0.51, … 2.5. No ratio is below a half.
const (
	ratioFirst   = 50
	ratioSteps   = 200
	ratioPerUnit = 100
)

// triangleRatios is the distribution of longest side over the sum of the others.
func (h *hosts) triangleRatios() trial.Series {
	var counts [ratioSteps + 2]int
	total := 0
	rtt := h.meanMatrix()
	for i := range h.n {
		from := rtt[i*h.n:]
		for j, ij := range from[:i] {
			if ij == 0 {
				continue
			}
			to := rtt[j*h.n:]
			for k, ik := range from[:j] {
				jk := to[k]
				if ik == 0 || jk == 0 {
					continue
				}
				longest := max(ij, ik, jk)
				others := ij + ik + jk - longest
				if h.topology.nodes != nil && longest > others { // A generated topology has no violations, except by rounding.
					longest = others
				}
				// The first place of the grid that is not below the ratio.
				at := (longest*ratioPerUnit + others - 1) / others
				counts[min(max(at-ratioFirst, 0), ratioSteps+1)]++
				total++
			}
		}
	}
	s := trial.Series{X: make([]float64, ratioSteps+1), Y: make([]float64, ratioSteps+1)}
	below := 0
	for i := range s.X {
		below += counts[i]
		s.X[i], s.Y[i] = float64(ratioFirst+i)/ratioPerUnit, float64(below)/float64(max(total, 1))
	}
	return s
}
