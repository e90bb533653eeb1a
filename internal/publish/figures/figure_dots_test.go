package figures

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestADotPlotHasARowForEachLevelAndAPanelForEachLine(t *testing.T) {
	const dots = "figures:\n  - {name: dots, kind: dots, x: sides, y: [wait, {label: twice, value: 2 * mean(wait)}]}\n"
	o := diceOutcome(t, "figures:\n", dots)
	d := o.figure(t, "dice-wait-dots").Dots
	assert.Equal(t, []string{"2", "4", "6"}, d.Rows)
	require.Len(t, d.Panels, 2)
	assert.Equal(t, "wait (throws)", d.Panels[0].Axis.Title())
	assert.Equal(t, "twice", d.Panels[1].Axis.Title())

	got, want := d.Panels[0].Series[0], series(t, o.figure(t, "dice-wait"), "fair dice")
	assert.Equal(t, "fair dice", got.Name)
	assert.Equal(t, []float64{0, 1, 2}, got.X)
	assert.Equal(t, want.Y, got.Y)
	assert.Equal(t, want.Low, got.Low)
	assert.Equal(t, []float64{2, 2, 2}, d.Panels[1].Series[1].Y, "loaded dice")
}

func TestADotPlotPutsPublishedPointsInTheirPanelAndRow(t *testing.T) {
	const dots = `figures:
  - name: dots
    kind: dots
    x: sides
    where: {variant: fair}
    y: [{label: once, value: wait}, {label: twice, value: 2 * mean(wait)}]
    published: [{label: Pascal, known: read, panel: twice, points: [[6, 12, 11, 13], [20, 40, 39, 41]]}]
`
	f := diceOutcome(t, "figures:\n", dots).figure(t, "dice-wait-dots")
	once, twice := f.Dots.Panels[0].Series, f.Dots.Panels[1].Series
	require.Len(t, once, 2)
	assert.Equal(t, "measured", once[0].Name, "the legend doesn't repeat the first panel's title")
	assert.Empty(t, once[1].X)
	assert.Equal(t, [][]float64{{2}, {12}, {11}, {13}}, [][]float64{twice[1].X, twice[1].Y, twice[1].Low, twice[1].High})
	_, err := f.SVG()
	assert.NoError(t, err)
}
