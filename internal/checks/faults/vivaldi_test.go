package faults

import (
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/trial/added"
	"github.com/swimlab/swimlab/swim"
)

// The topology has two transit nodes, and then two hosts for each stub. Only the uplinks have a notable delay. The
// coordinates stay at the origin, so a node's error is the median of its true RTTs.
const (
	transits, stubs = 2, 4
	nodes           = transits + 2*stubs
	vivaldiSeconds  = 20
	vivaldiSetup    = `system: {protocol: vivaldi, pattern: random, height: false, time_step: constant, delta: 0.000000001}
network: {transit_stub: {transits: 2, stubs: 2, hosts: 2, core: 1us, stub: 1us, uplink: 100ms}}
run: {duration: 20s}
measure: [uplinks]
`
)

// uplinks reports each node's RTT to a transit node. Like a dataset, the topology is an input that the rows don't show.
var uplinks = newMetric("uplinks", func(_ *struct{}, t added.Trial) func() []float64 {
	return func() (rtts []float64) {
		for node := range swim.ID(nodes) {
			rtts = append(rtts, 1000*t.RoundTrip(0, node).Seconds())
		}
		return rtts
	}
})

// A vivaldiFault is a join if it has nodes, and otherwise slows down a stub. Its times are in seconds.
type vivaldiFault struct{ at, lasts, nodes, stub, factor int }

func (f vivaldiFault) String() string {
	if f.nodes > 0 {
		return fmt.Sprintf("{at: %ds, join: {nodes: %d}}", f.at, f.nodes)
	}
	return fmt.Sprintf("{at: %ds, slow: {stub: %d, %s}}", f.at, f.stub, keys("factor", f.factor, "for", fmt.Sprint(f.lasts, "s")))
}

func drawVivaldiFaults(seed int) (faults []vivaldiFault) {
	rng := rand.New(rand.NewPCG(uint64(seed), 2))
	join := rng.IntN(4) // there can be only one
	for i := range 2 + rng.IntN(3) {
		f := vivaldiFault{at: 1 + rng.IntN(vivaldiSeconds-1), lasts: pick(rng, 0, 1, 5, 12), stub: rng.IntN(stubs), factor: pick(rng, 2, 3, 10)}
		if i == join {
			f = vivaldiFault{at: f.at, nodes: 1 + rng.IntN(5)}
		}
		faults = append(faults, f)
	}
	return faults
}

func stubOf(node int) int {
	if node < transits {
		return -1
	}
	return (node - transits) / 2
}

func median(values []float64) float64 {
	slices.Sort(values)
	return (values[(len(values)-1)/2] + values[len(values)/2]) / 2
}

// checkSnapshot checks which nodes take part at a time, and their RTTs. A snapshot precedes the changes at its time.
func checkSnapshot(faults []vivaldiFault, uplinks []float64, all rows, second int) (problem string) {
	snapshot := all.where(func(r *row) bool { return r.Kind == "coordinate" && r.Time == float64(second) })
	absent, newcomers, slowed := 0, 0, slices.Clone(uplinks)
	for _, f := range faults {
		if f.at >= second {
			absent += f.nodes
			continue
		}
		newcomers += f.nodes
		for node := range slowed {
			if f.nodes == 0 && stubOf(node) == f.stub && (f.lasts == 0 || second <= f.at+f.lasts) {
				slowed[node] *= float64(f.factor)
			}
		}
	}
	if len(snapshot) != nodes-absent {
		return fmt.Sprintf("the nodes are %v, but there should be %d", snapshot.members(), nodes-absent)
	}
	for _, r := range snapshot {
		var rtts []float64
		for _, peer := range snapshot.members() {
			if peer != r.Member && stubOf(peer) == stubOf(r.Member) {
				rtts = append(rtts, 0)
			} else if peer != r.Member {
				rtts = append(rtts, slowed[peer]+slowed[r.Member])
			}
		}
		if want := median(rtts); math.Abs(r.ErrorMs-want) > 1+want/100 {
			return fmt.Sprintf("the median RTT of node %d is %.1f ms instead of %.1f ms", r.Member, r.ErrorMs, want)
		}
		first := all.where(func(other *row) bool { return other.Member == r.Member })[0]
		role := ""
		if slices.ContainsFunc(faults, func(f vivaldiFault) bool { return f.nodes == 0 && f.stub == stubOf(r.Member) }) {
			role = "slow_link"
		} else if first.Time > 0 {
			role = "newcomer"
		}
		if r.Role != role {
			return fmt.Sprintf("node %d has the role %q instead of %q", r.Member, r.Role, role)
		}
	}
	return ""
}

func TestVivaldiFaultsHappenAsDescribed(t *testing.T) {
	for _, seed := range seeds(*definitions / 10) {
		faults := drawVivaldiFaults(seed)
		yaml := fmt.Sprintf("%sfaults: %s\n", vivaldiSetup, list(faults))
		context := fmt.Sprintf("seed %d:\n%s", seed, yaml)
		control, err := simulator.Run(t.Context(), parseSpec(vivaldiSetup, seed))
		require.NoError(t, err, context)
		seen, all, err := runTrial(t.Context(), parseSpec(yaml, seed))
		require.NoError(t, err, context)
		require.Empty(t, seen.Unmet, context)
		require.Empty(t, seen.Warnings, context)
		for second := range vivaldiSeconds + 1 {
			require.Empty(t, checkSnapshot(faults, control.Samples["uplinks"], all, second), "at %d s with %s", second, context)
		}
		var got, want []int
		for _, r := range all.ofKind("change") {
			got = append(got, int(r.Time))
		}
		for _, f := range faults {
			if want = append(want, f.at); f.lasts > 0 && f.at+f.lasts < vivaldiSeconds {
				want = append(want, f.at+f.lasts)
			}
		}
		require.ElementsMatch(t, want, got, "the times of the change rows with %s", context)
	}
}
