package external

import (
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestFileWrittenDuringARunIsNamed(t *testing.T) {
	w := &World{Dir: t.TempDir(), Arguments: []string{"--config=in.json", "--trace=out.txt", "--log=run.log"}}
	write := func(name, text string) {
		require.NoError(t, os.WriteFile(filepath.Join(w.Dir, name), []byte(text), 0o644))
	}
	write("in.json", "{}")
	for _, text := range []string{"created", "rewritten"} {
		changed := w.WatchFiles()
		assert.Empty(t, changed())
		write("out.txt", text)
		write("run.log", text)
		require.Len(t, changed(), 1)
		assert.Regexp(t, `^out.txt changed.*\.log`, changed()[0])
	}
}

func TestOnlyAChangeOfTheProgramStopsItsTrials(t *testing.T) {
	dir := t.TempDir()
	write := func(name, text string) {
		require.NoError(t, os.WriteFile(filepath.Join(dir, name), []byte(text), 0o755))
	}
	for _, program := range []string{"run", "main.py"} {
		for _, name := range []string{"run", "main.py", "out.csv"} {
			write(name, "")
		}
		require.NoError(t, os.Chmod(filepath.Join(dir, "out.csv"), 0o644))
		check := WatchCommand(dir, "sh", "-c", "./run main.py out.csv")
		require.NoError(t, os.Chtimes(filepath.Join(dir, program), time.Time{}, time.Unix(1, 0)))
		write("out.csv", "output")
		require.NoError(t, check())
		write(program, "edited")
		require.ErrorContains(t, check(), program+" changed during this run")
	}
}
