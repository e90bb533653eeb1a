package cli

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/operate/blame/logs"
	"github.com/swimlab/swimlab/internal/text/input"
)

func TestBlameReadsTruncatedLogsAndNamesSkippedFiles(t *testing.T) {
	for _, zeros := range []int{1, 300, 420_927} {
		dir := t.TempDir()
		for name, text := range map[string]string{
			"web-1.log": strings.Repeat("\x00", zeros) + "2026/05/04 08:00:00 [INFO] memberlist: Suspect web-2 has failed, no acks received\n",
			"core":      strings.Repeat("\x00\x01\x02", 200), "notes.md": "# Notes\n", ".web-1.log.swp": "swap",
		} {
			require.NoError(t, os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600))
		}
		cmd, reader := &cobra.Command{}, &logs.Reader{}
		cmd.SetContext(t.Context())
		skipped, err := readLogs(cmd, reader, input.Limits{}, []string{dir})
		require.NoError(t, err)
		assert.Regexp(t, `swp \(hidden or a backup\).*core \(not text\).*notes.md \(Markdown\)`, strings.Join(skipped, " "))
		assert.Len(t, skipped, 3)
		_, err = reader.Report("web-2")
		assert.NoError(t, err, "the log mentions web-2")
	}
}
