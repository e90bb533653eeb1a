package paper

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/lab/documents"
	"github.com/swimlab/swimlab/internal/lab/toy"
)

func TestOnlyCitationsThatAreTypesetAndWrittenOutAreFound(t *testing.T) {
	const typst = `#import "values.typ": values` + "\n"
	for _, c := range []struct{ file, text, want string }{
		{"a.tex", `\result{a/b.c}` + "\n" + `5\% \result [low] {a/b.d}`, "1 a/b.c measured; 2 a/b.d low"},
		{"a.tex", `\num{\result[]{a/b.c}}`, "1 a/b.c "},
		{"a.tex", `% \result{a/b.c}` + "\n" + `\\% \result{a/b.d}` + "\n" + `\result{a/b.e}`, "3 a/b.e measured"},
		{"a.tex", `\iffalse \result{a/b.c} \else \result{a/b.d} \fi`, "1 a/b.d measured"},
		{"a.tex", "\\begin{comment}\n\\result{a/b.c}\n\\end{comment} \\result{a/b.d}", "3 a/b.d measured"},
		{"a.tex", `\verb|\result{a/b.c}| \begin{verbatim}\result{a/b.d}\end{verbatim} \end{document} \result{a/b.e}`, ""},
		{"a.tex", `\newcommand{\ci}[2]{\result[low]{a/b.#1} \result[#2]{a/b.c} \result{\name.c}} \results{a/b.c}`, ""},
		{"a.tex", `\newcommand{\result}[1]{\textbf{#1}} \result{Mine}`, ""},
		{"a.tex", `\newcommand{\resultOf}{\result{a/b.c}}`, "1 a/b.c measured"},
		{"old/draft/a.tex", `\result{a/b.c}`, ""},
		{"notes.md", `\result{a/b.c}`, ""},
		{"a.typ", typst + `#values.at("a/b.c").low // #values.at("a/b.d").low`, "2 a/b.c low"},
		{"a.typ", typst + `#if values.at("a/b.c").low != "" [] #values.at("a/b.c").keys() #values.at(id).low`, ""},
		{"a.typ", `#let values = (a: (b: 1))` + "\n" + `#values.at("a").b`, ""},
	} {
		var found []string
		for _, cited := range documents.FindCitations(fstest.MapFS{"paper/" + c.file: {Data: []byte(c.text)}}) {
			found = append(found, fmt.Sprint(cited.Line, " ", cited.ID, " ", cited.Field))
		}
		assert.Equal(t, c.want, strings.Join(found, "; "), c.text)
	}
}

func TestRunSaysWhatIsWrongWithACitation(t *testing.T) {
	definition := strings.Replace(small("3"), "values: [", "claims: [{id: waits, statement: S, location: L, published: P, known: expected, "+
		"measured: 'mean(wait) >= 0', kind: order}]\n"+
		"values: [{id: worst, value: max(wait)}, {id: same, value: 0 * mean(wait)}, {id: none, value: 0 * mean(wait) / 0}, ", 1)
	root := toy.Repository(t, map[string]string{
		"dice/a.yaml": definition, "dice/idle.yaml": definition, "dice/once.yaml": strings.Replace(definition, "standard: 4", "standard: 1", 1),
	})
	require.NoError(t, os.MkdirAll(filepath.Join(root, "paper"), 0o755))
	notesOn := func(experiment, file, text string) []string {
		document := filepath.Join(root, "paper", file)
		require.NoError(t, os.WriteFile(document, []byte(text), 0o644))
		defer func() { require.NoError(t, os.Remove(document)) }()
		return begun(t, root, experiment)().Notes
	}
	for text, want := range map[string]string{
		`\result[low]{dice/a.worst} to \result[high]{dice/a.worst}`: "`low` and `high` of dice/a.worst are the range of the 4 runs",

		`\result[low]{dice/a.same}`:   `LaTeX will reject \result[low]{dice/a.same}, because the trials give it neither a confidence interval nor a range`,
		`\result[least]{dice/a.mean}`: "the value's bounds are a confidence interval",
		`\result[low]{dice/a.trials}`: "the value is an exact count",
		`\result[low]{dice/a.waits}`:  "the value is a condition",
		`\result[unit]{dice/a.mean}`:  "the value has no unit",
		`\result[lo]{dice/a.mean}`:    "there is no such field. Use one of measured, low, high, interval, least, most,",
		`\result{dice/a.maen}`:        "there is no such value (did you mean dice/a.mean?)",
		`\result{dice/b.mean}`:        "there is no such value",
		`\result{dice/a.none}`:        "the trials gave it no value: ",
	} {
		notes := notesOn("dice/a", "a.tex", "\\input{values}\n"+text+text)
		require.Len(t, notes, 1, text)
		assert.True(t, strings.HasPrefix(notes[0], "warning: paper/a.tex:2: "), notes[0])
		assert.Contains(t, notes[0], want)
	}
	assert.Empty(t, notesOn("dice/a", "a.tex", `\result{dice/a.worst} \result[least]{dice/a.worst} \result[most]{dice/a.worst} `+
		`\result[low]{dice/a.mean} \result{dice/a.same} \result[verdict]{dice/a.waits} \result{all.trials} \result[low]{dice/idle.same}`))

	notes := notesOn("dice/a", "a.typ", `#import "values.typ": values; #values.at("dice/a.same").high #values.at("dice/a.worst").bounds`)
	require.Len(t, notes, 1)
	assert.Contains(t, notes[0], `values.at("dice/a.same").high has nothing to print, because the trials give it neither a confidence interval nor a range`)

	notes = notesOn("dice/once", "a.tex", `\result[low]{dice/once.mean}`)
	require.Len(t, notes, 1)
	assert.Contains(t, notes[0], "the experiment has only one trial")
}

func TestRangeOfRunsKeepsItsOldFields(t *testing.T) {
	root := toy.Repository(t, map[string]string{"dice/a.yaml": strings.Replace(small("3"), "values: [", "values: [{id: worst, value: max(wait)}, ", 1)})
	require.NoError(t, os.MkdirAll(filepath.Join(root, "paper"), 0o755))
	require.NoError(t, os.WriteFile(filepath.Join(root, "paper/a.tex"), []byte(`\input{values}`), 0o644))
	begun(t, root, "dice/a")()
	tex, err := ReadKept(root, documents.ValuesTeX)
	require.NoError(t, err)
	old := readValues(documents.ValuesTeX, tex)
	require.NotEmpty(t, old["dice/a.worst (low)"])
	assert.Contains(t, string(tex), `\defineresult{least}{dice/a.worst}{`+old["dice/a.worst (low)"]+"}")
	assert.Contains(t, string(tex), `\defineresult{most}{dice/a.worst}{`+old["dice/a.worst (high)"]+"}")
	assert.NotContains(t, string(tex), `{least}{dice/a.mean}`)
}

func TestCitingAValueThatLeavesOutEventsGetsAWarning(t *testing.T) {
	const omitted = "Statistics of verdict_s lack the times of 9 of 30 crashes"
	partial := Value{ID: "a/b.c", omitted: omitted}
	assert.Contains(t, checkOmittedEvents(documents.Citation{Field: "measured"}, partial), "a/b.c doesn't cover every event. "+omitted+". ")
	assert.Empty(t, checkOmittedEvents(documents.Citation{Field: "unit"}, partial))
	partial.Measured = "≥ 2.0"
	assert.Empty(t, checkOmittedEvents(documents.Citation{Field: "measured"}, partial), "the sign says it")
	assert.Empty(t, checkOmittedEvents(documents.Citation{Field: "measured"}, Value{ID: "a/b.c", Reason: "measured 2 is at most 3"}))
}
