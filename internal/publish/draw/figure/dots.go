package figure

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/text/number"
	"github.com/swimlab/swimlab/internal/text/provenance"
	"github.com/swimlab/swimlab/internal/trial/portable"
)

// Dots is a dot plot: named rows that run through panels side by side. Each series has its own
// height within a row, so that no mark hides another. A published series runs through the middle, behind the others.
type Dots struct {
	Rows   []string
	Panels []DotPanel
	// FillsPage widens the panels if they would leave a part of the page empty.
	FillsPage bool
	// IsList says that there is one panel with one dot in each row. The dots get their values, and need no legend.
	IsList bool

	neighbors []DotPanel // of the other dot plots in the same figure
}

// DotPanel shows one quantity. All panels have the same series, in the same order. The X of a
// point is the index of its row, and its Y is drawn along the Axis, from left to right.
type DotPanel struct {
	Axis   Axis
	Series []Series
	Limit  DotLimit
}

// DotLimit is a dashed line at one value of a panel's axis, through the rows with these indexes.
type DotLimit struct {
	Value float64
	Rows  []int
}

// Lengths of a dot plot, in points.
const (
	dotPanelWidth = 116.0
	leastDotPanel = 84.0
	dotPanelAir   = 6.0 // between a panel's frame and the ends of its axis
	dotPanelGap   = 8.0
	dotPitch      = 5.8 // from one series to the next, within a row
	dotMarkRadius = 2.2
	dotTitleRow   = legendSize * lineSpacing
	dotListRow    = 26.0 // has room for a value above the dot
	dotTickRow    = 13.0
)

// dotOverhang is how far the frame of a panel lies beyond each end of its axis, at most, as a fraction of the axis.
const dotOverhang = 0.09

// series merges each series across the panels, so that it gets one legend entry and one style.
func (d Dots) series() (all []Series) {
	for _, panel := range d.Panels {
		for i, s := range panel.Series {
			if i == len(all) {
				all = append(all, Series{Name: s.Name, Key: s.Key, Role: s.Role, Kind: Points, Bars: s.Bars})
			}
			all[i].X, all[i].Y = append(all[i].X, s.X...), append(all[i].Y, s.Y...)
			if s.Role == Published { // The legend and the small print show whether it has intervals.
				all[i].Low, all[i].High = append(all[i].Low, s.Low...), append(all[i].High, s.High...)
			}
		}
	}
	return all
}

func (d Dots) check() error {
	for _, row := range d.Rows {
		if err := provenance.CheckLines("row", row); err != nil {
			return err
		}
	}
	for _, panel := range d.Panels {
		f := Figure{Y: panel.Axis, Series: panel.Series}.withDefaults()
		err := cmp.Or(f.Y.check("its"), provenance.CheckLines("label", f.Y.Title()))
		if len(f.Series) != len(d.Panels[0].Series) {
			err = errors.New("has a different number of series than the first; use the same series in all panels")
		}
		for _, s := range f.Series {
			err = cmp.Or(err, f.checkSeries(s))
			if slices.ContainsFunc(s.X, func(x float64) bool { return x < 0 || x >= float64(len(d.Rows)) || x != math.Floor(x) }) {
				err = fmt.Errorf("series %q has an x that is not a row number; expected 0 to %d", s.Label(), len(d.Rows)-1)
			}
		}
		if err != nil {
			return fmt.Errorf("panel %q: %w", panel.Axis.Label, err)
		}
	}
	return nil
}

// rows returns the rows of the figure's CSV file: a header, and then one row per point.
func (d Dots) rows() [][]string {
	rows := [][]string{{"panel", "row", "series", "value", "low", "high"}}
	for _, panel := range d.Panels {
		for _, s := range panel.Series {
			for i, point := range (Figure{Series: []Series{s}}).rows()[1:] {
				rows = append(rows, append([]string{panel.Axis.Title(), d.Rows[int(s.X[i])], s.Label()}, point[3:]...))
			}
		}
	}
	return rows
}

// placedPanel is a panel's layout, which the static figure and the interactive chart share. Positions run from 0 to 1 along
// its axis.
type placedPanel struct {
	ticks []mark
	// gap is the position of the break between a logarithmic axis and its extra tick for zero. It is 0 if there is no such
	// tick.
	gap   float64
	limit float64
	dots  [][]placedDot // by series
}

type placedDot struct {
	at, low, high float64
	depth         float64 // in rows, from the top
	text          string  // the row, the value and its interval
	value         string
	beyond        int // -1 or 1 if the value is below or above a fixed end of the axis, where an arrow points to it
}

// place lays out one panel of a dot plot, converting its ticks, values and
// confidence intervals to positions from 0 to 1 along the axis. On a
// logarithmic axis, values of 0 or less get a separate tick at the left.
func (d Dots) place(panel DotPanel) placedPanel {
	placed := placedPanel{dots: make([][]placedDot, len(panel.Series))}
	values, positive := span{math.Inf(1), math.Inf(-1)}, span{math.Inf(1), math.Inf(-1)}
	zero := mark{0, "0"}
	onAxis := slices.Clone(panel.Series)
	for _, other := range slices.Concat(d.Panels, d.neighbors) {
		if d.sharesScale() || other.Axis.showsSameAs(panel.Axis) {
			onAxis = append(onAxis, other.Series...)
		}
	}
	for _, s := range onAxis {
		if panel.Axis.Min != nil { // An interval that reaches 0 then ends at the axis's end, and needs no extra tick.
			s.Low = nil
		}
		for _, v := range slices.Concat(s.Y, s.Low, s.High) {
			values.include(v)
		}
		for _, v := range slices.Concat(s.Y, s.High) { // a lower bound close to zero would stretch the axis by decades
			if v > 0 {
				positive.include(v)
			}
		}
		if slices.ContainsFunc(s.Y, func(v float64) bool { return v < 0 }) {
			zero.label = "≤ 0"
		}
	}
	if values.min > values.max {
		return placed
	}
	if panel.Limit.Rows != nil {
		values.include(panel.Limit.Value)
		positive.include(panel.Limit.Value)
	}
	axis, start, transform := panel.Axis, 0.0, func(v float64) float64 { return v }
	if axis.Scale == Log {
		if transform = portable.Log; values.min <= 0 {
			values, start, placed.gap, placed.ticks = positive, 0.12, 0.07, []mark{zero}
		}
		if values.min > values.max {
			values = span{1, 10}
		}
	}
	r := axis.fit(values, 0.6, true)
	placeOf := func(v float64) float64 {
		if axis.Scale == Log && v <= 0 {
			return 0
		}
		share := (transform(v) - transform(r.min)) / (transform(r.max) - transform(r.min))
		return portable.Round(start+float64((1-start)*max(0, min(1, share))), 1e4)
	}
	placed.limit = placeOf(panel.Limit.Value)
	for _, m := range axis.marks(r, int(d.panelWidth()/36)) {
		if m.label != "" {
			placed.addTick(mark{placeOf(m.value), m.label}, d.panelWidth())
		}
	}
	for i, s := range panel.Series {
		for k, v := range s.Y {
			dot := placedDot{at: placeOf(v), low: placeOf(v), high: placeOf(v), depth: s.X[k] + d.depthInRow(i), value: tickText(threeDigits(v))}
			if v > r.max {
				dot.beyond = 1
			} else if v < r.min && dot.at == start {
				dot.beyond = -1
			}
			if dot.beyond != 0 {
				dot.value = tickText(number.Rounded(v, 2))
			}
			estimate := Estimate{Value: v}
			if s.hasInterval() && s.Low[k] < s.High[k] {
				dot.low, dot.high = placeOf(s.Low[k]), placeOf(s.High[k])
				if s.Low[k] < r.min && dot.low == start && placed.gap == 0 { // An interval that is cut off runs on to the frame.
					dot.low = -dotOverhang
				}
				if s.High[k] > r.max {
					dot.high = 1 + dotOverhang
				}
				estimate.Low, estimate.High = s.Low[k], s.High[k]
			}
			dot.text = d.Rows[int(s.X[k])] + ": " + estimate.tooltipText(panel.Axis.unitSuffix())
			placed.dots[i] = append(placed.dots[i], dot)
		}
	}
	return placed
}

// threeDigits rounds a dot's value. It keeps trailing zeros unless the value is exact, so that 8.003 reads 8.00 beside 8.09.
func threeDigits(v float64) string {
	short := number.Rounded(v, 3)
	if size := math.Abs(v); short != number.Exact(v) && size < 100 && size > 1e-4 {
		return strings.TrimSuffix(fmt.Sprintf("%#.3g", v), ".")
	}
	return short
}

// addTick adds a tick if its label has room beside the last one.
func (p *placedPanel) addTick(m mark, panelWidth float64) {
	if n := len(p.ticks); n > 0 {
		needed := findingStyle.Width(p.ticks[n-1].label+m.label).Points()/2 + 3
		if (m.value-p.ticks[n-1].value)*(panelWidth-2*dotPanelAir) < needed {
			return
		}
	}
	p.ticks = append(p.ticks, m)
}

// sharesScale reports whether several panels have the same unit and the same fixed range.
func (d Dots) sharesScale() bool {
	first := d.Panels[0].Axis
	return len(d.Panels) > 1 && !slices.ContainsFunc(d.Panels, func(p DotPanel) bool {
		a := p.Axis
		return a.Min == nil || a.Max == nil || *a.Min != *first.Min || *a.Max != *first.Max || a.Unit != first.Unit || a.Scale != first.Scale
	})
}

// countOurs counts the series that aren't published, among the first n.
func (d Dots) countOurs(n int) int {
	return countFunc(d.Panels[0].Series[:n], func(s Series) bool { return s.Role != Published })
}

// depthInRow returns where a series is drawn, from 0 at the top of a row to 1 at its bottom.
func (d Dots) depthInRow(series int) float64 {
	all := d.Panels[0].Series
	switch {
	case d.IsList:
		return 0.68
	case all[series].Role == Published:
		return 0.5
	}
	return float64(d.countOurs(series)+1) / float64(d.countOurs(len(all))+1)
}
