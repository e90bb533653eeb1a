package compat_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/trial/added"
	"github.com/swimlab/swimlab/internal/worlds"
)

// Release 2e2ed7c4 cached the trials of any command, and release 1f8bb447 noticed edits of the files that it names.
func TestExternalWorldKeepsItsCacheUntilItsProgramChanges(t *testing.T) {
	for _, c := range []struct {
		command   []string
		edited    string
		untracked bool
	}{
		{[]string{"engine", "run", "image"}, "", true},
		{[]string{"engine", "run", "-v", "./in.json:/in.json", "image"}, "in.json", true},
		{[]string{"interpreter", "-m", "sim"}, "sim.py", false},
		{[]string{"interpreter", "-m", "pkg.main"}, "pkg/main.py", false},
		{[]string{"interpreter", "sim.py", "--config=in.json", "--log=run.log"}, "in.json", false},
		{[]string{"interpreter", "sim.py", "--config", "in.json"}, "in.json", false},
		{[]string{"shell", "-c", "exec interpreter 'sim.py' 2> out.json"}, "sim.py", false},
	} {
		t.Run(strings.Join(c.command, " "), func(t *testing.T) {
			dir := t.TempDir()
			write := func(text string, names ...string) {
				for _, name := range names {
					require.NoError(t, os.MkdirAll(filepath.Dir(filepath.Join(dir, name)), 0o755))
					require.NoError(t, os.WriteFile(filepath.Join(dir, name), []byte(text), 0o644))
				}
			}
			digest := func(version string) string {
				program := worlds.Program{Command: c.command, Version: version, Protocol: "swim", Measures: map[string]string{"wait": "s"}}
				remove, err := worlds.Add([]added.Addition{worlds.OfProgram("model", struct{}{}, program)}, "")
				require.NoError(t, err)
				defer remove()
				world := added.Worlds(dir)[0].(interface {
					DigestProgram() string
					CacheNote() string
				})
				assert.Equal(t, c.untracked, world.CacheNote() != "")
				return world.DigestProgram()
			}
			write("first", "sim.py", "pkg/main.py", "in.json", "experiments/a/b.yaml")
			before := digest("1")

			write("output", "run.log", "out.json", "report/plot.py", "pkg/__pycache__/main.pyc")
			assert.Equal(t, before, digest("1"))
			assert.NotEqual(t, before, digest("2"))
			if c.edited != "" {
				write("second", c.edited)
				assert.NotEqual(t, before, digest("1"))
			}
		})
	}
}
