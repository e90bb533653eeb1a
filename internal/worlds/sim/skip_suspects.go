package sim

import (
	"math/rand/v2"
	"slices"

	"github.com/swimlab/swimlab/internal/shell"
	"github.com/swimlab/swimlab/internal/worlds/sim/roster"
	"github.com/swimlab/swimlab/swim"
)

// skipSuspects returns the policy of memberlist, which never chooses a suspect as an indirect prober or for a push/pull
// (state.go: probeNode, pushPull).
//
// It makes the same draws as [swim.Weighted] with weights of 0 and 1, because stored results depend on them. Unlike
// Weighted, it keeps no number for each candidate, which would make memory grow with the square of the cluster's size.
func skipSuspects(list swim.Table, rng *rand.Rand) swim.Policy {
	choose := func(candidates []swim.ID, k int, _ swim.ID) (chosen []swim.ID) {
		defer shell.ReturnCandidates(candidates)
		alive := deleteSuspects(list, candidates)
		for len(chosen) < k {
			at := int(rng.Float64() * float64(len(alive)))
			if len(alive) == 0 {
				break
			}
			chosen = append(chosen, alive[at])
			alive = slices.Delete(alive, at, at+1)
		}
		return chosen
	}
	return swim.Policy{Name: "system.skip_suspects (on in the memberlist preset)", ChooseHelpers: choose, ChoosePushPull: choose}
}

func deleteSuspects(list swim.Table, candidates []swim.ID) []swim.ID {
	if shared, is := list.(*roster.Table); is {
		return shared.DeleteSuspects(candidates)
	}
	return slices.DeleteFunc(candidates, func(id swim.ID) bool { return list.Lookup(id).State == swim.Suspect })
}
