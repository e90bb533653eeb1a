package table

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// withIntervals returns a table in which each heading has a column of intervals.
func withIntervals(rows int, label string, headings ...string) Table {
	t := New("wide", "variant")
	row := []any{label}
	for _, heading := range headings {
		t.Columns = append(t.Columns, Column{Name: heading}, Column{Name: "95 % interval", Interval: true})
		row = append(row, Fixed(68.74, 2), Interval(Fixed(-12.11, 2), Fixed(169.37, 2)))
	}
	for range rows {
		t.Add(row...)
	}
	return t
}

var fourHeadings = []string{"Traffic between zones (kB/s)", "Traffic saved (%)", "Time until all know (periods)", "Extra delay (periods)"}

func TestLaTeXPutsIntervalsBelowTheirValuesOnlyInAWideTable(t *testing.T) {
	narrow, err := withIntervals(1, "a", "Time").LaTeX()
	require.NoError(t, err)
	assert.Contains(t, narrow, `a & 68.74 & {[}\ensuremath{-}12.11, 169.37] \\`)

	wide := withIntervals(1, "a", fourHeadings...)
	wide.Caveat = "Careful."
	wide.Rows[0][2] = Cell{}
	text, err := wide.LaTeX()
	require.NoError(t, err)
	assert.Contains(t, text, `\begin{tabular}{lrrrr}`)
	assert.Contains(t, text, `a & 68.74 & \begin{tabular}[t]{@{}r@{}}68.74\\\footnotesize {[}\ensuremath{-}12.11, 169.37]\end{tabular} &`)
	assert.Equal(t, 4, strings.Count(text, `{[}95\% CI]`))
	assert.Contains(t, text, `\parbox{\wd0}{\usebox0\par\smallskip\footnotesize\raggedright Careful.`, "a footnote is as wide as its table")

	tall, err := withIntervals(40, "Two bridges", fourHeadings[0]).LaTeX()
	require.NoError(t, err)
	assert.NotContains(t, tall, `\footnotesize`, "twice as many lines wouldn't fit the page")
}

func TestLaTeXTableFitsThePage(t *testing.T) {
	if exec.CommandContext(t.Context(), "kpsewhich", "booktabs.sty").Run() != nil {
		t.Skip("pdflatex with the package booktabs is not installed")
	}
	plain := New("plain", slices.Concat([]string{"members"}, fourHeadings, fourHeadings[:2])...)
	plain.Add(96, 1, 2, 3, 4, 5, 6)
	cases := []struct {
		table Table
		room  float64
	}{
		{withIntervals(3, "SWIM", fourHeadings[:2]...), columnWidth},
		{withIntervals(3, "SWIM", fourHeadings...), pageWidth},
		{withIntervals(3, "Zone-aware gossip with two bridges per zone", fourHeadings...), pageWidth},
		{withIntervals(40, "Two bridges", fourHeadings[0]), pageWidth},
		{plain, pageWidth},
	}
	document := `\documentclass{article}\usepackage{booktabs}\begin{document}`
	for _, c := range cases {
		text, err := c.table.LaTeX()
		require.NoError(t, err)
		document += `\linewidth=229pt \setbox0\hbox{` + text + `\unskip}\typeout{width \the\wd0}`
	}
	cmd := exec.CommandContext(t.Context(), "pdflatex", "-draftmode", "-interaction=nonstopmode", "-halt-on-error", "paper.tex")
	cmd.Dir = t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(cmd.Dir, "paper.tex"), []byte(document+`\end{document}`), 0o644))
	log, err := cmd.CombinedOutput()
	require.NoError(t, err, string(log))
	widths := regexp.MustCompile(`(?m)^width ([\d.]+)pt`).FindAllStringSubmatch(string(log), -1)
	require.Len(t, widths, len(cases))
	for i, c := range cases {
		width, err := strconv.ParseFloat(widths[i][1], 64)
		require.NoError(t, err)
		assert.LessOrEqual(t, width, c.room, "table %d", i)
		assert.InEpsilon(t, width, c.table.layOutForPrint().width(), 0.05, "the estimate for table %d", i)
	}
}
