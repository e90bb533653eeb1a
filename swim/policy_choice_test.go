package swim_test

import (
	"math"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/swim"
)

// contacted runs member 0 of eight for a minute, in which nobody answers, and returns whom it sent
// each kind of message to.
func contacted(t *testing.T, policy swim.Policy) map[swim.Kind]map[swim.ID]bool {
	t.Helper()
	config, rng := swim.Deployed(), rand.New(rand.NewPCG(1, 2))
	config.FixedSuspicionTimeout = time.Hour
	node := swim.NewNode(0, &config, swim.NewDenseTableOf(0, 8, rng), rng)
	require.NoError(t, node.SetPolicy(policy))
	node.Start(0)
	to := map[swim.Kind]map[swim.ID]bool{}
	for node.Deadline() < time.Minute {
		var out swim.Output
		node.Tick(node.Deadline(), &out)
		for _, s := range out.Sends {
			if to[s.Message.Kind] == nil {
				to[s.Message.Kind] = map[swim.ID]bool{}
			}
			to[s.Message.Kind][s.To] = true
		}
	}
	return to
}

func only(ids ...swim.ID) swim.Choice { return func([]swim.ID, int, swim.ID) []swim.ID { return ids } }

func TestAPolicyChoosesPeersForEachPurpose(t *testing.T) {
	helpers := func(candidates []swim.ID, k int, target swim.ID) []swim.ID {
		assert.Equal(t, []any{[]swim.ID{2, 3, 4, 5, 6, 7}, 3, swim.ID(1)}, []any{candidates, k, target})
		return candidates[:2]
	}
	assert.Equal(t, map[swim.Kind]map[swim.ID]bool{
		swim.Ping: {1: true}, swim.PingReq: {2: true, 3: true}, swim.Gossip: {4: true}, swim.PushPull: {5: true},
	}, contacted(t, swim.Policy{ChooseTarget: only(1), ChooseHelpers: helpers, ChooseGossip: only(4), ChoosePushPull: only(5)}))
	assert.Empty(t, contacted(t, swim.Policy{ChooseTarget: only()})[swim.Ping])
}

func TestAChoiceMayKeepItsCandidates(t *testing.T) {
	var kept, copies [][]swim.ID
	keep := func(candidates []swim.ID, _ int, _ swim.ID) []swim.ID {
		assert.IsIncreasing(t, candidates)
		slices.Reverse(candidates)
		kept, copies = append(kept, candidates), append(copies, slices.Clone(candidates))
		return candidates[:1]
	}
	contacted(t, swim.Policy{ChooseTarget: keep, ChooseHelpers: keep, ChooseGossip: keep})
	require.Greater(t, len(kept), 10)
	assert.Equal(t, copies, kept)
}

func TestAChoiceBeyondTheCandidatesIsRefused(t *testing.T) {
	for _, wrong := range []swim.Policy{{ChooseTarget: only(0)}, {ChooseTarget: only(8)}, {ChooseTarget: only(1, 2)}, {ChooseGossip: only(2, 2)}} {
		assert.Panics(t, func() { contacted(t, wrong) })
	}
}

func TestWeightedDrawsInProportion(t *testing.T) {
	rng, all := rand.New(rand.NewPCG(3, 4)), []swim.ID{0, 1, 2, 3}
	choose := swim.Weighted(rng, func(id swim.ID) float64 { return float64(id) })
	drawn := make([]float64, 4)
	for range 12000 {
		drawn[choose(all, 1, swim.Nobody)[0]]++
	}
	assert.InDeltaSlice(t, []float64{0, 2000, 4000, 6000}, drawn, 200)
	assert.ElementsMatch(t, all[1:], choose(all, 4, swim.Nobody), "each once, and none of weight 0")
	assert.Panics(t, func() { swim.Weighted(rng, func(swim.ID) float64 { return math.Inf(1) })(all, 1, swim.Nobody) })
}
