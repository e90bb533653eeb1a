package browser

import (
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/assert"
)

func TestAnAccusationIsShownAsADiagram(t *testing.T) {
	b := newBrowser(t)
	b.open("/membership?members=24&slow=1&blocked=16s")
	b.do(chromedp.Click("#show-steps", chromedp.ByQuery))
	b.until(`document.querySelector("#steps [role=status]").textContent !== "Drawing …"`)
	diagram := value[string](b, `document.querySelector("#steps svg").textContent`)
	for _, step := range []string{"ping", "suspects", "refutes", "timeout: declares it"} {
		assert.Contains(t, diagram, step)
	}
	b.stayedHome()
}

func TestAMemberIsMarkedOnlyWhileItIsStalled(t *testing.T) {
	b := newBrowser(t)
	b.open("/membership?members=8&slow=1&blocked=30s&lifeguard=true&preset=patient&t=30")
	const marked = `[...Array(8).keys()].filter(i => live.ring.group.countMarks(i)).length`
	assert.Contains(t, b.text("#legend"), "marked “stalled”")
	assert.Equal(t, 1, value[int](b, marked))
	b.scrub("5")
	b.until(marked + " === 0")
}

func TestUnknownAccuserIsNotCountedAsAMember(t *testing.T) {
	b := newBrowser(t)
	b.open("/membership?experiment=currey2019/attack&seed=2")
	assert.True(t, value[bool](b, `live.ring.replay.blame.rows.some(r => r.accusers.length === 24 && r.accusers.includes("somebody"))`))
	assert.Contains(t, b.text("#accusers"), "23 members")
	assert.NotContains(t, b.text("#accusers"), "24 members")
}
