package paper

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/lab/define"
)

func TestAFileThatAnyDocumentMentionsStays(t *testing.T) {
	const figure = "paper/figures/dice-wait-total-6.svg"
	for _, c := range []struct {
		document, text string
		stays          bool
	}{
		{"thesis/chapters/three.tex", `\includesvg{../../paper/figures/dice-wait-total-6}`, true},
		{"paper/main.tex", `\myfigure{dice-wait-total-6}{At six sides}`, true},
		{"paper/macros.sty", `\newcommand{\total}[1]{\includesvg{figures/dice-wait-total-#1}}`, true},
		{"slides/talk.qmd", `![](../paper/figures/dice-wait-total-6.svg)`, true},
		{"paper/main.tex", `% \includesvg{figures/dice-wait-total-6}`, false},
		{"notes.md", `dice-wait-total-60 and dice-wait-total`, false},
	} {
		l, p, outcomes := published(t)
		writePaper(t, l.Root, `#plot("dice-wait", [How long])`)
		document := filepath.Join(l.Root, c.document)
		require.NoError(t, os.MkdirAll(filepath.Dir(document), 0o755))
		require.NoError(t, os.WriteFile(document, []byte(c.text), 0o644))
		require.NoError(t, write(l, []*define.Definition{p.Definition}, outcomes))
		_, err := os.Stat(filepath.Join(l.Root, figure))
		assert.Equal(t, c.stays, err == nil, "%s: %s", c.document, c.text)
	}
}

func TestAUsedFileStaysWhenNothingDrawsItAnyMore(t *testing.T) {
	l, _, _ := published(t)
	require.NoError(t, write(l, nil, nil))
	assert.FileExists(t, filepath.Join(l.Root, "paper/tables/dice-wait.typ"))
}

func TestEveryRemovedFileIsNamed(t *testing.T) {
	changed := Changes{Written: []string{"paper/repro.lock"}}
	for i := range 12 {
		changed.Removed = append(changed.Removed, fmt.Sprintf("paper/tables/t%d.tex", i))
	}
	lines := changed.Describe()
	require.Len(t, lines, 13)
	assert.Equal(t, "changed in the repository: paper/repro.lock", lines[0])
	assert.Equal(t, "removed because no document uses it: paper/tables/t11.tex", lines[12])
}
