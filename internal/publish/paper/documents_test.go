package paper

import (
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/lab/documents"
	"github.com/swimlab/swimlab/internal/lab/labtest"
	"github.com/swimlab/swimlab/internal/lab/toy"
)

const scoredDice = `claims: [{id: six, statement: Six throws, location: table I, published: 6, known: read, measured: mean(wait), kind: agrees, repetitions: 4}]
scorecard: [{item: Table I, numbers: six, setup: same}]
`

// chooseAmong returns the experiments that a name selects in a checkout with the given files in paper/.
func chooseAmong(t *testing.T, name string, documents map[string]string) (ids []string, err error) {
	t.Helper()
	return chooseIn(t, labtest.New(t, writeDocuments(t, diceAndCoins(t), documents), nil), name)
}

func diceAndCoins(t *testing.T) (root string) {
	return toy.Repository(t, map[string]string{
		"dice/wait.yaml": toy.Definition + quotedDice, "dice/once.yaml": quotingDice, "coins/scored.yaml": small("2") + scoredDice,
		"coins/a.yaml":    small("3") + "tables: [{name: b-c, columns: [{label: Wait, value: mean(wait)}]}]\n",
		"coins/a-b.yaml":  small("4") + "tables: [{name: d, columns: [{label: Wait, value: mean(wait)}]}]\n",
		"coins/p0.5.yaml": small("5") + "tables: [{name: e, columns: [{label: Wait, value: mean(wait)}]}]\n",
	})
}

func writeDocuments(t *testing.T, root string, documents map[string]string) string {
	t.Helper()
	for file, text := range documents {
		file = filepath.Join(root, "paper", file)
		require.NoError(t, os.MkdirAll(filepath.Dir(file), 0o755))
		require.NoError(t, os.WriteFile(file, []byte(text), 0o644))
	}
	return root
}

func chooseIn(t *testing.T, l *labtest.Fixture, name string) (ids []string, err error) {
	t.Helper()
	definitions, err := l.Discover()
	require.NoError(t, err)
	chosen, err := l.Choose(definitions, []string{name})
	for _, d := range chosen {
		ids = append(ids, d.ID)
	}
	return ids, err
}

type files = map[string]string

func TestDocumentSelectsTheExperimentsThatItShowsOrCites(t *testing.T) {
	const template = `#let card = json("scorecard.json")` + "\n" + `#import "values.typ": values`
	for name, c := range map[string]struct {
		documents files
		want      []string
	}{
		"values and citations, but not totals": {files{
			"paper.typ":    "#import \"template.typ\": *\n#v(\"coins/a.mean\") #v(\"all.trials\") `dice/wait`, see README.md",
			"template.typ": template, "values.typ": `"coins/a-b.mean": ()`, "README.md": "dice/once",
		}, []string{"coins/a", "dice/wait"}},
		"a definition's path": {files{"paper.md": "See experiments/dice/wait.yaml."}, []string{"dice/wait"}},
		"LaTeX with chapters": {files{
			"main.tex": `\input{values}\include{parts/one}`, "parts/one.tex": `5\% \result[low]{coins/a-b.mean}`, "values.tex": `{coins/a.mean}`,
		}, []string{"coins/a-b"}},
		"a handwritten table":    {files{"paper.tex": `\input{tables/summary}`, "tables/summary.tex": `\result{coins/a.mean}`}, []string{"coins/a"}},
		"any form of including":  {files{"paper.typ": `#include("results.typ")`, "results.typ": `#v("coins/a.mean")`}, []string{"coins/a"}},
		"a macro for a value":    {files{"paper.tex": `\url{a%20b} \size{coins/a}`}, []string{"coins/a"}},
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
		"notes beside the paper":        {files{"main.tex": `\result{coins/a.mean}`, "notes.md": "Ask Ada.", "acm/sample.tex": "Lorem"}, []string{"coins/a"}},
		"two versions that include the paper": {
			files{"paper.tex": `\result{coins/a.mean}`, "arxiv.tex": `\input{paper}`, "final.tex": `\input{paper} \result{coins/a-b.mean}`}, []string{"coins/a"},
		},
		"a cycle": {
			files{"paper.tex": `\input{one}`, "one.tex": `\input{two}`, "two.tex": `\input{one} \result{coins/a.mean}`}, []string{"coins/a"},
		},
	} {
		ids, err := chooseAmong(t, "paper", c.documents)
		require.NoError(t, err, name)
		assert.Equal(t, c.want, ids, name)
	}
}

func TestWorkspaceDocumentSelectsAllOwnExperiments(t *testing.T) {
	swimlab := writeDocuments(t, diceAndCoins(t), files{"whitepaper.typ": `#v("coins/a-b.mean")`})
	root := writeDocuments(t, toy.Repository(t, files{"w/a.yaml": small("2"), "w/b.yaml": small("3")}), files{
		"thesis.tex": `\def\dir{w} \result{\dir/\name.mean} \input{deep/er/chapter}`, "deep/er/chapter.tex": `As in dice/wait.`,
		"slides.typ": `#image("scorecard.svg")`,
	})
	l := labtest.New(t, root, func(c *labtest.Options) { c.Swimlab = swimlab })
	for name, want := range map[string][]string{
		"thesis": {"w/a", "w/b", "dice/wait"}, "paper": {"w/a", "w/b", "dice/wait"}, "slides": {"w/a", "w/b"}, "whitepaper": {"coins/a-b"},
	} {
		ids, err := chooseIn(t, l, name)
		require.NoError(t, err, name)
		assert.Equal(t, want, ids, name)
	}

	require.NoError(t, os.WriteFile(filepath.Join(swimlab, "experiments/dice/once.yaml"), []byte("broken: ["), 0o644))
	_, err := chooseIn(t, labtest.New(t, root, func(c *labtest.Options) { c.Swimlab = swimlab }), "slides")
	assert.NoError(t, err, "a document that names no built-in experiment doesn't read their definitions")
}

func TestDocumentNamesYieldToExperimentsAndMustBeUnambiguous(t *testing.T) {
	documents := map[string]string{"dice.typ": `#v("coins/a.mean")`, "talk.md": "No results.", "thesis.tex": `\result{coins/a-b.mean}`}
	for name, want := range map[string]string{
		"dice":   `"dice" is a directory of experiments`,
		"paper":  "use paper/dice.typ or paper/thesis.tex",
		"talk":   "paper/talk.md cites no experiment",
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

func TestDocumentListsOnlyTheDirectoriesThatItUses(t *testing.T) {
	const figures, tables = "paper/figures", "paper/tables"
	for text, want := range map[string][]string{
		`#import "template.typ": *` + "\n" + `#v("dice/wait.mean")`:    nil,
		`#import "template.typ": *` + "\n" + `#plot("dice-wait", [])`:  {figures},
		`#generated-table("dice-wait", [])`:                            {tables},
		`#plot("dice-wait", []) #include "chapter.typ"`:                {figures, tables},
		`#plot("coins-a", [a figure that has not been generated yet])`: nil,
	} {
		root := writeDocuments(t, t.TempDir(), files{
			"main.typ": text, "chapter.typ": `#generated-table("dice-wait", [])`, "figures/dice-wait.svg": "", "tables/dice-wait.typ": "",
			"template.typ": `#let plot(name) = image("figures/" + name + ".svg")` + "\n" + `#let table(name) = include "tables/" + name + ".typ"`,
		})
		all := documents.Find(root)
		main := slices.IndexFunc(all, func(d documents.Document) bool { return d.Name() == "main" })
		assert.Equal(t, want, all[main].ListDirectories(), text)
	}
}
