package scorecard

import (
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/text/number"
	"github.com/swimlab/swimlab/internal/text/provenance"
)

// The summary counts figures and tables, not numbers: a table of 48 timeouts would outweigh four figures.

func (c Card) withGrade(grade string) Card {
	return c.Where(func(l Line) bool { return l.Reproduced == grade })
}

// Named names the figures and tables with a grade: "SWIM's load (Figure 2) and suspicion timeout (Figure 3(c))".
func (c Card) Named(grade string) string {
	return c.withGrade(grade).listByPaper(func(l Line) string {
		if l.Topic == "" {
			return l.Item
		}
		return l.Topic + " (" + l.Item + ")"
	})
}

func (c Card) listByPaper(name func(Line) string) string {
	var papers []string
	for _, p := range c.Papers() {
		var names []string
		for _, l := range p.Lines {
			names = append(names, name(l))
		}
		papers = append(papers, p.Title+"'s "+listed(names))
	}
	return strings.Join(papers, ", and ")
}

func joinTopics(parts []part) string {
	var topics []string
	for _, p := range parts {
		if topic := provenance.OneLine(p.Topic); topic != "" && !slices.Contains(topics, topic) {
			topics = append(topics, topic)
		}
	}
	return listed(topics)
}

// splitByTopic returns one line per part, for a figure or table that covers several topics. It returns nil unless
// there are several parts, and each has a topic, numbers, and a quantity.
func (l Line) splitByTopic(parts []part) (split Card) {
	incomplete := func(p part) bool { return p.Topic == "" || len(p.numbers) == 0 || len(p.quantities) == 0 }
	if len(parts) < 2 || slices.ContainsFunc(parts, incomplete) {
		return nil
	}
	for _, p := range parts {
		one := l
		one.Topic, one.Quantities, one.Values = provenance.OneLine(p.Topic), p.quantities, nil
		for _, c := range p.numbers {
			one.Values = append(one.Values, valuesOf(c)...)
		}
		one.Bands, one.Numbers = bandsOf(one.Values), numbersOf(one.Values)
		split = append(split, one)
	}
	return split
}

// Parts returns one line per topic if the line's values are counted by topic, and otherwise just the line itself.
func (l Line) Parts() Card {
	if l.parts == nil {
		return Card{l}
	}
	return l.parts
}

// BandsBeside returns the counts to print in the table row of l.Quantities[quantity]. Each part's counts go next to
// its first quantity, and other rows get none.
func (l Line) BandsBeside(quantity int) Bands { return l.partBeside(quantity).Bands }

func (l Line) partBeside(quantity int) Line {
	first := 0
	for _, p := range l.Parts() {
		if first == quantity {
			return p
		}
		first += len(p.Quantities)
	}
	return Line{}
}

// Closeness describes how many of the line's values we match in each band, topic by topic. It returns "" if there
// are none.
func (l Line) Closeness() string {
	if l.parts == nil {
		return Card{l}.Sections()[0].Closeness()
	}
	var sentences []string
	for _, p := range l.parts {
		sentences = append(sentences, p.Bands.sentence(number.Counted(p.Bands.Total(), "number")+" on "+p.Topic))
	}
	return joined(sentences...)
}
