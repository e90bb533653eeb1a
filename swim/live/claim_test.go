package live

import (
	"bytes"
	"net/netip"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/swim/live/wire"
)

func TestVerifyingPingNamesItsSenderAndIsShorterThanTheClaim(t *testing.T) {
	addr := netip.MustParseAddrPort("10.0.0.1:9")
	for _, nameBytes := range []int{1, 8, 31, 32, MaxName} {
		for metaBytes := range 300 {
			m := &Member{name: bytes.Repeat([]byte("n"), nameBytes), advertise: addr}
			alive := wire.Alive{Incarnation: 1, Node: []byte("x"), Addr: addr, Meta: make([]byte, metaBytes), Vsn: wire.SerfVersions.Bytes()}
			c := claim{seq: 1 << 31, alive: alive.Append(nil)}
			for _, withAddress := range []bool{false, true} {
				encoded := m.appendChallenge(nil, &c, alive.Node, pingForm{withAddress: withAddress, withName: true})
				require.Less(t, len(encoded), len(c.alive))
				var ping wire.Ping
				require.NoError(t, ping.Decode(encoded[1:]))
				require.Equal(t, withAddress, ping.Source.IsValid())
				require.True(t, withAddress || len(ping.SourceNode) >= min(nameBytes, 16))
			}
		}
	}
}
