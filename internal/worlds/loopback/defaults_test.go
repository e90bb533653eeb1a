package loopback

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/swim"
	"github.com/swimlab/swimlab/swim/live"
	"github.com/swimlab/swimlab/swim/live/profile"
)

// protocolOf returns the protocol settings with which a trial starts a real member.
func protocolOf(t *testing.T, system map[string]any) swim.Config {
	system["protocol"], system["members"] = "swim", 4
	s, err := newScenario(trial.Spec{System: system, Run: map[string]any{"duration": "10s"}})
	require.NoError(t, err)
	return (&group{Scenario: s}).founder(0).Protocol
}

func TestLibraryDefaultsDoNotReachPresets(t *testing.T) {
	for name, preset := range map[string]profile.Profile{"lan": profile.LAN(), "wan": profile.WAN(), "local": profile.Local()} {
		protocol := protocolOf(t, map[string]any{"preset": name})
		assert.Equal(t, preset.Protocol, protocol, name)
		assert.Zero(t, protocol.RetransmitMinMembers, name)
		assert.False(t, protocol.NoGossipToLeft, name)
	}
}

func TestTwoKeysMakeAPresetMatchTheLibrary(t *testing.T) {
	for name, library := range map[string]live.Config{"lan": live.LAN("m"), "wan": live.WAN("m"), "local": live.Local("m")} {
		assert.Equal(t, library.Protocol, protocolOf(t, map[string]any{"preset": name, "retransmit_min_members": 10, "no_gossip_to_left": true}), name)
	}
}
