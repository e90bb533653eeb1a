package paper

import (
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/datasets"
	"github.com/swimlab/swimlab/internal/lab"
	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/judge"
	"github.com/swimlab/swimlab/internal/lab/labtest"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/lab/toy"
	"github.com/swimlab/swimlab/internal/publish/figures"
	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/worlds"
)

// On amd64, math.Exp and all that calls it give other last digits where the processor has no fused
// multiply-add. The whole smoke profile runs here, and beside it in a process that has the
// instruction switched off.
func TestTheSameBytesWithoutFMA(t *testing.T) {
	const answerFile = "SWIMLAB_SMOKE_DIGESTS"
	if file := os.Getenv(answerFile); file != "" {
		require.NoError(t, os.WriteFile(file, []byte(smokeDigests(t)), 0o644))
		return
	}
	if testing.Short() || runtime.GOARCH != "amd64" {
		t.Skip("runs the smoke profile twice, on amd64")
	}
	file, said := filepath.Join(t.TempDir(), "digests"), &strings.Builder{}
	other := exec.CommandContext(t.Context(), os.Args[0], "-test.run=^"+t.Name()+"$")
	other.Env, other.Stdout, other.Stderr = append(os.Environ(), "GODEBUG=cpu.fma=off", answerFile+"="+file), said, said
	require.NoError(t, other.Start())
	with := smokeDigests(t)
	require.NoError(t, other.Wait(), said)
	without, err := os.ReadFile(file)
	require.NoError(t, err)
	assert.Contains(t, with, "detectors/compare claims")
	assert.Equal(t, with, string(without))
}

// smokeDigests has a line for the trials, claims, values, figures and tables of each experiment, and
// for the functions of expressions.
func smokeDigests(t *testing.T) string {
	store, err := datasets.Default()
	require.NoError(t, err)
	store = store.WithoutFetching()
	open := func(name string) (trial.RTTs, error) { return store.Open(name) }
	const root = "../../.."
	l := labtest.Open(labtest.Options{
		Config:  run.Config{Root: root, Results: t.TempDir(), Worlds: worlds.All(root, open), Datasets: store},
		Request: run.Request{Profile: define.Smoke},
	})
	definitions, err := l.Discover()
	require.NoError(t, err)
	plans, err := run.Each(lab.Current(definitions), l.Lookup)
	require.NoError(t, err)
	require.NoError(t, l.Runner.Run(t.Context(), plans, &toy.Progress{}))

	var lines strings.Builder
	add := func(name string, value any) {
		text, err := json.Marshal(value)
		require.NoError(t, err, name)
		fmt.Fprintln(&lines, name, sha(text))
	}
	var o *figures.Outcome
	for _, p := range plans {
		o, err = figures.Evaluator(l.Project)(p)
		require.NoError(t, err)
		files, err := renderArtifacts(o)
		require.NoError(t, err)
		for _, f := range files {
			add(f.path, f.data)
		}
		add(p.Definition.ID+" trials", o.Evidence().Trials)
		add(p.Definition.ID+" claims", o.Claims)
		add(p.Definition.ID+" values", o.Numbers)
	}
	var xs []float64
	for i := range 500 {
		xs = append(xs, float64(i+1)/37)
	}
	for _, source := range []string{"exp(x)", "x ** 0.3", "log(x)", "log2(x)", "log10(x)"} {
		x, err := judge.Compile(source, []string{"x"})
		require.NoError(t, err)
		ys, err := o.Evidence().Evaluate(nil, nil).Curve(x, xs)
		require.NoError(t, err)
		add(source, ys)
	}
	return lines.String()
}
