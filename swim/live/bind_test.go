package live_test

import (
	"net/netip"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/swim/live"
)

func TestListeningOnAllInterfacesNeedsAKeyOrBind(t *testing.T) {
	keys, elsewhere := ringOf(t, keyOf(1)), netip.MustParseAddrPort("10.0.0.7:7946")
	for name, c := range map[string]struct {
		preset  func(string) live.Config
		edit    func(*live.Config)
		problem string
	}{
		"LAN":                  {live.LAN, func(*live.Config) {}, "set Keys, or set Bind"},
		"WAN":                  {live.WAN, func(*live.Config) {}, "set Keys, or set Bind"},
		"only Advertise":       {live.LAN, func(c *live.Config) { c.Advertise = elsewhere }, "set Keys, or set Bind"},
		"Local without Bind":   {live.Local, func(c *live.Config) { c.Bind = "" }, "set Keys, or set Bind"},
		"accepts plaintext":    {live.LAN, func(c *live.Config) { c.Keys, c.AcceptPlain = keys, true }, "set Bind"},
		"sends plaintext":      {live.LAN, func(c *live.Config) { c.Keys, c.SendPlain = keys, true }, "set Bind"},
		"Local is unreachable": {live.Local, func(c *live.Config) { c.Advertise = elsewhere }, "Local listens only on 127.0.0.1:7946"},

		"Local":                 {live.Local, func(*live.Config) {}, ""},
		"Local on a network":    {live.Local, func(c *live.Config) { c.Bind, c.Advertise = "0.0.0.0:7946", elsewhere }, ""},
		"Local at a port":       {live.Local, func(c *live.Config) { c.Advertise = netip.MustParseAddrPort("127.0.0.1:8000") }, ""},
		"a key":                 {live.LAN, func(c *live.Config) { c.Keys = keys }, ""},
		"all interfaces":        {live.LAN, func(c *live.Config) { c.Bind = ":7946" }, ""},
		"behind a proxy":        {live.LAN, func(c *live.Config) { c.Bind, c.Advertise = "127.0.0.1:7946", elsewhere }, ""},
		"a custom transport":    {live.LAN, func(c *live.Config) { c.Transport = new(live.Network).Listen() }, ""},
		"Local's own transport": {live.Local, func(c *live.Config) { c.Transport, c.Advertise = new(live.Network).Listen(), elsewhere }, ""},
	} {
		cfg := c.preset("m")
		c.edit(&cfg)
		if c.problem == "" {
			assert.NoError(t, cfg.Validate(), name)
			continue
		}
		require.ErrorContains(t, cfg.Validate(), c.problem, name)
		_, err := live.Start(cfg)
		assert.ErrorContains(t, err, c.problem, name)
	}
}

func TestLocalBindsLoopback(t *testing.T) {
	assert.Equal(t, "127.0.0.1:7946", live.Local("m").Bind)
}
