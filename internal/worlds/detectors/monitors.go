package detectors

import (
	"math/rand/v2"
	"slices"
)

// Monitors say who watches a member. One of:
//
//   - Next: the next few by number, as on a ring;
//   - Tree: its parent and its children in a tree where each has at most so many;
//   - Random: a few chosen at random once.
//
// Members find their monitors on their own lists, and in a ring or a tree also those whom they
// watch. So these close again when a member fails, as soon as the others know of it. Only a member
// itself knows its random monitors, so nobody takes over if they all fail with it.
type Monitors struct {
	Next   int `key:"next"`
	Tree   int `key:"tree"`
	Random int `key:"random"`
}

// valid says whether at most one of them is given.
func (m Monitors) valid() bool {
	return min(m.Next, m.Tree, m.Random) >= 0 && max(m.Next, m.Tree, m.Random) == m.Next+m.Tree+m.Random
}

// choose finds those that watch the member at a place among all. Of its current monitors, random
// ones stay, with others in the place of those that have gone.
func (m Monitors) choose(all []uint32, place int, current []uint32, random *rand.Rand) (chosen []uint32) {
	if m.Tree > 0 {
		return neighbours(all, place, m.Tree)
	}
	others := slices.Concat(all[place+1:], all[:place])
	if m.Next > 0 {
		return others[:min(m.Next, len(others))]
	}
	for _, id := range current {
		if slices.Contains(others, id) {
			chosen = append(chosen, id)
		}
	}
	for len(chosen) < min(m.Random, len(others)) {
		if id := others[random.IntN(len(others))]; !slices.Contains(chosen, id) {
			chosen = append(chosen, id)
		}
	}
	return chosen
}

// targets finds those whom a ring or a tree has the member at a place among all watch.
func (m Monitors) targets(all []uint32, place int) (targets []uint32) {
	if m.Tree > 0 {
		return neighbours(all, place, m.Tree)
	}
	for back := 1; back <= min(m.Next, len(all)-1); back++ {
		targets = append(targets, all[(place+len(all)-back)%len(all)])
	}
	return targets
}

// neighbours are the parent and the children of the member at a place in a tree. The first
// member is the root, and the others are divided evenly into its branches, which are trees
// themselves. So successive members, as those of a rack, are neighbours here, too.
func neighbours(tree []uint32, place, branches int) (near []uint32) {
	size := func() int { return max((len(tree)+branches-2)/branches, 1) } // of a branch
	for place > 0 {
		near = tree[:1:1]
		n := size()
		begin := 1 + (place-1)/n*n
		tree, place = tree[begin:min(begin+n, len(tree))], (place-1)%n
	}
	for branch := range slices.Chunk(tree[1:], size()) {
		near = append(near, branch[0])
	}
	return near
}
