package figure

import (
	"regexp"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestLabelsOfCloseEventsStayAboveTheirMarks(t *testing.T) {
	place := func(label string, events ...Event) (x, y string) {
		f := Figure{ID: "a", Series: []Series{{Key: "swim", X: numbersTo(10), Y: numbersTo(10)}}, Events: events}
		svg, err := f.SVG()
		require.NoError(t, err)
		found := regexp.MustCompile(`<text[^>]* x="([^"]+)" y="([^"]+)"[^>]*>` + label + `</text>`).FindStringSubmatch(string(svg))
		require.NotNil(t, found, label)
		return found[1], found[2]
	}
	all := []Event{{"the link gets slower", 4, 4}, {"a member crashes", 5, 5}, {"new members join", 6, 6}}
	rows := map[string]bool{}
	for _, e := range all {
		alone, _ := place(e.Label, e)
		x, y := place(e.Label, all...)
		assert.Equal(t, alone, x, e.Label)
		rows[y] = true
	}
	assert.Len(t, rows, len(all), "the labels would cover each other in one row")
}
