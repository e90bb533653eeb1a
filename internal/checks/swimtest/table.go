package swimtest

import (
	"maps"
	"math/rand/v2"
	"slices"

	"github.com/stretchr/testify/require"
	"github.com/swimlab/swimlab/swim"
)

// PlainTable is what a Table should be, said as plainly as possible: a map, and
// the pass as two lists, of those who had their turn and those who wait for it.
// It makes the same draws as DenseTable.
type PlainTable struct {
	Entries    map[swim.ID]swim.Entry
	done, todo []swim.ID
}

func (p *PlainTable) Live() []swim.ID {
	var ids []swim.ID
	for _, id := range slices.Sorted(maps.Keys(p.Entries)) {
		if p.Entries[id].State.InGroup() {
			ids = append(ids, id)
		}
	}
	return ids
}

func (p *PlainTable) Store(id swim.ID, e swim.Entry, rng *rand.Rand) {
	was := p.Entries[id].State.InGroup()
	p.Entries[id] = e
	switch {
	case !was && e.State.InGroup():
		if i := rng.IntN(len(p.done) + len(p.todo) + 1); i < len(p.done) {
			p.done = slices.Insert(p.done, i, id)
		} else {
			p.todo = slices.Insert(p.todo, i-len(p.done), id)
		}
	case was && !e.State.InGroup():
		other := func(x swim.ID) bool { return x == id }
		p.done = slices.DeleteFunc(p.done, other)
		p.todo = slices.DeleteFunc(p.todo, other)
	}
}

func (p *PlainTable) Next(rng *rand.Rand) (swim.ID, bool) {
	if len(p.done)+len(p.todo) == 0 {
		return swim.Nobody, false
	}
	if len(p.todo) == 0 {
		p.todo, p.done = p.done, nil
		for i := len(p.todo) - 1; i > 0; i-- {
			j := rng.IntN(i + 1)
			p.todo[i], p.todo[j] = p.todo[j], p.todo[i]
		}
	}
	id := p.todo[0]
	p.todo = p.todo[1:]
	p.done = append(p.done, id)
	return id, true
}

// NewPlainTable returns an empty table.
func NewPlainTable() *PlainTable { return &PlainTable{Entries: map[swim.ID]swim.Entry{}} }

// RequireSame asks of a table that it says what the plain one does.
func (p *PlainTable) RequireSame(t require.TestingT, table swim.Table) {
	require.Equal(t, len(p.Live()), table.Live())
	for id := range swim.ID(15) {
		require.Equal(t, p.Entries[id], table.Lookup(id))
	}
	require.Equal(t, swim.Entry{}, table.Lookup(swim.Nobody))
	var each []swim.ID
	table.Each(func(id swim.ID, e swim.Entry) {
		require.Equal(t, p.Entries[id], e)
		each = append(each, id)
	})
	require.Equal(t, slices.Sorted(maps.Keys(p.Entries)), each)
}
