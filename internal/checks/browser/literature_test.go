package browser

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/publish"
)

// A reader begins with a question, goes to a paper and on to one that it cites, by mouse and
// by keyboard. Each step has an address.
func TestAReaderWalksFromAQuestionToAPaperInABrowser(t *testing.T) {
	b := newBrowser(t)
	b.open("/literature.html")
	assert.Equal(t, "How does one slow member hurt the others?", b.text(".answers article:not([hidden]) h2"))
	lit := `[...document.querySelectorAll("svg .paper.on")].map(p => p.dataset.paper).sort().join(" ")`
	assert.Equal(t, "currey2019 lifeguard2018 swim2002", value[string](b, lit))

	b.do(chromedp.Click(chromedp.CSS(`.answer:not([hidden]) a[href$="/lifeguard2018"]`)))
	b.until(`location.hash === "#slow-member/lifeguard2018"`)
	assert.Contains(t, b.text(".answers article:not([hidden])"), "repro run lifeguard2018/...")
	assert.Contains(t, value[string](b, lit), "chen2000", "what it cites is lit, too")

	b.do(evaluate(`document.querySelector('svg [data-paper="swim2002"]').focus()`), chromedp.KeyEvent(kb.Enter))
	b.until(`location.hash === "#swim2002"`)
	assert.Contains(t, b.text(".answers article:not([hidden]) h2"), "SWIM")
	b.do(chromedp.NavigateBack())
	b.until(`!document.getElementById("lifeguard2018").hidden`)
	assert.Empty(t, value[string](b, `[...document.querySelectorAll("a[href*='github.com/swimlab']")].join(" ")`), "nothing of ours needs a connection")
	b.do(chromedp.Click(chromedp.CSS(`#lifeguard2018 a[href="#open-questions"]`)))
	b.until(`!document.getElementById("open-questions").hidden`)
	b.do(chromedp.Click(chromedp.CSS(`#open-questions a[href$="docs/change-a-protocol.md"]`)), chromedp.WaitReady(chromedp.CSS(".document h1")))
	if folder := os.Getenv("SWIMLAB_PICTURES"); folder != "" { // to look at them
		for name, size := range map[string][2]int64{"literature-wide": {1400, 860}, "literature-phone": {420, 800}} {
			for _, at := range []string{"", "#vivaldi2004"} {
				b.do(chromedp.EmulateViewport(size[0], size[1]), chromedp.Navigate("about:blank"), chromedp.Navigate(b.base+"/literature.html"+at), chromedp.WaitReady(chromedp.CSS(`html[data-state="ready"]`)))
				png := b.get(chromedp.CaptureScreenshot())
				require.NoError(t, os.WriteFile(filepath.Join(folder, name+strings.Trim(at, "#")+".png"), png, 0o644))
			}
		}
	}
	b.stayedHome()
}

func TestTheMapOfCitationsHasAnAddressInABrowser(t *testing.T) {
	b := newBrowser(t)
	b.open("/report/literature.html#swim2002")
	b.do(chromedp.Focus(chromedp.CSS(".map select")), chromedp.KeyEvent(kb.ArrowDown))
	b.until(`location.href.endsWith("/literature.html?map=citations#swim2002")`)
	b.do(chromedp.Reload(), chromedp.WaitReady(chromedp.CSS(`html[data-state="ready"]`)))
	assert.Equal(t, "citations", value[string](b, `document.querySelector("svg:not([hidden]):has(.edge.on)").dataset.map`))
	b.do(chromedp.KeyEvent(kb.Escape))
	b.until(`document.activeElement.dataset.paper === "swim2002"`)
}

func TestTheReportsLiteratureWorksFromADiskInABrowser(t *testing.T) {
	b := newBrowser(t)
	page, err := publish.LiteratureOfReport(root, root+"/report")
	require.NoError(t, err)
	assert.Contains(t, page, `href="../docs/decisions.md#`)
	file := filepath.Join(t.TempDir(), "literature.html")
	require.NoError(t, os.WriteFile(file, []byte(page), 0o644))
	b.do(chromedp.Navigate("file://"+file+"#swim2002"), chromedp.WaitReady(chromedp.CSS(`html[data-state="ready"]`)))
	assert.Contains(t, b.text(".answers article:not([hidden])"), "repro run swim2002/...")
	assert.Positive(t, value[int](b, `document.querySelector("#swim2002 img").naturalWidth`), "the note's figure loads")
	assert.Equal(t, "literature.html index.html", value[string](b, `[...document.querySelectorAll("header a")].map(a => a.getAttribute("href")).join(" ")`))
	assert.Equal(t, "grid", value[string](b, `getComputedStyle(document.querySelector("main")).display`))
}

func TestAnOperatorFollowsTheNotesOfAQuestionInABrowser(t *testing.T) {
	b := newBrowser(t)
	b.open("/literature.html#operators")
	b.do(chromedp.Click(chromedp.CSS(`#operators a[href^='#']`)))
	for _, paper := range []string{"lifeguard2018", "serf", "demers1987"} {
		b.until(`!document.getElementById("` + paper + `").hidden`)
		b.do(chromedp.KeyEvent(kb.Enter))
	}
	b.until(`location.hash === "#operators/grayfailure2017"`)
	b.do(chromedp.Reload(), chromedp.WaitReady(chromedp.CSS(`html[data-state="ready"]`)))
	assert.Contains(t, b.text(".trail"), "What explains what I see? · 4 of 4")
	assert.Equal(t, "I run Consul or Serf. What explains what I see?", b.text(".questions [aria-current=true]"))
}

func TestLiteratureSaysThatALinkNamesNothing(t *testing.T) {
	b := newBrowser(t)
	for fragment, name := range map[string]string{"nonesuch": "nonesuch", "%E0": "%E0", "%E0:x": "%E0", "operators/nonesuch": "nonesuch"} {
		b.do(chromedp.Navigate("about:blank"))
		b.open("/literature.html#" + fragment)
		assert.Contains(t, b.text(".unknown"), "No question or paper is named “"+name+"”")
	}
	b.do(chromedp.Click(chromedp.CSS(`.questions a[href="#operators"]`)))
	b.until(`document.querySelector(".unknown").hidden`)
	for _, fragment := range []string{"", "#swim2002", "#operators/serf", "#vivaldi2004:what-we-found", "#swim%32002"} {
		b.do(chromedp.Navigate("about:blank"))
		b.open("/literature.html" + fragment)
		assert.True(t, value[bool](b, `document.querySelector(".unknown").hidden`), fragment)
	}
}

func TestLinkToASectionOfANoteOpensThatSection(t *testing.T) {
	b := newBrowser(t)
	b.do(chromedp.EmulateViewport(390, 720), chromedp.Navigate(b.base+"/source/vivaldi/README.md"))
	b.do(chromedp.Click(chromedp.CSS(`a[href$="what-we-found"]`)), chromedp.WaitReady(chromedp.CSS(`html[data-state="ready"]`)))
	b.awaitFrame()
	const paragraph = `[...document.querySelectorAll("#vivaldi2004:not([hidden]) p")].find(p => p.textContent.startsWith("We know these findings"))`
	assert.InDelta(t, 0, value[float64](b, paragraph+".getBoundingClientRect().top"), 30)
}
