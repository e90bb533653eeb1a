package figure

import (
	"image/color"
	"math"

	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"
)

// rangeShade is the color of a published interval in a dot plot. It is darker than the stripes of the rows.
var rangeShade = rgb(0xC9, 0xC9, 0xC9)

func (d Dots) rowHeight() float64 {
	if d.IsList {
		return dotListRow
	}
	return float64(dotPitch * float64(max(2, d.countOurs(len(d.Panels[0].Series))+1)))
}

// widthAroundPanels returns the room that the row names, margins, and gaps take.
func (d Dots) widthAroundPanels() (width float64) {
	for _, row := range d.Rows {
		width = max(width, nameStyle.Width(row).Points())
	}
	return math.Ceil(width) + 2*pageMargin + 2 + float64(float64(len(d.Panels))*dotPanelGap)
}

// panelWidth narrows many panels, because a page beyond widestPage would be printed in smaller type.
func (d Dots) panelWidth() float64 {
	share := func(page float64) float64 { return math.Floor((page - d.widthAroundPanels()) / float64(len(d.Panels))) }
	if d.FillsPage && share(pageWidth) > dotPanelWidth {
		return share(pageWidth)
	}
	return max(leastDotPanel, min(dotPanelWidth, share(widestPage)))
}

// titles returns the rows of text above each panel, and those below all panels. What the panels share goes below.
func (d Dots) titles() (above [][]string, below []string) {
	if d.IsList {
		return [][]string{nil}, fillLines(d.Panels[0].Axis.Title(), axisTitleStyle, d.panelWidth())
	}
	for _, panel := range d.Panels {
		if d.sharesScale() {
			below, panel.Axis.Unit = fillLines(panel.Axis.Unit, axisTitleStyle, float64(len(d.Panels))*d.panelWidth()), ""
		}
		above = append(above, fillLines(panel.Axis.Title(), legendStyle, d.panelWidth()))
	}
	return above, below
}

// repeatsTicks reports whether the plot is so tall that it also needs tick labels above its rows.
func (d Dots) repeatsTicks() bool { return float64(len(d.Rows))*d.rowHeight() > plotHeight }

// heightAboveRows returns the room that the panels' titles take, and the room that they take together with any tick labels.
func (d Dots) heightAboveRows() (titles, all float64) {
	above, _ := d.titles()
	for _, title := range above {
		titles = max(titles, float64(len(title))*dotTitleRow)
	}
	if d.repeatsTicks() {
		return titles, titles + dotTickRow
	}
	return titles, titles + 2
}

// size returns the page's size in points, without its title, legend and small print.
func (d Dots) size() (width, height float64) {
	_, below := d.titles()
	_, height = d.heightAboveRows()
	height += float64(float64(len(d.Rows))*d.rowHeight()) + dotTickRow + float64(float64(len(below))*axisTitleRow)
	return max(pageWidth, d.widthAroundPanels()+float64(float64(len(d.Panels))*d.panelWidth())), height
}

// dotSheet is one panel of a dot plot on its way to the canvas.
type dotSheet struct {
	ratioSheet
	*Dots
	left, width, top float64
}

// x converts a position along the axis, from 0 to 1, to the distance from the page's left edge.
func (s dotSheet) x(place float64) float64 {
	return s.left + max(0, min(s.width, dotPanelAir+float64(place*(s.width-2*dotPanelAir))))
}

// y converts a depth in rows to the distance from the top.
func (s dotSheet) y(depth float64) float64 { return s.top + float64(depth*s.rowHeight()) }

func (p page) drawDots(c draw.Canvas) {
	d := p.fig.Dots
	s := dotSheet{ratioSheet: ratioSheet{c: c, height: c.Max.Y.Points()}, Dots: d, width: d.panelWidth()}
	titleHeight, top := d.heightAboveRows()
	s.top, s.left = top, p.width-pageMargin+dotPanelGap-float64(float64(len(d.Panels))*(s.width+dotPanelGap))
	for i := 0; i < len(d.Rows); i += 2 {
		s.fill(bandShades[0], pageMargin, p.width-pageMargin, s.y(float64(i)), s.y(float64(i+1)))
	}
	watermark(p.fig.Watermark).Plot(c, nil)
	for i, row := range d.Rows {
		s.write(nameStyle, draw.XLeft, pageMargin+2, s.y(float64(i)+0.5), row)
	}
	above, below := d.titles()
	for i, line := range below {
		y := s.y(float64(len(d.Rows))) + dotTickRow + float64((float64(i)+0.6)*axisTitleRow)
		s.write(axisTitleStyle, draw.XCenter, (s.left+p.width-pageMargin)/2, y, line)
	}
	for k, panel := range d.Panels {
		for i, line := range above[k] {
			s.write(legendStyle, draw.XCenter, s.x(0.5), titleHeight-float64((float64(len(above[k])-i)-0.5)*dotTitleRow), line)
		}
		placed := d.place(panel)
		s.drawScale(panel, placed)
		s.drawSeries(placed, p.looks)
		s.left += s.width + dotPanelGap
	}
}

// drawScale draws a panel's ticks, its frame, and its limit.
func (s dotSheet) drawScale(panel DotPanel, placed placedPanel) {
	bottom, right := s.y(float64(len(s.Rows))), s.left+s.width
	for _, tick := range placed.ticks {
		x := s.x(tick.value)
		s.line(bandShades[2], 0.4, x, s.top, x, bottom)
		s.write(findingStyle, draw.XCenter, x, bottom+dotTickRow/2, tick.label)
		if s.repeatsTicks() {
			s.write(findingStyle, draw.XCenter, x, s.top-dotTickRow/2, tick.label)
		}
	}
	frame := []vg.Point{s.at(s.left, s.top), s.at(right, s.top), s.at(right, bottom), s.at(s.left, bottom), s.at(s.left, s.top)}
	s.c.StrokeLines(draw.LineStyle{Color: axisColor, Width: 0.6}, frame)
	if placed.gap > 0 {
		gap := []vg.Point{s.at(s.x(placed.gap), s.top), s.at(s.x(placed.gap), bottom)}
		s.c.StrokeLines(look{color: grey, width: 0.6, dash: dotted}.lineStyle(), gap)
	}
	for _, row := range panel.Limit.Rows {
		limit := []vg.Point{s.at(s.x(placed.limit), s.y(float64(row))), s.at(s.x(placed.limit), s.y(float64(row+1)))}
		s.c.StrokeLines(look{color: grey, width: 0.8, dash: dashed}.lineStyle(), limit)
	}
}

// drawSeries draws a panel's dots and intervals, with the published ones behind ours.
func (s dotSheet) drawSeries(placed placedPanel, looks []look) {
	for _, published := range []bool{true, false} {
		for i, l := range looks {
			for _, dot := range placed.dots[i] {
				if l.hollow == published {
					s.drawDot(dot, l)
				}
			}
		}
	}
}

func (s dotSheet) drawDot(dot placedDot, l look) {
	x, y := s.x(dot.at), s.y(dot.depth)
	if dot.beyond != 0 {
		s.drawArrow(dot, l)
		return
	}
	if l.shadesRange {
		drawRange(s.c, l, vg.Length(s.x(dot.low)), vg.Length(s.x(dot.high)), s.at(x, y))
	} else {
		s.line(l.color, vg.Length(0.45*l.radius), s.x(dot.low), y, s.x(dot.high), y)
		drawMarkers(s.c, l, []vg.Point{s.at(x, y)})
	}
	if s.IsList {
		s.labelDot(dot)
	}
}

// labelDot writes a dot's value above it, on a patch of the row's color that interrupts any tick or limit.
func (s dotSheet) labelDot(dot placedDot) {
	half := legendStyle.Width(dot.value).Points()/2 + 1
	x, y := max(s.left+half+1, min(s.x(dot.at), s.left+s.width-half-1)), s.y(dot.depth)-10
	shade := []color.Color{bandShades[0], color.White}[int(dot.depth)%2]
	s.fill(shade, x-half, x+half, y-5, y+5)
	s.write(legendStyle, draw.XCenter, x, y, dot.value)
}

// drawRange draws a published interval as a pale bar, with a stroke at the value. A ring would hide a short bar.
func drawRange(c draw.Canvas, l look, left, right vg.Length, value vg.Point) {
	const half = 4.2
	c.FillPolygon(rangeShade, corners(left, right, value.Y-half, value.Y+half))
	c.StrokeLine2(draw.LineStyle{Color: l.color, Width: 0.7}, value.X, value.Y-half, value.X, value.Y+half)
}

// drawArrow points beyond the end of the axis, and gives the value that has no place on it.
func (s dotSheet) drawArrow(dot placedDot, l look) {
	const length, half = 5.0, 2.8
	out := float64(dot.beyond)
	base, y := s.x(dot.at), s.y(dot.depth)
	s.c.FillPolygon(l.color, []vg.Point{s.at(base, y-half), s.at(base+float64(out*length), y), s.at(base, y+half)})
	style, width := legendStyle, legendStyle.Width(dot.value).Points()+2
	style.Color = readable(l.color)
	s.fill(color.White, base-float64(out*width), base, y-4.5, y+4.5) // An interval may run beneath the value.
	s.write(style, draw.XCenter, base-float64(out*width/2), y, dot.value)
}
