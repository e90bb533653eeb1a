package table

import (
	"html"
	"regexp"
	"strings"
	"unicode"

	pretty "github.com/jedib0t/go-pretty/v6/table"
	"github.com/jedib0t/go-pretty/v6/text"

	"github.com/swimlab/swimlab/internal/text/spreadsheet"
)

// writer hands the table to go-pretty. cell gives each cell's text and escape
// is applied to heads and cells alike.
func (t Table) writer(cell func(Cell) string, escape func(string) string) pretty.Writer {
	w := pretty.NewWriter()
	style := pretty.StyleLight
	style.Format = pretty.FormatOptions{} // heads as they are written, not in capitals
	style.HTML = pretty.HTMLOptions{EscapeText: true, EmptyColumn: "", Newline: "<br>"}
	w.SetStyle(style)
	w.SetColumnConfigs(t.configs())
	for i, texts := range t.texts(cell, escape) {
		row := make(pretty.Row, len(texts))
		for k, s := range texts {
			row[k] = s
		}
		if i == 0 {
			w.AppendHeader(row)
		} else {
			w.AppendRow(row)
		}
	}
	return w
}

// texts are the heads and the cells of each row.
func (t Table) texts(cell func(Cell) string, escape func(string) string) [][]string {
	texts := [][]string{make([]string, len(t.Columns))}
	for i, c := range t.Columns {
		texts[0][i] = escape(c.Title())
	}
	for _, cells := range t.Rows {
		row := make([]string, len(cells))
		for i, c := range cells {
			row[i] = escape(cell(c))
		}
		texts = append(texts, row)
	}
	return texts
}

func (t Table) configs() []pretty.ColumnConfig {
	configs := make([]pretty.ColumnConfig, len(t.Columns))
	for i := range t.Columns {
		align := text.AlignLeft
		if t.align(i) == Right {
			align = text.AlignRight
		}
		configs[i] = pretty.ColumnConfig{Number: i + 1, Align: align, AlignHeader: align}
	}
	return configs
}

func shown(c Cell) string      { return c.shown }
func verbatim(s string) string { return s }

// Text is the table in a frame of box-drawing characters, for terminals.
func (t Table) Text() (string, error) { return t.TextIn(0) }

// TextIn is Text with its lines no longer than width, as far as that goes without breaking a
// word; a width of 0 has no limit.
func (t Table) TextIn(width int) (string, error) {
	if err := t.Validate(); err != nil {
		return "", err
	}
	var b strings.Builder
	if t.Title != "" {
		b.WriteString(t.Title + "\n")
	}
	b.WriteString(t.rowsIn(width))
	for _, p := range t.paragraphs() {
		if width > 0 {
			p = Wrap(p, width)
		}
		b.WriteString(p + "\n")
	}
	if line := t.Provenance.Line(); line != "" {
		b.WriteString("[" + line + "]\n")
	}
	return b.String(), nil
}

// rowsIn is the heads and the rows in the first form that fits the width.
func (t Table) rowsIn(width int) string {
	if listing, fits := t.listing(width); fits {
		return listing
	}
	framed := t.writer(shown, verbatim).Render() + "\n"
	if width > 0 && text.LongestLineLen(framed) > width {
		framed = ""
		for _, part := range t.together().parts(width) {
			framed += part.narrowed(width).Render() + "\n"
		}
	}
	return framed
}

// Markdown is the table in GitHub's Markdown.
func (t Table) Markdown() (string, error) {
	if err := t.Validate(); err != nil {
		return "", err
	}
	var b strings.Builder
	if t.Title != "" {
		b.WriteString("**" + escapeMarkdownPipes(t.Title) + "**\n\n")
	}
	b.WriteString(t.writer(shown, EscapeMarkdown).RenderMarkdown() + "\n")
	for _, p := range t.paragraphs() {
		b.WriteString("\n" + escapeMarkdownPipes(p) + "\n")
	}
	if line := t.Provenance.Line(); line != "" {
		b.WriteString("\n<sub>" + escapeMarkdownPipes(line) + "</sub>\n")
	}
	return b.String(), nil
}

// EscapeMarkdown escapes what is markup within a line, except the pipe, which
// go-pretty escapes in cells. An underscore between letters is none.
func EscapeMarkdown(s string) string {
	runes := []rune(s)
	word := func(i int) bool {
		return i >= 0 && i < len(runes) && (unicode.IsLetter(runes[i]) || unicode.IsDigit(runes[i]))
	}
	var b strings.Builder
	for i, r := range runes {
		if strings.ContainsRune("\\`*[]<>&~$", r) || r == '_' && !(word(i-1) && word(i+1)) {
			b.WriteByte('\\')
		}
		b.WriteRune(r)
	}
	return b.String()
}

// codeSpan is a command or a name between backticks. A tag there could still be read as markup.
var codeSpan = regexp.MustCompile("`[^`<>\n]+`")

// EscapeMarkdownProse is [EscapeMarkdown] for a message, whose words between backticks stay code.
func EscapeMarkdownProse(s string) string {
	var b strings.Builder
	end := 0
	for _, span := range codeSpan.FindAllStringIndex(s, -1) {
		b.WriteString(EscapeMarkdown(s[end:span[0]]) + s[span[0]:span[1]])
		end = span[1]
	}
	return b.String() + EscapeMarkdown(s[end:])
}

func escapeMarkdownPipes(s string) string {
	return strings.ReplaceAll(EscapeMarkdown(s), "|", `\|`)
}

// together is the table with each interval below its value, which takes less room. A single column
// of intervals stays.
func (t Table) together() Table {
	columns, rows, intervals := t.Columns, t.Rows, 0
	merged := t
	merged.Columns, merged.Rows = nil, make([][]Cell, len(rows))
	for k, c := range columns {
		if !c.Interval {
			merged.Columns = append(merged.Columns, c)
			for i, row := range rows {
				merged.Rows[i] = append(merged.Rows[i], row[k])
			}
			continue
		}
		intervals++
		last := len(merged.Columns) - 1
		merged.Columns[last] = Column{Name: columns[k-1].Title() + "\n[" + c.Name + "]", Align: Right}
		for i, row := range rows {
			merged.Rows[i][last].shown = strings.TrimSpace(row[k-1].shown + "\n" + row[k].shown)
		}
	}
	if intervals < 2 {
		return t
	}
	return merged
}

// apart is the table with the bounds of each interval in columns of their own.
func (t Table) apart() Table {
	columns, rows := t.Columns, t.Rows
	t.Columns, t.Rows = nil, make([][]Cell, len(rows))
	var leading, trailing []int
	for k, c := range columns {
		if c.Trailing {
			trailing = append(trailing, k)
		} else {
			leading = append(leading, k)
		}
	}
	for _, k := range append(leading, trailing...) {
		c := columns[k]
		if !c.Interval {
			t.Columns = append(t.Columns, c)
		} else {
			about := columns[k-1]
			for _, end := range []string{"low", "high"} {
				t.Columns = append(t.Columns, Column{Name: about.Name + ", " + c.Name + ": " + end, Unit: about.Unit})
			}
		}
		for i, row := range rows {
			switch {
			case !c.Interval:
				t.Rows[i] = append(t.Rows[i], row[k])
			case row[k].bounds == nil:
				t.Rows[i] = append(t.Rows[i], Cell{}, Cell{})
			default:
				t.Rows[i] = append(t.Rows[i], row[k].bounds...)
			}
		}
	}
	return t
}

// CSV is the table's data: numbers exact, the bounds of intervals apart, provenance in
// lines that begin with "# ".
func (t Table) CSV() (string, error) {
	if err := t.Validate(); err != nil {
		return "", err
	}
	var b strings.Builder
	b.WriteString("# table: " + t.ID + "\n")
	if t.Title != "" {
		b.WriteString(spreadsheet.Comments("# title: " + t.Title + "\n"))
	}
	b.WriteString(spreadsheet.Comments(t.Provenance.Comments("# ")))
	b.WriteString(hashFirst.ReplaceAllString(t.apart().writer(Cell.exact, spreadsheet.Text).RenderCSV()+"\n", `"$0"`))
	return b.String(), nil
}

// hashFirst is a first cell such as "#", which would begin a comment.
var hashFirst = regexp.MustCompile(`(?m)^#[^,\n]*`)

// HTML is the table as an HTML fragment: a table element with its title as
// caption, then caption and notes as paragraphs.
func (t Table) HTML() (string, error) {
	if err := t.Validate(); err != nil {
		return "", err
	}
	w := t.writer(Cell.typeset, verbatim)
	w.Style().HTML.CSSClass = "data"
	if t.Title != "" {
		w.SetTitle("%s", t.Title)
	}
	// All text is escaped, so only go-pretty's own heads match.
	fragment := strings.ReplaceAll(w.RenderHTML(), "<th", `<th scope="col"`)
	fragment = strings.ReplaceAll(fragment, `<th scope="col"ead>`, "<thead>")
	var b strings.Builder
	b.WriteString(fragment + "\n")
	for _, p := range t.paragraphs() {
		b.WriteString(`<p class="note">` + html.EscapeString(p) + "</p>\n")
	}
	return b.String(), nil
}
