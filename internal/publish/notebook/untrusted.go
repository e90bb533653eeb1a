package notebook

import (
	"encoding/xml"
	"errors"
	"fmt"
	"html"
	"maps"
	"regexp"
	"slices"
	"strings"
)

var (
	tableElements   = []string{"table", "caption", "thead", "tbody", "tfoot", "tr", "th", "td"}
	tableAttributes = []string{"align", "colspan", "rowspan", "scope"}
	plainParagraph  = regexp.MustCompile(`^<p>[^<>]*</p>$`)
)

// SafeHTML renders a saved output of a cell for a site. The notebook could come from anyone, so pictures become img elements,
// and of any HTML, only the first table or a lone paragraph without markup is kept. Other outputs appear as text.
func (o Output) SafeHTML(cell Cell) string {
	if table, err := extractTable(string(o.Data["text/html"])); err == nil && !o.isPicture() {
		return table
	}
	if plainParagraph.MatchString(string(o.Data["text/html"])) {
		return o.html(cell)
	}
	o.Data = maps.Clone(o.Data)
	delete(o.Data, "text/html")
	return o.html(cell)
}

// extractTable rebuilds the first table in an HTML fragment from its text and structure alone.
func extractTable(fragment string) (string, error) {
	start := strings.Index(fragment, "<table")
	if start < 0 {
		return "", errors.New("no table")
	}
	decoder := xml.NewDecoder(strings.NewReader(fragment[start:]))
	decoder.Strict, decoder.AutoClose, decoder.Entity = false, xml.HTMLAutoClose, xml.HTMLEntity
	var b strings.Builder
	for depth := 0; ; {
		token, err := decoder.Token()
		if err != nil {
			return "", err
		}
		switch token := token.(type) {
		case xml.CharData:
			b.WriteString(html.EscapeString(string(token)))
		case xml.StartElement:
			depth++
			writeTableTag(&b, token)
		case xml.EndElement:
			if slices.Contains(tableElements, token.Name.Local) {
				fmt.Fprintf(&b, "</%s>", token.Name.Local)
			}
			if depth--; depth == 0 {
				return b.String(), nil
			}
		}
	}
}

// writeTableTag writes the opening tag of a table element, and drops all other elements and unknown attributes.
func writeTableTag(b *strings.Builder, element xml.StartElement) {
	if !slices.Contains(tableElements, element.Name.Local) {
		return
	}
	b.WriteString("<" + element.Name.Local)
	for _, attribute := range element.Attr {
		if slices.Contains(tableAttributes, attribute.Name.Local) {
			fmt.Fprintf(b, ` %s="%s"`, attribute.Name.Local, html.EscapeString(attribute.Value))
		}
	}
	b.WriteString(">")
}
