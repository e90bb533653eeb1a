package export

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
	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/labtest"
	"github.com/swimlab/swimlab/internal/lab/run"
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
		Config:  run.Config{Root: "../../..", Results: t.TempDir(), Datasets: store, Worlds: worlds.All("../../..", func(name string) (trial.RTTs, error) { return store.Open(name) })},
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

// exportByParameters runs an experiment, and returns its exported measurements by the --set flags that replay them.
func exportByParameters(t *testing.T, id string, sets []string) map[string][]string {
	d, err := define.Read("../../..", "experiments/"+id+".yaml")
	require.NoError(t, err)
	l, p := planSmoke(t, d, append(sets, "trials=1"))
	results, err := l.Runner.Try(t.Context(), p)
	require.NoError(t, err)
	var text strings.Builder
	require.NoError(t, Results(&text, []*run.Results{results}, false))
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
		"swim2002/fig4 variant=suspicion loss=30% system.wire.codec=none,memberlist system.wire.count_only=false max_updates=2,6",
		"swim2002/fig3a members=8 faults.0.crash.members=1,2 run.warmup=1s",
		"swim2002/fig3a members=6 timing=elapsed faults.0.at=10s,30s",
		"swim2002/fig2 members=8 dataset=synthetic-internet latency=300ms",
		"vivaldi2004/time-step step=adaptive_0.25 system.ce=0.05,0.5 network.noise=0.1 run.duration=240s",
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
