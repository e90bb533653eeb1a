package browser

import (
	"fmt"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/assert"
)

const newcomers = "experiment=vivaldi2004/newcomers&cell=step%3Dadaptive"

// edge returns the position of an element's "top" or "bottom" in the window.
func (b *browser) edge(selector, side string) float64 {
	b.Helper()
	return value[float64](b, fmt.Sprintf(`document.querySelector(%q).getBoundingClientRect().%s`, selector, side))
}

func TestNothingIsDrawnOverTheTextsOfCoordinates(t *testing.T) {
	b := newBrowser(t)
	b.spyOnText()
	for _, screen := range [][2]int64{{1280, 800}, {390, 720}} {
		b.do(chromedp.EmulateViewport(screen[0], screen[1]))
		b.open("/coordinates?" + newcomers + "&t=end")
		b.awaitFrame()
		assert.LessOrEqual(t, b.edge(".big", "bottom"), b.edge("#stage", "top")+0.5, screen)
		assert.LessOrEqual(t, b.edge("#stage", "bottom"), b.edge("#note", "top")+0.5, screen)
		assert.Greater(t, b.edge("#stage", "bottom")-b.edge("#stage", "top"), 250.0, screen)
		assert.InDelta(t, screen[1], b.edge(".transport", "bottom"), 1, "at %v, the playback bar is in view", screen)
		assert.GreaterOrEqual(t, value[float64](b, `(texts => texts.median[1] - texts.p90[1])(document.getElementById("chart").texts)`), 11.0, screen)
	}
}

func TestRejectedSettingsClearTheChartAndTheClock(t *testing.T) {
	b := newBrowser(t)
	const isBlank = `(c => new Set(new Uint32Array(c.getContext("2d").getImageData(0, 0, c.width, c.height).data.buffer)).size === 1)(document.getElementById("chart"))`
	b.open("/coordinates?dataset=synthetic-internet&hosts=20&samples=20&space=sphere&t=end")
	b.awaitFrame()
	assert.False(t, value[bool](b, isBlank))
	b.submit("[name=radius]", "100")
	assert.Contains(t, b.text("#notice"), "Radius")
	assert.True(t, value[bool](b, isBlank))
	assert.Empty(t, value[string](b, `document.getElementById("clock").textContent`))
	assert.Zero(t, b.at())

	b.submit("[name=radius]", "90ms")
	assert.Contains(t, b.text("#clock"), "samples per node")
	assert.False(t, value[bool](b, isBlank))
}

func TestCoordinatesNamesItsScenarioAfterAReload(t *testing.T) {
	b := newBrowser(t)
	const scenario = `document.getElementById("story").value`
	b.open("/coordinates?dataset=synthetic-internet&hosts=20&samples=10&t=0")
	assert.Empty(t, value[string](b, scenario))
	b.submit("#story", newcomers)
	b.reload()
	assert.Equal(t, newcomers, value[string](b, scenario))
	b.submit("[data-axis=step]", "constant")
	assert.Equal(t, "experiment=vivaldi2004/newcomers&cell=step%3Dconstant", value[string](b, scenario))

	// The scenarios with custom settings need a dataset that may not be here, so this one stands in for them.
	const small = "dataset=synthetic-grid:36&space=2D&time_step=adaptive"
	b.open("/coordinates?dataset=synthetic-grid:36&samples=10&t=0")
	b.do(evaluate(`document.getElementById("story").add(new Option("small", "` + small + `"))`))
	b.submit("#story", small)
	assert.Equal(t, small, value[string](b, scenario))
	assert.Contains(t, value[string](b, `location.search`), "samples=400", "a scenario resets the settings that it doesn't name")
	b.submit("[name=samples]", "10")
	assert.Empty(t, value[string](b, scenario))
}
