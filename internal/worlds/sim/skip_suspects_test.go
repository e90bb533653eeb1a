package sim

import (
	"math/rand/v2"
	"runtime"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/worlds/process"
	"github.com/swimlab/swimlab/internal/worlds/sim/roster"
	"github.com/swimlab/swimlab/swim"
)

func TestSkippingSuspectsDrawsAsWeightedDoes(t *testing.T) {
	for seed := range uint64(300) {
		setup := rand.New(rand.NewPCG(seed, 0))
		size, suspected := 2+setup.IntN(40), setup.Float64()*1.2
		table := []swim.Table{swim.NewDenseTableOf(0, size, setup), roster.NewTable(0, roster.New(size), setup)}[seed%2]
		var candidates []swim.ID
		for id := swim.ID(1); int(id) < size; id++ {
			if candidates = append(candidates, id); setup.Float64() < suspected {
				table.Store(id, swim.Entry{State: swim.Suspect}, setup)
			}
		}
		ours, theirs := rand.New(rand.NewPCG(seed, 1)), rand.New(rand.NewPCG(seed, 1))
		weighted := swim.Weighted(theirs, func(id swim.ID) float64 {
			if table.Lookup(id).State == swim.Suspect {
				return 0
			}
			return 1
		})
		choose := skipSuspects(table, ours).ChooseHelpers
		assert.Equal(t, weighted(slices.Clone(candidates), 3, swim.Nobody), choose(candidates, 3, swim.Nobody))
		assert.Equal(t, theirs.Uint64(), ours.Uint64(), "both use as many random numbers")
	}
}

// lossyCluster returns a cluster with the memberlist preset that has run for a while, and the heap that it occupies.
func lossyCluster(tb testing.TB, system string) (c *Cluster, heap float64) {
	before := heapInUse()
	c, err := NewWorld(nil).cluster(specOf(tb, 1, `
system: {protocol: swim, preset: memberlist, table: roster}
network: {latency: 1ms, loss: 2%}
run: {duration: 1000h}`, system))
	require.NoError(tb, err)
	c.runTo(tb, 30*time.Second)
	return c, float64(heapInUse()) - float64(before)
}

func TestSkippingSuspectsNeedsNoMemoryPerPairOfMembers(t *testing.T) {
	plain, without := lossyCluster(t, `system: {members: 2000, skip_suspects: false}`)
	skipping, with := lossyCluster(t, `system: {members: 2000}`)
	assert.Less(t, with, 2*without)
	runtime.KeepAlive([]*Cluster{plain, skipping})
}

// The cost of skip_suspects in 10,000 members, as a multiple of the same cluster without it. The two clusters take
// turns, so that other work on the machine slows both alike.
func BenchmarkSkipSuspects(b *testing.B) {
	plain, heapWithout := lossyCluster(b, `system: {members: 10000, skip_suspects: false}`)
	skipping, heapWith := lossyCluster(b, `system: {members: 10000}`)
	used := map[*Cluster]time.Duration{}
	for b.Loop() {
		for _, c := range []*Cluster{plain, skipping} {
			before := process.Used().CPU
			c.runTo(b, c.now+time.Second)
			used[c] += process.Used().CPU - before
		}
	}
	b.ReportMetric(float64(used[skipping])/float64(used[plain]), "cpu-ratio")
	b.ReportMetric(heapWith/heapWithout, "heap-ratio")
}
