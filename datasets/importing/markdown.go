package importing

import (
	"regexp"
	"strings"

	"github.com/yuin/goldmark/v2/ast"
	"github.com/yuin/goldmark/v2/parser"
)

var delimiterRow = regexp.MustCompile(`^\|?(?: *:?-+:? *\|)+(?: *:?-+:? *)?$`)

// readMarkdown reads the tables of a Markdown page, each with the heading and the text above it.
func readMarkdown(j *job, page string) ([]*table, error) {
	if !strings.Contains(page, "-|") && !strings.Contains(page, "- |") && !strings.Contains(page, ":|") && !strings.Contains(page, ": |") {
		return nil, nil
	}
	var tables []*table
	var t *table // that the line belongs to
	var title, before string
	var above, all []string
	var prose []string
	number := 0
	for line := range strings.Lines(page) {
		number++
		line = strings.TrimSpace(line)
		switch barred := strings.Contains(line, "|"); {
		case j.err != nil:
			return nil, j.err
		case t != nil && barred && !strings.HasPrefix(line, "{:"):
			cells := markdownCells(line)
			for len(cells) < len(t.columns) {
				cells = append(cells, "")
			}
			t.add(number, cells...)
		case (strings.Contains(before, "|") && strings.Contains(line, "--") || strings.HasPrefix(before, "|") && strings.Contains(line, ":-")) && delimiterRow.MatchString(line):
			t = j.newTable("a Markdown table", markdownCells(before)...)
			t.title, t.remarks, above = title, above, nil
			if tables = append(tables, t); len(t.columns) > maxColumns {
				return nil, j.errorf(number-1, "too many columns (%d); a dataset can have at most %d nodes", len(t.columns), maxNodes)
			}
		case line == "" || barred || len(all) > 1000:
			t = nil
		case line[0] == '#':
			t, title, above = nil, plainText(strings.TrimLeft(line, "# ")), nil
			all = append(all, title)
		default:
			t, above = nil, append(above, plainText(line))
			all = append(all, above[len(above)-1])
		}
		if before = line; t == nil {
			prose = append(prose, line)
		}
	}
	for i := 0; i < len(prose) && tables != nil; i++ {
		j.countText("headers and text", prose[i])
	}
	for _, t := range tables {
		t.page = all
	}
	return tables, nil
}

func markdownCells(line string) []string {
	line = strings.TrimSuffix(strings.TrimPrefix(strings.ReplaceAll(line, `\|`, "\x00"), "|"), "|")
	cells := strings.SplitN(line, "|", maxColumns+2)
	for c, cell := range cells {
		cells[c] = plainText(strings.ReplaceAll(strings.TrimSpace(cell), "\x00", "|"))
	}
	return cells
}

var markdown = parser.New()

// plainText is what a reader sees of a cell or a line: no marks, and the text of links.
func plainText(marked string) string {
	if len(marked) < 3 || len(marked) > 2000 || !strings.ContainsAny(marked, "*_`[<") {
		return marked
	}
	source := []byte(". " + marked) // no block begins so
	var out strings.Builder
	_ = ast.Walk(markdown.Parse(source), func(n ast.Node, entering bool) (ast.WalkStatus, error) {
		if t, is := n.(*ast.Text); is && entering {
			out.Write(t.Value.Bytes(source))
		}
		if code, is := n.(*ast.CodeSpan); is && entering {
			out.WriteString(code.Value.Value(source))
		}
		return ast.WalkContinue, nil
	}) // the function returns no error
	return strings.TrimSpace(strings.TrimPrefix(out.String(), "."))
}
