package logs_test

import (
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/operate/blame"
	"github.com/swimlab/swimlab/internal/operate/blame/logs"
)

const page = "../../../../docs/log-messages.md"

// The operators' page is written from the list by which logs are read. After a change,
// REWRITE=1 go test ./internal/operate/blame/logs writes it anew.
func TestThePageOfLogLinesIsTheList(t *testing.T) {
	if os.Getenv("REWRITE") != "" {
		require.NoError(t, os.WriteFile(page, []byte(logs.Page()), 0o644))
	}
	written, err := os.ReadFile(page)
	require.NoError(t, err)
	assert.Equal(t, logs.Page(), string(written))
}

func TestPageExplainsEveryKindOfDiagnosis(t *testing.T) {
	for _, kind := range blame.FaultKinds {
		if kind != blame.Remark {
			assert.Regexp(t, "\n\\| `"+string(kind)+"` \\| [A-Z]", logs.Page())
		}
	}
}

// Each line of the list is found by the reader, and not taken for another.
func TestEachLineIsFoundAsItself(t *testing.T) {
	for _, section := range logs.Lines {
		for _, line := range section.Lines {
			for _, text := range line.Forms {
				found := logs.LookUp("2026/12/18 17:05:06 [INFO] memberlist: " + strings.ReplaceAll(text, "NAME", "web-7")).Line
				if assert.NotNil(t, found, text) {
					assert.Equal(t, line.Forms, found.Forms)
				}
			}
		}
	}
}
