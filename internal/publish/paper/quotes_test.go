package paper

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/lab/labtest"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/lab/toy"
	"github.com/swimlab/swimlab/internal/publish/figures"
	"github.com/swimlab/swimlab/internal/text/table"
)

const quotedDice = `  - id: by-sides
    statement: A die takes as many throws as it has sides
    location: section 1
    published: [2, 4, 6]
    known: read
    measured: 'mean(by(where(wait, {variant: fair}), "sides"))'
    kind: relative
    tolerance: 40%
`

const quotingDice = `version: 1
title: One throw of each combination
source: {paper: pascal1654}
question: Does it look like many?
method: Each combination runs once.
worlds: [toy]
system: {protocol: dice}
sweep: {sides: [2, 6], players: [1, 2, 3, 4, 5, 6]}
trials: {smoke: 1, standard: 1, full: 1}
resample: [sides, players]
measure: [wait]
figures:
  - {name: once, x: sides, y: wait, series: [], quoted: [{label: many throws, claim: dice/wait.by-sides}]}
tables:
  - name: once
    rows: [sides]
    columns:
      - {label: once, value: mean(wait), interval: true}
      - {label: many throws, quoted: [[6, dice/wait.mean_of_six]], digits: 3}
`

// planQuoting plans the quoting experiment and then the quoted one, in a new call of the program.
func planQuoting(t *testing.T, root string) (l *labtest.Fixture, quoting, quoted *run.Plan) {
	t.Helper()
	l = labtest.New(t, root, nil)
	definitions, err := l.Discover()
	require.NoError(t, err)
	plans, err := run.Each(definitions, l.Plan)
	require.NoError(t, err)
	return l, plans[0], plans[1]
}

func writePlans(t *testing.T, l *labtest.Fixture, plans ...*run.Plan) []string {
	t.Helper()
	definitions, err := l.Discover()
	require.NoError(t, err)
	l.RunAll(t, plans...)
	changed, _, err := Write(l.Project, definitions, plans, figures.Evaluator(l.Project))
	l.Project = l.Reopen()
	require.NoError(t, err)
	return changed.Written
}

func TestAFigureAndATableShowWhatAnotherExperimentMeasured(t *testing.T) {
	root := toy.Repository(t, map[string]string{"dice/wait.yaml": toy.Definition + quotedDice, "dice/once.yaml": quotingDice})
	require.NoError(t, os.WriteFile(filepath.Join(root, "README.md"), []byte("![](paper/figures/dice-once.svg)"), 0o644))
	l, quoting, quoted := planQuoting(t, root)
	l.RunAll(t, quoting)
	o, err := figures.Evaluator(l.Project)(quoting)
	require.NoError(t, err)
	assert.Contains(t, o.Missing["dice-once"], "which has no value; `repro run dice/wait` measures it")

	writePlans(t, l, quoting, quoted)
	source, err := figures.Evaluator(l.Project)(quoted)
	require.NoError(t, err)
	o, err = figures.Evaluator(l.Project)(quoting)
	require.NoError(t, err)
	own, other := o.Figures[0].What.Series[0], o.Figures[0].What.Series[1]
	assert.Less(t, own.Low[1], own.High[1], "one trial of each combination has an interval")
	assert.Equal(t, []float64{2, 4, 6}, other.X)
	assert.Equal(t, []any{source.Claims[3].Measured, source.Claims[3].High}, []any{other.Y, other.High})
	assert.Contains(t, o.Figures[0].What.Caption, "from resampling the configurations. Many throws: dice/wait.by-sides.")
	assert.Equal(t, table.Fixed(source.Claims[0].Measured.(float64), 3), o.Tables[0].What.Rows[1][3])

	// A clone has only the lock, and draws the same without a trial of the quoted experiment.
	require.NoError(t, os.RemoveAll(l.Results))
	l, quoting, _ = planQuoting(t, root)
	assert.Empty(t, writePlans(t, l, quoting))

	// Other results of the quoted experiment redraw the figure, although its own are as they were.
	fewer := strings.Replace(toy.Definition, "standard: 40", "standard: 30", 1) + quotedDice
	require.NoError(t, os.WriteFile(filepath.Join(root, "experiments/dice/wait.yaml"), []byte(fewer), 0o644))
	l, quoting, quoted = planQuoting(t, root)
	assert.Contains(t, writePlans(t, l, quoting, quoted), "paper/figures/dice-once.svg")
}

func TestADotPlotWithoutXListsPublishedMeasuredAndQuotedNumbers(t *testing.T) {
	const list = `figures:
  - name: list
    kind: dots
    y: [{label: one throw, value: wait}]
    series: []
    where: {sides: 6}
    published: [{label: Pascal, known: read, points: 6}]
    quoted: [{label: many throws, claim: dice/wait.mean_of_six}]
`
	once := strings.Replace(quotingDice, "figures:\n", list, 1)
	l, quoting, quoted := planQuoting(t, toy.Repository(t, map[string]string{"dice/wait.yaml": toy.Definition + quotedDice, "dice/once.yaml": once}))
	writePlans(t, l, quoting, quoted)
	source, err := figures.Evaluator(l.Project)(quoted)
	require.NoError(t, err)
	o, err := figures.Evaluator(l.Project)(quoting)
	require.NoError(t, err)
	dots := o.Figures[0].What.Dots
	assert.Equal(t, []string{"Pascal", "one throw", "many throws"}, dots.Rows)
	ours, theirs := dots.Panels[0].Series[0], dots.Panels[0].Series[1]
	assert.Equal(t, []float64{6}, theirs.Y)
	assert.Equal(t, []float64{1, 2}, ours.X)
	assert.Equal(t, []any{o.Figures[1].What.Series[0].Y[1], source.Claims[0].Measured}, []any{ours.Y[0], ours.Y[1]})
	assert.Equal(t, source.Claims[0].High, ours.High[1])
}

func TestMistakesInQuotationsAndResampledAxesNameTheirKey(t *testing.T) {
	for _, c := range []struct{ right, wrong, want string }{
		{"dice/wait.by-sides", "dice/wiat.by-sides", `quoted.0.claim: unknown experiment "dice/wiat" (did you mean dice/wait?)`},
		{"dice/wait.by-sides", "dice/wait.by-side", "unknown claim dice/wait.by-side (did you mean dice/wait.by-sides?)"},
		{"dice/wait.by-sides", "by-sides", "expected EXPERIMENT.CLAIM without a version"},
		{"dice/wait.by-sides", "dice/wait.longest", "unknown claim dice/wait.longest"},
		{"dice/wait.by-sides", "dice/wait.mean_of_six", "does not give one number per value of sides"},
		{"[[6, dice/wait.mean_of_six]]", "[[6, 5.9]]", "quoted.0: [6, 5.9] is not valid"},
		{"[[6, dice/wait.mean_of_six]]", "[[5, dice/wait.mean_of_six]]", "columns.1.quoted.0"},
		{"digits: 3", "value: mean(wait)", "set only one of `value`, `published` and `quoted`"},
		{"resample: [sides, players]", "resample: [sides, player]", "resample.1"},
		{"resample: [sides, players]", "resample: [sides, sides]", "sides is listed twice"},
	} {
		text := strings.Replace(quotingDice, c.right, c.wrong, 1)
		l := labtest.New(t, toy.Repository(t, map[string]string{"dice/wait.yaml": toy.Definition + quotedDice, "dice/once.yaml": text}), nil)
		definitions, err := l.Discover()
		if err == nil {
			_, err = l.Plan(definitions[0])
		}
		assert.ErrorContains(t, err, c.want)
	}
}
