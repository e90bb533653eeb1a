package figure

import (
	"image/color"
	"slices"
)

// separateBars gives measured bars an unused color if earlier bars have theirs, because bars have no marker or dash.
func (f Figure) separateBars(looks []look) {
	var earlier []color.NRGBA
	isFree := func(c color.NRGBA) bool {
		return !slices.ContainsFunc(looks, func(l look) bool { return l.color == c })
	}
	for i, s := range f.Series {
		if s.Role != Measured || s.Kind != Bars {
			continue
		}
		if free := slices.IndexFunc(palette, isFree); free >= 0 && slices.Contains(earlier, looks[i].color) {
			looks[i].color = palette[free]
		}
		earlier = append(earlier, looks[i].color)
	}
}

// matchTrials gives each cloud of trials the color of its summary, which may have had to give up the color of their key.
// The summary is the next series with that key, or else an earlier one.
func (f Figure) matchTrials(looks []look) {
	for i, cloud := range f.Series {
		if cloud.Key == "" || !f.isTrials(cloud) {
			continue
		}
		for step := 1; step < len(f.Series); step++ {
			at := (i + step) % len(f.Series)
			if s := f.Series[at]; s.Role == Measured && s.Key == cloud.Key && !f.isTrials(s) {
				looks[i].color = looks[at].color
				break
			}
		}
	}
}
