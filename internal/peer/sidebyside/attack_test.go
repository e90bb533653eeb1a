package main

import (
	"fmt"
	"net"
	"net/netip"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/swim/live/wire"
)

// What docs/use-the-go-library.md says of memberlist: the same datagrams, to a group of two of each.
// A stranger makes up 500 members, and claims that one more lives at a third party's address.
func TestTheSameAttackOnMemberlist(t *testing.T) {
	type group struct {
		member
		victim atomic.Int64 // datagrams that the third party got
		makeUp func()
	}
	attacked := func(start func(int, settings) (member, error)) *group {
		g := &group{}
		for i := range 2 {
			m, err := start(i, settings{doubt: -1})
			require.NoError(t, err)
			t.Cleanup(m.stop)
			if i == 0 {
				g.member = m
			} else {
				require.NoError(t, m.join(g.address()))
			}
		}
		victim, err := net.ListenUDP("udp", &net.UDPAddr{IP: net.IPv4(127, 0, 0, 1)})
		require.NoError(t, err)
		t.Cleanup(func() { _ = victim.Close() })
		go func() {
			for b := make([]byte, 1<<16); ; g.victim.Add(1) {
				if _, err := victim.Read(b); err != nil {
					return
				}
			}
		}()
		stranger, err := net.Dial("udp", g.address())
		require.NoError(t, err)
		t.Cleanup(func() { _ = stranger.Close() })
		say := func(name string, at netip.AddrPort) {
			_, err := stranger.Write((&wire.Alive{Incarnation: 1, Node: []byte(name), Addr: at, Vsn: wire.MemberlistVersions.Bytes()}).Append(nil))
			require.NoError(t, err)
		}
		say("victim", victim.LocalAddr().(*net.UDPAddr).AddrPort())
		g.makeUp = func() {
			for i := range 500 {
				say(fmt.Sprintf("made up %d", i), netip.MustParseAddrPort("127.0.0.1:9"))
				time.Sleep(100 * time.Microsecond) // or the system drops them
			}
		}
		return g
	}
	ours, theirs := attacked(startLive), attacked(startMemberlist)
	require.Eventually(t, func() bool { return theirs.victim.Load() >= 5 }, time.Minute, 10*time.Millisecond)
	ours.makeUp()
	theirs.makeUp()
	require.Eventually(t, func() bool { return theirs.known() > 100 }, time.Minute, 10*time.Millisecond)
	t.Logf("members listed: ours %d, memberlist %d; datagrams to the third party: ours %d, memberlist %d", ours.known(), theirs.known(), ours.victim.Load(), theirs.victim.Load())
	assert.Equal(t, 2, ours.known())
	assert.LessOrEqual(t, ours.victim.Load(), int64(1))
}
