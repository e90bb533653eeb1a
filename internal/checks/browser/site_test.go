package browser

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab"
	"github.com/swimlab/swimlab/internal/cli"
)

// tries changes a parameter below a figure of the report, and returns what then stands there.
func (b *browser) tries(parameter, value string) string {
	b.Helper()
	b.do(chromedp.Navigate(b.base + "/report/swim2002/fig3a.html"))
	b.do(evaluate(fmt.Sprintf(`{ const f = document.querySelector("form.change").elements;
		f.key.value = %q; f.key.dispatchEvent(new Event("change")); f.value.value = %q; f.trials.value = 3; f.run.click(); }`, parameter, value)))
	b.until(`!document.querySelector("form.change [name=run]").disabled`)
	return b.get(chromedp.InnerHTML(chromedp.CSS("form.change output")))
}

// Somebody who has installed nothing opens the site from a folder, and a group runs: the
// same one that the server would send. So do trials with other parameters, below a figure.
func TestTheSiteRunsAGroupWithoutAServer(t *testing.T) {
	if os.Getenv("SWIMLAB_PLATFORMS") == "" {
		t.Skip("it compiles the simulator for WebAssembly; make platforms runs it")
	}
	b := newBrowser(t)
	var said bytes.Buffer
	results := t.TempDir()
	require.Zero(t, cli.Execute(swimlab.Source, []string{"run", "swim2002/fig3a", "--profile", "smoke", "--root", root, "--report", b.report, "--results", results}, &said, &said), &said)
	tried := b.tries("members", "8,64")
	assert.Contains(t, tried, "Your 3 trials with members = 8,64, not part of the results")
	assert.Equal(t, 4, strings.Count(tried, "<img"))
	assert.Equal(t, "--set system.members=eight: swim2002/fig3a: system.members: eight is not valid; expected a whole number", b.tries("members", "eight"))

	b.open("/membership?members=24&slow=1&blocked=16s")
	served := b.text("#headline")
	outcomes := b.solveEssay()

	dir := t.TempDir()
	require.Zero(t, cli.Execute(swimlab.Source, []string{"site", dir, "--profile", "smoke", "--root", root, "--results", results}, &said, &said), &said)
	b.base = "file://" + dir
	assert.Equal(t, tried, b.tries("members", "8,64"), "byte for byte")
	b.open("/membership.html?members=24&slow=1&blocked=16s")
	assert.Equal(t, served, b.text("#headline"))
	assert.Equal(t, outcomes, b.solveEssay())
	b.followEssayLinks()
	b.open("/membership.html")

	b.do(chromedp.Click(chromedp.CSS(`nav a[href="coordinates.html"]`)), chromedp.WaitReady(chromedp.CSS(`html[data-state="ready"] #w-pull`)))
	b.scrub("s.max")
	assert.Less(t, b.medianError(), 20.0)

	if folder := os.Getenv("SWIMLAB_PICTURES"); folder != "" { // to look at them
		for name, size := range map[string][2]int64{"wide": {1400, 860}, "phone": {420, 800}} {
			b.do(chromedp.EmulateViewport(size[0], size[1]), chromedp.Navigate(b.base+"/membership.html"), chromedp.WaitReady(chromedp.CSS(`html[data-state="ready"]`)))
			png := b.get(chromedp.FullScreenshot(100))
			require.NoError(t, os.WriteFile(filepath.Join(folder, name+".png"), png, 0o644))
		}
	}
}
