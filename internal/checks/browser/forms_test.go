package browser

import (
	"net/http/httptest"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/publish/serve"
)

// submit changes a setting, and waits for the new trial or for an error.
func (b *browser) submit(selector, to string) {
	b.Helper()
	b.change(selector, to)
	b.until(`document.documentElement.dataset.state !== "loading"`)
}

func TestLifeguardBoxShowsWhetherLifeguardRuns(t *testing.T) {
	b := newBrowser(t)
	const state = `(box => ({ticked: box.checked, disabled: box.disabled, runs: live.ring.replay.lifeguard}))(document.querySelector("[name=lifeguard]"))`
	type lifeguard struct{ Ticked, Disabled, Runs bool }
	b.open("/membership?members=8&preset=recommended")
	assert.Equal(t, lifeguard{}, value[lifeguard](b, state))
	for _, wanted := range []bool{false, true} {
		if wanted {
			b.do(evaluate(`document.querySelector("[name=lifeguard]").click()`))
		}
		b.submit("[name=preset]", "patient")
		assert.Equal(t, lifeguard{true, true, true}, value[lifeguard](b, state))
		b.submit("[name=preset]", "deployed")
		assert.Equal(t, lifeguard{wanted, false, wanted}, value[lifeguard](b, state), "the reader's own choice returns")
	}
	b.submit("[name=preset]", "patient")
	b.reload()
	assert.Equal(t, lifeguard{true, true, true}, value[lifeguard](b, state))

	const patience = "members=24&slow=1&blocked=30s&duration=90s&lifeguard=true&preset=patient"
	b.submit("#story", patience)
	b.reload()
	assert.Equal(t, patience, value[string](b, `document.getElementById("story").value`))
	b.submit("#story", "members=48&crash=1&duration=45s")
	assert.Equal(t, lifeguard{}, value[lifeguard](b, state))
}

func TestHeadlineSaysThatADeclarationIsWithdrawnAtOnce(t *testing.T) {
	b := newBrowser(t)
	b.open("/membership?members=24&slow=4&lifeguard=true&seed=1")
	assert.Contains(t, b.text("#headline"), "although it is healthy. Member 16 withdraws this declaration immediately.")
	assert.Contains(t, b.text("#subline"), "0 healthy but declared dead")
	b.open("/membership?members=24&slow=1")
	assert.NotContains(t, b.text("#headline"), "withdraws")
	assert.Contains(t, b.text("#subline"), "1 healthy but declared dead")
}

func TestEmptyStallLengthUsesTheFormsDefault(t *testing.T) {
	b := newBrowser(t)
	b.open("/membership?members=8&slow=1&blocked=2s")
	b.submit("[name=blocked]", "")
	shown := value[string](b, `document.querySelector("[name=blocked]").placeholder`)
	assert.Equal(t, shown, value[string](b, `live.ring.replay.options.blocked_ns / 1e9 + "s"`))
}

func TestErrorsUseTheFormsWords(t *testing.T) {
	b := newBrowser(t)
	b.open("/membership?members=24&slow=1&duration=11s")
	b.submit("[name=slow]", "30")
	assert.Equal(t, `Overloaded members: "30" is not valid; expected a whole number from 0 to 23`, b.text("#notice"))
	b.submit("[name=slow]", "4")
	b.submit("[name=crash]", "23")
	assert.Contains(t, b.text("#notice"), `Members: "24" is not valid; expected at least 27, because`)
	b.submit("[name=crash]", "20")
	assert.Equal(t, "ready", value[string](b, `document.documentElement.dataset.state`), "every member can have one fault")
	b.submit("[name=partition]", "1")
	assert.Contains(t, b.text("#notice"), "expected at least 25")
}

func TestNodeIsFoundByTheCityThatTheMapShows(t *testing.T) {
	b := newBrowser(t)
	b.open("/coordinates?dataset=synthetic-internet&hosts=80&samples=10&t=end")
	last := value[struct{ Name, City string }](b, `live.scene.replay.places.at(-1)`)
	require.NotEqual(t, last.Name, last.City)
	b.change("#find", "Atlantis")
	assert.Contains(t, value[string](b, `document.querySelector("aside").innerText`), "No node or city is named “Atlantis”")
	b.change("#find", last.City)
	assert.Equal(t, last.City, value[string](b, `live.scene.replay.places[live.scene.chosen].city`))
	assert.NotContains(t, b.text("aside"), "No node or city")
	b.change("#find", last.Name)
	assert.Equal(t, last.Name, b.text("#node .name"))
}

func TestPageSaysThatTheServerHasStopped(t *testing.T) {
	b := newBrowser(t)
	pages, err := livePages()
	require.NoError(t, err)
	server := httptest.NewServer(serve.Handler(pages))
	defer server.Close()
	b.base = server.URL
	b.open("/membership?members=8")
	server.Close()
	b.submit("[name=seed]", "2")
	assert.Contains(t, b.text("#notice"), "doesn't answer. Start “repro serve” again")
	b.do(chromedp.Navigate("about:blank"))
	b.mu.Lock()
	defer b.mu.Unlock()
	require.Len(t, b.problems, 1)
	assert.Contains(t, b.problems[0], "net::ERR_CONNECTION")
	b.problems = nil
}
