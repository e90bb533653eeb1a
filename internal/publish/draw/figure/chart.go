package figure

import (
	"bytes"
	_ "embed"
	"encoding/json"
	"fmt"
	"maps"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/go-echarts/go-echarts/v2/charts"
	"github.com/go-echarts/go-echarts/v2/opts"
	"github.com/go-echarts/go-echarts/v2/types"

	"github.com/swimlab/swimlab/internal/text/number"
)

// EChartsVersion is the version of Apache ECharts that charts are written for. go-echarts targets version 5.
const EChartsVersion = "5.6.0"

// ChartScript is what a page must load, after ECharts and before any chart:
// the shapes that ECharts does not have (bands, bars with intervals, error
// bars) and the text of the tooltip.
//
//go:embed chart.js
var ChartScript string

// Chart is the interactive form of a figure.
type Chart struct {
	// ID names the chart on its page; the same figure has the same ID.
	ID string
	// Option is the JavaScript expression to hand to setOption. It is safe
	// inside a script element and needs ChartScript.
	Option string
}

// Chart returns the figure for go-echarts, in the same colours, markers and
// dashes as the drawn one.
func (f Figure) Chart() (Chart, error) {
	if err := f.Validate(); err != nil {
		return Chart{}, err
	}
	f = f.drawable()
	looks := f.looks()
	id := "chart-" + strings.NewReplacer("/", "-", ".", "-").Replace(f.ID)
	if f.Panels != nil {
		return f.chartPanels(id)
	}
	legend := opts.Legend{Show: opts.Bool(len(f.Series) > 1 && (f.Dots == nil || !f.Dots.IsList)), Left: "10", Right: "100", Top: "4", Data: legendSamples(looks)}
	fill := f.fillChart
	if f.Map != nil {
		legend.Right = "10"
		fill = f.fillMapChart
	}
	if f.Dots != nil {
		fill = f.fillDotsChart
	}
	if f.TradeOff != nil {
		fill = f.fillTradeOffChart
	}
	if f.Heatmap != nil {
		fill = f.fillHeatmapChart
	}
	base := charts.NewLine()
	base.SetGlobalOptions(
		charts.WithInitializationOpts(opts.Initialization{ChartID: id}),
		charts.WithAnimation(false),
		charts.WithTitleOpts(opts.Title{Show: opts.Bool(false)}),
		charts.WithLegendOpts(legend),
	)
	more := fill(base, looks)
	base.Validate()
	option := base.JSON()
	maps.Copy(option, more)
	text, err := plainScript(option)
	if err != nil {
		return Chart{}, fmt.Errorf("figure %s: %w", f.ID, err)
	}
	return Chart{ID: id, Option: text}, nil
}

// fillChart gives a chart its axes and series, and returns what go-echarts cannot say: the
// toolbox and, for swimlab.fit, where an axis has its ticks.
func (f Figure) fillChart(base *charts.Line, looks []look) map[string]any {
	x, y := f.spans()
	base.SetGlobalOptions(
		charts.WithGridOpts(opts.Grid{Left: "64", Right: "40", Top: "44", Bottom: "96"}),
		charts.WithTooltipOpts(opts.Tooltip{
			Trigger: "axis",
			Formatter: script("swimlab.tooltip(%s, %s, %s, %s, %s, %s, %s)",
				f.X.Title(), f.tickNames(), f.Y.zero.value, f.Y.zero.label, f.X.Ticks != nil, f.Y.Label, f.Y.unitSuffix()),
		}),
		charts.WithDataZoomOpts(opts.DataZoom{Type: "slider", XAxisIndex: 0, FilterMode: "none"}),
		charts.WithXAxisOpts(f.chartX(x)), charts.WithYAxisOpts(f.chartY(y)),
	)
	for i := range f.Series {
		base.MultiSeries = append(base.MultiSeries, f.chartSeries(i, looks[i])...)
	}
	base.MultiSeries = append(base.MultiSeries, f.chartEvents()...)
	if low, _ := f.Y.chartRange(y); f.Y.Scale == Log && low != nil {
		// ECharts rounds a log axis's fixed end to the decimals of the smallest value in the data. If that is a whole
		// number, an end below 1 becomes 0, which has no logarithm. An invisible point at the end prevents this.
		base.MultiSeries = append(base.MultiSeries, charts.SingleSeries{Type: types.ChartScatter, Symbol: "none", Data: [][]any{{f.firstX(), low}}})
	}
	if zero := f.X.zero.value; zero > 0 { // The same holds for a panel that shares the place for 0, but has no point there.
		base.MultiSeries = append(base.MultiSeries, charts.SingleSeries{Type: types.ChartScatter, Symbol: "none", Data: [][]any{{zero, (y.min + y.max) / 2}}})
	}
	more := map[string]any{"toolbox": toolbox}
	if values := f.sweptValues(); f.X.Scale == Log && values != nil {
		more["swimlabTicks"] = values
	}
	return more
}

// firstX returns the x of the figure's first point, or 1 if a log axis has left it none.
func (f Figure) firstX() float64 {
	for _, s := range f.Series {
		if len(s.X) > 0 {
			return s.X[0]
		}
	}
	return 1
}

// toolbox has the buttons to zoom and reset. By default its zoom drops every row with a value
// beyond an axis, even before anybody zooms, and a band would skip those points.
var toolbox = map[string]any{"right": "16", "top": "2", "feature": map[string]any{
	"dataZoom": map[string]any{
		"show": true, "filterMode": "none", "icon": zoomIcons, "title": map[string]string{"zoom": "zoom", "back": "undo zoom"},
	},
	"restore": map[string]any{"show": true, "title": "reset"},
}}

// zoomIcons are a frame and an arrow back.
var zoomIcons = map[string]string{
	"zoom": "path://M0,14h27M14,27V0M32,14H58V58H14V32",
	"back": "path://M22,2L10,14l12,12M10,14H55v44H10v-26",
}

// chartSeries returns what stands for series i: the series itself, from which
// the legend takes its sample, and what shows the interval. Both carry the same
// name, so that the legend switches them together.
func (f Figure) chartSeries(i int, l look) []charts.SingleSeries {
	s := f.Series[i]
	part := charts.SingleSeries{Name: l.label, Color: hex(l.color), ItemStyle: l.chartItem(), Data: s.chartRows()}
	interval := charts.SingleSeries{Name: l.label, Color: hex(l.color), ItemStyle: l.chartItem(), Type: types.ChartCustom}
	if s.hasInterval() {
		_, shown := f.spans()
		interval.Data = rowsOf(s.X, shown.closeEnds(s.Low), shown.closeEnds(s.High))
		interval.Encode = &opts.Encode{X: 0, Y: []int{1, 2}}
	}
	switch s.Kind {
	case Points:
		part.Type = types.ChartScatter
		part.Symbol = l.marker.chartSymbol()
		part.SymbolSize = symbolScale * l.radius
		if l.alpha < 1 { // single trials would crowd the tooltip
			part.Data = rowsOf(s.X, s.Y)
		}
	case Bars:
		place, count := f.barPlace(i)
		part.Type = types.ChartCustom
		part.RenderItem = script("swimlab.bar(%s, %s, %s, %s, %s)", hex(l.color), l.hollow, f.barSlot(), place, count)
		part.Encode = &opts.Encode{X: 0, Y: 1}
		if s.hasInterval() {
			part.Encode.Y = []int{1, 2, 3}
		}
		return []charts.SingleSeries{part}
	default:
		part.Type = types.ChartLine
		part.LineStyle = &opts.LineStyle{Color: hex(l.color), Width: float32(pixelsPerPoint * l.width), Type: l.chartDash()}
		part.Symbol, part.ShowSymbol = "none", opts.Bool(false)
		if l.radius > 0 {
			part.Symbol, part.ShowSymbol = l.marker.chartSymbol(), opts.Bool(true)
			part.SymbolSize = symbolScale * l.radius
		}
		if l.sparse > 0 {
			every := max(1, len(s.X)/waymarks)
			part.SymbolSize = script("swimlab.waymarks(%s, %s, %s)", symbolScale*l.radius, every, int(l.sparse*float64(every)))
		}
		if s.Kind == Step {
			part.Step = "end"
		}
		if s.Cumulative && len(s.X) > 0 && f.Y.Scale != Log { // a row of two, which the tooltip passes over
			rows := s.chartRows()
			part.Data = append([][]any{{s.X[0], 0}}, rows...)
		}
		interval.RenderItem = script("swimlab.band(%s, %s, %s, %s)", hex(l.color), l.bandOpacity(), s.Kind == Step, l.outlined)
	}
	if l.errorBar {
		interval.RenderItem = script("swimlab.whiskers(%s)", hex(l.color))
	}
	if l.hollow { // An opaque marker would hide ours.
		part.ItemStyle.Color = "transparent"
	}
	if !s.hasInterval() {
		return []charts.SingleSeries{part}
	}
	return []charts.SingleSeries{part, interval}
}

// legendSamples lists the legend's entries. ECharts puts a circle on the sample
// of a line whether or not the line has markers, so lines without bring their
// own sample.
func legendSamples(looks []look) []map[string]string {
	samples := make([]map[string]string, 0, len(looks))
	for _, l := range looks {
		sample := map[string]string{"name": l.label}
		if l.width == 0 && l.radius > 0 {
			sample["icon"] = l.marker.chartSymbol()
		} else if l.width > 0 && l.radius == 0 {
			sample["icon"] = lineIcons[l.chartDash()]
		}
		samples = append(samples, sample)
	}
	return samples
}

var lineIcons = map[string]string{
	"solid":  "path://M0,0h24v2h-24z",
	"dashed": "path://M0,0h6v2h-6zM9,0h6v2h-6zM18,0h6v2h-6z",
	"dotted": "path://M0,0h2v2h-2zM5,0h2v2h-2zM10,0h2v2h-2zM15,0h2v2h-2zM20,0h2v2h-2z",
}

// Sizes that the drawn figure has in points, in the pixels of a chart; a symbol
// is given by its diameter.
const (
	pixelsPerPoint = 4.0 / 3
	symbolScale    = 2 * pixelsPerPoint
)

// waymarks is about how many markers a dense line has.
const waymarks = 7

func (l look) chartItem() *opts.ItemStyle {
	if l.hollow {
		return &opts.ItemStyle{Color: "#ffffff", BorderColor: hex(l.color), BorderWidth: 1.5}
	}
	return &opts.ItemStyle{Color: hex(l.color), Opacity: opts.Float(float32(l.alpha))}
}

// chartDash is the nearest of the dashes that go-echarts can say.
func (l look) chartDash() string {
	switch {
	case l.dash == nil:
		return "solid"
	case l.dash[0] < 2:
		return "dotted"
	}
	return "dashed"
}

// chartSymbol is the marker as a path, whose shape ECharts keeps in the legend,
// too; it stretches the symbols that it has names for.
func (m Marker) chartSymbol() string {
	if m == Circle {
		return "circle"
	}
	path := "path://"
	for i, c := range m.corners() {
		path += fmt.Sprintf("%c%.3f,%.3f", "ML"[min(i, 1)], c[0], -c[1])
	}
	return path + "Z"
}

// chartRows are the points with their intervals: x, y, low, high; the tooltip
// reads rows of four.
func (s Series) chartRows() [][]any {
	rows := make([][]any, len(s.X))
	for i := range rows {
		rows[i] = []any{s.X[i], s.Y[i], nil, nil}
		if s.hasInterval() {
			rows[i][2], rows[i][3] = spellInfinity(s.Low[i]), spellInfinity(s.High[i])
		}
	}
	return rows
}

// spellInfinity returns a text for an unbounded end, which JSON has no number for.
func spellInfinity(v float64) any {
	if math.IsInf(v, 0) {
		return number.Fixed(v, 0)
	}
	return v
}

// closeEnds returns the ends of intervals with the edge of the plot for each unbounded one.
func (s span) closeEnds(ends []float64) []float64 {
	closed := slices.Clone(ends)
	for i, v := range ends {
		if math.IsInf(v, 0) {
			closed[i] = s.nearest(v)
		}
	}
	return closed
}

func rowsOf(columns ...[]float64) [][]any {
	rows := make([][]any, len(columns[0]))
	for i := range rows {
		for _, c := range columns {
			rows[i] = append(rows[i], c[i])
		}
	}
	return rows
}

func (f Figure) chartX(r span) opts.XAxis {
	axis := opts.XAxis{
		Type: chartScale(f.X.Scale), Name: f.X.Title(), NameLocation: "middle", NameGap: 28,
		Scale: opts.Bool(r.min != 0), AxisLine: &opts.AxisLine{OnZero: opts.Bool(false)},
		AxisLabel: &opts.AxisLabel{HideOverlap: opts.Bool(true)}, SplitLine: paleLine(),
	}
	axis.Min, axis.Max = f.X.chartRange(r)
	if zero := f.X.zero; zero.value > 0 {
		axis.Min, axis.AxisLabel.ShowMinLabel = 0.999*zero.value, opts.Bool(true) // ECharts rounds the end, and drops a tick beyond it.
		axis.AxisLabel.Formatter = script("swimlab.fromZero(%s, %s, %s)", zero.value, zero.label, f.X.aboveZero(r))
	}
	if f.X.Ticks != nil {
		axis.MinInterval, axis.MaxInterval = f.barSlot(), f.barSlot()
		axis.AxisLabel.Formatter = script("swimlab.names(%s)", f.tickNames())
		axis.SplitLine = &opts.SplitLine{Show: opts.Bool(false)}
		axis.Min, axis.Max = r.min, r.max
	}
	return axis
}

func (f Figure) chartY(r span) opts.YAxis {
	axis := opts.YAxis{
		Type: chartScale(f.Y.Scale), Name: f.Y.Title(), NameLocation: "middle", NameGap: 46,
		Scale: opts.Bool(r.min != 0), AxisLine: &opts.AxisLine{Show: opts.Bool(true), OnZero: opts.Bool(false)},
		AxisLabel: &opts.AxisLabel{HideOverlap: opts.Bool(true)}, SplitLine: paleLine(),
	}
	axis.Min, axis.Max = f.Y.chartRange(r)
	short, _ := strconv.ParseFloat(strconv.FormatFloat(r.max, 'g', 2, 64), 64)
	if f.Y.Max != nil && short != r.max { // An end such as 5974 only leaves room for the data.
		axis.AxisLabel.ShowMaxLabel = opts.Bool(false)
	}
	if f.Y.zero.value > 0 {
		axis.AxisLabel.Formatter = script("swimlab.fromZero(%s, %s, %s)", f.Y.zero.value, f.Y.zero.label, f.Y.aboveZero(r))
		axis.AxisLabel.ShowMinLabel = opts.Bool(true)
	}
	return axis
}

func chartScale(s Scale) string {
	if s == Log {
		return "log"
	}
	return "value"
}

// chartRange fixes only the ends that the figure fixes, and zero: ECharts
// rounds the others to whole ticks.
func (a Axis) chartRange(r span) (low, high any) {
	if a.Min != nil || a.zero.value > 0 || a.Scale == Linear && r.min == 0 {
		low = r.min
	}
	if a.Max != nil {
		high = r.max
	}
	return low, high
}

func paleLine() *opts.SplitLine {
	return &opts.SplitLine{Show: opts.Bool(true), LineStyle: &opts.LineStyle{Color: hex(gridColor)}}
}

// tickNames are the x axis's named ticks as pairs of value and name.
func (f Figure) tickNames() [][]any {
	names := make([][]any, 0, len(f.X.Ticks))
	for _, t := range f.X.Ticks {
		names = append(names, []any{t.Value, t.Label})
	}
	if f.X.zero.value > 0 {
		names = append(names, []any{f.X.zero.value, f.X.zero.label})
	}
	return names
}

// scriptMark encloses JavaScript in an option's value. No text of a valid
// figure has a control character, so none can pass for script.
const scriptMark = "\x00"

// script is JavaScript with its arguments as literals, safe in a script element.
func script(format string, args ...any) types.FuncStr {
	literals := make([]any, len(args))
	for i, a := range args {
		text, err := json.Marshal(a)
		if err != nil {
			panic(err) // numbers of a valid figure and plain texts have a literal
		}
		literals[i] = string(text)
	}
	return types.FuncStr(scriptMark + fmt.Sprintf(format, literals...) + scriptMark)
}

var markedScript = regexp.MustCompile(`"\\u0000(?:[^"\\]|\\.)*"`)

// plainScript writes option as JSON, with what script made as bare JavaScript.
// go-echarts' own renderer does not escape what could end a script element.
func plainScript(option map[string]any) (string, error) {
	text, err := json.Marshal(option)
	if err != nil {
		return "", err
	}
	bare := markedScript.ReplaceAllFunc(text, func(quoted []byte) []byte {
		var s string
		if err = json.Unmarshal(quoted, &s); err != nil {
			return quoted
		}
		return []byte(strings.Trim(s, scriptMark))
	})
	return string(bytes.TrimSpace(bare)), err
}

// fillMapChart is fillChart for a map. ECharts has axes that stretch with
// the page, so the option says under "swimlabAspect" what swimlab.fit keeps:
// height over width of the whole. The panels share one plane, each shifted to its
// place in it.
func (f Figure) fillMapChart(base *charts.Line, looks []look) map[string]any {
	m := f.Map
	sheet := m.sheet(pageWidth)
	// In units of the map: a panel with its air and its title.
	width, height := (sheet.width+panelGap)/sheet.scale, (sheet.height+sheet.title+panelGap)/sheet.scale
	middle := (sheet.x.min + sheet.x.max) / 2
	base.SetGlobalOptions(
		charts.WithGridOpts(opts.Grid{Left: "10", Right: "10", Top: "40", Bottom: "10"}),
		charts.WithTooltipOpts(opts.Tooltip{Trigger: "item", Formatter: script("swimlab.placeTip(%s)", m.Unit)}),
		charts.WithXAxisOpts(opts.XAxis{Type: "value", Show: opts.Bool(false), Min: 0, Max: width * float64(m.Columns)}),
		charts.WithYAxisOpts(opts.YAxis{Type: "value", Show: opts.Bool(false), Min: -height * float64(sheet.rows), Max: 0}),
	)
	origin := func(i int) (x, y float64) {
		x = float64((float64(i%m.Columns)+0.5)*width) - middle
		y = float64(-height*float64(i/m.Columns)) - (height - (panelGap+panelAir)/sheet.scale) - sheet.y.min
		return x, y
	}
	for g, name := range m.groups() {
		part := charts.SingleSeries{
			Name: looks[g].label, Type: types.ChartCustom, Color: hex(looks[g].color), ItemStyle: looks[g].chartItem(),
			Encode: &opts.Encode{X: 0, Y: 1},
		}
		var rows [][]any
		labels := []string{}
		for i, panel := range m.Panels {
			x, y := origin(i)
			for _, at := range panel.Places {
				if at.Group != name {
					continue
				}
				rows = append(rows, []any{x + at.X, y + at.Y, at.Height, at.Name})
				label := ""
				if at.Labelled {
					label = at.Name
				}
				labels = append(labels, label)
			}
		}
		part.Data = rows
		part.RenderItem = script("swimlab.place(%s, %s, %s)", hex(looks[g].color), looks[g].marker.chartCorners(), labels)
		base.MultiSeries = append(base.MultiSeries, part)
	}
	base.MultiSeries = append(base.MultiSeries, m.chartFrames(width, height, sheet))
	return map[string]any{"swimlabAspect": math.Round(1e4*height*float64(sheet.rows)/(width*float64(m.Columns))) / 1e4}
}

// chartCorners is the marker's outline with y downwards, of no corners for a circle.
func (m Marker) chartCorners() [][2]float64 {
	corners := [][2]float64{}
	for _, c := range m.corners() {
		corners = append(corners, [2]float64{math.Round(1e3*c[0]) / 1e3, -math.Round(1e3*c[1]) / 1e3})
	}
	return corners
}

// chartFrames are the panels' frames and titles, and the scale bar in the first.
func (m Map) chartFrames(width, height float64, sheet mapSheet) charts.SingleSeries {
	rows := make([][]any, len(m.Panels))
	titles := make([]string, len(m.Panels))
	gap, title := panelGap/sheet.scale, sheet.title/sheet.scale
	for i, p := range m.Panels {
		left, top := float64(float64(i%m.Columns)*width), float64(-float64(i/m.Columns)*height)
		rows[i] = []any{left + gap/2, top - title, left + width - gap/2, top - height + gap}
		titles[i] = p.Title
	}
	bar := scaleBar(sheet.width / 3 / sheet.scale)
	return charts.SingleSeries{
		Type: types.ChartCustom, Data: rows, Encode: &opts.Encode{X: []int{0, 2}, Y: []int{1, 3}},
		RenderItem: script("swimlab.frame(%s, %s, %s)", titles, bar, scaleBarText(bar, m.Unit)),
	}
}
