package browser

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab"
	"github.com/swimlab/swimlab/datasets"
	"github.com/swimlab/swimlab/internal/cli"
	"github.com/swimlab/swimlab/internal/publish/serve"
)

// loadDefinition has a figure whose tooltip is wider than a phone.
const loadDefinition = `version: 1
title: Load
question: How many messages do members send?
system: {protocol: swim, preset: deployed}
run: {duration: 10s}
sweep:
  members: [4, 6, 8]
  config:
    - {name: members_that_probe_with_the_usual_period_of_one_second, set: {system.protocol_period: 1s}}
    - {name: slower, set: {system.protocol_period: 2s}}
trials: 3
measure: [messages_sent]
figures:
  - {name: load, title: Load, x: members, y: mean(messages_sent), series: config, y_axis: {label: Load, unit: messages}}
`

// openReport serves the report of a new workspace that has no ECharts. It also returns a function that runs repro there.
func openReport(t *testing.T) (b *browser, repro func(args ...string)) {
	workspace := t.TempDir()
	dir := filepath.Join(workspace, "experiments", "own")
	require.NoError(t, os.MkdirAll(dir, 0o755))
	require.NoError(t, os.WriteFile(filepath.Join(dir, "load.yaml"), []byte(loadDefinition), 0o644))
	b = newBrowserFor(t, func() (serve.Config, error) { return cli.Checkout{Root: workspace}.LivePages(datasets.Computed()) })
	repro = func(args ...string) {
		var said bytes.Buffer
		require.Zero(t, cli.Execute(swimlab.Source, append(args, "--root", workspace), &said, &said), &said)
	}
	repro("run", "own/load", "--report", b.report)
	b.do(chromedp.Navigate(b.base + "/report/own/load.html"))
	return b, repro
}

func TestFigureSaysHowToGetTooltips(t *testing.T) {
	b, _ := openReport(t)
	assert.Contains(t, b.text("figure"), "run repro assets and reload this page")
	assert.Positive(t, value[int](b, `document.querySelector("figure img").offsetHeight`))
	b.stayedHome()
}

func TestEarlierReportShowsWholeTooltipsOnceEChartsIsInstalled(t *testing.T) {
	script := os.Getenv("SWIMLAB_ECHARTS")
	if script == "" {
		t.Skip("SWIMLAB_ECHARTS does not name a copy of echarts.min.js")
	}
	b, repro := openReport(t)
	repro("assets", script)
	const tooltip = `[...document.querySelectorAll(".chart > div")].find(e => e.querySelector("b"))`
	type box struct{ Left, Top, Right, Bottom float64 }
	locate := func(element string) box { return value[box](b, element+`.getBoundingClientRect().toJSON()`) }
	for _, screen := range [][2]int64{{1280, 800}, {390, 720}} {
		b.do(chromedp.EmulateViewport(screen[0], screen[1]), chromedp.Reload())
		require.NotContains(t, b.text("figure"), "repro assets")
		b.do(evaluate(`document.querySelector(".live .chart").scrollIntoView()`))
		chart := locate(`document.querySelector(".chart")`)
		b.do(chromedp.MouseEvent(chromedp.MouseMoved, (chart.Left+chart.Right)/2, (chart.Top+chart.Bottom)/2))
		b.until(fmt.Sprintf(`%s?.style.opacity !== "0" && %[1]s?.getAnimations().length === 0`, tooltip))
		assert.Regexp(t, `(?i)members.* 6Load.*slower: [\d.]{1,4} messages( \[[\d.]{1,4}, [\d.]{1,4}\])?$`, value[string](b, tooltip+".textContent"))
		tip := locate(tooltip)
		isInside := chart.Left <= tip.Left && tip.Right <= chart.Right && chart.Top <= tip.Top && tip.Bottom <= chart.Bottom
		assert.True(t, isInside, "at %v, the tooltip %v leaves the chart %v", screen, tip, chart)
		assert.True(t, value[bool](b, `(e => e.scrollWidth <= e.clientWidth)(`+tooltip+`)`), "at %v, the text overflows", screen)
	}
	b.stayedHome()
}

func TestTooltipsHaveUnitsAndFewDigits(t *testing.T) {
	script := os.Getenv("SWIMLAB_ECHARTS")
	if script == "" {
		t.Skip("SWIMLAB_ECHARTS does not name a copy of echarts.min.js")
	}
	b, repro := openReport(t)
	repro("assets", script)
	b.do(chromedp.Reload())
	const tooltip = `(points => Object.assign(document.createElement("p"), { innerHTML: swimlab.tooltip("x", [], 0, "", false, "", %q)(points) }).textContent)`
	for _, c := range []struct{ point, unit, want string }{
		{`1.5838, 1.2293, 2.7834`, "% of SWIM", "1.58% of SWIM [1.23, 2.78]"},
		{`123456.7, null, null`, " bytes", "123457 bytes"},
		{`1.0012, 1.0004, 1.0021`, "", "1.001 [1, 1.002]"},
		{`0.00012345, 0, "∞"`, " s", "0.000123 s [0, ∞)"},
	} {
		shown := value[string](b, fmt.Sprintf(tooltip+`({ seriesName: "y", color: "red", value: [0.0625, %s] })`, c.unit, c.point))
		assert.Equal(t, "x 0.0625y: "+c.want, shown)
	}
}
