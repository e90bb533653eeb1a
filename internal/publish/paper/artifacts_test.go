package paper

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/judge"
	"github.com/swimlab/swimlab/internal/lab/labtest"
	"github.com/swimlab/swimlab/internal/lab/lockfile"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/lab/toy"
	"github.com/swimlab/swimlab/internal/publish/figures"
)

// published runs and publishes the dice experiment in a repository with a
// README.
func published(t *testing.T) (*labtest.Fixture, *run.Plan, []*figures.Outcome) {
	t.Helper()
	l, p := labtest.Dice(t, nil)
	require.NoError(t, os.WriteFile(filepath.Join(l.Root, "README.md"), []byte("# Dice\n\n<!-- claims:begin -->\nold\n<!-- claims:end -->\n\nEnd.\n"), 0o644))
	writePaper(t, l.Root, `#plot("dice-wait", [How long]) #plot(
  "dice-wait-total-6", [At six sides]) #generated-table("dice-wait", wide: true, [Both])`)
	l.RunAll(t, p)
	outcomes, err := run.Each([]*run.Plan{p}, figures.Evaluator(l.Project))
	require.NoError(t, err)
	require.NoError(t, write(l, []*define.Definition{p.Definition}, outcomes))
	return l, p, outcomes
}

// writePaper gives the repository a paper, whose figures and tables are then kept in it.
func writePaper(t *testing.T, root, text string) {
	t.Helper()
	require.NoError(t, os.MkdirAll(filepath.Join(root, "paper"), 0o755))
	require.NoError(t, os.WriteFile(filepath.Join(root, "paper/paper.typ"), []byte(text), 0o644))
}

func read(t *testing.T, l *labtest.Fixture, name string) string {
	t.Helper()
	text, err := os.ReadFile(filepath.Join(l.Root, name))
	require.NoError(t, err)
	return string(text)
}

func TestPublishingWritesThePapersInputs(t *testing.T) {
	l, _, _ := published(t)
	for _, name := range []string{
		"paper/figures/dice-wait.svg", "paper/figures/dice-wait-total-6.svg", "paper/tables/dice-wait.typ", "paper/values.json",
	} {
		assert.NotEmpty(t, read(t, l, name), name)
	}
	typst := read(t, l, "paper/values.typ")
	assert.Contains(t, typst, `"dice/wait.loaded_never_waits": (measured: "1", low: "", high: "", bounds: "", least: "", most: "", published: "1", unit: "", known: "analytic", verdict: "reproduced", statement: "A loaded die never waits", location: "section 1", reason: "measured 1 is exactly 1", interval: "")`)
	assert.Contains(t, typst, `"dice/wait.trials": (measured: "40"`)
	assert.Contains(t, typst, `"all.reproduced": (measured: "3"`)
	readme := read(t, l, "README.md")
	assert.True(t, strings.HasPrefix(readme, "# Dice\n\n<!-- claims:begin -->\n**Of 3 published claims: 3 reproduced, 0 not reproduced, 0 inconclusive, 0 not run.** "), readme)
	assert.True(t, strings.HasSuffix(readme, "<!-- claims:end -->\n\nEnd.\n"))
	claims := read(t, l, "paper/claims.md")
	assert.Contains(t, claims, "| dice/wait | 3 | 3 | 0 | 0 | 0 |")
	assert.Contains(t, claims, "| dice/wait.longer | More sides take longer | longer |")
	lock, err := lockfile.Read(l.Root)
	require.NoError(t, err)
	entry, ok := lock.Experiment("dice/wait")
	require.True(t, ok)
	assert.Equal(t, 6, entry.Groups[0].Configurations)
	assert.Equal(t, 40, entry.Trials)
	assert.Equal(t, judge.Reproduced, lock.Verdicts()["dice/wait.longer"])
	kept := 0
	for _, a := range entry.Artifacts {
		if file, err := os.ReadFile(filepath.Join(l.Root, a.Path)); err == nil {
			kept++
			assert.Equal(t, sha(file), a.SHA256)
		}
	}
	assert.Equal(t, 3, kept, "those that the paper uses")
	assert.Greater(t, len(entry.Artifacts), kept, "the lock also has checksums of what only the report shows")
}

func TestPublishingTwiceChangesNothing(t *testing.T) {
	l, p, outcomes := published(t)
	before := filesIn(t, l.Root)
	require.NoError(t, write(l, []*define.Definition{p.Definition}, outcomes))
	assert.Equal(t, before, filesIn(t, l.Root))
}

func TestAFigureThatNoDocumentUsesAnyMoreIsRemoved(t *testing.T) {
	l, p, outcomes := published(t)
	writePaper(t, l.Root, `#plot("dice-wait", [How long])`)
	v, err := Verify(l.Project, []*define.Definition{p.Definition}, outcomes)
	require.NoError(t, err)
	unused := "is not used by any paper or README; delete it (the report has every figure and table)"
	assert.Equal(t, []FileProblem{{"paper/figures/dice-wait-total-6.svg", unused}, {"paper/tables/dice-wait.typ", unused}}, v.Different)

	require.NoError(t, write(l, []*define.Definition{p.Definition}, outcomes))
	assert.NoFileExists(t, filepath.Join(l.Root, "paper/figures/dice-wait-total-6.svg"))
	assert.NoFileExists(t, filepath.Join(l.Root, "paper/tables/dice-wait.typ"))
	assert.FileExists(t, filepath.Join(l.Root, "paper/figures/dice-wait.svg"))
}

func TestVerifyHoldsTheReportsFiguresAgainstTheLock(t *testing.T) {
	l, p, _ := published(t)
	p.Definition.Figures[len(p.Definition.Figures)-1].Title = "Another title"
	outcomes, err := run.Each([]*run.Plan{p}, figures.Evaluator(l.Project))
	require.NoError(t, err)
	v, err := Verify(l.Project, []*define.Definition{p.Definition}, outcomes)
	require.NoError(t, err)
	assert.Contains(t, v.Different, FileProblem{"dice-wait-waits.svg", "is in the report, and no longer matches its checksum in paper/repro.lock"})
}

func TestVerifyFindsEveryDifference(t *testing.T) {
	l, p, outcomes := published(t)
	verify := func() *Verification {
		v, err := Verify(l.Project, []*define.Definition{p.Definition}, outcomes)
		require.NoError(t, err)
		return v
	}
	assert.Empty(t, verify().Different)
	assert.Empty(t, verify().Skipped)

	for _, c := range []struct {
		name   string
		break_ func(path string) error
		file   string
		says   string
	}{
		{"an edited figure", func(path string) error { return os.WriteFile(path, []byte("<svg/>\n"), 0o644) }, "paper/figures/dice-wait.svg", "differs from the regenerated file"},
		{"a missing table", os.Remove, "paper/tables/dice-wait.typ", "is missing"},
		{"an edited number", func(path string) error { return os.WriteFile(path, []byte("#let values = ()\n"), 0o644) }, "paper/values.typ", "differs from the regenerated file, first at line 1"},
		{"a flattered README", func(path string) error {
			text, err := os.ReadFile(path)
			if err != nil {
				return err
			}
			return os.WriteFile(path, []byte(strings.Replace(string(text), "3 reproduce", "4 reproduce", 1)), 0o644)
		}, "README.md", "differs"},
		{"a stray figure", func(path string) error { return os.WriteFile(path, nil, 0o644) }, "paper/figures/stray.svg", "is not used by any paper or README"},
	} {
		t.Run(c.name, func(t *testing.T) {
			path := filepath.Join(l.Root, c.file)
			before, missing := os.ReadFile(path)
			require.NoError(t, c.break_(path))
			v := verify()
			require.Len(t, v.Different, 1)
			assert.Equal(t, c.file, v.Different[0].Name)
			assert.Contains(t, v.Different[0].Problem, c.says)
			if missing != nil {
				require.NoError(t, os.Remove(path))
			} else {
				require.NoError(t, os.WriteFile(path, before, 0o644))
			}
		})
	}
	assert.Empty(t, verify().Different)
}

// Who has no dataset keeps what was recorded by somebody who had it, and verify
// neither complains of it nor passes it silently.
func TestWhatCannotRunHereKeepsItsRecord(t *testing.T) {
	root := toy.Repository(t, map[string]string{"dice/data.yaml": dataDefinition})
	with := func(data run.Datasets) (*labtest.Fixture, *define.Definition, []*figures.Outcome) {
		l := labtest.New(t, root, func(c *labtest.Options) { c.Datasets = data })
		definitions, err := l.Discover()
		require.NoError(t, err)
		p, err := l.Plan(definitions[0])
		require.NoError(t, err)
		l.RunAll(t, p)
		outcomes, err := run.Each([]*run.Plan{p}, figures.Evaluator(l.Project))
		require.NoError(t, err)
		return l, definitions[0], outcomes
	}
	writePaper(t, root, `![both](figures/dice-data-both.svg)`)
	rich, d, outcomes := with(everywhere{})
	require.NoError(t, write(rich, []*define.Definition{d}, outcomes))
	before := filesIn(t, filepath.Join(root, "paper"))
	require.Contains(t, before, "figures/dice-data-both.svg")

	poor, d, outcomes := with(somewhere{"one"})
	require.NoError(t, write(poor, []*define.Definition{d}, outcomes))
	assert.Equal(t, before, filesIn(t, filepath.Join(root, "paper")))
	v, err := Verify(poor.Project, []*define.Definition{d}, outcomes)
	require.NoError(t, err)
	assert.Empty(t, v.Different)
	var skipped []string
	for _, s := range v.Skipped {
		skipped = append(skipped, s.Name)
	}
	assert.Equal(t, []string{"dice-data-both", "dice-data-makers", "dice-data-waits-there", "claim dice/data.theirs"}, skipped)
	require.Len(t, outcomes[0].Tables, 1, "the report shows the rows that there are")
	assert.Len(t, outcomes[0].Tables[0].What.Rows, 1)
	assert.Equal(t, []string{"Rows are missing: needs the dataset there, which is not here; `repro datasets list` says how to get it"}, outcomes[0].Tables[0].What.Notes)

	require.NoError(t, os.WriteFile(filepath.Join(root, "paper/figures/dice-data-both.svg"), []byte("x"), 0o644))
	v, err = Verify(poor.Project, []*define.Definition{d}, outcomes)
	require.NoError(t, err)
	require.Len(t, v.Different, 1)
	assert.Equal(t, FileProblem{"paper/figures/dice-data-both.svg", "does not match its checksum in the lockfile"}, v.Different[0])
}

// everywhere has every dataset.
type everywhere struct{}

func (everywhere) Check(string) error              { return nil }
func (everywhere) Available(string) (bool, string) { return true, "" }
func (everywhere) Digest(string) (string, error)   { return "one", nil }

func TestALockThatReproDidNotWriteIsRefused(t *testing.T) {
	for text, message := range map[string]string{
		"format: 5\nextra: 1\n":   "paper/repro.lock: unsupported format 5 (this version reads 1",
		"format: 1\nextra: 1\n":   "field extra not found",
		"format: one\n":           "expected a lockfile written by repro",
		"<<<<<<< HEAD\nformat: 1": "expected a lockfile written by repro",
	} {
		_, err := lockfile.Parse(lockfile.Path, []byte(text))
		require.Error(t, err, text)
		assert.Contains(t, err.Error(), message)
		assert.NotContains(t, err.Error(), "\n")
	}
}

func TestAnAbsentDatasetKeepsItsCellsFromRunning(t *testing.T) {
	l := labtest.New(t, toy.Repository(t, map[string]string{"dice/data.yaml": dataDefinition}), func(c *labtest.Options) { c.Datasets = somewhere{"one"} })
	definitions, err := l.Discover()
	require.NoError(t, err)
	p, err := l.Plan(definitions[0])
	require.NoError(t, err)
	assert.Equal(t, []string{"there"}, p.Missing())
	assert.Equal(t, &toy.Progress{Total: 10}, l.RunAll(t, p))
	outcomes, err := run.Each([]*run.Plan{p}, figures.Evaluator(l.Project))
	require.NoError(t, err)
	o := outcomes[0]
	assert.Equal(t, judge.Reproduced, o.Claims[0].Verdict)
	assert.Equal(t, judge.NotRunVerdict, o.Claims[1].Verdict)
	const why = "needs the dataset there, which is not here; `repro datasets list` says how to get it"
	assert.Equal(t, why, o.Claims[1].Reason)
	require.Len(t, o.Figures, 1)
	assert.Equal(t, "dice-data-waits-here", o.Figures[0].Name)
	assert.Equal(t, map[string]string{"dice-data-waits-there": why, "dice-data-both": why, "dice-data-makers": why}, o.Missing)
}

// somewhere is a set of recorded data of which one is here.
type somewhere struct{ digest string }

func (s somewhere) Check(string) error { return nil }
func (s somewhere) Available(name string) (bool, string) {
	return name == "here", "dataset " + name + " is absent; fetch it"
}
func (s somewhere) Digest(string) (string, error) { return s.digest, nil }

const dataDefinition = `id: dice/data
version: 1
title: Dice of two makers
source: {paper: pascal1654}
question: Does the maker matter?
method: Throw both.
worlds: [toy]
system: {protocol: dice, sides: 6}
sweep: {network.dataset: [here, there]}
trials: {smoke: 2, standard: 10, full: 20}
measure: [wait]
figures:
  - {name: waits, kind: cdf, y: wait, facet: dataset}
  - {name: both, x: dataset, y: wait}
tables:
  - {name: makers, rows: [dataset], columns: [{label: throws, value: mean(wait)}]}
claims:
  - {id: mine, statement: A six takes six throws, location: p. 1, published: 6, known: read, measured: 'mean(where(wait, {dataset: here}))', kind: relative, tolerance: 300%}
  - {id: theirs, statement: A six takes six throws, location: p. 1, published: 6, known: read, measured: 'mean(where(wait, {dataset: there}))', kind: relative, tolerance: 300%}
`

func TestASmokeRunIsMarked(t *testing.T) {
	l, p := labtest.Dice(t, func(c *labtest.Options) { c.Profile = define.Smoke })
	l.RunAll(t, p)
	outcomes, err := run.Each([]*run.Plan{p}, figures.Evaluator(l.Project))
	require.NoError(t, err)
	assert.Equal(t, "SMOKE RUN", outcomes[0].Figures[0].What.Watermark)
	assert.Error(t, write(l, []*define.Definition{p.Definition}, outcomes), "and never published")
}
