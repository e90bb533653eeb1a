package cli

import (
	"bytes"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/datasets"
	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/labtest"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/lab/toy"
	"github.com/swimlab/swimlab/internal/trial"
)

const smallDefinition = `title: Throws
source: {paper: dice}
worlds: [toy]
system: {protocol: dice, players: 2}
sweep: {sides: [2, 6]}
trials: {smoke: 1, standard: 3}
measure: [wait]
figures: [{name: wait, x: sides, y: wait}]
claims:
  - {id: mean, statement: The mean, location: here, known: read, published: 9, kind: agrees, repetitions: 5, measured: mean(wait)}
`

// smallProject has two experiments that score one figure, one that scores another paper, and one that scores nothing.
var smallProject = map[string]string{
	"experiments/dice/first.yaml":  smallDefinition + "scorecard: [{item: Figure 1, shows: Waits, numbers: [mean], setup: same}]\n",
	"experiments/dice/second.yaml": smallDefinition + "scorecard: [{item: Figure 1, shows: Waits, numbers: [mean], setup: same}]\n",
	"experiments/dice/plain.yaml":  smallDefinition,
	"experiments/coins/toss.yaml": strings.Replace(smallDefinition, "paper: dice", "paper: coins", 1) +
		"scorecard: [{item: Figure 1, shows: Tosses, numbers: [mean], setup: same}]\n",
}

// placesToRun have the files that make the working directory a clone, a workspace, or neither.
var placesToRun = map[string]map[string]string{
	"outside a clone": {},
	"in a clone":      {"go.mod": "module github.com/swimlab/swimlab\n"},
	"in a workspace":  {"repro.yaml": "", "experiments/mine/own.yaml": smallDefinition},
}

// enterPlace changes to a new directory of one of the placesToRun, which also has t.yaml.
func enterPlace(t *testing.T, place string) {
	t.Chdir(t.TempDir())
	cache := t.TempDir()
	for _, name := range []string{"XDG_CACHE_HOME", "HOME", "LocalAppData"} {
		t.Setenv(name, cache)
	}
	files := map[string]string{"t.yaml": smallDefinition}
	maps.Copy(files, placesToRun[place])
	if place == "in a clone" {
		maps.Copy(files, smallProject)
	}
	for name, text := range files {
		writeHere(t, name, text)
	}
}

func writeHere(t *testing.T, name, text string) {
	require.NoError(t, os.MkdirAll(filepath.Dir(name), 0o755))
	require.NoError(t, os.WriteFile(name, []byte(text), 0o644))
}

// executeCounting runs a program that carries smallProject. It returns the definitions that the command parsed, once for each
// time that it did so.
func executeCounting(t *testing.T, status int, command string) (read []string, output string) {
	t.Helper()
	carried := fstest.MapFS{"throws/throw.go": {Data: []byte("package throws\n")}}
	for name, text := range smallProject {
		carried[name] = &fstest.MapFile{Data: []byte(text)}
	}
	var mu sync.Mutex
	s := &session{
		worlds: func(string, *datasets.Store) []trial.World { return []trial.World{toy.World{}} },
		code:   run.SourcesOf("example.org/dice", carried), carried: carried,
		onRead: func(file string) {
			mu.Lock()
			defer mu.Unlock()
			read = append(read, strings.TrimPrefix(file, "experiments/"))
		},
	}
	var out, problems bytes.Buffer
	require.Equal(t, status, s.execute(strings.Fields(command), &out, &problems), "%s: %s", command, &problems)
	slices.Sort(read)
	return read, out.String()
}

func TestACommandReadsOnlyTheDefinitionsThatItNames(t *testing.T) {
	for place := range placesToRun {
		t.Run(place, func(t *testing.T) {
			enterPlace(t, place)
			for command, want := range map[string][]string{
				"export t.yaml":     {"t.yaml"},
				"export dice/plain": {"dice/plain.yaml"},
				"export dice/fig1":  {"dice/first.yaml", "dice/second.yaml"},
				"export coins/...":  {"coins/toss.yaml"},
				"why t.yaml":        {"t.yaml"},
				"why dice/plain":    {"dice/plain.yaml"},
			} {
				read, _ := executeCounting(t, exitOK, command)
				assert.Equal(t, want, read, command)
			}
		})
	}
}

func TestABrokenDefinitionStopsOnlyTheCommandsThatNeedIt(t *testing.T) {
	enterPlace(t, "in a clone")
	writeHere(t, "experiments/dice/broken.yaml", "title: [")
	executeCounting(t, exitOK, "export dice/plain")
	executeCounting(t, exitBadInput, "export dice/broken")
	executeCounting(t, exitBadInput, "export dice/...")
}

func TestTheOverviewOfTheListNeedsFewDefinitions(t *testing.T) {
	store := datasets.NewStore("").WithoutFetching()
	l := labtest.Open(labtest.Options{
		Config:  run.Config{Root: "../..", Worlds: allWorlds("../..", store), Datasets: store},
		Request: run.Request{Profile: define.Standard},
	})
	all, err := l.DiscoverCurrent()
	require.NoError(t, err)
	few, err := discoverForOverview(l.Catalog)
	require.NoError(t, err)
	assert.Less(t, len(few), len(all)/2)
	assert.Equal(t, listPublished(l.Catalog, all, nil), listPublished(l.Catalog, few, nil))
	assert.Equal(t, l.NameDocuments(all), l.NameDocuments(few))
	assert.Equal(t, []string{"paper", "whitepaper", "paper/witness.typ"}, l.NameDocuments(all), "an include file is no document")
	assert.Equal(t, listDirectories(l.Catalog, all), listDirectories(l.Catalog, few))
}

func TestRepeatedRunUpdatesTheOverviewForAQuotedExperiment(t *testing.T) {
	enterPlace(t, "in a workspace")
	quoting := "{name: both, kind: dots, y: wait, quoted: [{label: Other, claim: mine/own.mean}]}"
	writeHere(t, "t.yaml", strings.Replace(smallDefinition, "{name: wait, x: sides, y: wait}", quoting, 1))
	runForOverview := func() string {
		executeCounting(t, exitOK, "run t.yaml")
		page, err := os.ReadFile("report/all-claims.html")
		require.NoError(t, err)
		return string(page)
	}
	executeCounting(t, exitOK, "export mine/own")
	runForOverview()
	repeated := runForOverview()
	require.NoError(t, os.RemoveAll("report"))
	assert.Equal(t, runForOverview(), repeated)
}
