package paper

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"unicode"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/text/table"
)

// pdflatex compiles a document that has values.tex, and returns its log.
func pdflatex(t *testing.T, packages []string, values []Value, body string) (log string, err error) {
	t.Helper()
	preamble := `\documentclass{article}`
	for _, name := range packages {
		if exec.CommandContext(t.Context(), "kpsewhich", name+".sty").Run() != nil {
			t.Skipf("pdflatex with the package %s is not installed", name)
		}
		preamble += `\usepackage{` + name + `}`
	}
	dir := t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(dir, "values.tex"), valuesLaTeX(values), 0o644))
	require.NoError(t, os.WriteFile(filepath.Join(dir, "paper.tex"), []byte(preamble+"\\input{values}\\begin{document}\n"+body+"\n\\end{document}\n"), 0o644))
	cmd := exec.CommandContext(t.Context(), "pdflatex", "-draftmode", "-interaction=nonstopmode", "-halt-on-error", "paper.tex")
	cmd.Dir = dir
	out, err := cmd.CombinedOutput()
	return string(out), err
}

func TestAnyLabelCompiles(t *testing.T) {
	t.Parallel()
	letters := []rune("大😀﷽")
	for r := ' '; r < 0x2800; r++ {
		if !unicode.IsControl(r) && (r < 0x500 || r >= 0x1e00) {
			letters = append(letters, r)
		}
	}
	labels, values, body := table.New("labels", "Δ ≠ ε"), []Value{}, ""
	for len(letters) > 0 {
		some := string(letters[:min(40, len(letters))])
		letters = letters[min(40, len(letters)):]
		labels.Add(some)
		id := "x." + strings.Repeat("a", len(values))
		values = append(values, Value{ID: id, Measured: "1", Unit: some})
		body += `\result[unit]{` + id + `} $\result[unit]{` + id + "}$\n\n"
	}
	tabular, err := labels.LaTeX()
	require.NoError(t, err)
	log, err := pdflatex(t, []string{"booktabs"}, values, tabular+body)
	assert.NoError(t, err, log[max(0, len(log)-1500):])
	assert.Equal(t, "大 ж", table.NotInLaTeX("Łódź ≠ Δ大ж大 µs # ą"))
}

func TestAResultIsANumberForOtherMacros(t *testing.T) {
	t.Parallel()
	values := []Value{{ID: "a/b.mean_wait", Measured: "12345.6", Low: "-0.5", Unit: "µs"}}
	log, err := pdflatex(t, []string{"siunitx", "hyperref"}, values, `
\section{Up to \result{a/b.mean_wait}, from \result[low]{a/b.mean_wait}}
\MakeUppercase{\result{a/b.mean_wait}} \result[low]{a/b.mean_wait} $\result[low]{a/b.mean_wait}\,\result[unit]{a/b.mean_wait}$
\num{\result{a/b.mean_wait}} \num[round-mode=places]{\result[low]{a/b.mean_wait}} \qty{\result{a/b.mean_wait}}{\second}
\typeout{twice \fpeval{2 * \result{a/b.mean_wait}}}
\typeout{negative \fpeval{\result[low]{a/b.mean_wait} * 3 - \result[low]{a/b.mean_wait}} \fpeval{\textwidth > 1} \fpeval{\fpeval{1-2}}}
\pdfstringdef\bookmark{\result[unit]{a/b.mean_wait}}\pdfstringdef\wanted{µs}\typeout{bookmark \ifx\bookmark\wanted whole\fi}
\setbox0\hbox{\result[low]{a/b.mean_wait}}\setbox1\hbox{$-$0.5}\typeout{minus \ifdim\wd0=\wd1 true\fi}`)
	require.NoError(t, err, log)
	assert.Contains(t, log, "twice 24691.2")
	assert.Contains(t, log, "negative -1 1 -1")
	assert.Contains(t, log, "bookmark whole")
	assert.Contains(t, log, "minus true")
	assert.NotContains(t, log, "Token not allowed in a PDF string")

	log, err = pdflatex(t, []string{"graphicx"}, values, `\result[high]{a/b.mean_wait}`)
	require.Error(t, err)
	assert.Contains(t, log, "No result a/b.mean_wait has the field high")
}

func TestLaTeXErrorSaysWhyAFieldIsMissing(t *testing.T) {
	t.Parallel()
	values := []Value{{ID: "a/b.same", Measured: "1"}, {ID: "a/b.tail", Measured: "3", Least: "1", Most: "4"}}
	for body, want := range map[string]string{
		`\result[high]{a/b.same}`: "because it has no interval",
		`\result[most]{a/b.same}`: "because its bounds are not a range",
		`\result[unit]{a/b.same}`: "has the field unit.",
		`\result{a/b.un_known}`:   "because no such value was measured",
	} {
		log, err := pdflatex(t, []string{"graphicx"}, values, `\typeout{range \result[least]{a/b.tail}-\result[most]{a/b.tail}}`+body)
		require.Error(t, err, body)
		assert.Contains(t, log, "range 1-4")
		assert.Contains(t, log, want)
	}
}
