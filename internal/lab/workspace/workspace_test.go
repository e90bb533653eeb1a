package workspace

import (
	"os"
	"path/filepath"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestTheNearestWorkspaceIsFoundFromBelow(t *testing.T) {
	top := t.TempDir()
	for name, text := range map[string]string{
		"checkout/go.mod":                    "module " + Module + "\n",
		"checkout/docs/repro.yaml":           "",
		"checkout/own/repro.yaml":            "",
		"checkout/own/experiments/a/b.yaml":  "",
		"foreign/experiments/run1/conf.yaml": "",
	} {
		require.NoError(t, writeFile(top, name, []byte(text)))
	}
	for from, want := range map[string]Workspace{
		"checkout/docs":              {"checkout", Checkout},
		"checkout/own/experiments/a": {"checkout/own", Own},
		"foreign":                    {"foreign", Plain},
	} {
		found, err := Find(filepath.Join(top, from), false)
		require.NoError(t, err)
		assert.Equal(t, Workspace{filepath.Join(top, want.Dir), want.Kind}, found, from)
	}
	named, err := Find(filepath.Join(top, "foreign"), true)
	require.NoError(t, err)
	assert.Equal(t, Own, named.Kind)
}

func TestTheSourceIsUnpackedWholeWithoutACache(t *testing.T) {
	t.Setenv("HOME", "")
	t.Setenv("XDG_CACHE_HOME", "")
	t.Setenv("LocalAppData", "")
	source := fstest.MapFS{"a/a.go": {Data: []byte("package a")}, "a/a_test.go": {}, "a/testdata/x": {}, "README.md": {Data: []byte("x")}}
	w := Workspace{t.TempDir(), Plain}
	dir, err := w.Unpack(source)
	require.NoError(t, err)
	assert.NoFileExists(t, filepath.Join(dir, "a/a_test.go"))
	digest, err := Digest(os.DirFS(dir))
	require.NoError(t, err)
	assert.Equal(t, filepath.Join(w.Dir, ".repro", "source", digest), dir)

	require.NoError(t, os.Remove(filepath.Join(dir, "a/a.go")))
	_, err = w.Unpack(source)
	require.NoError(t, err)
	assert.FileExists(t, filepath.Join(dir, "a/a.go"), "what a cleaner took comes back")

	source["README.md"].Data = []byte("y")
	other, err := w.Unpack(source)
	require.NoError(t, err)
	assert.NotEqual(t, dir, other)
}
