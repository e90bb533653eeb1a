package table

import (
	"slices"
	"strings"
	"unicode"

	pretty "github.com/jedib0t/go-pretty/v6/table"
	"github.com/jedib0t/go-pretty/v6/text"
)

// narrowest is what a column is narrowed to at most.
const narrowest = 6

// fit narrows the widest columns of the framed table until its lines are no longer than width,
// and says whether that was possible without breaking a word.
func (t Table) fit(width int) (widths []int, fits bool) {
	longest := func(split func(string) []string) []int {
		lengths := make([]int, len(t.Columns))
		for _, row := range t.texts(shown, verbatim) {
			for i, cell := range row {
				for _, part := range split(cell) {
					lengths[i] = max(lengths[i], text.LongestLineLen(part))
				}
			}
		}
		return lengths
	}
	widths = longest(func(cell string) []string { return []string{cell} })
	total := 1
	for _, w := range widths {
		total += w + 3 // the frame, and a space on each side
	}
	// Between words first, then between the parts of a path.
	for _, least := range [][]int{longest(words), longest(func(cell string) (all []string) {
		for _, word := range words(cell) {
			all = append(all, pathParts(word)...)
		}
		return all
	})} {
		for ; total > width; total-- {
			widest := -1
			for i, w := range widths {
				if w > max(least[i], narrowest) && (widest < 0 || w > widths[widest]) {
					widest = i
				}
			}
			if widest < 0 {
				break
			}
			widths[widest]--
		}
	}
	return widths, total <= width
}

// parts cuts a table with too many columns for a width into several. Each begins with the
// columns that tell the rows apart.
func (t Table) parts(width int) []Table {
	keys := t.keyColumns()
	part := func(from, to int) Table {
		p := Table{Columns: slices.Concat(t.Columns[:keys], t.Columns[from:to])}
		for _, row := range t.Rows {
			p.Rows = append(p.Rows, slices.Concat(row[:keys], row[from:to]))
		}
		return p
	}
	var parts []Table
	for from := keys; from < len(t.Columns); {
		to := len(t.Columns)
		for ; to > from+1; to-- {
			if _, fits := part(from, to).fit(width); fits && (to == len(t.Columns) || !t.Columns[to].Interval) {
				break
			}
		}
		parts, from = append(parts, part(from, to)), to
	}
	if parts == nil {
		return []Table{t}
	}
	return parts
}

// keyColumns is how many of the first columns it takes to tell the rows apart, up to half of all.
func (t Table) keyColumns() int {
	keys := 1
	for ; keys < len(t.Columns)/2; keys++ {
		seen := map[string]bool{}
		for _, row := range t.Rows {
			key := ""
			for _, cell := range row[:keys] {
				key += cell.shown + "\x00"
			}
			seen[key] = true
		}
		if len(seen) == len(t.Rows) {
			break
		}
	}
	return keys
}

// narrowed hands the table to go-pretty with the widths of its columns set.
func (t Table) narrowed(width int) pretty.Writer {
	w, configs := t.writer(shown, verbatim), t.configs()
	widths, _ := t.fit(width)
	for i := range configs {
		configs[i].WidthMax, configs[i].WidthMaxEnforcer = widths[i], WrapWords
	}
	w.SetColumnConfigs(configs)
	return w
}

// Stacked is a table for narrow terminals, whose cells may have several lines; a rule parts
// its rows.
func Stacked(heads []string, rows [][]any, width int) string {
	t := New("stacked", heads...)
	for _, row := range rows {
		t.Add(row...)
	}
	w := t.narrowed(width)
	w.Style().Options.SeparateRows = true
	return w.Render() + "\n"
}

// words splits a text at its spaces, except that a per cent sign stays with its number.
func words(s string) (all []string) {
	for _, word := range strings.Fields(s) {
		if last := len(all) - 1; last >= 0 && word[0] == '%' && strings.ContainsAny(all[last], "0123456789") {
			all[last] += " " + word
		} else {
			all = append(all, word)
		}
	}
	return all
}

// pathParts cuts a path or an id before each name that follows a slash, a dot, a hyphen or an
// underscore. Numbers and plain words stay whole.
func pathParts(word string) (parts []string) {
	from := 0
	for i, r := range word {
		if i > from+1 && unicode.IsLetter(r) && strings.ContainsRune("/.-_", rune(word[i-1])) {
			parts, from = append(parts, word[from:i]), i
		}
	}
	return append(parts, word[from:])
}

// WrapWords breaks s into lines of a width, between words, or between the parts of a path that is
// longer. A longer word stays whole. It is a go-pretty WidthEnforcer.
func WrapWords(s string, width int) string { return wrap(s, width, pathParts) }

// wrap fills lines with words, and with the parts into which split cuts a word that is longer than a line.
func wrap(s string, width int, split func(word string) []string) string {
	var lines []string
	for paragraph := range strings.SplitSeq(s, "\n") {
		line := ""
		for _, word := range words(paragraph) {
			parts, between := []string{word}, " "
			if text.LongestLineLen(word) > width {
				parts = split(word)
			}
			for _, part := range parts {
				switch {
				case line == "":
					line = part
				case text.LongestLineLen(line+between+part) <= width:
					line += between + part
				default:
					lines, line = append(lines, line), part
				}
				between = ""
			}
		}
		lines = append(lines, line)
	}
	return strings.Join(lines, "\n")
}

// Wrap breaks s into lines of a width: between words, within a long word after a
// sign such as the slash of a path, or where nothing else is left, anywhere.
func Wrap(s string, width int) string {
	lines := strings.Split(s, "\n")
	for i, line := range lines {
		if text.LongestLineLen(line) > width { // A line that fits keeps its spaces.
			lines[i] = wrap(line, width, func(word string) []string { return pieces(word, width) })
		}
	}
	return strings.Join(lines, "\n")
}

// pieces cuts a word that is longer than width. Escape sequences, which colour a
// word, have no length; such words stay whole.
func pieces(word string, width int) []string {
	runes := []rune(word)
	if len(runes) <= width || strings.ContainsRune(word, '\x1b') {
		return []string{word}
	}
	var cut []string
	for len(runes) > width {
		at := width
		for i := width; i > width/3; i-- {
			if before := runes[i-1]; !unicode.IsLetter(before) && !unicode.IsDigit(before) {
				at = i
				break
			}
		}
		cut, runes = append(cut, string(runes[:at])), runes[at:]
	}
	return append(cut, string(runes))
}
