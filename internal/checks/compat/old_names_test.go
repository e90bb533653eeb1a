package compat_test

import (
	"encoding/csv"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// workspace is a directory in which today's repro runs.
type workspace struct {
	*testing.T
	dir string
}

func openWorkspace(t *testing.T, r release, archive string) workspace {
	if testing.Short() || runtime.GOOS != "linux" {
		t.Skip("builds repro, and needs Linux to move the user's cache")
	}
	dir := r.unzip(t, archive)
	require.NoError(t, os.MkdirAll(filepath.Join(dir, "captures"), 0o750))
	return workspace{t, dir}
}

// try returns the output of a command line, followed by its messages if it fails.
func (w workspace) try(line string) (string, error) {
	cmd := exec.CommandContext(w.Context(), today(w.T).Path, strings.Fields(line)...)
	cmd.Dir, cmd.Env = w.dir, append(os.Environ(), "XDG_CACHE_HOME="+filepath.Join(w.dir, "cache"), "REPRO_DATASETS=captures")
	var messages strings.Builder
	cmd.Stderr = &messages
	out, err := cmd.Output()
	if err != nil {
		return strings.Join(strings.Fields(string(out)+messages.String()), " "), err
	}
	return string(out), nil
}

func (w workspace) run(line string) string {
	out, err := w.try(line)
	require.NoError(w, err, "repro %s: %s", line, out)
	return out
}

func (w workspace) fail(line string) string {
	out, err := w.try(line)
	require.Error(w, err, "repro %s: %s", line, out)
	return out
}

// edit replaces each old text in a file with the one that follows it.
func (w workspace) edit(file string, oldAndNew ...string) {
	file = filepath.Join(w.dir, file)
	text, err := os.ReadFile(file)
	require.NoError(w, err)
	require.NoError(w, os.WriteFile(file, []byte(strings.NewReplacer(oldAndNew...).Replace(string(text))), 0o600))
}

// exportValues returns the seed, metric and value of each exported row, sorted.
func (w workspace) exportValues(what string) (values []string) {
	rows, err := csv.NewReader(strings.NewReader(w.run("export " + what))).ReadAll()
	require.NoError(w, err)
	for _, row := range rows[1:] {
		column := func(name string) string { return row[slices.Index(rows[0], name)] }
		values = append(values, column("seed")+" "+column("measure")+" "+column("value"))
	}
	require.NotEmpty(w, values)
	slices.Sort(values)
	return values
}

// Release 4fbc3c6c wrote the stored results, recording and lockfile of old-keys.zip.
func TestRenamedKeysFindStoredData(t *testing.T) {
	w := openWorkspace(t, "testdata", "old-keys.zip")
	assert.Regexp(t, `stored.yaml:\d+: system.common_log: unknown key \(did you mean log10\?\)`, w.fail("run p/stored"))
	stored := w.exportValues("experiments/p/reference/stored.jsonl.gz")

	for _, name := range []string{"stored", "real"} {
		w.edit("experiments/p/"+name+".yaml", "refute_confirm: true, ", "", "order:", "precedence:", "common_log", "log10",
			"launder_suspicions", "push_pull_confirms", "lone_suspicion", "suspicion_without_gossip")
	}
	assert.Contains(t, w.run("why p/stored"), "stored.jsonl.gz")
	assert.Equal(t, stored, w.exportValues("p/stored"))
	assert.Equal(t, w.exportValues("experiments/p/recorded/real.loopback.jsonl"), w.exportValues("p/real"))
	w.run("verify")

	w.edit("experiments/p/real.yaml", "log10: true", "log10: false")
	assert.Contains(t, w.fail("export p/real"), "was recorded with", "another value is another trial")
}

func TestOldCommandsAndFlagsAreErrorsWithASuggestion(t *testing.T) {
	w := openWorkspace(t, "testdata", "old-keys.zip")
	for line, meant := range map[string]string{
		"record 127.0.0.1:1 --out data": "capture", "datasets verify": "show", "run p/real --record": "rerecord",
		"expect --no-lifeguard": "preset", "expect --alpha 4": "set", "measures coordinates": "vivaldi",
	} {
		assert.Regexp(t, `unknown .* \(did you mean (--)?`+meant+`\?\)`, w.fail(line))
	}
}

func TestRecordingsExportWithoutTheirDefinitions(t *testing.T) {
	eachRelease(t, func(t *testing.T, r release) {
		w := openWorkspace(t, r, "stored.zip")
		values := w.exportValues("gate/real")
		require.NoError(t, os.Remove(filepath.Join(w.dir, "experiments/gate/real.yaml")))
		assert.Equal(t, values, w.exportValues("experiments/gate/recorded/real.loopback.jsonl"))
	})
}

func TestExportOfAFileRejectsWhatItCannotDo(t *testing.T) {
	const file = "experiments/p/recorded/real.loopback.jsonl"
	w := openWorkspace(t, "testdata", "old-keys.zip")
	assert.Contains(t, w.fail("export --set members=4 "+file), "--set can't change the trials in a file")
	assert.Contains(t, w.fail("export p/real "+file), "export files and experiments separately")
	assert.Contains(t, w.fail("export absent.jsonl.gz"), "absent.jsonl.gz: no such file")
	w.edit(file, `"trial":2`, `"trial":9`)
	assert.Contains(t, w.fail("export "+file), "real.loopback.jsonl:4: the line is truncated, modified or out of order")
}
