package notes_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/lab/judge"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/lab/toy"
)

// sentence is a claim's keys, with the outcome that the simulator's trials must give it and a part of its reason.
type sentence struct {
	keys   string
	want   judge.Verdict
	reason string
}

const (
	holds   = judge.Reproduced
	fails   = judge.NotReproduced
	isOpen  = judge.Undecided
	crashed = "faults: [{at: {uniform: [2s, 4s]}, crash: {members: 1}}]\n"
)

// checkSentences runs a definition with these claims and its controls, and returns the claims and the run's notes.
func checkSentences(t *testing.T, body string, sentences ...sentence) ([]judge.Claim, string) {
	t.Helper()
	text := "id: mine/k\nversion: 1\ntitle: T\nsource: {paper: mine}\nquestion: Q?\nmethod: M.\nworlds: [simulation]\n" + body + "\nclaims:\n"
	for i, s := range sentences {
		text += fmt.Sprintf("  - {id: c%d, statement: S, location: L, known: read, %s}\n", i, s.keys)
	}
	l := simulating(t, text)
	p := runPlan(t, l)
	for _, control := range p.Definition.ControlDefinitions() {
		ofControl, err := l.Plan(control)
		require.NoError(t, err)
		require.NoError(t, l.Runner.Run(t.Context(), []*run.Plan{ofControl}, &toy.Progress{}))
	}
	claims, err := l.ClaimsOf([]*run.Plan{p})
	require.NoError(t, err)
	remembered, err := l.ClaimsOf([]*run.Plan{p})
	require.NoError(t, err)
	for i, s := range sentences {
		assert.Equal(t, s.want, claims[i].Verdict, "%s: %s", s.keys, claims[i].Reason)
		assert.Contains(t, claims[i].Reason, s.reason)
		assert.Equal(t, claims[i].Caveats, remembered[i].Caveats, "from the cache")
	}
	notes, err := notesOf(l, p)
	require.NoError(t, err)
	return claims, strings.Join(notes, "\n")
}

func eightMembers(preset string, trials int, more string) string {
	return fmt.Sprintf("system: {protocol: swim, preset: %s, members: 8}\ntrials: %d\n%s", preset, trials, more)
}

func TestTwentyOfTwentyRefutesOnlyADistantPercentage(t *testing.T) {
	const agrees = "measured: '100 * fraction(first_detection <= 9)', kind: agrees, repetitions: 1000, reading_error: 0.5, published: "
	checkSentences(t, eightMembers("paper", 20, crashed+"run: {duration: 60s, stop_when: detected}\nmeasure: [first_detection]"),
		sentence{agrees + "95", isOpen, "measured 100 against 95"}, sentence{agrees + "50", fails, "measured 100 against 50, ratio 2.00"})
}

func TestTwoZerosRefuteNoOrder(t *testing.T) {
	const order = `measured: 'mean(by(false_suspicions, "loss"))', published: ordered, kind: order, order: `
	checkSentences(t, eightMembers("memberlist", 12, "network: {latency: 1ms, loss_harms_streams: true}\nrun: {duration: 30s}\n"+
		"sweep: {network.loss: [0%, 1%, 25%]}\nmeasure: [false_suspicions]"),
		sentence{order + "rising", isOpen, "0 [0, 1.75], then 0 [0, 1.75]; but that decides nothing"}, sentence{order + "falling", fails, "loss=25%"})
}

func TestTrialsWithoutAnEventRefuteOnlyAHighRate(t *testing.T) {
	const about = "measured: mean(probe_failures), kind: relative, tolerance: 25%, published: "
	checkSentences(t, eightMembers("paper", 20, "network: {latency: 1ms, loss: 0.1%}\nrun: {duration: 10s}\nmeasure: [probe_failures]"),
		sentence{about + "0.05", isOpen, "up to three more events"}, sentence{about + "1", fails, "measured 0"})
}

func TestAGracefulLeaveRefutesNoClaimOnRemoval(t *testing.T) {
	const killed = "mean(where(removal, {mode: kill}))"
	checkSentences(t, eightMembers("memberlist", 10, "faults: [{at: 10s, restart: {members: 2, every: 15s, down: 12s}}]\nrun: {duration: 60s}\n"+
		"sweep: {mode: [{name: kill}, {name: graceful, set: {faults.0.restart.leave: true}}]}\nmeasure: [removal]"),
		sentence{"measured: '" + killed + " / mean(where(removal, {mode: graceful}))', published: 5, kind: at_least", isOpen, "infection_max"},
		sentence{"measured: '" + killed + "', published: 1, kind: at_most", fails, ""})
}

func TestTheTrialsThatAReasonNamesAreTheFewestThatDecide(t *testing.T) {
	for trials, s := range map[int]sentence{30: {"", isOpen, "set trials to 72 or more"}, 71: {"", isOpen, "72"}, 72: {"", holds, ""}} {
		s.keys = "measured: fraction(infection_latency < 5), published: 0.95, kind: at_least"
		checkSentences(t, eightMembers("memberlist", trials, crashed+"run: {duration: 25s}\nmeasure: [infection_latency, infection_missed]"), s)
	}
}

// In longer trials, the slowest of 7,555 crashes took 17 s.
func TestCrashesThatTheEndCutsShortLeaveAWideBoundDecided(t *testing.T) {
	const bound = "measured: max(verdict_s), published: 30, kind: at_most"
	for keys, s := range map[string]sentence{"": {bound, holds, "lack the times of 8 of 90 crashes"}, ", for: 40s": {bound, holds, ""}} {
		checkSentences(t, eightMembers("memberlist", 10, "faults: [{at: 5s, churn: {rate: 0.1, down: 2s"+keys+"}}]\nrun: {duration: 80s}\nmeasure: [verdict_s]"), s)
	}
}

// With a downtime of 18 s, 29% of 2,000 crashes took longer than 7 s, and the slowest took 12.4 s.
func TestARollingRestartHidesNoSlowCrash(t *testing.T) {
	restarts := func(keys, more string) string {
		return "system: {protocol: swim, preset: lan, members: 16}\nnetwork: {latency: 500us}\ntrials: 20\nrun: {duration: 120s}\nmeasure: [verdict_s]\n" +
			"faults: [{at: 20s, restart: {members: 4, every: 20s, " + keys + "}}" + more + "]"
	}
	const within = "measured: max(verdict_s), kind: at_most, published: "
	_, notes := checkSentences(t, restarts("down: 7s, same_name: true", ""),
		sentence{within + "7", fails, "18 of 80 crashes"}, sentence{within + "3", fails, ""},
		sentence{within + "7, required: true", fails, "18 of 80"}, sentence{within + "10", isOpen, "restart.down"})
	assert.Equal(t, 1, strings.Count(notes, "lack the times of 18 of 80 crashes"), notes)

	_, notes = checkSentences(t, restarts("down: 100ms, same_name: true", ""), sentence{within + "7", isOpen, "restart.down"})
	assert.Contains(t, notes, "80 of 80 crashes")

	for _, c := range []struct {
		keys, more string
		sentence
	}{
		{"down: 18s, same_name: true", "", sentence{within + "7", fails, ""}},
		{"down: 7s, same_name: false", "", sentence{within + "7", fails, ""}},
		{"down: 100ms, same_name: true", ", {at: 90s, crash: {members: 1}}", sentence{within + "20", holds, ""}},
	} {
		claims, _ := checkSentences(t, restarts(c.keys, c.more), c.sentence)
		assert.NotContains(t, claims[0].Reason, "restart.down", c.keys)
	}
}

func TestRequiredClaimsPassOnTiesAndInShortTrials(t *testing.T) {
	const clean = "fraction(where(false_positives, {members: 16}) == 0) >= fraction(where(false_positives, {members: 8}) == 0)"
	checkSentences(t, "system: {protocol: swim, preset: memberlist}\nfaults: [{at: 10s, crash: {members: 1}}]\nrun: {duration: 13s}\n"+
		"sweep: {members: [8, 16]}\ntrials: 10\nmeasure: [verdict_s, false_positives]",
		sentence{"measured: '" + clean + "', published: as many, kind: order, required: true", holds, ""},
		sentence{"measured: count(verdict_s), published: 0, kind: at_most, required: true", holds, ""},
		// In longer trials, all of 600 crashes were declared within 20 s, and none within 5 s.
		sentence{"measured: count(verdict_s < 20), published: 0, kind: at_most, required: true", isOpen, "lengthen the trial"},
		sentence{"measured: count(verdict_s < 2), published: 0, kind: at_most, required: true", holds, ""},
		sentence{"measured: mean(false_positives), published: 0.01, kind: at_most, required: true", holds, ""})
}

func TestControlsPassOnTiesAndWithoutValues(t *testing.T) {
	claims, _ := checkSentences(t, eightMembers("paper", 10, crashed+`network: {latency: 1ms}
run: {duration: 30s}
sweep: {network.loss: [5%, 15%]}
measure: [probe_failures, first_detection]
controls:
  - {name: no-loss, change: nothing is lost, set: {network.loss: 0%}, trials: 10, fails: [c0]}
  - {name: leave, change: it leaves, set: {faults.0: {at: 3s, restart: {members: 1, down: 10s, leave: true}}}, trials: 10, fails: [c1]}`),
		sentence{`measured: 'mean(by(probe_failures, "loss"))', published: rising, kind: order, order: rising`, holds, ""},
		sentence{"measured: mean(first_detection), published: 5, kind: at_most", holds, ""})
	for _, c := range claims {
		require.Len(t, c.Controls, 1)
		assert.Equal(t, judge.Fails, c.Controls[0].Outcome, c.Controls[0].Changed.Reason)
	}
}

func TestASettingWithoutEffectIsRefutedAndConstantsHold(t *testing.T) {
	const start = "mean(at(where(group_size, {ping_req_members: %d}), 1))"
	checkSentences(t, eightMembers("paper", 12, crashed+"run: {duration: 40s}\nsweep: {ping_req_members: [1, 3]}\nmeasure: [first_detection, false_positives, group_size]"),
		sentence{`measured: 'mean(by(first_detection, "ping_req_members"))', published: falling, kind: order, order: falling`, fails, ""},
		sentence{"measured: sum(false_positives), published: 0, kind: exact", holds, ""},
		sentence{`measured: '100 * fraction(by(first_detection, "ping_req_members") < 15)', published: 100, kind: at_least`, holds, ""},
		sentence{fmt.Sprintf("measured: '"+start+" == "+start+"', published: as many, kind: order", 1, 3), holds, ""},
		sentence{"measured: 'mean(at(group_size, 1))', published: 16, kind: agrees, repetitions: 10", fails, ""})
}

func TestAProtocolThatNeverDeclaresACrashIsRefuted(t *testing.T) {
	checkSentences(t, "system: {protocol: swim, preset: memberlist, members: 8, suspicion_mult: 500}\ntrials: 10\n"+crashed+"run: {duration: 60s}\nmeasure: [verdict_s]",
		sentence{"measured: max(verdict_s), published: 20, kind: at_most", fails, "10 of 10 crashes"},
		sentence{"measured: mean(verdict_s), published: 6, kind: relative, tolerance: 25%", fails, ""},
		sentence{"measured: median(verdict_s), published: 12, kind: agrees, repetitions: 10", fails, ""},
		sentence{"measured: max(verdict_s) < 20, published: most, kind: order, share: 80%", fails, ""},
		sentence{"measured: 100 * count(verdict_s < 20) / trials(verdict_s), published: 80, kind: at_least", fails, ""},
		sentence{"measured: count(verdict_s) == trials(verdict_s), published: all, kind: order", fails, ""})
}
