package cli

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/spf13/viper"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"go.yaml.in/yaml/v3"

	"github.com/swimlab/swimlab/internal/trial"
)

func TestPastedSettingsAreRead(t *testing.T) {
	file, v := filepath.Join(t.TempDir(), "repro.yaml"), viper.New()
	require.NoError(t, os.WriteFile(file, []byte("```yaml\nmember-program:\u00a0node m.js\n```\n"), 0o644))
	require.NoError(t, readConfig(v, file))
	assert.Equal(t, "node m.js", v.GetString("member-program"))
}

func TestFreshProcessGetsTheSameNumberTypes(t *testing.T) {
	sent := []trial.Spec{{System: map[string]any{"layer": map[string]any{"values": []any{2.0, 2, 0.1}}}}}
	text, err := encodeSpecs(sent)
	require.NoError(t, err)
	var got []trial.Spec
	require.NoError(t, yaml.Unmarshal(text, &got))
	assert.Equal(t, sent, got)
}
