package detectors

import (
	"cmp"
	"math/bits"
	"math/rand/v2"
	"slices"
)

// view is a list of members that the group agreed on. Members that agree share it.
type view struct {
	number  int
	members []uint32            // in order
	rings   []ring              // each has an order of its own
	watch   map[uint32][]uint32 // see observers
	quiet   *state              // when nothing has been said about a change
	changed []*view             // see change
}

func newView(number int, members []uint32, seeds []uint64) *view {
	v := &view{number: number, members: members, watch: map[uint32][]uint32{}}
	v.quiet = &state{view: v}
	for _, seed := range seeds {
		v.rings = append(v.rings, newRing(seed, members))
	}
	return v
}

func (v *view) lists(id uint32) bool {
	_, is := slices.BinarySearch(v.members, id)
	return is
}

// quorum is how many members must vote for the view to follow: three quarters.
func (v *view) quorum() int { return len(v.members) - (len(v.members)-1)/4 }

// observers are those that probe a member, or would if it were one, by ring.
func (v *view) observers(id uint32) []uint32 {
	if v.watch[id] == nil {
		for _, r := range v.rings {
			v.watch[id] = append(v.watch[id], r.next(id))
		}
	}
	return v.watch[id]
}

// change is the view without the members in the cut, and with those in it that were none.
func (v *view) change(cut []uint32) *view {
	members := append(without(v.members, cut), without(cut, v.members)...)
	slices.Sort(members)
	for _, known := range v.changed {
		if slices.Equal(known.members, members) {
			return known
		}
	}
	var seeds []uint64
	for _, r := range v.rings {
		seeds = append(seeds, r.seed)
	}
	next := newView(v.number+1, members, seeds)
	v.changed = append(v.changed, next)
	return next
}

// without is the first of two lists without the second. Both are in order.
func without(list, gone []uint32) (left []uint32) {
	for _, id := range list {
		for len(gone) > 0 && gone[0] < id {
			gone = gone[1:]
		}
		if len(gone) == 0 || gone[0] != id {
			left = append(left, id)
		}
	}
	return left
}

// ring is the members in the order of a hash of their numbers.
type ring struct {
	seed uint64
	all  []spot
}

type spot struct {
	place uint64
	id    uint32
}

func newRing(seed uint64, members []uint32) ring {
	r := ring{seed: seed}
	for _, id := range members {
		r.all = append(r.all, r.spot(id))
	}
	slices.SortFunc(r.all, spot.compare)
	return r
}

func (r ring) spot(id uint32) spot { return spot{rand.NewPCG(r.seed, uint64(id)).Uint64(), id} }

func (s spot) compare(t spot) int {
	return cmp.Or(cmp.Compare(s.place, t.place), cmp.Compare(s.id, t.id))
}

// next is the member after somebody, who need not be one.
func (r ring) next(id uint32) uint32 {
	at, is := slices.BinarySearchFunc(r.all, r.spot(id), spot.compare)
	if is {
		at++
	}
	return r.all[at%len(r.all)].id
}

// previous is the member before another one.
func (r ring) previous(id uint32) uint32 {
	at, _ := slices.BinarySearchFunc(r.all, r.spot(id), spot.compare)
	return r.all[(at+len(r.all)-1)%len(r.all)].id
}

// state is what members know of a change of their view, and tell each other. It is replaced,
// never changed. Members that know the same mostly share it, which makes large groups cheap.
type state struct {
	view   *view
	alerts []alert // in the order of their subjects
	round  int     // of the votes, from 1; 0 before the first. Those of earlier rounds no longer count
	votes  []votes
}

// alert says on which rings a member's observer has given it up, or has taken it in, with a
// bit for each.
type alert struct {
	id    uint32
	rings uint16
}

// votes are for a view to follow, with a bit for each member by its number.
type votes struct {
	next *view
	from bitset
}

type bitset []uint64

func (b bitset) has(id uint32) bool { return int(id/64) < len(b) && b[id/64]>>(id%64)&1 == 1 }

func (b bitset) count() (n int) {
	for _, word := range b {
		n += bits.OnesCount64(word)
	}
	return n
}

// and is the union of two sets.
func (b bitset) and(c bitset) bitset {
	sum := slices.Grow(slices.Clone(b), len(c))[:max(len(b), len(c))]
	for i, word := range c {
		sum[i] |= word
	}
	return sum
}

// covers says whether the set holds all of another one.
func (b bitset) covers(c bitset) bool {
	for i, word := range c {
		if i >= len(b) && word != 0 || i < len(b) && word&^b[i] != 0 {
			return false
		}
	}
	return true
}

// find is where the alerts about a member are, or would be.
func (s *state) find(id uint32) (at int, is bool) {
	return slices.BinarySearchFunc(s.alerts, id, func(a alert, id uint32) int { return cmp.Compare(a.id, id) })
}

// about is the alerts about a member.
func (s *state) about(id uint32) uint16 {
	if at, is := s.find(id); is {
		return s.alerts[at].rings
	}
	return 0
}

// covers says whether another state of the same view adds nothing to this one.
func (s *state) covers(other *state) bool {
	own := s.alerts
	for _, a := range other.alerts { // both are in order
		for len(own) > 0 && own[0].id < a.id {
			own = own[1:]
		}
		if len(own) == 0 || own[0].id != a.id || a.rings&^own[0].rings != 0 {
			return false
		}
	}
	if s.round != other.round {
		return s.round > other.round
	}
	for _, v := range other.votes {
		if !s.votesFor(v.next).covers(v.from) {
			return false
		}
	}
	return true
}

func (s *state) votesFor(next *view) bitset {
	for _, v := range s.votes {
		if v.next == next {
			return v.from
		}
	}
	return nil
}

// with is the state with what else is known about the same view, and whether that was new.
func (s *state) with(other *state) (*state, bool) {
	switch known, same := s.covers(other), other.covers(s); {
	case same:
		return other, !known
	case known:
		return s, false
	}
	sum := *s
	sum.alerts = slices.Clone(s.alerts)
	for _, a := range other.alerts {
		at, is := sum.find(a.id)
		if !is {
			sum.alerts = slices.Insert(sum.alerts, at, alert{id: a.id})
		}
		sum.alerts[at].rings |= a.rings
	}
	switch {
	case other.round > s.round:
		sum.round, sum.votes = other.round, other.votes
	case other.round == s.round:
		sum.votes = slices.Clone(s.votes)
		for _, v := range other.votes {
			at := slices.IndexFunc(sum.votes, func(known votes) bool { return known.next == v.next })
			if at < 0 {
				sum.votes = append(sum.votes, v)
			} else {
				sum.votes[at].from = sum.votes[at].from.and(v.from)
			}
		}
	}
	return &sum, true
}

// cut is the cut detector: whom to remove or to add, in order, or nobody yet.
func (s *state) cut(high, low int) (cut []uint32) {
	for _, a := range s.alerts {
		rings := a.rings
		if bits.OnesCount16(rings) >= low {
			for ring, observer := range s.view.observers(a.id) {
				if bits.OnesCount16(s.about(observer)) >= low { // it cannot alert: it may have failed, too
					rings |= 1 << ring
				}
			}
		}
		switch alerts := bits.OnesCount16(rings); {
		case alerts >= high:
			cut = append(cut, a.id)
		case alerts >= low:
			return nil
		}
	}
	return cut
}

// poll is the outcome of the votes so far.
type poll struct {
	next  *view // that most members voted for
	votes int   // of these
	all   int
	voted bool // whether the member that asks has
}

func (s *state) poll(id uint32) (p poll) {
	for _, v := range s.votes {
		n := v.from.count()
		p.all += n
		p.voted = p.voted || v.from.has(id)
		if n > p.votes || n == p.votes && slices.Compare(v.next.members, p.next.members) < 0 {
			p.next, p.votes = v.next, n
		}
	}
	return p
}

// bytes is the size of a message with the state: two bytes for the rings of each alert, and a
// bit for each member that may have voted.
func (s *state) bytes() int {
	return packetBytes + (numberBytes+2)*len(s.alerts) + (len(s.view.members)+7)/8*min(s.round, 1)
}
