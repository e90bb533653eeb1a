package cli

import (
	"bytes"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/datasets"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/operate/visit"
	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/swim/live"
	"github.com/swimlab/swimlab/swim/live/wire"
)

const (
	goodKey  = "cg8StVXbQJ0gPvMd9o7yrg=="
	otherKey = "JQDYbEGKRSbmb3mlmZ4b/JMgpjfrsAZnLc+aTAaVUjI="
	shortKey = "c2VjcmV0cw==" // 7 bytes
	noKey    = "this is a secret!"
)

// repro runs a command in this process.
func repro(args ...string) (code int, out, problems string) {
	var o, p bytes.Buffer
	code = execute(args, &o, &p, func(string, *datasets.Store) []trial.World { return nil }, run.Sources{})
	return code, o.String(), p.String()
}

func TestKeysThatAreNoneAreRefusedAndNotPrinted(t *testing.T) {
	dir := t.TempDir()
	file := func(name, content string) string {
		path := filepath.Join(dir, name)
		require.NoError(t, os.WriteFile(path, []byte(content), 0o600))
		return path
	}
	for _, c := range []struct {
		name string
		env  map[string]string
		args []string
		says []string
	}{
		{"not base64", nil, []string{"--key", noKey}, []string{"--key: the value (17 characters) is not valid base64", "expected 16, 24 or 32 bytes in base64, such as the output of `serf keygen`"}},
		{"of 7 bytes", nil, []string{"--key", shortKey}, []string{"--key: 12 characters decode to 7 bytes", "expected 16, 24 or 32 bytes"}},
		{"of 7 bytes in the environment", map[string]string{"REPRO_KEY": shortKey}, nil, []string{"--key: 12 characters decode to 7 bytes"}},
		{"two ways", map[string]string{"REPRO_KEY": goodKey}, []string{"--keyring-file", "ring"}, []string{"--key and --keyring-file", "both set"}},
		{"no file", map[string]string{"REPRO_KEYRING_FILE": filepath.Join(dir, "none")}, nil, []string{"--keyring-file: ", "none: no such file"}},
		{"no list", nil, []string{"--keyring-file", file("text", goodKey)}, []string{"--keyring-file: ", "text: the file (24 bytes) is not a JSON array of strings"}},
		{"an empty list", nil, []string{"--keyring-file", file("empty", "[]")}, []string{"--keyring-file: ", "empty: ", "no key; expected at least one"}},
		{"a bad key", nil, []string{"--keyring-file", file("bad", `["`+goodKey+`","`+shortKey+`"]`)}, []string{"--keyring-file: ", "bad: key 2: ", "7 bytes; expected 16, 24 or 32"}},
		{"a bad text", nil, []string{"--keyring-file", file("worse", `["`+noKey+`"]`)}, []string{"worse: key 1: ", "expected base64 of 16, 24 or 32 bytes"}},
	} {
		t.Run(c.name, func(t *testing.T) {
			for name, value := range c.env {
				t.Setenv(name, value)
			}
			for _, command := range [][]string{{"join"}, {"capture", "--out", filepath.Join(dir, "office")}} {
				code, out, problems := repro(append(append(command, "127.0.0.1:1"), c.args...)...)
				assert.Equal(t, exitBadInput, code)
				for _, says := range c.says {
					assert.Contains(t, problems, says)
				}
				for _, secret := range []string{goodKey, shortKey, noKey, "secret"} {
					assert.NotContains(t, out+problems, secret)
				}
			}
		})
	}
}

func TestAGroupThatEncryptsIsJoinedByItsKey(t *testing.T) {
	key, err := wire.ParseKey(goodKey)
	require.NoError(t, err)
	cfg := live.LAN("host")
	cfg.Bind = "127.0.0.1:0"
	cfg.Keys, err = wire.NewKeyring(key)
	require.NoError(t, err)
	m, err := live.Start(cfg)
	require.NoError(t, err)
	defer func() { require.NoError(t, m.Shutdown()) }()

	at := m.Addr().String()
	code, out, problems := repro("join", at, "--key", goodKey, "--name", "guest", "--for", "300ms")
	require.Equal(t, exitOK, code, problems)
	assert.Contains(t, out, "guest is a member")
	assert.NotContains(t, out+problems, goodKey)

	ring := filepath.Join(t.TempDir(), "ring.json")
	require.NoError(t, os.WriteFile(ring, []byte(`["`+otherKey+`", "`+goodKey+`"]`), 0o600))
	other, err := wire.ParseKey(otherKey)
	require.NoError(t, err)
	require.NoError(t, cfg.Keys.Add(other))
	t.Setenv("REPRO_KEYRING_FILE", ring)
	code, out, problems = repro("join", at, "--name", "second", "--for", "300ms")
	require.Equal(t, exitOK, code, problems)
	assert.Contains(t, out, "second is a member")
}

// A group may have a label, and who does not say it is not heard.
func TestAGroupWithALabelIsJoinedByIt(t *testing.T) {
	cfg := live.LAN("host")
	cfg.Bind, cfg.Label = "127.0.0.1:0", "blue"
	m, err := live.Start(cfg)
	require.NoError(t, err)
	defer func() { require.NoError(t, m.Shutdown()) }()
	at := m.Addr().String()

	code, out, problems := repro("join", at, "--label", "blue", "--name", "guest", "--for", "300ms")
	require.Equal(t, exitOK, code, problems)
	assert.Contains(t, out, "guest is a member")

	code, _, problems = repro("join", at, "--name", "guest", "--for", "300ms")
	require.Equal(t, exitFailed, code)
	assert.Contains(t, problems, "--label")
}

// It is killed and started again elsewhere, and the others never let its name move.
func TestAMemberThatIsNeverListedEndsInFailure(t *testing.T) {
	defer func(usual time.Duration) { visit.ListWithin = usual }(visit.ListWithin)
	visit.ListWithin = time.Millisecond
	start := func(name string) *live.Member {
		cfg := live.LAN(name)
		cfg.Bind, cfg.ReclaimAfter = "127.0.0.1:0", 0
		m, err := live.Start(cfg)
		require.NoError(t, err)
		return m
	}
	host, old := start("host"), start("guest")
	defer func() { require.NoError(t, host.Shutdown()) }()
	_, err := old.Join(t.Context(), host.Addr().String())
	require.NoError(t, err)
	require.Eventually(t, func() bool { return host.GroupSize() == 2 }, 2*time.Minute, 10*time.Millisecond)
	require.NoError(t, old.Shutdown())

	code, out, problems := repro("join", host.Addr().String(), "--name", "guest", "--for", "100ms")
	assert.Equal(t, exitFailed, code)
	assert.Contains(t, out, "is not confirmed as a member yet")
	assert.Contains(t, out, "unlisted guest by host, who still has it at "+old.Addr().String())
	assert.Contains(t, problems, "guest was not in the other members' membership lists")
}
