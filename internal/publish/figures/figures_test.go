package figures

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/judge"
	"github.com/swimlab/swimlab/internal/lab/labtest"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/lab/toy"
	"github.com/swimlab/swimlab/internal/publish/draw/figure"
)

// diceOutcome runs the dice experiment, changed by replacing parts of its text.
func diceOutcome(t *testing.T, replacements ...string) *Outcome {
	t.Helper()
	text := strings.NewReplacer(replacements...).Replace(toy.Definition)
	l := newLab(t, toy.Repository(t, map[string]string{"dice/wait.yaml": text}), nil)
	definitions, err := l.Discover()
	require.NoError(t, err)
	p, err := l.Plan(definitions[0])
	require.NoError(t, err)
	runAll(t, l, p)
	outcomes, err := run.Each([]*run.Plan{p}, Evaluator(l.Project))
	require.NoError(t, err)
	return outcomes[0]
}

func (o *Outcome) figure(t *testing.T, name string) figure.Figure {
	t.Helper()
	for _, d := range o.Figures {
		if d.Name == name {
			return d.What
		}
	}
	require.Fail(t, "no figure "+name)
	return figure.Figure{}
}

func series(t *testing.T, f figure.Figure, name string) figure.Series {
	t.Helper()
	for _, s := range f.Series {
		if s.Name == name {
			return s
		}
	}
	require.Fail(t, "no series "+name)
	return figure.Series{}
}

func TestAFigureMayShowPointsWithErrorBars(t *testing.T) {
	const dotted = "figures:\n  - {name: dotted, x: sides, y: wait, show: [interval, points]}\n"
	s := series(t, diceOutcome(t, "figures:\n", dotted).figure(t, "dice-wait-dotted"), "fair dice")
	assert.Equal(t, figure.Points, s.Kind)
	assert.Len(t, s.High, len(s.X))
}

func TestALegendWritesNamedLevelsAsTheFigureSays(t *testing.T) {
	const ours = "figures:\n  - {name: ours, x: sides, y: wait, levels: {variant: \"ours: {}\"}}\n"
	f := diceOutcome(t, "figures:\n", ours).figure(t, "dice-wait-ours")
	assert.Equal(t, "swim", series(t, f, "ours: fair dice").Key)
}

func TestAFigureOverAnAxisShowsWhatWasAskedFor(t *testing.T) {
	f := diceOutcome(t).figure(t, "dice-wait")
	fair := series(t, f, "fair dice")
	assert.Equal(t, []float64{2, 4, 6}, fair.X)
	assert.Equal(t, "swim", fair.Key)
	for i := range fair.X {
		assert.Less(t, fair.Low[i], fair.Y[i])
		assert.Greater(t, fair.High[i], fair.Y[i])
	}
	loaded := series(t, f, "loaded dice")
	assert.Equal(t, []float64{1, 1, 1}, loaded.Y)
	assert.Len(t, series(t, f, "fair dice, single trials").X, 3*shownTrials)

	formula := series(t, f, "mean of the geometric distribution")
	assert.Equal(t, figure.Analytic, formula.Role)
	assert.Equal(t, formula.X, formula.Y)
	assert.Equal(t, 2.0, formula.X[0])
	assert.Equal(t, 6.0, formula.X[len(formula.X)-1])
	published := series(t, f, "Pascal")
	assert.Equal(t, figure.Published, published.Role)
	assert.Equal(t, "throws (throws)", f.Y.Title())
	assert.Contains(t, f.Caption, "40 trials at each point, with the 95% CI. Pascal: read, letter to Fermat.")
	assert.Equal(t, "1-40", f.Provenance.Seeds)
	assert.Empty(t, f.Watermark)
}

func TestAFacetGivesOneFigureALevel(t *testing.T) {
	o := diceOutcome(t)
	f := o.figure(t, "dice-wait-total-4")
	assert.Equal(t, "How long until the highest face shows, 4", f.Title)
	loaded := series(t, f, "loaded dice")
	require.Len(t, loaded.X, 12)
	assert.Equal(t, 48.0, loaded.Y[11], "twelve throws of four")
	assert.Equal(t, loaded.Y, loaded.Low, "loaded dice do not vary")
	fair := series(t, f, "fair dice")
	assert.Less(t, fair.Low[11], fair.Y[11])
}

func TestADistributionEndsAtOne(t *testing.T) {
	f := diceOutcome(t).figure(t, "dice-wait-waits")
	s := series(t, f, "sides 6")
	assert.Equal(t, figure.Step, s.Kind)
	assert.IsIncreasing(t, s.X)
	assert.IsIncreasing(t, s.Y)
	assert.Equal(t, 1.0, s.Y[len(s.Y)-1])
	assert.InDelta(t, 1.0/6, s.Y[0], 0.12, "one throw in six succeeds at once")
	assert.Equal(t, "wait (throws)", f.X.Title())
}

func TestAHistogramHoldsEveryValue(t *testing.T) {
	f := diceOutcome(t, "kind: cdf", "kind: histogram, bins: 7").figure(t, "dice-wait-waits")
	for _, s := range f.Series {
		sum := 0.0
		for _, y := range s.Y {
			sum += y
		}
		assert.Len(t, s.X, 7)
		assert.InDelta(t, 1, sum, 1e-12)
	}
}

func TestTheDataOfALogAxisHoldsItsZeros(t *testing.T) {
	f := diceOutcome(t, "y_axis: {label: throws, unit: throws}", "y_axis: {scale: log}", "    y: wait\n    show", "    y: mean(wait) - 1\n    show").figure(t, "dice-wait")
	assert.Equal(t, []float64{0, 0, 0}, series(t, f, "loaded dice").Y)
	text, err := f.CSV()
	require.NoError(t, err)
	assert.Contains(t, string(text), "loaded dice,measured,2,0,,\n")
	assert.Contains(t, string(text), "# low, high: 95% CI\n")
	_, err = f.SVG()
	assert.NoError(t, err)
}

func TestAnAxisWithoutNumbersIsDrawnAsBars(t *testing.T) {
	f := diceOutcome(t, "x: sides\n    y: wait", "x: variant\n    y: wait", "reference: [{label: mean of the geometric distribution, y: x}]", "where: {sides: 6}", "[[2, 2], [6, 6]]", "[[0, 6]]").figure(t, "dice-wait")
	require.Len(t, f.X.Ticks, 2)
	assert.Equal(t, "loaded dice", f.X.Ticks[1].Label)
	s := series(t, f, "wait")
	assert.Equal(t, figure.Bars, s.Kind)
	assert.Equal(t, 1.0, s.Y[1])
}

func TestATableHasARowForEachCombination(t *testing.T) {
	o := diceOutcome(t)
	require.Len(t, o.Tables, 1)
	text, err := o.Tables[0].What.CSV()
	require.NoError(t, err)
	var rows []string
	for _, line := range strings.Split(strings.TrimSpace(text), "\n") {
		if !strings.HasPrefix(line, "#") {
			rows = append(rows, line)
		}
	}
	require.Len(t, rows, 7)
	assert.Equal(t, `variant,sides,throws (throws),"throws, 95 % interval: low (throws)","throws, 95 % interval: high (throws)",expected,Pascal`, rows[0])
	assert.Regexp(t, `^fair dice,2,[0-9.]+,[0-9.]+,[0-9.]+,2,2$`, rows[1])
	assert.Regexp(t, `^fair dice,4,.*,4,$`, rows[2], "nobody published a value for four sides")
	assert.Equal(t, `loaded dice,6,1,,,6,`, rows[6], "what does not vary has no interval")
}

func TestCurvesOnDifferentGridsMeetOnACommonOne(t *testing.T) {
	curves := []seededCurve{curveThrough([]float64{0, 2}, []float64{1, 3}), curveThrough([]float64{1, 4}, []float64{5, 7})}
	xs := grid(curves)
	assert.Equal(t, 0.0, xs[0])
	assert.Equal(t, 4.0, xs[len(xs)-1])
	assert.Len(t, xs, curvePoints+1)
	y, ok := curves[0].At(3.9)
	assert.True(t, ok)
	assert.Equal(t, 3.0, y, "a curve keeps its last value")
	_, ok = curves[1].At(0.5)
	assert.False(t, ok, "before its first point it has none")
	assert.Equal(t, []float64{1, 2}, grid([]seededCurve{curveThrough([]float64{1, 2}, nil), curveThrough([]float64{1, 2}, nil)}))
}

func TestAMapShowsThePlacesOfTheFirstTrial(t *testing.T) {
	f := diceOutcome(t, "measure: [wait, sixes, total]", "measure: [wait, sixes, total, seats]",
		"{name: waits, kind: cdf, y: wait, where: {variant: fair}}", "{name: seats, kind: map, y: seats, series: [variant, sides], where: {sides: [2, 6]}, labels: [player 2]}").figure(t, "dice-wait-seats")
	require.NotNil(t, f.Map)
	assert.Equal(t, "cm", f.Map.Unit)
	assert.Equal(t, 2, f.Map.Columns, "the levels of the last axis stand side by side")
	require.Len(t, f.Map.Panels, 4)
	assert.Equal(t, "loaded dice, sides 2", f.Map.Panels[2].Title)
	for _, p := range f.Map.Panels {
		require.Len(t, p.Places, 4)
		assert.True(t, p.Places[2].Labelled)
		assert.False(t, p.Places[1].Labelled)
	}
	assert.Equal(t, 1.0, f.Map.Panels[3].Places[3].Height, "loaded dice show it at once")
	assert.Contains(t, f.Caption, "Coordinates from the first trial.")
}

func TestWrongMapsAreRefused(t *testing.T) {
	for replaced, says := range map[string]string{
		"kind: map, y: [wait, total]":            "figures.2.y: a map figure cannot have 2 entries; list exactly one metric, which must be a map",
		"kind: cdf, y: wait, labels: [player 1]": "figures.2.labels: not supported with `kind: cdf`; remove labels, or use `kind: map`",
	} {
		_, err := define.Parse("experiments/dice/wait.yaml", []byte(strings.Replace(toy.Definition, "kind: cdf, y: wait", replaced, 1)))
		assert.ErrorContains(t, err, says)
	}
}

func TestPlainValuesAreWrittenAsAFigureSays(t *testing.T) {
	f := diceOutcome(t, "facet: sides", `facet: sides, levels: {sides: "{} sides"}`).figure(t, "dice-wait-total-4")
	assert.Equal(t, "How long until the highest face shows, 4 sides", f.Title)

	f = diceOutcome(t, "{name: waits, kind: cdf, y: wait, where: {variant: fair}}", `{name: waits, kind: cdf, y: [{label: wait, value: wait}], where: {variant: fair}, levels: {sides: "n = {}"}}`).figure(t, "dice-wait-waits")
	var names, keys []string
	for _, s := range f.Series {
		names, keys = append(names, s.Name), append(keys, s.Key)
		assert.True(t, s.Cumulative)
	}
	assert.Equal(t, []string{"n = 2", "n = 4", "n = 6"}, names, "a single line needs no name before its levels")
	assert.Equal(t, []string{"level-1", "level-3", "level-6"}, keys, "neighbours are told apart by the levels' styles")
}

func TestDatasetsHaveTheirNameAndStyle(t *testing.T) {
	axis := define.Axis{Name: "dataset", Levels: []define.Level{{Name: "planetlab490", Label: "planetlab490", Value: "planetlab490"}, {Name: "2048ms", Label: "2048ms", Value: "2048ms"}}}
	_, plan := diceLab(t, nil)
	s := &sketch{drawer: &drawer{Evidence: &judge.Evidence{Results: &run.Results{Plan: plan}}}}
	assert.Equal(t, "PlanetLab-490", s.levelName("dataset", axis.Levels[0]))
	assert.Equal(t, "planetlab490", levelStyle(axis, axis.Levels[0]))
	assert.Equal(t, "2048 ms", s.levelText("dataset", axis.Levels[1]))
	assert.Empty(t, levelStyle(axis, define.Level{Name: "fair", Label: "fair dice"}), "a bundle's style stands in its definition")
}

func TestLevelsOfAFigureMustBeAnAxisAndHoldTheValue(t *testing.T) {
	for levels, says := range map[string]string{
		`{faces: "{}"}`: "figures.1.levels.faces: ",
		`{sides: "n"}`:  `figures.1.levels.sides: "n" has no placeholder; add {} where the value should appear`,
	} {
		_, err := define.Parse("experiments/dice/wait.yaml", []byte(strings.Replace(toy.Definition, "facet: sides", "facet: sides, levels: "+levels, 1)))
		assert.ErrorContains(t, err, says)
	}
}

// A table and a figure of levels that the definition names have nothing to show of a call
// with others, such as a dataset of one's own. What ran is shown all the same.
func TestWhatRanIsShownWhereTheDefinitionNamesOtherLevels(t *testing.T) {
	text := strings.Replace(toy.Definition, "    rows: [variant, sides]\n", "    rows: [variant, sides]\n    where: {sides: [2, 6]}\n", 1)
	text = strings.Replace(text, "where: {variant: fair}}\n", "where: {variant: fair, sides: 6}}\n  - {name: twos, kind: cdf, y: wait, where: {variant: fair, sides: 2}}\n", 1)
	l := newLab(t, toy.Repository(t, map[string]string{"dice/wait.yaml": text}), func(c *labtest.Options) {
		c.Overrides = []define.Override{{Key: "sides", Value: "3"}}
	})
	definitions, err := l.Discover()
	require.NoError(t, err)
	p, err := l.Plan(definitions[0])
	require.NoError(t, err)
	runAll(t, l, p)

	o, err := Evaluator(l.Project)(p)
	require.NoError(t, err)
	drawnTables, err := o.TablesAndMeans()
	require.NoError(t, err)
	tables := PlainTables(drawnTables)
	require.Len(t, tables, 1)
	shown, err := tables[0].CSV()
	require.NoError(t, err)
	assert.Contains(t, shown, "sides,variant,sixes")
	assert.Contains(t, shown, "\n3,fair dice,")
	assert.Contains(t, shown, "\n3,loaded dice,12,")

	assert.Len(t, o.Tables, 1, "the report has it, too")
	var drawn []string
	for _, f := range o.Figures {
		drawn = append(drawn, f.Name+": "+f.What.Title)
	}
	assert.Equal(t, []string{
		"dice-wait: Throws until the highest face", "dice-wait-total-3: How long until the highest face shows, 3",
		"dice-wait-waits-3: How long until the highest face shows, 3",
	}, drawn, "and one figure of what the definition draws of each of its levels")
}

func TestAFigureOfANamedLevelIsDrawnForTheChosenOne(t *testing.T) {
	l, p := diceLab(t, func(c *labtest.Options) { c.Overrides = []define.Override{{Key: "variant", Value: "loaded"}} })
	runAll(t, l, p)

	o, err := Evaluator(l.Project)(p)
	require.NoError(t, err)
	var drawn []string
	for _, f := range o.Figures {
		drawn = append(drawn, f.Name)
	}
	assert.Contains(t, drawn, "dice-wait-waits-loaded")
}

func TestACurvesMedianAndBandAreThoseOfTheTables(t *testing.T) {
	o := diceOutcome(t, "standard: 40", "standard: 2",
		"{name: total, kind: curve, y: total, facet: sides, show: [band]}",
		"{name: total, kind: curve, y: total, where: {sides: 6, variant: fair}, statistic: median, show: [band], band: [0.1, 0.9]}",
		"  - {id: longest, value: max(wait), unit: throws}", strings.ReplaceAll(`  - {id: median, value: 'median(END)'}
  - {id: low, value: 'quantile(END, 0.1)'}
  - {id: high, value: 'quantile(END, 0.9)'}`, "END", "at(where(total, {sides: 6, variant: fair}), 12)"))
	curve := o.figure(t, "dice-wait-total").Series[0]
	require.NotEqual(t, o.Numbers[1].Measured, o.Numbers[2].Measured, "the two trials differ")
	assert.Equal(t, []any{o.Numbers[0].Measured, o.Numbers[1].Measured, o.Numbers[2].Measured}, []any{curve.Y[11], curve.Low[11], curve.High[11]})
}

func TestCaptionOfAPooledCurveCountsItsConfigurations(t *testing.T) {
	o := diceOutcome(t, "{name: total, kind: curve, y: total, facet: sides, show: [band]}", "{name: total, kind: curve, y: total, series: [variant]}")
	assert.Contains(t, o.figure(t, "dice-wait-total").Caption, "40 trials of each of the 3 configurations at each point")
}

func TestCaptionOfAFilteredLineDoesNotClaimOneConfigurationPerPoint(t *testing.T) {
	for _, kind := range []string{"xy", "dots"} {
		o := diceOutcome(t, "{name: total, kind: curve, y: total, facet: sides, show: [band]}",
			"{name: total, kind: "+kind+", x: variant, series: [], y: [{label: Small dice, value: 'mean(where(wait, {sides: [4, 6]}))'}]}")
		assert.Contains(t, o.figure(t, "dice-wait-total").Caption, "40 trials in each configuration", kind)
	}
}
