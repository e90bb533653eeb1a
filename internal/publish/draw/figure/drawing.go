package figure

import (
	"bytes"
	"encoding/xml"
	"errors"
	"fmt"
	"image/color"
	"math"
	"regexp"
	"slices"
	"strings"
	"unicode/utf16"

	xfont "golang.org/x/image/font"
	"golang.org/x/image/font/sfnt"
	"golang.org/x/image/math/fixed"
	"golang.org/x/text/encoding/charmap"
	"gonum.org/v1/plot/font"
	"gonum.org/v1/plot/text"
	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"
	"gonum.org/v1/plot/vg/vgpdf"
	"gonum.org/v1/plot/vg/vgsvg"

	"github.com/swimlab/swimlab/internal/text/provenance"
)

// SVG draws the figure as an SVG image. Type is Liberation Sans, or where a
// reader has none, a face of the same widths, or any other: see [svgCanvas].
func (f Figure) SVG() ([]byte, error) { return f.drawn(Drawing.SVG) }

// PDF draws the figure as a PDF page of its own size.
func (f Figure) PDF() ([]byte, error) { return f.drawn(Drawing.PDF) }

func (f Figure) drawn(as func(Drawing) ([]byte, error)) ([]byte, error) {
	if err := f.Validate(); err != nil {
		return nil, err
	}
	p := layOut(f)
	return as(Drawing{"figure " + f.ID, f.Title, f.Caption, f.Provenance, p.width, p.height, p.draw})
}

// SVG draws an SVG image. Title and caption are in it as text for screen readers,
// the provenance as metadata.
func (d Drawing) SVG() ([]byte, error) {
	canvas := &svgCanvas{Canvas: vgsvg.New(vg.Length(d.Width), vg.Length(d.Height))}
	d.Draw(draw.New(canvas))
	var drawn bytes.Buffer
	if _, err := canvas.WriteTo(&drawn); err != nil {
		return nil, fmt.Errorf("%s: %w", d.Name, err)
	}
	return d.describeSVG(canvas.holdTexts(drawn.Bytes()))
}

// describeSVG replaces the head that vgsvg wrote by one with description.
func (d Drawing) describeSVG(drawn []byte) ([]byte, error) {
	_, body, ok := bytes.Cut(drawn, []byte("<svg "))
	if !ok {
		return nil, errors.New(d.Name + ": the drawing has no svg element")
	}
	attributes, body, ok := bytes.Cut(body, []byte(">\n"))
	if !ok {
		return nil, errors.New(d.Name + ": the drawing's svg element does not end")
	}
	var out bytes.Buffer
	out.WriteString(`<?xml version="1.0" encoding="UTF-8"?>` + "\n<svg role=\"img\" ")
	out.WriteString(strings.Join(strings.Fields(string(attributes)), " ") + ">\n")
	out.WriteString("<title>" + escapeXML(d.Title) + "</title>\n")
	out.WriteString("<desc>" + escapeXML(provenance.OneLine(d.Caption)) + "</desc>\n")
	out.WriteString("<metadata>\n")
	for _, field := range d.Provenance.Fields() {
		out.WriteString(escapeXML(field.Name+": "+field.Value) + "\n")
	}
	out.WriteString("</metadata>\n")
	out.Write(bytes.ReplaceAll(body,
		[]byte("font-family:Liberation Sans;font-variant:normal;"),
		[]byte("font-family:'Liberation Sans',Arial,Arimo,Helvetica,'Nimbus Sans',sans-serif;")))
	return out.Bytes(), nil
}

func escapeXML(s string) string {
	var b strings.Builder
	// A strings.Builder does not fail.
	_ = xml.EscapeText(&b, []byte(s))
	return b.String()
}

// Drawing is a picture with its description, to be written as SVG and as PDF.
type Drawing struct {
	Name          string // for errors: "figure detection"
	Title         string
	Caption       string
	Provenance    provenance.Record
	Width, Height float64 // in points
	// Draw draws it on a canvas of that size. Its texts are of a [TextStyle].
	Draw func(draw.Canvas)
}

// A drawing is measured with Liberation Sans and read with whatever face the
// reader has. gonum/plot writes every text from where its left end would be,
// so with another face centred text would stand beside its middle and tick
// labels would run into their axis. In an SVG each text is therefore held at
// the point that it is aligned to, and told how long it is.

// aligning is a text handler that says to an [svgCanvas] how the text that
// follows is aligned.
type aligning struct{ text.Handler }

func (a aligning) Draw(c vg.Canvas, txt string, sty text.Style, at vg.Point) {
	if svg := svgBelow(c); svg != nil {
		svg.align = sty.XAlign
	} else if scripted.MatchString(txt) {
		drawScripted(a.Handler, c, txt, sty, at)
		return
	}
	a.Handler.Draw(c, txt, sty, at)
}

// svgBelow is the canvas that c draws on in the end, if that is an SVG: areas of
// a canvas are canvases on it.
func svgBelow(c vg.Canvas) *svgCanvas {
	for {
		switch area := c.(type) {
		case *svgCanvas:
			return area
		case draw.Canvas:
			c = area.Canvas
		case *draw.Canvas:
			c = area.Canvas
		default:
			return nil
		}
	}
}

// svgCanvas remembers of each text what vgsvg has no attribute for.
type svgCanvas struct {
	*vgsvg.Canvas
	align text.XAlignment
	texts []svgText
}

type svgText struct {
	align   text.XAlignment
	width   vg.Length
	tooltip string
}

// AddTooltip attaches a tooltip to the text that was drawn last. Only SVG has tooltips.
func AddTooltip(c vg.Canvas, tooltip string) {
	if svg := svgBelow(c); svg != nil && len(svg.texts) > 0 {
		svg.texts[len(svg.texts)-1].tooltip = tooltip
	}
}

// FillString writes s, whose left end belongs at a point when it is set in the
// face it was measured with.
func (c *svgCanvas) FillString(face font.Face, at vg.Point, s string) {
	width := face.Width(s)
	c.texts = append(c.texts, svgText{align: c.align, width: width})
	at.X -= vg.Length(c.align) * width
	c.Canvas.FillString(face, at, s)
}

// holdTexts gives every text of a drawing the attributes that say where it is
// held and how long it is. vgsvg has escaped what is written, so a text's
// element cannot be mistaken for another's.
func (c *svgCanvas) holdTexts(drawn []byte) []byte {
	parts := bytes.Split(drawn, []byte("<text "))
	if len(parts) != len(c.texts)+1 {
		panic(fmt.Sprintf("%d texts were drawn and %d written", len(c.texts), len(parts)-1))
	}
	var out bytes.Buffer
	out.Write(parts[0])
	for i, part := range parts[1:] {
		if tooltip := c.texts[i].tooltip; tooltip != "" {
			out.WriteString("<g><title>" + escapeXML(tooltip) + "</title>")
			part = bytes.Replace(part, []byte("</text>"), []byte("</text></g>"), 1)
		}
		element, rest, _ := bytes.Cut(part, []byte("</text>"))
		if subscripted.Match(element) { // Typst would stretch each piece of the text to the whole length.
			element, c.texts[i].width = subscripted.ReplaceAll(element, []byte(svgSubscript)), 0
		}
		fmt.Fprintf(&out, "<text %s%s</text>%s", c.texts[i].attributes(), element, rest)
	}
	return out.Bytes()
}

func (t svgText) attributes() string {
	var b strings.Builder
	switch {
	case t.align <= text.XAlignment(draw.XRight):
		b.WriteString(`text-anchor="end" `)
	case t.align < 0:
		b.WriteString(`text-anchor="middle" `)
	}
	if t.width > 0 {
		fmt.Fprintf(&b, `textLength="%.5g" lengthAdjust="spacingAndGlyphs" `, t.width.Points())
	}
	return b.String()
}

// PDF draws a PDF page of the drawing's size, with the title, caption and
// provenance in the document's properties and without a date.
func (d Drawing) PDF() (out []byte, err error) {
	// The canvas unpacks fonts into the system's temporary folder and panics
	// where it cannot.
	defer func() {
		if r := recover(); r != nil {
			out, err = nil, fmt.Errorf("%s: cannot draw a PDF: %v", d.Name, r)
		}
	}()
	canvas := vgpdf.New(vg.Length(d.Width), vg.Length(d.Height))
	d.Draw(draw.New(pdfCanvas{canvas}))
	var drawn bytes.Buffer
	if _, err := canvas.WriteTo(&drawn); err != nil {
		return nil, fmt.Errorf("%s: %w", d.Name, err)
	}
	return d.describePDF(drawn.Bytes())
}

// pdfCanvas repairs what vgpdf.Canvas does not do: translucent colours, and text
// beyond the letters of Western Europe.
type pdfCanvas struct{ *vgpdf.Canvas }

// SetColor hands on c with its components straight. vgpdf takes them as
// color.Color gives them, multiplied by alpha, and then applies alpha again.
func (c pdfCanvas) SetColor(col color.Color) {
	c.Canvas.SetColor(straight(color.NRGBAModel.Convert(col).(color.NRGBA)))
}

// Stroke rounds the path's points to 0.01 pt, measured from the page's top left. vgpdf rounds the ends of lines that way,
// but not those of curves, so it would close a circle with a tiny line whose corners print as a spike.
func (c pdfCanvas) Stroke(path vg.Path) {
	round := func(l vg.Length) vg.Length { return vg.Length(math.Round(100*l.Points()) / 100) }
	_, height := c.Size()
	path = slices.Clone(path)
	for i, part := range path {
		path[i].Pos = vg.Point{X: round(part.Pos.X), Y: height - round(height-part.Pos.Y)}
	}
	c.Canvas.Stroke(path)
}

// straight is a colour whose components are not multiplied by alpha.
type straight color.NRGBA

func (s straight) RGBA() (r, g, b, a uint32) {
	return uint32(s.R) * 0x101, uint32(s.G) * 0x101, uint32(s.B) * 0x101, uint32(s.A) * 0x101
}

// FillString writes text as text where the canvas's single-byte encoding has
// its letters, and as outlines where it has not. Bold text too is outlined: a
// second font would come into the file in an order that changes from run to
// run.
func (c pdfCanvas) FillString(face font.Face, at vg.Point, s string) {
	if encoded, err := charmap.Windows1252.NewEncoder().String(s); err == nil && face.Font.Weight == xfont.WeightNormal {
		at.Y += baselineSink * face.Font.Size
		c.Canvas.FillString(face, at, encoded)
		return
	}
	fillOutlines(c, face, at, s)
}

// baselineSink is how far below the baseline vgpdf's table cells set
// Liberation Sans, as a share of the type's size.
const baselineSink = 0.02

// fillOutlines draws each letter's shape, with at as the start of the baseline.
func fillOutlines(c vg.Canvas, face font.Face, at vg.Point, s string) {
	var buf sfnt.Buffer
	units := fixed.Int26_6(face.Face.UnitsPerEm()) // one pixel an em unit keeps all digits
	scale := face.Font.Size.Points() / float64(units)
	pen := at
	for _, r := range s {
		glyph, err := face.Face.GlyphIndex(&buf, r)
		if err != nil {
			panic(err)
		}
		segments, err := face.Face.LoadGlyph(&buf, glyph, units, nil)
		if err != nil {
			panic(err)
		}
		point := func(p fixed.Point26_6) vg.Point {
			return vg.Point{X: pen.X + vg.Length(float64(p.X)*scale), Y: pen.Y - vg.Length(float64(p.Y)*scale)}
		}
		var path vg.Path
		for i, seg := range segments {
			switch seg.Op {
			case sfnt.SegmentOpMoveTo:
				if i > 0 {
					path.Close()
				}
				path.Move(point(seg.Args[0]))
			case sfnt.SegmentOpLineTo:
				path.Line(point(seg.Args[0]))
			case sfnt.SegmentOpQuadTo:
				path.QuadTo(point(seg.Args[0]), point(seg.Args[1]))
			case sfnt.SegmentOpCubeTo:
				path.CubeTo(point(seg.Args[0]), point(seg.Args[1]), point(seg.Args[2]))
			}
		}
		if len(path) > 0 {
			path.Close()
			c.Fill(path)
		}
		advance, err := face.Face.GlyphAdvance(&buf, glyph, units, xfont.HintingNone)
		if err != nil {
			panic(err)
		}
		pen.X += vg.Length(float64(advance) * scale)
	}
}

var (
	pdfDate  = regexp.MustCompile(`/(CreationDate|ModDate) \(D:\d{14}\)`)
	pdfSize  = regexp.MustCompile(`/Size (\d+)`)
	pdfRoot  = regexp.MustCompile(`/Root (\d+ 0 R)`)
	pdfStart = regexp.MustCompile(`startxref\n(\d+)\n%%EOF`)
)

// describePDF blanks the dates and appends the description the way
// the format provides for changes to a finished file: a new object, its place,
// and a trailer that points back (ISO 32000-1, 7.5.6 "Incremental updates").
func (d Drawing) describePDF(drawn []byte) ([]byte, error) {
	// Blanks of the same length keep every byte offset of the file valid.
	drawn = pdfDate.ReplaceAllFunc(drawn, func(m []byte) []byte { return bytes.Repeat([]byte{' '}, len(m)) })
	size, root, start := pdfSize.FindSubmatch(drawn), pdfRoot.FindSubmatch(drawn), pdfStart.FindSubmatch(drawn)
	if size == nil || root == nil || start == nil {
		return nil, fmt.Errorf("%s: the drawn PDF has no trailer", d.Name)
	}
	object := string(size[1])
	var out bytes.Buffer
	out.Write(drawn)
	if !bytes.HasSuffix(drawn, []byte("\n")) {
		out.WriteByte('\n')
	}
	place := out.Len()
	var keywords []string
	for _, field := range d.Provenance.Fields() {
		keywords = append(keywords, field.Name+": "+field.Value)
	}
	fmt.Fprintf(&out, "%s 0 obj\n<<\n/Title %s\n/Subject %s\n/Keywords %s\n>>\nendobj\n", object,
		pdfText(d.Title), pdfText(provenance.OneLine(d.Caption)), pdfText(strings.Join(keywords, "; ")))
	table := out.Len()
	var next int
	if _, err := fmt.Sscan(object, &next); err != nil {
		return nil, fmt.Errorf("%s: the drawn PDF counts %s objects", d.Name, object)
	}
	fmt.Fprintf(&out, "xref\n%s 1\n%010d 00000 n \ntrailer\n<<\n/Size %d\n/Root %s\n/Info %s 0 R\n/Prev %s\n>>\nstartxref\n%d\n%%%%EOF\n",
		object, place, next+1, root[1], object, start[1], table)
	return out.Bytes(), nil
}

// pdfText is a text string of any letters: UTF-16 in hexadecimal.
func pdfText(s string) string {
	var b strings.Builder
	b.WriteString("<FEFF")
	for _, unit := range utf16.Encode([]rune(s)) {
		fmt.Fprintf(&b, "%04X", unit)
	}
	b.WriteString(">")
	return b.String()
}
