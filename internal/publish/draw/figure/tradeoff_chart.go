package figure

import (
	"cmp"

	"github.com/go-echarts/go-echarts/v2/charts"
	"github.com/go-echarts/go-echarts/v2/opts"
	"github.com/go-echarts/go-echarts/v2/types"
)

// fillTradeOffChart is fillChart for a trade-off plot. Both axes run from 0 to 1, so that the chart
// can use the drawing's ticks and label positions. The tooltips have the values.
func (f Figure) fillTradeOffChart(base *charts.Line, _ []look) map[string]any {
	s := f.layOutTradeOff()
	legend := []map[string]string{}
	for _, entry := range s.legendEntries() {
		legend = append(legend, map[string]string{"name": entry.look.label})
	}
	for _, c := range s.curves { // The legend takes its sample from this series, and the points are drawn below.
		base.MultiSeries = append(base.MultiSeries, charts.SingleSeries{
			Name: c.look.label, Type: types.ChartLine, Color: hex(c.look.color), Data: c.spots,
			Symbol: c.look.marker.chartSymbol(), ShowSymbol: opts.Bool(false),
			LineStyle: &opts.LineStyle{Width: float32(pixelsPerPoint * c.look.width), Type: c.look.chartDash()},
		})
	}
	if s.points[0].InBackground {
		legend = append(legend, map[string]string{"name": f.TradeOff.Background})
	}
	if len(s.frontier) > 1 {
		legend = append(legend, map[string]string{"name": frontierLook.label, "icon": lineIcons["solid"]})
		base.MultiSeries = append(base.MultiSeries, charts.SingleSeries{
			Name: frontierLook.label, Type: types.ChartLine, Color: hex(frontierLook.color), Symbol: "none", Data: s.frontier,
			LineStyle: &opts.LineStyle{Width: 1},
		})
	}
	for _, p := range s.points {
		marker := charts.SingleSeries{
			Name: cmp.Or(p.Curve, p.Label), Type: types.ChartScatter, Color: hex(p.look.color), ItemStyle: p.look.chartItem(),
			Symbol: p.look.marker.chartSymbol(), SymbolSize: 1.4 * symbolScale * p.look.radius,
			Data: [][]any{{p.at[0], p.at[1], p.Label, p.X.describe(f.X), p.Y.describe(f.Y)}},
		}
		if p.InBackground {
			marker.Name = f.TradeOff.Background
		} else {
			base.MultiSeries = append(base.MultiSeries, s.chartAnnotation(p))
		}
		base.MultiSeries = append(base.MultiSeries, marker)
	}
	base.SetGlobalOptions(
		charts.WithLegendOpts(opts.Legend{Show: opts.Bool(len(legend) > 0), Data: legend}),
		charts.WithGridOpts(opts.Grid{Left: "64", Right: "20", Top: "44", Bottom: "50"}),
		charts.WithTooltipOpts(opts.Tooltip{Trigger: "item", Formatter: script("swimlab.pointTip")}),
	)
	return map[string]any{"xAxis": s.x.chartAxis(28), "yAxis": s.y.chartAxis(46)}
}

// chartAnnotation draws a point's label, leader line and error bars.
func (s *tradeOffScene) chartAnnotation(p scenePoint) charts.SingleSeries {
	ink := "#222222"
	if p.Curve != "" {
		ink = hex(readable(p.look.color))
	}
	return charts.SingleSeries{Name: p.Curve, Type: types.ChartCustom, Data: []spot{p.at}, RenderItem: script("swimlab.annotate(%s)", map[string]any{
		"text": p.text, "ink": ink, "anchor": p.label.anchor, "align": p.label.align, "leader": p.label.hasLeader,
		"size": spot{pointLabelSize / s.width, pointLabelSize / s.height}, "bars": p.bars, "color": hex(p.look.color),
	})}
}

func (r ruler) chartAxis(titleGap int) map[string]any {
	places, names := []float64{}, [][]any{}
	for _, m := range r.ticks() {
		if m.label != "" {
			places, names = append(places, m.value), append(names, []any{m.value, m.label})
		}
	}
	return map[string]any{
		"type": "value", "min": 0, "max": 1, "name": r.Title(), "nameLocation": "middle", "nameGap": titleGap,
		"splitLine": paleLine(), "axisTick": map[string]any{"customValues": places},
		"axisLabel": map[string]any{"customValues": places, "formatter": script("swimlab.names(%s)", names)},
	}
}

// describe returns a line of a tooltip, such as "Time (s): 9.5 [9.1, 9.9]".
func (e Estimate) describe(a Axis) string { return a.Title() + ": " + e.tooltipText("") }
