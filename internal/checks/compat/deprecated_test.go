package compat_test

//lint:file-ignore SA1019 these are programs of release 179c4b91

import (
	"math/rand/v2"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/datasets"
	"github.com/swimlab/swimlab/swim"
	"github.com/swimlab/swimlab/vivaldi"
)

// patient is a policy as that release's tutorial wrote one.
type patient struct{ failed int }

func (*patient) Probe() (period, timeout time.Duration)  { return 3 * time.Second, time.Second }
func (*patient) NackAfter() (time.Duration, bool)        { return 0, false }
func (p *patient) ProbeEnded(swim.ProbeResult)           { p.failed++ }
func (*patient) Refuted()                                {}
func (*patient) SuspicionTimeout(_, _ int) time.Duration { return time.Minute }
func (*patient) Confirmations(int) int                   { return 0 }
func (*patient) TellSuspect() bool                       { return false }

func TestAFormerPolicyStillDecides(t *testing.T) {
	cfg, rng, table := swim.Fixed(), rand.New(rand.NewPCG(1, 1)), swim.NewDenseTable()
	table.Store(1, swim.Entry{State: swim.Alive}, rng)
	node, policy := swim.NewNode(0, &cfg, table, rng), &patient{}
	node.Adapt(policy)
	var out swim.Output
	node.Start(0)
	at := map[swim.EventKind]time.Duration{}
	for now := node.Deadline(); now < 2*time.Minute; now = node.Deadline() {
		out.Reset()
		node.Tick(now, &out)
		for _, e := range out.Events {
			at[e.Kind] = now
		}
	}
	assert.Equal(t, time.Minute, at[swim.Confirmed]-at[swim.Suspected])
	assert.InDelta(t, 21, policy.failed, 1, "a probe every 3 s until the verdict")
}

func TestFormerPartsOfVivaldi(t *testing.T) {
	filter, err := vivaldi.NewFilter[string](vivaldi.MovingMedian(3, 4))
	require.NoError(t, err)
	for _, rtt := range []time.Duration{10, 90} {
		filter.Add(0, "peer", rtt)
	}
	assert.EqualValues(t, 20, filter.Add(0, "peer", 20))
	filter.Forget("peer")
	assert.EqualValues(t, 500, filter.Add(0, "peer", 500))

	unfiltered, err := vivaldi.NewFilter[string](vivaldi.FilterConfig{})
	require.NoError(t, err)
	unfiltered.Forget("peer")
	assert.EqualValues(t, 7, unfiltered.Add(0, "peer", 7))
}

func TestFormerGrid(t *testing.T) {
	grid, err := datasets.Grid(25, time.Millisecond)
	require.NoError(t, err)
	rtt, _ := grid.RTT(0, 23)
	assert.Equal(t, 5*time.Millisecond, rtt)
	assert.Len(t, grid.Names(), 25)
}
