package external

import (
	"os"
	"path/filepath"
	"testing"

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
