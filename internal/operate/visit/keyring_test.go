package visit

import (
	"net"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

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

	agent, err := net.DialUDP("udp", nil, net.UDPAddrFromAddrPort(m.Addr()))
	require.NoError(t, err)
	defer agent.Close()
	from := agent.LocalAddr().(*net.UDPAddr).AddrPort()
	envelope, err := wire.NewEnvelope(wire.Options{Keys: v.ring})
	require.NoError(t, err)
	send := func(message []byte) {
		w, err := envelope.NewPacketWriter(1400)
		require.NoError(t, err)
		require.True(t, w.Add(message))
		packet, err := w.Seal(false)
		require.NoError(t, err)
		_, err = agent.Write(packet)
		require.NoError(t, err)
	}
	send((&wire.Alive{Incarnation: 1, Node: []byte("agent"), Addr: from, Vsn: wire.SerfVersions.Bytes()}).Append(nil))
	require.Eventually(t, func() bool { return len(m.Members()) == 2 }, time.Minute, time.Millisecond)
	send(append([]byte{byte(wire.TypeUser)}, serf.Encode(&serf.Query{
		LTime: 1, ID: 1, Addr: from.Addr().AsSlice(), Port: from.Port(), SourceNode: "agent", Timeout: time.Minute,
		Name: "_serf_install-key", Payload: serf.Encode(&serf.KeyRequest{Key: []byte("sixteen byte key")}),
	})...))
	require.Eventually(t, func() bool { return len(v.ring.Keys()) == 2 }, time.Minute, time.Millisecond)
	require.NoError(t, m.Shutdown())

	after, err := os.ReadFile(file)
	require.NoError(t, err)
	assert.Equal(t, keys, string(after))
}
