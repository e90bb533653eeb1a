package figure

import (
	"fmt"
	"slices"
	"strings"
	"unicode"

	xfont "golang.org/x/image/font"
	"golang.org/x/image/font/sfnt"
)

// PDFWarning names the texts that the PDF shows as empty boxes, because its font lacks their
// letters. It is empty if there are none. An SVG takes such letters from the reader's fonts.
func (f Figure) PDFWarning() string {
	texts := []string{f.Title, f.X.Title(), f.Y.Title()}
	for _, s := range f.Series {
		texts = append(texts, s.Label())
	}
	for _, tick := range slices.Concat(f.X.Ticks, f.Y.Ticks) {
		texts = append(texts, tick.Label)
	}
	for _, e := range f.Events {
		texts = append(texts, e.Label)
	}
	for _, panel := range f.Panels {
		panel.ID = f.ID
		if warning := panel.PDFWarning(); warning != "" {
			return warning
		}
	}
	if f.Heatmap != nil {
		texts = append(texts, f.Heatmap.Rows.Title())
		for _, tick := range f.Heatmap.Rows.Ticks {
			texts = append(texts, tick.Label)
		}
	}
	if f.TradeOff != nil {
		texts = append(texts, f.TradeOff.Background)
		for _, p := range f.TradeOff.Points {
			texts = append(texts, p.Label)
		}
	}
	if f.Map != nil {
		for _, panel := range f.Map.Panels {
			texts = append(texts, panel.Title)
			for _, place := range panel.Places {
				if texts = append(texts, place.Group); place.Labelled {
					texts = append(texts, place.Name)
				}
			}
		}
	}
	style := TextStyle(titleSize, xfont.WeightNormal, ink)
	face := style.Handler.Cache().Lookup(style.Font, style.Font.Size).Face
	var buffer sfnt.Buffer
	texts = slices.DeleteFunc(texts, func(text string) bool {
		return !strings.ContainsFunc(plainExponent.Replace(text), func(r rune) bool {
			glyph, _ := face.GlyphIndex(&buffer, r)
			return glyph == 0 && !unicode.IsSpace(r)
		})
	})
	if len(texts) == 0 {
		return ""
	}
	slices.Sort(texts)
	texts = slices.Compact(texts)
	const most = 8
	if len(texts) > most {
		texts = append(texts[:most], fmt.Sprintf("and %d others", len(texts)-most))
	}
	return fmt.Sprintf("the PDF of %s has empty boxes in %s, as its font lacks these letters; the SVG shows them", f.ID, strings.Join(texts, ", "))
}
