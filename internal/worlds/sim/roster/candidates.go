package roster

import (
	"slices"

	"github.com/swimlab/swimlab/swim"
)

// This file lists the candidates of a [swim.Choice] without a call for each member, which would take most of a large trial's time.

// AppendLive appends the live members to dst, in the order of their IDs.
func (t *Table) AppendLive(dst []swim.ID) []swim.ID {
	next := swim.ID(0)
	for _, d := range t.differences {
		dst, next = t.appendOnRoster(dst, next, d.id), d.id+1
		if d.state.InGroup() {
			dst = append(dst, d.id)
		}
	}
	return t.appendOnRoster(dst, next, swim.ID(t.roster.size))
}

// appendOnRoster appends the members from first up to, but not including, end that the owner knows from the roster.
func (t *Table) appendOnRoster(dst []swim.ID, first, end swim.ID) []swim.ID {
	for id := first; id < min(end, swim.ID(t.roster.size)); id++ {
		if t.onRoster(id).State == swim.Alive {
			dst = append(dst, id)
		}
	}
	return dst
}

// DeleteSuspects removes the suspected members from a sorted slice.
func (t *Table) DeleteSuspects(ids []swim.ID) []swim.ID {
	for _, d := range t.differences {
		if d.state != swim.Suspect {
			continue
		}
		if at, isListed := slices.BinarySearch(ids, d.id); isListed {
			ids = slices.Delete(ids, at, at+1)
		}
	}
	return ids
}
