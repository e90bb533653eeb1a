package paper

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab"
	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/labtest"
	"github.com/swimlab/swimlab/internal/lab/lockfile"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/lab/toy"
	"github.com/swimlab/swimlab/internal/publish/figures"
	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/worlds"
)

func TestUsedFileThatNothingGeneratesNeverVerifies(t *testing.T) {
	const stale, paper = "paper/tables/dice-a-old.typ", `#generated-table("dice-a-old")`
	withTable := func(name string) []byte {
		return []byte(small("3") + "tables: [{name: " + name + ", columns: [{label: Wait, value: mean(wait)}]}]\n")
	}
	for name, fix := range map[string]func(root string) error{
		"restore the table": func(root string) error {
			return os.WriteFile(filepath.Join(root, "experiments/dice/a.yaml"), withTable("old"), 0o644)
		},
		"delete the file": func(root string) error {
			writePaper(t, root, `#generated-table("dice-a-new")`)
			return os.Remove(filepath.Join(root, stale))
		},
		"rename the file": func(root string) error {
			writePaper(t, root, `#generated-table("mine")`)
			return os.Rename(filepath.Join(root, stale), filepath.Join(root, "paper/tables/mine.typ"))
		},
	} {
		t.Run(name, func(t *testing.T) {
			root := toy.Repository(t, map[string]string{"dice/a.yaml": string(withTable("old"))})
			update := func() []string { return begun(t, root, "dice/a")().Notes }
			writePaper(t, root, paper)
			require.Empty(t, update())

			require.NoError(t, os.WriteFile(filepath.Join(root, "experiments/dice/a.yaml"), withTable("new"), 0o644))
			for range 2 {
				assert.Equal(t, []string{"warning: " + stale + " " + orphanProblem}, update())
				assert.Equal(t, []FileProblem{{stale, orphanProblem}}, verifyAll(t, root).Different)
			}

			writePaper(t, root, "")
			assert.Empty(t, update())
			assert.FileExists(t, filepath.Join(root, stale))
			writePaper(t, root, paper)
			assert.True(t, verifyAll(t, root).HasOnlyOrphans(), "the document uses it again")

			require.NoError(t, fix(root))
			assert.Empty(t, update())
			assert.Empty(t, verifyAll(t, root).Different)
			lock, err := lockfile.Read(root)
			require.NoError(t, err)
			assert.NotContains(t, lock.Files, stale)
		})
	}
}

func TestUsedFileOfAnExperimentThatHasNotRunNamesIt(t *testing.T) {
	withTable := small("3") + "tables: [{name: waits, columns: [{label: Wait, value: mean(wait)}]}]\n"
	root := toy.Repository(t, map[string]string{"dice/a.yaml": withTable, "dice/b.yaml": strings.ReplaceAll(withTable, "dice/a", "dice/b")})
	writePaper(t, root, `#generated-table("dice-b-waits")`)
	begun(t, root, "dice/a")()

	l := labtest.New(t, root, nil)
	definitions, err := l.Discover()
	require.NoError(t, err)
	v, err := Verify(l.Project, definitions, nil)
	require.NoError(t, err)
	assert.Contains(t, v.Different, FileProblem{"paper/tables/dice-b-waits.typ", "is used by a document, but dice/b hasn't been run"})
	assert.False(t, v.HasOnlyOrphans())
	assert.Equal(t, []string{"dice/a", "dice/b"}, v.ListToRun([]string{"dice/a"}))
}

func verifyAll(t *testing.T, root string) *Verification {
	t.Helper()
	l := labtest.New(t, root, nil)
	definitions, err := l.Discover()
	require.NoError(t, err)
	outcomes, err := run.Each(definitions, func(d *define.Definition) (*figures.Outcome, error) {
		p, err := l.Plan(d)
		if err != nil {
			return nil, err
		}
		return figures.Evaluator(l.Project)(p)
	})
	require.NoError(t, err)
	v, err := Verify(l.Project, definitions, outcomes)
	require.NoError(t, err)
	return v
}

func TestUsedFigurePastTheEndOfACurveGivesTheReason(t *testing.T) {
	const definition = "id: mine/k\nversion: 1\ntitle: T\nsource: {paper: mine}\nquestion: Q?\nmethod: M.\nworlds: [simulation]\n" +
		"trials: 2\nsystem: {protocol: swim, preset: lan}\nsweep: {members: [4]}\nrun: {duration: 10s}\nmeasure: [group_size]\n" +
		"figures: [{name: late, x: members, y: 'mean(at(group_size, 50))'}]\n"
	const file, why = "paper/figures/mine-k-late.svg", "group_size ends at 10 s and has no value at 50 s"
	l := labtest.New(t, toy.Repository(t, map[string]string{"mine/k.yaml": definition}), func(c *labtest.Options) {
		c.Worlds, c.Sources = []trial.World{worlds.NewSimulation(nil)}, run.SourcesOf("github.com/swimlab/swimlab", swimlab.Source)
	})
	definitions, err := l.Discover()
	require.NoError(t, err)
	plan, err := l.Plan(definitions[0])
	require.NoError(t, err)
	l.RunAll(t, plan)
	o, err := figures.Evaluator(l.Project)(plan)
	require.NoError(t, err)
	p, err := publish(l.Project, definitions, []*figures.Outcome{o}, nil)
	require.NoError(t, err)

	// An earlier release drew the figure, and a document uses it.
	old, _ := p.after.Experiment("mine/k")
	old.Artifacts = []lockfile.Artifact{{Path: file}}
	p.before.Experiments = []lockfile.Experiment{old}
	p.used[file], p.orphans, l.Version = true, []string{file}, "new"
	assert.Contains(t, p.explainOrphan(file), why)
	changes, cause := p.compareUpgraded(l.Project, []*figures.Outcome{o})
	require.Len(t, changes, 1)
	assert.Contains(t, changes[0].Problem, why)
	assert.Contains(t, cause, "CHANGELOG.md")
}
