package archive

import (
	"archive/zip"
	"bytes"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/lab/run"
)

func packed(t *testing.T) string {
	t.Helper()
	file := filepath.Join(t.TempDir(), "mine.zip")
	out, err := os.Create(file)
	require.NoError(t, err)
	w := New(out, "mine")
	require.NoError(t, w.Add("b/run.sh", []byte("echo\n"), 0o755))
	require.NoError(t, w.Add("a.txt", []byte("hello\n"), 0o644))
	require.NoError(t, w.Add("a.txt", []byte("the first one stays\n"), 0o644))
	require.NoError(t, w.Close())
	require.NoError(t, out.Close())
	return file
}

func TestAnArchiveIsUnpackedAsItWasPacked(t *testing.T) {
	into := filepath.Join(t.TempDir(), "here")
	require.NoError(t, Extract(packed(t), into))
	text, err := os.ReadFile(filepath.Join(into, "a.txt"))
	require.NoError(t, err)
	assert.Equal(t, "hello\n", string(text))
	info, err := os.Stat(filepath.Join(into, "b", "run.sh"))
	require.NoError(t, err)
	assert.NotZero(t, info.Mode()&0o100, "a script can run")
	assert.ErrorContains(t, Extract(packed(t), into), "choose a directory that does not exist yet")
}

// rewritten changes one file of an archive, or its name.
func rewritten(t *testing.T, change func(name string, data []byte) (string, []byte)) string {
	t.Helper()
	z, err := zip.OpenReader(packed(t))
	require.NoError(t, err)
	defer z.Close()
	var out bytes.Buffer
	w := zip.NewWriter(&out)
	for _, f := range z.File {
		r, err := f.Open()
		require.NoError(t, err)
		data, err := io.ReadAll(r)
		require.NoError(t, err)
		name, data := change(f.Name, data)
		to, err := w.Create(name)
		require.NoError(t, err)
		_, err = to.Write(data)
		require.NoError(t, err)
	}
	require.NoError(t, w.Close())
	file := filepath.Join(t.TempDir(), "changed.zip")
	require.NoError(t, os.WriteFile(file, out.Bytes(), 0o644))
	return file
}

func TestAChangedArchiveLeavesNothing(t *testing.T) {
	dir := t.TempDir()
	for message, file := range map[string]string{
		"a.txt does not match its checksum": rewritten(t, func(name string, data []byte) (string, []byte) {
			if name == "mine/a.txt" {
				data = []byte("HELLO\n")
			}
			return name, data
		}),
		`unexpected entry "mine/../../a.txt"`: rewritten(t, func(name string, data []byte) (string, []byte) {
			if name == "mine/a.txt" {
				name = "mine/../../a.txt"
			}
			return name, data
		}),
		"has no checksum": rewritten(t, func(name string, data []byte) (string, []byte) {
			if name == "mine/SHA256SUMS" {
				data = nil
			}
			return name, data
		}),
	} {
		into := filepath.Join(dir, "into")
		assert.ErrorContains(t, Extract(file, into), message)
		assert.NoDirExists(t, into)
	}
	entries, err := os.ReadDir(dir)
	require.NoError(t, err)
	assert.Empty(t, entries, "and nothing beside it")
}

func TestTheGuideNumbersClaimsAndEscapesText(t *testing.T) {
	g := Guide{Title: "T", Go: "1.26", Smallest: "a/b", Experiments: []Experiment{
		{Address: "a/b", Question: "Is a|b?", Trials: 7, Processor: 90 * time.Minute, Claims: []Claim{{Number: 1, Statement: "yes", Verdict: "reproduced", holds: true}}},
		{Address: "a/c", Processor: time.Second},
	}}
	text, err := g.Text()
	require.NoError(t, err)
	assert.Contains(t, string(text), "| E1 | `a/b` | Is a\\|b? | 1 of 1 | 7 | 1h30m |\n| E2 | `a/c` |")
	assert.Contains(t, string(text), "| C1 | yes |")
	script, err := g.Reproduce()
	require.NoError(t, err)
	assert.Contains(t, string(script), "./repro verify a/b a/c\n")
}

func TestTheEstimateCountsSharedTrialsOnce(t *testing.T) {
	plan := func(trials int, keys ...run.Key) *run.Plan {
		p := &run.Plan{}
		for _, key := range keys {
			p.Trials, p.Cells = trials, append(p.Cells, run.Cell{Key: key})
		}
		return p
	}
	counted := map[run.Key]int{}
	assert.Equal(t, 20, countNewTrials(plan(10, "a", "b", "a"), counted))
	assert.Equal(t, 2+12, countNewTrials(plan(12, "a", "c"), counted))
	g := Guide{Experiments: []Experiment{{Processor: time.Minute}, {Processor: time.Minute, Shared: 20 * time.Second}}}
	assert.Equal(t, 100*time.Second, g.Processor())
}

func TestScriptSucceedsIfNoExperimentCanRun(t *testing.T) {
	skipped := Experiment{Address: "a/b", Lacks: []string{"bob's"}, IsSkipped: true}
	script, err := Guide{Experiments: []Experiment{skipped}, Skipped: []string{skipped.DescribeSkipped()}}.Reproduce()
	require.NoError(t, err)
	_, afterBuild, _ := strings.Cut(string(script), `echo "3.`)
	out, err := exec.Command("sh", "-ec", `echo "3.`+afterBuild).CombinedOutput()
	require.NoError(t, err, string(out))
	assert.Contains(t, string(out), "Not checked: a/b, which needs the dataset bob's.")
}
