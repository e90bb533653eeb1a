package live_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/swim/live"
	"github.com/swimlab/swimlab/swim/live/profile"
)

// countMissedSteps replaces eight members one by one, without packet loss, in 15 clusters. It returns in how
// many of those 120 steps somebody's list was still wrong three seconds after the leave.
func countMissedSteps(t *testing.T, edit func(*live.Config)) (missed int) {
	const size, clusters = 8, 15
	for seed := range uint64(clusters) {
		inWorld(t, size, func(c *live.Config) {
			c.Family, c.Tags, c.Seed = live.Plain, nil, seed<<20+c.Seed
			edit(c)
		}, func(w *world) {
			time.Sleep(10 * time.Second)
			for i := range size {
				old, fresh := w.members[i], w.start()
				_, err := fresh.Join(w.Context(), w.members[i+size-1].Addr().String())
				require.NoError(w, err)
				time.Sleep(2 * time.Second)
				require.NoError(w, old.Leave(w.Context()))
				require.NoError(w, old.Shutdown())
				time.Sleep(3 * time.Second)
				for _, m := range w.members[i+1:] {
					if statusOf(m, old.Name()) == "alive" || statusOf(m, fresh.Name()) != "alive" {
						missed++
						break
					}
				}
			}
		})
	}
	return missed
}

func TestSmallClusterMissesNoUpdatesInARollingReplacement(t *testing.T) {
	assert.LessOrEqual(t, countMissedSteps(t, func(*live.Config) {}), 3)
	withoutTheRules := countMissedSteps(t, func(c *live.Config) { c.Protocol.RetransmitMinMembers, c.Protocol.NoGossipToLeft = 0, false })
	assert.Greater(t, withoutTheRules, 10, "the scenario must be hard enough to need the rules")
}

func TestClearingTwoSettingsRestoresTheProfile(t *testing.T) {
	for want, cfg := range map[profile.Profile]live.Config{profile.LAN(): live.LAN("m"), profile.WAN(): live.WAN("m"), profile.Local(): live.Local("m")} {
		assert.Equal(t, want.Protocol.RetransmitLimit(10), cfg.Protocol.RetransmitLimit(2))
		cfg.Protocol.RetransmitMinMembers, cfg.Protocol.NoGossipToLeft = 0, false
		assert.Equal(t, want.Protocol, cfg.Protocol)
	}
}

func TestDefaultMemberTakesLittleMemory(t *testing.T) { // alone: it measures the process
	const members = 20
	var network live.Network
	configs := make([]live.Config, members)
	for i := range configs {
		configs[i] = live.LAN("m")
		configs[i].Transport = network.Listen()
	}
	before := heap()
	for _, cfg := range configs {
		m, err := live.Start(cfg)
		require.NoError(t, err)
		t.Cleanup(func() { _ = m.Shutdown() })
	}
	assert.Less(t, (heap()-before)/members, int64(32<<10))
}
