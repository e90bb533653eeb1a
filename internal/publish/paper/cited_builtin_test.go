package paper

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/lab/labtest"
	"github.com/swimlab/swimlab/internal/lab/toy"
)

func TestOnlyANeededBuiltInResultGetsAWarning(t *testing.T) {
	builtIn := toy.Repository(t, map[string]string{"dice/wait.yaml": toy.Definition, "dice/wait-long.yaml": "", "dice/mine.yaml": ""})
	root := toy.Repository(t, map[string]string{"dice/mine.yaml": "extends: dice/wait\n", "dice/wait-more.yaml": "extends: dice/wait\n"})
	l := labtest.New(t, root, func(c *labtest.Options) { c.Swimlab = builtIn })
	definitions, err := l.Discover()
	require.NoError(t, err)
	require.NoError(t, os.MkdirAll(filepath.Join(root, "paper/figures"), 0o755))
	require.NoError(t, os.WriteFile(filepath.Join(root, "paper/figures/dice-wait-copied.pdf"), nil, 0o644))
	for _, c := range []struct{ file, text, want string }{
		{"a.tex", `\result{dice/wait.longest} \result[low]{dice/wait.longest}`, "dice/wait"},
		{"a.tex", `\newcommand{\theirs}[1]{\result{dice/wait.#1}}`, "dice/wait"},
		{"a.tex", `\includegraphics{figures/dice-wait-total-6}`, "dice/wait"},
		{"a.tex", `\input{tables/dice-wait-long}`, "dice/wait-long"},
		{"a.typ", `#values.at("dice/wait.longest").measured`, "dice/wait"},
		{"a.typ", `#image("figures/dice-wait.svg")`, "dice/wait"},
		{"a.tex", `We extend \emph{dice/wait}, see \texttt{dice/wait.longest} in \file{dice/wait.yaml}.`, ""},
		{"a.tex", `% \result{dice/wait.longest}`, ""},
		{"a.typ", `// values.at("dice/wait.longest")`, ""},
		{"notes.md", `Try \result{dice/wait.longest}`, ""},
		{"a.tex", `\result{dice/mine.trials} \includegraphics{figures/dice-mine-wait}`, ""}, // It hides the built-in one.
		{"a.tex", `\result{dice/wait-more.trials} \includegraphics{figures/dice-wait-more-wait}`, ""},
		{"a.tex", `\includegraphics{figures/dice-wait-copied}`, ""},
		{"a.tex", `\includegraphics{dice/wait.pdf}`, ""},
	} {
		document := filepath.Join(root, "paper", c.file)
		require.NoError(t, os.WriteFile(document, []byte(c.text), 0o644))
		var cited []string
		for _, warning := range l.WarnOfCitedBuiltIn(definitions) {
			cited = append(cited, regexp.MustCompile("`extends: (.*?)`").FindStringSubmatch(warning)[1])
		}
		assert.Equal(t, c.want, strings.Join(cited, " "), c.text)
		require.NoError(t, os.Remove(document))
	}
}
