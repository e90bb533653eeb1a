package browser

import (
	"fmt"
	"net/url"
	"os"
	"slices"
	"strconv"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/datasets"
	"github.com/swimlab/swimlab/internal/checks/recorded"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/publish/serve"
)

// replayed makes the replay of a query without a browser.
func replayed(t *testing.T, query string) *serve.Embedding {
	t.Helper()
	s := checkout(t)
	store := datasets.Computed()
	pages, err := s.LivePages(store)
	require.NoError(t, err)
	values, err := url.ParseQuery(query)
	require.NoError(t, err)
	o, err := serve.ParseEmbedding(values)
	require.NoError(t, err)
	f, err := serve.RecordEmbedding(t.Context(), o, s.Environment(store, pages.Cells))
	require.NoError(t, err)
	return f
}

// What the page predicts is what Go predicts: in a straight line, along a great
// circle, with heights and with adjustments.
func TestThePagePredictsWhatGoPredictsInABrowser(t *testing.T) {
	b := newBrowser(t)
	for _, query := range []string{
		"dataset=synthetic-internet&hosts=40&space=3D&samples=60",
		"dataset=synthetic-internet&hosts=40&space=sphere&radius=80ms&samples=60",
		"dataset=synthetic-internet&hosts=40&space=sphere%2Bheight&radius=120ms&samples=60",
		"experiment=attacks2006/disorder&cell=dataset%3Dsynthetic-internet+share%3D0.1+guards%3Dserf",
	} {
		f := replayed(t, query)
		b.open("/coordinates?" + query + "&t=0")
		for _, frame := range []int{0, 100, 239} {
			b.scrub(strconv.Itoa(frame))
			b.until(fmt.Sprintf(`live.moment.at === %d`, frame)) // it has been drawn
			predicted := value[[]float64](b, `Array.from({ length: 40 }, (_, j) => live.moment.predicted(7, j))`)
			measured := value[[]float64](b, `Array.from({ length: 40 }, (_, j) => live.moment.measured(7, j))`)
			for j := range 40 {
				if j != 7 { // how far a node is from itself nobody asks
					require.InDelta(t, f.Predicted(frame, 7, j), predicted[j], 1e-9, "%s, frame %d, to %d", query, frame, j)
				}
				require.Equal(t, f.Measured(frame, 7, j), measured[j])
			}
			assert.InDelta(t, float64(f.Median[frame]), value[float64](b, `live.moment.value(live.scene.replay.median)`), 1e-9)
		}
	}
	b.stayedHome()
}

func TestASphereIsDrawnAndTurnsInABrowser(t *testing.T) {
	b := newBrowser(t)
	const query = "dataset=synthetic-internet&hosts=60&space=sphere&radius=100ms&samples=120"
	f := replayed(t, query)
	b.open("/coordinates?" + query + "&t=end&theme=light")
	assert.Contains(t, b.text("#subline"), "60 nodes of synthetic-internet · sphere of 100ms")
	// Most nodes are on the side that is seen first.
	const near = `Array.from(live.scene.depth).filter((d) => d >= 0).length`
	assert.Greater(t, value[int](b, near), 30)
	// Behind the rim the globe dims what it shows: a pixel off the globe is the stage's.
	assert.True(t, value[bool](b, `live.scene.globe.rim > 150`))

	// Its nearest by coordinate is nearest along the globe.
	nearest := 1
	for j := 1; j < 60; j++ {
		if f.Measured(239, 0, j) > 0 && f.Predicted(239, 0, j) < f.Predicted(239, 0, nearest) {
			nearest = j
		}
	}
	b.do(evaluate(`{ const f = document.getElementById("find"); f.value = live.scene.replay.places[0].name; f.dispatchEvent(new Event("change")); }`))
	b.until(`document.querySelector("#node table td")?.textContent === ` + fmt.Sprintf("%q", f.Nodes[nearest].Name))

	// It turns by hand, and the address keeps how.
	yaw := value[float64](b, `live.camera.yaw`)
	b.do(chromedp.KeyEvent("a"), chromedp.KeyEvent("a"))
	assert.InDelta(t, yaw-0.24, value[float64](b, `live.camera.yaw`), 1e-6)
	address := value[string](b, `location.pathname + location.search`)
	for _, part := range []string{"space=sphere", "radius=100ms", "yaw=", "t=end", "theme=light"} {
		assert.Contains(t, address, part)
	}
	b.open(address)
	b.text("#subline")
	assert.InDelta(t, yaw-0.24, value[float64](b, `live.camera.yaw`), 1e-3)

	// It turns by itself, and stops.
	b.do(chromedp.KeyEvent("r"))
	turned := value[float64](b, `live.camera.yaw`)
	b.until(fmt.Sprintf(`live.camera.yaw < %v - 0.05`, turned))
	assert.Contains(t, value[string](b, `location.search`), "turning=true")
	b.do(chromedp.KeyEvent("r"))
	assert.NotContains(t, value[string](b, `location.search`), "turning")
	b.stayedHome()
}

func TestATrialOfADefinitionIsChosenAndShowsItsNewcomersInABrowser(t *testing.T) {
	b := newBrowser(t)
	b.open("/coordinates?dataset=synthetic-internet&hosts=20&samples=10&t=0")
	b.do(evaluate(`{ const e = document.querySelector("[name=experiment]"); e.value = "vivaldi2004/newcomers"; e.dispatchEvent(new Event("change", { bubbles: true })); }`))
	b.until(`document.documentElement.dataset.state === "ready" && live.scene.replay.title === "vivaldi2004/newcomers, step=constant"`)
	b.do(evaluate(`{ const e = document.querySelector("[data-axis=step]"); e.value = "adaptive"; e.dispatchEvent(new Event("change", { bubbles: true })); }`))
	b.until(`document.documentElement.dataset.state === "ready" && live.scene.replay.title === "vivaldi2004/newcomers, step=adaptive"`)
	b.scrub("0")
	const there = `live.scene.replay.places.filter((_, i) => live.moment.there(i)).length`
	b.until(`live.moment.at === 0`)
	assert.Equal(t, 200, value[int](b, there))
	assert.Empty(t, b.text("#event"))
	assert.Contains(t, b.text("#legend"), "joins later (200)")

	b.do(chromedp.Click(chromedp.CSS("#events button")))
	b.until(there + ` === 400`)
	assert.Equal(t, "at 1000 s: 200 nodes join", b.text("#event"))
	shocked := b.medianError()
	b.do(chromedp.KeyEvent(kb.End))
	b.until(`live.moment.at === 239`)
	assert.Less(t, b.medianError(), shocked/2)
	assert.Equal(t, "1300 s", b.text("#clock"))

	address := value[string](b, `location.pathname + location.search`)
	b.open(address)
	assert.Equal(t, "vivaldi2004/newcomers, step=adaptive", b.text("#title"))
	assert.Equal(t, "1300 s", b.text("#clock"))
	b.stayedHome()
}

func TestLiarsAndSlowLinksAreMarkedInABrowser(t *testing.T) {
	b := newBrowser(t)
	b.open("/coordinates?experiment=attacks2006/disorder&cell=dataset%3Dsynthetic-internet+share%3D0.2+guards%3Dnone&t=end")
	assert.Equal(t, "pairs of honest nodes", b.text("#judged"))
	assert.Regexp(t, `malicious \(\d+\)`, b.text("#legend"))
	assert.Regexp(t, `^at 250 samples per node: \d+ nodes begin to lie: disorder$`, b.text("#event"))
	harmed := b.medianError()
	b.do(chromedp.Click(chromedp.CSS("#events button")))
	b.until(`live.moment.at < 200`)
	assert.Greater(t, harmed, 2*b.medianError())

	b.open("/coordinates?experiment=vivaldi2004/change&cell=step%3Dadaptive&t=end")
	assert.Contains(t, b.text("#legend"), "behind the link that becomes slower (8)")
	assert.Equal(t, "at 600 s: the uplink of stub 0 returns to normal", b.text("#event"))
	b.stayedHome()
}

func TestThePageSaysOfWhichExperimentsThereIsNoReplay(t *testing.T) {
	recorded.Store(t) // without the sets, their experiments have no replay either
	b := newBrowser(t)
	b.do(chromedp.Navigate(b.base+"/coordinates?experiment=vivaldi2004/triangle-inequality"), chromedp.WaitReady(chromedp.CSS(`html[data-state="wrong"]`)))
	assert.Contains(t, b.text("#notice"), "there is nothing to replay, because these metrics only describe the dataset")
	assert.Contains(t, b.text("#notice"), "You can replay attacks2006/disorder, ")
	assert.NotContains(t, b.text("#notice"), "eigenvalues")
	// A replay that was there before does not stay behind the words.
	b.open("/coordinates?dataset=synthetic-internet&hosts=20&samples=10&t=0")
	b.do(evaluate(`{ const f = document.getElementById("controls"); f.noValidate = true; f.elements.hosts.value = "2"; f.elements.hosts.dispatchEvent(new Event("change", { bubbles: true })); f.requestSubmit(); }`))
	b.until(`document.documentElement.dataset.state === "wrong"`)
	assert.Empty(t, b.text("#headline"))
	cannot := value[[]string](b, `[...document.querySelectorAll("[name=experiment] option")].filter((o) => o.disabled).map((o) => o.value)`)
	listed := value[[]string](b, `[...document.querySelectorAll("#cannot li")].map((li) => li.textContent)`)
	require.Len(t, listed, len(cannot))
	why := map[string]string{
		"currey2019/free-coordinates": "the Membership page", "ledlie2007/detours": "nothing to replay",
		"vivaldi2004/eigenvalues": "nothing to replay", "vivaldi2004/triangle-inequality": "nothing to replay", "vivaldi2004/king": "king1740",
		"vivaldi2004/convergence-loopback": "the Membership page",
	}
	for i, id := range cannot {
		reason, known := why[id]
		require.True(t, known, id)
		assert.Contains(t, listed[i], reason, id)
		delete(why, id)
	}
	assert.Empty(t, why)
}

// What a page's stories tell is a trial that there is.
func TestStoriesAreOfTrialsThatThereAre(t *testing.T) {
	b := newBrowser(t)
	s := checkout(t)
	pages, err := s.LivePages(datasets.Computed())
	require.NoError(t, err)
	b.open("/coordinates?dataset=synthetic-internet&hosts=20&samples=10&t=0")
	stories := value[[]string](b, `[...document.querySelectorAll("#story option")].map((o) => o.value).filter(Boolean)`)
	require.NotEmpty(t, stories)
	resolve := pages.Cells.Resolver(run.Seed)
	for _, story := range stories {
		values, err := url.ParseQuery(story)
		require.NoError(t, err)
		o, err := serve.ParseEmbedding(values)
		require.NoError(t, err, story)
		if o.Experiment != "" {
			spec, err := resolve(o.Experiment, o.Cell, 1)
			require.NoError(t, err, story)
			assert.NoError(t, serve.CheckEmbedding(spec), story)
		}
	}
	b.do(evaluate(`{ const s = document.getElementById("story"); s.value = [...s.options].find((o) => o.value.includes("change")).value; s.dispatchEvent(new Event("change", { bubbles: true })); }`))
	b.until(`document.documentElement.dataset.state === "ready" && live.scene.replay.title === "vivaldi2004/change, step=adaptive"`)
	b.stayedHome()
}

// A globe has to be as smooth as a plane.
func TestFramesOfAGlobeWithFiveHundredNodesAreCounted(t *testing.T) {
	if os.Getenv("SWIMLAB_PLATFORMS") == "" {
		t.Skip("it measures a browser; make platforms runs it")
	}
	b := newBrowser(t)
	b.open("/coordinates?dataset=synthetic-internet:500&hosts=500&samples=60&space=sphere&t=0")
	require.Equal(t, 500, value[int](b, `live.moment.n`))
	b.do(chromedp.Click(chromedp.CSS("#play")))
	frames := b.get(chromedp.Evaluate[[]float64](countFrames, chromedp.EvalAwaitPromise))
	slices.Sort(frames)
	t.Logf("drawing the last of them took %.1f ms", value[float64](b, `live.player.cost`))
	t.Logf("500 nodes on a globe, drawn in software: a frame every %.1f ms (median), %.1f ms (19 of 20)", frames[15], frames[28])
	b.stayedHome()
}
