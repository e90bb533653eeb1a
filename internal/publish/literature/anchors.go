package literature

import (
	"fmt"
	"io"
	"regexp"

	"github.com/yuin/goldmark/v2/ast"
	"github.com/yuin/goldmark/v2/renderer"
	"github.com/yuin/goldmark/v2/renderer/html"
)

// anchors keeps link targets written as <a id="name"></a>, as GitHub does, so that links to a moved
// section still work. All other HTML in a document is dropped.
var anchors = html.WithNodeRenderer(ast.KindRawHTML, html.NodeRendererFunc(renderAnchor))

var anchorTag = regexp.MustCompile(`^<a id="([a-z0-9-]+)">$`)

func renderAnchor(w io.Writer, source []byte, node ast.Node, entering bool, _ renderer.Context) (ast.WalkStatus, error) {
	match := anchorTag.FindSubmatch(node.(*ast.RawHTML).Value.Bytes(source))
	if match == nil || !entering {
		return ast.WalkSkipChildren, nil
	}
	_, err := fmt.Fprintf(w, `<span id="%s"></span>`, match[1])
	return ast.WalkSkipChildren, err
}
