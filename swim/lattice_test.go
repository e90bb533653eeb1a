package swim_test

import (
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/swimlab/swimlab/swim"
)

// The tests of this file are about agreement: what members hold that have heard the
// same updates, each in an order of its own.

// aboutThree is an update about member 3, such as a group may spread.
var aboutThree = rapid.Custom(func(t *rapid.T) swim.Update {
	return swim.Update{
		Member:      3,
		From:        swim.ID(rapid.IntRange(1, 4).Draw(t, "from")),
		Incarnation: rapid.Uint32Range(0, 4).Draw(t, "incarnation"),
		State:       swim.State(rapid.IntRange(int(swim.Alive), int(swim.Left)).Draw(t, "state")),
	}
})

// heard is what a member of a group holds of member 3 after updates, one message each.
// At its beginning it may know of it or not.
func heard(t require.TestingT, order swim.Precedence, known bool, updates []swim.Update) swim.Entry {
	rng := rand.New(rand.NewPCG(1, 1))
	table := swim.NewDenseTableOf(0, 5, rng)
	if !known {
		table = swim.NewDenseTableOf(0, 3, rng)
	}
	s := subject{swim.NewNode(0, new(paper(func(c *swim.Config) { c.Precedence = order })), table, rng), t}
	s.Start(time.Hour)
	for _, u := range updates {
		s.learn(0, 1, u)
	}
	return s.Lookup(3)
}

// reordered is the same updates in another order, some of them twice.
func reordered(t *rapid.T, updates []swim.Update) []swim.Update {
	again := rapid.Permutation(updates).Draw(t, "order")
	if len(updates) == 0 {
		return again
	}
	for range rapid.IntRange(0, 3).Draw(t, "times heard again") {
		u := rapid.SampledFrom(updates).Draw(t, "heard again")
		again = slices.Insert(again, rapid.IntRange(0, len(again)).Draw(t, "place"), u)
	}
	return again
}

// The order of §4.2 is a join-semilattice: who has heard the same updates holds the same,
// in whatever order it came and however often. Of one that has gone it is the same
// that it has gone.
func TestWhoHeardTheSameHoldsTheSame(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		updates := rapid.SliceOfN(aboutThree, 0, 8).Draw(t, "updates")
		known := rapid.Bool().Draw(t, "known")

		one := heard(t, swim.PaperPrecedence, known, updates)
		other := heard(t, swim.PaperPrecedence, known, reordered(t, updates))

		if gone := one.State == swim.Faulty || one.State == swim.Left; gone {
			require.Contains(t, []swim.State{swim.Faulty, swim.Left}, other.State)
		} else {
			require.Equal(t, one, other)
		}
	})
}

// What two members have heard apart, each may as well be told by the other: lists can
// be merged in any grouping.
func TestMergedListsHoldWhatWasHeardByEither(t *testing.T) {
	inGroup := aboutThree.Filter(func(u swim.Update) bool { return u.State.InGroup() })
	rapid.Check(t, func(t *rapid.T) {
		one := rapid.SliceOfN(inGroup, 0, 6).Draw(t, "one's updates")
		other := rapid.SliceOfN(inGroup, 0, 6).Draw(t, "the other's")
		row := func(e swim.Entry) swim.Update {
			return swim.Update{Member: 3, From: 1, Incarnation: e.Incarnation, State: e.State}
		}

		merged := heard(t, swim.PaperPrecedence, true, append(slices.Clone(one), row(heard(t, swim.PaperPrecedence, true, other))))

		require.Equal(t, heard(t, swim.PaperPrecedence, true, append(slices.Clone(one), other...)), merged)
	})
}

// memberlist's order is none: what it makes of a newer suspicion of a suspect depends
// on whether the Alive between the two has been heard.
func TestDeployedOrderDependsOnTheOrderOfArrival(t *testing.T) {
	refuted := []swim.Update{suspect(3, 2), alive(3, 3), suspect(3, 3)}
	late := []swim.Update{suspect(3, 2), suspect(3, 3), alive(3, 3)}

	assert.Equal(t, swim.Entry{State: swim.Suspect, Incarnation: 3}, heard(t, swim.DeployedPrecedence, true, refuted))
	assert.Equal(t, swim.Entry{State: swim.Alive, Incarnation: 3}, heard(t, swim.DeployedPrecedence, true, late))
}

// A refutation wins over every older suspicion, and by memberlist's order over every
// older Confirm, in whatever order they come: nobody who has heard it holds the member
// for anything but alive.
func TestARefutationWinsInAnyOrder(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		order := rapid.SampledFrom([]swim.Precedence{swim.PaperPrecedence, swim.DeployedPrecedence}).Draw(t, "order")
		refutation := alive(3, rapid.Uint32Range(1, 5).Draw(t, "refuted with"))
		older := aboutThree.Filter(func(u swim.Update) bool {
			return u.Incarnation < refutation.Incarnation && (u.State.InGroup() || order == swim.DeployedPrecedence)
		})
		updates := append(rapid.SliceOfN(older, 0, 8).Draw(t, "older updates"), refutation)

		got := heard(t, order, rapid.Bool().Draw(t, "known"), reordered(t, updates))

		require.Equal(t, swim.Entry{State: swim.Alive, Incarnation: refutation.Incarnation}, got)
	})
}
