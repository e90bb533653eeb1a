package figure

import (
	"image/color"
	"math"
	"slices"

	"gonum.org/v1/plot/palette/brewer"

	"github.com/swimlab/swimlab/internal/trial/portable"
)

// heatColors get steadily darker, so that their order survives in gray. The palette's first color is too close to the
// white of a missing cell.
var heatColors = brewer.YlGnBu[9].Color[1:]

// On a log scale, what isn't positive has a swatch from position 0 to zeroSwatch, and the other values begin at afterSwatch.
const (
	zeroSwatch  = 0.08
	afterSwatch = 0.16
)

// colorScale gives each value of a heat map a position, from 0 for the palest color to 1 for the darkest.
type colorScale struct {
	axis    Axis
	span    span
	zero    string // the label of the swatch, if there is one
	isEmpty bool   // No value has a place on it, so its span means nothing.
}

func (f Figure) colorScale() colorScale {
	s, data := colorScale{axis: f.Y}, span{math.Inf(1), math.Inf(-1)}
	for _, v := range slices.Concat(f.Heatmap.Values(), f.Heatmap.neighbors) {
		switch {
		case f.Y.Scale != Log || v > 0:
			data.include(v)
		case v < 0:
			s.zero = "≤ 0"
		case s.zero == "":
			s.zero = "0"
		}
	}
	if s.isEmpty = data.min > data.max; s.isEmpty {
		data = span{1, 10}
	} else if data.max-data.min < 1e-9*math.Abs(data.max) { // A rounding error must not span the whole scale.
		data.min = data.max
	}
	s.span = f.Y.fit(data, 0, false)
	return s
}

// position puts a value beyond the scale at its nearer end.
func (s colorScale) position(v float64) float64 {
	if s.axis.Scale == Log && v <= 0 {
		return 0
	}
	v = s.span.nearest(v)
	share := (v - s.span.min) / (s.span.max - s.span.min)
	if s.axis.Scale == Log {
		share = portable.Log(v/s.span.min) / portable.Log(s.span.max/s.span.min)
	}
	if s.zero != "" {
		share = afterSwatch + float64((1-afterSwatch)*share)
	}
	return portable.Round(share, 1e4)
}

// ticks returns the labeled positions on a color bar of some length.
func (s colorScale) ticks(length float64) []mark {
	var bar placedPanel
	if s.zero != "" {
		bar.addTick(mark{zeroSwatch / 2, s.zero}, length)
	}
	for _, m := range s.axis.marks(s.span, 4) {
		if m.label != "" && !s.isEmpty {
			bar.addTick(mark{s.position(m.value), m.label}, length)
		}
	}
	return bar.ticks
}

// bar returns the color bar as stripes of equal width.
func (s colorScale) bar() []color.NRGBA {
	stripes := make([]color.NRGBA, 100)
	for i := range stripes {
		switch at := (float64(i) + 0.5) / float64(len(stripes)); {
		case s.zero == "" || at > afterSwatch:
			stripes[i] = heatColor(at)
		case at < zeroSwatch:
			stripes[i] = heatColor(0)
		default:
			stripes[i] = white
		}
	}
	return stripes
}

// colorsOf returns a cell's color, and black or white for its text, whichever has more contrast.
func (s colorScale) colorsOf(cell HeatCell) (fill, text color.NRGBA) {
	const darkFrom = 0.625 // the position at which both have a contrast ratio above 4.5
	if cell.isMissing() {
		return white, grey
	}
	at := s.position(cell.Value)
	if at > darkFrom {
		return heatColor(at), white
	}
	return heatColor(at), black
}

func heatColor(position float64) color.NRGBA {
	step := float64(position * float64(len(heatColors)-1))
	i := min(int(step), len(heatColors)-2)
	r0, g0, b0, _ := heatColors[i].RGBA()
	r1, g1, b1, _ := heatColors[i+1].RGBA()
	mix := func(from, to uint32) uint8 {
		return uint8(math.Round((float64(from) + float64((step-float64(i))*(float64(to)-float64(from)))) / 0x101))
	}
	return rgb(mix(r0, r1), mix(g0, g1), mix(b0, b1))
}
