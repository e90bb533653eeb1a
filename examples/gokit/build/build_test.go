package main

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func skipIfUnsupported(t *testing.T, err error) {
	if errors.Is(err, errUnsupported) {
		t.Skip(err)
	}
	require.NoError(t, err)
}

func TestEditsApplyToThisToolchain(t *testing.T) {
	tools, err := findToolchain()
	require.NoError(t, err)
	files, err := patchRuntime(tools)
	skipIfUnsupported(t, err)
	assert.Contains(t, string(files["rand.go"]), "gokitRand")
}

func TestUnknownVersionIsRejectedWithAdvice(t *testing.T) {
	_, err := patchRuntime(toolchain{GOVERSION: "go1.99.0"})
	assert.ErrorIs(t, err, errUnsupported)
	assert.ErrorContains(t, err, "GOTOOLCHAIN=")
}

// fakeRoot creates a GOROOT whose runtime has one empty file.
func fakeRoot(t *testing.T) string {
	root := filepath.Join(t.TempDir(), "go")
	require.NoError(t, os.MkdirAll(runtimeFile(root, ""), 0o777))
	require.NoError(t, os.WriteFile(runtimeFile(root, "rand.go"), nil, 0o666))
	return root
}

func TestEditThatDoesNotApplyIsAnError(t *testing.T) {
	_, err := patchRuntime(toolchain{GOVERSION: "go1.27.1 (vendor)", GOROOT: fakeRoot(t)})
	assert.ErrorContains(t, err, "rand.go has no match")
}

func TestOnlyADownloadedToolchainIsCopied(t *testing.T) {
	original, cache := fakeRoot(t), t.TempDir()
	for _, name := range []string{"XDG_CACHE_HOME", "HOME", "LocalAppData"} {
		t.Setenv(name, cache)
	}
	root, err := toolchain{GOROOT: original, GOMODCACHE: t.TempDir()}.prepareRoot()
	require.NoError(t, err)
	assert.Equal(t, original, root)

	root, err = toolchain{GOROOT: original, GOMODCACHE: filepath.Dir(original)}.prepareRoot()
	require.NoError(t, err)
	assert.Contains(t, root, cache)
	assert.FileExists(t, runtimeFile(root, "rand.go"))
}

func TestSeedDecidesEveryRandomChoice(t *testing.T) {
	if os.Getenv("SWIMLAB_PLATFORMS") == "" {
		t.Skip("rebuilds the Go runtime; make platforms runs it")
	}
	program := filepath.Join(t.TempDir(), "random.exe")
	skipIfUnsupported(t, build([]string{"-o", program, "../testdata/random"}))
	run := func(seed int) string {
		cmd := exec.Command(program, "-log")
		cmd.Stdin = strings.NewReader(fmt.Sprintf(`{"type":"start","n":1,"seed":%d} {"type":"timer","n":2,"now":5}`, seed))
		printed, err := cmd.CombinedOutput()
		require.NoError(t, err, "%s", printed)
		return string(printed)
	}
	first, otherSeed := run(1), run(2)
	for range 5 {
		assert.Equal(t, first, run(1))
	}
	choices := regexp.MustCompile(`random .*`).FindAllString(first, -1)
	require.Len(t, choices, 5)
	for _, choice := range choices {
		assert.NotContains(t, otherSeed, choice)
	}
	assert.Contains(t, first, `"after":3.00000000`, "the member wakes when its first timer is due")
	assert.Contains(t, first, "preempted: false")
	assert.Contains(t, first, "mutex handed over: false")
}
