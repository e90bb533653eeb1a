package main

import (
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"
)

// threeMembers takes the simulator less than a millisecond, so a command's time with it is all overhead.
const threeMembers = `title: Three members
system: {protocol: swim, members: 3}
run: {duration: 5s}
trials: {standard: 1}
measure: [messages_sent]
`

// BenchmarkCommands reports the median CPU time and peak memory of small commands whose trials are cached.
func BenchmarkCommands(b *testing.B) {
	dir := b.TempDir()
	repro, outside, clone := filepath.Join(dir, "repro"), filepath.Join(dir, "outside"), filepath.Join(dir, "clone")
	for _, setup := range [][]string{{"go", "build", "-o", repro, "./cmd/repro"}, {"git", "clone", "--quiet", ".", clone}, {"mkdir", outside}} {
		cmd := exec.Command(setup[0], setup[1:]...)
		cmd.Dir = "../../.."
		output, err := cmd.CombinedOutput()
		require.NoError(b, err, "%s", output)
	}
	for _, command := range []string{"--version", "export t.yaml", "run t.yaml", "list", "run swim2002/figure3a"} {
		measure := func(b *testing.B, place string) (seconds, megabytes float64) {
			require.NoError(b, os.WriteFile(filepath.Join(place, "t.yaml"), []byte(threeMembers), 0o644))
			var times, peaks []float64
			for range 4 {
				cmd := exec.Command(repro, strings.Fields(command)...)
				cmd.Dir, cmd.Env = place, append(os.Environ(), "XDG_CACHE_HOME="+filepath.Join(dir, "cache"), "GOGC=")
				output, err := cmd.CombinedOutput()
				require.NoError(b, err, "%s", output)
				times = append(times, (cmd.ProcessState.UserTime() + cmd.ProcessState.SystemTime()).Seconds())
				peaks = append(peaks, float64(cmd.ProcessState.SysUsage().(*syscall.Rusage).Maxrss)*1024/1e6)
			}
			median := func(values []float64) float64 { return slices.Sorted(slices.Values(values[1:]))[1] } // The first run fills the cache.
			return median(times), median(peaks)
		}
		// A slash in the name would start a new level of benchmarks. See rowLabels.
		b.Run("repro "+strings.Replace(command, "swim2002/", "", 1), func(b *testing.B) {
			seconds, megabytes := measure(b, outside)
			b.ReportMetric(seconds, "s-outside")
			b.ReportMetric(megabytes, "megabytes-outside")
			seconds, _ = measure(b, clone)
			b.ReportMetric(seconds, "s-in-clone")
		})
	}
}
