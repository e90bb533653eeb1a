package literature

import (
	"bytes"
	_ "embed"
	"encoding/base64"
	"html/template"
	"io/fs"
	"mime"
	"path"
	"regexp"
	"strconv"
	"strings"

	"github.com/yuin/goldmark/v2/extension"
	"github.com/yuin/goldmark/v2/parser"
	"github.com/yuin/goldmark/v2/renderer/html"
)

// Links say where a page's links lead.
type Links struct {
	Source string // where the repository's files are, for notes that point to them
	Report string // folder of the report, for experiments; "" if there is none
}

//go:embed page.html.tmpl
var pageText string

// Attributes align cells, because the pages refuse styles of their own.
var tables = html.WithExtensions(extension.NewTableHTMLRenderer(extension.WithTableCellAlignMethod(extension.TableCellAlignAttribute)))

var (
	markdownParser = parser.New(parser.WithExtensions(extension.NewTableParser()), parser.WithAutoHeadingID(), parser.WithIDGenerator(headingIDs{}))
	htmlRenderer   = html.New(tables, anchors)
)

// Document is a whole Markdown file as HTML; its links stay as they are.
func Document(text []byte) (template.HTML, error) {
	var out bytes.Buffer
	err := htmlRenderer.Render(&out, text, markdownParser.Parse(text))
	return template.HTML(out.String()), err
}

// relative finds links to files of the repository.
var relative = regexp.MustCompile(`href="([^"#:][^":]*)"`)

// SectionID returns the HTML id of a card's heading or anchor, such as vivaldi2004:exercise. Cards share one page, and
// many have the same headings. Without a section, it returns the id of the card.
func SectionID(card, section string) string { return strings.TrimSuffix(card+":"+section, ":") }

// html is a card's Markdown from a file in a folder, with links that hold on the page.
func (l *Library) html(links Links, folder, card, text string) (template.HTML, error) {
	if _, rest, headed := strings.Cut(text, "\n"); headed && strings.HasPrefix(text, "# ") {
		text = rest
	}
	out, err := Document([]byte(text))
	if err != nil {
		return "", err
	}
	html := strings.ReplaceAll(string(out), ` id="`, ` id="`+template.HTMLEscapeString(card)+":") // In text, quotes are escaped.
	return template.HTML(relative.ReplaceAllStringFunc(l.inlineImages(folder, html), func(found string) string {
		to := path.Join(folder, relative.FindStringSubmatch(found)[1])
		if id := l.findCard(to); id != "" {
			return `href="#` + id + `"`
		}
		return `href="` + links.Source + "/" + to + `"`
	})), nil
}

var relativeImage = regexp.MustCompile(`src="([^":]+)"`)

// inlineImages replaces the paths of a note's images with data URLs, because a static site doesn't have the repository's files.
func (l *Library) inlineImages(folder, html string) string {
	return relativeImage.ReplaceAllStringFunc(html, func(found string) string {
		name := path.Join(folder, relativeImage.FindStringSubmatch(found)[1])
		image, _ := fs.ReadFile(l.repository, name) // If it is unreadable, the browser shows the alt text.
		return `src="data:` + mime.TypeByExtension(path.Ext(name)) + ";base64," + base64.StdEncoding.EncodeToString(image) + `"`
	})
}

// findCard returns the id of the card that shows a link's target, or "" if the page has none.
func (l *Library) findCard(target string) string {
	if key, is := strings.CutPrefix(target, path.Join(Dir, bibliographyPage)+"#"); is {
		return key
	}
	if file, section, _ := strings.Cut(target, "#"); noteKey(file) != "" {
		return SectionID(noteKey(file), section)
	}
	for _, s := range l.Sections {
		if target == "RESEARCH.md#"+headingAnchor(s.Title) {
			return s.ID
		}
	}
	return ""
}

// Page is the map with its questions and cards, as HTML to put into a page.
func (l *Library) Page(links Links) (template.HTML, error) {
	var wrong error
	html := func(folder, card, text string) template.HTML {
		out, err := l.html(links, folder, card, text)
		if err != nil {
			wrong = err
		}
		return out
	}
	t, err := template.New("").Funcs(template.FuncMap{
		"note":     func(card, text string) template.HTML { return html(Dir, card, text) },
		"research": func(card, text string) template.HTML { return html("", card, text) },
		"paper":    l.Paper, "citedBy": l.CitedBy,
		"rfc": func(number int) string {
			return links.Source + "/" + l.rfcs[strconv.Itoa(number)]
		},
		"experiment": func(e string) string {
			if !strings.Contains(e, "/") {
				return links.Report + "/all-experiments.html#" + e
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
	var out strings.Builder
	err = t.Execute(&out, map[string]any{
		"Library": l, "Maps": []drawing{l.byYear(), l.byCitation()}, "Width": mapWidth, "Links": links,
	})
	if err == nil {
		err = wrong
	}
	return template.HTML(out.String()), err
}
