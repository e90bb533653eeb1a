package coordinates

import "time"

// choices is what came of all requests: for each the true round trip to the
// instance chosen, by each policy, and to the one that is nearest.
type choices struct {
	best, coordinates, random, roundRobin []time.Duration
}

// choices lets every node look for the nearest of some services, each time k
// other random nodes. Three policies choose: by the coordinates, at random, and
// round-robin over the instances for all clients together.
func (v *view) choices() *choices {
	if v.chosen != nil {
		return v.chosen
	}
	c := &choices{}
	v.chosen = c
	rng := v.draws(streamRequests)
	turn := 0
	for i := range v.hosts.n {
		peers := v.hosts.peers(i, nil)
		if len(peers) == 0 { // It has only estimated RTTs.
			continue
		}
		k := min(v.Services, len(peers))
		for range v.Requests {
			shuffle(rng, peers)
			services := peers[:k]
			nearest, chosen := services[0], services[0]
			for _, s := range services[1:] {
				if s.rtt < nearest.rtt {
					nearest = s
				}
				if v.Distance(i, int(s.node)) < v.Distance(i, int(chosen.node)) {
					chosen = s
				}
			}
			c.best = append(c.best, nearest.rtt)
			c.coordinates = append(c.coordinates, chosen.rtt)
			c.random = append(c.random, services[rng.IntN(k)].rtt)
			c.roundRobin = append(c.roundRobin, services[turn%k].rtt)
			turn++
		}
	}
	return c
}

// stretch is the round trip to whom a policy chose over that to the nearest.
func (c *choices) stretch(chosen []time.Duration) []float64 {
	out := make([]float64, len(chosen))
	for i := range out {
		out[i] = float64(chosen[i]) / float64(c.best[i])
	}
	return out
}

// regret is how much longer the round trip is than that to the nearest, in ms.
func (c *choices) regret(chosen []time.Duration) []float64 {
	out := make([]float64, len(chosen))
	for i := range out {
		out[i] = inMs(chosen[i] - c.best[i])
	}
	return out
}

// right is the share of requests for which the nearest was chosen.
func (c *choices) right(chosen []time.Duration) float64 {
	n := 0
	for i := range chosen {
		if chosen[i] == c.best[i] {
			n++
		}
	}
	return float64(n) / float64(len(chosen))
}

// mean of values, in their order. It is NaN without any, which leaves a metric without a value.
func mean(xs []float64) float64 {
	sum := 0.0
	for _, x := range xs {
		sum += x
	}
	return sum / float64(len(xs))
}
