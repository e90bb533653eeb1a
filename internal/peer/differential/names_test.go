package differential

import (
	"fmt"
	"io"
	"net/netip"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/memberlist"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/swim/live"
)

// With RequireNodeNames, memberlist can't ack a ping that doesn't name its sender. Such a member must still pass
// address verification, both when it is new and when it returns after being declared dead.
func TestMemberlistThatRequiresNamesIsListed(t *testing.T) {
	for _, name := range []string{"ours", strings.Repeat("long", 25)} {
		synctest.Test(t, func(t *testing.T) {
			defer time.Sleep(time.Minute) // memberlist's probes outlive it.
			n := newNetwork(time.Millisecond)
			cfg := live.LAN(name)
			cfg.Family, cfg.Transport, cfg.Seed = live.Plain, n.listen(netip.AddrPort{}), 1
			m, err := live.Start(cfg)
			require.NoError(t, err)
			defer m.Shutdown()

			var last host
			for i := range 3 {
				last = n.listen(netip.AddrPort{})
				c := memberlist.DefaultLANConfig()
				c.Name, c.Transport, c.LogOutput, c.RequireNodeNames = fmt.Sprint("strict-", i), newSockets(last, false), io.Discard, true
				strict, err := memberlist.Create(c)
				require.NoError(t, err)
				defer strict.Shutdown()
				_, err = strict.Join([]string{name + "/" + m.Addr().String()})
				require.NoError(t, err)
				require.Equal(t, 2+i, m.GroupSize(), "the first ping is enough")
			}

			time.Sleep(time.Minute)
			n.cut(last.Addr())
			for waited := 0; m.GroupSize() == 4 && waited < 60; waited++ {
				time.Sleep(time.Second)
			}
			require.Equal(t, 3, m.GroupSize())
			n.cut()
			time.Sleep(2 * time.Minute)
			assert.Equal(t, 4, m.GroupSize())
		})
	}
}
