//go:build unix

package serf

import (
	"bytes"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/swim/live/wire"
)

func TestSaveKeyringWritesAPrivateFileAndKeepsLinks(t *testing.T) {
	ring, err := wire.NewKeyring(bytes.Repeat([]byte{7}, 16))
	require.NoError(t, err)
	for name, c := range map[string]struct {
		links     map[string]string // targets by name; those that begin with a slash are made absolute
		path      string
		hasOldKey bool
	}{
		"a new file":                    {nil, "secret/keys", false},
		"a file that others could read": {nil, "secret/keys", true},
		"a relative link":               {map[string]string{"link": "secret/keys"}, "link", true},
		"an absolute link":              {map[string]string{"link": "/secret/keys"}, "link", true},
		"a link to a missing file":      {map[string]string{"link": "secret/keys"}, "link", false},
		"links in a linked directory":   {map[string]string{"dir": "secret/inner", "secret/inner/link": "../keys", "link": "dir/link"}, "link", true},
	} {
		t.Run(name, func(t *testing.T) {
			dir := t.TempDir()
			file := filepath.Join(dir, "secret/keys")
			require.NoError(t, os.MkdirAll(filepath.Join(dir, "secret/inner"), 0o700))
			if c.hasOldKey {
				require.NoError(t, os.WriteFile(file, []byte(`["b2xkIGtleSBvbGQga2V5IQ=="]`), 0o644))
			}
			for link, target := range c.links {
				if filepath.IsAbs(target) {
					target = dir + target
				}
				require.NoError(t, os.Symlink(target, filepath.Join(dir, link)))
			}

			require.NoError(t, SaveKeyring(filepath.Join(dir, c.path), ring))

			saved, err := LoadKeyring(file)
			require.NoError(t, err)
			assert.Equal(t, ring.Keys(), saved.Keys())
			info, err := os.Stat(file)
			require.NoError(t, err)
			assert.Equal(t, os.FileMode(0o600), info.Mode())
			for link := range c.links {
				_, err := os.Readlink(filepath.Join(dir, link))
				assert.NoError(t, err)
			}
		})
	}

	loop := filepath.Join(t.TempDir(), "loop")
	require.NoError(t, os.Symlink("loop", loop))
	assert.ErrorContains(t, SaveKeyring(loop, ring), "form a loop")
}
