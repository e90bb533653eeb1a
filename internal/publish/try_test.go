package publish

import (
	"encoding/base64"
	"html"
	"net/url"
	"regexp"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/lab/labtest"
	"github.com/swimlab/swimlab/internal/lab/toy"
)

// tryDice returns the HTML for a reader's change to a small experiment.
func tryDice(t *testing.T, set string) string {
	t.Helper()
	l := labtest.New(t, toy.Repository(t, map[string]string{"dice/x.yaml": `title: Dice
worlds: [toy]
system: {protocol: dice, players: 2}
run: {throws: 20}
sweep: {sides: [2, 80]}
trials: {standard: 2}
measure: [wait]
figures: [{name: x, x: sides, y: wait, x_axis: {max: 4}, y_axis: {max: 9}}]
`}), nil)
	definitions, err := l.Discover()
	require.NoError(t, err)
	page, err := Try(t.Context(), l.Project, definitions, url.Values{"experiment": {"dice/x"}, "set": {set}, "trials": {"2"}})
	require.NoError(t, err)
	return html.UnescapeString(string(page))
}

func TestTryShowsAnAddedMetric(t *testing.T) {
	assert.Regexp(t, `<th [^>]*>sixes`, tryDice(t, "measure=sixes"))
}

func TestTryWidensEveryPanel(t *testing.T) {
	page := tryDice(t, "players=30,31")
	assert.Regexp(t, `<figcaption>.*30, 31 instead of 2`, page)
	svg, err := base64.StdEncoding.DecodeString(regexp.MustCompile(`base64,([^"]*)`).FindStringSubmatch(page)[1])
	require.NoError(t, err)
	assert.Len(t, regexp.MustCompile(`>80<`).FindAll(svg, -1), 2, "each x axis reaches the last point")
}
