package differential

import (
	"context"
	"io"
	"net/netip"
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/memberlist"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/swim/live"
)

func TestJoinGivesUpOnMemberlistWithAnotherLabel(t *testing.T) {
	for _, labels := range [][2]string{{"blue", "green"}, {"blue", ""}, {"", "green"}} {
		synctest.Test(t, func(t *testing.T) {
			defer time.Sleep(time.Minute) // memberlist's timers outlive it.
			n := newNetwork(time.Millisecond)
			seed := n.listen(netip.AddrPort{})
			c := memberlist.DefaultLANConfig()
			c.Name, c.Label, c.Transport, c.LogOutput = "seed", labels[0], newSockets(seed, false), io.Discard
			agent, err := memberlist.Create(c)
			require.NoError(t, err)
			defer agent.Shutdown()

			cfg := live.LAN("joiner")
			cfg.Family, cfg.Label, cfg.Transport = live.Plain, labels[1], n.listen(netip.AddrPort{})
			m, err := live.Start(cfg)
			require.NoError(t, err)
			defer m.Shutdown()
			ctx, cancel := context.WithTimeout(t.Context(), time.Second)
			defer cancel()
			_, err = m.Join(ctx, seed.Addr().String())
			assert.ErrorContains(t, err, "if the labels differ", "%q", labels)
			assert.NoError(t, ctx.Err(), "%q", labels)
		})
	}
}
