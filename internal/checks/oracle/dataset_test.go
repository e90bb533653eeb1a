package oracle

import (
	"cmp"
	"fmt"
	"hash/crc32"
	"math"
	"math/rand/v2"
	"slices"
	"time"

	"gonum.org/v1/gonum/mat"

	"github.com/swimlab/swimlab/datasets"
	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/worlds"
)

var regions = []string{"Africa", "Asia", "Eurasia", "Europe", "North America", "Oceania", "South America"}

// datasetName encodes the arguments of openDataset.
func datasetName(nodes, percentMissing, seed int) string {
	return fmt.Sprintf("random-%d-%d-%d", nodes, percentMissing, seed)
}

// openDataset generates the RTTs between random points in a square. It stretches each one at random, so that the two
// directions differ, and so do the time slices NAME:1, NAME:2, and so on.
func openDataset(name string) (trial.RTTs, error) {
	var n, percentMissing, seed int
	if _, err := fmt.Sscanf(name, "random-%d-%d-%d", &n, &percentMissing, &seed); err != nil {
		return nil, fmt.Errorf("dataset %s: %w", name, err)
	}
	rng := rand.New(rand.NewPCG(uint64(seed), 4))
	side := pick(rng, 10.0, 60, 150) // in ms
	nodes, places := make([]datasets.Node, n), make([]vector, n)
	for i := range n {
		nodes[i] = datasets.Node{Name: fmt.Sprint("site", i), Location: datasets.Location{City: "City", Region: pick(rng, regions...)}}
		places[i] = vector{side * rng.Float64(), side * rng.Float64()}
	}
	rng = rand.New(rand.NewPCG(uint64(crc32.ChecksumIEEE([]byte(name))), 5))
	rtts := make([]time.Duration, n*n)
	for k := range rtts {
		if i, j := k/n, k%n; i != j && rng.IntN(100) >= percentMissing {
			ms := (1 + places[i].minus(places[j]).length()) * (1 + rng.Float64())
			rtts[k] = duration(ms / 1000).Round(4 * time.Nanosecond) // so that halves and means are exact
		}
	}
	return datasets.New(nodes, rtts, nil)
}

func milliseconds(d time.Duration) float64 { return float64(d) / float64(time.Millisecond) }

// A matrix returns the true RTT from one member to another in milliseconds, or NaN if it wasn't measured.
type matrix func(from, to int) float64

func readMatrix(name string) matrix {
	data := must(openDataset(name))
	return func(from, to int) float64 {
		if rtt, ok := data.RTT(from, to); ok {
			return milliseconds(rtt)
		}
		return math.NaN()
	}
}

func exists(value float64) bool { return !math.IsNaN(value) }

// symmetric returns the mean of a pair's measured directions.
func (rtt matrix) symmetric(a, b int) float64 {
	there, back := rtt(a, b), rtt(b, a)
	switch {
	case !exists(there):
		return back
	case !exists(back):
		return there
	}
	return (there + back) / 2
}

var datasetMetrics = worlds.CrossCheckedVivaldi["dataset"]

func (rtt matrix) measureTriangles(out *results, nodes int) {
	var ratios, notable []float64
	for a := range nodes {
		for b := range a {
			for c := range b {
				if sides := sorted([]float64{rtt(a, b), rtt(b, c), rtt(a, c)}); exists(sum(sides)) {
					direct, indirect := sides[2], sides[0]+sides[1]
					ratios = append(ratios, direct/indirect)
					notable = append(notable, indicator(direct-indirect > max(1, 0.05*indirect)))
				}
			}
		}
	}
	out.addCurve("triangle_ratio_cdf", cdf(ratios), steps(0.5, 2.5, 0.01)...)
	out.add("triangle_violations", fractionOf(ratios, func(r float64) bool { return r > 1+1e-9 }))
	out.add("triangle_violations_notable", mean(notable))
}

// bestDetour returns the shortest path through one other node, or +Inf.
func (rtt matrix) bestDetour(a, b, nodes int) float64 {
	best := math.Inf(1)
	for via := range nodes {
		if detour := rtt(a, via) + rtt(via, b); detour < best {
			best = detour
		}
	}
	return best
}

func (rtt matrix) measureDetours(out *results, nodes int) {
	var lengths []float64 // of each pair's best detour, relative to its direct path
	for a := range nodes {
		for b := range a {
			if exists(rtt(a, b)) {
				lengths = append(lengths, rtt.bestDetour(a, b, nodes)/rtt(a, b))
			}
		}
	}
	out.add("detour_share", fractionOf(lengths, func(l float64) bool { return l < 1 }))
	out.add("detour_20_share", fractionOf(lengths, func(l float64) bool { return l <= 0.8 }))
}

func (rtt matrix) measureDirections(out *results, nodes int) {
	squares := make([][]float64, nodes)
	for a := range nodes {
		for b := range nodes {
			ms := rtt(a, b)
			if !exists(ms) {
				ms = rtt.bestDetour(a, b, nodes)
			}
			if a == b || math.IsInf(ms, 1) {
				ms = 0
			}
			squares[a] = append(squares[a], ms*ms)
		}
	}
	means := each(squares, mean)
	centered := mat.NewSymDense(nodes, nil)
	for a := range nodes {
		for b := range a + 1 {
			centered.SetSym(a, b, -(squares[a][b]-means[a]-means[b]+mean(means))/2)
		}
	}
	var eigen mat.EigenSym
	if !eigen.Factorize(centered, false) {
		return
	}
	values := each(eigen.Values(nil), func(v float64) float64 { return math.Round(v*1000) / 1000 })
	slices.SortFunc(values, func(a, b float64) int { return cmp.Compare(math.Abs(b), math.Abs(a)) })
	share := func(rank float64) []float64 { return []float64{values[int(rank)-1] / values[0]} }
	out.addCurve("direction_share", share, steps(1, float64(min(20, nodes)), 1)...)
}
