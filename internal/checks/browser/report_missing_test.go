package browser

import (
	"bytes"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab"
	"github.com/swimlab/swimlab/datasets"
	"github.com/swimlab/swimlab/internal/cli"
	"github.com/swimlab/swimlab/internal/publish/serve"
)

// publishedDefinition has a published figure, a published table, and a figure of its own.
const publishedDefinition = `version: 1
title: Load
source: {paper: swim2002, figure: "1"}
question: How many messages do members send?
system: {protocol: swim, preset: deployed}
run: {duration: 10s}
sweep: {members: [4, 6]}
trials: 3
measure: [messages_sent]
figures:
  - {name: fig1, title: Load, x: members, y: mean(messages_sent)}
  - {name: extra, title: Most load, x: members, y: max(messages_sent)}
tables:
  - {name: table2, title: Load, rows: [members], columns: [{label: messages, value: mean(messages_sent)}]}
claims:
  - {id: sends, statement: Members send messages., location: figure 1, known: read, published: 10, kind: at_least, measured: mean(messages_sent)}
controls:
  - {name: brief, change: the trial ends at once, set: {run.duration: 100ms}, trials: 3, fails: [sends]}
scorecard:
  - {item: Figure 1, shows: Members send messages, setup: same, effect: [sends]}
`

// freshClone is a project whose results are committed, but whose cache is empty. Only swim2002/stored has stored results.
type freshClone struct {
	*browser
	root string
}

func newFreshClone(t *testing.T) freshClone {
	root := t.TempDir()
	for name, text := range map[string]string{
		"experiments/swim2002/stored.yaml": publishedDefinition + "recompute: 1 repetition\n",
		"experiments/swim2002/fast.yaml":   strings.NewReplacer("10s", "12s", "Figure 1", "Figure 3", "fig1", "fig3").Replace(publishedDefinition),
		"paper/paper.typ":                  `#image("figures/swim2002-fast-fig3.svg")`,
	} {
		file := filepath.Join(root, name)
		require.NoError(t, os.MkdirAll(filepath.Dir(file), 0o755))
		require.NoError(t, os.WriteFile(file, []byte(text), 0o644))
	}
	c := freshClone{newBrowserFor(t, func() (serve.Config, error) { return cli.Checkout{Root: root}.LivePages(datasets.Computed()) }), root}
	elsewhere := t.TempDir()
	c.repro("reference", "swim2002/stored", "--results", elsewhere)
	c.repro("all", "--accept", "--results", elsewhere, "--report", t.TempDir())
	return c
}

func (c freshClone) repro(args ...string) {
	c.Helper()
	var said bytes.Buffer
	require.Zero(c, cli.Execute(swimlab.Source, append(args, "--root", c.root), &said, &said), &said)
}

// openPage has the report drawn as `repro serve` does, and opens an experiment's page.
func (c freshClone) openPage(id string) {
	c.Helper()
	var notes bytes.Buffer
	dir := cli.Checkout{Root: c.root, Report: c.report}.PrepareReport(swimlab.Source, &notes)
	if dir != c.report {
		c.Cleanup(func() { os.RemoveAll(dir) })
	}
	require.FileExists(c, filepath.Join(dir, id+".html"), &notes)
	c.do(chromedp.Navigate("file://" + filepath.Join(dir, id+".html")))
}

func (b *browser) count(selector string) int {
	b.Helper()
	return value[int](b, `document.querySelectorAll("`+selector+`").length`)
}

func TestPageIsDrawnFromStoredResultsBeforeAnyRun(t *testing.T) {
	c := newFreshClone(t)
	c.openPage("swim2002/stored")
	assert.Positive(t, value[int](c.browser, `document.querySelector("#swim2002-Figure-1 img").naturalWidth`))
	assert.Equal(t, []int{2, 1, 0, 0}, []int{c.count("figure"), c.count("#swim2002-stored-table2"), c.count(".missing"), c.count("form.change")})
	assert.Contains(t, c.text(".origin"), "stored results, which haven't been checked on this machine. To check them, run repro run swim2002/stored.")
	assert.NotContains(t, c.text(".origin"), "computed here")
	assert.Contains(t, value[string](c.browser, `document.querySelector(".claims").textContent`), "committed result", "no claim counts as checked")
	stored := c.text("#swim2002-stored-table2")

	c.repro("run", "swim2002/stored", "--report", c.report)
	c.openPage("swim2002/stored")
	assert.Contains(t, c.text(".origin"), "Trials: 2 computed here")
	assert.NotContains(t, c.text(".origin"), "committed")
	assert.Equal(t, stored, c.text("#swim2002-stored-table2"))
}

func TestPageWithoutDataShowsTheCommandInTheFiguresPlace(t *testing.T) {
	c := newFreshClone(t)
	c.openPage("swim2002/fast")
	const remedy = ": the trials haven't run on this machine. To run them, use repro run swim2002/fast."
	assert.Equal(t, "Data is missing for swim2002-fast-fig3"+remedy, c.text("#swim2002-Figure-3 .missing"))
	assert.Equal(t, "Data is missing for swim2002-fast-extra, swim2002-fast-table2"+remedy, c.text("main > .missing"))
	assert.Positive(t, value[int](c.browser, `document.querySelector("#swim2002-Figure-3 img").naturalWidth`))
	assert.Contains(t, c.text("#swim2002-Figure-3 figcaption"), "committed plot")

	c.repro("run", "swim2002/fast", "--report", c.report)
	c.openPage("swim2002/fast")
	assert.Equal(t, []int{2, 0}, []int{c.count("figure .chart"), c.count(".missing")})
	assert.NotContains(t, c.text("main"), "committed plot")
}
