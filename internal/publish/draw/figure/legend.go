package figure

import (
	"slices"
	"strings"

	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"
)

type legendEntry struct {
	look look
	kind Kind
	x    float64 // of the sample's left end, from the page's left edge
}

// legendLabel is the series's label in American spelling. CSV files keep the spelling of `known: digitised`,
// because scripts select series by name.
func (s Series) legendLabel() string {
	label := strings.Replace(s.Label(), "(digitised)", "(digitized)", 1)
	if s.Remark != "" {
		label += " (" + s.Remark + ")"
	}
	return label
}

// layOutLegend lists each label once, from left to right and top to bottom. A
// figure with a single series needs no legend: its title says what it shows. It still gets one for a remark.
func (p *page) layOutLegend() {
	hasRemark := slices.ContainsFunc(p.fig.Series, func(s Series) bool { return s.Remark != "" })
	if len(p.fig.Series) < 2 && !hasRemark || p.fig.Dots != nil && p.fig.Dots.IsList {
		return
	}
	var entries, key []legendEntry
	twins := p.publishedTwins()
	hasKey := twins != nil && p.hasOnlyPlainLines()
	for i, s := range p.fig.Series {
		entry, list := legendEntry{look: p.looks[i], kind: s.Kind, x: pageMargin}, &entries
		if label, is := twins[i]; is {
			entry.look.label, entry.look.color, entry.look.marker = label, grey, Circle
			if hasKey {
				list = &key
			}
		} else if hasKey && entry.look.plain {
			twin := p.looks[p.fig.twinOf(s)]
			entry.look.marker, entry.look.radius, entry.look.hollow = twin.marker, twin.radius, true
		}
		if len(s.X) > 0 && !slices.ContainsFunc(*list, func(e legendEntry) bool { return e.look.label == entry.look.label }) {
			*list = append(*list, entry)
		}
	}
	p.legend = arrangeLegend(entries, p.width-pageMargin)
	if !hasKey {
		return
	}
	// Labels can replace the entries if the key covers all other series. The panels' shared legend has no plot for them.
	if p.plotHeight > 0 && 2*len(twins) == len(p.fig.Series) {
		p.replaceEntriesWithLabels(twins, key)
	}
	p.addKey(key)
}

// replaceEntriesWithLabels names each line next to its published points instead of in the legend, if all labels fit.
func (p *page) replaceEntriesWithLabels(twins map[int]string, key []legendEntry) {
	if p.labels = p.placeTwinLabels(); p.labels == nil {
		return
	}
	p.legend = nil
	if !p.fig.areTwinsApart() { // Only their color and shape say which line the points belong to.
		return
	}
	for i := range twins {
		p.looks[i].color, p.looks[i].marker = black, Circle
	}
	for i := range key {
		key[i].look.color = black
	}
}

// hasOnlyPlainLines reports whether every measured series is a line without markers, next to its published twin.
func (p page) hasOnlyPlainLines() bool {
	for i, s := range p.fig.Series {
		if s.Role == Measured && !p.looks[i].plain {
			return false
		}
	}
	return true
}

// addKey ends the legend with a row that says that lines are ours and markers are published.
func (p *page) addKey(published []legendEntry) {
	ours := legendEntry{look: look{label: "ours", color: grey, width: 1.5}, kind: Line, x: pageMargin}
	ours.look.band = slices.ContainsFunc(p.looks, func(l look) bool { return l.band })
	key := arrangeLegend(append([]legendEntry{ours}, published...), p.width-pageMargin)
	if row := key[0]; len(row) == 2 && p.legend != nil {
		fits := func(above legendEntry) bool {
			return above.x >= row[1].x && above.x+row[1].width() <= p.width-pageMargin
		}
		if column := slices.IndexFunc(p.legend[0], fits); column >= 0 {
			row[1].x = p.legend[0][column].x
		}
	}
	p.legend = append(p.legend, key...)
}

// width is the room that the entry needs with any face.
func (e legendEntry) width() float64 {
	return legendHand + legendPad + float64(fontSlack*legendStyle.Width(e.look.label).Points())
}

// arrangeLegend puts entries in aligned columns that end before right, in as few rows as possible.
// The last entries, which are often long, get a row each if that saves space.
func arrangeLegend(entries []legendEntry, right float64) (best [][]legendEntry) {
	for inGrid := len(entries); inGrid > 0; inGrid-- {
		for columns := 1; columns <= inGrid; columns++ {
			grid, end := alignColumns(entries[:inGrid], columns)
			grid = slices.AppendSeq(grid, slices.Chunk(entries[inGrid:], 1))
			if best == nil || end <= right && len(grid) < len(best) {
				best = grid
			}
		}
	}
	return best
}

// alignColumns returns the rows of a grid whose columns are as wide as their widest entries, and where the grid ends.
func alignColumns(entries []legendEntry, columns int) (grid [][]legendEntry, end float64) {
	grid = slices.Collect(slices.Chunk(slices.Clone(entries), columns))
	x := pageMargin
	for column := range columns {
		for _, row := range grid {
			if column < len(row) {
				row[column].x = x
				end = max(end, x+row[column].width())
			}
		}
		x = end + legendGap
	}
	return grid, end
}

// publishedTwins finds the published series that only repeat the style and the name of a measured
// one, as "SWIM, published" does for "SWIM" or "SWIM, simulator". If there are several, they share one
// entry of the legend, whose label it gives by their places.
func (p page) publishedTwins() map[int]string {
	twins := map[int]string{}
	for i, s := range p.fig.Series {
		name, rest, found := strings.Cut(s.legendLabel(), ", published")
		if s.Role == Published && found && slices.ContainsFunc(p.fig.Series, func(ours Series) bool {
			return ours.Role == Measured && ours.Key == s.Key && strings.HasPrefix(ours.Label()+",", name+",")
		}) {
			twins[i] = "published" + rest
		}
	}
	if len(twins) < 2 {
		return nil
	}
	return twins
}

// drawEntry draws one legend entry whose row has its bottom at y.
func (p page) drawEntry(c draw.Canvas, e legendEntry, y vg.Length) {
	const half = 4
	left, right := vg.Length(e.x), vg.Length(e.x+legendHand)
	center := vg.Point{X: (left + right) / 2, Y: y + legendSize*0.5}
	box := corners(left, right, center.Y-half, center.Y+half)
	switch {
	case e.look.shadesRange:
		drawRange(c, e.look, left, right, center)
		e.look.radius = 0
	case e.kind == Bars:
		drawBar(c, e.look, box)
	case e.look.band:
		drawBand(c, e.look, box[:2], []vg.Point{box[3], box[2]})
	case e.look.errorBar:
		errorBar(c, e.look.color, center.X, center.Y-half-0.7, center.Y+half+0.7)
	}
	if e.look.width > 0 {
		c.StrokeLine2(e.look.lineStyle(), left, center.Y, right, center.Y)
	}
	if sample := e.look; sample.radius > 0 {
		sample.radius = min(sample.radius, 3.2)
		if sample.alpha < 1 { // one translucent dot alone would hardly be seen
			sample.alpha, sample.radius = 0.6, 1.8
		}
		drawMarkers(c, sample, []vg.Point{center})
	}
	c.FillText(legendStyle, vg.Point{X: right + legendPad, Y: y}, e.look.label)
}
