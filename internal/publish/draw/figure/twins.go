package figure

import (
	"math"
	"slices"
)

// twinOf returns the index of the published points that have the style of a measured line, or -1.
func (f Figure) twinOf(line Series) int {
	if line.Role != Measured || line.Kind != Line || line.Key == "" {
		return -1
	}
	return slices.IndexFunc(f.Series, func(s Series) bool { return s.Role == Published && s.Kind == Points && s.Key == line.Key })
}

// yieldToPublished removes the markers from lines that have published twins, if most of them would
// touch a published marker. The reader then compares each published point with a plain line.
func (f Figure) yieldToPublished(looks []look) {
	const touchX, touchY = 7 / pageWidth, 7 / plotHeight
	xr, yr := f.spans()
	touching, total := 0, 0
	twins := map[int]int{}
	for i, line := range f.Series {
		twin := f.twinOf(line)
		if twin < 0 || looks[i].errorBar || len(line.X) < 2 || len(line.X) > denseLine {
			continue
		}
		twins[i], total = twin, total+len(line.X)
		for k, x := range line.X {
			for j, theirX := range f.Series[twin].X {
				dx := f.X.fraction(xr, x) - f.X.fraction(xr, theirX)
				dy := f.Y.fraction(yr, line.Y[k]) - f.Y.fraction(yr, f.Series[twin].Y[j])
				if math.Abs(dx) < touchX && math.Abs(dy) < touchY {
					touching++
					break
				}
			}
		}
	}
	if len(twins) < 2 || 3*touching < 2*total {
		return
	}
	for i, twin := range twins {
		looks[i].radius, looks[i].plain, looks[twin].radius = 0, true, 2.4
	}
}

// areTwinsApart reports whether each line and its published points lie entirely above or below every other such pair.
// Pairs that are measured at different values of x can't be compared, and don't count as apart.
func (f Figure) areTwinsApart() bool {
	var pairs [][2]Series
	for _, line := range f.Series {
		if twin := f.twinOf(line); twin >= 0 {
			pairs = append(pairs, [2]Series{line, f.Series[twin]})
		}
	}
	for i, pair := range pairs {
		for _, other := range pairs[:i] {
			if !liesAbove(pair, other) && !liesAbove(other, pair) {
				return false
			}
		}
	}
	return true
}

func liesAbove(upper, lower [2]Series) bool {
	for _, high := range upper {
		for _, low := range lower {
			if !slices.Equal(high.X, low.X) || !slices.EqualFunc(high.Y, low.Y, func(a, b float64) bool { return a > b }) {
				return false
			}
		}
	}
	return true
}
