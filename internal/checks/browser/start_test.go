package browser

import (
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
)

// says is what the text of the start page says now, once the simulator has answered.
func (b *browser) says(what string) string {
	b.Helper()
	b.until(`document.querySelector("` + what + `").textContent !== "…"`)
	return b.text(what)
}

// change gives a field of the start page another value, and waits for the text to change.
func (b *browser) change(field, value, answer string) {
	b.Helper()
	before := b.says(answer)
	b.do(chromedp.Evaluate(`{ const f = document.querySelector("`+field+`"); f.value = "`+value+`"; f.dispatchEvent(new Event("input", { bubbles: true })); }`, nil))
	b.until(`document.querySelector("` + answer + `").textContent !== "` + before + `"`)
}

func TestTheStartPageAnswersItsReader(t *testing.T) {
	b := newBrowser(t)
	b.open("/")
	const attack = "#attack [data-says=wrong]"
	assert.Regexp(t, `^are declared failed \d\d+ times in all`, b.says(attack))
	b.do(chromedp.EmulateViewport(420, 800))
	b.until(`[...document.querySelectorAll("html, main")].every(e => e.scrollWidth <= 420)`)
	b.do(chromedp.EmulateViewport(1400, 900))
	b.change("#attack [name=cell]", "lifeguard=all", attack)
	assert.Regexp(t, `never|once|twice`, b.says(attack))

	b.do(chromedp.ScrollIntoView("#probing", chromedp.ByQuery))
	assert.Equal(t, "0", b.says("#probing [data-says=suspected]"))
	b.change("#probing [name=loss]", "0.05", "#probing [data-says=suspected]")
	assert.Equal(t, "0", b.says("#probing [data-says=victims]"), "suspects deny")

	// By keyboard alone: a number, and then time.
	b.do(chromedp.ScrollIntoView("#springs", chromedp.ByQuery))
	converged := b.says("#springs [data-says=error]")
	b.do(chromedp.Focus("#springs [name=samples]", chromedp.ByQuery), chromedp.KeyEvent(kb.End), chromedp.KeyEvent(kb.Backspace))
	b.until(`document.querySelector("#springs [data-says=error]").textContent !== "` + converged + `"`)
	b.do(chromedp.Focus("#attack [type=range]", chromedp.ByQuery), chromedp.KeyEvent(kb.Home))
	assert.Equal(t, "0.0 s", b.text("#attack .clock"))

	b.do(chromedp.Click("#attack a.closer", chromedp.ByQuery), chromedp.WaitReady(`html[data-state="ready"] #headline`, chromedp.ByQuery))
	assert.Contains(t, b.text("#subline"), "currey2019/attack, lifeguard=all")
	b.stayedHome()
}
