package cli

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const clusterToSearch = `version: 1
title: A small cluster
source: {paper: my}
question: Does it recover?
method: Random faults.
worlds: [simulation]
system: {protocol: swim, preset: paper, members: 3}
network: {latency: 1ms}
run: {duration: 30s}
trials: {smoke: 1, standard: 1, full: 1}
measure: [false_positives]
`

func TestSearchSavesARegressionTest(t *testing.T) {
	dir := t.TempDir()
	require.NoError(t, os.MkdirAll(filepath.Join(dir, "experiments", "my"), 0o755))
	require.NoError(t, os.WriteFile(filepath.Join(dir, "experiments", "my", "cluster.yaml"), []byte(clusterToSearch), 0o644))
	clean := reproIn(t, dir, exitOK, "trace", "my/cluster", "--search=5", "--rules=removes", "--set=system.members=50")
	assert.Regexp(t, `(?s)runs +held +\d+.*removes +held.*Also tried.*heals +BROKEN.*--rules removes,.*isn't a proof.*preset: paper.*Ignoring --set system.members=50`, clean)
	assert.NoDirExists(t, filepath.Join(dir, "findings"))

	assert.Contains(t, reproIn(t, dir, exitFailed, "trace", "my/cluster", "--search=50", "--rules=heals", "--faults=partition"), "a partition isolates")
	finding := filepath.Join(dir, "findings", "heals-1")
	assert.FileExists(t, finding+".svg")
	assert.NoFileExists(t, filepath.Join(dir, "findings", "heals-unshrunk-1.yaml"))
	for _, flag := range []string{"--profile=standard", "--profile=smoke", "--accept", "--set=trials=20"} {
		broken := reproIn(t, dir, exitFailed, "run", finding+".yaml", flag)
		assert.Regexp(t, `(?s)0 passed, 1 failed.*required claim`, broken)
		assert.Contains(t, broken, `the rule "heals" is broken: Member`)
		fixed := reproIn(t, dir, exitOK, "run", finding+".yaml", flag, "--set=system.preset=lan")
		assert.Contains(t, fixed, "1 passed, 0 failed")
		assert.NotContains(t, broken+fixed, "reproduced")
	}
	reproIn(t, dir, exitFailed, "run", finding+".yaml")
	page, err := os.ReadFile(filepath.Join(dir, "report", "file", "heals-1.html"))
	require.NoError(t, err)
	assert.Contains(t, string(page), ">1 failed<")
	assert.NotContains(t, string(page), "not reproduced<")
	assert.NoDirExists(t, filepath.Join(dir, "paper"))

	for flag, message := range map[string]string{
		"--search=0": "out of range", "--rules=heal": "unknown rule", "--faults=": "is empty", "--messages": "can't be combined",
		"--member-program=./absent": "uses a built-in protocol",
	} {
		assert.Contains(t, reproIn(t, dir, exitBadInput, "trace", "my/cluster", "--search=5", flag), message)
	}
	assert.Contains(t, reproIn(t, dir, exitBadInput, "trace", "my/cluster", "--rules=heals"), "Add --search")
}

func TestSearchAcceptsTheStageWithAnExam(t *testing.T) {
	dir := t.TempDir()
	assert.Contains(t, reproIn(t, dir, exitBadInput, "trace", "course/3", "--search=1", "--member-program=true"), "Use course/9")
	assert.Contains(t, reproIn(t, dir, exitFailed, "trace", "course/9", "--search=1", "--seed=2", "--member-program=true"), "Searching course/9 with seed 2")
}

func TestSearchFindsTheBugInTheNpmExample(t *testing.T) {
	const example = "../../examples/npm-swim"
	if _, err := os.Stat(example + "/node_modules/swim"); err != nil || os.Getenv("SWIMLAB_PLATFORMS") == "" {
		t.Skip("slow; make platforms runs it after npm install in examples/npm-swim")
	}
	dir, command := t.TempDir(), "--member-program=node "+example+"/member.js"
	require.NoError(t, os.CopyFS(filepath.Join(dir, "experiments"), os.DirFS(example+"/experiments")))
	printed := reproIn(t, dir, exitFailed, "trace", "npm-swim/cluster", "--search=200", command)
	assert.Contains(t, printed, "starts with 2 members.\n  At 10 s, member 1 crashes.\n\n")
	finding := filepath.Join(dir, "findings", "removes-1.yaml")
	reproIn(t, dir, exitFailed, "run", finding, command)
	reproIn(t, dir, exitOK, "run", finding, command+" 600")
}
