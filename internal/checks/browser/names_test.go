package browser

import (
	"fmt"
	"testing"

	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// spyOnText gives each canvas a map named texts, from each text that it has drawn to the center of its last place.
const spyOnText = `{
	const { fillText } = CanvasRenderingContext2D.prototype;
	CanvasRenderingContext2D.prototype.fillText = function (text, x, y) {
		const m = this.measureText(text);
		(this.canvas.texts ??= {})[text] = [x + (m.actualBoundingBoxRight - m.actualBoundingBoxLeft) / 2, y + (m.actualBoundingBoxDescent - m.actualBoundingBoxAscent) / 2];
		fillText.call(this, text, x, y);
	};
}`

func (b *browser) spyOnText() {
	b.call(page.AddScriptToEvaluateOnNewDocument, page.AddScriptToEvaluateOnNewDocumentParams{Source: spyOnText})
}

// clickText clicks the middle of a text on a canvas. It needs [browser.spyOnText].
func (b *browser) clickText(canvas, text string) {
	b.Helper()
	at := value[[2]float64](b, fmt.Sprintf(`(c => { const r = c.getBoundingClientRect(), [x, y] = c.texts[%q]; return [r.x + x, r.y + y]; })(%s)`, text, canvas))
	b.do(chromedp.MouseClickXY(at[0], at[1]))
}

func TestClickingANameOnTheWorldMapChoosesThatCity(t *testing.T) {
	b := newBrowser(t)
	b.spyOnText()
	b.openEssay("")
	f := b.scrollToFigure("world")
	canvas, chosen := f.find("canvas"), f.find("[name=to]")+".selectedOptions[0].text"
	names := value[[]string](b, `Object.keys(`+canvas+`.texts).filter(text => !text.includes("ms RTT") && text !== "London")`)
	require.Greater(t, len(names), 20)
	for _, name := range names {
		f.run("[name=to]", `e.value = ""; e.dispatchEvent(new Event("change", { bubbles: true }))`) // A route moves the other names.
		b.clickText(canvas, name)
		assert.Equal(t, name, value[string](b, chosen))
	}
	last := names[len(names)-1]
	for _, end := range []string{last, "London"} {
		b.clickText(canvas, end)
		assert.Equal(t, last, value[string](b, chosen), "a click on %s, which is an end of the route", end)
	}
}

func TestClickingANameOnTheCoordinatesPageChoosesThatNode(t *testing.T) {
	b := newBrowser(t)
	b.spyOnText()
	b.open("/coordinates?dataset=synthetic-internet&samples=60&springs=none&t=end")
	b.awaitFrame()
	const canvas = `document.getElementById("stage")`
	names := value[[]string](b, `Object.keys(`+canvas+`.texts).filter(text => !text.includes("ms RTT"))`)
	require.Greater(t, len(names), 8)
	for _, name := range names[:8] {
		b.do(evaluate(`live.scene.chosen = live.scene.hovered = -1; live.player.draw(live.player.at)`))
		b.clickText(canvas, name)
		assert.Equal(t, name, value[string](b, `live.scene.replay.places[live.scene.chosen]?.city ?? ""`))
	}
}
