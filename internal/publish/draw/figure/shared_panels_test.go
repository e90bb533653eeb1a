package figure

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func inPanels(y Axis, panels ...[]Series) Figure {
	f := Figure{ID: "a", PanelColumns: []string{"panel"}}
	for i, series := range panels {
		title := fmt.Sprint("panel ", i)
		f.Panels = append(f.Panels, Subfigure{Figure{Title: title, X: Axis{Label: "across"}, Y: y, Series: series}, []string{title}})
	}
	return f
}

func TestPanelsLabelTheirSharedAxesOnce(t *testing.T) {
	f := inPanels(Axis{Label: "up"}, []Series{flatLine("a", 100)}, []Series{flatLine("a", 300)}, []Series{flatLine("a", 500)})
	svg, err := f.SVG()
	require.NoError(t, err)
	for _, text := range []string{"across", "up", "400", "panel 2"} {
		assert.Equal(t, 1, strings.Count(string(svg), ">"+text+"</text>"), text)
	}
	g := f.layOutPanels()
	require.Equal(t, 3, g.columns)
	for _, p := range g.pages[1:] {
		assert.InDelta(t, g.pages[0].dataArea().Size().X.Points(), p.dataArea().Size().X.Points(), 1)
		assert.Equal(t, g.pages[0].dataArea().Min.Y, p.dataArea().Min.Y)
		assert.Equal(t, g.pages[0].dataArea().Max.Y, p.dataArea().Max.Y)
	}
}

func TestPanelsOfDifferentQuantitiesKeepTheirOwnAxes(t *testing.T) {
	f := inPanels(Axis{Label: "time"}, []Series{flatLine("a", 1)}, []Series{flatLine("a", 1000)})
	f.Panels[1].Y.Label = "bytes"
	pages := f.layOutPanels().pages
	assert.False(t, pages[1].hidesY)
	_, y := pages[0].fig.spans()
	assert.Less(t, y.max, 10.0)
}

func TestPanelsShareThePlaceOfZeroOnALogAxis(t *testing.T) {
	withZero := Series{Key: "swim", X: numbersTo(3), Y: []float64{0, 0.1, 1}}
	pages := inPanels(Axis{Scale: Log}, []Series{flatLine("swim", 1000)}, []Series{withZero}).layOutPanels().pages
	_, first := pages[0].fig.spans()
	_, second := pages[1].fig.spans()
	assert.Equal(t, first, second)
	assert.Equal(t, mark{first.min, "0"}, pages[0].fig.Y.marks(first, 5)[0], "the panel with the tick labels has no zero itself")
	assert.Equal(t, first.min, pages[1].fig.Series[0].Y[0])
	assert.Equal(t, pages[0].padding, pages[1].padding)
}

func TestPanelsShareALegendOnlyIfItIsTrueOfAll(t *testing.T) {
	coinciding := []Series{flatLine("swim", 1), flatLine("lifeguard", 1)}
	g := inPanels(Axis{}, coinciding, coinciding).layOutPanels()
	assert.Len(t, slices.Concat(g.legend...), 2)
	assert.Empty(t, g.pages[0].legend)

	swapped := slices.Clone(coinciding)
	swapped[0].Key, swapped[1].Key = "lifeguard", "swim"
	g = inPanels(Axis{}, coinciding, swapped).layOutPanels()
	assert.Empty(t, g.legend)
	assert.NotEmpty(t, g.pages[0].legend)
	assert.NotEmpty(t, g.pages[1].legend)
}

func TestLabelsInOnePanelServeTheOthers(t *testing.T) {
	g := inPanels(Axis{}, []Series{flatLine("swim", 1), flatLine("lifeguard", 1)}, []Series{flatLine("swim", 1), flatLine("lifeguard", 9)}).layOutPanels()
	assert.Empty(t, g.legend)
	assert.Empty(t, g.pages[0].labels)
	assert.Len(t, g.pages[1].labels, 2)
}
