package figures

import (
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/lab/toy"
)

func TestPanelsOfAnAxisSplitTheLinesOfOneFigure(t *testing.T) {
	const panels = `figures:
  - name: split
    x: sides
    y: wait
    panels: {by: variant, titles: {loaded: Cheating}}
    published: [{label: Pascal, known: read, where: {variant: fair}, points: [[6, 6]]}]
`
	o := diceOutcome(t, "figures:\n", panels)
	f := o.figure(t, "dice-wait-split")
	require.Len(t, f.Panels, 2)
	fair, loaded := f.Panels[0], f.Panels[1]
	assert.Equal(t, []string{"fair dice", "Cheating"}, []string{fair.Title, loaded.Title})
	assert.Equal(t, series(t, o.figure(t, "dice-wait"), "fair dice").Y, fair.Series[0].Y)
	assert.Equal(t, []float64{6}, series(t, fair.Figure, "Pascal").Y)
	assert.Len(t, loaded.Series, 1)
	csv, err := f.CSV()
	require.NoError(t, err)
	assert.Contains(t, string(csv), "series,role,x,y,low,high,variant\n")
}

func TestPanelsOfPlainValuesNameTheirAxis(t *testing.T) {
	f := diceOutcome(t, "figures:\n", "figures:\n  - {name: split, kind: cdf, y: wait, panels: sides}\n").figure(t, "dice-wait-split")
	require.Len(t, f.Panels, 3)
	assert.Equal(t, "sides 4", f.Panels[1].Title)
	assert.Len(t, f.Panels[1].Series, 2, "the remaining axis still gets its lines")
}

func TestPanelsOfYShowOneEntryEach(t *testing.T) {
	const panels = `figures:
  - name: split
    x: sides
    y: [{label: Once, value: wait}, {label: Twice, value: 2 * mean(wait)}]
    where: {variant: loaded}
    panels: y
    published:
      - {label: Pascal, known: read, source: letter 1, panel: Once, points: [[6, 1]]}
      - {label: Fermat, known: read, source: letter 2, panel: Twice, points: [[6, 2]]}
`
	f := diceOutcome(t, "figures:\n", panels).figure(t, "dice-wait-split")
	require.Len(t, f.Panels, 2)
	twice := f.Panels[1]
	assert.Equal(t, "Twice", twice.Title)
	require.Len(t, twice.Series, 2)
	assert.Equal(t, []float64{2, 2, 2}, series(t, twice.Figure, "measured").Y)
	assert.Equal(t, "Fermat", twice.Series[1].Name)
	assert.Contains(t, f.Caption, "Pascal: read, letter 1. Fermat: read, letter 2.")
}

func TestCSVOfPanelsNamesOnlyAnXThatTheyShare(t *testing.T) {
	for figure, want := range map[string][]string{
		"kind: cdf, y: wait, panels: sides":      {"# x: wait (throws)"},
		"x: sides, y: [wait, sixes], panels: y":  {"# x: sides"},
		"kind: cdf, y: [wait, sixes], panels: y": nil,
	} {
		csv, err := diceOutcome(t, "figures:\n", "figures:\n  - {name: split, "+figure+"}\n").figure(t, "dice-wait-split").CSV()
		require.NoError(t, err)
		assert.Equal(t, want, regexp.MustCompile(`(?m)^# x:.*`).FindAllString(string(csv), -1), figure)
	}
}

func TestMistakesInPanelsNameTheirKey(t *testing.T) {
	const two, point = "x: sides, y: [wait, {label: b, value: max(wait)}], ", "label: P, known: read, points: [[2, 2]]"
	for figure, want := range map[string]string{
		two + "panels: varaint":                                           "(did you mean variant?)",
		two + "panels: sides":                                             "panels: sides is already used as the figure's x",
		two + "panels: variant, series: [variant]":                        "series: variant is already used as the figure's panels",
		two + "panels: {titles: {fair: a}}":                               "figures.0.panels.by",
		two + "panels: [variant]":                                         "figures.0.panels",
		two + "panels: {by: variant, titles: {fiar: a}}":                  "figures.0.panels.titles.fiar",
		two + "panels: {by: y, titles: {b: a}}":                           "remove titles",
		two + "panels: y, published: [{" + point + "}]":                   "published.0.panel: missing; expected the label of an entry of y: wait, b",
		two + "panels: y, published: [{panel: c, " + point + "}]":         `published.0.panel: "c" is not the label of an entry of y`,
		two + "published: [{panel: b, " + point + "}]":                    "add `panels: y`",
		"kind: dots, y: wait, published: [{" + point + "}]":               "expected one number, or [[value, low, high]]",
		"kind: dots, " + two + "published: [{draw: line, " + point + "}]": "cannot join published points",
	} {
		text := strings.Replace(toy.Definition, "figures:\n", "figures:\n  - {name: split, "+figure+"}\n", 1)
		l := newLab(t, toy.Repository(t, map[string]string{"dice/wait.yaml": text}), nil)
		definitions, err := l.Discover()
		if err == nil {
			_, err = l.Plan(definitions[0])
		}
		assert.ErrorContains(t, err, want, figure)
	}
}
