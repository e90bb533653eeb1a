package main

import (
	"encoding/json"
	"io"
	"net"
	"testing"
	"time"

	"github.com/hashicorp/memberlist"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/peer/virtual"
	"github.com/swimlab/swimlab/internal/trial"
)

func TestMembersCompressUnlessTheDefinitionSaysOtherwise(t *testing.T) {
	const padding = 1000
	sizeOfDatagram := func(peer map[string]any) int {
		p, err := newPlan(trial.Spec{Run: map[string]any{"duration": "1s"}, System: map[string]any{
			"protocol": "swim", "preset": virtual.Library.Preset, "members": 3, "peer": peer,
			"lifeguard": map[string]any{"lha_probe": true, "lha_suspicion": true, "buddy": true},
		}})
		require.NoError(t, err)
		list, err := (&agent{name: "m0000", system: p.System, out: json.NewEncoder(io.Discard)}).start(p)
		require.NoError(t, err)
		defer func() { assert.NoError(t, list.Shutdown()) }()
		socket, err := net.ListenUDP("udp", &net.UDPAddr{IP: net.IPv4(127, 0, 0, 1)})
		require.NoError(t, err)
		defer socket.Close()
		to := socket.LocalAddr().(*net.UDPAddr)
		require.NoError(t, list.SendBestEffort(&memberlist.Node{Name: "socket", Addr: to.IP, Port: uint16(to.Port)}, make([]byte, padding)))
		require.NoError(t, socket.SetReadDeadline(time.Now().Add(time.Minute)))
		n, err := socket.Read(make([]byte, 2*padding))
		require.NoError(t, err)
		return n
	}
	assert.Less(t, sizeOfDatagram(map[string]any{}), padding/2)
	assert.Greater(t, sizeOfDatagram(map[string]any{"compression": false}), padding)
}
