package swim_test

import (
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/swimlab/swimlab/internal/checks/swimtest"
	"github.com/swimlab/swimlab/swim"
)

func TestDenseTableAgreesWithPlainTable(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		seed := rapid.Uint64().Draw(t, "seed")
		rng, twin := rand.New(rand.NewPCG(seed, 0)), rand.New(rand.NewPCG(seed, 0))
		dense, plain := &swim.DenseTable{}, swimtest.NewPlainTable()
		anyone := rapid.Custom(func(t *rapid.T) swim.ID { return swim.ID(rapid.IntRange(0, 12).Draw(t, "id")) })

		t.Repeat(map[string]func(*rapid.T){
			"store": func(t *rapid.T) {
				id := anyone.Draw(t, "who")
				e := swim.Entry{
					State:       swim.State(rapid.IntRange(int(swim.Alive), int(swim.Left)).Draw(t, "state")),
					Incarnation: rapid.Uint32Range(0, 3).Draw(t, "incarnation"),
				}
				dense.Store(id, e, rng)
				plain.Store(id, e, twin)
			},
			"next": func(t *rapid.T) {
				got, ok := dense.Next(rng)
				want, wantOK := plain.Next(twin)
				require.Equal(t, want, got)
				require.Equal(t, wantOK, ok)
			},
			"pick": func(t *rapid.T) {
				id, ok := dense.Pick(rng)
				require.Equal(t, len(plain.Live()) > 0, ok)
				if ok {
					require.Contains(t, plain.Live(), id)
					twin.IntN(len(plain.Live()))
				}
			},
			"sample": func(t *rapid.T) {
				k, without := rapid.IntRange(0, 6).Draw(t, "k"), anyone.Draw(t, "without")
				got := swim.Sample(dense, []swim.ID{42}, k, without, rand.New(rand.NewPCG(seed, 1)))
				eligible := slices.DeleteFunc(plain.Live(), func(id swim.ID) bool { return id == without })
				require.Equal(t, swim.ID(42), got[0], "appended")
				got = slices.Sorted(slices.Values(got[1:]))
				require.Len(t, got, min(k, len(eligible)))
				require.Len(t, slices.Compact(slices.Clone(got)), len(got), "distinct")
				require.Subset(t, eligible, got)
			},
			"": func(t *rapid.T) {
				plain.RequireSame(t, dense)
			},
		})
	})
}

// Each pair of helpers is as likely as any other, the excluded one never among them.
func TestSampleIsUniform(t *testing.T) {
	const draws = 10_000
	rng := rand.New(rand.NewPCG(1, 1))
	table := swim.NewDenseTableOf(0, 7, rng)
	pairs := map[[2]swim.ID]int{}
	var buf []swim.ID
	for range draws {
		buf = swim.Sample(table, buf[:0], 2, 3, rng)
		slices.Sort(buf)
		pairs[[2]swim.ID(buf)]++
	}
	assert.Len(t, pairs, 10, "of {1, 2, 4, 5, 6}")
	for pair, times := range pairs {
		assert.InDelta(t, draws/10, times, 150, "%v", pair) // 5 sd
	}
}

func TestEstablishedTable(t *testing.T) {
	table := swim.NewDenseTableOf(2, 4, rand.New(rand.NewPCG(1, 1)))
	assert.Equal(t, 3, table.Live())
	assert.Equal(t, swim.Entry{}, table.Lookup(2), "the owner is not in its own table")
	assert.Equal(t, swim.Entry{State: swim.Alive}, table.Lookup(3))
	assert.Equal(t, swim.Entry{}, table.Lookup(swim.Nobody))
}
