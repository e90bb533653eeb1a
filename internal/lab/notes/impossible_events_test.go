package notes_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

const sixteenOnALAN = "system: {protocol: swim, preset: lan, members: 16}\nnetwork: {latency: 500us}\n"

// In two trials, the member is already suspected or dead when it crashes.
func TestKillingAStrugglingMemberRefutesNoTrueClaim(t *testing.T) {
	_, notes := checkSentences(t, sixteenOnALAN+`faults:
  - {at: 30s, cpu_exhaustion: {ids: [3], stall: 6s, run: 1s, for: 60s}}
  - {at: {uniform: [60s, 67s]}, crash: {ids: [3]}}
run: {duration: 150s}
trials: 40
measure: [removal, first_detection_s]`,
		sentence{"measured: max(removal), published: 30, kind: at_most", holds, ""},
		sentence{"measured: mean(removal), published: 10, kind: at_most", holds, ""},
		sentence{"measured: max(first_detection_s), published: 30, kind: at_most", holds, "2 of 40 events, which could no longer happen"})
	assert.NotContains(t, notes, "lack the times")
}

func TestAMemberThatStaysListedIsStillLate(t *testing.T) {
	checkSentences(t, eightMembers("lan, suspicion_mult: 60", 10, crashed+"run: {duration: 50s}\nmeasure: [removal]"),
		sentence{"measured: max(removal), published: 30, kind: at_most", fails, ""})
}

func TestAJoinerThatCrashesLeavesMeanJoinTimesBounded(t *testing.T) {
	checkSentences(t, `system: {protocol: swim, preset: lan, members: 24}
network: {latency: {uniform: [200us, 800us]}}
faults: [{at: 10s, churn: {lifetime: {exponential: 120s}, down: 5s, for: 120s}}]
run: {duration: 240s}
trials: 10
measure: [join_latency, join_complete]`,
		sentence{"measured: mean(join_latency), published: 1, kind: at_most", holds, "lack the times of 1 of"},
		sentence{"measured: mean(join_complete), published: 5, kind: at_most", holds, ""})
}

func TestAJoinerThatTheOtherSideNeverListsIsStillLate(t *testing.T) {
	checkSentences(t, sixteenOnALAN+`faults: [{at: 5s, partition: {ids: [0, 1]}}, {at: 30s, join: {members: 4, every: 2s}}]
run: {duration: 120s}
trials: 10
measure: [join_latency]`, sentence{"measured: mean(join_latency), published: 1, kind: at_most", fails, ""})
}

func TestALongerTrialIsNotAdvisedIfRestartsEndEveryWait(t *testing.T) {
	claims, _ := checkSentences(t, eightMembers("lan", 10, "faults: [{at: 5s, restart: {members: 1, down: 2s, same_name: true}}]\n"+
		"run: {duration: 60s}\nmeasure: [verdict_s]"), sentence{"measured: mean(verdict_s), published: 10, kind: at_most", isOpen, "restart later"})
	assert.NotContains(t, claims[0].Reason, "lengthen")
}
