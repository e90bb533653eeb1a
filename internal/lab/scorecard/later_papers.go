package scorecard

import (
	"fmt"
	"math"
	"slices"
	"strings"
)

// laterPapers lists, for a main paper whose data we lack, the papers that ran its protocol on data that we have.
// Their values count in no total, but the scorecard mentions them with the main paper.
var laterPapers = map[string][]string{"vivaldi2004": {"zhu2017", "fu2019"}}

// describeLaterPapers says how closely we match the values of a paper's [laterPapers], or returns "" if none has run.
func (c Card) describeLaterPapers(paper string) string {
	var authors, whole, partial []string
	for _, l := range c.Where(func(l Line) bool { return slices.Contains(laterPapers[paper], l.Paper) && l.Bands.Compared > 0 }) {
		author, _, _ := strings.Cut(l.Title(), " ")
		if !slices.Contains(authors, author+" et al.") {
			authors = append(authors, author+" et al.")
		}
		source := fmt.Sprintf("%s's %s (%s)", author, l.Item, l.Topic)
		if ratios := l.AllRatios(); l.Bands.Within25 == l.Bands.Compared {
			farthest := max(1-ratios[0], ratios[len(ratios)-1]-1)
			whole = append(whole, fmt.Sprintf("all %d values of %s within %.0f%%", l.Bands.Compared, source, math.Ceil(100*farthest)))
		} else {
			partial = append(partial, l.Bands.Matched()+" in "+source)
		}
	}
	if whole == nil && partial == nil {
		return ""
	}
	text := listed(authors) + " later published " + Title(paper) + "'s results on data that we have."
	if whole != nil {
		text += " We match " + listed(whole) + "."
	}
	if partial != nil {
		text += " Within 25%, we match only " + listed(partial) + "."
	}
	return text
}

// CompareLaterPapers is [Card.describeLaterPapers] for the card that the paper's lines came from.
func (p Paper) CompareLaterPapers() string {
	if len(p.Lines) == 0 {
		return ""
	}
	return p.Lines[0].later
}

// nameUntested says that the paper's own numbers are untested, and names its headline value if the paper's lines have one.
func (p Paper) nameUntested() string {
	for _, l := range p.Lines {
		if l.Effect == NotRun && len(l.Quantities) > 0 && l.Quantities[0].Published != "" {
			return fmt.Sprintf("its own numbers are untested, including %q (%s)", l.Quantities[0].Name, TightenPercent(l.Quantities[0].PublishedText()))
		}
	}
	return "its own numbers are untested"
}
