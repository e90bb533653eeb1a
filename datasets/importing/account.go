package importing

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/tidwall/gjson"

	"github.com/swimlab/swimlab/datasets"
)

// This file counts which of the input's numbers were used, so that the user can notice a wrong guess. The other stages mark
// each number that they use. A final pass, the census, then lists the unmarked numbers under their key or column.

// Labels for unused numbers that don't belong to a key or column.
const (
	onDiagonal     = "the diagonal"
	asGaps         = "marks of gaps"
	inRemarks      = "remarks"
	inHeader       = "the header"
	inUnknownLines = "lines not understood"
)

// account holds the counts of used and unused numbers in all files so far, and the marks for the current JSON file.
type account struct {
	numbers  datasets.Numbers
	unusedAt map[string]int // each label's index in numbers.LeftOut

	// documents are the top-level values of a JSON file. markedValues holds the byte offsets of the values already counted.
	documents    items
	markedValues bitset
	timeValues   bitset // the offsets of the values that were read as times
}

// bitset is a set of offsets.
type bitset []uint64

// has reports whether the set contains an offset.
func (b bitset) has(at int) bool { return at/64 < len(b) && b[at/64]>>(at%64)&1 != 0 }

// insert adds an offset to the set, and reports whether it's new.
func (b *bitset) insert(at int) bool {
	if b.has(at) {
		return false
	}
	for len(*b) <= at/64 {
		*b = append(*b, 0)
	}
	(*b)[at/64] |= 1 << (at % 64)
	return true
}

// hasWithin reports whether the set contains the offset of v, or of any value nested in v.
func (b bitset) hasWithin(v gjson.Result) bool {
	for at := range len(v.Raw) {
		if b.has(v.Index + at) {
			return true
		}
	}
	return false
}

// aroundNumbers are the characters that separate a number from the surrounding text.
const aroundNumbers = " \t\n;/|()[]{}\"±~≈>*"

// countNumericWords counts the numbers among the words of a text, including those in "ttl=64" and "8-12".
func countNumericWords(text string) (count int) {
	for word := range strings.FieldsFuncSeq(text, func(r rune) bool { return strings.ContainsRune(aroundNumbers, r) }) {
		parts := []string{strings.TrimRight(word[strings.IndexAny(word, "=<")+1:], ",:%")}
		if isName(parts[0]) {
			if least, most, _ := strings.Cut(parts[0], "-"); isNumber(least) && isNumber(most) {
				parts = []string{least, most}
			} else {
				parts = strings.Split(parts[0], ",")
			}
		}
		for _, part := range parts {
			if isNumber(strings.TrimPrefix(part, "-")) {
				count++
			}
		}
	}
	return count
}

// countNumbers counts the numbers in a cell or in free text, such as a comment. Digits in names, addresses, and dates don't count.
func countNumbers(text string) int {
	digits, points := 0, 0
	for _, c := range []byte(text) {
		if c >= '0' && c <= '9' {
			digits++
		} else if c == '.' {
			points++
		}
	}
	switch {
	case digits == 0, points > 1 && digits+points == len(text):
		return 0
	case digits+points == len(text):
		return 1
	case text[0] >= 'A' && !strings.ContainsAny(text, " =<,[{;|~≈±"):
		return 0
	case len(text) >= len(time.DateOnly) && text[4] == '-' && text[7] == '-': // the usual date, without a regular expression
		return 0
	case isNumber(text):
		return 1
	case isStamp(text):
		return 0
	}
	return countNumericWords(text)
}

// book adds count to the totals that tell the user how many of the input's numbers were imported. They count as used if under is
// empty, and otherwise as unused under that label, such as their column's name.
func (a *account) book(under string, count int) {
	if under == "" || count == 0 {
		a.numbers.Used += count
		return
	}
	at, known := a.unusedAt[under]
	if !known && len(a.unusedAt) >= maxColumns {
		under = "further keys"
		at, known = a.unusedAt[under]
	}
	if !known {
		at, under = len(a.unusedAt), strings.Clone(under)
		a.unusedAt[under] = at
		a.numbers.LeftOut = append(a.numbers.LeftOut, datasets.UnusedNumbers{Under: listed([]string{under})})
	}
	a.numbers.LeftOut[at].Count += count
}

// countText adds the numbers in text outside any table, such as a comment, to the import's totals. They count as unused under the
// given label, or as used if it's empty.
func (a *account) countText(under, text string) {
	count := countNumbers(text)
	a.numbers.Found += count
	a.book(under, count)
}

// useValue marks all numbers in a JSON scalar or array as used.
func (a *account) useValue(v gjson.Result) {
	for inner := range elements(v) {
		a.useValue(inner)
	}
	if v.Exists() && isScalar(v) && a.markedValues.insert(v.Index) {
		a.book("", countNumbers(cellOf(v)))
	}
}

// useCells counts the numbers in some cells of row i as imported, so that the summary doesn't list them as unused.
func (t *table) useCells(i int, columns ...int) {
	for _, c := range columns {
		t.markCell(i, c, "")
	}
}

// markCell counts the numbers in row i, column c for the import's summary: as used if under is empty, and otherwise as unused
// under that label. It ignores a cell that is already counted, or that isn't in the file, such as a computed mean.
func (t *table) markCell(i, c int, under string) {
	cell, at := t.cell(i, c), int(t.rows[i].first)+c
	switch {
	case cell == "" || !t.marked.insert(at):
	case t.documents != nil:
		if at < len(t.offsets) && t.offsets[at] > 0 && t.markedValues.insert(int(t.offsets[at])) {
			t.book(under, countNumbers(cell))
		}
	default:
		t.book(under, countNumbers(cell))
	}
}

// takeCensus runs after a file has been imported. It counts all of the file's numbers, and records those that weren't used, so
// that the summary can show what was left out.
func (j *job) takeCensus(tables []*table) {
	if j.documents != nil {
		for document := range j.documents {
			j.countValue(document, "values without a key", false)
		}
	} else {
		for _, t := range tables {
			t.countCells()
		}
	}
	j.documents, j.markedValues, j.timeValues = nil, nil, nil
}

// countValue counts the numbers in a JSON value, and records the unmarked ones as unused under their key. unused means that
// nothing in v was used. In that case, a large object is listed once, instead of key by key.
func (j *job) countValue(v gjson.Result, under string, unused bool) {
	if isScalar(v) {
		count := countNumbers(cellOf(v))
		if j.numbers.Found += count; !j.markedValues.has(v.Index) {
			j.book(under, count)
		}
		return
	}
	const few = 8
	small := unused && v.IsObject() && !strings.Contains(under, ".") && strings.Count(v.Raw, ":") <= few
	v.ForEach(func(key, inner gjson.Result) bool {
		switch {
		case small:
			j.countValue(inner, under+"."+key.Str, true)
		case j.o.Path != "" && !unused && v.IsArray() && isScalar(inner):
			j.countValue(inner, "other elements of lists", false)
		case unused || key.Str == "":
			j.countValue(inner, under, unused)
		default:
			j.countValue(inner, key.Str, !isScalar(inner) && !j.markedValues.hasWithin(inner))
		}
		return j.ctx.Err() == nil
	})
}

// countCells counts a table's numbers, including those in dropped rows, and records the unmarked ones as unused under their column.
func (t *table) countCells() {
	text, c := t.text.String(), 0
	for at := range len(t.ends) - 1 {
		if c++; t.rowStarts.has(at) {
			c = -t.margin
		}
		count := countNumbers(text[t.ends[at]:t.ends[at+1]])
		if t.numbers.Found += count; count > 0 && !t.marked.has(at) {
			t.book(t.name(max(c, 0)), count)
		}
	}
}

// markRow counts the numbers in row i as unused under a label, such as "the header", for the import's summary.
func (t *table) markRow(i int, under string) {
	for c := range t.width(i) {
		t.markCell(i, c, under)
	}
}

// takeBack moves the numbers of samples that were later dropped from the used count to the unused count for a label.
func (g *gatherer) takeBack(samples int, under string) {
	if g.bothWays {
		samples /= 2
	}
	if !g.estimated {
		samples = min(samples, g.numbers.Used)
		g.numbers.Used -= samples
		g.book(under, samples)
	}
}

// sortedNumbers returns the final counts, starting with the label that has the most unused numbers.
func (a *account) sortedNumbers() datasets.Numbers {
	slices.SortStableFunc(a.numbers.LeftOut, func(x, y datasets.UnusedNumbers) int { return cmp.Compare(y.Count, x.Count) })
	return a.numbers
}
