package figure

import (
	"regexp"

	"gonum.org/v1/plot/text"
	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"
)

// subscripted matches a symbol with a subscript, such as c_c or t_0. Longer names, such as ping_req, don't match.
var subscripted = regexp.MustCompile(`\b([A-Za-z])_([A-Za-z0-9])\b`)

// svgSubscript replaces a match of subscripted. Its size and offset are those of drawSubscripted.
const svgSubscript = `$1<tspan font-size="75%" baseline-shift="-20%">$2</tspan>`

// drawSubscripted draws a line of text piece by piece, for the formats that have no markup for subscripts.
func drawSubscripted(h text.Handler, c vg.Canvas, line string, style text.Style, at vg.Point) {
	c.Push()
	defer c.Pop()
	c.Translate(at)
	c.Rotate(style.Rotation)
	pen := vg.Point{X: vg.Length(style.XAlign) * style.Width(line), Y: vg.Length(style.YAlign) * style.Height(line)}
	style.Rotation, style.XAlign, style.YAlign = 0, draw.XLeft, draw.YBottom
	small := style
	small.Font.Size *= 0.75
	write := func(piece string, style text.Style, drop vg.Length) {
		h.Draw(c, piece, style, vg.Point{X: pen.X, Y: pen.Y - drop})
		pen.X += style.Width(piece)
	}
	done := 0
	for _, match := range subscripted.FindAllStringIndex(line, -1) {
		write(line[done:match[0]+1], style, 0)
		write(line[match[1]-1:match[1]], small, 0.15*style.Font.Size)
		done = match[1]
	}
	write(line[done:], style, 0)
}
