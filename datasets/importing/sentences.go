package importing

import (
	"slices"
	"strings"
	"unicode"
)

// A log's lines are sentences, whose fixed words become columns of a table without a header:
//
//	10:00:01 INFO RTT from web1 to db1 12.5ms

var (
	towardWords   = wordSet("to -> => --> →")
	sentenceWords = wordSet("from between and for of is was took time round trip round-trip measured reply response result info debug warn notice")
)

func isSentenceWord(word string) bool {
	return towardWords[word] || sentenceWords[word] || senseOf(word)&(latency|statistic) != 0
}

// fixedWord returns the word that a column without a header has in every row, in lowercase, or "" if the rows differ.
func (t *table) fixedWord(c int) string {
	if len(t.header(c).words) > 0 {
		return ""
	}
	if cells := t.distinct(c, 2); len(cells) == 1 && !containsFold(t.o.Nodes, cells[0]) {
		return strings.ToLower(strings.Trim(cells[0], "[]:"))
	}
	return ""
}

// readSentence removes a sentence's fixed words from the columns that may name nodes.
// If the sentence says "from A to B" or "between A and B", it returns the columns of A and B instead.
func (t *table) readSentence(columns []int) (sources, destinations, others []int) {
	for _, c := range columns {
		if !isSentenceWord(t.fixedWord(c)) {
			others = append(others, c)
		}
	}
	after := func(word string) int {
		return slices.IndexFunc(others, func(c int) bool { return c > 0 && t.fixedWord(c-1) == word })
	}
	from := after("from")
	to := slices.IndexFunc(others, func(c int) bool { return c > 0 && towardWords[t.fixedWord(c-1)] })
	if first, second := after("between"), after("and"); first >= 0 && second > first {
		from, to = first, second
	}
	switch {
	case from >= 0 && to >= 0 && !t.o.namesAnEnd():
		return []int{others[from]}, []int{others[to]}, nil
	case others == nil, len(columns) == 2 && to < 0 && t.o.From == "" && t.fixedWord(columns[0]) != "rtt":
		// Two words alone may well be a pair of nodes, such as "time" and "db1".
		return nil, nil, columns
	}
	return nil, nil, others
}

// askIfSourceIsWord asks if the guessed source is a common word of log messages, or a fixed word that another follows.
// Nothing shows which of the two is the host: compare "Checked paris db1" with "paris checked db1".
// Before "to" or an arrow, it asks only if the source is capitalized and the destination isn't, as in "Probe to db1".
func (t *table) askIfSourceIsWord(source, destination int) {
	if t.o.From != "" {
		return
	}
	word, next := t.fixedWord(source), t.fixedWord(source+1)
	isPlainWord := word != "" && !strings.ContainsFunc(word, func(r rune) bool { return !unicode.IsLetter(r) })
	isDoubtful := strings.ContainsFunc(next, unicode.IsLetter)
	if towardWords[next] {
		isDoubtful = t.isCapitalized(source) && !t.isCapitalized(destination)
	}
	if isSentenceWord(word) || source+1 < destination && isPlainWord && isDoubtful {
		t.ask("can't tell whether %s in %s is the source host; use --from %s --to %s if it is, or --from HOST --to %[4]s if it is only a word of the message",
			short(t.distinct(source, 1)[0]), t.name(source), t.flagName(source), t.flagName(destination))
	}
}

// isCapitalized reports whether a column's first value starts with a capital letter.
func (t *table) isCapitalized(c int) bool {
	cells := t.distinct(c, 1)
	return len(cells) > 0 && strings.IndexFunc(cells[0], unicode.IsUpper) == 0
}
