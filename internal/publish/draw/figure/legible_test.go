package figure

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestPublishedBarsDoNotPassForOurIntervals(t *testing.T) {
	one := []float64{1}
	f := Figure{Interval: "95 % interval", Series: []Series{{Role: Published, X: one, Y: one, Low: one, High: one}}}
	assert.Equal(t, "ours, 95 % interval; published, as in the source", f.bounds())
	f.Series[0].Bars = "one standard deviation"
	assert.Equal(t, "ours, 95 % interval; published, one standard deviation", f.bounds())
}

func TestAPaperHasNeitherTitleNorSmallPrint(t *testing.T) {
	f := Figure{ID: "a", Title: "Heading", Interval: "range", Series: []Series{{Key: "swim", X: []float64{1}, Y: []float64{1}}}}
	report, err := f.SVG()
	require.NoError(t, err)
	paper, err := f.PaperSVG()
	require.NoError(t, err)
	for _, text := range []string{">Heading</text>", ">Error bars"} {
		assert.Contains(t, string(report), text)
		assert.NotContains(t, string(paper), text)
	}
	assert.Contains(t, string(paper), "<title>Heading</title>")
}

func TestALineUnderAnotherIsWider(t *testing.T) {
	x := []float64{1, 2, 3}
	f := Figure{Series: []Series{{Key: "swim", X: x, Y: x}, {Key: "buddy", X: x, Y: x}, {Key: "lifeguard", X: x, Y: []float64{1, 1, 1}}}}.drawable()
	looks := f.looks()
	assert.Equal(t, looks[1].width+1, looks[0].width, "under a dotted line")
	assert.Equal(t, looks[2].width, looks[1].width)

	f.Series[1].Key = "lha-probe"
	looks = f.looks()
	assert.Greater(t, looks[0].width, looks[1].width+2, "under a solid line")
}

func TestLinesAreOnlyWidenedIfAllThatIsVisibleCoincides(t *testing.T) {
	slow, fast := Series{Key: "swim"}, Series{Key: "lha-probe"}
	for i := range 100 { // Both have reached 30 by x = 5.
		x := float64(i)
		slow.X, slow.Y = append(slow.X, x), append(slow.Y, min(6*x, 30))
		fast.X, fast.Y = append(fast.X, x), append(fast.Y, min(15*x, 30))
	}
	isWidened := func(x Axis) bool {
		looks := Figure{X: x, Series: []Series{slow, fast}}.drawable().looks()
		return looks[0].width > looks[1].width+1
	}
	assert.False(t, isWidened(Axis{}))
	assert.False(t, isWidened(Axis{Max: new(8.0)}))
	assert.True(t, isWidened(Axis{Min: new(10.0)}), "only the plateau is visible")
}

func TestTheLevelsOfASweepHaveOneBlue(t *testing.T) {
	x := []float64{1, 2, 3}
	f := Figure{Series: []Series{{Key: "level-1", X: x, Y: x}, {Key: "level-2", X: x, Y: []float64{1, 1, 1}}}}.drawable()
	assert.Equal(t, silver, f.looks()[0].color)
	assert.Equal(t, blue, f.looks()[1].color)
}

func TestAFarPlaceDoesNotShrinkTheMap(t *testing.T) {
	places := []Place{{X: 1000, Y: 5}, {X: 5, Y: 5, Height: 1000}}
	for i := range 100 {
		places = append(places, Place{X: float64(i % 10), Y: float64(i / 10)})
	}
	m := Map{Columns: 1, Panels: []Panel{{Places: places}}}
	sheet := m.cropped().sheet(pageWidth)
	assert.Less(t, max(sheet.x.max, sheet.y.max), 11.0)
	assert.Equal(t, "arrows: 1 beyond the frame; heights cut off: 1", sheet.cropNote(m))
	places[0].Labelled = true
	assert.False(t, m.cropped().sheet(pageWidth).beyond(places[0]), "a named place stays on the map")
}

func TestFarRatiosLeaveMostOfTheAxisToTheNearOnes(t *testing.T) {
	axis := Ratios{Groups: []RatioGroup{{Rows: []RatioRow{{Ratios: []float64{0.001, 1, 700}}}}}}.axis()
	assert.Greater(t, axis.x(4)-axis.x(0.25), 0.6*(axisRight-axisLeft))
	assert.Greater(t, axis.x(0.001), axisLeft)
	assert.Less(t, axis.x(700), axisRight)
}
