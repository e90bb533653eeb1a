package table_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/text/table"
)

func textIn(t *testing.T, tab table.Table, width int) string {
	t.Helper()
	text, err := tab.TextIn(width)
	require.NoError(t, err)
	return "\n" + text
}

func TestProseStandsBesideItsRowOrBelowIt(t *testing.T) {
	tab := table.New("experiments", "name", "title", "trials")
	tab.Columns[1].Prose = true
	tab.Add("dice/wait", "How long the players of a game wait for their first six", 240)
	assert.Equal(t, `
name       title                                          trials
────────────────────────────────────────────────────────────────
dice/wait  How long the players of a game wait for their     240
           first six
`, textIn(t, tab, 64))
	assert.Equal(t, `
name       trials
─────────────────
dice/wait     240
    How long the players of a game wait
    for their first six
`, textIn(t, tab, 40))
	assert.Contains(t, textIn(t, tab, 0), "│ dice/wait │ How long the players of a game wait for their first six │", "a pipe gets one line a row")
	assert.Contains(t, textIn(t, tab, 16), "│", "the other columns need 17")
}

func TestProseInTheFirstColumnIsAHeading(t *testing.T) {
	tab := table.New("numbers", "quantity", "case", "ours")
	tab.Columns[0].Prose = true
	tab.Add("Throws until a six", "fair", 6)
	tab.Add("", "loaded", 2)
	assert.Equal(t, `
  case    ours
──────────────
Throws until a six
  fair       6
  loaded     2
`, textIn(t, tab, 80))
}
