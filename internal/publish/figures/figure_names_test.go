package figures

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/publish/draw/figure"
)

// drawCrash returns a figure of two variants that share a label, and the warnings about it.
func drawCrash(t *testing.T, run, spec string) (figure.Figure, string) {
	t.Helper()
	_, o := runQuestion(t, `title: A crash
system: {protocol: swim, preset: paper}
faults: [{at: {uniform: [5s, 15s]}, crash: {members: 1}}]
run: {duration: 60s, stop_when: `+run+`}
sweep:
  members: [4, 6]
  config: [{name: swim}, {name: strict, set: {system.protocol_period: 1s}}]
  link: [{name: near, label: LAN}, {name: far, label: LAN, set: {network.latency: 5ms}}]
trials: 3
measure: [first_detection, removal, messages_sent, group_size, undetected]
figures: [{name: f, `+spec+"}]")
	return o.Figures[0].What, fmt.Sprint(Warnings(o.Plan))
}

func TestAxisNamesWhatItShows(t *testing.T) {
	for spec, want := range map[string]string{
		"y: [first_detection, removal]":                                          "first detection, removal (periods)",
		"y: [first_detection, messages_sent]":                                    "first detection, messages sent (periods, messages)",
		`y: "fraction(first_detection < 2)"`:                                     "fraction(first detection < 2)",
		`y: "fraction(first_detection < 2)", panels: config`:                     "fraction(first detection < 2)",
		`y: [{label: p99, value: "quantile(removal, 0.99)"}]`:                    "removal: p99 (periods)",
		`y: [{label: ours, value: "mean(first_detection)"}]`:                     "first detection: ours (periods)",
		`y: [{label: Time until gone, value: "mean(removal)"}]`:                  "Time until gone (periods)",
		`y: [{label: Mean removal time, value: "mean(removal)"}]`:                "Mean removal time (periods)",
		`y: [first_detection, {label: twice, value: "2*mean(first_detection)"}]`: "first detection, twice",
		"y: [undetected, messages_sent], y_axis: {label: Count}":                 "Count",
		"y: [first_detection, removal], y_axis: {label: Time}":                   "Time (periods)",
		`y: ["median(removal)", "quantile(where(removal, {link: far}), 1)"]`:     "removal (periods)",
		"y: removal, statistic: sd":                                              "sd removal (periods)",
	} {
		f, _ := drawCrash(t, "removed", "x: members, series: [], "+spec)
		assert.Equal(t, want, f.Y.Title(), spec)
	}
}

func TestLinesWithOneLabelAreToldApart(t *testing.T) {
	f, _ := drawCrash(t, "removed", "x: members, series: [link], y: removal")
	assert.Equal(t, []string{"LAN (near)", "LAN (far)"}, []string{f.Series[0].Name, f.Series[1].Name})
}

func TestTrialsAndBarsHaveTheirOwnColors(t *testing.T) {
	f, _ := drawCrash(t, "removed", "x: members, series: [config], y: removal, show: [trials], statistic: max")
	colors := findColors(t, f)
	assert.NotEqual(t, colors["swim"], colors["strict"])
	assert.Equal(t, colors["strict"], colors["strict, single trials (means)"])

	f, _ = drawCrash(t, "removed", "x: link, y: removal")
	var all []string
	for _, color := range findColors(t, f) {
		all = append(all, color)
	}
	slices.Sort(all)
	assert.Len(t, slices.Compact(all), 4)
}

func TestCaptionSaysHowACurveEnds(t *testing.T) {
	f, _ := drawCrash(t, "detected", "kind: curve, series: [], y: group_size")
	assert.Contains(t, f.Caption, "where the first of its trials ended")
	f, _ = drawCrash(t, "removed", "kind: curve, series: [], y: group_size")
	assert.Contains(t, f.Caption, "keeps its last value")
}

func TestReferenceCanSelectAnotherValueOfItsAxis(t *testing.T) {
	f, _ := drawCrash(t, "removed", `x: members, y: removal, reference: [{label: r, y: "mean(where(removal, {config: swim}))", for: config}]`)
	formulas := seriesWithRole(f, figure.Analytic)
	require.Len(t, formulas, 2)
	assert.Equal(t, formulas[0].Y, formulas[1].Y)
	assert.Contains(t, f.Caption, "other values of config")
}

func TestReferenceIsLeftOutWhereItHasNoValue(t *testing.T) {
	_, o := runQuestion(t, `title: A crash or none
system: {protocol: swim, preset: paper}
run: {duration: 40s}
sweep:
  members: [4, 6]
  case: [{name: quiet}, {name: crash, set: {faults: [{at: 5s, crash: {members: 1}}]}}]
trials: 2
measure: [removal, messages_sent]
figures:
  - {name: unobserved, x: members, y: messages_sent, reference: [{label: r, y: "mean(removal)", for: case}]}
  - {name: undefined, x: members, y: messages_sent, reference: [{label: r, y: "x / count(removal)", for: case}]}`)
	require.Len(t, o.Figures, 2)
	for _, f := range o.Figures {
		if formulas := seriesWithRole(f.What, figure.Analytic); assert.Len(t, formulas, 1, f.Name) {
			assert.Equal(t, "r, case crash", formulas[0].Name)
		}
		assert.Contains(t, f.What.Caption, `The formula "r" has no value for case quiet.`)
	}
}

func TestLabeledDistributionHasTheUnitOfItsExpression(t *testing.T) {
	for y, want := range map[string]string{"removal * 2": "Time", "where(removal, {link: far})": "Time (periods)"} {
		f, _ := drawCrash(t, "removed", `kind: cdf, series: [], x_axis: {label: Time}, y: "`+y+`"`)
		assert.Equal(t, want, f.X.Title(), y)
	}
}

func TestCaptionSaysThatPointsAreLeftOut(t *testing.T) {
	const sentence = "Points without a value are left out."
	for _, kind := range []string{"xy", "dots"} {
		f, _ := drawCrash(t, "removed", "kind: "+kind+`, x: members, series: [], y: "mean(removal) / (members - 4)"`)
		assert.Contains(t, f.Caption, sentence, kind)
		f, _ = drawCrash(t, "removed", "kind: "+kind+", x: members, series: [], y: removal")
		assert.NotContains(t, f.Caption, sentence, kind)
	}
	f, _ := drawCrash(t, "detected", "kind: cdf, series: [], y: [first_detection, removal]")
	assert.Contains(t, f.Caption, `"removal" has no values.`)
}

func TestLogXAxisHasOnePlaceForZeroInEveryPanel(t *testing.T) {
	f, _ := drawCrash(t, "removed", `kind: cdf, y: "0 * removal", series: [], panels: config, x_axis: {scale: log}, y_axis: {scale: log}`)
	assert.Equal(t, 2, strings.Count(renderForPaper(t, f), ">0<"))
}

func TestWarnsOfWhatCannotBeShown(t *testing.T) {
	_, warnings := drawCrash(t, "removed", "x: members, y: removal, band: [0.1, 0.9]")
	assert.Contains(t, warnings, "no band is drawn")
	_, warnings = drawCrash(t, "removed", "x: members, y: max(removal), show: [trials]")
	assert.Contains(t, warnings, "single trials are drawn only")
}
