package figures

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/lab"
	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/judge"
	"github.com/swimlab/swimlab/internal/lab/labtest"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/lab/toy"
	"github.com/swimlab/swimlab/internal/publish/draw/figure"
)

// pooled quotes published numbers that are means over a part of its grid.
const pooled = `version: 1
title: Waiting
source: {paper: pascal1654}
question: How long?
method: Throw.
worlds: [toy]
system: {protocol: dice}
sweep:
  sides: [2, 4, 6]
  players: [1, 3]
  variant:
    - {name: fair, style: swim}
    - {name: loaded, style: lifeguard, set: {system.loaded: true}}
trials: {smoke: 1, standard: 3, full: 3}
profiles: {smoke: {sweep: {players: [1]}}}
measure: [wait]
figures:
  - name: lines
    x: sides
    y: wait
    series: [variant]
    published:
      - {label: fair then, known: read, style: swim, points: [[2, 2], [6, 6]]}
      - {label: loaded then, known: read, style: lifeguard, points: [[2, 1], [6, 1]]}
  - {name: bars, x: variant, y: wait, series: [], published: [{label: bars then, known: read, points: [[0, 4], [1, 1]]}]}
tables:
  - name: means
    rows: [variant]
    columns: [{label: now, value: mean(wait)}, {label: then, known: read, published: [[fair, 444], [loaded, 111]]}]
  - name: shares
    rows: [variant]
    columns: [{label: now, value: 'mean(wait) / mean(baseline(wait, {variant: fair}))'}, {label: then, known: read, published: [[loaded, 222]]}]
values:
  - {id: ratios, value: 'mean(by(wait, "variant")) / [4, 1]'}
claims:
  - {id: fair, statement: S, location: L, known: read, published: 4, kind: agrees, repetitions: 3, measured: 'mean(where(wait, {variant: fair}))'}
  - {id: ends, statement: S, location: L, known: read, published: 4, kind: relative, tolerance: 90%, measured: 'mean(where(wait, {variant: fair, sides: [2, 6]}))'}
  - {id: each, statement: S, location: L, known: read, published: 1, kind: exact, measured: 'max(by(where(wait, {variant: loaded}), "sides"))'}
`

// planOf plans mine/x, or without it dice/pooled.
func planOf(t *testing.T, mine string, profile define.Profile, sets ...string) (*labtest.Fixture, *run.Plan, error) {
	t.Helper()
	files, address := map[string]string{"dice/pooled.yaml": pooled}, "dice/pooled"
	if mine != "" {
		files["mine/x.yaml"], address = "extends: dice/pooled\n"+mine, "mine/x"
	}
	l := newLab(t, toy.Repository(t, files), func(c *labtest.Options) {
		c.Profile = profile
		for _, set := range sets {
			o, err := define.ParseOverride(set)
			require.NoError(t, err)
			c.Overrides = append(c.Overrides, o)
		}
	})
	definitions, err := l.Discover()
	if err != nil {
		return nil, nil, err
	}
	d, err := lab.Find(definitions, address)
	require.NoError(t, err)
	p, err := l.Plan(d)
	return l, p, err
}

// quoted lists the published numbers and series that an outcome shows, the claims that it judges, and its captions.
func quoted(t *testing.T, o *Outcome) (shown, captions string) {
	t.Helper()
	var all []string
	for _, d := range o.Tables {
		for _, number := range []string{"444", "111", "222"} {
			if slices.Contains(d.What.Texts(), number) {
				all = append(all, number)
			}
		}
		captions += strings.Join(d.What.Notes, " ")
	}
	for _, d := range o.Figures {
		for _, s := range d.What.Series {
			if s.Role == figure.Published {
				all = append(all, strings.TrimSuffix(s.Name, " then"))
			}
		}
		captions += d.What.Caption
	}
	for _, c := range o.Claims {
		if c.Verdict != judge.NotRunVerdict {
			all = append(all, "."+c.Spec.ID)
		}
	}
	return strings.Join(all, " "), captions
}

func TestPublishedValuesStandOnlyBesideTheirCells(t *testing.T) {
	const everything = "444 111 222 fair loaded bars"
	for _, c := range []struct {
		name, mine, set, want, why string
		profile                    define.Profile
	}{
		{name: "as written", want: everything + " .fair .ends .each"},
		{name: "more trials", set: "trials=4", want: everything + " .fair .ends .each"},
		{name: "the same cells in another order", set: "players=3,1", want: everything + " .fair .ends .each"},
		{name: "a pooled axis cut", set: "players=3", why: "other values of system.players."},
		{name: "the figure's own axis cut", set: "sides=6,4", want: "fair loaded .each", why: "other values of system.sides."},
		{name: "a line alone", set: "variant=loaded", want: "111 loaded bars .each"},
		{name: "another parameter", set: "run.throws=3", want: ".ends .each", why: "other values of run.throws."},

		{name: "another title", mine: "title: Mine", want: everything},
		{name: "one more measure", mine: "measure: [wait, sixes]", want: everything},
		{name: "one more line", mine: "sweep: {variant: [{name: mine, extends: loaded, set: {run.throws: 3}}]}", want: everything},
		{name: "a line removed", mine: "sweep: {variant: [loaded]}", want: "111 loaded bars"},
		{name: "narrowed", mine: "sweep: {players: [1]}", why: "The published values are left out: they stand for other values of system.players."},
		{name: "narrowed as the smoke profile is", mine: "sweep: {players: [1]}", profile: define.Smoke, why: "other values of system.players."},
		{name: "an axis removed", mine: "sweep: {players: null}", why: "other values of system.players."},
		{name: "one more axis", mine: "sweep: {run.throws: [10, 20]}", why: "other values of run.throws."},
		{name: "the baseline changed", mine: "sweep: {variant: [{name: fair, set: {run.throws: 3}}]}", want: "111 loaded", why: "Some published values are left out"},
		{name: "a table of one's own", mine: "sweep: {players: [1]}\ntables: [{name: t, rows: [variant], columns: [{label: then, known: read, published: [[fair, 444]]}]}]", want: "444", why: "players"},
	} {
		t.Run(c.name, func(t *testing.T) {
			if c.profile == "" {
				c.profile = define.Standard
			}
			l, p, err := planOf(t, c.mine, c.profile, strings.Fields(c.set)...)
			require.NoError(t, err)
			runAll(t, l, p)
			o, err := evaluate(l.Project, p)
			require.NoError(t, err)
			shown, captions := quoted(t, o)
			assert.Equal(t, c.want, shown)
			assert.Contains(t, captions, c.why)
			assert.Equal(t, c.why != "", strings.Contains(captions, "left out"), captions)
		})
	}
}

func TestPublishedPointsFollowTheirBars(t *testing.T) {
	l, p, err := planOf(t, "sweep: {variant: [loaded, fair]}", define.Standard)
	require.NoError(t, err)
	runAll(t, l, p)
	o, err := evaluate(l.Project, p)
	require.NoError(t, err)
	series := o.Figures[1].What.Series
	assert.Equal(t, []float64{1, 0}, series[len(series)-1].X)
	assert.Equal(t, []float64{4, 1}, series[len(series)-1].Y)
}

func TestWhatWasWrittenForOtherCellsEndsNoRun(t *testing.T) {
	for _, c := range []struct {
		mine    string
		profile define.Profile
		missing string
	}{
		{"sweep: {sides: [1], players: [2]}\nmeasure: [wait, sixes]", define.Standard, "nothing to draw"}, // one side gives no sixes
		{`values: [{id: v, value: 'mean(by(wait, "players")) / [1, 2]'}]`, define.Smoke, ""},
	} {
		l, p, err := planOf(t, c.mine, c.profile)
		require.NoError(t, err)
		p.Definition.Figures[0].Y[0].Value = p.Definition.Measure[len(p.Definition.Measure)-1]
		runAll(t, l, p)
		o, err := evaluate(l.Project, p)
		require.NoError(t, err)
		assert.Contains(t, o.Missing["mine-x-lines"], c.missing)
	}
}

func TestMistakesShowBeforeTheTrials(t *testing.T) {
	const claim = "claims: [{id: c, statement: S, location: L, known: read, kind: exact, published: [1, 2], measured: 'mean(by(wait, \"sides\"))'}]"
	for mine, want := range map[string]string{
		claim: "x.yaml:2: claims.0.measured: the expression gives 3 numbers, but 2 are published",
		`sweep: {variant: [{name: v, label: "a\nb"}]}`:                                                                `x.yaml:2: sweep.variant.2.label: "a\nb" contains a line break; write it on one line`,
		`figures: [{name: f, x: sides, y: wait, y_axis: {label: "a\nb"}}]`:                                            `x.yaml:2: figures.0.y_axis.label: "a\nb" contains a line break`,
		`figures: [{name: f, x: sides, y: wait, levels: {players: "a\n{}"}}]`:                                         "x.yaml:2: figures.0: ",
		"figures: [{name: f, kind: map, y: wait}]":                                                                    "x.yaml:2: figures.0: wait is not a map",
		"measure: [wait, seats]\nfigures: [{name: f, kind: map, y: seats, series: [variant]}]":                        "x.yaml:3: figures.0: a map panel shows one configuration, but 6 match",
		"figures: [{name: f, x: sides, y: wait, published: [{label: P, known: read, points: [[2, 2, 3, 1]]}]}]":       "low[0] 3 is above high[0] 1",
		`tables: [{name: t, rows: [variant], columns: [{label: c, value: 'sum(mean(by(wait, "sides")) / [1, 2])'}]}]`: "x.yaml:2: tables.0",
	} {
		l, p, err := planOf(t, mine, define.Standard)
		if err == nil {
			_, err = rehearse(l.Project, p)
		}
		assert.ErrorContains(t, err, want, mine)
	}
}

func TestTheRehearsalSaysWhatWillBeMissing(t *testing.T) {
	for _, c := range []struct{ mine, set, want string }{
		{},
		{mine: `sweep: {sides: [6, 2], variant: [{name: v, label: "#helpers ≠ Δ"}]}` + "\ntitle: >\n  Folded\n"},
		{set: "variant=loaded", want: "dice-pooled-shares is left out: this run, as limited by --set or --world, has no configuration with variant=fair"},
		{mine: "sweep: {variant: [loaded]}", want: "mine-x-shares is left out: the sweep has no configuration with variant=fair"},
		{mine: "sweep: {variant: [{name: v, label: 大阪}]}", want: "the PDF of mine-x-lines has empty boxes in 大阪"},
		{mine: "sweep: {variant: [{name: v, label: Київ}]}", want: "pdflatex will show К и ї в in the tables and values of mine/x as code points"},
	} {
		l, p, err := planOf(t, c.mine, define.Standard, strings.Fields(c.set)...)
		require.NoError(t, err)
		notes, err := rehearse(l.Project, p)
		require.NoError(t, err)
		assert.Contains(t, strings.Join(notes, "\n"), c.want)
		assert.Equal(t, c.want == "", notes == nil, notes)
		assert.NotContains(t, strings.Join(notes, "\n"), "Δ", "the fonts have Greek letters")
		runAll(t, l, p)
		o, err := evaluate(l.Project, p)
		require.NoError(t, err, "what the rehearsal passes is drawn")
		data, err := o.Figures[0].What.CSV()
		require.NoError(t, err)
		assert.NotContains(t, string(data), "\n#helpers", "a label begins no comment")
	}
}
