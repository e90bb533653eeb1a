package literature

import (
	"bytes"
	_ "embed"
	"html/template"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/yuin/goldmark"
	"github.com/yuin/goldmark/extension"
	"github.com/yuin/goldmark/parser"
)

// Links say where a page's links lead.
type Links struct {
	Source string // where the repository's files are, for notes that point to them
	Report string // folder of the report, for experiments; "" if there is none
	// Verdicts counts an experiment's or a folder's claims: "claims: 12 reproduced, 2 not, 1 undecided".
	Verdicts func(experiment string) string
}

// The map's sizes, in pixels: a year is narrower than a name, so that names take lanes.
const (
	mapWidth   = 1260
	mapLeft    = 130
	mapRight   = 150
	laneHeight = 26
	letter     = 6.6 // mean width of a letter
)

// node is a paper's place on the map.
type node struct {
	*Paper
	X, Y int
}

// band is a topic's row.
type band struct {
	Name        string
	Top, Height int
}

type tick struct{ X, Year int }

type edge struct {
	From, To       string
	X1, Y1, X2, Y2 int
}

// layout places papers by year from left to right and by topic from top to bottom; what
// would cover another name goes one lane down.
func (l *Library) layout() (nodes []node, bands []band, ticks []tick, edges []edge, height int) {
	first, last := l.Papers[0].Year, l.Papers[len(l.Papers)-1].Year
	// A year without papers is narrower: most are of the same ten years.
	const full, empty = 10, 2
	years := make([]int, last-first+1)
	for i := 1; i < len(years); i++ {
		width := empty
		if slices.ContainsFunc(l.Papers, func(p Paper) bool { return p.Year == first+i }) {
			width = full
		}
		years[i] = years[i-1] + width
	}
	x := func(year int) int {
		return mapLeft + years[year-first]*(mapWidth-mapLeft-mapRight)/max(years[last-first], 1)
	}
	height = 30
	at := map[string]node{}
	for _, topic := range Topics {
		var ends []int // where the last name of each lane ends
		top := height
		for i := range l.Papers {
			p := &l.Papers[i]
			if p.Topic != topic {
				continue
			}
			lane := slices.IndexFunc(ends, func(end int) bool { return end < x(p.Year)-8 })
			if lane < 0 {
				ends = append(ends, 0)
				lane = len(ends) - 1
			}
			ends[lane] = x(p.Year) + 14 + int(letter*float64(len([]rune(p.Short))))
			n := node{p, x(p.Year), top + 8 + lane*laneHeight + laneHeight/2}
			nodes = append(nodes, n)
			at[p.Key] = n
		}
		if len(ends) == 0 {
			continue
		}
		bands = append(bands, band{topic, top, 16 + len(ends)*laneHeight})
		height += 16 + len(ends)*laneHeight
	}
	for year := (first + 4) / 5 * 5; year <= last; year += 5 {
		if len(ticks) == 0 || x(year)-ticks[len(ticks)-1].X > 40 { // or the numbers would touch
			ticks = append(ticks, tick{x(year), year})
		}
	}
	for _, n := range nodes {
		for _, key := range n.Cites {
			to := at[key]
			edges = append(edges, edge{n.Key, key, n.X, n.Y, to.X, to.Y})
		}
	}
	return nodes, bands, ticks, edges, height + 6
}

//go:embed page.html.tmpl
var pageText string

// Attributes align cells, because the pages refuse styles of their own.
var tables = goldmark.WithExtensions(extension.NewTable(extension.WithTableCellAlignMethod(extension.TableCellAlignAttribute)))

var (
	cards     = goldmark.New(tables)
	documents = goldmark.New(tables, goldmark.WithParserOptions(parser.WithAutoHeadingID()))
)

// Document is a whole Markdown file as HTML; its links stay as they are.
func Document(text []byte) (template.HTML, error) {
	var out bytes.Buffer
	err := documents.Convert(text, &out)
	return template.HTML(out.String()), err
}

// relative finds links to files of the repository.
var relative = regexp.MustCompile(`href="([^"#:][^":]*)"`)

// html is Markdown of a file in a folder, with links that hold on the page.
func (links Links) html(folder, text string) (template.HTML, error) {
	if _, rest, headed := strings.Cut(text, "\n"); headed && strings.HasPrefix(text, "# ") {
		text = rest
	}
	var out bytes.Buffer
	if err := cards.Convert([]byte(text), &out); err != nil {
		return "", err
	}
	return template.HTML(relative.ReplaceAllStringFunc(out.String(), func(found string) string {
		to := path.Join(folder, relative.FindStringSubmatch(found)[1])
		if key, is := strings.CutSuffix(to, ".md"); is && path.Dir(key) == Dir {
			return `href="#` + path.Base(key) + `"`
		}
		if readers, is := strings.CutPrefix(to, "RESEARCH.md#for-"); is {
			return `href="#` + readers + `"`
		}
		return `href="` + links.Source + "/" + to + `"`
	})), nil
}

// Page is the map with its questions and cards, as HTML to put into a page.
func (l *Library) Page(links Links) (template.HTML, error) {
	var wrong error
	html := func(folder, text string) template.HTML {
		out, err := links.html(folder, text)
		if err != nil {
			wrong = err
		}
		return out
	}
	t, err := template.New("").Funcs(template.FuncMap{
		"note":     func(text string) template.HTML { return html(Dir, text) },
		"research": func(text string) template.HTML { return html("", text) },
		"paper":    l.Paper, "citedBy": l.CitedBy, "verdicts": links.Verdicts,
		"rfc": func(number int) string { return links.Source + "/RFC.md#" + l.rfcs[strconv.Itoa(number)] },
		"experiment": func(e string) string {
			if !strings.Contains(e, "/") {
				return links.Report + "/index.html#" + e
			}
			return links.Report + "/" + e + ".html"
		},
		"run": func(e string) string {
			if !strings.Contains(e, "/") {
				e += "/..."
			}
			return "repro run " + e
		},
		"after": func(x int) int { return x + 10 },
		"lower": func(y int) int { return y + 4 },
	}).Parse(pageText)
	if err != nil {
		return "", err
	}
	nodes, bands, ticks, edges, height := l.layout()
	var out strings.Builder
	err = t.Execute(&out, map[string]any{
		"Library": l, "Nodes": nodes, "Bands": bands, "Ticks": ticks, "Edges": edges, "Width": mapWidth, "Height": height, "Links": links,
	})
	if err == nil {
		err = wrong
	}
	return template.HTML(out.String()), err
}
