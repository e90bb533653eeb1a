package figure

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"

	"github.com/swimlab/swimlab/internal/text/number"
	"github.com/swimlab/swimlab/internal/trial/portable"
)

// Subfigure is one panel of a figure that is repeated, for example for each rate of packet loss.
type Subfigure struct {
	// Figure has the panel's title, axes and data. Its ID and watermark come from the whole figure.
	Figure
	// Values has an entry for each of [Figure.PanelColumns].
	Values []string
}

func (a Axis) showsSameAs(other Axis) bool {
	return cmp.Or(a.Quantity, a.Title()) == cmp.Or(other.Quantity, other.Title())
}

// panelFigures returns the panels, ready to draw. The x axes share a range if they have the same unit, and the y axes if
// they show the same quantity.
func (f Figure) panelFigures() []Figure {
	figures := make([]Figure, len(f.Panels))
	for i, panel := range f.Panels {
		own := panel.withoutOmitted()
		own.ID, own.Watermark, own.Interval = f.ID, f.Watermark, ""
		if own.Dots != nil {
			own.Dots = new(*own.Dots)
			for _, other := range f.Panels {
				own.Dots.neighbors = append(own.Dots.neighbors, other.Dots.Panels...)
			}
		} else if own.Heatmap != nil {
			own.Heatmap = f.shareColors(own)
		} else if own.Map == nil {
			var xs, ys []span
			own.X, own.Y = f.shareZeroOfX(own.X), f.shareZero(own.Y)
			for _, other := range f.Panels {
				other.X.zero, other.Y.zero = own.X.zero, own.Y.zero
				x, y := other.drawable().spans()
				if other.X.Unit == own.X.Unit {
					xs = append(xs, x)
				}
				if other.Y.showsSameAs(own.Y) {
					ys = append(ys, y)
				}
			}
			own.X, own.Y = own.X.covering(xs), own.Y.covering(ys)
		}
		figures[i] = own
	}
	if slices.ContainsFunc(figures, Figure.hasSimplifiedBands) {
		for i := range figures {
			figures[i].followsSimplerPanel = true
		}
	}
	return figures
}

// shareZero gives a panel's y axis the place for 0 that it would have with the data of all panels that share it.
// Otherwise, each log axis would begin just below its own smallest value, and the scales would differ.
func (f Figure) shareZero(y Axis) Axis {
	all := Figure{Y: y}
	for _, panel := range f.Panels {
		if panel.Y.showsSameAs(y) {
			all.Series = append(all.Series, panel.Series...)
		}
	}
	return all.drawable().Y
}

// covering fixes the axis to a range that includes all spans, unless they are equal anyway.
func (a Axis) covering(spans []span) Axis {
	if spans = slices.Compact(spans); len(spans) == 1 {
		return a
	}
	all := spans[0]
	for _, s := range spans {
		all.include(s.min)
		all.include(s.max)
	}
	round := func(v float64) *float64 { // because charts print the ends of a fixed range
		short, _ := strconv.ParseFloat(number.Rounded(v, 3), 64)
		if math.Abs(short-v) > (all.max-all.min)/100 {
			return &v
		}
		return &short
	}
	a.Min, a.Max = round(all.min), round(all.max)
	return a
}

func (f Figure) checkPanels() error {
	if f.Series != nil || f.TradeOff != nil {
		return errors.New("has panels and other data beside them; use only one of the two")
	}
	for _, panel := range f.Panels {
		if len(panel.Values) != len(f.PanelColumns) || panel.Panels != nil {
			return fmt.Errorf("panel %q must have %d values, and no panels of its own", panel.Title, len(f.PanelColumns))
		}
		if err := panel.withDefaults().check(len(panel.Series)); err != nil {
			return fmt.Errorf("panel %q: %w", panel.Title, err)
		}
	}
	return nil
}

// panelRows joins the panels' data. The columns that tell the panels apart come last.
func (f Figure) panelRows() (all [][]string) {
	for _, panel := range f.Panels {
		rows := panel.withDefaults().rows()
		if all == nil {
			all = append(all, append(rows[0], f.PanelColumns...))
		}
		for _, row := range rows[1:] {
			all = append(all, append(row, panel.Values...))
		}
	}
	return all
}

// panelGrid is the layout of a figure's panels, in rows of equal height.
type panelGrid struct {
	pages   []page
	columns int
	widths  []float64       // of the columns
	height  float64         // of a row
	xTitle  []string        // for all panels, if they share it
	legend  [][]legendEntry // for all panels, if they have none of their own
}

func (f Figure) layOutPanels() *panelGrid {
	if g := f.layOutSharedPanels(); g != nil {
		return g
	}
	g, legendRows, width := &panelGrid{columns: min(2, len(f.Panels))}, 0, 0.0
	for _, panel := range f.panelFigures() {
		p := layOut(panel)
		g.pages, legendRows = append(g.pages, p), max(legendRows, len(p.legend))
	}
	for i := range g.pages {
		p := &g.pages[i]
		p.height += rows(legendRows, legendSize) - rows(len(p.legend), legendSize) // so that the plots line up
		width, g.height = max(width, p.width), max(g.height, p.height)
		if i > 0 && p.scene != nil && explainsAll(g.pages[0].legend, p.legend) { // Trade-off plots usually have the same key.
			p.legend = nil
		}
	}
	if width > 1.5*pageWidth {
		g.columns = 1
	}
	g.widths = slices.Repeat([]float64{width}, g.columns)
	return g
}

// explainsAll reports whether a legend has each entry of another one.
func explainsAll(legend, other [][]legendEntry) bool {
	return !slices.ContainsFunc(slices.Concat(other...), func(wanted legendEntry) bool {
		return !slices.ContainsFunc(slices.Concat(legend...), func(e legendEntry) bool {
			return e.look.label == wanted.look.label && e.look.color == wanted.look.color && e.look.marker == wanted.look.marker
		})
	})
}

// left returns where a column begins.
func (g *panelGrid) left(column int) float64 { return portable.Sum(g.widths[:column]) }

func (g *panelGrid) size() (width, height float64) {
	rowCount := (len(g.pages) + g.columns - 1) / g.columns
	return g.left(g.columns), float64(g.height*float64(rowCount)) + float64(axisTitleRow*float64(len(g.xTitle)))
}

func (g *panelGrid) draw(c draw.Canvas) {
	for i, p := range g.pages {
		down := float64(g.height * float64(i/g.columns))
		c.Push()
		c.Translate(vg.Point{X: vg.Length(g.left(i % g.columns)), Y: c.Max.Y - vg.Length(down+p.height)})
		p.draw(draw.NewCanvas(c.Canvas, vg.Length(p.width), vg.Length(p.height)))
		c.Pop()
	}
	g.drawXTitle(c)
}

// chartPanels lists each panel's own chart, which swimlab.fit puts on the page.
func (f Figure) chartPanels(id string) (Chart, error) {
	var entries []string
	for _, panel := range f.panelFigures() {
		chart, err := panel.Chart()
		if err != nil {
			return Chart{}, err
		}
		title := strings.Trim(string(script("%s", panel.Title)), scriptMark)
		entries = append(entries, fmt.Sprintf(`{"title":%s,"option":%s}`, title, chart.Option))
	}
	return Chart{ID: id, Option: `{"swimlabPanels":[` + strings.Join(entries, ",") + "]}"}, nil
}
