package figure

import (
	"fmt"
	"math"
	"strings"

	"github.com/go-echarts/go-echarts/v2/charts"

	"github.com/swimlab/swimlab/internal/text/number"
)

// fillHeatmapChart returns the ECharts options of an interactive heat map. The cells are in the first grid. The color bar is
// the background of a second one, because ECharts' own has no ticks and no log scale.
func (f Figure) fillHeatmapChart(_ *charts.Line, _ []look) map[string]any {
	type object = map[string]any
	l, scale, off := f.layOutHeatmap(), f.colorScale(), object{"show": false}
	pixels := func(points float64) int { return int(pixelsPerPoint * fontSlack * points) }
	var stops, ticks, places []any
	stripes := scale.bar()
	for i, stripe := range stripes {
		stops = append(stops, object{"offset": (float64(i) + 0.5) / float64(len(stripes)), "color": hex(stripe)})
	}
	for _, tick := range scale.ticks(l.width) {
		ticks, places = append(ticks, []any{tick.value, tick.label}), append(places, tick.value)
	}
	categories := func(labels, title []string, gap, rotation int) object {
		return object{
			"type": "category", "data": labels, "axisLine": off, "axisTick": off,
			"axisLabel": object{"rotate": rotation, "color": hex(ink), "lineHeight": 14}, "nameTextStyle": object{"lineHeight": 16},
			"name": strings.Join(title, "\n"), "nameLocation": "middle", "nameGap": gap,
		}
	}
	rotation := 0
	if l.isUpright {
		rotation = 90
	}
	rows := categories(l.rowLabels, l.rowTitle, pixels(l.left)-4-16*len(l.rowTitle), 0)
	rows["inverse"] = true
	foot := pixels(l.labelsHeight) + 24 + 16*len(l.columnTitle)
	return object{
		"grid": []object{{"left": pixels(l.left), "right": 24, "bottom": foot}, {
			"left": pixels(l.left), "right": 24, "top": 40, "height": 12, "show": true, "borderWidth": 0,
			"backgroundColor": object{"type": "linear", "x": 0, "y": 0, "x2": 1, "y2": 0, "colorStops": stops},
		}},
		"xAxis": []object{categories(l.columnLabels, l.columnTitle, pixels(l.labelsHeight)+16, rotation), {
			"gridIndex": 1, "type": "value", "min": 0, "max": 1, "splitLine": off, "axisLine": off,
			"name": f.Y.Title(), "nameLocation": "middle", "nameGap": -32, "axisTick": object{"show": true, "customValues": places},
			"axisLabel": object{"customValues": places, "formatter": script("swimlab.names(%s)", ticks), "hideOverlap": true},
		}},
		"yAxis": []object{rows, {"gridIndex": 1, "show": false}},
		"series": []object{{
			"type": "heatmap", "name": f.Y.Title(), "data": f.chartCells(scale, l.hidesValues),
			"itemStyle": object{"borderColor": hex(white), "borderWidth": 1}, "labelLayout": object{"hideOverlap": true},
		}},
		"visualMap":     object{"show": false, "dimension": 2}, // ECharts requires one, although each cell has its own color.
		"tooltip":       object{"trigger": "item", "confine": true, "formatter": script("swimlab.dotTip")},
		"swimlabHeight": pixels(l.height) + foot - 10,
	}
}

// chartCells returns the chart's data. swimlab.dotTip shows the fifth entry of a value.
func (f Figure) chartCells(scale colorScale, hidesValues bool) (cells []map[string]any) {
	for i, cell := range f.Heatmap.Cells {
		column, row := i%len(f.X.Ticks), i/len(f.X.Ticks)
		fill, textColor := scale.colorsOf(cell)
		tip := fmt.Sprintf("%s %s, %s %s: %s", f.X.Title(), f.X.Ticks[column].Label, f.Heatmap.Rows.Title(), f.Heatmap.Rows.Ticks[row].Label, cell.text())
		if cell.hasInterval() {
			tip += " " + number.Bracketed(number.Rounded(cell.Low, 3), number.Rounded(cell.High, 3))
		}
		isLabeled := !hidesValues || cell.isMissing() || math.IsInf(cell.Value, 0)
		cells = append(cells, map[string]any{
			"value": []any{column, row, 0, nil, tip}, "itemStyle": map[string]any{"color": hex(fill)},
			"label": map[string]any{"show": isLabeled, "formatter": cell.text(), "color": hex(textColor)},
		})
	}
	return cells
}
