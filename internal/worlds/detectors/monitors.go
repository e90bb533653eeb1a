package detectors

import "slices"

// Monitors say who watches a member. One of:
//
//   - Next: the next few by number, as on a ring;
//   - Tree: its parent and its children in a tree where each has at most so many;
//   - Random: a few chosen at random once.
//
// Members find their monitors on their own lists. So a ring or a tree closes again when one
// of them fails, as soon as the others know of it.
type Monitors struct {
	Next   int `key:"next"`
	Tree   int `key:"tree"`
	Random int `key:"random"`
}

// valid says whether at most one of them is given.
func (m Monitors) valid() bool {
	return min(m.Next, m.Tree, m.Random) >= 0 && max(m.Next, m.Tree, m.Random) == m.Next+m.Tree+m.Random
}

// choose finds the members that watch this one. Random ones stay, with others in the place
// of those that have gone.
func (m *heartbeatMember) choose() (chosen []uint32) {
	var all []uint32
	place := 0 // of this member among all
	for id := range max(uint32(len(m.due)), m.id+1) {
		if id == m.id {
			place = len(all)
		}
		if id == m.id || m.lists(id) {
			all = append(all, id)
		}
	}
	if m.monitors.Tree > 0 {
		return neighbours(all, place, m.monitors.Tree)
	}
	others := slices.Concat(all[place+1:], all[:place])
	if m.monitors.Next > 0 {
		return others[:min(m.monitors.Next, len(others))]
	}
	for _, id := range m.watched {
		if m.lists(id) {
			chosen = append(chosen, id)
		}
	}
	for len(chosen) < min(m.monitors.Random, len(others)) {
		if id := others[m.random.IntN(len(others))]; !slices.Contains(chosen, id) {
			chosen = append(chosen, id)
		}
	}
	return chosen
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
