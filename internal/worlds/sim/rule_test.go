package sim

import (
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/trial/scenario"
	"github.com/swimlab/swimlab/swim"
)

// links counts the messages read and lost on each link after a second, datagrams and streams apart.
func linksOf(t *testing.T, sections ...string) (k *chronicle, read, lost map[bool]map[[2]uint32]int) {
	k = newChronicle(t, specOf(t, 1, slices.Concat([]string{lan}, sections)...))
	read, lost = map[bool]map[[2]uint32]int{true: {}, false: {}}, map[bool]map[[2]uint32]int{true: {}, false: {}}
	for at, count := range map[scenario.Station]map[bool]map[[2]uint32]int{scenario.Read: read, scenario.Lost: lost} {
		k.log.OnMessage(at, func(now time.Duration, m *scenario.Message) {
			if now > time.Second+10*time.Millisecond {
				count[said(m).Stream][[2]uint32{m.From, m.To}]++
			}
		})
	}
	require.NoError(t, k.run(t.Context()))
	return k, read, lost
}

const deployed = `system: {preset: deployed, protocol_period: 1s}`

// A firewall that passes TCP only: nobody is declared faulty, because pings are repeated over a
// stream. The loss of all packets is the same if it spares TCP.
func TestAFirewallThatPassesStreamsOnlyExcludesNobody(t *testing.T) {
	for _, fault := range []string{`rule: {from: {ids: [1]}, both_ways: true, block: datagrams}`, `loss: {ids: [1], rate: 100%}`} {
		k, read, lost := linksOf(t, deployed, `network: {loss_harms_streams: false}`, `run: {duration: 120s}`, `faults: [{at: 1s, `+fault+`}]`)
		assert.Zero(t, read[false][[2]uint32{1, 2}]+read[false][[2]uint32{2, 1}], fault)
		assert.Positive(t, read[false][[2]uint32{2, 3}])
		assert.Positive(t, read[true][[2]uint32{1, 2}]+read[true][[2]uint32{2, 1}])
		assert.Empty(t, lost[true])
		assert.True(t, k.none(swim.DeclaredFaulty), fault)
	}
}

// Whoever is behind a gate that only opens from within reaches the others' streams, and not
// they its own.
func TestConnectionsAreBlockedForTheirOpener(t *testing.T) {
	_, read, lost := linksOf(t, deployed, `run: {duration: 600s}`,
		`faults: [{at: 1s, rule: {to: {ids: [1]}, block: connections}}, {at: 1s, rule: {from: {ids: [1]}, both_ways: true, block: datagrams}}]`)
	assert.Positive(t, lost[true][[2]uint32{2, 1}], "2 knocks in vain")
	assert.Positive(t, read[true][[2]uint32{1, 2}], "1 gets out")
	assert.Positive(t, read[true][[2]uint32{2, 1}], "and is answered")
}

// On a path with a smaller MTU, what is larger vanishes and what fits passes.
func TestDatagramsOverTheMTUVanish(t *testing.T) {
	const many = `system: {members: 40, wire: {codec: memberlist, name_bytes: 60, meta_bytes: 300}}`
	k := newChronicle(t, specOf(t, 1, lan, deployed, many, `run: {duration: 20s}`,
		`faults: [{at: 1s, join: {members: 8}}, {at: 1s, rule: {block: datagrams, larger_than: 700}}]`))
	sizes := k.scenario.System.Sizes()
	passed, vanished := 0, 1<<20
	k.log.OnMessage(scenario.Read, func(now time.Duration, m *scenario.Message) {
		if !said(m).Stream && now > 1010*time.Millisecond {
			passed = max(passed, sizes.Bytes(said(m)))
		}
	})
	k.log.OnMessage(scenario.Lost, func(_ time.Duration, m *scenario.Message) { vanished = min(vanished, sizes.Bytes(said(m))) })
	require.NoError(t, k.run(t.Context()))
	assert.LessOrEqual(t, passed, 700)
	assert.Greater(t, vanished, 700)
	assert.Less(t, vanished, 1<<20)
}

// A fifth of the links, each one way, lose a third; the others nothing.
func TestAShareOfTheLinksIsLossy(t *testing.T) {
	_, read, lost := linksOf(t, `system: {members: 20, suspicion_mult: 100}`, `run: {duration: 2000s}`, `network: {rules: [{links: 20%, lose: 33%}]}`)
	var shares []float64
	for link, n := range lost[false] {
		shares = append(shares, float64(n)/float64(n+read[false][link]))
	}
	assert.InDelta(t, 0.2*20*19, len(shares), 20)
	mean := 0.0
	for _, s := range shares {
		mean += s / float64(len(shares))
	}
	assert.InDelta(t, 0.33, mean, 0.03)
	oneWay := 0
	for link := range lost[false] {
		if lost[false][[2]uint32{link[1], link[0]}] == 0 {
			oneWay++
		}
	}
	assert.Greater(t, oneWay, len(shares)/2, "the way back is drawn by itself")
}

// Two sites 80 ms apart: 40 ms each way, and there is no need to say how many members they have
// together. A joining member is at the first, a restarted one where it was.
func TestSitesAreApart(t *testing.T) {
	spec := specOf(t, 1, `
network: {latency: 1ms, sites: [{name: a, members: 3}, {name: b, members: 2}], between_sites: 40ms}
system: {protocol: swim, preset: deployed}
run: {duration: 100s}
faults: [{at: 5s, join: {members: 1}}, {at: 6s, crash: {ids: [4]}}, {at: 7s, restart: {members: 1}}, {at: 50s, crash: {site: b}}]`)
	k := newChronicle(t, spec)
	takes := map[[2]uint32]time.Duration{}
	k.log.OnMessage(scenario.Read, func(now time.Duration, m *scenario.Message) {
		if !said(m).Stream {
			takes[[2]uint32{m.From, m.To}] = now - m.Written
		}
	})
	require.NoError(t, k.run(t.Context()))
	near, far := time.Millisecond, 41*time.Millisecond
	for link, want := range map[[2]uint32]time.Duration{{0, 1}: near, {0, 3}: far, {3, 1}: far, {0, 5}: near, {5, 3}: far, {6, 3}: near, {0, 6}: far} {
		assert.Equal(t, want, takes[link], "%v", link)
	}
	assert.Contains(t, k.faults, "50s: 3 crashes", "what a site has, by its name")
}
