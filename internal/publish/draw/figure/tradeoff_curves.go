package figure

import "slices"

// sceneCurve is a line through the points that share a [TradeOffPoint.Curve], in their order.
type sceneCurve struct {
	look   look // Its label is the curve's name.
	spots  []spot
	points []int // indexes into the scene's points
}

// joinCurves joins the points that aren't in the background.
func (s *tradeOffScene) joinCurves() {
	for i, p := range s.points {
		if p.InBackground || p.Curve == "" {
			continue
		}
		at := slices.IndexFunc(s.curves, func(c sceneCurve) bool { return c.look.label == p.Curve })
		if at < 0 {
			at, s.curves = len(s.curves), append(s.curves, sceneCurve{look: p.look})
		}
		s.curves[at].spots, s.curves[at].points = append(s.curves[at].spots, p.at), append(s.curves[at].points, i)
	}
}

// legendEntries names the curves. A single one needs no name, unless there are background points to tell it from, or
// its points' labels name it because other curves have no values.
func (s *tradeOffScene) legendEntries() (entries []legendEntry) {
	if first := s.points[0]; len(s.curves) == 1 && !first.InBackground && first.Label == first.Step.FullText {
		return nil
	}
	for _, c := range s.curves {
		entries = append(entries, legendEntry{c.look, Line, pageMargin})
	}
	return entries
}

// placeCurveLabels labels the points of the curves where there is room, the ends first. The legend already tells the
// curves apart, so the plot keeps its size, and a point without a clear place for its label gets none.
func (s *tradeOffScene) placeCurveLabels() {
	const highestCost = 20 // allows a short leader, but no label on a line
	s.width, s.height = pageWidth-axesWidth, plotHeight-axesHeight
	var o obstacles
	for _, p := range s.points {
		o.markers, o.lines = append(o.markers, s.boxAround(p.at, markerClearance)), append(o.lines, p.bars...)
	}
	var ends, others []int
	o.lines = append(o.lines, segmentsOf(s.frontier)...)
	for _, c := range s.curves {
		o.lines = append(o.lines, segmentsOf(c.spots)...)
		last := len(c.points) - 1
		ends = slices.Compact(append(ends, c.points[0], c.points[last]))
		others = append(others, c.points[min(1, last):last]...)
	}
	isNamed := false // whether a label says which axis the values belong to
	for _, i := range slices.Concat(ends, others) {
		p := &s.points[i]
		text := p.Step.Text
		if !isNamed {
			text = p.Step.FullText
		}
		width := pointLabelStyle.Width(text).Points()
		if place, cost := s.findLabelPlace(p.at, width, o); cost <= highestCost || !isNamed && cost < leaderCost {
			p.text, p.label, isNamed = text, place, true
			o.labels, o.leaders = append(o.labels, s.boxOfLabel(place, width)), append(o.leaders, [2]spot{p.at, place.anchor})
		}
	}
}

func segmentsOf(line []spot) (segments [][2]spot) {
	for i := 1; i < len(line); i++ {
		segments = append(segments, [2]spot(line[i-1:]))
	}
	return segments
}
