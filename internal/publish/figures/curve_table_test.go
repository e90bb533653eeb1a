package figures

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab"
	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/labtest"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/lab/toy"
	"github.com/swimlab/swimlab/internal/text/table"
	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/worlds"
)

func TestDefaultTableHasNoValueAfterTheEndOfACurve(t *testing.T) {
	const definition = "id: mine/k\nversion: 1\ntitle: T\nsource: {paper: mine}\nquestion: Q?\nmethod: M.\nworlds: [simulation]\n" +
		"trials: {smoke: 2, standard: 2, full: 2}\nsystem: {protocol: swim, preset: lan, members: 4}\nrun: {duration: 10s}\nmeasure: [group_size]\n"
	l := newLab(t, toy.Repository(t, map[string]string{"mine/k.yaml": definition}), func(c *labtest.Options) {
		c.Worlds = []trial.World{worlds.NewSimulation(nil)}
		c.Sources = run.SourcesOf("github.com/swimlab/swimlab", swimlab.Source)
		c.Overrides = []define.Override{{Key: "run.duration", Value: "10s,7s"}}
	})
	definitions, err := l.Discover()
	require.NoError(t, err)
	p, err := l.Plan(definitions[0])
	require.NoError(t, err)
	runAll(t, l, p)
	o, err := Evaluator(l.Project)(p)
	require.NoError(t, err)
	tables, err := o.TablesAndMeans()
	require.NoError(t, err)

	const middle, end = 3, 5 // The row's label comes first, and each value has an interval.
	long, short := tables[0].What.Rows[0], tables[0].What.Rows[1]
	assert.Equal(t, long[middle], long[end])
	assert.Equal(t, long[middle], short[middle])
	assert.Equal(t, []table.Cell{table.Text("–"), {}}, short[end:])
}

func TestFigurePastTheEndOfACurveIsLeftOut(t *testing.T) {
	const definition = "id: mine/k\nversion: 1\ntitle: T\nsource: {paper: mine}\nquestion: Q?\nmethod: M.\nworlds: [simulation]\n" +
		"trials: 2\nsystem: {protocol: swim, preset: lan}\nsweep: {members: [4], length: [{name: short}, {name: long, set: {run.duration: 15s}}]}\n" +
		"run: {duration: 10s}\nmeasure: [group_size]\n" +
		"figures: [{name: partly, x: length, y: 'mean(at(group_size, 12))', reference: [{label: R, y: 'mean(at(group_size, 20))'}]},\n" +
		"  {name: a, kind: cdf, y: ['at(group_size, 20)']}, {name: b, kind: histogram, y: ['at(group_size, 20)']},\n" +
		"  {name: c, x: members, y: [{label: Late, value: 'mean(at(group_size, 20))'}], reference: [{label: R, y: 'mean(at(group_size, 20))'}]}]\n"
	l := newLab(t, toy.Repository(t, map[string]string{"mine/k.yaml": definition}), func(c *labtest.Options) {
		c.Worlds = []trial.World{worlds.NewSimulation(nil)}
		c.Sources = run.SourcesOf("github.com/swimlab/swimlab", swimlab.Source)
	})
	definitions, err := l.Discover()
	require.NoError(t, err)
	p, err := l.Plan(definitions[0])
	require.NoError(t, err)
	runAll(t, l, p)
	o, err := Evaluator(l.Project)(p)
	require.NoError(t, err)
	require.Len(t, o.Figures, 1)
	partly := PlainFigures(o.Figures)[0]
	assert.Len(t, partly.Series, 1, "the formula has no value")
	assert.Equal(t, []string{"short (no value)", "long"}, []string{partly.X.Ticks[0].Label, partly.X.Ticks[1].Label})

	notes, err := rehearse(l.Project, p)
	require.NoError(t, err)
	require.Len(t, notes, 4)
	for i, name := range []string{"mine-k-a", "mine-k-b", "mine-k-c"} {
		assert.Contains(t, o.Missing[name], "group_size ends at 10 s and has no value at 20 s; raise run.duration")
		assert.Equal(t, name+" is incomplete or left out: "+o.Missing[name], notes[i])
	}
}
