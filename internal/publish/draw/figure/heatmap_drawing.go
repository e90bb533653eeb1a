package figure

import (
	"math"
	"strings"

	xfont "golang.org/x/image/font"
	"gonum.org/v1/plot/text"
	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"
)

// Lengths of a heat map, in points.
const (
	heatLabelWidth = 90.0 // at which a label is wrapped
	heatLabelRow   = 11.0
	heatBarHeight  = 8.0
	heatGap        = 4.0
)

var heatValueStyle = TextStyle(8.5, xfont.WeightNormal, black)

// heatLayout places a heat map's parts. From the top, they are the title of the colors, the color bar, the cells, the labels
// of the columns, and their title.
type heatLayout struct {
	left, top, width, height  float64 // of all cells together
	cellWidth, cellHeight     float64
	rowLabels, columnLabels   []string // broken into lines
	labelsWidth, labelsHeight float64  // of the widest column label, and of the room for them
	isUpright                 bool     // The column labels are turned, because they wouldn't fit.
	hidesValues               bool     // There are too many columns for them.

	colorTitle, rowTitle, columnTitle []string
}

// wrapTicks breaks the ticks' labels into lines, and returns the size of the largest.
func wrapTicks(ticks []Tick, room float64) (labels []string, width, height float64) {
	for _, tick := range ticks {
		lines := fillLines(tick.Label, nameStyle, room)
		labels = append(labels, strings.Join(lines, "\n"))
		width, height = max(width, math.Ceil(nameStyle.Width(labels[len(labels)-1]).Points())), max(height, float64(len(lines))*heatLabelRow)
	}
	return labels, width, height
}

// layOutHeatmap fills one column of a paper if the values fit, and otherwise as much of both columns as they need.
func (f Figure) layOutHeatmap() (l heatLayout) {
	h, valueWidth := f.Heatmap, 0.0
	rowCount, columnCount := float64(len(h.Rows.Ticks)), float64(len(f.X.Ticks))
	l.rowLabels, l.left, l.cellHeight = wrapTicks(h.Rows.Ticks, heatLabelWidth)
	l.cellHeight = max(l.cellHeight+3, min(32, math.Floor(140/rowCount)))
	l.height = float64(l.cellHeight * rowCount)
	l.rowTitle = fillLines(h.Rows.Title(), axisTitleStyle, max(l.height, heatLabelWidth))
	l.left += pageMargin + float64(float64(len(l.rowTitle))*axisTitleRow) + 2*heatGap

	for _, cell := range h.Cells {
		valueWidth = max(valueWidth, heatValueStyle.Width(cell.text()).Points()+4)
	}
	room := func(page float64) float64 { return page - pageMargin - l.left }
	l.width = max(room(pageWidth), heatLabelWidth, math.Ceil(valueWidth*columnCount))
	if l.hidesValues = l.width > max(room(widestPage), heatLabelWidth); l.hidesValues {
		l.width = max(room(widestPage), heatLabelWidth)
	}
	l.cellWidth = l.width / columnCount

	l.columnLabels, l.labelsWidth, l.labelsHeight = wrapTicks(f.X.Ticks, l.cellWidth-heatGap)
	if l.isUpright = l.labelsWidth > l.cellWidth-2; l.isUpright {
		l.columnLabels, l.labelsHeight, l.labelsWidth = wrapTicks(f.X.Ticks, heatLabelWidth)
	}
	l.colorTitle, l.columnTitle = fillLines(f.Y.Title(), axisTitleStyle, l.width), fillLines(f.X.Title(), axisTitleStyle, l.width)
	l.top = float64(float64(len(l.colorTitle))*axisTitleRow) + heatBarHeight + heatLabelRow + 3*heatGap
	return l
}

// size returns the page's size in points, without its title and small print.
func (l heatLayout) size() (width, height float64) {
	return l.left + l.width + pageMargin, l.top + l.height + l.labelsHeight + 2*heatGap + float64(float64(len(l.columnTitle))*axisTitleRow)
}

// heatSheet is a heat map on its way to the canvas.
type heatSheet struct {
	ratioSheet
	heatLayout
	scale colorScale
}

func (s heatSheet) x(column float64) float64 { return s.left + float64(column*s.cellWidth) }
func (s heatSheet) y(row float64) float64    { return s.top + float64(row*s.cellHeight) }

func (p page) drawHeatmap(c draw.Canvas) {
	f := p.fig
	s := heatSheet{ratioSheet{c: c, height: c.Max.Y.Points()}, f.layOutHeatmap(), f.colorScale()}
	placeOf := func(i int) (column, row float64) { return float64(i % len(f.X.Ticks)), float64(i / len(f.X.Ticks)) }
	for i, cell := range f.Heatmap.Cells {
		column, row := placeOf(i)
		fill, _ := s.scale.colorsOf(cell)
		s.fill(fill, s.x(column)+0.3, s.x(column+1)-0.3, s.y(row)+0.3, s.y(row+1)-0.3)
	}
	bottom := s.y(float64(len(s.rowLabels)))
	c.Rectangle = vg.Rectangle{Min: s.at(s.left, bottom), Max: s.at(s.left+s.width, s.top)}
	watermark(f.Watermark).draw(c, translucent(grey, 0.3)) // The cells would hide one behind them.
	for i, cell := range f.Heatmap.Cells {
		column, row := placeOf(i)
		style := heatValueStyle
		if _, style.Color = s.scale.colorsOf(cell); s.hidesValues && cell.isMissing() {
			s.line(grey, 0.5, s.x(column), s.y(row+1), s.x(column+1), s.y(row))
		} else if !s.hidesValues || math.IsInf(cell.Value, 0) {
			s.write(style, draw.XCenter, s.x(column+0.5), s.y(row+0.5), cell.text())
		}
	}
	s.drawBar()
	s.drawLabels(bottom)
}

func (s heatSheet) drawBar() {
	top := float64(float64(len(s.colorTitle))*axisTitleRow) + heatGap/2
	stripes, bottom := s.scale.bar(), top+heatBarHeight
	s.writeLines(axisTitleStyle, draw.XCenter, s.left+float64(s.width/2), float64((top-heatGap/2)/2), s.colorTitle)
	for i, stripe := range stripes { // Each reaches to the end, so that no seam shows between two.
		s.fill(stripe, s.left+s.width*float64(i)/float64(len(stripes)), s.left+s.width, top, bottom)
	}
	for _, tick := range s.scale.ticks(s.width) {
		x := s.left + float64(tick.value*s.width)
		s.line(axisColor, 0.7, x, bottom, x, bottom+3)
		lastFit := s.left + s.width + pageMargin - float64(nameStyle.Width(tick.label).Points()/2)
		s.write(nameStyle, draw.XCenter, min(x, lastFit), bottom+3+heatLabelRow/2, tick.label)
	}
}

// drawLabels names the rows and the columns, or as many of the columns as fit. bottom is that of the cells.
func (s heatSheet) drawLabels(bottom float64) {
	for i, label := range s.rowLabels {
		s.writeLines(nameStyle, draw.XRight, s.left-heatGap, s.y(float64(i)+0.5), strings.Split(label, "\n"))
	}
	for i := 0; i < len(s.columnLabels); i += max(1, int(math.Ceil(s.labelsWidth/s.cellWidth))) {
		style, align, y := nameStyle, draw.XCenter, bottom+heatGap/2+float64(s.labelsHeight/2)
		if s.isUpright {
			style.Rotation, align, y = math.Pi/2, draw.XRight, bottom+heatGap
		}
		s.writeLines(style, align, s.x(float64(i)+0.5), y, strings.Split(s.columnLabels[i], "\n"))
	}
	middle := func(lines []string) float64 { return float64(float64(len(lines)) * axisTitleRow / 2) }
	style := axisTitleStyle
	s.writeLines(style, draw.XCenter, s.left+float64(s.width/2), bottom+s.labelsHeight+2*heatGap+middle(s.columnTitle), s.columnTitle)
	style.Rotation = math.Pi / 2
	s.writeLines(style, draw.XCenter, pageMargin+middle(s.rowTitle), float64((s.top+bottom)/2), s.rowTitle)
}

// writeLines draws lines of text whose middle line is at a point. Turned lines stand side by side.
func (s heatSheet) writeLines(style text.Style, align text.XAlignment, x, y float64, lines []string) {
	for i, line := range lines {
		shift := float64(float64(2*i+1-len(lines)) * heatLabelRow / 2)
		if style.Rotation != 0 {
			s.write(style, align, x+shift, y, line)
		} else {
			s.write(style, align, x, y+shift, line)
		}
	}
}
