package browser

import (
	"fmt"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
)

// change sets a control's value, as a reader would.
func (b *browser) change(selector, to string) {
	b.Helper()
	b.do(evaluate(fmt.Sprintf(`{ const e = document.querySelector(%q); e.value = %q;
		e.dispatchEvent(new Event("change", { bubbles: true })); }`, selector, to)))
}

// reload opens the URL that the page has written.
func (b *browser) reload() {
	b.Helper()
	b.open(value[string](b, `location.pathname + location.search`))
}

func TestMembershipLinkRestoresTheMoment(t *testing.T) {
	b := newBrowser(t)
	b.open("/membership")
	survivesReload := func(moment string) {
		shown := b.text(".explain")
		b.reload()
		assert.Equal(t, shown, b.text(".explain"), moment)
	}
	survivesReload("at the declaration")
	b.do(chromedp.KeyEvent(kb.Home))
	survivesReload("before the declaration")
	assert.Contains(t, b.text("#cases [aria-pressed=true]"), "declares healthy")

	b.change("#speed", "0.1")
	b.reload()
	assert.Equal(t, 0.1, value[float64](b, `live.player.speed`))
}

func TestNewTrialDropsTheOldViewFromTheURL(t *testing.T) {
	b := newBrowser(t)
	for page, old := range map[string]string{
		"/membership?members=8&t=20&observer=3":                        "t=20|observer=",
		"/coordinates?dataset=synthetic-internet&hosts=20&t=20&zoom=3": "t=20|zoom=",
	} {
		b.open(page)
		b.change("[name=seed]", "2")
		b.until(`document.documentElement.dataset.state === "ready"`)
		assert.NotRegexp(t, old, value[string](b, `location.search`))
	}
}

func TestRejectedSettingsClearThePreviousTrial(t *testing.T) {
	b := newBrowser(t)
	b.open("/membership")
	b.awaitFrame()
	b.change("[name=slow]", "30")
	b.until(`document.documentElement.dataset.state === "wrong"`)
	assert.Empty(t, value[string](b, `["headline", "subline", "blame", "cases"].map(id => document.getElementById(id).textContent).join("")`))
	b.change("#observer", "3")
	b.change("[name=slow]", "1")
	b.until(`document.documentElement.dataset.state === "ready"`)
	assert.Contains(t, b.text("#headline"), "is overloaded")
}

func TestPlayerLeavesKeysToCheckboxAndDialog(t *testing.T) {
	b := newBrowser(t)
	b.open("/membership")
	at := b.at()
	b.do(chromedp.Click(chromedp.CSS("#show-steps")), chromedp.KeyEvent(kb.ArrowRight))
	assert.Equal(t, at, b.at(), "the arrow keys scroll the diagram")

	b.do(chromedp.Click(chromedp.CSS("#steps button")), chromedp.Click(chromedp.CSS(".settings summary")),
		chromedp.Focus(chromedp.CSS("[name=lifeguard]")), chromedp.KeyEvent(" "))
	assert.True(t, value[bool](b, `document.querySelector("[name=lifeguard]").checked`))
}

func TestPausingTheWorldMapRecordsTheMoment(t *testing.T) {
	b := newBrowser(t)
	b.openEssay("")
	b.scrollToFigure("world").run(".play", "e.click(); e.click()") // It plays from the start, and pauses at once.
	assert.Contains(t, value[string](b, `location.search`), "world.t=0")
}
