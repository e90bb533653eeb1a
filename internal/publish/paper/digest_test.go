package paper

import (
	"math"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/swimlab/swimlab/internal/publish/draw/figure"
	"github.com/swimlab/swimlab/internal/text/table"
)

// Users' lockfiles depend on the order and format that these tests pin.
func TestDigestCoversTheDataOfEveryKindOfFigure(t *testing.T) {
	f := figure.Figure{
		Title: "Figure 99", Y: figure.Axis{Max: new(99.0)},
		Series: []figure.Series{{Name: "99 members", X: []float64{1}, Y: []float64{2}, Low: []float64{3}, High: []float64{4}}},
		Panels: []figure.Subfigure{
			{Figure: figure.Figure{Dots: &figure.Dots{Panels: []figure.DotPanel{{Series: []figure.Series{{X: []float64{5}, Y: []float64{6}}}}}}}},
			{Figure: figure.Figure{Map: &figure.Map{Panels: []figure.Panel{{Places: []figure.Place{{X: 7, Y: 8, Height: 9}}}}}}},
		},
		TradeOff: &figure.TradeOff{Points: []figure.TradeOffPoint{
			{X: figure.Estimate{Value: 10, Low: 11, High: 12}, Y: figure.Estimate{Value: 13, Low: 14, High: 1.0 / 3}},
		}},
	}
	assert.Equal(t, sha([]byte("[1 2 3 4 5 6 7 8 9 10 11 12 13 14 0.333333333333]"))[:16], digestNumbers(figureNumbers(f)))
}

func TestDigestCoversEachCellOfAHeatMap(t *testing.T) {
	f := figure.Figure{Heatmap: &figure.Heatmap{Cells: []figure.HeatCell{
		{Estimate: figure.Estimate{Value: math.NaN()}}, {Estimate: figure.Estimate{Value: 2, Low: 1, High: math.Inf(1)}},
	}}}
	assert.Equal(t, sha([]byte("[NaN 0 0 2 1 +Inf]"))[:16], digestNumbers(figureNumbers(f)))
}

func TestTableNumbersIgnoreLabelsAndRounding(t *testing.T) {
	filled := table.New("t", "variant", "mean", "95% CI", "latency", "loss")
	filled.Add("0.5 s", table.Fixed(1.25, 0), table.Interval(table.Number(1), table.Number(2)), "tail 0.98", "5%")
	assert.Equal(t, []float64{1.25, 1, 2}, filled.Numbers(false))
	assert.Equal(t, []float64{1.25, 1, 2, 0.98}, filled.Numbers(true))
}
