package scorecard

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/judge"
)

func lineWith(t *testing.T, keys string) Line {
	t.Helper()
	d := experiment(t, "wait", "  - {item: Table I, "+keys+"}\n")
	return Of([]*define.Definition{d}, judged(d, yes, yes, judge.Fails, yes))[0]
}

func TestRowWithoutNumbersSaysWhyNoneAreCompared(t *testing.T) {
	for setup, want := range map[string]string{
		"other_data": "We see the same trend on a different dataset, whose values we don't compare with the paper's.",
		"changed":    "We see the same trend, and we have no exact published values to compare.",
	} {
		line := lineWith(t, "effect: longer, setup: "+setup)
		assert.Equal(t, want, line.Explain())
		assert.Empty(t, line.ExplainBriefly(), "a page says it once, in SharedExplanation")
	}
	assert.Contains(t, lineWith(t, "effect: longer, numbers: six, setup: other_data").Explain(), "We match 1 of 1 value")
}

func TestSummaryHasTheNoteOnce(t *testing.T) {
	const note = "We miss the published gain."
	for _, keys := range []string{
		"effect: longer, setup: other_data, note: ",
		"effect: longer, numbers: six, setup: same, note: ",
		"numbers: six, against: ivory dice, setup: same, note: ",
		"missing: ",
	} {
		line := lineWith(t, keys+note)
		assert.Equal(t, 1, strings.Count(line.Text(500)+line.DescribeBasis(), note), keys)
	}
}
