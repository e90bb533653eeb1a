//go:build unix

package cli

import (
	"bufio"
	"bytes"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/swim/live"
)

func startHost(t *testing.T) *live.Member {
	cfg := live.LAN("host")
	cfg.Bind = "127.0.0.1:0"
	host, err := live.Start(cfg)
	require.NoError(t, err)
	t.Cleanup(func() { require.NoError(t, host.Shutdown()) })
	return host
}

// startUntil starts repro as a process, and reads its standard output and error up to a line that contains text.
func startUntil(t *testing.T, text string, args ...string) (cmd *exec.Cmd, pipe io.Closer, rest io.Reader) {
	cmd = exec.CommandContext(t.Context(), "repro", args...)
	out, err := cmd.StdoutPipe()
	require.NoError(t, err)
	cmd.Dir, cmd.Stderr = t.TempDir(), cmd.Stdout
	require.NoError(t, cmd.Start())
	for lines := bufio.NewReader(out); ; {
		line, err := lines.ReadString('\n')
		require.NoError(t, err, "no line with %q", text)
		if strings.Contains(line, text) {
			return cmd, out, lines
		}
	}
}

func pressCtrlC(t *testing.T, cmd *exec.Cmd, rest io.Reader) (status int, output string) {
	require.NoError(t, cmd.Process.Signal(os.Interrupt))
	text, err := io.ReadAll(rest)
	require.NoError(t, err)
	_ = cmd.Wait() // The status says more.
	return cmd.ProcessState.ExitCode(), string(text)
}

func TestCtrlCDoesNotHideThatACaptureWasNotSaved(t *testing.T) {
	t.Parallel()
	parent := filepath.Join(t.TempDir(), "recordings")
	cmd, _, rest := startUntil(t, "recording for", "capture", startHost(t).Addr().String(), "--out", filepath.Join(parent, "office"))
	require.NoError(t, os.RemoveAll(parent))
	require.NoError(t, os.WriteFile(parent, nil, 0o600))
	status, output := pressCtrlC(t, cmd, rest)
	assert.Equal(t, exitFailed, status)
	assert.Regexp(t, "nothing was written|recordings", output) // It may not have probed anyone yet.
}

func TestAnInterruptedQueryHasNoSummary(t *testing.T) {
	t.Parallel()
	cmd, _, rest := startUntil(t, "is querying", "query", startHost(t).Addr().String(), "load", "--timeout", "10m")
	status, output := pressCtrlC(t, cmd, rest)
	assert.Equal(t, exitInterrupted, status)
	assert.NotContains(t, output, "acked")
}

func TestJoinLeavesWhenItsPipeIsClosed(t *testing.T) {
	for name, provokeOutput := range map[string]func(*testing.T, *exec.Cmd, *live.Member){
		"Ctrl-C also ends tee": func(t *testing.T, cmd *exec.Cmd, _ *live.Member) {
			require.NoError(t, cmd.Process.Signal(os.Interrupt))
		},
		"head has enough lines": func(t *testing.T, _ *exec.Cmd, host *live.Member) {
			status, _, problems := repro("join", host.Addr().String(), "--for", "1ms")
			require.Equal(t, exitOK, status, problems)
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			host := startHost(t)
			cmd, pipe, _ := startUntil(t, "listed guest", "join", host.Addr().String(), "--name", "guest")
			require.NoError(t, pipe.Close())
			provokeOutput(t, cmd, host)
			require.Error(t, cmd.Wait())
			status := func() string {
				members := host.Members()
				return members[slices.IndexFunc(members, func(p live.Peer) bool { return p.Name == "guest" })].Status()
			}
			require.Eventually(t, func() bool { return status() == "left" || status() == "failed" }, 2*time.Minute, 10*time.Millisecond)
			assert.Equal(t, "left", status())
		})
	}
}

func TestMarkdownOfAQueryListsWhoDidNotAck(t *testing.T) {
	var out bytes.Buffer
	require.NoError(t, (&session{format: "markdown"}).printAsked(&out, &asked{Asked: 1, Missing: []string{"ada"}}, false))
	assert.Contains(t, out.String(), "| ada | no ack |")
}
