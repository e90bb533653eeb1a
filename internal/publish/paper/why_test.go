package paper

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/labtest"
	"github.com/swimlab/swimlab/internal/lab/lockfile"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/lab/toy"
	"github.com/swimlab/swimlab/internal/lab/why"
	"github.com/swimlab/swimlab/internal/publish/figures"
)

// reasons are the different reasons for which cells of the dice experiment
// would run, after something has changed.
func reasons(t *testing.T, root string, change func(*labtest.Options)) []string {
	t.Helper()
	l := labtest.New(t, root, change)
	definitions, err := l.Discover()
	require.NoError(t, err)
	p, err := l.Plan(definitions[0])
	require.NoError(t, err)
	lock, err := lockfile.Read(root)
	require.NoError(t, err)
	why, err := why.Explain(l.Project, p, lock)
	require.NoError(t, err)
	var found []string
	for _, c := range why.Cells {
		if len(found) == 0 || found[len(found)-1] != c.Reason {
			found = append(found, c.Reason)
		}
	}
	return found
}

func TestWhySaysWhatChanged(t *testing.T) {
	l, _, _ := published(t)
	edit := func(old, text string) {
		path := filepath.Join(l.Root, "experiments/dice/wait.yaml")
		before, err := os.ReadFile(path)
		require.NoError(t, err)
		require.Contains(t, string(before), old)
		require.NoError(t, os.WriteFile(path, []byte(strings.Replace(string(before), old, text, 1)), 0o644))
	}
	assert.Equal(t, []string{"cached"}, reasons(t, l.Root, nil))
	assert.Equal(t, []string{"recorded in the lockfile, but its results are not in the cache"}, reasons(t, l.Root, func(c *labtest.Options) { c.Results = t.TempDir() }))
	assert.Equal(t, []string{"the code that it runs has changed"}, reasons(t, l.Root, func(c *labtest.Options) {
		c.Sources = run.Sources(toy.NewCode())
		replaceIn("hand/hand.go", "return n", "return n + 1")(c.Sources)
	}))
	assert.Equal(t, []string{"40 of its 80 trials are cached; an earlier run was interrupted or used fewer trials"}, reasons(t, l.Root, func(c *labtest.Options) { c.Profile = define.Full }))
	edit("title: How", "title: Just how")
	assert.Equal(t, []string{"cached"}, reasons(t, l.Root, nil), "words rerun nothing")
	edit("[2, 4, 6]\n", "[2, 4, 6, 8]\n")
	assert.Equal(t, []string{"cached", "not run with these parameters; the nearest results in the cache have system.sides=2 instead of 8"}, reasons(t, l.Root, nil))
	edit("{throws: 12}", "{throws: 13}")
	assert.Equal(t, "the definition's parameters or metrics have changed, without a new version", reasons(t, l.Root, nil)[0])
	edit("version: 1", "version: 2")
	assert.Equal(t, "the definition's version went from 1 to 2", reasons(t, l.Root, nil)[0])
	require.NoError(t, os.Remove(filepath.Join(l.Root, filepath.FromSlash(lockfile.Path))))
	assert.Equal(t, []string{
		"not run with these parameters; the nearest results in the cache have run.throws=12 instead of 13",
		"not run with these parameters; the nearest results in the cache have run.throws=12 instead of 13, system.sides=2 instead of 8",
	}, reasons(t, l.Root, nil), "without a lock, the results themselves tell")
	assert.Equal(t, []string{"never run: the cache has no results with these parameters"}, reasons(t, l.Root, func(c *labtest.Options) { c.Results = t.TempDir() }))
	edit("{throws: 13}", "{throws: 12}")
	assert.Equal(t, "the code that it runs has changed", reasons(t, l.Root, func(c *labtest.Options) {
		c.Sources = run.Sources(toy.NewCode())
		replaceIn("hand/hand.go", "return n", "return n + 1")(c.Sources)
	})[0])
}

func TestWhySeesAChangedDataset(t *testing.T) {
	root := toy.Repository(t, map[string]string{"dice/data.yaml": dataDefinition})
	l := labtest.New(t, root, func(c *labtest.Options) { c.Datasets = somewhere{"one"} })
	definitions, err := l.Discover()
	require.NoError(t, err)
	p, err := l.Plan(definitions[0])
	require.NoError(t, err)
	l.RunAll(t, p)
	outcomes, err := run.Each([]*run.Plan{p}, figures.Evaluator(l.Project))
	require.NoError(t, err)
	require.NoError(t, write(l, definitions, outcomes))
	assert.Equal(t, []string{
		"the dataset here has changed",
		"needs the dataset there, which is not here; `repro datasets list` says how to get it",
	}, reasons(t, root, func(c *labtest.Options) { c.Datasets = somewhere{"two"} }))
	require.NoError(t, os.Remove(filepath.Join(root, filepath.FromSlash(lockfile.Path))))
	assert.Equal(t, "not run with these parameters; the nearest results in the cache have a different version of the dataset here",
		reasons(t, root, func(c *labtest.Options) { c.Datasets = somewhere{"two"} })[0])
}

func TestAFigureLeadsToItsExperiment(t *testing.T) {
	_, p := labtest.Dice(t, nil)
	for name, found := range map[string]bool{
		"dice-wait": true, "dice-wait.svg": true, "paper/figures/dice-wait-total-4.pdf": true, "dice-wait-waits": true,
		"dice": false, "dice-wait-other": false, "": false,
	} {
		_, ok := define.FindArtifact([]*define.Definition{p.Definition}, name)
		assert.Equal(t, found, ok, name)
	}
}

func filesIn(t *testing.T, dir string) map[string]string {
	t.Helper()
	files := map[string]string{}
	require.NoError(t, filepath.WalkDir(dir, func(path string, entry os.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		data, err := os.ReadFile(path)
		name, _ := filepath.Rel(dir, path)
		files[name] = string(data)
		return err
	}))
	return files
}

// treeOf is the tree that holds a file, and the file's name there.
func treeOf(s run.Sources, name string) (fstest.MapFS, string) {
	folder, rest, _ := strings.Cut(name, "/")
	return s.Trees[folder].(fstest.MapFS), rest
}

func replaceIn(name, old, text string) func(run.Sources) {
	return func(s run.Sources) {
		tree, name := treeOf(s, name)
		tree[name] = &fstest.MapFile{Data: []byte(strings.Replace(string(tree[name].Data), old, text, 1))}
	}
}
