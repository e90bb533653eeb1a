package figure

import (
	"fmt"
	"strings"

	"github.com/go-echarts/go-echarts/v2/charts"
)

// fillDotsChart returns the ECharts options of an interactive dot plot. Its axes use the positions from [Dots.place] instead
// of data values, so that ticks and zeros match the static figure. "swimlabHeight" tells swimlab.fit in chart.js how many
// pixels the rows need.
func (f Figure) fillDotsChart(_ *charts.Line, looks []look) map[string]any {
	type object = map[string]any
	const names = 28.0 // the percentage of the width that the names of the rows take
	d, off := f.Dots, object{"show": false}
	var rows, grids, xAxes, yAxes, series []any
	var middles []float64
	for i, row := range d.Rows {
		rows, middles = append(rows, []any{float64(i) + 0.5, row}), append(middles, float64(i)+0.5)
	}
	above, below := d.titles()
	foot := 10 + 18*len(below) // in pixels
	width := (100 - names) / float64(len(d.Panels))
	for p, panel := range d.Panels {
		placed, ticks, places := d.place(panel), []any{}, []float64{}
		for _, tick := range placed.ticks {
			ticks, places = append(ticks, []any{tick.value, tick.label}), append(places, tick.value)
		}
		left := names + float64(float64(p)*width)
		grids = append(grids, object{
			"left": fmt.Sprintf("%.2f%%", left), "width": fmt.Sprintf("%.2f%%", width-1.5), "bottom": foot, "show": true, "borderColor": hex(grey),
		})
		xAxes = append(xAxes, object{
			"gridIndex": p, "min": -0.06, "max": 1.06, "position": "top", "nameLocation": "middle", "nameGap": 26,
			"name": strings.Join(above[p], "\n"), "nameTextStyle": object{"lineHeight": 14},
			"axisLine": object{"onZero": false}, "axisTick": object{"customValues": places},
			"axisLabel": object{"customValues": places, "formatter": script("swimlab.names(%s)", ticks), "hideOverlap": true, "fontSize": 11},
		})
		yAxes = append(yAxes, object{
			"gridIndex": p, "min": 0, "max": len(d.Rows), "interval": 1, "inverse": true, "axisLine": off, "axisTick": off,
			"axisLabel": object{"show": p == 0, "customValues": middles, "formatter": script("swimlab.names(%s)", rows), "fontSize": 11},
		})
		if placed.gap > 0 {
			series = append(series, object{"type": "scatter", "xAxisIndex": p, "yAxisIndex": p, "markLine": object{
				"silent": true, "symbol": "none", "label": off, "data": []object{{"xAxis": placed.gap}},
				"lineStyle": object{"type": "dotted", "color": hex(grey)},
			}})
		}
		for _, row := range panel.Limit.Rows {
			series = append(series, object{
				"type": "line", "xAxisIndex": p, "yAxisIndex": p, "data": [][]any{{placed.limit, row}, {placed.limit, row + 1}},
				"silent": true, "symbol": "none", "lineStyle": object{"type": "dashed", "width": 1, "color": hex(grey)},
			})
		}
		for i, dots := range placed.dots {
			l, data := looks[i], []any{}
			for _, dot := range dots {
				data = append(data, d.chartDot(dot))
			}
			interval, layer := script("swimlab.across(%s, %s)", hex(l.color), 1.2), 2
			if l.hollow {
				interval, layer = script("swimlab.across(%s, %s)", hex(rangeShade), 10), 1
			}
			series = append(series, object{
				"type": "scatter", "name": l.label, "xAxisIndex": p, "yAxisIndex": p, "data": data,
				"z": layer + 2, "itemStyle": l.chartItem(), "symbol": l.marker.chartSymbol(), "symbolSize": 1.2 * symbolScale * l.radius,
			}, object{
				"type": "custom", "name": l.label, "xAxisIndex": p, "yAxisIndex": p, "data": data, "silent": true,
				"renderItem": interval, "z": layer,
			})
		}
	}
	return object{
		"grid": grids, "xAxis": xAxes, "yAxis": yAxes, "series": series,
		"tooltip":       object{"trigger": "item", "formatter": script("swimlab.dotTip")},
		"swimlabHeight": int(pixelsPerPoint*float64(len(d.Rows))*d.rowHeight()) + foot - 10,
		"title": object{
			"text": strings.Join(below, "\n"), "left": fmt.Sprintf("%.2f%%", (names+100)/2), "bottom": 0, "textAlign": "center",
			"textStyle": object{"fontSize": 12, "fontWeight": "normal", "lineHeight": 16},
		},
	}
}

// chartDot returns a dot's entry in the chart. As in the static figure, an arrow with a value replaces a dot beyond the axis.
func (d Dots) chartDot(dot placedDot) map[string]any {
	entry := map[string]any{"value": []any{dot.at, dot.depth, max(dot.low, -0.06), min(dot.high, 1.06), dot.text}}
	label := map[string]any{"show": true, "formatter": dot.value, "position": "top", "color": hex(ink)}
	if dot.beyond != 0 {
		entry["symbol"], entry["symbolRotate"] = "triangle", -90*dot.beyond
		label["position"] = map[int]string{-1: "right", 1: "left"}[dot.beyond]
	}
	if dot.beyond != 0 || d.IsList {
		entry["label"] = label
	}
	return entry
}
