package nb

import (
	"slices"

	"github.com/swimlab/swimlab/internal/publish/draw/figure"
)

// seriesStyles are the figure styles that a plot's series get in turn. Each has its own color and marker.
var seriesStyles = []string{"swim", "lifeguard", "lha-probe", "level-6", "level-5", "lha-suspicion"}

// Plot collects points and draws them in the style of swimlab's figures. Each point belongs to a series, whose
// name appears in the legend. Create a Plot with [NewPlot].
type Plot struct{ figure figure.Figure }

// NewPlot returns an empty plot with linear axes.
func NewPlot(title, xLabel, yLabel string) *Plot {
	return &Plot{figure.Figure{ID: "notebook", Title: title, X: figure.Axis{Label: xLabel}, Y: figure.Axis{Label: yLabel}}}
}

// Line extends a series with a straight line to (x, y). Add the points from left to right.
func (p *Plot) Line(series string, x, y float64) { p.addPoint(series, figure.Line, x, y) }

// Step is like [Plot.Line], but the series keeps its previous value until x, as a counter does.
func (p *Plot) Step(series string, x, y float64) { p.addPoint(series, figure.Step, x, y) }

// Dot adds an unconnected point to a series.
func (p *Plot) Dot(series string, x, y float64) { p.addPoint(series, figure.Points, x, y) }

func (p *Plot) addPoint(name string, kind figure.Kind, x, y float64) {
	i := slices.IndexFunc(p.figure.Series, func(s figure.Series) bool { return s.Name == name && s.Kind == kind })
	if i < 0 {
		i = len(p.figure.Series)
		p.figure.Series = append(p.figure.Series, figure.Series{Name: name, Kind: kind, Key: seriesStyles[i%len(seriesStyles)]})
	}
	s := &p.figure.Series[i]
	s.X, s.Y = append(s.X, x), append(s.Y, y)
}

// Show displays the plot in the current cell. The vertical axis starts at 0 unless a value is negative.
// Show panics if the plot is empty or a value isn't finite.
func (p *Plot) Show() {
	f := p.figure
	if !slices.ContainsFunc(f.Series, func(s figure.Series) bool { return slices.Min(s.Y) < 0 }) {
		f.Y.Min = new(float64)
	}
	Picture(Must(f.NotebookSVG()), Must(f.PNG()))
}
