package publish

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/datasets"
	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/labtest"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/publish/figures"
	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/worlds"
)

// planSmoke plans a built-in experiment, or an extension of one, with some values of --set.
func planSmoke(t *testing.T, d *define.Definition, sets []string) (*labtest.Fixture, *run.Plan) {
	if testing.Short() {
		t.Skip("plans the built-in experiments")
	}
	store, err := datasets.Default()
	require.NoError(t, err)
	store = store.WithoutFetching()
	c := labtest.Options{
		Config:  run.Config{Root: "../..", Results: t.TempDir(), Datasets: store, Worlds: worlds.All("../..", func(name string) (trial.RTTs, error) { return store.Open(name) })},
		Request: run.Request{NoReference: true, Profile: define.Smoke},
	}
	for _, text := range sets {
		o, err := define.ParseOverride(text)
		require.NoError(t, err)
		c.Overrides = append(c.Overrides, o)
	}
	l := labtest.Open(c)
	p, err := l.Plan(d)
	require.NoError(t, err, sets)
	return l, p
}

func TestInheritedTablesAndFiguresSayThatTheSetupDiffers(t *testing.T) {
	const later = "faults: [{at: 70s, crash: {members: 1}}]\nrun: {duration: 130s}"
	for change, differs := range map[string]bool{
		later:                             true,
		"title: The same":                 false,
		"run: {seed_offset: 7}":           false,
		"sweep: {lifeguard: [none, all]}": false,
		"sweep: {lifeguard: [none, {name: mine, set: {system.layers: [patience]}}]}": false,
		"sweep: {lifeguard: [none, {name: mine, set: {faults.0.at: 20s}}]}":          true,
	} {
		d, err := define.ParseQuestion([]byte("extends: currey2019/attack@2\n"+change), "../..")
		require.NoError(t, err)
		l, plan := planSmoke(t, d, nil)
		o, err := figures.MakeUpOutcome(l.Project, plan)
		require.NoError(t, err)
		for _, text := range []string{fmt.Sprint(o.Tables[0].What.Notes), o.Figures[0].What.Caption, fmt.Sprint(figures.Warnings(o.Plan))} {
			assert.Equal(t, differs, strings.Contains(text, "original setup"), "%s: %s", change, text)
		}
	}
}

func TestSetupOmitsNestedKeysThatAVariantSets(t *testing.T) {
	d, err := define.ParseQuestion([]byte("extends: lifeguard2018/threshold\nsweep: {config: [lifeguard, swim]}"), "../..")
	require.NoError(t, err)
	_, p := planSmoke(t, d, nil)
	setup := strings.Join(Setup(p).Texts(), "|")
	assert.Contains(t, setup, "nack_share: 0.8")
	assert.NotContains(t, setup, "lha_probe: true")
}

func TestSetupOmitsAListOfLayersWhoseKeyIsSwept(t *testing.T) {
	text := "title: T\nsystem: {protocol: swim, preset: lan, members: 4, layers: [{patience: {for: 10s}}]}\nrun: {duration: 5s}\ntrials: 1\nmeasure: [flaps]\n"
	for sweep, isShared := range map[string]bool{"{system.layers.patience.for: [20s, 40s]}": false, "{network.loss: [0%, 1%]}": true} {
		d, err := define.ParseQuestion([]byte(text+"sweep: "+sweep), "../..")
		require.NoError(t, err)
		_, p := planSmoke(t, d, nil)
		setup, err := Setup(p).CSV()
		require.NoError(t, err)
		assert.Equal(t, isShared, strings.Contains(setup, "patience: {"), setup)
	}
}
