package closedform_test

import (
	"maps"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/lab/closedform"
	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/portable"
	"github.com/swimlab/swimlab/internal/worlds/sim"
)

// group is a group of so many members, with further keys of the system section.
func group(t *testing.T, preset string, members int, loss float64, more map[string]any) (*closedform.Group, map[string]any) {
	system := map[string]any{"protocol": "swim", "preset": preset, "members": members}
	maps.Copy(system, more)
	g, err := closedform.NewGroup(system, loss)
	require.NoError(t, err)
	return g, system
}

func expectations(g *closedform.Group) map[string]float64 {
	values := map[string]float64{}
	for _, e := range g.Expect() {
		values[e.Quantity] = e.Value
	}
	return values
}

const verdict = "crash to its first verdict"

// The group of Lifeguard's evaluation: 128 members, T' = 1 s, α = 5, β = 6.
// 5·2.107 s of suspicion; its authors' median first detection was 12.4 s (figure 3).
func TestTheGroupOfLifeguardsEvaluation(t *testing.T) {
	g, _ := group(t, "lan", 128, 0.01, map[string]any{"suspicion_mult": 5})
	is := expectations(g)
	assert.InDelta(t, 1.992, is["crash to its first failed probe"], 0.001)
	assert.InDelta(t, 10.535, is["suspicion time-out once confirmed"], 0.001)
	assert.InDelta(t, 63.21, is["suspicion time-out, nobody confirming"], 0.01)
	assert.InDelta(t, 12.4, is[verdict], 0.2)
	assert.InDelta(t, 0.302, is["an update to half the group"], 0.001)
	assert.InDelta(t, 2, is["messages that an idle member sends"], 0)
	assert.InDelta(t, 90, is["between a member's push/pulls"], 0) // ⌈7−5⌉+1 = 3 times 30 s
	assert.InDelta(t, 8, is["period of a member that doubts itself most"], 0)
	assert.InDelta(t, 128*0.0199*3600, is["pings repeated over a stream, by loss alone"], 1e-6)
}

// The paper's prototype: T' = 2 s, k = 1, multipliers of 3, here with 10 % loss.
func TestTheGroupOfThePaper(t *testing.T) {
	g, _ := group(t, "paper", 56, 0.1, nil)
	is := expectations(g)
	assert.InDelta(t, 30, is["suspicion time-out"], 0) // 15 periods
	assert.NotContains(t, is, "suspicion time-out, nobody confirming")
	assert.InDelta(t, 222, is["longest wait for a probe by a given member"], 0) // 111 periods
	assert.InDelta(t, 6, is["messages in the group for a failed probe"], 0)
	assert.InDelta(t, 56*0.06534*1800, is["failed probes of healthy members, by loss"], 1)
	assert.InDelta(t, 2*closedform.InfectionTimePeriodic(56), is["an update to half the group"], 1e-9)
	assert.NotContains(t, is, "between a member's push/pulls")
}

// Where too few could confirm, nobody is waited for: two agents on one machine, one of them
// killed, take 4 s from the suspicion to the verdict, and not 24 s.
func TestASuspicionIsShortWhereNobodyCanConfirmIt(t *testing.T) {
	for _, c := range []struct {
		members int
		alpha   float64
		waits   bool
	}{{2, 4, false}, {3, 4, false}, {4, 4, true}, {5, 6, false}, {6, 6, true}, {3000, 2, false}, {3000, 3, true}, {100_000, 4, true}} {
		g, _ := group(t, "lan", c.members, 0, map[string]any{"suspicion_mult": c.alpha})
		is := expectations(g)
		if c.waits {
			assert.InDelta(t, 6*is["suspicion time-out once confirmed"], is["suspicion time-out, nobody confirming"], 1e-6, "%+v", c)
		} else {
			assert.NotContains(t, is, "suspicion time-out, nobody confirming", "%+v", c)
			assert.Positive(t, is["suspicion time-out"])
		}
	}
	pair, _ := group(t, "lan", 2, 0, nil)
	assert.InDelta(t, 4, expectations(pair)["suspicion time-out"], 0)
	assert.Contains(t, strings.Join(pair.Symbols(), "\n"), "k = 0,", "there is nobody to ask for an indirect probe")
	assert.NotContains(t, strings.Join(pair.Symbols(), "\n"), "β")
}

// What is told beforehand is what simulated crashes come to, from pairs to hundreds.
func TestCrashesAreDeclaredWhenExpected(t *testing.T) {
	for _, c := range []struct {
		preset string
		more   map[string]any
	}{
		{"lan", nil}, {"lan", map[string]any{"suspicion_mult": 2}}, {"wan", map[string]any{"suspicion_mult": 8}}, {"paper", nil},
		{"deployed", map[string]any{"suspicion_mult": 1, "keep_pace": false, "push_pull_confirms": false, "lossy_queue": false,
			"lifeguard": map[string]any{"lha_suspicion": true, "beta": 3, "k": 8, "k_from_alpha": false}}},
	} {
		crashes, within := 0.0, 0.0
		for _, n := range []int{2, 3, 4, 5, 6, 12, 100} {
			g, system := group(t, c.preset, n, 0, c.more)
			var seen []float64
			for seed := range uint64(40) {
				o, err := sim.NewWorld(nil).Run(t.Context(), trial.Spec{
					Seed: 1 + seed, System: system, Network: map[string]any{"latency": "500us"},
					Faults: []any{map[string]any{"at": map[string]any{"uniform": []any{"20s", "30s"}}, "crash": map[string]any{"members": 1}}},
					Run:    map[string]any{"duration": "1000s", "stop_when": "removed"}, Measure: []string{"first_verdict_s"},
				})
				require.NoError(t, err)
				seen = append(seen, o.Samples["first_verdict_s"]...)
			}
			require.Len(t, seen, 40)
			period := g.Expect()[0].Value / (2 - 1/float64(n))
			assert.InDelta(t, portable.Sum(seen)/40, expectations(g)[verdict], 0.45*period, "%d members, %s with %v", n, c.preset, c.more)
			for _, x := range seen {
				crashes++
				if x <= g.VerdictWithin(0.9).Seconds() {
					within++
				}
			}
		}
		assert.InDelta(t, 0.9, within/crashes, 0.05, "%s with %v", c.preset, c.more)
	}
}

func TestSymbolsAreThoseOfTheFormulas(t *testing.T) {
	deployed, _ := group(t, "lan", 128, 0.01, nil)
	all := strings.Join(deployed.Symbols(), "\n")
	for _, want := range []string{"n = 128 members", "T' = 1 s", "k = 3,", "q = 0.99,", "α = 4, the suspicion multiplier", "β = 6,", "λ = 4,", "S = 7,"} {
		assert.Contains(t, all, want)
	}
	paper, _ := group(t, "paper", 56, 0, nil)
	assert.NotRegexp(t, "β|S =", strings.Join(paper.Symbols(), "\n"), "the paper has no Lifeguard")
}

func TestWithoutLossNoProbeFails(t *testing.T) {
	assert.Zero(t, closedform.FailedProbes(1, 3))
	assert.InDelta(t, 1, closedform.FailedProbes(0, 3), 0)
}

// Two members gossip to each other: the other has heard within the first interval.
func TestGossipOfFewAndMany(t *testing.T) {
	assert.Zero(t, closedform.GossipInfectionTime(2, 3, 0.2))
	assert.InDelta(t, 2*closedform.GossipInfectionTime(101, 3, 0.2), closedform.GossipInfectionTime(10001, 3, 0.2), 1e-9)
}

func TestGroupsThatCannotBe(t *testing.T) {
	for _, c := range []struct {
		system map[string]any
		loss   float64
		says   string
	}{
		{map[string]any{"members": 1}, 0, "system.members: 1 is not valid; expected 2 or more"},
		{map[string]any{"members": 8}, 1, "network.loss: 1 is not valid; expected a fraction that is at least 0 and less than 1"},
		{map[string]any{"members": 8, "protocol_period": "-1s"}, 0, "system.protocol_period: -1s is not valid; expected a positive duration"},
	} {
		_, err := closedform.NewGroup(c.system, c.loss)
		assert.ErrorContains(t, err, c.says)
	}
}
