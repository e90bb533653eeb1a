package browser

import (
	"context"
	"fmt"
	"net/http/httptest"
	"net/url"
	"os"
	"os/exec"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/log"
	"github.com/chromedp/cdproto/network"
	"github.com/chromedp/cdproto/runtime"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/publish/serve"
)

// browser is a tab of a headless Chromium that looks at the live pages of this
// repository, and what went on in it.
type browser struct {
	testing.TB
	tab    context.Context
	base   string
	report string // its folder

	mu       sync.Mutex
	asked    []string // addresses it asked for
	problems []string // errors in its console, any of which fails the test
}

// chromium is one browser for all tests; each has a tab of its own. endChromium ends it.
var (
	chromium = sync.OnceValues(func() (context.Context, error) {
		path, err := exec.LookPath("chromium")
		if err != nil {
			return nil, err
		}
		flags := append(chromedp.DefaultExecAllocatorOptions[:],
			chromedp.ExecPath(path), chromedp.NoSandbox, chromedp.WindowSize(1400, 860),
			chromedp.Flag("disable-quic", true), chromedp.Flag("disable-component-update", true), chromedp.Flag("host-resolver-rules", "MAP * ~NOTFOUND, EXCLUDE 127.0.0.1"))
		allocator, stop := chromedp.NewExecAllocator(context.Background(), flags...)
		endChromium = stop
		first, _ := chromedp.NewContext(allocator)
		return first, chromedp.Do(first)
	})
	endChromium = func() {}
)

func newBrowser(t testing.TB) *browser { return newBrowserFor(t, livePages) }

// newBrowserFor opens a tab on the pages that makePages returns.
func newBrowserFor(t testing.TB, makePages func() (serve.Config, error)) *browser {
	if testing.Short() {
		t.Skip("opens pages in a browser; run without -short")
	}
	shared, err := chromium()
	if err != nil {
		t.Skip("chromium is not installed or does not start here; the live pages stay unopened: ", err)
	}
	pages, err := makePages()
	require.NoError(t, err)
	pages.Report = t.TempDir()
	server := httptest.NewServer(serve.Handler(pages))
	t.Cleanup(server.Close)

	tab, closeTab := chromedp.NewContext(shared)
	t.Cleanup(closeTab)
	b := &browser{TB: t, tab: tab, base: server.URL, report: pages.Report}
	err = chromedp.Listen(tab, func(event any) {
		b.mu.Lock()
		defer b.mu.Unlock()
		switch e := event.(type) {
		case *network.EventRequestWillBeSent:
			b.asked = append(b.asked, e.Request.URL)
		case *runtime.EventExceptionThrown:
			b.problems = append(b.problems, (&chromedp.ExceptionError{ExceptionDetails: e.ExceptionDetails}).Error())
		case *runtime.EventConsoleAPICalled:
			if e.Type == runtime.ConsoleAPICalledTypeError {
				b.problems = append(b.problems, "console.error")
			}
		case *log.EventEntryAdded: // the browser's own messages, such as about a blocked style or a missing file
			// The pages handle two failures: the server rejects invalid input, and this browser can't reach other hosts.
			expected := strings.Contains(e.Entry.Text, "status of 400") || strings.HasPrefix(e.Entry.URL, "https://")
			if e.Entry.Level == log.EntryLevelError && !expected {
				b.problems = append(b.problems, e.Entry.URL+": "+e.Entry.Text)
			}
		}
	})
	require.NoError(t, err)
	t.Cleanup(func() {
		b.mu.Lock()
		defer b.mu.Unlock()
		assert.Empty(t, b.problems, "errors in the browser's console")
	})
	b.call(network.Enable, network.EnableParams{})
	return b
}

// get runs an action, and returns its value. The limit is for a browser that hangs, not for a slow machine.
func (b *browser) get[T any](action chromedp.Action[T]) T {
	b.Helper()
	ctx, cancel := context.WithTimeout(b.tab, 5*time.Minute)
	defer cancel()
	result, err := chromedp.Run(ctx, action)
	require.NoError(b, err)
	return result
}

func (b *browser) do(actions ...chromedp.Action[chromedp.Void]) {
	b.Helper()
	b.get(chromedp.Steps(actions...))
}

// call sends a command that chromedp has no action for.
func (b *browser) call[P, R any](command cdp.Command[P, R], params P) {
	b.Helper()
	b.get(func(ctx context.Context, tab *chromedp.Target) (R, error) { return cdp.Call(ctx, tab, command, params) })
}

// evaluate runs JavaScript for its effect.
func evaluate(text string) chromedp.Action[chromedp.Void] {
	return chromedp.Evaluate[chromedp.Void](text)
}

// open loads a page and waits until its replay has come.
func (b *browser) open(page string) {
	b.Helper()
	b.do(chromedp.Navigate(b.base+page), chromedp.WaitReady(chromedp.CSS(`html[data-state="ready"]`)))
}

// text is what a page says. A page says it anew with the next frame that it draws, so
// that one is waited for.
func (b *browser) text(selector string) string {
	b.Helper()
	b.awaitFrame()
	return b.get(chromedp.Text(chromedp.CSS(selector)))
}

func (b *browser) awaitFrame() {
	b.Helper()
	drawn := `new Promise(done => requestAnimationFrame(() => requestAnimationFrame(() => done(true))))`
	b.do(chromedp.Evaluate[chromedp.Void](drawn, chromedp.EvalAwaitPromise))
}

// at is the position in the replay.
func (b *browser) at() float64 {
	b.Helper()
	return value[float64](b, `+document.getElementById("scrub").value`)
}

// medianError is what the headline of an embedding says, in percent.
func (b *browser) medianError() (percent float64) {
	b.Helper()
	headline := b.text("#headline")
	_, err := fmt.Sscanf(headline, "median error %f%%", &percent)
	require.NoError(b, err, headline)
	return percent
}

func (b *browser) scrub(to string) {
	b.Helper()
	b.do(evaluate(`{ const s = document.getElementById("scrub"); s.value = ` + to + `; s.dispatchEvent(new Event("input")); }`))
}

// stayedHome says that nobody but this machine was asked.
func (b *browser) stayedHome() {
	b.Helper()
	b.mu.Lock()
	defer b.mu.Unlock()
	assert.NotEmpty(b, b.asked)
	for _, address := range b.asked {
		u, err := url.Parse(address)
		require.NoError(b, err)
		if u.Scheme != "data" && u.Scheme != "blob" {
			assert.Equal(b, "127.0.0.1", u.Hostname(), address)
		}
	}
}

func TestAnEmbeddingPlaysPausesAndScrubsInABrowser(t *testing.T) {
	b := newBrowser(t)
	b.open("/coordinates?dataset=synthetic-internet&hosts=80&samples=80&t=0")
	assert.Greater(t, b.medianError(), 90.0, "a replay begins with everybody at one place")

	b.scrub("s.max")
	end := b.at()
	assert.Equal(t, "80 samples per node", b.text("#clock"))
	assert.Less(t, b.medianError(), 50.0)

	b.scrub("0")
	b.do(chromedp.Click(chromedp.CSS("#play")))
	assert.Equal(t, "Pause", b.text("#play"))
	require.Eventually(t, func() bool { return b.at() > 0 }, 5*time.Minute, 50*time.Millisecond, "it plays")
	b.do(chromedp.Click(chromedp.CSS("#play")))
	assert.Equal(t, "Play", b.text("#play"))
	stopped := b.at()
	assert.Less(t, stopped, end+1)

	b.do(chromedp.KeyEvent(kb.Home))
	assert.Zero(t, b.at())
	b.do(chromedp.KeyEvent(kb.ArrowRight))
	assert.Equal(t, 1.0, b.at())
	b.do(chromedp.KeyEvent(kb.End))
	assert.Equal(t, end, b.at())
	b.stayedHome()
}

// Somebody who knows nothing of gossip reads first which member is the cause.
func TestAGroupOpensAtItsFirstFalsePositiveAndNamesTheCauseInABrowser(t *testing.T) {
	b := newBrowser(t)
	b.open("/membership")
	slow := value[int](b, `live.ring.replay.faultEvents.find(d => d.what === "becomes slow").id`)
	accused := value[int](b, `live.ring.replay.cases.filter(c => c.false_positive).sort((a, b) => a.declared - b.declared)[0].member`)
	assert.Equal(t, fmt.Sprintf("Member %d is overloaded. It could not finish its probe of member %d in time and declares it dead, although it is healthy.", slow, accused), b.text("#headline"))
	assert.Contains(t, b.text("#cases [aria-pressed=true]"), fmt.Sprintf("%d declares healthy %d dead", slow, accused))
	assert.Contains(t, b.text("#subline"), "1 overloaded and 1 healthy but declared dead")
	assert.Contains(t, b.text("#blame"), fmt.Sprintf("Member %d is the likely culprit", slow))
	assert.Regexp(t, fmt.Sprintf(`\b%d\s+\d members`, slow), b.text("#accusers"))
	assert.Contains(t, b.text("#subline"), "False positives: 1 so far, ")

	b.scrub("s.max")
	assert.Regexp(t, `^At \d+\.\d s: Member \d+ is overloaded\..* This declaration (still|no longer) stands\.$`, b.text("#headline"))
	b.scrub("0")
	assert.Contains(t, b.text("#headline"), "Nobody has been declared dead yet.")
	assert.Contains(t, b.text("#subline"), "False positives: 0 so far, ")

	b.do(evaluate(`{ const s = document.getElementById("story"); s.value = [...s.options].find(o => o.text.startsWith("One overloaded host, with Lifeguard")).value; s.dispatchEvent(new Event("change", { bubbles: true })); }`))
	b.until(`document.documentElement.dataset.state === "ready" && live.ring.replay.lifeguard`)
	assert.Contains(t, b.text("#subline"), "False positives: none in this trial.")
	b.stayedHome()
}

// value is what an expression is in the page.
func value[T any](b *browser, expression string) T {
	b.Helper()
	return b.get(chromedp.Evaluate[T](expression))
}

// until waits for an expression to become true.
func (b *browser) until(expression string) {
	b.Helper()
	b.do(chromedp.Poll[chromedp.Void](expression, chromedp.WithPollingTimeout(0)))
}

func TestAnAddressShowsAgainWhatItsPageShowed(t *testing.T) {
	b := newBrowser(t)
	b.open("/coordinates?dataset=synthetic-grid:36&space=2D&neighbours=12&samples=300&t=end")
	assert.Less(t, b.medianError(), 5.0, "a grid fits a plane")
	b.do(evaluate(`{ const f = document.getElementById("find"); f.value = "7"; f.dispatchEvent(new Event("change")); }`))
	b.until(`document.querySelector("#node .name")?.textContent === "7"`)
	assert.Contains(t, b.text("#node"), "Nearest by coordinate")
	address := value[string](b, `location.pathname + location.search`)
	assert.Contains(t, address, "node=7")
	b.open(address)
	b.until(`document.querySelector("#node .name")?.textContent === "7"`)
	assert.Equal(t, "300 samples per node", b.text("#clock"))
	b.stayedHome()
}

// What an address does not name stays at rest.
func TestAnAddressAddsNothingOfItsOwn(t *testing.T) {
	b := newBrowser(t)
	b.open("/membership?crash=1")
	assert.Equal(t, []string{"crashes"}, value[[]string](b, `live.ring.replay.faultEvents.map(d => d.what)`))
}

func TestAPageSaysWhatIsWrongWithItsAddress(t *testing.T) {
	b := newBrowser(t)
	b.do(chromedp.Navigate(b.base+"/coordinates?hosts=2"), chromedp.WaitReady(chromedp.CSS(`html[data-state="wrong"]`)))
	assert.Equal(t, `Maximum hosts: "2" is not valid; expected a whole number from 3 to 1024`, b.text("#notice"))
}

// Going back begins the replay again: what is counted there must come out the same.
func TestAnAccusationIsToldAndTheReplayCanBeWoundBackInABrowser(t *testing.T) {
	b := newBrowser(t)
	b.open("/membership?members=32&slow=6&blocked=16s&duration=60s&seed=2&t=59")
	b.do(chromedp.Click(chromedp.CSS("#cases button.fp")))
	b.until(`document.getElementById("account").textContent.includes("This is a false positive: the member was healthy.")`)
	const counts = `[live.ring.group.suspicions, live.ring.group.falsely, live.ring.group.falseViews, live.ring.group.running]`
	wind := func(to string) []float64 {
		b.do(evaluate(`live.player.seek(` + to + `)`))
		b.until(`live.ring.group.at === live.player.at`)
		return value[[]float64](b, counts)
	}
	there := wind("50")
	assert.Equal(t, []float64{0, 0, 0, 32}, wind("0"))
	assert.Equal(t, there, wind("50"))
	assert.Positive(t, there[1], "false positives by then")

	b.open("/membership?experiment=swim2002/fig3a&cell=members%3D8&seed=3&t=end")
	assert.Contains(t, b.text("#subline"), "swim2002/fig3a, members=8")
	assert.Contains(t, b.text("#subline"), "7 running")
	b.stayedHome()
}

// countFrames gathers how long each of 30 frames of the screen took, in ms.
const countFrames = `new Promise(done => {
	const times = []; let last;
	const frame = now => { if (last !== undefined) times.push(now - last); last = now; times.length < 30 ? requestAnimationFrame(frame) : done(times); };
	requestAnimationFrame(frame);
		})`

// A picture has to be smooth with 500 nodes; what this machine makes of it is told,
// and judges nothing.
func TestFramesOfFiveHundredNodesAreCounted(t *testing.T) {
	if os.Getenv("SWIMLAB_PLATFORMS") == "" {
		t.Skip("it measures a browser; make platforms runs it")
	}
	b := newBrowser(t)
	b.open("/coordinates?dataset=synthetic-internet&hosts=500&samples=60&t=0")
	b.do(chromedp.Click(chromedp.CSS("#play")))
	frames := b.get(chromedp.Evaluate[[]float64](countFrames, chromedp.EvalAwaitPromise))
	require.Len(t, frames, 30)
	slices.Sort(frames)
	cost := value[float64](b, `live.player.cost`)
	t.Logf("drawing the last of them took %.1f ms", cost)
	t.Logf("500 nodes, drawn in software: a frame every %.1f ms (median), %.1f ms (19 of 20)", frames[15], frames[28])
	b.stayedHome()
}
