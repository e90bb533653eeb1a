package browser

import (
	"bytes"
	"fmt"
	"net/url"
	"strconv"
	"testing"

	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/experiments"
	"github.com/swimlab/swimlab/internal/publish/serve/essay"
)

// steppedClock takes over the essay's animation loop, so that the reader's time passes only when a test calls pass(seconds).
const steppedClock = `{
	const request = requestAnimationFrame;
	let now = 0, next;
	globalThis.requestAnimationFrame = (f) => f.name === "advanceClocks" ? void (next = f) : request(f);
	globalThis.pass = (seconds) => { for (let i = 0; i < 4 * seconds; i++) next(now += 250); };
}`

// openPlayingEssay opens the start page with motion, on a stepped clock.
func (b *browser) openPlayingEssay() {
	b.call(page.AddScriptToEvaluateOnNewDocument, page.AddScriptToEvaluateOnNewDocumentParams{Source: steppedClock})
	b.open("/index.html")
}

func TestTheFirstScreenPlaysTheAttack(t *testing.T) {
	b := newBrowser(t)
	b.openPlayingEssay()
	f := b.scrollToFigure("incident")
	count := func(remedy string) int {
		n, err := strconv.Atoi(f.read("[data-remedy=" + remedy + "] .count"))
		require.NoError(t, err)
		return n
	}
	assert.Zero(t, count("none"))
	f.run("figure", "pass(10)")
	assert.Greater(t, count("none"), 10*(count("all")+1))
	for _, size := range [][2]int64{{1280, 720}, {390, 700}} {
		b.do(chromedp.EmulateViewport(size[0], size[1]))
		f.run("figure", "scrollTo(0, 0)")
		assert.Less(t, value[float64](b, f.find(".key")+".getBoundingClientRect().bottom"), float64(size[1]))
	}

	b.openEssay("")
	f = b.scrollToFigure("incident")
	still := count("none")
	assert.Positive(t, still, "with reduced motion, the figure shows the result")
	f.run("figure", "pass(10)")
	assert.Equal(t, still, count("none"))
}

func TestTheEssaysAttackIsTheExperimentsFirstTrial(t *testing.T) {
	pages, err := livePages()
	require.NoError(t, err)
	for _, remedy := range essay.Remedies {
		want, err := pages.Replays["cluster"](t.Context(), url.Values{"experiment": {essay.AttackExperiment}, "cell": {"lifeguard=" + remedy}})
		require.NoError(t, err)
		got, err := pages.Replays["attack"](t.Context(), url.Values{"remedy": {remedy}})
		require.NoError(t, err)
		assert.True(t, bytes.Equal(want, got), "%s: update essay.AttackTrial to match the experiment's definition", remedy)
	}
}

func TestEveryTaskPaysOffWithinTenSeconds(t *testing.T) {
	b := newBrowser(t)
	b.openPlayingEssay()
	names := value[[]string](b, `[...document.querySelectorAll("section:not([hidden]) [data-figure]")].map(e => e.dataset.figure)`)
	require.NotEmpty(t, names)
	for _, name := range names {
		f := b.scrollToFigure(name)
		b.awaitFrame() // Its clock runs once the page has seen it come into sight.
		for i := range value[int](b, f.find("figure")+`.querySelectorAll(".task").length`) {
			task := fmt.Sprintf(":nth-child(%d of .task) ", i+1)
			f.run(task+".show", "e.click()")
			assert.Empty(t, f.read(task+"output"), name)
			f.run("figure", "pass(11)") // The example begins a second before its action.
			assert.Contains(t, f.read(task+"output"), "Done.", name)
			if name == "timeout" {
				assert.Equal(t, []string{"crash", "overload"}[i], f.read("label:has(:checked)"), "the tool matches the picture")
				assert.Contains(t, f.read(".task output"), "Others confirmed", "the first task keeps its outcome")
			}
		}
	}

	f := b.scrollToFigure("slow")
	b.awaitFrame()
	f.run(".again", "e.click(); pass(11)")
	assert.Empty(t, f.read(".task output"), "a slow replay doesn't hurry")
	f.run(".speed", `e.value = "1"`)
	f.run(".show", "e.click()")
	f.run("figure", "pass(11)")
	assert.Equal(t, "12.0 s", f.read(".clock"), "nor does a speed that the reader chose")
}

func TestTheAttackAndTheSlowObserverFitAPhoneWithTheirResults(t *testing.T) {
	b := newBrowser(t)
	b.do(chromedp.EmulateViewport(390, 700))
	b.openEssay("?attack=buddy&slow=2:overload:2&slow.t=41")
	f := b.scrollToFigure("attack")
	assert.Equal(t, f.read("[data-remedy=none] .count"), f.read(".chosen .count"), "the text says that the buddy system doesn't help")
	assert.Less(t, value[float64](b, f.find("figure")+".offsetHeight"), 700.0)
	assert.LessOrEqual(t, value[int](b, "document.documentElement.scrollWidth"), 390)

	f = b.scrollToFigure("slow")
	assert.Contains(t, f.read(".task output"), "Done")
	assert.Contains(t, f.read(".inbox"), "Unread")
	assert.Less(t, value[int](b, f.find(".task")+".offsetTop"), value[int](b, f.find(".inspector")+".offsetTop"))
}

func TestASecondTasksResultFitsAPhone(t *testing.T) {
	b := newBrowser(t)
	b.do(chromedp.EmulateViewport(390, 760))
	b.openEssay("")
	for _, name := range []string{"gossip", "timeout", "health", "partition"} {
		f := b.scrollToFigure(name)
		f.run(".task .show", "e.click()")
		f.run(".task + .task .show", "e.click()")
		f.run("figure", "e.scrollIntoView()")
		assert.Equal(t, f.read(".task + .task output"), f.read(".task-result"), name)
		assert.True(t, value[bool](b, f.find(".task-result")+".checkVisibility()"), name)
		assert.Less(t, value[float64](b, f.find(".task-result")+".getBoundingClientRect().bottom"), 760.0, name)
		f.run(".reset", "e.click()")
		assert.Empty(t, f.read(".task-result"), name)
	}
}

func TestOnlyTheLoadBalancersBelieveTheEssaysFalsePositives(t *testing.T) {
	results, err := experiments.Run("extends: " + essay.AttackExperiment + "\ntrials: {standard: 1}")
	require.NoError(t, err)
	for _, remedy := range essay.Remedies {
		assert.Equal(t, []float64{0}, results.Values("false_positives_at_healthy", "lifeguard="+remedy), "%s: update the essay's text", remedy)
	}
}

func TestLifeguardsChartsShowOneIdeaEach(t *testing.T) {
	b := newBrowser(t)
	b.openEssay("?timeout=2:overload:2&timeout.t=60&health=2:overload:2&health.t=40")
	assert.True(t, value[bool](b, `document.querySelector("#paper-rules").hidden`))
	timers := b.scrollToFigure("timeout").read(".history")
	assert.Contains(t, timers, "declares C dead. Timeout: 192 → 91 → 32 s")
	assert.Contains(t, timers, "Overloaded C suspects E. Timeout: 192 s, unconfirmed")
	assert.Equal(t, "4", b.scrollToFigure("health").read(".value.overloaded"))
}

func TestALinkRestoresThePredictionOnTheWorldMap(t *testing.T) {
	b := newBrowser(t)
	b.openEssay("?world.from=Tokyo&world.to=Lima&world.t=nonsense#world")
	f := b.scrollToFigure("world")
	f.press(".scrub", kb.End)
	var predicted, across, fromHeight, toHeight, measured int
	_, err := fmt.Sscanf(f.read("output"), "From Tokyo to Lima, the predicted round trip is %d ms: %d on the map, plus heights of %d and %d. "+
		"The real one takes %d ms", &predicted, &across, &fromHeight, &toHeight, &measured)
	require.NoError(t, err, f.read("output"))
	assert.InEpsilon(t, measured, predicted, 0.5)
	assert.Contains(t, f.read(".regions"), "Oceania")
}

func TestTheKeyboardReachesLinksAndScrollingBlocks(t *testing.T) {
	b := newBrowser(t)
	b.openEssay("")
	f := b.scrollToFigure("gossip")
	assert.Equal(t, 1, value[int](b, f.find("figure")+`.querySelectorAll(".link[tabindex='0']").length`))
	f.press(target("cut:0:1"), kb.ArrowLeft+kb.Enter)
	assert.Contains(t, value[string](b, "location.search"), "cut:8:9")

	b.do(chromedp.EmulateViewport(390, 700), chromedp.Navigate(b.base+"/source/RFC.md"))
	b.awaitFrame()
	const scrolling = `[...document.querySelectorAll("pre, table")].filter(e => e.scrollWidth > e.clientWidth)`
	assert.Positive(t, value[int](b, scrolling+".length"))
	assert.True(t, value[bool](b, scrolling+".every(e => e.tabIndex === 0 && e.hasAttribute('tabindex'))"))
}
