package sim

import (
	"context"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/scenario"
)

// The shares of the network section are the shares of messages. A copy is a
// message that is read without having been sent.
func TestMessagesAreLostAndDoubledAsOftenAsTheNetworkSays(t *testing.T) {
	k := play(t, specOf(t, 1, lan, `
system: {suspicion_mult: 1000}
network: {loss: 10%, duplicate: 20%}
run: {duration: 600s}`))
	sent, lost, read := float64(k.count("sent")), float64(k.count("lost on the way")), float64(k.count("read"))
	require.Greater(t, sent, 5000.0)
	assert.InDelta(t, 0.1, lost/sent, 0.015)
	assert.InDelta(t, 0.2, read/(sent-lost)-1, 0.02)
}

// Held-back messages arrive out of order; with a constant delay none does.
func TestHeldBackMessagesAreOvertaken(t *testing.T) {
	for reorder, overtaken := range map[string]bool{"0%": false, "30%": true} {
		k := newChronicle(t, specOf(t, 1, lan, `
network: {reorder_delay: 1500ms, reorder: `+reorder+`}
system: {members: 2, suspicion_mult: 1000} # each pings the other every second`))
		latest := map[[2]uint32]uint32{}
		backwards := 0
		k.log.OnMessage(scenario.Read, func(_ time.Duration, m *scenario.Message) {
			if !m.BeginsProbe {
				return
			}
			link := [2]uint32{m.From, m.To}
			if said(m).Seq < latest[link] {
				backwards++
			}
			latest[link] = max(latest[link], said(m).Seq)
		})
		require.NoError(t, k.run(t.Context()))
		assert.Equal(t, overtaken, backwards > 0, "reorder %s: %d overtaken", reorder, backwards)
	}
}

// recorded is a matrix of round trips in milliseconds; 0 was not measured.
type recorded [][]float64

func (r recorded) Len() int { return len(r) }
func (r recorded) RTT(i, j int) (time.Duration, bool) {
	return time.Duration(r[i][j] * float64(time.Millisecond)), r[i][j] > 0
}

var fourHosts = recorded{
	{0, 10, 20, 0},
	{12, 0, 40, 50},
	{20, 40, 0, 0},
	{30, 60, 0, 0},
}

func worldOf(rtts trial.RTTs) *World {
	return NewWorld(func(string) (trial.RTTs, error) { return rtts, nil })
}

func TestAMessageTakesHalfTheRoundTripRecordedFromItsSender(t *testing.T) {
	c, err := worldOf(fourHosts).cluster(specOf(t, 1, `
system: {protocol: swim, members: 4, ping_timeout: 1s}
network: {dataset: four, unmeasured: shortest_path}
run: {duration: 60s}`))
	require.NoError(t, err)
	hosts := slices.Sorted(slices.Values(c.links.host))
	assert.Equal(t, []int{0, 1, 2, 3}, hosts, "each member has a host of its own")

	seen := map[[2]int]time.Duration{}
	c.log.OnMessage(scenario.Read, func(now time.Duration, m *scenario.Message) {
		seen[[2]int{c.links.host[m.From], c.links.host[m.To]}] = now - m.Written
	})
	require.NoError(t, c.run(context.Background()))
	const ms = time.Millisecond
	assert.Equal(t, map[[2]int]time.Duration{
		{0, 1}: 5 * ms, {0, 2}: 10 * ms, {1, 2}: 20 * ms, {1, 3}: 25 * ms,
		{1, 0}: 6 * ms, {2, 0}: 10 * ms, {2, 1}: 20 * ms, {3, 0}: 15 * ms, {3, 1}: 30 * ms,
		{0, 3}: 15 * ms, // recorded the other way round only
		{2, 3}: 25 * ms, // not recorded at all: by way of 0
		{3, 2}: 25 * ms,
	}, seen)
}

// A process restarts on the machine it ran on; a joining member brings its own.
func TestARestartedProcessKeepsItsHost(t *testing.T) {
	c, err := worldOf(fourHosts).cluster(specOf(t, 1, `
system: {protocol: swim, members: 3}
network: {dataset: four, unmeasured: shortest_path}
run: {duration: 60s}
faults: [{at: 5s, crash: {ids: [1]}}, {at: 6s, restart: {ids: [1]}}, {at: 7s, join: {members: 1}}]`))
	require.NoError(t, err)
	require.NoError(t, c.run(context.Background()))
	host := c.links.host
	require.Len(t, host, 5)
	assert.Equal(t, host[1], host[3])
	assert.Equal(t, []int{0, 1, 2, 3}, slices.Sorted(slices.Values([]int{host[0], host[1], host[2], host[4]})))
	assert.Len(t, c.running(), 4)
}

func TestJitterComesOnTopOfEveryDelay(t *testing.T) {
	k := newChronicle(t, specOf(t, 1, lan, `
network: {latency: 10ms, jitter: {uniform: [1ms, 3ms]}}`))
	var delays []time.Duration
	k.log.OnMessage(scenario.Read, func(now time.Duration, m *scenario.Message) { delays = append(delays, now-m.Written) })
	require.NoError(t, k.run(t.Context()))
	assert.Greater(t, slices.Min(delays), 11*time.Millisecond)
	assert.Less(t, slices.Min(delays), 11200*time.Microsecond)
	assert.Less(t, slices.Max(delays), 13*time.Millisecond)
	assert.Greater(t, slices.Max(delays), 12800*time.Microsecond)
}
