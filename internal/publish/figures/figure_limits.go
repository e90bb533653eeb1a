package figures

import (
	"math"
	"slices"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/publish/draw/figure"
)

// inheritsLimits reports whether somebody else chose the limits of the figures' axes, and did so for another setup.
func (r *drawer) inheritsLimits() bool {
	d := r.Plan.Definition
	if r.Plan.IsBuiltIn {
		return r.Plan.Overridden && len(r.differencesFrom(d)) > 0
	}
	author := d.AuthorOf("figures")
	return author != d && len(r.differencesFrom(author)) > 0
}

// figureOfAllData draws a figure, and draws it again without any inherited limit that hides some of its data.
func (r *drawer) figureOfAllData(spec define.FigureSpec, facet *define.Level) (Drawing[figure.Figure], error) {
	d, err := r.figure(spec, facet)
	if err != nil || r.MadeUp || !r.inheritsLimits() {
		return d, err
	}
	open := spec
	for _, series := range measuredSeries(d.What) {
		removeLimits(&open.XAxis, series.X)
		positiveLows := slices.DeleteFunc(slices.Clone(series.Low), func(low float64) bool { return low <= 0 }) // An axis may begin at 0.
		removeLimits(&open.YAxis, slices.Concat(series.Y, series.High, positiveLows))
	}
	if open.XAxis == spec.XAxis && open.YAxis == spec.YAxis {
		return d, nil
	}
	return r.figure(open, facet)
}

// removeLimits removes an axis's min or max if a value lies beyond it.
func removeLimits(axis *define.AxisSpec, values []float64) {
	for _, v := range values {
		hasOwnPlace := v <= 0 && axis.Scale == "log" // A logarithmic axis shows such a value as 0, below its min.
		if math.IsInf(v, 0) {                        // An unbounded end runs to the edge.
			continue
		}
		if axis.Min != nil && v < *axis.Min && !hasOwnPlace {
			axis.Min = nil
		}
		if axis.Max != nil && v > *axis.Max {
			axis.Max = nil
		}
	}
}

func measuredSeries(f figure.Figure) []figure.Series {
	all := slices.Clone(f.Series)
	for _, panel := range f.Panels {
		all = append(all, measuredSeries(panel.Figure)...)
	}
	if f.Heatmap != nil {
		all = append(all, figure.Series{Role: figure.Measured, Y: f.Heatmap.Values()})
	}
	if f.Dots != nil {
		for _, panel := range f.Dots.Panels {
			all = append(all, panel.Series...)
		}
	}
	return slices.DeleteFunc(all, func(s figure.Series) bool { return s.Role != figure.Measured })
}
