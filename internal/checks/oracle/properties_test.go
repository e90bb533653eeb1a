package oracle

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// The tests in this file check package measure against itself, so they also catch a mistake that both
// implementations share.

// perEvent lists the metrics whose values each belong to one event, such as a crash.
var perEvent = strings.Fields(`
	first_detection first_detection_s first_verdict_s verdict_s removal healthy_removal_s unremoved departure_removal_s
	join_latency join_missed join_complete infection_latency infection_missed infection_median infection_max
	anomaly_detection anomaly_dissemination stall_known_s suspicion_time`)

// counts returns the metrics that count events.
func counts() (names []string) {
	for _, m := range world.Measures("swim") {
		if m.Unit == "events" {
			names = append(names, m.Name)
		}
	}
	return names
}

func (h history) with(fault string) history {
	h.faults = append(slices.Clone(h.faults), fault)
	return h
}

// crashEveryone returns a fault that crashes all the members that are running at a time.
func (o outcome) crashEveryone(at time.Duration) string {
	return fmt.Sprintf("{at: %v, crash: {members: %d, overlap: true}}", at, o.clusterAt(at).running.size())
}

// hasSettled reports whether the lists agree, and nothing has happened for the 10 periods that join_missed allows.
func (o outcome) hasSettled() bool {
	return o.rows.last().after.agrees() && o.end-o.rows[len(o.rows)-2].at > 10*o.period
}

// continues reports whether a trial starts with the events of a shorter one. It may not, because a later fault can
// change which members an earlier fault selects.
func (o outcome) continues(shorter outcome) bool {
	prefix := o.rows.until(func(r *row) bool { return r.at > shorter.end })
	return slices.EqualFunc(prefix, shorter.rows[:len(shorter.rows)-1], func(a, b *row) bool {
		return a.at == b.at && a.Event == b.Event && a.Member == b.Member && a.Subject == b.Subject
	})
}

// without removes one occurrence of each of the others from the values.
func without(values, others []float64) []float64 {
	values = slices.Clone(values)
	for _, v := range others {
		if i := slices.Index(values, v); i >= 0 {
			values = slices.Delete(values, i, i+1)
		}
	}
	return values
}

func TestLaterFaultKeepsEarlierValues(t *testing.T) {
	registerLayers(t)
	compared := map[string]int{}
	for _, seed := range seeds(max(defaultHistories, *histories/5)) {
		h, before := randomHistory(t, seed)
		if h.stopWhen != "" || !before.hasSettled() {
			continue
		}
		rng, at := rand.New(rand.NewPCG(uint64(seed), 1)), h.duration+time.Second
		h = h.with(pick(rng,
			randomFault(rng, at, h.members),
			fmt.Sprintf("{at: %v, restart: {%s, down: 1s, every: 2s}}", at, everyone(h.members)),
			before.crashEveryone(at)))
		h.duration += 25 * time.Second
		after, err := h.run(t)
		if err != nil || !after.continues(before) {
			continue
		}
		for _, metric := range perEvent {
			compared[metric] += len(before.Samples[metric])
			require.Empty(t, without(before.Samples[metric], after.Samples[metric]),
				"the last fault changes these values of %s\n%s", metric, h.replay(t))
		}
		for _, metric := range counts() {
			if was, is := before.Samples[metric], after.Samples[metric]; len(was) > 0 {
				require.True(t, len(is) == 1 && is[0] >= was[0],
					"the last fault changes %s from %v to %v\n%s", metric, was, is, h.replay(t))
			}
		}
	}
	if isFullRun() {
		for _, metric := range perEvent {
			assert.Positive(t, compared[metric], "no settled history has a value of %s", metric)
		}
	}
}

func TestReachedPlusMissedEqualsRemaining(t *testing.T) {
	const members = 12
	for _, event := range []struct {
		fault, reached, missed string
		remaining              int
	}{
		{"join", "join_latency", "join_missed", members},
		{"leave", "infection_latency", "infection_missed", members - 1},
		{"crash", "infection_latency", "infection_missed", members - 2}, // excludes the member that notices first
	} {
		someMissed := false
		for _, seed := range seeds(*histories / 10) {
			rng := rand.New(rand.NewPCG(uint64(seed), 2))
			h := history{
				seed: seed, members: members, network: "latency: 1ms",
				system: fmt.Sprintf("protocol: swim, preset: %s, protocol_period: 1s, fixed_retransmit_limit: %d",
					pick(rng, "paper", "deployed", "lan"), pick(rng, 1, 1, 6)),
				faults:   []string{fmt.Sprintf("{at: 1s, %s: {members: 1}}", event.fault)},
				duration: pick[time.Duration](rng, 8, 40) * time.Second,
			}
			o, err := h.run(t)
			if err == nil && rng.IntN(2) == 0 { // stopping the whole cluster is the same as ending the trial
				h = h.with(o.crashEveryone(h.duration - time.Millisecond))
				o, err = h.run(t)
			}
			require.NoError(t, err, h.replay(t))
			if event.fault == "crash" && len(o.Samples["first_detection"]) == 0 {
				continue
			}
			require.Len(t, o.Samples[event.missed], 1, h.replay(t))
			reached, missed := len(o.Samples[event.reached]), int(o.Samples[event.missed][0])
			require.Equal(t, event.remaining, reached+missed, "%d reached and %d missed\n%s", reached, missed, h.replay(t))
			someMissed = someMissed || missed > 0
		}
		assert.True(t, someMissed || !isFullRun(), "every %s reached all members", event.fault)
	}
}

// Packet loss changes the counts, but not which members are healthy, so it can't decide whether a count has a value.
func TestCountHasValueRegardlessOfCount(t *testing.T) {
	roseFromZero := map[string]bool{}
	for _, seed := range seeds(*histories / 10) {
		rng := rand.New(rand.NewPCG(uint64(seed), 3))
		h := history{
			seed: seed, members: 6, network: "latency: 1ms", duration: 40 * time.Second, warmup: 5 * time.Second,
			system: "protocol: swim, preset: deployed, suspicion_mult: 1, stream_fallback: " + pick(rng, "true", "false"),
			faults: []string{"{at: 1s, pause: {members: 2, for: 1ms}}"},
		}
		fault := pick(rng, "crash: {%s}", "leave: {%s}", "pause: {%s, for: 1ms}", "restart: {%s, down: 1s, every: 1s, same_name: true}")
		h = h.with(fmt.Sprintf("{at: %ds, "+fault+"}", pick(rng, 2, 5, 30, 30), everyone(h.members)))
		calm, err := h.run(t)
		require.NoError(t, err, h.replay(t))
		h.network += ", loss: 40%"
		lossy, err := h.run(t)
		require.NoError(t, err, h.replay(t))
		for _, metric := range counts() {
			low, high := calm.Samples[metric], lossy.Samples[metric]
			require.Equal(t, len(low), len(high), "%s is %v, but %v without loss\n%s", metric, high, low, h.replay(t))
			if len(low) > 0 && low[0] == 0 && high[0] > 0 {
				roseFromZero[metric] = true
			}
		}
	}
	if isFullRun() {
		assert.ElementsMatch(t, counts(), slices.Collect(maps.Keys(roseFromZero)), "loss must raise each count from 0; "+
			"if the missing metric is new, add it to internal/worlds/cross_checked.go")
	}
}
