package figures

import (
	"fmt"
	"regexp"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/publish/draw/figure"
)

// drawDetection returns a figure of three variants whose detection times differ widely, and the warnings about it.
func drawDetection(t *testing.T, spec string) (figure.Figure, string) {
	t.Helper()
	o := simulate(t, `title: Detection
system: {protocol: swim, preset: paper}
network: {latency: 1ms}
faults: [{at: {uniform: [5s, 6s]}, crash: {members: 1}}]
run: {duration: 200s, stop_when: detected}
sweep:
  members: [4, 6]
  pace: [{name: fast}, {name: medium, set: {system.protocol_period: 5s}}, {name: slow, set: {system.protocol_period: 20s}}]
trials: 6
measure: [first_detection_s, messages_sent]
figures: [{name: f, `+spec+"}]")
	return o.Figures[0].What, fmt.Sprint(Warnings(o.Plan))
}

func renderForPaper(t *testing.T, f figure.Figure) string {
	t.Helper()
	svg, err := f.PaperSVG()
	require.NoError(t, err)
	return string(svg)
}

func TestPanelsOfOneMetricHaveTheSameTicks(t *testing.T) {
	const byEntry = `series: [], panels: y, y: [{label: Fast, value: "mean(where(first_detection_s, {pace: fast}))"},
  {label: Slow, value: "mean(where(first_detection_s, {pace: slow}))"}]`
	for _, spec := range []string{"kind: dots, y: first_detection_s, panels: pace, where: {pace: [fast, slow]}", "kind: dots, " + byEntry, byEntry} {
		f, _ := drawDetection(t, "x: members, "+spec)
		counts := map[string]int{}
		for _, number := range regexp.MustCompile(`>[\d.]+<`).FindAllString(renderForPaper(t, f), -1) {
			counts[number]++
		}
		assert.Equal(t, 2, counts[">50<"], "%s: %v", spec, counts)
	}
}

func TestHistogramPanelsShareTheirBins(t *testing.T) {
	f, _ := drawDetection(t, "kind: histogram, y: first_detection_s, series: [], panels: pace")
	pooled, _ := drawDetection(t, "kind: histogram, y: first_detection_s, series: []")
	require.Len(t, f.Panels, 3)
	for _, panel := range f.Panels {
		assert.Equal(t, pooled.Series[0].X, panel.Series[0].X)
	}
}

func TestHistogramsOfDifferentMetricsHaveTheirOwnBins(t *testing.T) {
	const definition = `title: Two times
system: {protocol: swim, preset: lan, members: 6}
faults: [{at: {uniform: [5s, 6s]}, crash: {members: 1}}]
run: {duration: 40s}
trials: 6
measure: [first_detection_s, verdict_s]
figures: [{name: both, kind: histogram, y: [first_detection_s, verdict_s], panels: y}, {name: one, kind: histogram, y: first_detection_s}]`
	o := simulate(t, definition)
	assert.Equal(t, o.Figures[1].What.Series[0].X, o.Figures[0].What.Panels[0].Series[0].X)
}

func TestMissingBarIsNamedInThePictureButNotInTheData(t *testing.T) {
	f := simulate(t, `title: Declaring a crash
system: {protocol: swim, preset: lan, members: 12}
faults: [{at: 5s, crash: {members: 1}}]
run: {duration: 40s}
sweep:
  timers: [{name: quick}, {name: slow, set: {system.protocol_period: 3s}}]
  rule: [{name: usual}, {name: careful, set: {system.suspicion_mult: 15}}]
trials: 3
measure: [first_verdict_s]
figures: [{name: bars, x: timers, y: first_verdict_s}]`).Figures[0].What
	assert.Equal(t, []string{"quick", "slow (no value for careful)"}, []string{f.X.Ticks[0].Label, f.X.Ticks[1].Label})
	data, err := f.CSV()
	require.NoError(t, err)
	assert.Contains(t, string(data), ",slow\n")
}

func TestReferenceStaysOutOfOtherMetricsPanels(t *testing.T) {
	for _, c := range []struct {
		second, formula string
		want            []int // lines in each panel
	}{
		{"max(first_detection_s)", "detection_time(1)", []int{1, 1}},
		{"messages_sent", "mean(messages_sent)", []int{0, 1}},
		{"messages_sent", "detection_time(1)", []int{0, 0}},
	} {
		f, warnings := drawDetection(t, fmt.Sprintf("x: members, y: [first_detection_s, %s], panels: y, reference: [{label: r, y: %s}]", c.second, c.formula))
		for i, want := range c.want {
			assert.Len(t, seriesWithRole(f.Panels[i].Figure, figure.Analytic), want, c)
		}
		assert.Equal(t, slices.Max(c.want) == 0, warnings != "[]", warnings)
	}
}

func TestFilteredCategoryLeavesNoGap(t *testing.T) {
	f, _ := drawDetection(t, "x: pace, y: first_detection_s, where: {members: 4, pace: [fast, slow]}")
	assert.Equal(t, []float64{0, 2}, f.Series[0].X, "the CSV file and the lockfile keep their positions")
	filtered := renderForPaper(t, f)
	f.Series[0].X, f.X.Ticks = []float64{0, 1}, []figure.Tick{{Value: 0, Label: "fast"}, {Value: 1, Label: "slow"}}
	assert.Equal(t, renderForPaper(t, f), filtered)
}

func TestPointsHaveErrorBars(t *testing.T) {
	f, _ := drawDetection(t, "x: members, y: first_detection_s, show: [points]")
	require.Len(t, f.Series[0].High, 2)
	assert.Greater(t, f.Series[0].High[0], f.Series[0].Y[0])
}

func TestPanelAxisHasTheLabelOfItsEntry(t *testing.T) {
	const entries = "panels: y, y: [{label: Delay, value: first_detection_s}, messages_sent]"
	lines, _ := drawDetection(t, "x: members, "+entries)
	assert.Equal(t, "Delay (s)", lines.Panels[0].Y.Title())
	byPace, _ := drawDetection(t, "x: members, panels: pace, y: [{label: Delay, value: first_detection_s}]")
	assert.Equal(t, "Delay (s)", byPace.Panels[0].Y.Title())
	distributions, _ := drawDetection(t, "kind: cdf, "+entries)
	assert.Equal(t, "Delay (s)", distributions.Panels[0].X.Title())
}
