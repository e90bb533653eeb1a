package browser

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/datasets"
	"github.com/swimlab/swimlab/internal/cli"
	"github.com/swimlab/swimlab/internal/publish/serve"
)

// openFaults replays a cluster of 12 members at two sites with a list of faults in YAML, and shows the instant at.
func openFaults(t *testing.T, faults, at string) *browser {
	b := newBrowserFor(t, func() (serve.Config, error) {
		root := t.TempDir()
		dir := filepath.Join(root, "experiments", "own")
		require.NoError(t, os.MkdirAll(dir, 0o755))
		require.NoError(t, os.WriteFile(filepath.Join(dir, "faults.yaml"), []byte(`version: 1
title: Faults
question: What does the page show?
system: {protocol: swim, preset: deployed}
network: {latency: 1ms, sites: [{name: paris, members: 6}, {name: rome, members: 6}]}
run: {duration: 60s}
trials: {smoke: 1, standard: 1, full: 1}
measure: [messages_sent]
faults: `+faults), 0o644))
		store, err := datasets.Default()
		require.NoError(t, err)
		return cli.Checkout{Root: root, Results: t.TempDir()}.LivePages(store.WithoutFetching())
	})
	b.open("/membership?experiment=own/faults&t=" + at)
	return b
}

func TestRestartedMemberDoesNotInheritSuspicions(t *testing.T) {
	b := newBrowser(t)
	b.open("/membership?experiment=incidents/fast-restart&t=end")
	assert.Regexp(t, `\D0 \(one for each member that suspects another\)`, b.text("#counts"))
}

func TestRestartedMemberIsNotCalledCrashed(t *testing.T) {
	b := newBrowser(t)
	b.open("/membership?experiment=incidents/restart&cell=restart%3Delsewhere")
	assert.Equal(t, "Member 0 crashed, but is running again. Member 7 declares it dead.", b.text("#headline"))
}

func TestLaterSuspicionDoesNotDenyAnEarlierDeclaration(t *testing.T) {
	b := newBrowser(t)
	b.open("/membership?members=24&partition=6&preset=paper&duration=60s")
	assert.Contains(t, b.text("#cases"), "declares healthy 14 dead")
	b.do(evaluate(`[...document.querySelectorAll("#cases button")].find(b => b.textContent.includes("no ack from 14")).click()`))
	assert.Contains(t, b.text("#headline"), "Nobody declared member 14 dead as a result.")
}

func TestPauseEndsWithItsProcess(t *testing.T) {
	b := openFaults(t, `[{at: 10s, pause: {ids: [3], for: 40s}}, {at: 11s, restart: {ids: [3], down: 20s, same_name: true}}]`, "10.5")
	assert.Contains(t, b.text("#subline"), "12 running, including 1 paused")
	b.scrub("12")
	assert.Contains(t, b.text("#subline"), "11 running, including 0 healthy")
	b.scrub("35")
	assert.Contains(t, b.text("#subline"), "12 running, including 0 healthy")
	assert.Zero(t, value[int](b, `live.ring.group.stalled[3]`))
}

func TestFaultOutlastsAnotherThatOverlapsIt(t *testing.T) {
	b := openFaults(t, `[{at: 10s, partition: {ids: [3], for: 40s}}, {at: 11s, pause: {ids: [3], for: 1s}}]`, "13")
	assert.Contains(t, b.text("#subline"), "1 cut off")
	b.scrub("51")
	assert.NotContains(t, b.text("#subline"), "cut off")
}

func TestNetworkFaultFollowsTheHostUntilItEnds(t *testing.T) {
	for name, faults := range map[string]string{
		"ends while the member is down": `[{at: 10s, partition: {ids: [3], for: 20s}}, {at: 25s, restart: {ids: [3], down: 10s, same_name: true}}]`,
		"passes to a replacement":       `[{at: 10s, partition: {ids: [3], for: 20s}}, {at: 11s, restart: {ids: [3], down: 2s}}]`,
	} {
		t.Run(name, func(t *testing.T) {
			b := openFaults(t, faults, "20")
			assert.Contains(t, b.text("#subline"), "1 cut off")
			b.scrub("40")
			assert.NotContains(t, b.text("#subline"), "cut off")
		})
	}
}

func TestFaultOnASiteCoversMembersThatStartThereLater(t *testing.T) {
	b := openFaults(t, `[{at: 5s, restart: {ids: [2], down: 10s, same_name: true}}, {at: 10s, partition: {site: paris, for: 30s}},
  {at: 25s, join: {members: 1}}]`, "12")
	assert.Contains(t, b.text("#subline"), "5 cut off")
	b.scrub("20")
	assert.Contains(t, b.text("#subline"), "6 cut off")
	b.scrub("30")
	assert.Contains(t, b.text("#subline"), "7 cut off")
	b.scrub("41")
	assert.NotContains(t, b.text("#subline"), "cut off")
}

func TestEndOfAnEarlierPauseDoesNotEndALaterOne(t *testing.T) {
	b := openFaults(t, `[{at: 10s, pause: {ids: [3], for: 20s}}, {at: 11s, restart: {ids: [3], down: 2s, same_name: true}},
  {at: 20s, pause: {ids: [3], for: 30s}}]`, "35")
	assert.Contains(t, b.text("#subline"), "1 paused")
}

func TestReplacementIsShownAtItsPredecessorsSite(t *testing.T) {
	b := openFaults(t, `[{at: 10s, restart: {ids: [8], down: 2s}}, {at: 20s, restart: {ids: [12], down: 2s}}, {at: 30s, join: {members: 1}}]`, "end")
	assert.Equal(t, []string{"12 · rome", "13 · rome", "14 · paris"}, value[[]string](b, `[12, 13, 14].map(i => live.ring.name(i))`))
	assert.Contains(t, b.text("#headline"), "Member 12 (rome) has crashed.")
}
