//go:build unix

package internal_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func requireProgram(t *testing.T, name string) {
	if _, err := exec.LookPath(name); err != nil {
		t.Skipf("needs %s", name)
	}
}

func writeFiles(t *testing.T, dir string, files map[string]string) {
	for name, text := range files {
		require.NoError(t, os.MkdirAll(filepath.Dir(filepath.Join(dir, name)), 0o755))
		require.NoError(t, os.WriteFile(filepath.Join(dir, name), []byte(text), 0o755))
	}
}

// repro starts itself for each member, and on Windows os/exec starts only files with an extension.
func TestMakeLoopbackBuildsAnExeForWindows(t *testing.T) {
	requireProgram(t, "make")
	makefile, err := os.ReadFile("../Makefile")
	require.NoError(t, err)
	dir := t.TempDir()
	writeFiles(t, dir, map[string]string{
		"Makefile":                    string(makefile),
		"go.mod":                      "module example.org/m\n\ngo 1.26\n",
		"cmd/repro/main.go":           "package main\n\nfunc main() {}\n",
		"internal/carried/overlay.sh": "",
	})
	// With -n, Go prints its steps and compiles nothing. Make therefore fails once it runs the program.
	cmd := exec.CommandContext(t.Context(), "make", "loopback")
	cmd.Dir, cmd.Env = dir, append(os.Environ(), "GOOS=windows", "GOARCH=amd64", "GOFLAGS=-n", "GOWORK=off", "MAKEFLAGS=")
	out, _ := cmd.CombinedOutput()
	assert.Regexp(t, `(?m)^(mv|cp) .* \.repro/loopback/repro\.exe$`, string(out[max(len(out)-2000, 0):]))
}

func TestBareMakeListsEachTargetOnceWithTheUsersFirst(t *testing.T) {
	requireProgram(t, "make")
	makefile, err := os.ReadFile("../Makefile")
	require.NoError(t, err)
	cmd := exec.CommandContext(t.Context(), "make", "GO=false")
	cmd.Dir, cmd.Env = "..", append(os.Environ(), "MAKEFLAGS=", "MAKELEVEL=")
	out, err := cmd.CombinedOutput()
	require.NoError(t, err, string(out))
	assert.Regexp(t, `\A.*\n  figures .*\n  test `, string(out))
	for _, target := range regexp.MustCompile(`(?m)^([a-z0-9-]+):.*## `).FindAllStringSubmatch(string(makefile), -1) {
		assert.Equal(t, 1, strings.Count(string(out), "\n  "+target[1]+" "), target[1])
	}
}

// slurmStandIns replace the programs that slurm-here.sh calls. munged runs while the file running exists.
var slurmStandIns = map[string]string{
	"getent": ":", "chown": ":", "sleep": ":", "slurmctld": ":", "slurmd": ":",
	"nproc": "echo 1", "hostname": "echo here", "sinfo": "echo idle",
	"su":     `while [ "$1" != -c ]; do shift; done; eval "$2"`,
	"munge":  "test -e running",
	"munged": `test ! -e running && touch running && echo started >"${1#--pid-file=}"`,
	"kill":   `echo "$1" >>killed`,
}

// With systemd, installing MUNGE starts munged, and a second one refuses to start.
func TestSlurmScriptStopsOnlyAMungedThatItStarted(t *testing.T) {
	requireProgram(t, "bash")
	script, err := os.ReadFile("cli/testdata/slurm-here.sh")
	require.NoError(t, err)
	for name, c := range map[string]struct {
		files      map[string]string
		wantKilled string
	}{
		"no munged":           {nil, "started\n"},
		"the system's munged": {map[string]string{"running": "", "run/munge/munged.pid": "system\n"}, ""},
	} {
		t.Run(name, func(t *testing.T) {
			dir := t.TempDir()
			writeFiles(t, dir, c.files)
			writeFiles(t, dir, map[string]string{
				"slurm.sh":            strings.NewReplacer("/etc/", "etc/", "/run/", "run/").Replace(string(script)),
				"etc/munge/munge.key": "key",
				"killed":              "",
			})
			for program, body := range slurmStandIns {
				writeFiles(t, dir, map[string]string{"bin/" + program: "#!/bin/sh\n" + body + "\n"})
			}
			for _, verb := range []string{"start", "stop", "stop"} {
				cmd := exec.CommandContext(t.Context(), "bash", "-c", "enable -n kill; . ./slurm.sh "+verb+" lab")
				cmd.Dir, cmd.Env = dir, append(os.Environ(), "PATH="+filepath.Join(dir, "bin")+":"+os.Getenv("PATH"))
				out, err := cmd.CombinedOutput()
				require.NoError(t, err, "%s: %s", verb, out)
			}
			killed, err := os.ReadFile(filepath.Join(dir, "killed"))
			require.NoError(t, err)
			assert.Equal(t, c.wantKilled, string(killed))
		})
	}
}
