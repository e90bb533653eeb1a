package cli

import (
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestARepeatedRunReadsOnlyTheDefinitionsOfItsAnswer(t *testing.T) {
	for place := range placesToRun {
		t.Run(place, func(t *testing.T) {
			enterPlace(t, place)
			for command, want := range map[string][]string{
				"run t.yaml":     {"t.yaml"},
				"run dice/plain": {"dice/plain.yaml"},
				"run dice/fig1":  {"dice/first.yaml", "dice/second.yaml"},
			} {
				_, first := executeCounting(t, exitOK, command)
				read, again := executeCounting(t, exitOK, command)
				assert.Equal(t, first, again, command)
				if place == "in a workspace" && command == "run dice/fig1" { // It looks for related experiments among all scored ones.
					want = append([]string{"coins/toss.yaml"}, want...)
				}
				assert.Equal(t, want, read, command)
			}
		})
	}
}

// readWritten returns the report and paper/, without the report's own record of what it was made of.
func readWritten(t *testing.T) map[string]string {
	files := map[string]string{}
	for _, folder := range []string{"report", "paper"} {
		require.NoError(t, fs.WalkDir(os.DirFS("."), folder, func(name string, entry fs.DirEntry, err error) error {
			if err != nil || entry.IsDir() || entry.Name() == ".swimlab-report" {
				return err
			}
			data, err := os.ReadFile(name)
			files[name] = string(data)
			return err
		}))
	}
	return files
}

// A run skips the report's overview and paper/ if it finds nothing new. After each change here, it must write what
// `repro run --accept` does, which never skips them.
func TestARepeatedRunNoticesWhatElseHasChanged(t *testing.T) {
	remove := func(name string) func(*testing.T) {
		return func(t *testing.T) { require.NoError(t, os.RemoveAll(name)) }
	}
	write := func(name, text string) func(*testing.T) {
		return func(t *testing.T) { writeHere(t, name, text) }
	}
	const toss = "experiments/coins/toss.yaml"
	for name, change := range map[string]func(*testing.T){
		"another definition": write(toss, strings.Replace(smallProject[toss], "The mean", "The average", 1)),
		"a new definition":   write("experiments/coins/new.yaml", smallDefinition),
		"a lost definition":  remove(toss),
		"a heading":          write("experiments/coins/README.md", "# Coins\n"),
		"the index":          write("report/index.html", "damaged"),
		"another page":       remove("report/coins/toss.html"),
		"a generated file":   remove("paper/values.json"),
		"a document":         write("paper/paper.typ", `#plot("dice-plain-wait")`),
		"other trials": func(t *testing.T) {
			executeCounting(t, exitOK, "export coins/toss --set trials=5")
		},
	} {
		t.Run(name, func(t *testing.T) {
			enterPlace(t, "in a clone")
			writeHere(t, toss, strings.Replace(smallProject[toss], "players: 2", "players: 3", 1))
			executeCounting(t, exitOK, "all --accept")
			executeCounting(t, exitOK, "run dice/plain")
			read, _ := executeCounting(t, exitOK, "run dice/plain")
			require.Equal(t, []string{"dice/plain.yaml"}, read)
			before := readWritten(t)

			change(t)
			changed := readWritten(t)
			executeCounting(t, exitOK, "run dice/plain")
			got := readWritten(t)
			assert.False(t, assert.ObjectsAreEqual(before, got) && assert.ObjectsAreEqual(changed, got), "the change must matter")
			executeCounting(t, exitOK, "run dice/plain --accept")
			assert.Equal(t, readWritten(t), got)
		})
	}
}

func TestARunThatWritesTheOverviewReportsABrokenDefinitionAsBadInput(t *testing.T) {
	enterPlace(t, "in a clone")
	executeCounting(t, exitOK, "run dice/plain")
	executeCounting(t, exitOK, "claims coins/toss --results unrun")
	writeHere(t, "experiments/coins/broken.yaml", "title: [")
	executeCounting(t, exitBadInput, "run dice/plain")

	executeCounting(t, exitBadInput, "run dice/plain --set trials=7 --results fresh")
	assert.NoDirExists(t, "fresh", "the error comes before the first trial")

	listTrials := func() []string {
		files, err := filepath.Glob("unrun/[0-9a-f][0-9a-f]/*")
		require.NoError(t, err)
		return files
	}
	executeCounting(t, exitBadInput, "run coins/toss --results unrun")
	assert.Empty(t, listTrials(), "that also holds if an earlier command has found that the experiment hasn't run")
	executeCounting(t, exitOK, "export coins/toss --results unrun")
	assert.NotEmpty(t, listTrials())
}
