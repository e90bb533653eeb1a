package report

import (
	"path"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/lab/scorecard"
)

// Missing stands in the place of figures and tables that are absent or incomplete for the same reason.
type Missing struct {
	Names  []string
	Reason string
}

// groupByReason merges the entries that have the same reason.
func groupByReason(all []Missing) (groups []Missing) {
	for _, m := range all {
		if at := slices.IndexFunc(groups, func(g Missing) bool { return g.Reason == m.Reason }); at >= 0 {
			groups[at].Names = slices.Concat(groups[at].Names, m.Names)
		} else {
			groups = append(groups, m)
		}
	}
	return groups
}

// placeMissing gives each answer the notices about its plot and tables, and returns the notices that remain.
func (p Page) placeMissing(answers []answer) []Missing {
	others := slices.Clone(p.Missing)
	for i := range answers {
		a := &answers[i]
		isOwn := func(m Missing) bool {
			return a.Figure == nil && FindPlot(m.Names, p.Plots[a.Item].Prefix) != "" || isTableOf(a.Line, m.Names[0])
		}
		a.Missing = groupByReason(slices.DeleteFunc(slices.Clone(p.Missing), func(m Missing) bool { return !isOwn(m) }))
		others = slices.DeleteFunc(others, isOwn)
		if name := p.committedPlotName(a.Line); name != "" {
			a.CommittedPlot = path.Base(p.ID) + "/" + name
		}
	}
	return groupByReason(others)
}

// committedPlotName is the file name of the committed plot that stands in for a result's own, or "" if none does.
func (p Page) committedPlotName(line scorecard.Line) string {
	plot := p.Plots[line.Item]
	if plot.Committed == nil || FindPlot(p.figureNames(), plot.Prefix) != "" {
		return ""
	}
	return "committed-" + plot.Prefix + ".svg"
}

// Text is the notice, with its commands in backticks.
func (m Missing) Text() string {
	return asSentence("Data is missing for " + strings.Join(m.Names, ", ") + ": " + m.Reason)
}
