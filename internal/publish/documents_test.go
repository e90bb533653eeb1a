package publish

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/lab/toy"
)

const scoredDice = `claims: [{id: six, statement: Six throws, location: table I, published: 6, known: read, measured: mean(wait), kind: agrees, repetitions: 4}]
scorecard: [{item: Table I, numbers: six, setup: same}]
`

// chooseAmong returns the experiments that a name selects in a repository with the given files in paper/.
func chooseAmong(t *testing.T, name string, documents map[string]string) (ids []string, err error) {
	t.Helper()
	root := toy.Repository(t, map[string]string{
		"dice/wait.yaml": toy.Definition + quotedDice, "dice/once.yaml": quotingDice, "coins/scored.yaml": small("2") + scoredDice,
		"coins/a.yaml":    small("3") + "tables: [{name: b-c, columns: [{label: Wait, value: mean(wait)}]}]\n",
		"coins/a-b.yaml":  small("4") + "tables: [{name: d, columns: [{label: Wait, value: mean(wait)}]}]\n",
		"coins/p0.5.yaml": small("5") + "tables: [{name: e, columns: [{label: Wait, value: mean(wait)}]}]\n",
	})
	for file, text := range documents {
		file = filepath.Join(root, "paper", file)
		require.NoError(t, os.MkdirAll(filepath.Dir(file), 0o755))
		require.NoError(t, os.WriteFile(file, []byte(text), 0o644))
	}
	l := newLab(t, root, nil)
	definitions, err := l.Discover()
	require.NoError(t, err)
	chosen, err := Choose(l, definitions, []string{name})
	for _, d := range chosen {
		ids = append(ids, d.ID)
	}
	return ids, err
}

func TestDocumentSelectsTheExperimentsThatItUses(t *testing.T) {
	type files = map[string]string
	const template = `#let card = json("scorecard.json") // as in v("dice/once.mean")` + "\n" + `#import "values.typ": values`
	for name, c := range map[string]struct {
		documents files
		want      []string
	}{
		"values, but not totals, comments or mentions": {files{
			"paper.typ":    "#import \"template.typ\": *\nhttps://a.org #v(\"coins/a.mean\") #v(\"all.trials\") `dice/wait` /* \"dice/once.x\" */",
			"template.typ": template, "values.typ": `"coins/a-b.mean": ()`,
		}, []string{"coins/a"}},
		"LaTeX with chapters": {files{
			"main.tex":      "\\input{values}\\include{parts/one} % \\input{parts/two}\nSee dice/wait.yaml and dice/once.",
			"parts/one.tex": `5\% \result[low]{coins/a-b.mean}`, "values.tex": `{coins/a.mean}`,
		}, []string{"coins/a-b"}},
		"similar file names":     {files{"paper.tex": `\input{tables/coins-a-b-c.tex}`}, []string{"coins/a"}},
		"a panel behind a macro": {files{"paper.tex": `\myfigure{dice-wait-total-6}`}, []string{"dice/wait"}},
		"a quoting figure":       {files{"paper.md": `![](figures/dice-once.svg)`}, []string{"dice/once", "dice/wait"}},
		"a completed file name": {
			files{"paper.tex": `\usepackage{graphicx,mine}`, "mine.sty": `\newcommand{\t}[1]{\input{tables/coins-a-#1}}`}, []string{"coins/a", "coins/a-b"},
		},
		"a completed value":   {files{"paper.typ": `#v("coins/a." + name)`}, []string{"coins/a"}},
		"a counted directory": {files{"paper.typ": `#counted("dice/")`}, []string{"dice/once", "dice/wait"}},
		"one paper's scorecard": {
			files{"paper.typ": "#import \"template.typ\": *\n#scorecard(\"pascal1654\")", "template.typ": template}, []string{"coins/scored"},
		},
		"the scorecard's chart":         {files{"paper.md": `![](scorecard.svg)`}, []string{"coins/scored"}},
		"a dot in a value's experiment": {files{"paper.tex": `\result{coins/p0.5.mean}`}, []string{"coins/p0.5"}},
		"a dot in a table's experiment": {files{"paper.tex": `\input{tables/coins-p0.5-e}`}, []string{"coins/p0.5"}},
		"a document named like a class": {
			files{"paper.tex": `\documentclass{report} \result{coins/a.mean}`, "report.tex": `\result{coins/a-b.mean}`}, []string{"coins/a"},
		},
		"other ways to include": {
			files{"paper.tex": `\InputIfFileExists{a}{ok}{} \subimport*{parts/}{b}`, "a.tex": `\result{coins/a.mean}`, "parts/b.tex": `\result{coins/a-b.mean}`},
			[]string{"coins/a", "coins/a-b"},
		},
		"a pattern in a listing": {files{"paper.typ": "```\nls paper/*\n```\n#v(\"coins/a.mean\") /* old */"}, []string{"coins/a"}},
		"notes beside the paper": {files{"main.tex": `\result{coins/a.mean}`, "notes.md": "Ask Ada.", "acm/sample.tex": "Lorem"}, []string{"coins/a"}},
		"two versions that include the paper": {
			files{"paper.tex": `\result{coins/a.mean}`, "arxiv.tex": `\input{paper}`, "final.tex": `\input{paper} \result{coins/a-b.mean}`}, []string{"coins/a"},
		},
		"a cycle": {
			files{"paper.tex": `\input{a}`, "a.tex": `\input{b}`, "b.tex": `\input{a} \result{coins/a.mean}`}, []string{"coins/a"},
		},
	} {
		ids, err := chooseAmong(t, "paper", c.documents)
		require.NoError(t, err, name)
		assert.Equal(t, c.want, ids, name)
	}
}

func TestDocumentNamesYieldToExperimentsAndMustBeUnambiguous(t *testing.T) {
	documents := map[string]string{"dice.typ": `#v("coins/a.mean")`, "talk.md": "No results.", "thesis.tex": `\result{coins/a-b.mean}`}
	for name, want := range map[string]string{
		"dice":   `"dice" is a directory of experiments`,
		"paper":  "use paper/dice.typ or paper/thesis.tex",
		"talk":   "paper/talk.md uses no figure, table or value",
		"thesys": "did you mean thesis?",
	} {
		_, err := chooseAmong(t, name, documents)
		assert.ErrorContains(t, err, want)
	}
	for _, name := range []string{"dice.pdf", "paper/dice.typ", "./paper/dice"} {
		ids, err := chooseAmong(t, name, documents)
		require.NoError(t, err)
		assert.Equal(t, []string{"coins/a"}, ids, name)
	}
}

func TestDocumentKeepsItsNameIfAnotherImportsIt(t *testing.T) {
	ids, err := chooseAmong(t, "thesis", map[string]string{
		"thesis.typ": `#v("coins/a.mean")`, "slides.typ": `#import "thesis.typ": title` + "\n" + `#v("coins/a-b.mean")`,
	})
	require.NoError(t, err)
	assert.Equal(t, []string{"coins/a"}, ids)
}
