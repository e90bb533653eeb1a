package swim

import (
	"fmt"
	"math"
	"math/rand/v2"
	"slices"

	"github.com/swimlab/swimlab/internal/shell/link"
)

// Choice is a function that selects the peers to contact, such as probe targets or gossip
// recipients, for a [Policy]. It must return at most k distinct members of candidates, or the
// [Node] panics.
//
// The candidates are sorted by ID and never include the local member. The function may reorder the
// slice and return part of it. When it selects indirect probers, target is the member that they
// will ping. Otherwise, target is [Nobody].
type Choice func(candidates []ID, k int, target ID) []ID

// Weighted returns a [Choice] that samples candidates without replacement, with probability
// proportional to their weights. A candidate with weight 0 is never selected. The Choice panics if
// a weight is negative, infinite, or NaN, and it isn't safe for concurrent use.
func Weighted(rng *rand.Rand, weight func(ID) float64) Choice {
	var weights []float64
	return func(candidates []ID, k int, _ ID) []ID {
		weights = weights[:0]
		for _, id := range candidates {
			w := weight(id)
			if !(w >= 0) || math.IsInf(w, 0) {
				panic(fmt.Errorf("swim: a policy gives member %d the weight %v at %s; expected a finite number, 0 or more", id, w, placeOf(weight)))
			}
			weights = append(weights, w)
		}
		var chosen []ID
		for len(chosen) < k {
			at := draw(weights, rng)
			if at < 0 {
				break
			}
			chosen, weights[at] = append(chosen, candidates[at]), 0
		}
		return chosen
	}
}

// draw picks an index in proportion to its weight; -1 if all are 0.
func draw(weights []float64, rng *rand.Rand) (at int) {
	total := 0.0
	for _, w := range weights {
		total += w
	}
	at = -1
	left := float64(rng.Float64() * total)
	for i, w := range weights {
		if w > 0 {
			if at, left = i, left-w; left < 0 {
				break
			}
		}
	}
	return at
}

// choose has a policy pick among the live members other than target, and some that have departed.
func (n *Node) choose(choice Choice, k int, target ID, departed []departed) []ID {
	candidates := n.appendLive(link.TakeBuffer[ID](n.table.Live() + len(departed)))
	defer link.ReturnBuffer(candidates)
	if at := slices.Index(candidates, target); at >= 0 {
		candidates = slices.Delete(candidates, at, at+1)
	}
	for _, d := range departed {
		candidates = append(candidates, d.id)
	}
	if len(candidates) == 0 || k == 0 {
		return nil
	}
	slices.Sort(candidates)
	chosen := choice(append(link.TakeBuffer[ID](len(candidates)), candidates...), k, target) // a Choice may keep its copy
	if !isChoiceOf(candidates, k, chosen) {
		panic(fmt.Errorf("swim: a policy of member %d chose %v; choose at most %d distinct members from the candidates", n.id, chosen, k))
	}
	return chosen
}

// appendLive appends the live members to dst. The tables of very large simulated clusters have a faster way to list them.
func (n *Node) appendLive(dst []ID) []ID {
	if table, is := n.table.(interface{ AppendLive([]ID) []ID }); is {
		return table.AppendLive(dst)
	}
	n.table.Each(func(id ID, e Entry) {
		if e.State.InGroup() {
			dst = append(dst, id)
		}
	})
	return dst
}

// isChoiceOf says whether chosen has at most k different members of candidates, which are sorted.
func isChoiceOf(candidates []ID, k int, chosen []ID) bool {
	for i, id := range chosen {
		if _, is := slices.BinarySearch(candidates, id); !is || i >= k || slices.Contains(chosen[:i], id) {
			return false
		}
	}
	return true
}

func (n *Node) chooseOne(choice Choice) (ID, bool) {
	if chosen := n.choose(choice, 1, Nobody, nil); len(chosen) > 0 {
		return chosen[0], true
	}
	return Nobody, false
}

// probeTarget is whom the member pings in this period.
func (n *Node) probeTarget() (ID, bool) {
	switch {
	case n.policy.ChooseTarget != nil:
		return n.chooseOne(n.policy.ChooseTarget)
	case n.cfg.Selection == RandomTarget:
		return n.table.Pick(n.rng)
	}
	return n.table.Next(n.rng)
}

// helpers appends to dst those whom the member asks to ping its target.
func (n *Node) helpers(dst []ID) []ID {
	if choice := n.policy.ChooseHelpers; choice != nil {
		return append(dst, n.choose(choice, n.cfg.PingReqMembers, n.probe.target, nil)...)
	}
	return sample(n.table, dst, n.cfg.PingReqMembers, n.probe.target, n.rng)
}

func (n *Node) pushPullPartner() (ID, bool) {
	if choice := n.policy.ChoosePushPull; choice != nil {
		return n.chooseOne(choice)
	}
	return n.table.Pick(n.rng)
}

// Queued returns the number of updates in the gossip queue that are waiting to be sent or
// retransmitted.
func (n *Node) Queued() int { return len(n.gossip.queue) }
