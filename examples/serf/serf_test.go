package main

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func skipUnlessSlowTestsRun(t *testing.T) {
	if os.Getenv("SWIMLAB_PLATFORMS") == "" {
		t.Skip("slow; make platforms runs it")
	}
}

func TestSavedFindingLeavesAMemberStuck(t *testing.T) {
	skipUnlessSlowTestsRun(t)
	repro := filepath.Join(t.TempDir(), "repro.exe")
	printed, err := exec.Command("go", "build", "-C", "../..", "-o", repro, "./cmd/repro").CombinedOutput()
	require.NoError(t, err, "%s", printed)

	// The Go version and the processor affect which seeds hit the bug.
	printed, err = exec.Command(repro, "run", "stuck-leaving.yaml", "--set", "trials=20").CombinedOutput()
	text := strings.Join(strings.Fields(string(printed)), " ")
	if strings.Contains(text, "unsupported Go version") {
		t.Skip(text)
	}
	assert.Error(t, err)
	assert.Regexp(t, `"settles" is broken: Member \d has suspected member 2`, text)
	assert.NotContains(t, text, "answers differently")
}

func TestLoopbackMemberIsStuckOnlyAfterExtraSyncs(t *testing.T) {
	skipUnlessSlowTestsRun(t)
	printed, err := exec.Command("go", "run", "./loopback").CombinedOutput()
	require.NoError(t, err, "%s", printed)
	assert.Regexp(t, `With 0 .* as alive\.\nWith 6 .* as leaving\.`, string(printed))
}
