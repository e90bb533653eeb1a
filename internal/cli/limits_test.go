package cli

import (
	"os"
	"path/filepath"
	"runtime/debug"
	"strings"
	"testing"

	"github.com/spf13/viper"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestAGroupThatCannotFitIsRefusedBeforeItsTrial(t *testing.T) {
	root := t.TempDir()
	file := filepath.Join(root, "experiments", "mine", "large.yaml")
	require.NoError(t, os.MkdirAll(filepath.Dir(file), 0o755))
	require.NoError(t, os.WriteFile(file, []byte(`{version: 1, title: Large, source: {paper: mine}, question: "Does it fit?", method: One crash., worlds: [simulation],
system: {protocol: gossip, members: 200}, network: {latency: 1ms}, faults: [{at: 1s, crash: {members: 1}}], run: {duration: 2s},
trials: {smoke: 1, standard: 1, full: 1}, measure: [first_detection]}`), 0o644))
	var out strings.Builder
	code := execute([]string{"run", "mine/large", "--root", root, "--max-memory", "500KB"}, &out, &out, allWorlds, sources())
	assert.Equal(t, exitBadInput, code)
	assert.Regexp(t, `a cluster of 200 members needs about 0.00142 GB of memory, .* --max-memory`, out.String())
}

func TestCollectorLearnsTheMemoryLimit(t *testing.T) {
	t.Setenv("GOMEMLIMIT", "")
	defer debug.SetMemoryLimit(debug.SetMemoryLimit(-1))
	v := viper.New()
	v.Set("max-trials", "1")
	v.Set("max-memory", "1GB")
	limits, err := readLimits(v)
	assert.NoError(t, err)
	assert.Less(t, debug.SetMemoryLimit(-1), limits.Memory)
	assert.Greater(t, debug.SetMemoryLimit(-1), limits.Memory/2)
}
