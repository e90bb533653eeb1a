package scorecard

import (
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/text/number"
)

// Bands counts published values by how closely we match them. Each band includes the narrower ones.
type Bands struct {
	Within10     int `json:"within_10_percent"`
	Within25     int `json:"within_25_percent"`
	WithinFactor int `json:"within_factor_2"`
	// Compared counts the values for which ours ÷ published is known, and as misses those that our trials leave undefined.
	Compared int `json:"compared"`
	// Zeros counts the values published as 0, which have no ratio. OursAtZeros is our largest value for any of them.
	Zeros       int     `json:"zeros"`
	OursAtZeros float64 `json:"ours_at_zeros,omitempty"`
}

// within reports whether ratio is in 1 ± share. It allows for rounding, so that 11 ÷ 10 is within 10%.
func within(ratio, share float64) bool { return math.Abs(ratio-1) <= share+1e-9 }

func bandsOf(values []Value) (b Bands) {
	count := func(n *int, is bool) {
		if is {
			*n++
		}
	}
	for _, v := range values {
		switch {
		case len(v.Ratio) > 0:
			ratio := v.Ratio[0]
			b.Compared++
			count(&b.Within10, within(ratio, 0.10))
			count(&b.Within25, within(ratio, 0.25))
			count(&b.WithinFactor, ratio > 0 && factor(ratio) <= 2)
		case v.Published > 0 && v.undefined:
			b.Compared++
		case v.Published == 0 && v.isMeasured():
			b.Zeros++
			b.OursAtZeros = max(b.OursAtZeros, v.Measured)
		}
	}
	return b
}

// Bands totals the bands of all lines, except those that plot a setting or compare with a source other than the
// paper.
func (c Card) Bands() Bands {
	return c.Where(func(l Line) bool { return l.Against == "" && !l.Setting }).allBands()
}

func (c Card) allBands() Bands {
	var values []Value
	for _, l := range c {
		values = append(values, l.Values...)
	}
	return bandsOf(values)
}

// Matched counts the values within 25% of the published ones: "30 of 33".
func (b Bands) Matched() string { return fmt.Sprint(b.Within25, " of ", b.Compared) }

// Total is how many numbers have been compared, zeros included.
func (b Bands) Total() int { return b.Compared + b.Zeros }

// Beyond is how many of ours are off by more than a factor of two.
func (b Bands) Beyond() int { return b.Compared - b.WithinFactor }

// sentence describes the counts, as in "Of 33 published numbers, we match 20 within 10 % and 33 within 25 %."
// numbers is the phrase after "Of".
func (b Bands) sentence(numbers string) string {
	if b.Total() == 0 {
		return ""
	}
	counts := []int{0, b.Within10, b.Within25, b.WithinFactor, math.MaxInt}
	var matched []string
	for i, band := range []string{"10 %", "25 %", "a factor of two"} {
		switch narrower, n, wider := counts[i], counts[i+1], counts[i+2]; {
		case n == 0 && wider > 0:
			matched = append(matched, "none within "+band)
		case n > narrower:
			matched = append(matched, fmt.Sprint(n, " within ", band))
		}
	}
	text := fmt.Sprintf("Of %s, we match %s.", numbers, listed(matched))
	if b.Beyond() > 0 && b.WithinFactor > 0 {
		than := " than a factor of two"
		if b.WithinFactor > b.Within25 { // the previous sentence ends with those words
			than = ""
		}
		text += fmt.Sprintf(" We miss %d by more%s.", b.Beyond(), than)
	}
	if b.Zeros > 0 {
		text += fmt.Sprintf(" The other %s published as 0; there we measure up to %s.", withVerb(b.Zeros), shown(b.OursAtZeros, nil))
	}
	return text
}

// Closeness describes how many of the section's values we match in each band, or returns "" if it has none.
func (p Paper) Closeness() string {
	if p.Against != "" {
		b := p.Lines.allBands()
		return b.sentence(number.Counted(b.Total(), "number") + " from " + p.Against)
	}
	b := p.Lines.Bands()
	return b.sentence(number.Counted(b.Total(), "published number"))
}

// Closeness describes how many published values we match in each band, across all papers.
func (c Card) Closeness() string {
	var compared []string
	for _, p := range c.Papers() {
		if p.Lines.Bands().Total() > 0 {
			compared = append(compared, p.Title)
		}
	}
	b := c.Bands()
	sentences := []string{b.sentence(number.Counted(b.Total(), "published number") + " of " + listed(compared))}
	if n := c.Where(Line.Calibrated).Bands().Within25; n > 0 {
		sentences = append(sentences, fmt.Sprintf("A calibrated model gives %d of the matches within 25 %%.", n))
	}
	return joined(joined(sentences...), c.nameUncompared())
}

// nameUncompared names the papers of which no number has been compared; it is empty if there is none.
func (c Card) nameUncompared() string {
	var without, sentences []string
	for _, p := range c.Papers() {
		switch later := p.CompareLaterPapers(); {
		case p.Lines.Bands().Total() > 0:
		case later == "":
			without = append(without, p.Title)
		default:
			sentences = append(sentences, "These counts leave out the "+p.Title+" paper, because "+p.nameUntested()+".", later)
		}
	}
	if without != nil {
		sentences = append(sentences, "No published number of "+strings.Join(without, " or ")+" has been compared.")
	}
	return joined(sentences...)
}

// AllRatios returns ours ÷ published for each of the line's values, in ascending order.
func (l Line) AllRatios() (ratios []float64) {
	for _, v := range l.Values {
		if len(v.Ratio) > 0 {
			ratios = append(ratios, v.Ratio[0])
		}
	}
	slices.Sort(ratios)
	return ratios
}
