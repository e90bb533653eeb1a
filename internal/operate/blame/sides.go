package blame

import (
	"maps"
	"slices"
	"time"
)

// findSides assigns members to sides, and records those that stopped during the partition. A member that stopped
// early is unreachable from both sides and looks like a third, so the sides are recomputed without it. It returns
// the number of sides, or 0 if seed is about such a member. See [cut.colour] for near and misses.
func (c *cut) findSides(t *timeline, seed *episode, during []*episode, near map[string]map[string]bool, misses map[string]bool) int {
	parts := c.colour(seed.of, near, misses)
	c.stopped = map[string]time.Time{}
	for _, ep := range during {
		_, placed := c.side[ep.of]
		last := t.lastLine[ep.of]
		// Both sides miss a member that has stopped. If it still ran when the first one did, that was the partition.
		if stoppedMidway := !last.Before(ep.from()) && last.Before(ep.last()); !placed && stoppedMidway && ep.lasts() {
			c.stopped[ep.of] = last
		}
		if !placed || !ep.lasts() || !t.hasLog(ep.of) || t.end.Sub(last) < t.timers[c.pool].periods(surestCut/2) {
			continue
		}
		// If the member were still running, it would also have failed to reach each member that suspects it.
		unanswered := slices.DeleteFunc(slices.Clone(ep.misses), func(m miss) bool {
			missedBack := slices.ContainsFunc(t.of[m.by], func(other *episode) bool {
				return other.missedBy(ep.of) && !other.stop().Before(ep.from())
			})
			return m.kind != Accused || m.at.Before(last) || !m.at.Before(c.until) || missedBack
		})
		if slices.ContainsFunc(unanswered, func(m miss) bool { side, is := c.side[m.by]; return is && side == c.side[ep.of] }) {
			c.stopped[ep.of] = last
		}
		if parts < 3 || len(unanswered) == 0 {
			continue
		}
		rest, start := &cut{}, seed.of
		if start == ep.of {
			start = unanswered[0].by
		}
		fewer := withoutMember(near, ep.of)
		if n := rest.colour(start, fewer, misses); n > 1 && n < parts {
			if seed.of == ep.of {
				return 0
			}
			c.side, c.stopped[ep.of], near, parts = rest.side, last, fewer, n
		}
	}
	return parts
}

// withoutMember copies a graph of members that failed to reach each other, without the edges that lead to member.
func withoutMember(near map[string]map[string]bool, member string) map[string]map[string]bool {
	rest := map[string]map[string]bool{}
	for name, others := range near {
		rest[name] = maps.Clone(others)
		delete(rest[name], member)
	}
	return rest
}

// colour assigns sides by greedy graph coloring, and returns the number of sides. near links two members if either
// failed to reach the other, so they must be on different sides. misses holds the members that failed to reach
// anyone. A member that no side can reach, and that isn't in misses, is down and gets no side.
func (c *cut) colour(start string, near map[string]map[string]bool, misses map[string]bool) int {
	c.side = map[string]int{start: 0}
	sizes := []int{1}
	place := func(member string, mayOpen bool) {
		closed := map[int]bool{}
		for other := range near[member] {
			if side, is := c.side[other]; is {
				closed[side] = true
			}
		}
		side := 0
		for closed[side] {
			side++
		}
		if side == len(sizes) && (mayOpen || side == 1) {
			sizes = append(sizes, 0)
		}
		if side < len(sizes) {
			c.side[member] = side
			sizes[side]++
		}
	}
	var silent []string
	seen := map[string]bool{start: true}
	for queue := []string{start}; len(queue) > 0; queue = queue[1:] {
		for _, other := range slices.Sorted(maps.Keys(near[queue[0]])) {
			switch {
			case seen[other]:
			case misses[other]:
				place(other, true)
				queue = append(queue, other)
			default:
				silent = append(silent, other)
			}
			seen[other] = true
		}
	}
	for _, member := range silent {
		place(member, false)
	}
	largest := len(sizes) - 1
	for side, size := range sizes {
		if size > sizes[largest] {
			largest = side
		}
	}
	if len(sizes) > 2 && sizes[largest] == 1 {
		largest = -1 // each is alone
	}
	for member, side := range c.side {
		if c.side[member] = side + 1; side == largest {
			c.side[member] = 0
		}
	}
	return len(sizes)
}
