package browser

import (
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
)

// essayFigure is a figure of the start page, as a reader handles it. Its methods take selectors within it.
type essayFigure struct {
	b    *browser
	name string
}

// openEssay opens the start page with reduced motion, under which a figure's clock moves only when it is told to.
func (b *browser) openEssay(query string) {
	b.Helper()
	b.call(emulation.SetEmulatedMedia, emulation.SetEmulatedMediaParams{Features: []*emulation.MediaFeature{{Name: "prefers-reduced-motion", Value: "reduce"}}})
	b.open("/index.html" + query)
}

func (b *browser) scrollToFigure(name string) essayFigure {
	f := essayFigure{b, name}
	f.run("figure", "e.scrollIntoView()")
	// Its neighbours begin to load with the next frame. One that arrived later could move what a click aims at.
	b.awaitFrame()
	b.until(`!document.querySelector("figure[aria-busy=true]")`)
	f.run("figure", "e.scrollIntoView()")
	return f
}

// find is a JavaScript expression for an element.
func (f essayFigure) find(selector string) string {
	figure := fmt.Sprintf(`(document.querySelector("[data-figure=%[1]s]") ?? document.querySelector("#%[1]s figure"))`, f.name)
	return fmt.Sprintf(`%s.closest("section").querySelector(%q)`, figure, selector)
}

func (f essayFigure) awaitSimulator() { f.b.until(f.find("figure") + `.ariaBusy === "false"`) }

// run runs a script in which e is an element.
func (f essayFigure) run(selector, script string) {
	f.b.do(evaluate("{ const e = " + f.find(selector) + "; " + script + " }"))
	f.awaitSimulator()
}

func (f essayFigure) read(selector string) string {
	return value[string](f.b, f.find(selector)+".textContent")
}

func (f essayFigure) locate(selector string) (x, y float64) {
	centre := value[[2]float64](f.b, "(r => [r.x + r.width / 2, r.y + r.height / 2])("+f.find(selector)+".getBoundingClientRect())")
	return centre[0], centre[1]
}

func (f essayFigure) click(selectors ...string) {
	for _, selector := range selectors {
		f.b.do(chromedp.MouseClickXY(f.locate(selector)))
		f.awaitSimulator()
	}
}

func (f essayFigure) press(selector, key string) {
	f.run(selector, "e.focus({ preventScroll: true })")
	f.b.do(chromedp.KeyEvent(key))
	f.awaitSimulator()
}

// solve sees a task unsolved to the end of the run, lets act solve it, and returns the outcome that the page tells.
func (f essayFigure) solve(task int, act func()) string {
	outcome := fmt.Sprintf(":nth-child(%d of .task) output", task)
	f.click(".reset")
	f.press(".scrub", kb.End)
	assert.Empty(f.b, f.read(outcome), f.name)
	f.press(".scrub", kb.Home)
	act()
	assert.Empty(f.b, f.read(outcome), "%s: the consequences are yet to come", f.name)
	f.press(".scrub", kb.End)
	return f.read(outcome)
}

func target(action string) string { return `[data-action="` + action + `"]` }

// solveEssay solves every task, and returns the outcomes.
func (b *browser) solveEssay() (outcomes []string) {
	b.openEssay("")
	expect := func(want, outcome string) {
		assert.Contains(b, outcome, want)
		outcomes = append(outcomes, outcome)
	}
	for _, c := range []struct {
		figure string
		task   int
		clicks []string
		want   string
	}{
		{"heartbeats", 1, []string{target("crash:1")}, "member B crashed. Each found out by itself"},
		{"ping", 1, []string{".step", ".message"}, "One lost ping"},
		{"helpers", 1, []string{target("cut:0:1")}, "passed it on"},
		{"gossip", 1, []string{target("crash:7")}, "learned it from gossip"},
		{"gossip", 2, []string{"[value=stall]", target("stall:3")}, "Member D is running"},
		{"suspicion", 1, []string{target("stall:4")}, "“E alive #1” overrode “E suspect #0”"},
		{"slow", 1, []string{target("overload:2")}, "lying in its inbox"},
		{"timeout", 1, []string{target("crash:0")}, "Others confirmed"},
		{"timeout", 2, []string{"[value=overload]", target("overload:1")}, "Member B read no confirmation"},
		{"health", 1, []string{target("crash:0")}, "its score stays at 0"},
		{"health", 2, []string{"[value=overload]", target("overload:4")}, "every 40 seconds instead of every 8"},
		{"partition", 1, []string{".split"}, "two clusters"},
		{"springs", 1, []string{target("lengthen:1:2") + " .reach", target("lengthen:2:4") + " .reach"}, "No map has such a triangle"},
	} {
		f := b.scrollToFigure(c.figure)
		expect(c.want, f.solve(c.task, func() { f.click(c.clicks...) }))
	}

	f := b.scrollToFigure("partition")
	assert.Equal(b, "Repair the network", f.read(".split"))
	f.click(".split")
	f.press(".scrub", kb.End)
	expect("it got through", f.read(".task + .task output"))

	f = b.scrollToFigure("world")
	assert.Empty(b, f.read(".task output"))
	f.click("canvas")
	expect("From London to", f.read(".task output"))

	f = b.scrollToFigure("spring")
	expect("pushed them apart", f.solve(1, func() {
		x, y := f.locate(`[data-id="1"]`)
		near, _ := f.locate(`[data-id="0"]`)
		b.do(chromedp.MouseEvent(chromedp.MousePressed, x, y, chromedp.ButtonLeft),
			chromedp.MouseEvent(chromedp.MouseMoved, near+50, y, chromedp.ButtonLeft),
			chromedp.MouseEvent(chromedp.MouseReleased, near+50, y, chromedp.ButtonLeft))
		b.until(`location.search.includes("move")`)
	}))

	f = b.scrollToFigure("tradeoff")
	f.press("[name=timeout]", kb.End)
	assert.Contains(b, f.read(".hint"), "too slow")
	f.press("[name=timeout]", strings.Repeat(kb.ArrowLeft, 3))
	expect("Done", f.read(".task output"))
	before := f.read(".false-positives")
	f.press("[name=loss]", kb.End)
	assert.NotEqual(b, before, f.read(".false-positives"))
	assert.Contains(b, value[string](b, "location.search"), "tradeoff.loss=35")
	expect("35%", f.read(".sliders"))
	assert.Contains(b, f.read("svg"), "15%", "the gray lines have labels")

	f = b.scrollToFigure("attack")
	assert.Empty(b, f.read(".task output"))
	f.press("select", "c") // confirmations
	expect("the false positives fall", f.read(".task output"))
	assert.Zero(b, value[int](b, `document.querySelectorAll("section:not([hidden]) .task:not(.solved)").length`))
	return outcomes
}

func TestAReaderSolvesEveryTaskOfTheEssay(t *testing.T) {
	b := newBrowser(t)
	b.solveEssay()
	b.do(chromedp.EmulateViewport(400, 800))
	assert.LessOrEqual(t, value[int](b, "document.documentElement.scrollWidth"), 400)
	b.stayedHome()
}

func TestALinkRestoresWhatAReaderDidByKeyboard(t *testing.T) {
	b := newBrowser(t)
	b.openEssay("?ping=1:crash:9")
	assert.Contains(t, b.scrollToFigure("ping").read(".problem"), "members from 0 to 4")

	f := b.scrollToFigure("suspicion")
	f.press(".step", kb.Enter)
	assert.Equal(t, "C pings E.", f.read(".caption"))
	f.press(".message .head", kb.Enter)
	f.press(".step", kb.Enter)
	f.press(target("stall:0"), kb.Enter)
	f.press(".back", kb.Enter)
	f.press(target("cut:1:3"), " ")
	f.press(target("inspect:1"), kb.Enter)
	assert.Contains(t, f.read(".inspector"), "A alive #0")
	f.press(".scrub", kb.End)
	log, query := f.read(".log"), value[string](b, "location.search")
	assert.Contains(t, log, "You drop a message from C to E")
	assert.NotContains(t, query, "stall", "acting in the past replaces later actions")

	b.openEssay(query)
	assert.Equal(t, log, b.scrollToFigure("suspicion").read(".log"))
}

func TestWhatAReaderDoesBeforeTheAnswerCounts(t *testing.T) {
	b := newBrowser(t)
	b.openEssay("")
	f := b.scrollToFigure("ping")
	// No answer can come while one script runs.
	f.run("figure", fmt.Sprintf(`for (const selector of [%[1]q, %[1]q, %[2]q, ".step"])
		e.querySelector(selector).dispatchEvent(new MouseEvent("click", { bubbles: true }))`, target("crash:1"), target("cut:0:2")))
	assert.Contains(t, value[string](b, "location.search"), "ping=0:crash:1,0:cut:0:2")
	assert.NotEqual(t, "0.0 s", f.read(".clock"))
	assert.Empty(t, f.read(".problem"))

	f = b.scrollToFigure("spring")
	f.click(`[data-id="1"]`, ".step")
	assert.NotContains(t, value[string](b, "location.search"), "move", "a click is no drag")
}

func TestShowMeShowsTheResultUnderReducedMotion(t *testing.T) {
	b := newBrowser(t)
	b.openEssay("?lifeguard=2:overload:2&lifeguard.t=9&slow=2:overload:2&slow.t=62#lifeguard")
	assert.InDelta(t, 0, value[float64](b, `document.querySelector("#paper-rules").getBoundingClientRect().top`), 100, "the link leads to its figure")
	assert.Contains(t, b.scrollToFigure("slow").read(".log"), "C hears “E alive #1”")
	f := b.scrollToFigure("lifeguard")
	assert.Contains(t, f.read(".log"), "C’s health score rises to 2: a ping every 24 s")
	f.run(".task + .task button", "e.click()")
	assert.Contains(t, f.read(".task + .task output"), "Others confirmed")
	assert.Regexp(t, `reads a confirmation about D: its wait falls from \d+ to \d+ s`, f.read(".log"))
	assert.Equal(t, "crash", f.read("label:has(:checked)"))
}

func TestAPassingMessageDoesNotTakeAMembersClick(t *testing.T) {
	b := newBrowser(t)
	b.openEssay("?gossip=0:stall:1&gossip.t=40#gossip") // A ping from 6 to 8 covers member 7.
	b.scrollToFigure("gossip").click(target("crash:7"))
	assert.Contains(t, value[string](b, "location.search"), "40:crash:7")
}

// followEssayLinks opens the lessons and notes that the start page links to.
func (b *browser) followEssayLinks() {
	b.openEssay("")
	links := value[[]string](b, `[...new Set([...document.querySelectorAll(".further a, #next p a")].map(a => a.href))].sort()`)
	assert.Len(b, links, 7+6+2+1, "lessons, notes, the RFC with one of its sections, and the verdict on the talk")
	for _, link := range links {
		b.do(chromedp.Navigate(link))
		wanted := ".document h1"
		if _, fragment, has := strings.Cut(link, "#"); has {
			wanted = ":is(article, h2)#" + fragment
		}
		assert.True(b, value[bool](b, fmt.Sprintf("Boolean(document.querySelector(%q))", wanted)), link)
	}
}

func TestTheEssayLinksToLessonsAndNotes(t *testing.T) { newBrowser(t).followEssayLinks() }

func TestHintsAndCaptionsFollowTheTask(t *testing.T) {
	b := newBrowser(t)
	b.openEssay("?helpers=2:crash:3&helpers.t=30#helpers")
	f := b.scrollToFigure("helpers")
	assert.Contains(t, f.read(".hint"), "one of the lines")
	f.run(".task button", "e.click()")
	assert.Empty(t, f.read(".hint"))
	assert.Regexp(t, `passes [BE]’s ack on to [BE]`, f.read(".caption"))
}

// At this instant, member I hears that both D and E are dead.
func TestCaptionNamesTheEventThatSolvesTheTask(t *testing.T) {
	b := newBrowser(t)
	b.openEssay("?gossip=3.134:stall:4&gossip.t=29.174#gossip")
	f := b.scrollToFigure("gossip")
	assert.Contains(t, f.read(".task + .task output"), "Member E is running")
	assert.Equal(t, "I hears “E dead”.", f.read(".caption"))
}
