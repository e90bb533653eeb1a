package experiments_test

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/experiments"
	"github.com/swimlab/swimlab/swim"
)

const asProgram = "TEST_AS_PROGRAM"

// With asProgram set, the tests' binary is repro with a policy that panics at a gain of 3, while the variable says so.
func TestMain(m *testing.M) {
	if os.Getenv(asProgram) == "" {
		os.Exit(m.Run())
	}
	type keys struct {
		Gain int `key:"gain"`
	}
	source := fstest.MapFS{"main.go": {Data: []byte("package main")}}
	switch os.Getenv(asProgram) {
	case "restartable":
		experiments.RunMain(source, slips, true)
	case "rebuilt": // each process has other code
		source["main.go"].Data = fmt.Appendf(nil, "package main\nconst build = %d", os.Getpid())
		experiments.RunMain(source, slips, true)
	case "unrestartable":
		experiments.Main(source, slips...)
	}
	experiments.Main(source, experiments.Policy("frail", keys{}, func(k *keys, _ experiments.Member) swim.Policy {
		if k.Gain == 3 && os.Getenv(asProgram) == "panics" {
			panic("too much gain")
		}
		return swim.Policy{}
	}))
}

// program runs it in a folder that has one definition, mine.yaml.
func program(t *testing.T, definition string) func(mood string, args ...string) (string, error) {
	dir := t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(dir, "mine.yaml"), []byte(definition), 0o644))
	self, err := os.Executable()
	require.NoError(t, err)
	return func(mood string, args ...string) (string, error) {
		cmd := exec.CommandContext(t.Context(), self, args...)
		cmd.Dir, cmd.Env = dir, append(os.Environ(), asProgram+"="+mood, "XDG_CACHE_HOME="+filepath.Join(dir, ".cache"), "HOME="+filepath.Join(dir, ".home"))
		said, err := cmd.CombinedOutput()
		return string(said), err
	}
}

func TestFinishedTrialsOutliveAPanic(t *testing.T) {
	repro := program(t, `version: 1
title: A test
source: {paper: mine}
question: Does it last?
method: A quiet group.
worlds: [simulation]
system: {protocol: swim, members: 8}
network: {latency: 1ms}
run: {duration: 60s}
sweep: {system.policies.frail.gain: [1, 2, 3]}
trials: {smoke: 1, standard: 2, full: 2}
measure: [messages_sent]`)

	said, err := repro("panics", "run", "mine.yaml", "--workers", "1")
	require.Error(t, err, said)
	assert.Regexp(t, `panic at main_test.go:\d+: too much gain`, said)
	assert.NotContains(t, said, "goroutine")

	said, err = repro("calm", "run", "mine.yaml")
	require.NoError(t, err, said)
	assert.Regexp(t, `[2-5] trials? to run, [1-4] cached`, said)
}

func TestASixthLineReadsTheOtherFiveFromTheReference(t *testing.T) {
	repro := program(t, `extends: lifeguard2018/interval
title: A sixth line
sweep: {config: [{name: frail, label: Frail, set: {system.policies.frail: true}}]}`)

	said, err := repro("calm", "why", "mine.yaml")

	require.NoError(t, err, said)
	const grid = 9 * 6 * 8
	assert.Contains(t, said, fmt.Sprintf("%d trials would run", 10*grid+5*grid), "ten repetitions of the new line, and one that checks the others")
}
