package documents

import (
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/assert"
)

func TestFindIncluded(t *testing.T) {
	type files = map[string]string
	for name, c := range map[string]struct {
		files files
		want  []string
	}{
		"images in any directory": {
			files{
				"paper/paper.tex":         `\includegraphics[width=3cm]{figures/photo} \includegraphics{logo.pdf} \includegraphics{../plots/v1.2}`,
				"paper/figures/photo.png": "", "paper/logo.pdf": "", "plots/v1.2.pdf": "", "paper/old/logo.pdf": "", "paper/unused.pdf": "",
			},
			[]string{"paper/figures/photo.png", "paper/logo.pdf", "plots/v1.2.pdf"},
		},
		"a search path and a macro": {
			files{"paper/paper.tex": `\graphicspath{{img/}} \includegraphics{a} \plot{b}`, "paper/img/a.jpg": "", "paper/plots/b.pdf": ""},
			[]string{"paper/img/a.jpg", "paper/plots/b.pdf"},
		},
		"tables, numbers and data": {
			files{
				"paper/paper.tex": `\input{main-table} \input{numbers.tex} \addplot table {data/cdf.csv};`, "paper/data/cdf.csv": "",
				"paper/main-table.tex": `\begin{tabular}{r} \cite{a} 1 \end{tabular}`, "paper/numbers.tex": `\newcommand{\fit}{0.98}`,
			},
			[]string{"paper/data/cdf.csv", "paper/main-table.tex", "paper/numbers.tex"},
		},
		"a chapter's figure, but not the chapter": {
			files{"paper/paper.tex": `\include{a/b/one}`, "paper/a/b/one.tex": `\section{One} \includegraphics{plot}`, "paper/a/b/plot.pdf": ""},
			[]string{"paper/a/b/plot.pdf"},
		},
		"rows that cite":          {files{"paper/paper.tex": `\input{rows}`, "paper/rows.tex": `SWIM \cite{a} & 1.9 \\`}, []string{"paper/rows.tex"}},
		"prose without a heading": {files{"paper/paper.tex": `\input{intro}`, "paper/intro.tex": `It takes \result{a/b.c} s.`}, nil},
		"comments, labels, styles and drafts": {
			files{
				"paper/paper.tex": "\\documentclass{acm} \\label{plot} \\bibliography{refs.bib} \\input{glyphtounicode}\n% \\includegraphics{plot}",
				"paper/acm.pdf":   "", "paper/plot.pdf": "", "paper/refs.bib": "", "paper/old/v1/draft.tex": `\includegraphics{plot}`,
			},
			nil,
		},
		"a script's outputs, built or not": {
			files{
				"paper/paper.tex":               `\input{script-output/built} \includegraphics{script-output/absent.pdf}`,
				"paper/script-output/built.tex": `\section{Results}`, "paper/script-output/through-a-macro.tex": "",
			},
			[]string{"paper/script-output/absent.pdf", "paper/script-output/built.tex", "paper/script-output/through-a-macro.tex"},
		},
		"Typst": {
			files{
				"paper/paper.typ": `#import "style.typ": * #image("a.svg") #csv("b.csv") #include "c.typ" #include "one.typ" // #image("d.svg")`,
				"paper/style.typ": "", "paper/a.svg": "", "paper/b.csv": "", "paper/c.typ": "#table[1]", "paper/one.typ": "= One", "paper/d.svg": "",
			},
			[]string{"paper/a.svg", "paper/b.csv", "paper/c.typ"},
		},
	} {
		tree := fstest.MapFS{}
		for file, text := range c.files {
			tree[file] = &fstest.MapFile{Data: []byte(text)}
		}
		assert.Equal(t, c.want, FindIncluded(tree), name)
	}
}

func TestScriptOutputIsNeverTakenForAGeneratedFile(t *testing.T) {
	tree := fstest.MapFS{"paper/paper.tex": {Data: []byte(`\input{script-output/tables/a} \includegraphics{script-output/figures/b} \input{tables/c}`)}}
	used := map[string]bool{}
	assert.NoError(t, AddUsed(used, tree, nil, nil))
	assert.Equal(t, map[string]bool{ValuesTeX: true, "paper/tables/c.tex": true}, used)
}
