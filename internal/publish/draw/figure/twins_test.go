package figure

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// twinFigure returns two lines, each with published points that lie offset above it.
func twinFigure(offset float64) Figure {
	var f Figure
	for i, key := range []string{"swim", "lifeguard"} {
		ours := flatBand(key, 4, float64(10*i), float64(10*i+1))
		theirs := flatBand(key, 4, float64(10*i)+offset, float64(10*i+1)+offset)
		f.Series = append(f.Series, ours, Series{Name: StyleOf(key).Name + ", published", Key: key, Role: Published, Kind: Points, X: theirs.X, Y: theirs.Y})
	}
	return f
}

func TestLinesThroughPublishedPointsHaveNoMarkers(t *testing.T) {
	p := layOut(twinFigure(0.1))
	assert.Zero(t, p.looks[0].radius)
	assert.Positive(t, p.looks[1].radius)

	require.Len(t, p.labels, 2)
	assert.Equal(t, []string{"SWIM", "Lifeguard"}, []string{p.labels[0].name, p.labels[1].name})
	require.Len(t, p.legend, 1, "only the key")
	assert.Equal(t, []string{"ours", "published"}, []string{p.legend[0][0].look.label, p.legend[0][1].look.label})
}

func TestPublishedPointsKeepTheirLinesColorOnlyIfLinesCross(t *testing.T) {
	f := twinFigure(0.1)
	apart := layOut(f).looks[3]
	assert.Equal(t, black, apart.color)
	assert.Equal(t, Circle, apart.marker)

	f.Series[2].Y[0], f.Series[3].Y[0] = -5, -5
	crossing := layOut(f)
	require.Len(t, crossing.labels, 2)
	assert.Equal(t, crossing.looks[2].color, crossing.looks[3].color)
}

func TestPublishedPointsWithANameOfTheirOwnKeepTheLegend(t *testing.T) {
	f := twinFigure(0.1)
	third := flatBand("buddy", 4, 20, 21)
	f.Series = append(f.Series, third, Series{Name: "Smith's testbed", Key: "buddy", Role: Published, Kind: Points, X: third.X, Y: third.Y})
	f.ID = "twins"
	svg, err := f.SVG()
	require.NoError(t, err)
	assert.Contains(t, string(svg), "testbed</text>")
}

func TestCoincidingLinesThroughPublishedPointsGetALegend(t *testing.T) {
	f := twinFigure(0.001)
	f.Series[2].Y, f.Series[3].Y = f.Series[0].Y, f.Series[1].Y
	p := layOut(f)
	assert.Empty(t, p.labels)
	require.Len(t, p.legend, 2)
	lifeguard, key := p.legend[0][1], p.legend[1]
	assert.True(t, lifeguard.look.hollow, "the sample shows the published marker")
	assert.Equal(t, Diamond, lifeguard.look.marker)
	require.Len(t, key, 2)
	assert.Equal(t, []string{"ours", "published"}, []string{key[0].look.label, key[1].look.label})
	assert.Equal(t, lifeguard.x, key[1].x)
}

func TestLinesFarFromPublishedPointsKeepTheirMarkers(t *testing.T) {
	p := layOut(twinFigure(4))
	assert.Positive(t, p.looks[0].radius)
	assert.Len(t, p.labels, 4, "and need no key")
}
