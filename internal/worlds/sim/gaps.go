package sim

import (
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"time"

	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/scenario"
	"github.com/swimlab/swimlab/vivaldi"
)

// recordings are a dataset's round trips, with estimates for the pairs of hosts that
// nobody measured.
type recordings struct {
	trial.RTTs
	unmeasured string
	paths      [][]time.Duration   // the shortest ways from a host, once they are needed
	population *vivaldi.Population // the hosts' coordinates, once they are needed
}

// roundTrip is the one recorded from i to j, or else from j to i; false where neither
// direction was measured.
func (r *recordings) roundTrip(i, j int) (time.Duration, bool) {
	if rtt, ok := r.RTT(i, j); ok {
		return rtt, true
	}
	return r.RTT(j, i)
}

// gaps is the share of the pairs of some hosts that were not measured.
func (r *recordings) gaps(hosts []int) float64 {
	missing, pairs := 0, 0
	for a, i := range hosts {
		for _, j := range hosts[:a] {
			if _, ok := r.roundTrip(i, j); !ok {
				missing++
			}
			pairs++
		}
	}
	return float64(missing) / float64(max(pairs, 1))
}

// unmeasured is the share of the pairs of hosts in use that the dataset lacks.
func (c *Cluster) unmeasured() float64 {
	if c.links.rtts == nil {
		return 0
	}
	return c.links.rtts.gaps(slices.Compact(slices.Sorted(slices.Values(c.links.host))))
}

// most is the share of unmeasured pairs from which on a scenario has to say what takes
// their place.
const most = 0.1

// check says whether the scenario's choice for unmeasured pairs can be followed.
func (r *recordings) check(dataset string) error {
	hosts := make([]int, r.Len())
	for i := range hosts {
		hosts[i] = i
	}
	gaps := r.gaps(hosts)
	if gaps == 0 {
		return nil
	}
	why := fmt.Errorf("%.3g %% of the pairs of hosts in %s were not measured", 100*gaps, dataset)
	if r.unmeasured == scenario.Refuse || r.unmeasured == "" && gaps > most {
		return &trial.KeyError{Key: "network.unmeasured", Err: why, Want: "shortest_path or coordinates, which estimate their latency, or another dataset"}
	}
	for j, path := range r.from(0) {
		if path == math.MaxInt64 {
			return &trial.KeyError{Key: "network.dataset", Err: fmt.Errorf("%w, and none links host 0 with host %d by way of others", why, j), Want: "a dataset whose hosts are linked"}
		}
	}
	return nil
}

// estimate is the round trip of a pair that was not measured.
func (r *recordings) estimate(i, j int) time.Duration {
	if r.unmeasured != scenario.ByCoordinates {
		return r.from(i)[j]
	}
	if r.population == nil {
		r.embed()
	}
	return r.population.Distance(i, j)
}

// from has the shortest way from a host to every other over measured pairs (Dijkstra).
func (r *recordings) from(host int) []time.Duration {
	if r.paths == nil {
		r.paths = make([][]time.Duration, r.Len())
	}
	if r.paths[host] != nil {
		return r.paths[host]
	}
	ways := make([]time.Duration, r.Len())
	for i := range ways {
		ways[i] = math.MaxInt64
	}
	ways[host] = 0
	done := make([]bool, len(ways))
	for {
		next := -1
		for i, way := range ways {
			if !done[i] && way < math.MaxInt64 && (next < 0 || way < ways[next]) {
				next = i
			}
		}
		if next < 0 {
			r.paths[host] = ways
			return ways
		}
		done[next] = true
		for i := range ways {
			if rtt, ok := r.roundTrip(next, i); ok && ways[next]+rtt < ways[i] {
				ways[i] = ways[next] + rtt
			}
		}
	}
}

// embed gives every host a coordinate, in the paper's space and from as many random
// samples as settle it. They are the same in every trial.
func (r *recordings) embed() {
	rng := rand.New(rand.NewPCG(0, 0))
	population, err := vivaldi.NewPopulation(vivaldi.Paper(vivaldi.Euclidean(2).WithHeight()), r.Len(), rng)
	if err != nil {
		panic(err) // the paper's settings are valid
	}
	const samples = 1000
	for range samples {
		for i := range r.Len() {
			if j := rng.IntN(r.Len()); i != j {
				if rtt, ok := r.roundTrip(i, j); ok {
					_ = population.Update(i, j, rtt) // refuses a time-out, as the protocol does
				}
			}
		}
	}
	r.population = population
}
