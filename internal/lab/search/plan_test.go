package search

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/worlds/program"
	"github.com/swimlab/swimlab/internal/worlds/sim"
)

func TestHistoriesAreValidAndUseOnlySelectedFaults(t *testing.T) {
	selections := [][]string{Faults}
	for _, kind := range Faults {
		selections = append(selections, []string{kind}, []string{kind, "join"})
	}
	for _, faults := range selections {
		s := &searcher{Options: Options{Histories: 500, Seed: 1, Faults: faults}, removal: window}
		for index := range s.countHistories() {
			h := s.build(s.label(index))
			_, members := h.runningAt(h.end())
			require.True(t, h.valid() && members <= MaxMembers, "%+v", h)
			for _, f := range h.faults {
				require.Contains(t, faults, f.kind)
			}
		}
	}
}

func TestLongAndMultiStepHistoriesVaryTheCluster(t *testing.T) {
	s := &searcher{Options: Options{Histories: 50, Seed: 1, Faults: Faults}, removal: window}
	for _, batch := range s.plan()[2:] {
		var sizes []int
		mostLost := 0
		for number := range batch.Count {
			h := s.build(Label{batch.Kind, 1 + number})
			running, total := h.runningAt(h.end())
			sizes, mostLost = append(sizes, h.members), max(mostLost, total-len(running))
		}
		require.Subset(t, sizes, []int{2, 3, MaxMembers}, batch.Kind)
		require.Greater(t, mostLost, MaxMembers/2, batch.Kind)
	}
	require.Equal(t, MaxMembers, s.build(Label{long, 1}).members)
}

// The same seed must keep giving the same histories, because saved findings and the calibration refer to them by number.
func TestVariedHistoriesStayTheSameForASeed(t *testing.T) {
	s := &searcher{Options: Options{Seed: 1, Faults: Faults}, removal: window}
	var drawn []string
	for pair := len(variedScripts) + 1; len(drawn) < 16; pair++ {
		h := s.build(Label{multiStep, 2 * pair})
		drawn = append(drawn, fmt.Sprintf("%d:%s*%d", h.members, h.faults[0].kind, len(h.faults[0].who)))
	}
	const want = "6:crash*1 5:restart*1 7:crash*1 8:crash*1 2:one_way*2 3:one_way*2 4:crash*1 6:crash*1 " +
		"8:partition*1 4:leave*1 2:one_way*2 2:restart*1 6:crash*1 8:crash*1 7:partition*3 5:partition*1"
	require.Equal(t, want, strings.Join(drawn, " "), "members:first fault*targets")
}

func TestLowestFailureWinsInAnyOrder(t *testing.T) {
	for late := range 2 {
		s := &searcher{Options: Options{Workers: 2}}
		synctest.Test(t, func(t *testing.T) {
			first, _, err := s.findFirstFailure(t.Context(), 2, func(index int) (o outcome, _ error) {
				time.Sleep(time.Second)
				if index == late {
					time.Sleep(time.Second)
				}
				o.Rule = "removes"
				return o, nil
			}, nil)
			require.NoError(t, err)
			require.Zero(t, first)
		})
	}
}

func TestInterruptKeepsTheFailureThatFinished(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ctx, cancel := context.WithTimeout(t.Context(), time.Second)
		defer cancel()
		s := &searcher{Options: Options{Workers: 2}}
		first, _, err := s.findFirstFailure(ctx, 2, func(index int) (o outcome, _ error) {
			if index == 0 {
				<-ctx.Done()
			}
			o.Rule = "removes"
			return o, nil
		}, nil)
		require.NoError(t, err)
		require.Equal(t, 1, first)
	})
}

func TestLaterStepDoesNotHideAFailure(t *testing.T) {
	s, err := newSearcher(programOptions(1))
	require.NoError(t, err)
	h := history{members: 2, steps: []int{1}, faults: []fault{faultAt(10, "partition", 10, 1), faultAt(60, "crash", 0, 1)}}
	o, err := s.try(withBug(t, "heals"), h, 2*window)
	require.NoError(t, err)
	require.Empty(t, o.Rule, "the default rules don't require a member to return")
	s.Rules = []string{"heals"}
	o, err = s.try(withBug(t, "heals"), h, 2*window)
	require.NoError(t, err)
	require.Equal(t, "heals", o.Rule)
	require.Len(t, o.history.faults, 1)
}

func TestLateRevivalIsFoundAndSaved(t *testing.T) {
	o := programOptions(1)
	o.Faults = []string{"crash"}
	f := requireFinding(withBug(t, "expires"), t, o)
	require.Equal(t, long, f.Kind)
	seen, err := program.World{}.Run(withBug(t, "expires"), readSpec(t, f))
	require.NoError(t, err)
	require.Positive(t, seen.Samples["rules_broken"][0])
}

func TestStrictFindingsAreRegressionTests(t *testing.T) {
	for rule, bug := range map[string]string{
		"spares": "stale-timer", "relays": "early-suspicion", "buries": "leave-refuted",
		"rejoins": "left-forever", "spreads": "silent-leave", "quiets": "endless-death-gossip",
	} {
		o := programOptions(40)
		o.Rules = []string{rule}
		f := requireFinding(program.Allow(t.Context(), &plantedMember{bug: bug}), t, o)
		for want, bug := range []string{"", bug} {
			seen, err := program.World{}.Run(program.Allow(t.Context(), &plantedMember{bug: bug}), readSpec(t, f))
			require.NoError(t, err)
			require.Equal(t, []float64{float64(want)}, seen.Samples["rules_broken"], rule)
		}
	}
}

func TestChecklistReportsUnselectedAndUntestedRules(t *testing.T) {
	check := func(preset string, workers int) []RuleResult {
		o := swimOptions(section{"preset": preset}, 10)
		o.Faults, o.Workers = []string{"partition"}, workers
		f, list, err := RunWithChecklist(t.Context(), o)
		require.NoError(t, err)
		require.Nil(t, f)
		return list.Rules
	}
	paper := check("paper", 1)
	require.Equal(t, paper, check("paper", 8))
	require.Contains(t, paper, RuleResult{Rule: "joins", Selected: true})
	heals := slices.IndexFunc(paper, func(r RuleResult) bool { return r.Rule == "heals" })
	require.Contains(t, paper[heals].Failure.Symptom, "never lists it again")
	slowToHeal := check("lan", 2)[heals]
	require.Nil(t, slowToHeal.Failure)
	require.Positive(t, slowToHeal.Exercised)
}

func TestCheckWaitsForEveryFault(t *testing.T) {
	for want, fault := range map[string]section{
		`"heals" is broken`: {"at": section{"uniform": []any{"1s", "300s"}}, "partition": section{"ids": []int{0}, "for": "60s"}},
		"hadn't restarted":  {"at": "1s", "restart": section{"members": 3, "every": "300s", "down": "2s"}},
		"":                  {"at": "1s", "restart": section{"members": 3, "every": "100s", "down": "2s"}},
	} {
		seen, err := sim.NewWorld(nil).Run(t.Context(), trial.Spec{
			System: section{"protocol": "swim", "preset": "paper", "members": 4}, Network: section{"latency": "1ms"}, Faults: []any{fault},
			Run: section{"duration": "500s", "check": section{"rules": []any{"heals"}}}, Measure: []string{"rules_broken"}, Seed: 1,
		})
		require.NoError(t, err)
		require.Contains(t, strings.Join(seen.Warnings, "\n"), want)
		require.Equal(t, want == "", len(seen.Warnings) == 0)
	}
}
