package scorecard

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/judge"
	"github.com/swimlab/swimlab/internal/text/number"
	"github.com/swimlab/swimlab/internal/text/provenance"
)

// Library describes the values that the paper's authors' own code gives for a line. They are shown beside the
// paper's and ours, and never affect the outcome.
type Library struct {
	Name        string   `json:"name"`
	Experiments []string `json:"experiments,omitempty"`
	Note        string   `json:"note,omitempty"`
	CannotTest  string   `json:"cannot_test,omitempty"` // the reason
}

// noValue fills the place of a value that nobody published or measured.
const noValue = "–"

func joinLibraries(parts []part) (joint Library) {
	for _, p := range parts {
		spec := p.Library
		joint.Name = cmp.Or(joint.Name, provenance.OneLine(spec.Name))
		joint.Note = cmp.Or(joint.Note, provenance.OneLine(spec.Note))
		joint.CannotTest = cmp.Or(joint.CannotTest, provenance.OneLine(spec.CannotTest))
		if spec.Experiment != "" && !slices.Contains(joint.Experiments, spec.Experiment) {
			joint.Experiments = append(joint.Experiments, spec.Experiment)
		}
	}
	return joint
}

// counterparts holds the library's claims by the full ID of the claim that each repeats.
type counterparts map[string]judge.Claim

func findCounterparts(d *define.Definition, spec define.LibrarySpec, judged map[string]judge.Claim) counterparts {
	found := counterparts{}
	for _, pair := range spec.Claims {
		found[d.ID+"."+pair.Ours] = judged[spec.Experiment+"."+pair.Theirs]
	}
	return found
}

// format returns the library's value for one of a claim's numbers, and its confidence interval if it has one.
// The value is empty if the library doesn't repeat the claim.
func (c counterparts) format(claim string, at int, scale float64, digits *int) (value, interval string) {
	theirs, repeated := c[claim]
	measured, low, high := numbersIn(theirs.Measured), numbersIn(theirs.Low), numbersIn(theirs.High)
	switch {
	case !repeated:
		return "", ""
	case at >= len(measured):
		return NotRun, ""
	case at < min(len(low), len(high)):
		interval = fmt.Sprintf("%s: %s to %s", theirs.Bounds, shown(low[at]*scale, digits), shown(high[at]*scale, digits))
	}
	return shown(measured[at]*scale, digits), interval
}

// isUnsettled reports whether one of the library's values is too uncertain to show without a warning. That is the case if
// its claim is inconclusive and its confidence interval spans more than a factor of ten.
func (c counterparts) isUnsettled(claim string, at int) bool {
	low, high := numbersIn(c[claim].Low), numbersIn(c[claim].High)
	if c[claim].Verdict != judge.Undecided || at >= min(len(low), len(high)) {
		return false
	}
	return high[at]-low[at] >= 0.9*max(high[at], -low[at])
}

// formatForGrid is the value of [counterparts.format], marked if it is unsettled.
func (c counterparts) formatForGrid(claim string, at int, scale float64, digits *int) string {
	value, _ := c.format(claim, at, scale, digits)
	if c.isUnsettled(claim, at) {
		value += markUnsettled
	}
	return value
}

// LibraryText is the library's value for a table's cell. It is empty if there is none.
func (q Quantity) LibraryText() string {
	if q.Library == NotRun {
		return NotRun
	}
	return TightenPercent(q.cell(q.Library, ""))
}

// QualifiedLibraryText is [Quantity.LibraryText], with a warning if the value settles nothing.
func (q Quantity) QualifiedLibraryText() string {
	if q.libraryIsUnsettled {
		return q.LibraryText() + " (inconclusive)"
	}
	return q.LibraryText()
}

// LibraryCell is the library's headline value for a table with a column for it.
func (l Line) LibraryCell() string {
	if l.Summary.Library == "" && l.Library.CannotTest != "" {
		return "can't test"
	}
	if headline, _ := l.headline(); headline.libraryIsUnsettled {
		return "inconclusive"
	}
	return cmp.Or(l.Summary.Library, noValue)
}

// LibraryName is the heading of a column for [Line.LibraryCell]. It is empty if no line needs that column.
func (c Card) LibraryName() (name string) {
	for _, l := range c.Where(func(l Line) bool { return l.Library.Name != "" }) {
		if name != "" && name != l.Library.Name {
			return "Library"
		}
		name = l.Library.Name
	}
	return name
}

// LibraryLegend explains the library's values in a list of results. It is empty if there are none.
func (c Card) LibraryLegend() string {
	var names, experiments []string
	for _, l := range c.Where(func(l Line) bool { return l.Library.Experiments != nil }) {
		names, experiments = append(names, l.Library.Name), append(experiments, l.Library.Experiments...)
	}
	if names == nil {
		return ""
	}
	distinct := func(all []string) []string { return slices.Compact(slices.Sorted(slices.Values(all))) }
	return fmt.Sprintf("The values for %s come from the authors' own code (%s), and don't affect the outcomes.",
		listed(distinct(names)), strings.Join(distinct(experiments), ", "))
}

// DescribeLibrary says how the line's library values were measured, and how precise the headline value is.
func (l Line) DescribeLibrary() string {
	return joined(Card{l}.LibraryLegend(), l.Library.Note, l.describeLibraryPrecision("Its"), l.UnsettledLegend())
}

// describeLibraryPrecision gives the confidence interval of the library's headline value, in a sentence that starts with whose.
func (l Line) describeLibraryPrecision(whose string) string {
	q, _ := l.headline()
	if q.libraryInterval == "" {
		return ""
	}
	return TightenPercent(fmt.Sprintf("%s %s is %s (%s).", whose, q.role(), q.LibraryText(), q.libraryInterval))
}

// UnsettledLegend explains the mark on a library's value in the grids. It is empty if no value has it.
func (l Line) UnsettledLegend() string {
	if !slices.ContainsFunc(l.cells, func(c cell) bool { return strings.HasSuffix(c.Library, markUnsettled) }) {
		return ""
	}
	return "A value marked " + markUnsettled + " is inconclusive, because its confidence interval spans more than a factor of ten."
}

// explainLibraryGap says why the library has no headline value. It is empty if it has one, or if the line has no library.
func (l Line) explainLibraryGap() string {
	if l.Library.CannotTest != "" {
		return fmt.Sprintf("We can't test this result on %s, because %s.", l.Library.Name, strings.TrimSuffix(l.Library.CannotTest, "."))
	}
	others := len(slices.DeleteFunc(slices.Clone(l.cells), func(c cell) bool { return c.Library == "" || c.Library == NotRun }))
	headline, _ := l.headline()
	if headline.Library != "" || others == 0 {
		return ""
	}
	return fmt.Sprintf("On %s, we measured %s, but not the %s.", l.Library.Name, number.Counted(others, "other value"), headline.role())
}
