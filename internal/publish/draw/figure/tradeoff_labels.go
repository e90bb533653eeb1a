package figure

import (
	"cmp"
	"math"
	"slices"

	xfont "golang.org/x/image/font"
)

const (
	pointLabelSize = legendSize
	// The room that a page needs around its plot area, for margins, ticks and the axes' titles.
	axesWidth, axesHeight = 60.0, 34.0
	markerClearance       = 3.5 // from a marker's center to any label
	barClearance          = 6.0 // from an error bar to the labels of other points
)

var pointLabelStyle = TextStyle(pointLabelSize, xfont.WeightNormal, ink)

// labelPlace says where a point's label goes. The label grows away from its anchor, so labels that
// don't overlap stay apart when the plot area gets larger or the font gets smaller.
type labelPlace struct {
	anchor    spot
	align     spot // where the anchor is in the label's box: 0, 0.5 or 1 in each direction
	hasLeader bool // a line joins the anchor to the point
}

// labelBox is a rectangle, from its bottom left to its top right corner.
type labelBox [2]spot

func (b labelBox) overlaps(other labelBox) bool {
	return b[0][0] < other[1][0] && other[0][0] < b[1][0] && b[0][1] < other[1][1] && other[0][1] < b[1][1]
}

func (b labelBox) isCrossedBy(line [2]spot) bool {
	enter, leave := 0.0, 1.0
	for d := range 2 {
		if step := line[1][d] - line[0][d]; step != 0 {
			t0, t1 := (b[0][d]-line[0][d])/step, (b[1][d]-line[0][d])/step
			enter, leave = max(enter, min(t0, t1)), min(leave, max(t0, t1))
		} else if line[0][d] < b[0][d] || line[0][d] > b[1][d] {
			return false
		}
	}
	return enter < leave
}

// shift moves a spot by a distance in points.
func (s *tradeOffScene) shift(at spot, dx, dy float64) spot {
	return spot{at[0] + dx/s.width, at[1] + dy/s.height}
}

func (s *tradeOffScene) boxAround(at spot, radius float64) labelBox {
	return s.grow(labelBox{at, at}, radius)
}

// grow adds a margin, in points, to each side of a box.
func (s *tradeOffScene) grow(b labelBox, margin float64) labelBox {
	return labelBox{s.shift(b[0], -margin, -margin), s.shift(b[1], margin, margin)}
}

func (s *tradeOffScene) boxOfLabel(place labelPlace, textWidth float64) labelBox {
	width, height := textWidth+3, pointLabelSize*lineSpacing
	corner := s.shift(place.anchor, -place.align[0]*width, -place.align[1]*height)
	return labelBox{corner, s.shift(corner, width, height)}
}

// placeLabels finds a place for every label that covers no marker and no other label. It enlarges the
// plot area until that is possible, and somewhat further if a leader line would run through a label.
func (s *tradeOffScene) placeLabels() {
	s.width, s.height = pageWidth-axesWidth, plotHeight
	for {
		if fits, isClean := s.tryLabels(); fits && (isClean || s.width > 1.5*pageWidth) {
			return
		}
		s.width, s.height = math.Round(s.width*1.25), math.Round(s.height*1.25)
	}
}

// labelDirections lead from a point to its label, the preferred ones first.
var labelDirections = [][2]float64{
	{1, 0}, {-1, 0}, {0.75, 0.75}, {0.75, -0.75}, {-0.75, 0.75}, {-0.75, -0.75}, {0, 1}, {0, -1},
	{0.9, 0.4}, {0.9, -0.4}, {-0.9, 0.4}, {-0.9, -0.4}, {0.4, 0.9}, {0.4, -0.9}, {-0.4, 0.9}, {-0.4, -0.9},
}

// obstacles are what the next label has to avoid.
type obstacles struct {
	markers, labels []labelBox
	lines, leaders  [][2]spot
	otherBars       []labelBox // the error bars of the other points
}

// The costs of a label's flaws, in points of extra distance from its marker.
const (
	lineCost   = 40
	barCost    = 100
	leaderCost = 1000
)

// tryLabels places the labels greedily, starting with the most crowded points.
func (s *tradeOffScene) tryLabels() (fits, isClean bool) {
	var o obstacles
	var labeled []*scenePoint
	for i, p := range s.points {
		o.markers, o.lines = append(o.markers, s.boxAround(p.at, markerClearance)), append(o.lines, p.bars...)
		if !p.InBackground {
			labeled = append(labeled, &s.points[i])
		}
	}
	o.lines = append(o.lines, segmentsOf(s.frontier)...)
	crowding := func(p *scenePoint) int { return countFunc(o.markers, s.boxAround(p.at, 20).overlaps) }
	slices.SortStableFunc(labeled, func(a, b *scenePoint) int { return crowding(b) - crowding(a) })
	isClean = true
	for _, p := range labeled {
		width := pointLabelStyle.Width(p.Label).Points()
		o.otherBars = s.barsOfOthers(p)
		place, cost := s.findLabelPlace(p.at, width, o)
		if math.IsInf(cost, 1) {
			return false, false
		}
		p.label, isClean = place, isClean && cost < leaderCost
		o.labels, o.leaders = append(o.labels, s.boxOfLabel(place, width)), append(o.leaders, [2]spot{p.at, place.anchor})
	}
	return true, isClean
}

// barsOfOthers returns a thin box around each error bar that doesn't belong to p.
func (s *tradeOffScene) barsOfOthers(p *scenePoint) (boxes []labelBox) {
	for i := range s.points {
		if other := &s.points[i]; other != p {
			for _, bar := range other.bars {
				boxes = append(boxes, s.grow(bar, 0.4))
			}
		}
	}
	return boxes
}

// findLabelPlace returns the cheapest free place for the label of a point. Its cost is infinite if there is none.
func (s *tradeOffScene) findLabelPlace(at spot, textWidth float64, o obstacles) (best labelPlace, lowest float64) {
	const nearest, step = 5.0, 7.0
	lowest = math.Inf(1)
	for distance := nearest; distance < min(lowest, s.width/2); distance += step {
		for _, d := range labelDirections {
			align := spot{float64(1-cmp.Compare(d[0], 0)) / 2, float64(1-cmp.Compare(d[1], 0)) / 2}
			place := labelPlace{s.shift(at, d[0]*distance, d[1]*distance), align, distance > nearest}
			if place.hasLeader && (d[0] == 0 || d[1] == 0) {
				continue // the leader could be taken for an error bar
			}
			box := s.boxOfLabel(place, textWidth)
			if min(box[0][0], box[0][1]) < 0 || max(box[1][0], box[1][1]) > 1 ||
				slices.ContainsFunc(o.markers, box.overlaps) || slices.ContainsFunc(o.labels, box.overlaps) {
				continue
			}
			if !place.hasLeader && countFunc(o.markers, s.grow(box, 3).overlaps) > 1 {
				continue // the label could be taken for another point's
			}
			isOnLeader := func(b labelBox) bool { return b.isCrossedBy([2]spot{at, place.anchor}) }
			crossings := countFunc(o.lines, box.isCrossedBy) + countFunc(o.otherBars, isOnLeader) + countFunc(o.markers, isOnLeader) - 1
			nearBars := countFunc(o.otherBars, s.grow(box, barClearance).overlaps)
			struckLabels := countFunc(o.leaders, box.isCrossedBy) + countFunc(o.labels, isOnLeader)
			cost := distance + float64(lineCost*crossings+barCost*nearBars+leaderCost*struckLabels)
			if cost < lowest {
				best, lowest = place, cost
			}
		}
	}
	return best, lowest
}

func countFunc[T any](items []T, matches func(T) bool) (n int) {
	for _, item := range items {
		if matches(item) {
			n++
		}
	}
	return n
}
