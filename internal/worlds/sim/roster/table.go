package roster

import (
	"cmp"
	"math/rand/v2"
	"slices"

	"github.com/swimlab/swimlab/swim"
)

// Table is a [swim.Table] for a member of a very large simulated group: a
// roster shared with all others, and the few entries in which this member's view
// differs from it. It takes some hundred bytes, and a dozen more for each
// difference.
//
// # The probing order
//
// One pass goes through the places of a permutation of the roster, drawn anew for
// each pass, and skips who is not live. A member that the permutation has no fair
// place for, because it is not on the roster or has come back from the dead
// during the pass, is a guest: it is put between two places, any of the gaps
// before, between and behind all places and guests being equally likely. As with
// [swim.DenseTable] everybody else keeps their turn, which is what the bound of §4.3
// rests on.
//
// # Cost
//
// Lookup takes the logarithm of the number of differences, Next and Pick that
// times about one, as long as most of the group is live. With fewer than half of
// it live, Pick walks the roster, and Next passes by all who have gone.
type Table struct {
	roster      *Roster
	key         uint64 // of this pass's permutation
	owner       swim.ID
	place       uint32 // the next place of the permutation
	live        int32
	nextGuest   int32 // guests[:nextGuest] have been probed in this pass
	differences []difference
	guests      []guest // in the order of their turns
	// heard marks the members of the roster that the owner, who joined later,
	// has heard of; nil once that is all of them, as it is in the established group.
	heard   []uint64
	unheard uint32 // how many are not marked
}

var _ swim.Table = (*Table)(nil)

// difference is an entry that is not the roster's. A table has them in the order
// of their handles, so that those of members beyond the roster are the last.
type difference struct {
	id          swim.ID
	incarnation uint32
	state       swim.State
	guest       bool // among the guests of this pass
}

func (d difference) entry() swim.Entry { return swim.Entry{Incarnation: d.incarnation, State: d.state} }

// guest is a member whose turn comes before a place of the permutation.
type guest struct {
	id     swim.ID
	before uint32
}

// NewTable returns owner's table of the established group, itself one of
// it, with the probing order drawn from rng.
func NewTable(owner swim.ID, roster *Roster, rng *rand.Rand) *Table {
	t := &Table{roster: roster, owner: owner, key: rng.Uint64(), live: int32(roster.size)}
	if owner < swim.ID(roster.size) {
		t.live--
	}
	return t
}

// NewTableOfJoiner returns the empty table of a member that is about to
// join a group most of which is the roster.
func NewTableOfJoiner(owner swim.ID, roster *Roster, rng *rand.Rand) *Table {
	t := NewTable(owner, roster, rng)
	t.live, t.unheard = 0, uint32(t.live)
	if t.unheard > 0 {
		t.heard = make([]uint64, (roster.size+63)/64)
	}
	return t
}

// find returns where the difference of a member is, or would be.
func (t *Table) find(id swim.ID) (int, bool) {
	return slices.BinarySearchFunc(t.differences, id, func(d difference, id swim.ID) int { return cmp.Compare(d.id, id) })
}

// onRoster is what a table without differences holds of a member.
func (t *Table) onRoster(id swim.ID) swim.Entry {
	if id >= swim.ID(t.roster.size) || id == t.owner || t.heard != nil && t.heard[id>>6]>>(id&63)&1 == 0 {
		return swim.Entry{}
	}
	return swim.Entry{State: swim.Alive}
}

// Lookup implements [swim.Table].
func (t *Table) Lookup(id swim.ID) swim.Entry {
	if len(t.differences) > 0 { // as nearly never
		if i, is := t.find(id); is {
			return t.differences[i].entry()
		}
	}
	return t.onRoster(id)
}

// Store implements [swim.Table].
func (t *Table) Store(id swim.ID, e swim.Entry, rng *rand.Rand) {
	i, differs := t.find(id)
	was := t.onRoster(id)
	if differs {
		was = t.differences[i].entry()
	}
	t.hear(id)
	if !differs {
		t.differences = slices.Insert(t.differences, i, difference{id: id})
	}
	d := &t.differences[i]
	d.incarnation, d.state = e.Incarnation, e.State
	switch is := e.State.InGroup(); {
	case is && !was.State.InGroup():
		t.live++
		// Nobody knows yet which place the permutation has for a member
		// never heard of: it is as random as any.
		if id >= swim.ID(t.roster.size) || was.State != swim.Unknown {
			d.guest = true
			t.invite(id, rng)
		}
	case was.State.InGroup() && !is:
		t.live--
		if d.guest {
			d.guest = false
			t.dismiss(id)
		}
	}
	if !d.guest && e == t.onRoster(id) {
		t.differences = slices.Delete(t.differences, i, i+1)
	}
}

// hear marks a member of the roster as heard of.
func (t *Table) hear(id swim.ID) {
	if t.heard == nil || id >= swim.ID(t.roster.size) || id == t.owner {
		return
	}
	word, bit := &t.heard[id>>6], uint64(1)<<(id&63)
	if *word&bit != 0 {
		return
	}
	*word |= bit
	if t.unheard--; t.unheard == 0 {
		t.heard = nil
	}
}

// Live implements [swim.Table].
func (t *Table) Live() int { return int(t.live) }

// beyond are the differences about members that are not on the roster.
func (t *Table) beyond() []difference {
	n := len(t.differences)
	if n == 0 || t.differences[n-1].id < swim.ID(t.roster.size) {
		return nil
	}
	first, _ := t.find(swim.ID(t.roster.size))
	return t.differences[first:]
}

// Pick implements [swim.Table].
func (t *Table) Pick(rng *rand.Rand) (swim.ID, bool) {
	if t.live == 0 {
		return swim.Nobody, false
	}
	beyond := t.beyond()
	known := int(t.roster.size) + len(beyond)
	if 2*int(t.live) < known {
		return t.pickOfFew(rng), true
	}
	for {
		i := rng.IntN(known)
		if extra := i - int(t.roster.size); extra >= 0 {
			if d := beyond[extra]; d.state.InGroup() {
				return d.id, true
			}
		} else if t.Lookup(swim.ID(i)).State.InGroup() {
			return swim.ID(i), true
		}
	}
}

// pickOfFew counts off the live members, where chance would too often meet others.
func (t *Table) pickOfFew(rng *rand.Rand) swim.ID {
	picked, left := swim.Nobody, rng.IntN(int(t.live))
	t.walk(func(id swim.ID, e swim.Entry) bool {
		if e.State.InGroup() {
			if left == 0 {
				picked = id
				return false
			}
			left--
		}
		return true
	})
	return picked
}

// Each implements [swim.Table].
func (t *Table) Each(f func(swim.ID, swim.Entry)) {
	t.walk(func(id swim.ID, e swim.Entry) bool {
		f(id, e)
		return true
	})
}

// walk calls f with every member that has an entry, in the order of their
// handles, as long as f says so.
func (t *Table) walk(f func(swim.ID, swim.Entry) bool) {
	rest := t.differences
	for id := range swim.ID(t.roster.size) {
		e := t.onRoster(id)
		if len(rest) > 0 && rest[0].id == id {
			e, rest = rest[0].entry(), rest[1:]
		}
		if e.State != swim.Unknown && !f(id, e) {
			return
		}
	}
	for _, d := range rest {
		if d.state != swim.Unknown && !f(d.id, d.entry()) {
			return
		}
	}
}
