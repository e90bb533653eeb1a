package search

import (
	"context"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/trial/scenario"
	"github.com/swimlab/swimlab/internal/worlds/program"
)

func checkSpreads(ctx context.Context, t *testing.T, o Options) RuleResult {
	f, list, err := RunWithChecklist(ctx, o)
	require.NoError(t, err)
	require.Nil(t, f)
	return list.Rules[slices.Index(scenario.RecoveryRules, "spreads")]
}

func TestBadLuckIsRareButStillFailsASelectedRule(t *testing.T) {
	o := swimOptions(section{"preset": "lan"}, 200)
	o.Seed, o.Workers = 4, 1
	o.Faults = []string{"pause", "leave"} // two restarts can break the rule with most seeds
	spreads := checkSpreads(t.Context(), t, o)
	require.Positive(t, spreads.RareIn)
	require.False(t, spreads.IsBroken())
	o.Workers = 8
	require.Equal(t, spreads, checkSpreads(t.Context(), t, o))

	o.Rules = []string{"spreads"}
	require.True(t, requireFinding(t.Context(), t, o).Recurrence.IsRare())
}

func TestRepeatableFailureBreaksTheRule(t *testing.T) {
	spreads := checkSpreads(program.Allow(t.Context(), &plantedMember{bug: "silent-leave"}), t, programOptions(1))
	require.True(t, spreads.IsBroken())
	require.Contains(t, spreads.Failure.Symptom, "left")
}

func TestRuleStaysOpenUntilAFailureRepeats(t *testing.T) {
	list, doubted := Checklist{Rules: []RuleResult{{Rule: "spreads"}}}, map[string]bool{"spreads": true}
	for _, recurrence := range []Recurrence{1, 4, 2, 5} {
		require.NotEmpty(t, list.openRules(doubted))
		list.Rules[0].recordFailure(&Finding{Recurrence: recurrence})
	}
	require.Empty(t, list.openRules(doubted))
	require.Equal(t, 3, list.Rules[0].RareIn)
}
