package browser

import (
	"bytes"
	"encoding/csv"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"gonum.org/v1/gonum/floats"

	"github.com/swimlab/swimlab"
	"github.com/swimlab/swimlab/internal/cli"
)

func TestAnAccusationIsShownAsADiagram(t *testing.T) {
	b := newBrowser(t)
	b.open("/membership?members=24&slow=1&blocked=16s")
	b.do(chromedp.Click(chromedp.CSS("#show-steps")))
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
	assert.Equal(t, "A row can combine several reporters or targets.", b.text(".who caption"))
}

func TestPlaybackBarDoesNotCoverTheTimeline(t *testing.T) {
	b := newBrowser(t)
	b.open("/membership?members=24&slow=4")
	b.do(chromedp.Click(chromedp.CSS(".settings summary")))
	for _, screen := range [][2]int64{{1280, 800}, {1024, 600}, {1400, 1000}} {
		b.do(chromedp.EmulateViewport(screen[0], screen[1]))
		b.awaitFrame()
		assert.InDelta(t, b.edge(".transport", "top"), b.edge("#timeline", "bottom"), 1, screen)
		if screen[1] >= 800 {
			assert.EqualValues(t, screen[1], value[int](b, `document.documentElement.scrollHeight`), "at %v, the page fits its window", screen)
		}
	}
}

// overloadDefinition has the trials that the Membership page runs with 24 members, and a Lifeguard that needs more confirmations.
const overloadDefinition = `version: 1
title: Overload
question: Why does Lifeguard help less when many members are overloaded?
system: {protocol: swim, preset: deployed, members: 24}
network: {latency: {uniform: [100us, 500us]}}
faults: [{at: 10s, slow: {members: 12, blocked: 16s, normal: 64ms, for: 50s}}]
run: {duration: 60s}
sweep:
  config:
    - {name: swim}
    - {name: lifeguard, set: {system.lifeguard: {lha_probe: true, lha_suspicion: true, buddy: true}}}
    - {name: wary, set: {system.lifeguard: {lha_probe: true, lha_suspicion: true, buddy: true, k_from_alpha: false, k: 8}}}
  faults.0.slow.members: [4, 12]
trials: 20
measure: [false_positives]
`

// countFalsePositives runs overloadDefinition, and returns each trial's count by configuration, such as "swim 12".
func countFalsePositives(t *testing.T) map[string][]float64 {
	workspace := t.TempDir()
	dir := filepath.Join(workspace, "experiments", "own")
	require.NoError(t, os.MkdirAll(dir, 0o755))
	require.NoError(t, os.WriteFile(filepath.Join(dir, "overload.yaml"), []byte(overloadDefinition), 0o644))
	var out, problems bytes.Buffer
	for _, command := range []string{"run", "export"} {
		out.Reset()
		require.Zero(t, cli.Execute(swimlab.Source, []string{command, "own/overload", "--root", workspace}, &out, &problems), &problems)
	}
	rows, err := csv.NewReader(&out).ReadAll()
	require.NoError(t, err)
	counts := map[string][]float64{}
	for _, row := range rows[1:] {
		field := func(name string) string { return row[slices.Index(rows[0], name)] }
		count, err := strconv.ParseFloat(field("value"), 64)
		require.NoError(t, err)
		key := field("config") + " " + field("members")
		counts[key] = append(counts[key], count)
	}
	return counts
}

func TestMembershipSaysWhyLifeguardHelpsLessWithManyOverloadedMembers(t *testing.T) {
	b := newBrowser(t)
	counts := countFalsePositives(t)
	b.open("/membership")
	assert.True(t, value[bool](b, `document.getElementById("caveat").hidden`), "one member is overloaded")
	b.open("/membership?members=24&slow=12&lifeguard=true")
	assert.Contains(t, b.text("#subline"), fmt.Sprintf("%v in this trial", counts["lifeguard 12"][0]), "the page runs the same trials")
	b.do(chromedp.Click(chromedp.CSS("#caveat a")))
	assert.Less(t, b.edge("#many-overloaded", "top"), b.edge(".transport", "top"), "the link brings the explanation into view")

	prevented := func(config, members string) float64 {
		return 100 - 100*floats.Sum(counts[config+" "+members])/floats.Sum(counts["swim "+members])
	}
	for _, statement := range []string{
		fmt.Sprintf("prevents %.0f%% of SWIM's false positives if 4 members", prevented("lifeguard", "4")),
		fmt.Sprintf("only %.0f%% if 12 are", prevented("lifeguard", "12")),
		fmt.Sprintf("Lifeguard has from %v to %v", slices.Min(counts["lifeguard 12"]), slices.Max(counts["lifeguard 12"])),
		fmt.Sprintf("SWIM from %v to %v", slices.Min(counts["swim 12"]), slices.Max(counts["swim 12"])),
		fmt.Sprintf("prevents %.0f%% with 12", prevented("wary", "12")),
	} {
		assert.Contains(t, b.text("#many-overloaded"), statement)
	}
}
