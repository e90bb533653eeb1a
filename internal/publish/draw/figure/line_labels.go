package figure

import (
	"image"
	"image/color"
	"math"
	"slices"
	"strings"

	"gonum.org/v1/plot"
	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"
)

// A plot with few series names each of them next to its line, which saves the reader from looking up a legend.
// If a series would be left without a label, the figure gets a legend instead, so that the names are all in one place.
//
// Positions are whole points from the bottom left corner of the plot area. The search compares many nearly equal
// distances, and with fractions, a processor's rounding could change which place wins.

const (
	mostLineLabels = 4
	labelRow       = 11 // the height of one row of a label
	labelGap       = 2  // between a label and its own series
	labelClearance = 6  // between a label and another series' line or markers
	inkStep        = 3  // between the rectangles that cover a line
)

// lineLabel is the name of one series, in one or two rows.
type lineLabel struct {
	name  string
	rows  []string
	box   image.Rectangle
	side  int // -1 if the label is left of its series, 1 if it is right of it, and 0 if it is above or below
	color color.NRGBA
}

// placeLineLabels returns a label for each series that has a clear place for one.
func (p page) placeLineLabels() []lineLabel {
	if !p.suitsLineLabels() {
		return nil
	}
	groups := make([][]int, len(p.looks))
	for i := range groups {
		groups[i] = []int{i}
	}
	return p.placeGroupLabels(groups)
}

// placeTwinLabels returns one label for each plain line and its published points, which are too close together for a
// label each. It returns nil unless these labels name every series.
func (p page) placeTwinLabels() []lineLabel {
	var pairs [][]int
	for i, l := range p.looks {
		if l.plain {
			pairs = append(pairs, []int{i, p.fig.twinOf(p.fig.Series[i])})
		}
	}
	named := slices.Compact(slices.Sorted(slices.Values(slices.Concat(pairs...))))
	if len(pairs) > mostLineLabels || len(named) < len(p.looks) {
		return nil
	}
	if labels := p.placeGroupLabels(pairs); len(labels) == len(pairs) {
		return labels
	}
	return nil
}

// placeGroupLabels labels each group of series that has a clear place, with the name of the group's first series.
func (p page) placeGroupLabels(groups [][]int) (labels []lineLabel) {
	g, inner := p.frame(p.measuringCanvas())
	area := g.DataCanvas(inner)
	toX, toY := g.Transforms(&area)
	bounds := image.Rectangle{Max: wholePoint(area.Size())}
	inks := make([]seriesInk, len(groups))
	for i, group := range groups {
		for _, member := range group {
			inks[i].add(trace{p.fig.Series[member], p.looks[member], area, toX, toY}.ink(bounds))
		}
	}
	var taken []image.Rectangle
	for _, e := range p.fig.visibleEvents() {
		for _, x := range []float64{e.From, e.Until} {
			left := wholePoint(vg.Point{X: toX(x) - area.Min.X}).X
			taken = append(taken, image.Rect(left-labelGap, 0, left+labelGap, bounds.Max.Y))
		}
	}
	for i, group := range groups {
		l := p.looks[group[0]]
		search := labelSearch{bounds: bounds.Inset(labelGap), own: inks[i], taken: taken}
		for _, other := range slices.Concat(inks[:i], inks[i+1:]) {
			search.others.add(other)
		}
		if label, found := search.findPlace(l.label); found {
			label.name, label.color = l.label, readable(l.color)
			labels, taken = append(labels, label), append(taken, label.box.Inset(-labelGap))
		}
	}
	return labels
}

// suitsLineLabels reports whether the plot has a few series that labels can tell apart. Bars and clouds of trials
// have no line to follow, and a plain line shares a label with its published points (see [page.placeTwinLabels]).
func (p page) suitsLineLabels() bool {
	if n := len(p.fig.Series); n < 2 || n > mostLineLabels || p.fig.Map != nil || p.fig.Dots != nil {
		return false
	}
	for i, l := range p.looks {
		isRepeated := slices.ContainsFunc(p.looks[:i], func(other look) bool { return other.label == l.label })
		if isRepeated || l.plain || l.alpha < 1 || p.fig.Series[i].Kind == Bars {
			return false
		}
	}
	return true
}

// wholePoint rounds a position. It first limits the position, because a value far beyond an axis would overflow an int.
func wholePoint(p vg.Point) image.Point {
	round := func(l vg.Length) int { return int(math.Round(max(-1e4, min(1e4, l.Points())))) }
	return image.Pt(round(p.X), round(p.Y))
}

// seriesInk has small rectangles that cover the visible parts of a series.
type seriesInk struct {
	all  []image.Rectangle
	core []image.Rectangle // only the line and the markers, without a band or error bars
}

func (s *seriesInk) add(other seriesInk) {
	s.all, s.core = append(s.all, other.all...), append(s.core, other.core...)
}

func (t trace) ink(bounds image.Rectangle) seriesInk {
	var covered []image.Rectangle
	cover := func(low, high image.Point, radius int) {
		r := image.Rectangle{low, high}.Canon()
		r = image.Rectangle{r.Min.Sub(image.Pt(radius, radius)), r.Max.Add(image.Pt(radius, radius))}
		if r.Overlaps(bounds) && (covered == nil || !r.In(covered[len(covered)-1])) {
			covered = append(covered, r)
		}
	}
	whole := func(points []vg.Point) (rounded []image.Point) {
		for _, p := range points {
			rounded = append(rounded, wholePoint(p.Sub(t.c.Min)))
		}
		return rounded
	}
	sweep := func(low, high []image.Point) {
		for i := 1; i < len(low); i++ {
			lowStep, highStep := low[i].Sub(low[i-1]), high[i].Sub(high[i-1])
			steps := 1 + max(lowStep.X, -lowStep.X, lowStep.Y, -lowStep.Y)/inkStep
			for k := range steps + 1 {
				cover(low[i-1].Add(lowStep.Mul(k).Div(steps)), high[i-1].Add(highStep.Mul(k).Div(steps)), 1)
			}
		}
	}
	if line := whole(t.path(t.Y)); t.look.width > 0 {
		sweep(line, line)
	}
	for _, at := range whole(t.marked()) {
		cover(at, at, int(math.Ceil(t.look.radius)))
	}
	core := len(covered)
	if t.look.band {
		sweep(whole(t.path(t.Low)), whole(t.path(t.High)))
	}
	if t.look.errorBar {
		high := whole(t.points(t.High))
		for i, low := range whole(t.points(t.Low)) {
			cover(low, high[i], 2)
		}
	}
	return seriesInk{all: covered, core: covered[:core]}
}

// labelSearch looks for the place of one series' label.
type labelSearch struct {
	bounds      image.Rectangle
	own, others seriesInk
	taken       []image.Rectangle // by earlier labels and the marks of events
}

// findPlace tries the label on every side of the series, at up to 60 places along it.
func (s labelSearch) findPlace(text string) (best lineLabel, found bool) {
	const secondRowCost = 12
	lowest := math.MaxInt
	for _, rows := range breakLabel(text) {
		size := image.Pt(0, labelRow*len(rows))
		for _, row := range rows {
			size.X = max(size.X, int(math.Ceil(legendStyle.Width(row).Points())))
		}
		for i := len(s.own.all) - 1; i >= 0; i -= 1 + len(s.own.all)/60 {
			for _, side := range []image.Point{{0, 1}, {0, -1}, {-1, 1}, {1, -1}, {1, 1}, {-1, -1}, {1, 0}, {-1, 0}} {
				box := beside(s.own.all[i].Inset(-labelGap), size, side)
				box = box.Add(image.Pt(max(0, s.bounds.Min.X-box.Min.X)+min(0, s.bounds.Max.X-box.Max.X), 0))
				if cost, isClear := s.rate(box); isClear && cost+secondRowCost*len(rows) < lowest {
					best, lowest, found = lineLabel{rows: rows, box: box, side: side.X}, cost+secondRowCost*len(rows), true
				}
			}
		}
	}
	return best, found
}

// breakLabel returns the ways to set a label: in one row, and in two if it has a comma or a parenthesis.
func breakLabel(text string) [][]string {
	ways := [][]string{{text}}
	if first, second, found := strings.Cut(text, ", "); found {
		ways = append(ways, []string{first + ",", second})
	}
	if first, second, found := strings.Cut(text, " ("); found {
		ways = append(ways, []string{first, "(" + second})
	}
	return ways
}

// beside returns a box that touches r on one side or at one corner. Each coordinate of side is -1, 0, or 1.
func beside(r image.Rectangle, size, side image.Point) image.Rectangle {
	corner := image.Pt(
		(r.Min.X+r.Max.X-size.X+side.X*(r.Dx()+size.X))/2,
		(r.Min.Y+r.Max.Y-size.Y+side.Y*(r.Dy()+size.Y))/2,
	)
	return image.Rectangle{corner, corner.Add(size)}
}

// rate reports whether a label in box would cover nothing and couldn't be taken for another series' label. Its cost
// is lowest if it lies along its series, far from everything else, and toward the right, where readers look for it.
func (s labelSearch) rate(box image.Rectangle) (cost int, isClear bool) {
	const farEnough = 16
	if !box.In(s.bounds) || slices.ContainsFunc(s.taken, box.Overlaps) || slices.ContainsFunc(s.own.all, box.Inset(-1).Overlaps) ||
		slices.ContainsFunc(s.others.all, box.Inset(-labelGap).Overlaps) || slices.ContainsFunc(s.others.core, box.Inset(-labelClearance).Overlaps) {
		return 0, false
	}
	middle := box
	middle.Min.X, middle.Max.X = box.Min.X+box.Dx()/3, box.Max.X-box.Dx()/3
	toOwn := distance(middle, s.own.core)
	air := min(distance(box, s.others.all), farEnough) + min(distance(box, s.taken), farEnough/2)
	return 2*toOwn - air - box.Max.X/12, toOwn < distance(middle, s.others.core)
}

// distance returns how far a box is from the nearest of some rectangles.
func distance(box image.Rectangle, rectangles []image.Rectangle) int {
	least := math.MaxInt32
	for _, r := range rectangles {
		dx, dy := max(0, r.Min.X-box.Max.X, box.Min.X-r.Max.X), max(0, r.Min.Y-box.Max.Y, box.Min.Y-r.Max.Y)
		least = min(least, dx*dx+dy*dy)
	}
	return int(math.Sqrt(float64(least)))
}

// readable darkens a color that is too pale for small text on white, such as orange or sky blue.
func readable(c color.NRGBA) color.NRGBA {
	const palest = 100
	gray := int(color.GrayModel.Convert(c).(color.Gray).Y)
	darken := func(v uint8) uint8 { return uint8(int(v) * palest / max(gray, palest)) }
	return rgb(darken(c.R), darken(c.G), darken(c.B))
}

// draw writes the label into the plot area. Its rows are flush on the side of the series.
func (l lineLabel) draw(area draw.Canvas) {
	style := legendStyle
	style.Color, style.XAlign, style.YAlign = l.color, []draw.XAlignment{draw.XRight, draw.XCenter, draw.XLeft}[l.side+1], draw.YCenter
	x := vg.Length(l.box.Min.X) + vg.Length((1-l.side)*l.box.Dx())/2
	for i, row := range l.rows {
		area.FillText(style, area.Min.Add(vg.Point{X: x, Y: vg.Length(l.box.Max.Y-i*labelRow) - labelRow/2.0}), row)
	}
}

// labelBackgrounds hides the gridlines that would run through labels.
type labelBackgrounds []lineLabel

// Plot implements [plot.Plotter].
func (labels labelBackgrounds) Plot(area draw.Canvas, _ *plot.Plot) {
	for _, l := range labels {
		from := area.Min.Add(vg.Point{X: vg.Length(l.box.Min.X), Y: vg.Length(l.box.Min.Y)})
		area.FillPolygon(color.White, corners(from.X, from.X+vg.Length(l.box.Dx()), from.Y, from.Y+vg.Length(l.box.Dy())))
	}
}
