//go:build unix

package nb

import (
	"math"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestTableIsHTMLOnlyInANotebook(t *testing.T) {
	t.Setenv("GONB_PIPE", "")
	table := NewTable("name", "time", "mean")
	table.Add("a<b", time.Second, 1.26)

	t.Setenv("SWIMLAB_NOTEBOOK", "1")
	assert.Regexp(t, `(?s)text/html.*>a&lt;b<.*>1s<.*>1\.3<.*\+text/plain`, printed(t, table.Show))
	t.Setenv("SWIMLAB_NOTEBOOK", "")
	assert.Regexp(t, `a<b .* 1s .* 1\.3 `, printed(t, table.Show))

	table.Add("too short")
	assert.Panics(t, table.Show)
}

func TestPlotGroupsPointsBySeries(t *testing.T) {
	plot := NewPlot("title", "x", "y")
	assert.Panics(t, plot.Show, "the plot is empty")
	plot.Line("a", 1, 10)
	plot.Dot("b", 1, -5)
	plot.Line("a", 2, 20)
	require.Len(t, plot.figure.Series, 2)
	assert.Equal(t, []float64{10, 20}, plot.figure.Series[0].Y)
	assert.Regexp(t, `^<svg[^>]* width="640" height="\d+" viewBox`, string(Must(plot.figure.NotebookSVG())))

	plot.Dot("b", 2, math.NaN())
	assert.Panics(t, plot.Show)
}
