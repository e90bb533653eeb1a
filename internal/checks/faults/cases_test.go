package faults

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// These combinations are easy to get wrong, so they don't depend on being drawn.
func TestDelicateCombinationsHappenAsDescribed(t *testing.T) {
	const s = time.Second
	at := func(seconds time.Duration) span { return exactly(seconds*s + seconds*time.Microsecond) }
	north, south := selector{site: "north"}, selector{site: "south"}
	rollout := fault{kind: "restart", at: at(1), who: selector{members: 8}, down: s / 2, every: s}
	graceful := rollout
	graceful.leave = true
	for name, faults := range map[string][]fault{
		"a site includes replacements":    {rollout, {kind: "crash", at: at(12), who: south}},
		"a site includes joined members":  {{kind: "join", at: at(1), who: selector{members: 2}}, {kind: "partition", at: at(5), who: north}},
		"a fraction ignores who has left": {graceful, {kind: "crash", at: at(12), who: selector{fraction: 25}}},
		"churn includes replacements":     {rollout, {kind: "churn", at: at(12), down: s, lifetime: exactly(5 * s)}},
		"churn includes joined members":   {{kind: "join", at: at(1), who: selector{members: 2}}, {kind: "churn", at: at(2), down: s, lifetime: exactly(9 * s)}},
		"churn warns that it revives":     {{kind: "crash", at: at(1), who: south}, {kind: "churn", at: at(2), down: s, lifetime: exactly(9 * s)}},
		"a rollout doesn't undo a crash":  {rollout, {kind: "crash", at: at(3), who: selector{ids: []int{6, 7}}}},
		"a restarting member stays at its site": {
			{kind: "restart", at: at(1), who: selector{ids: []int{7}}, down: 3 * s, sameName: true}, {kind: "partition", at: at(2), who: south},
		},
		"a pause misses a member that two restarts want": {
			{kind: "restart", at: at(1), who: south, down: s, every: 3 * s},
			{kind: "restart", at: at(3), who: selector{ids: []int{5}}, down: 3 * s}, {kind: "pause", at: at(5), who: south, lasts: exactly(s)},
		},
		"a restart is unfinished although another took its member": {
			{kind: "restart", at: at(1), who: selector{ids: []int{0, 1}}, down: s, every: 90 * s, sameName: true},
			{kind: "restart", at: at(5), who: selector{ids: []int{1}}, down: s, sameName: true},
		},
		"slow ends with its process": {
			{kind: "slow", at: at(1), who: south, stall: 2 * s, run: s / 10, lasts: exactly(20 * s)},
			{kind: "restart", at: at(5), who: south, down: s, sameName: true},
		},
		"random sides warn if they share members": {
			{kind: "one_way", at: at(1), rule: rule{from: selector{members: 5}, to: selector{members: 5}}},
		},
		"both_ways applies once": {
			{kind: "rule", at: at(1), rule: rule{from: south, to: south, bothWays: true, effects: effects{delay: s / 10}}},
		},
		"duplication adds up": {
			{kind: "rule", at: at(1), rule: rule{effects: effects{duplicate: 50}}}, {kind: "rule", at: at(2), rule: rule{effects: effects{duplicate: 50}}},
		},
	} {
		t.Run(name, func(t *testing.T) {
			d := definition{
				seed: 1, protocol: "swim", system: "preset: lan", members: 8, duration: 60 * s,
				network: network{sites: []int{4, 4}, latency: time.Millisecond}, faults: faults,
			}
			a := auditTrial(t.Context(), d)
			assert.Empty(t, a.problems, d.String())
			assert.False(t, a.covered["rejected"] || a.covered["error"], "the trial doesn't run")
		})
	}
}

const fourMembers = `system: {protocol: swim, preset: paper, protocol_period: 1s, members: 4}
network: {latency: 1ms}
run: {duration: 20s}
measure: [processes_end]
faults: [%s]`

// The random definitions leave enough time for their faults to start, and select at least one member.
func TestImpossibleFaultsAreErrors(t *testing.T) {
	for _, f := range []string{
		"{at: 20s, crash: {members: 1}}",
		"{at: {uniform: [19999ms, 1h]}, crash: {members: 1}}",
		"{at: 1s, crash: {fraction: 10%}}",
		"{at: 1s, partition: {fraction: 100%}}",
	} {
		seen, _, err := runTrial(t.Context(), parseSpec(fmt.Sprintf(fourMembers, f), 1))
		assert.Equal(t, "faults.0", keyIn(fmt.Sprint(err, seen.Unmet)), f)
	}
}

func TestSlowMemberPaysProcessingCosts(t *testing.T) {
	const slow = "{at: 1s, slow: {ids: [0], blocked: 10s, normal: 5s, for: 15s, per_message: 100ms, backlog: 3}}"
	_, all, err := runTrial(t.Context(), parseSpec(fmt.Sprintf(fourMembers, slow), 1))
	require.NoError(t, err)
	incoming := all.where(func(r *row) bool { return r.Receiver == 0 && r.Kind != "message_send" && r.at > time.Second })
	blocked := incoming.where(func(r *row) bool { return r.at < 11*time.Second })
	require.Greater(t, len(blocked), 3)
	assert.Len(t, blocked[:3].ofKind("message_queue"), 3)
	assert.Len(t, blocked[3:].ofKind("message_drop"), len(blocked)-3)
	read := incoming.ofKind("message_receive")
	require.GreaterOrEqual(t, len(read), 3)
	for i, r := range read[:3] {
		assert.Equal(t, blocked[i].MessageID, r.MessageID)
		assert.Equal(t, read[0].at+time.Duration(i)*100*time.Millisecond, r.at)
	}
}
