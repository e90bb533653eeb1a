package table

import (
	"fmt"
	"strings"
)

// LaTeX is the table as a tabular with the rules of the booktabs package. It
// brings no float and no caption: the paper that includes it has its own. A wide table has
// each interval below its value, and headings of several lines.
func (t Table) LaTeX() (string, error) {
	if err := t.Validate(); err != nil {
		return "", err
	}
	head, narrow := "% table: "+t.ID+"\n"+t.Provenance.Comments("% "), t.layOutForPrint()
	plainText, narrowText := t.tabular(t.layOut(false, 0, false)), t.tabular(narrow)
	box := fmt.Sprintf(chooseLayout, plainText, narrowText)
	if narrow.countLines() <= halfPage || narrowText == plainText {
		if t.Caveat == "" {
			return head + narrowText + "\n", nil
		}
		box = `\sbox0{` + narrowText + "}%\n"
	}
	if t.Caveat == "" {
		return head + "{" + box + "\\usebox0}\n", nil
	}
	return head + "{" + box + fmt.Sprintf(withFootnote, EscapeLaTeX(t.Caveat)) + "}\n", nil
}

// withFootnote sets a text below the table in box 0, and as wide as it. In a cell, the text would widen the last column.
const withFootnote = `\parbox{\wd0}{\usebox0\par\smallskip\footnotesize\raggedright %s\par}`

// chooseLayout lets LaTeX choose between a long table's plain and narrow layouts, because only the document knows its
// font and page size. It takes the narrow one if the plain one is too wide, unless that would be taller than the page.
// An author can shrink or rotate a wide table, but can't undo our line breaks.
const chooseLayout = `\sbox0{%s}%%
\sbox2{%s}%%
\ifdim\wd0>\linewidth \ifdim\dimexpr\ht2+\dp2\relax>\textheight \else \setbox0\box2 \fi\fi
`

func (t Table) tabular(layout printLayout) string {
	var b strings.Builder
	b.WriteString(`\begin{tabular}{`)
	letters := make([]string, len(layout.aligns))
	for k, align := range layout.aligns {
		letters[k] = string(align[0]) // l or r
	}
	if layout.isTight {
		b.WriteString("@{}" + strings.Join(letters, `@{\hspace{\tabcolsep}}`) + "@{}")
	} else {
		b.WriteString(strings.Join(letters, ""))
	}
	b.WriteString("}\n\\toprule\n")
	for i, row := range layout.rows {
		cells := make([]string, len(row))
		for k, cell := range row {
			cells[k] = cell.latex(layout.aligns[k], i == 0)
		}
		b.WriteString(strings.Join(cells, " & ") + " \\\\\n")
		if i == 0 {
			b.WriteString("\\midrule\n")
		}
	}
	b.WriteString("\\bottomrule\n")
	return b.String() + `\end{tabular}`
}

// latex sets a cell of several lines as a tabular of its own, which needs no package. Headings line up at their last
// line, and other cells at their first.
func (c printedCell) latex(align Align, isHeading bool) string {
	var lines []string
	for _, line := range c.lines {
		lines = append(lines, EscapeLaTeX(line))
	}
	for _, line := range c.small {
		lines = append(lines, `\footnotesize `+EscapeLaTeX(line))
	}
	if len(lines) == 1 {
		return lines[0]
	}
	anchor := "t"
	if isHeading {
		anchor = "b"
	}
	return fmt.Sprintf(`\begin{tabular}[%s]{@{}%s@{}}%s\end{tabular}`, anchor, align[:1], strings.Join(lines, `\\`))
}

// Typst is the table as a call of Typst's table function, with rules above,
// below and under the head. Texts are string literals, in which Typst sees no
// markup.
func (t Table) Typst() (string, error) {
	if err := t.Validate(); err != nil {
		return "", err
	}
	rows := t.texts(Cell.typeset, typstString)
	var columns, aligns, heads strings.Builder
	for i, head := range rows[0] {
		columns.WriteString("auto, ")
		aligns.WriteString(string(t.align(i)) + ", ")
		heads.WriteString("strong(" + head + "), ")
	}
	// A cell that spans a fractional column doesn't widen the others, so a footnote gets one without any width.
	filler := ""
	if t.Caveat != "" {
		filler = " [],"
		columns.WriteString("0fr, ")
		heads.WriteString("[], ")
	}
	// The comma after the last item keeps an array of one an array.
	text := "// table: " + t.ID + "\n" + t.Provenance.Comments("// ") + "#table(\n" +
		"  columns: (" + strings.TrimSpace(columns.String()) + "),\n" +
		"  align: (" + strings.TrimSpace(aligns.String()) + "),\n" +
		"  stroke: none,\n  table.hline(),\n" +
		"  table.header(" + strings.TrimSuffix(heads.String(), ", ") + "),\n" +
		"  table.hline(stroke: 0.5pt),\n"
	for _, row := range rows[1:] {
		text += "  " + strings.Join(row, ", ") + "," + filler + "\n"
	}
	text += "  table.hline(),\n"
	if t.Caveat != "" {
		text += fmt.Sprintf("  table.cell(colspan: %d, align: left, %s),\n", len(t.Columns)+1, typstString(t.Caveat))
	}
	return text + ")\n", nil
}

func typstString(s string) string {
	return `"` + strings.NewReplacer(`\`, `\\`, `"`, `\"`).Replace(s) + `"`
}
