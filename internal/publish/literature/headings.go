package literature

import (
	"regexp"
	"strings"

	"github.com/yuin/goldmark/v2/ast"
)

var headingPunctuation = regexp.MustCompile(`[^\pL\pN _-]`)

// headingIDs gives headings the IDs that GitHub gives them, so that the same links work in both places.
// goldmark's default drops non-ASCII letters and replaces underscores.
type headingIDs struct{}

func (headingIDs) Generate(heading []byte, _ ast.NodeKind) []byte {
	return []byte(strings.ReplaceAll(headingPunctuation.ReplaceAllString(strings.ToLower(string(heading)), ""), " ", "-"))
}
