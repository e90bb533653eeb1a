package cli

import (
	"flag"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

var arm64 = flag.Bool("arm64", false, "compare the bytes of repro for arm64 with those of this machine")

// On arm64, which is every new Mac, the same results, figures and tables come out to the byte.
// The experiments have a simulated group, coordinates, matrices, a search for minima and turned text. Without the
// rules of internal/trial/portable each of them differs in last digits.
func TestTheSameBytesOnArm64(t *testing.T) {
	qemu, err := exec.LookPath("qemu-aarch64")
	switch {
	case !*arm64:
		t.Skip("compiles all of repro for arm64 and emulates it; make arm64 does")
	case err != nil || runtime.GOARCH != "amd64":
		t.Skip("no amd64 with qemu-aarch64 here: the bytes are not compared with those of arm64")
	}
	made := map[string]map[string]string{}
	for _, arch := range []string{"amd64", "arm64"} {
		dir := t.TempDir()
		program := filepath.Join(dir, "repro")
		build := exec.Command("go", "build", "-o", program, "../../cmd/repro")
		build.Env = append(os.Environ(), "GOARCH="+arch, "CGO_ENABLED=0")
		out, err := build.CombinedOutput()
		require.NoError(t, err, "%s", out)
		run := exec.Command(program, "run", "swim2002/infection", "vivaldi2004/contact", "vivaldi2004/eigenvalues", "vivaldi2004/landmarks", "--profile", "smoke",
			"--results", filepath.Join(dir, "made", "results"), "--report", filepath.Join(dir, "made", "report"))
		run.Dir = dir // In the checkout, the report would also show what earlier runs on this architecture left there.
		if arch == "arm64" {
			run.Path, run.Args = qemu, append([]string{qemu}, run.Args...)
		}
		run.Env = append(os.Environ(), "GODEBUG=asyncpreemptoff=1") // the emulator cannot do with its signals
		out, err = run.CombinedOutput()
		require.NoError(t, err, "%s: %s", arch, out)
		made[arch] = filesBelow(t, filepath.Join(dir, "made"))
	}
	require.Greater(t, len(made["amd64"]), 20)
	for name, want := range made["amd64"] {
		assert.True(t, want == made["arm64"][name], "%s differs", name)
	}
}

// filesBelow are the contents of the files in a folder, by their names, except for what
// begins with a dot.
func filesBelow(t *testing.T, dir string) map[string]string {
	files := map[string]string{}
	require.NoError(t, fs.WalkDir(os.DirFS(dir), ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() || filepath.Base(name)[0] == '.' {
			return err
		}
		text, err := os.ReadFile(filepath.Join(dir, name))
		files[name] = string(text)
		return err
	}))
	return files
}
