package cli

import (
	"encoding/json"
	"html"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/lab/scorecard"
	"github.com/swimlab/swimlab/internal/text/provenance"
)

func TestAllOutputsGiveTheSameSummary(t *testing.T) {
	h := newHistory(t, 1)
	h.write(h.dir, "mine/README.md", "<!-- claims:begin -->\n<!-- claims:end -->\n")
	definition, _, _ := strings.Cut(h.fill(nearDefinition), "claims:")
	h.write(h.dir, "mine/experiments/mine/near.yaml", definition+`claims:
  - {id: mean, statement: Mean wait, location: here, known: read, published: 9.25, kind: agrees, repetitions: 5, measured: mean(wait)}
  - {id: far, statement: Long wait, location: here, known: read, published: 731, kind: agrees, repetitions: 5, measured: mean(wait)}
scorecard:
  - {item: Figure 1, shows: Short waits, numbers: [mean], setup: fitted}
  - {item: Figure 2, shows: Long waits, numbers: [far], setup: same}
`)
	outputs := map[string]string{"run": h.execute(h.dir, []string{"run", "mine/near"})}
	outputs["scorecard mine"] = h.execute(h.dir, []string{"scorecard", "mine"})
	files := h.read(filepath.Join(h.dir, "mine"), "README.md", "paper", "report")
	for _, name := range []string{"paper/claims.md", "report/index.html", "report/mine/near.html"} {
		outputs[name] = html.UnescapeString(regexp.MustCompile(`<[^>]*>`).ReplaceAllString(files[name], " "))
	}
	tables := map[string]string{
		"paper/claims.md": files["paper/claims.md"], "report/index.html": outputs["report/index.html"],
		"scorecard": h.execute(h.dir, []string{"scorecard"}), "markdown": h.execute(h.dir, []string{"scorecard", "--format", "markdown"}),
	}
	assert.Contains(t, files["README.md"], "the numbers match for 1 of them and don't match for 1")
	var paper map[string]struct { // The paper's table prints these fields.
		Lines []struct {
			Item, Shows string
			Summary     scorecard.Summary
			Row         struct{ Holds, Match, Footnotes string }
		}
	}
	require.NoError(t, json.Unmarshal([]byte(files["paper/scorecard.json"]), &paper))
	for i, want := range [][]string{{"Reproduced", "9.25", "Not checked", "Yes†", "numbers match"}, {"Not reproduced", "731", "Not checked", "No", "numbers don't match"}} {
		line := paper["mine"].Lines[i]
		s := line.Summary
		assert.Equal(t, want[:4], []string{s.Outcome, s.Published, line.Row.Holds, line.Row.Match + line.Row.Footnotes})
		var parts []string
		matches := strings.Replace(s.Explanation, "25%.", []string{"25% (calibrated).", "25%."}[i], 1)
		for _, part := range []string{line.Item, line.Shows, s.Metric, s.Published, s.Ours, "finding isn't checked", want[4], matches} {
			require.NotEmpty(t, part)
			parts = append(parts, regexp.QuoteMeta(part))
		}
		for name, text := range outputs {
			assert.Regexp(t, "(?i)"+strings.Join(parts, `(\W|paper|ours|from the world toy|the|and|but)+`), provenance.OneLine(text), name)
		}
		values := regexp.QuoteMeta(s.Published) + `(\W|ours)+` + regexp.QuoteMeta(s.Ours)
		match := line.Row.Match + `\W*` + line.Row.Footnotes
		row := line.Item + `\D+` + line.Row.Holds + `(\W+` + values + `\W+` + match + `|\W+` + match + `\D+` + values + `)` // The terminal has the values last.
		for name, text := range tables {
			assert.Regexp(t, row, provenance.OneLine(text), name)
		}
	}
}

func TestRunDrawsOnlyItsPageAndLinksOnlyCurrentOnes(t *testing.T) {
	h := newHistory(t, 1)
	runOne := func(experiment string) map[string]string {
		h.execute(h.dir, []string{"run", experiment})
		h.checkLinks(h.dir)
		return h.read(filepath.Join(h.dir, "mine/report"), ".")
	}
	const page = "mine/near.html"
	first := runOne("mine/near")
	assert.Empty(t, first["mine/more.html"])
	assert.Contains(t, runOne("mine/more")["index.html"], page)

	h.change("players")
	stale := runOne("mine/more")
	assert.NotContains(t, stale["index.html"]+stale["all-experiments.html"]+stale["all-claims.html"], page)
	assert.Equal(t, first[page], stale[page], "the earlier page stays on disk")

	served := h.read(h.completeReport(h.dir), ".")
	assert.Contains(t, served["index.html"], page)
	assert.NotEqual(t, first[page], served[page])
}

func TestFreshCloneServesTheCommittedResults(t *testing.T) {
	h := newHistory(t, 1)
	h.execute(h.dir, []string{"run", "mine/near"})
	for _, generated := range []string{"mine/.repro", "mine/report"} {
		require.NoError(t, os.RemoveAll(filepath.Join(h.dir, generated)))
	}
	served := h.read(h.completeReport(h.dir), ".")
	assert.Regexp(t, `(?s)Showing the committed results.*Figure 1.*Numbers don&#39;t match`, served["index.html"])
	assert.NotEmpty(t, served["mine/near.html"])
	assert.NoDirExists(t, filepath.Join(h.dir, "mine/report"))
}

func TestServeDrawsTheReportOnceABrokenDefinitionIsFixed(t *testing.T) {
	h := newHistory(t, 1)
	var notes strings.Builder
	s := h.newSession(h.dir)
	defer h.installProgram(s)()
	require.Zero(t, s.execute([]string{"list", "--root", filepath.Join(h.dir, "mine")}, &notes, &notes))
	full := &fullReport{session: s, notes: &notes}
	defer full.removeTemporary()

	h.write(h.dir, "mine/experiments/mine/near.yaml", "title: [")
	require.False(t, hasIndex(full.prepare()))
	h.write(h.dir, "mine/experiments/mine/near.yaml", h.fill(nearDefinition))
	full.retryAt = time.Time{}
	assert.True(t, hasIndex(full.prepare()), notes.String())
}
