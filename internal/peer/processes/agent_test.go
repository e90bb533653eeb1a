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

// startAgent starts a member with one more key under system.
func startAgent(t *testing.T, name, key string, value any) (*agent, *memberlist.Memberlist) {
	t.Helper()
	p, err := newPlan(trial.Spec{Run: map[string]any{"duration": "1s"}, System: map[string]any{
		"protocol": "swim", "preset": virtual.Library.Preset, "members": 3, key: value,
		"lifeguard": map[string]any{"lha_probe": true, "lha_suspicion": true, "buddy": true},
	}})
	require.NoError(t, err)
	a := &agent{name: name, system: p.System, out: json.NewEncoder(io.Discard)}
	list, err := a.start(p)
	require.NoError(t, err)
	t.Cleanup(func() { assert.NoError(t, list.Shutdown()) })
	return a, list
}

func TestMemberReconnectsToOneThatItLost(t *testing.T) {
	a, list := startAgent(t, "m0000", "reconnect_interval", "50ms")
	_, other := startAgent(t, "m0001", "reconnect_interval", "0s")
	a.NotifyLeave(other.LocalNode())
	go a.reconnect(list)
	require.Eventually(t, func() bool {
		_, isLost := a.lost.Load("m0001")
		return !isLost
	}, time.Minute, 10*time.Millisecond)
	assert.Equal(t, 2, list.NumMembers())
}

func TestMembersCompressUnlessTheDefinitionSaysOtherwise(t *testing.T) {
	const padding = 1000
	sizeOfDatagram := func(peer map[string]any) int {
		_, list := startAgent(t, "m0000", "peer", peer)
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
