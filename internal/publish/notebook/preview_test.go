package notebook

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestAChangedNotebookShowsItsNewResults(t *testing.T) {
	showing := func(svg, table Text) *Notebook {
		return &Notebook{Cells: []Cell{
			{Kind: "markdown", Source: "# Loss"},
			{Kind: "code", ID: "a", Count: 1, Source: "a < b", Outputs: []Output{{Kind: "stream", Text: "as before\n"}}},
			{Kind: "code", ID: "b", Count: 2, Outputs: []Output{{Data: map[string]Text{"image/svg+xml": svg}}, {Kind: "stream", Text: table}}},
		}}
	}
	was, now := showing("<svg></svg>", "0 %\n"), showing("<svg/>", "<10 %\n")
	assert.Regexp(t, `^cell 2 \(id b\): output 1: the picture has changed\n.*output 2: "0 %" recorded`, Diff(was, now))
	assert.Equal(t, "cell 2 now prints:\n<10 %\n", NewPrints(was, now))
	page, err := now.Page("loss")
	require.NoError(t, err)
	for _, part := range []string{"<h1>Loss</h1>", "a &lt; b", "data:image/svg+xml;base64,PHN2Zy8+", "<pre>&lt;10 %\n</pre>"} {
		assert.Contains(t, string(page), part)
	}
}
