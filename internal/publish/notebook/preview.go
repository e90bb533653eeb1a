package notebook

import (
	"bytes"
	"cmp"
	"encoding/base64"
	"fmt"
	"html"
	"strings"

	"github.com/yuin/goldmark/v2/extension"
	"github.com/yuin/goldmark/v2/parser"
	markup "github.com/yuin/goldmark/v2/renderer/html"
)

// NewPrints returns the new text output of each cell whose output differs from the saved notebook, under the cell's number.
func NewPrints(recorded, produced *Notebook) string {
	var b strings.Builder
	for i, cell := range produced.Cells {
		if now := cell.prints(); now != "" && now != recorded.Cells[i].prints() {
			fmt.Fprintf(&b, "cell %d now prints:\n%s\n", cell.Count, strings.TrimRight(now, "\n"))
		}
	}
	return b.String()
}

// prints returns a notebook cell's plain-text output.
func (c Cell) prints() (text string) {
	for _, o := range c.Outputs {
		text += string(o.Text + o.Data["text/plain"])
	}
	return text
}

const pageHead = `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width">
<title>%s</title>
<style>
body { font: 16px/1.5 system-ui, sans-serif; max-width: 56rem; margin: 2rem auto; padding: 0 1rem }
pre { font-size: 14px; line-height: 1.25; overflow-x: auto; tab-size: 4 }
.source { background: #f4f4f4; padding: .75rem }
th, td { padding: .2rem .6rem; border-bottom: 1px solid #ddd }
img { max-width: 100%% }
</style>
`

// Page is the notebook with its outputs as one HTML file, for readers who have no Jupyter.
func (n *Notebook) Page(title string) ([]byte, error) {
	var b bytes.Buffer
	fmt.Fprintf(&b, pageHead, html.EscapeString(title))
	markdown := parser.New(parser.WithExtensions(extension.NewTableParser()))
	renderer := markup.New(markup.WithExtensions(extension.NewTableHTMLRenderer()))
	for _, cell := range n.Cells {
		if cell.Kind == "markdown" {
			source := []byte(cell.Source)
			if err := renderer.Render(&b, source, markdown.Parse(source)); err != nil {
				return nil, err
			}
			continue
		}
		fmt.Fprintf(&b, "<pre class=\"source\">%s</pre>\n", html.EscapeString(string(cell.Source)))
		for _, o := range cell.Outputs {
			b.WriteString(o.html(cell) + "\n")
		}
	}
	return b.Bytes(), nil
}

// html renders an output in its richest format. It doesn't escape a cell's HTML output, because the user has already trusted
// the cell by running it.
func (o Output) html(cell Cell) string {
	const picture = `<img alt="%s" src="data:%s;base64,%s">`
	own, _ := o.Metadata[altKey].(string)
	shared, _ := cell.Metadata[altKey].(string)
	alt := html.EscapeString(cmp.Or(own, shared, "The picture that the cell draws"))
	switch {
	case o.Data["image/svg+xml"] != "":
		return fmt.Sprintf(picture, alt, "image/svg+xml", base64.StdEncoding.EncodeToString([]byte(o.Data["image/svg+xml"])))
	case o.Data["image/png"] != "": // in base64 already
		return fmt.Sprintf(picture, alt, "image/png", html.EscapeString(string(o.Data["image/png"])))
	case o.Data["text/html"] != "":
		return string(o.Data["text/html"])
	}
	return "<pre>" + html.EscapeString(string(o.Text+o.Data["text/plain"])+o.ErrorValue) + "</pre>"
}
