package visit

import (
	"net"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/swim/live"
	"github.com/swimlab/swimlab/swim/live/serf"
	"github.com/swimlab/swimlab/swim/live/wire"
)

func TestVisitorFollowsAKeyChangeWithoutWritingTheKeyring(t *testing.T) {
	const keys = `[ "cg8StVXbQJ0gPvMd9o7yrg==" ]`
	file := filepath.Join(t.TempDir(), "agent.keyring")
	require.NoError(t, os.WriteFile(file, []byte(keys), 0o644))
	v := &Visit{Family: "serf", Preset: "lan", Bind: "127.0.0.1:0", KeyringFile: file}
	require.NoError(t, v.Check("127.0.0.1"))
	m, err := v.start()
	require.NoError(t, err)

	cfg := live.LAN("agent")
	cfg.Bind = "127.0.0.1:0"
	cfg.Keys, err = serf.LoadKeyring(file)
	require.NoError(t, err)
	agent, err := live.Start(cfg)
	require.NoError(t, err)
	defer func() { require.NoError(t, agent.Shutdown()) }()
	_, err = m.Join(t.Context(), agent.Addr().String())
	require.NoError(t, err)

	// The library can't ask Serf's own queries, so this sends the packet of `serf keys -install` in the agent's name.
	envelope, err := wire.NewEnvelope(wire.Options{Keys: cfg.Keys})
	require.NoError(t, err)
	w, err := envelope.NewPacketWriter(1400)
	require.NoError(t, err)
	require.True(t, w.Add(append([]byte{byte(wire.TypeUser)}, serf.Encode(&serf.Query{
		LTime: 10, ID: 1, Addr: agent.Addr().Addr().AsSlice(), Port: agent.Addr().Port(), SourceNode: "agent", Timeout: time.Minute,
		Name: "_serf_install-key", Payload: serf.Encode(&serf.KeyRequest{Key: []byte("sixteen byte key")}),
	})...)))
	packet, err := w.Seal(false)
	require.NoError(t, err)
	conn, err := net.Dial("udp", m.Addr().String())
	require.NoError(t, err)
	defer conn.Close()
	_, err = conn.Write(packet)
	require.NoError(t, err)
	require.Eventually(t, func() bool { return len(v.ring.Keys()) == 2 }, time.Minute, time.Millisecond)
	require.NoError(t, m.Shutdown())

	after, err := os.ReadFile(file)
	require.NoError(t, err)
	assert.Equal(t, keys, string(after))
}
