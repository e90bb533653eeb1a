package publish

import (
	"encoding/csv"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/datasets"
	"github.com/swimlab/swimlab/internal/lab"
	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/publish/draw/figure"
	"github.com/swimlab/swimlab/internal/publish/figures"
	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/worlds"
)

// planSmoke plans a built-in experiment, or an extension of one, with some values of --set.
func planSmoke(t *testing.T, d *define.Definition, sets []string) (*lab.Lab, *run.Plan) {
	if testing.Short() {
		t.Skip("plans the built-in experiments")
	}
	store, err := datasets.Default()
	require.NoError(t, err)
	store = store.WithoutFetching()
	c := run.Config{
		Root: "../..", Results: t.TempDir(), Datasets: store, NoReference: true, Profile: define.Smoke,
		Worlds: worlds.All("../..", func(name string) (trial.RTTs, error) { return store.Open(name) }),
	}
	for _, text := range sets {
		o, err := define.ParseOverride(text)
		require.NoError(t, err)
		c.Overrides = append(c.Overrides, o)
	}
	l := lab.New(c, figure.Keys())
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
		o, err := figures.MakeUpOutcome(planSmoke(t, d, nil))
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

// exportByParameters runs an experiment, and returns its exported measurements by the --set flags that replay them.
func exportByParameters(t *testing.T, id string, sets []string) map[string][]string {
	d, err := define.Read("../..", "experiments/"+id+".yaml")
	require.NoError(t, err)
	l, p := planSmoke(t, d, append(sets, "trials=1"))
	results, err := l.Try(t.Context(), p)
	require.NoError(t, err)
	var text strings.Builder
	require.NoError(t, Export(&text, []*run.Results{results}, false))
	rows, err := csv.NewReader(strings.NewReader(text.String())).ReadAll()
	require.NoError(t, err)
	columns := rows[0]
	for _, note := range p.ReplayNotes() {
		words := strings.Fields(note) // "The column NAME holds PATH."
		columns[slices.Index(columns, words[2])] = strings.TrimSuffix(words[4], ".")
	}
	measured := map[string][]string{}
	for _, row := range rows[1:] {
		var flags []string
		for i, column := range columns {
			if row[i] != "" && !slices.Contains(exportedFirst, column) && !slices.Contains(exportedLast, column) {
				flags = append(flags, column+"="+row[i])
			}
		}
		key := strings.Join(flags, "\n")
		measured[key] = append(measured[key], fmt.Sprint(row[slices.Index(columns, "seed"):slices.Index(columns, "results")]))
	}
	return measured
}

func TestReplayingAnExportedRowGivesTheSameMetrics(t *testing.T) {
	for _, command := range []string{
		"swim2002/fig4 faults.0.join.members=4,8 faults.0.join.every=2s suspicion_mult=2,7",
		"swim2002/fig4 variant=suspicion loss=30% system.wire.codec=none,memberlist max_updates=2,6",
		"swim2002/fig3a members=8 faults.0.crash.members=1,2 run.warmup=1s",
		"swim2002/fig3a members=6 faults.0.at=10s,30s",
		"swim2002/fig2 members=8 dataset=synthetic-internet latency=300ms",
		"vivaldi2004/time-step system.cc=0.05,0.5 network.noise=0.1 run.duration=240s",
		"lifeguard2018/threshold system.members=12 members=2 config=swim,lifeguard system.lifeguard.beta=2,4",
		"witness/combined family=small config=lifeguard,patience system.layers.patience.for=20s,40s",
	} {
		t.Run(command, func(t *testing.T) {
			words := strings.Fields(command)
			exported := exportByParameters(t, words[0], words[1:])
			require.NotEmpty(t, exported)
			for _, flags := range slices.Sorted(maps.Keys(exported)) {
				assert.Equal(t, map[string][]string{flags: exported[flags]}, exportByParameters(t, words[0], strings.Split(flags, "\n")))
			}
		})
	}
}
