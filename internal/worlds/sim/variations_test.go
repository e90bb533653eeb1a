package sim

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/trial/scenario"
	"github.com/swimlab/swimlab/swim"
)

const twoSites = `
system: {wire: {codec: memberlist}}
network: {sites: [{name: a, members: 4}, {name: b, members: 4}], between_sites: 10ms}
`

// In seven periods a member pings each other once: three at its site, four at the other.
func TestMessagesAreCountedByDistance(t *testing.T) {
	o := mustRun(t, specOf(t, 1, lan, twoSites, `{system: {phases: synchronised}, run: {duration: 6900ms},
measure: [messages_sent, messages_between_sites, bytes_sent, bytes_between_sites, messages_distance_ms, messages_by_distance]}`))
	assert.Equal(t, []float64{2 * 8 * 7}, o.Samples["messages_sent"])
	assert.Equal(t, []float64{2 * 8 * 4}, o.Samples["messages_between_sites"])
	assert.InDelta(t, 4.0/7, o.Samples["bytes_between_sites"][0]/o.Samples["bytes_sent"][0], 1e-9)
	assert.InDelta(t, (3*2+4*22)/7.0, o.Samples["messages_distance_ms"][0], 1e-9)
	curve := o.Series["messages_by_distance"]
	for i, ms := range curve.X {
		assert.Equal(t, map[[2]bool]float64{{true, false}: 48, {true, true}: 112}[[2]bool{ms >= 2, ms >= 22}], curve.Y[i], "within %v ms", ms)
	}
	assert.Empty(t, mustRun(t, specOf(t, 1, lan, `measure: [messages_between_sites]`)).Samples["messages_between_sites"])
}

// All members ping at once. Each ping has its sender's link to itself, and shares the one between sites.
func TestMessagesWaitForANarrowLink(t *testing.T) {
	for key, shared := range map[string]bool{"bandwidth": false, "bandwidth_between_sites": true} {
		k := newChronicle(t, specOf(t, 1, lan, twoSites, `{system: {phases: synchronised}, run: {duration: 90ms}, network: {`+key+`: 10kB/s}}`))
		size, ahead, pings := k.sizeOfMessages(), map[bool]int{}, 0
		k.log.OnMessage(scenario.Read, func(now time.Duration, m *scenario.Message) {
			if said(m).Kind != swim.Ping {
				return
			}
			pings++
			want, turns := time.Millisecond, 1
			if far := (m.From < 4) != (m.To < 4); far {
				want += 10 * time.Millisecond
				if ahead[m.From < 4]++; shared {
					turns = ahead[m.From < 4]
				}
			} else if shared {
				turns = 0
			}
			assert.InDelta(t, want+time.Duration(turns*(size(m)+28))*100*time.Microsecond, now, 10, key)
		})
		require.NoError(t, k.run(t.Context()))
		assert.Equal(t, 8, pings)
		assert.Greater(t, max(ahead[true], ahead[false]), 1, "some share a link")
	}
}

func TestFixedTimeoutAndLimitHoldInAnyGroup(t *testing.T) {
	for _, members := range []string{"4", "40"} {
		k := newChronicle(t, specOf(t, 1, lan, `{system: {members: `+members+`, fixed_suspicion_timeout: 2500ms, fixed_retransmit_limit: 2}, faults: [{at: 1s, crash: {ids: [1]}}]}`))
		carried := map[uint32]int{}
		k.log.OnMessage(scenario.Written, func(_ time.Duration, m *scenario.Message) {
			for _, u := range said(m).Updates {
				if u.State == swim.Faulty {
					carried[m.From]++
				}
			}
		})
		require.NoError(t, k.run(t.Context()))
		first := map[swim.EventKind]time.Duration{}
		for _, h := range k.events {
			if first[h.Kind] == 0 {
				first[h.Kind] = h.at
			}
		}
		assert.Equal(t, 2500*time.Millisecond, first[swim.DeclaredFaulty]-first[swim.Suspected])
		require.NotEmpty(t, carried)
		for id, times := range carried {
			assert.Equal(t, 2, times, "by member %d", id)
		}
	}
}

func TestTheGossipQueueIsMeasured(t *testing.T) {
	const measures = `measure: [queue_max, queue_mean, queue_length]`
	assert.Equal(t, []float64{0}, mustRun(t, specOf(t, 1, lan, measures)).Samples["queue_max"])
	o := mustRun(t, specOf(t, 1, lan, measures, `{faults: [{at: 1s, crash: {members: 3}}], run: {duration: 60s}}`))
	assert.Equal(t, []float64{3}, o.Samples["queue_max"], "one update about each")
	assert.Positive(t, o.Samples["queue_mean"][0])
	assert.Zero(t, o.Series["queue_length"].Y[59])
}

// Both forms ask for a departure every two seconds: 300 in ten minutes, give or take 17.
func TestChurnReplacesMembersAtTheirSites(t *testing.T) {
	for _, churn := range []string{"rate: 0.5", "lifetime: {exponential: 16s}"} {
		k := newChronicle(t, specOf(t, 1, lan, twoSites, `{system: {preset: deployed}, run: {duration: 620s}, faults: [{at: 1s, churn: {`+churn+`, leaves: 25%, for: 600s}}]}`))
		count := map[scenario.Kind]float64{}
		k.log.Listen(func(e *scenario.Event) { count[e.Kind]++ })
		require.NoError(t, k.run(t.Context()))
		departed := count[scenario.Crashed] + count[scenario.Leaving]
		assert.InDelta(t, 300, departed, 55, churn)
		assert.InDelta(t, 0.25, count[scenario.Leaving]/departed, 0.08, churn)
		assert.Equal(t, departed, count[scenario.Started], churn)
		at := map[string]int{}
		for id, h := range k.log.Histories {
			if h.Running() && h.Leaving == scenario.Never {
				at[k.links.siteName(swim.ID(id))]++
			}
		}
		assert.Equal(t, map[string]int{"a": 4, "b": 4}, at, churn)
	}
}
