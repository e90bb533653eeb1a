package coordinates

import (
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"time"

	"github.com/swimlab/swimlab/internal/trial"
)

// findLandmarkCandidates returns the nodes that have an RTT to at least half of the others.
func (h *hosts) findLandmarkCandidates() (fit []int) {
	for i := range h.n {
		measured := 0
		for j := range h.n {
			if h.mean(i, j) != 0 {
				measured++
			}
		}
		if 2*measured >= h.n-1 {
			fit = append(fit, i)
		}
	}
	return fit
}

// checkLandmarks returns an error if the dataset is too sparse for the number of landmarks.
func (p *plan) checkLandmarks(h *hosts) error {
	if p.Method != "landmarks" {
		return nil
	}
	count, advice := len(h.findLandmarkCandidates()), "set network.unmeasured to estimate the missing RTTs"
	if count >= p.Landmarks {
		return nil
	}
	most := 0
	if count > p.Dimensions+1 {
		most, advice = count, fmt.Sprintf("use at most %d, or %s", count, advice)
	}
	return &trial.KeyError{Key: "system.landmarks", Most: most, Err: fmt.Errorf("each of the %d landmarks needs an RTT to half of the other nodes, "+
		"but only %d of the nodes in %s qualify; %s", p.Landmarks, count, p.Dataset, advice)}
}

// chooseLandmarks chooses among the candidates: at random, or one in the middle of each of as many clusters as
// there are to be (k-medoids from starts as far apart as can be), after the cluster medians of GNP.
func (p *plan) chooseLandmarks(h *hosts, rng *rand.Rand) []int {
	fit := h.findLandmarkCandidates()
	if p.LandmarkChoice == "random" || len(fit) == p.Landmarks {
		shuffle(rng, fit)
		chosen := fit[:p.Landmarks]
		slices.Sort(chosen)
		return chosen
	}
	return h.medians(fit, p.Landmarks, rng.IntN(len(fit)))
}

// medianRounds is more than the clusters of any dataset take to settle.
const medianRounds = 50

func (h *hosts) medians(of []int, count, first int) []int {
	// A pair without a round trip is farther apart than any other.
	apart := func(i, j int) time.Duration {
		if d := h.mean(i, j); d != 0 || i == j {
			return d
		}
		return time.Hour
	}
	nearest := func(i int, centres []int) (cluster int, d time.Duration) {
		d = math.MaxInt64
		for c, centre := range centres {
			if away := apart(i, centre); away < d {
				cluster, d = c, away
			}
		}
		return cluster, d
	}
	centres := []int{of[first]}
	for len(centres) < count {
		farthest, most := 0, time.Duration(-1)
		for _, i := range of {
			if _, d := nearest(i, centres); d > most {
				farthest, most = i, d
			}
		}
		centres = append(centres, farthest)
	}
	for range medianRounds {
		clusters := make([][]int, count)
		for _, i := range of {
			c, _ := nearest(i, centres)
			clusters[c] = append(clusters[c], i)
		}
		moved := false
		for c, members := range clusters {
			best, least := centres[c], time.Duration(math.MaxInt64)
			for _, i := range members {
				var sum time.Duration
				for _, j := range members {
					sum += apart(i, j)
				}
				if sum < least {
					best, least = i, sum
				}
			}
			moved = moved || best != centres[c]
			centres[c] = best
		}
		if !moved {
			break
		}
	}
	slices.Sort(centres)
	return centres
}
