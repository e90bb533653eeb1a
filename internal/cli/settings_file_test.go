package cli

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/spf13/viper"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestPathsInSettingsAreText(t *testing.T) {
	dir, home := t.TempDir(), t.TempDir()
	t.Setenv("HOME", home)
	t.Setenv("USERPROFILE", home)
	read := func(text string) (*viper.Viper, error) {
		file, v := filepath.Join(dir, "repro.yaml"), viper.New()
		require.NoError(t, os.WriteFile(file, []byte(text), 0o644))
		return v, readConfig(v, file)
	}
	paths := map[string]string{"~/a b": filepath.Join(home, "a b"), `"~"`: home, home: home, "": "", "~": "", "null": ""}
	for _, name := range []string{"out", "2024-01-05", "010", "1.10", "1e3", "True", "a/~", "./~"} {
		paths[name] = filepath.Join(dir, name)
	}
	for written, want := range paths {
		v, err := read("results: " + written + "\nReport: " + written + "\nworkers: 2\n")
		require.NoError(t, err, written)
		assert.Equal(t, []string{want, want, "2"}, []string{v.GetString("results"), v.GetString("report"), v.GetString("workers")}, written)
	}
	for text, want := range map[string]string{
		"results: [a, b]":    "repro.yaml:1: results: expected a single value",
		"\nprofile: [smoke]": "repro.yaml:2: profile: expected a single value",
		"report: {a: b}":     "report: expected a single value",
		"report: ~ann/x":     "~ann/x may mean another user's home directory",
	} {
		_, err := read(text)
		assert.ErrorContains(t, err, want)
	}
	_, err := read("# only a comment\n")
	assert.NoError(t, err)
}
