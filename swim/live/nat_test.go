package live_test

import (
	"fmt"
	"net/netip"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/swim"
	"github.com/swimlab/swimlab/swim/live"
	"github.com/swimlab/swimlab/swim/live/wire"
)

// otherSource makes all datagrams seem to come from another address than their sender advertises, as source NAT,
// a second interface or a gateway does. What is sent to that address arrives, if passesBack is set.
type otherSource struct {
	live.Transport
	passesBack bool
}

func flipped(a netip.AddrPort) netip.AddrPort {
	ip := a.Addr().As4()
	ip[1] ^= 1
	return netip.AddrPortFrom(netip.AddrFrom4(ip), a.Port())
}

func (t otherSource) ReadPacket(p []byte) (int, netip.AddrPort, error) {
	n, from, err := t.Transport.ReadPacket(p)
	if err == nil {
		from = flipped(from)
	}
	return n, from, err
}

func (t otherSource) WritePacket(p []byte, to netip.AddrPort) error {
	if t.passesBack && to.Addr().As4()[1] == 1 {
		to = flipped(to)
	}
	return t.Transport.WritePacket(p, to)
}

// behindNAT runs a test in a group whose source addresses are all translated, with keys and without.
func behindNAT(t *testing.T, n int, passesBack bool, edit func(*live.Config), test func(*world)) {
	for _, keyed := range []bool{false, true} {
		t.Run(fmt.Sprint("keys ", keyed), func(t *testing.T) {
			keys, err := wire.NewKeyring(make([]byte, 16))
			require.NoError(t, err)
			inWorld(t, n, func(c *live.Config) {
				c.Transport = otherSource{c.Transport, passesBack}
				if keyed {
					c.Keys = keys
				}
				edit(c)
			}, test)
		})
	}
}

func TestMembersBehindNATHelpEachOther(t *testing.T) {
	behindNAT(t, 5, true, func(*live.Config) {}, func(w *world) {
		time.Sleep(time.Minute)
		p, _ := w.members[0].Lookup("m1")
		assert.True(w, p.HasCoordinate, "acks carry the coordinate")
		var events []*live.Subscription
		for _, m := range w.members[:4] {
			events = append(events, m.Subscribe(4096))
		}
		require.NoError(w, w.members[4].Shutdown())
		time.Sleep(30 * time.Second)
		helpers, nacks := 0, 0
		for _, s := range events {
			for e := range drain(s) {
				if e.Kind == live.ProbeFailed {
					helpers, nacks = helpers+e.Cause.Helpers, nacks+e.Cause.Nacks
				}
			}
		}
		assert.Positive(w, helpers)
		assert.Equal(w, helpers, nacks, "every healthy helper sends a nack")
	})
}

func TestACrashBehindNATIsWitnessed(t *testing.T) {
	timeCrash := func(w *world) time.Duration {
		time.Sleep(time.Minute)
		require.NoError(w, w.members[15].Shutdown())
		began, listsAll := time.Now(), func(m *live.Member) bool { return m.GroupSize() == 16 }
		w.until(10*time.Minute, func() bool { return !slices.ContainsFunc(w.members[:15], listsAll) }, "the crash is not known")
		w.Logf("the crash is known to all after %v", time.Since(began))
		return time.Since(began)
	}
	witnesses := func(c *live.Config) { c.Witnesses = 3 }
	// Without NAT it takes 6 to 13 s. A verdict that finds no witnesses takes about a minute.
	behindNAT(t, 16, true, witnesses, func(w *world) { assert.Less(w, timeCrash(w), 30*time.Second) })
}

func TestAGatewayThatPassesNothingBackCausesNoSuspicion(t *testing.T) {
	behindNAT(t, 2, false, func(c *live.Config) { c.Protocol.StreamFallback = false }, func(w *world) {
		time.Sleep(time.Minute)
		for _, m := range w.members {
			assert.Zero(w, m.Status().Suspected, m.Name())
		}
	})
}

func TestRefuseMergeTakesTheGossipOfMembersBehindNAT(t *testing.T) {
	edit := func(c *live.Config) { c.RefuseMerge, c.Protocol.PushPullInterval = c.Name == "m1", 0 }
	behindNAT(t, 2, true, edit, func(w *world) {
		time.Sleep(time.Minute)
		_, err := w.start().Join(w.Context(), w.members[0].Addr().String())
		require.NoError(w, err)
		w.believes(w.members[1], "m2", "alive", 2*time.Second)
	})
}

func TestALayerBehindNATTellsAMembersAckFromAHelpers(t *testing.T) {
	var direct, relayed atomic.Int64
	layers := layerOf("signed", func(env *swim.Env) swim.Layer {
		return swim.Layer{
			MaxPayload: 2,
			Send: func(p swim.Packet, next func(swim.Packet)) {
				p.Payload = []byte(env.Name(env.ID()))
				if needsHelp := p.Kind == swim.Ping && env.Name(env.ID()) == "m0" && env.Name(p.Peer) == "m1"; !needsHelp {
					next(p)
				}
			},
			Receive: func(p swim.Packet, next func(swim.Packet)) {
				switch {
				case p.Kind != swim.Ack || p.Payload == nil:
				case string(p.Payload) == env.Name(p.Target):
					direct.Add(1)
					assert.Equal(t, p.Target, p.Peer)
				default:
					relayed.Add(1)
					assert.NotEqual(t, p.Target, p.Peer)
				}
				next(p)
			},
		}
	})
	edit := func(c *live.Config) { c.Layers, c.NoCoordinates = layers, c.Name == "m2" }
	behindNAT(t, 4, true, edit, func(*world) { time.Sleep(20 * time.Second) })
	assert.Positive(t, direct.Load())
	assert.Positive(t, relayed.Load())
}

// gateway has all datagrams seem to come from one host, each from a new port, and passes answers back.
type gateway struct {
	live.Transport
	count uint16
}

var gatewayHost = netip.MustParseAddr("10.1.0.0")

func (g *gateway) ReadPacket(p []byte) (int, netip.AddrPort, error) {
	n, from, err := g.Transport.ReadPacket(p)
	if err == nil {
		g.count++
		from = netip.AddrPortFrom(gatewayHost, g.count<<8|uint16(from.Addr().As4()[3]))
	}
	return n, from, err
}

func (g *gateway) WritePacket(p []byte, to netip.AddrPort) error {
	if to.Addr() == gatewayHost {
		to = netip.AddrPortFrom(netip.AddrFrom4([4]byte{10, 0, 0, byte(to.Port())}), live.DefaultPort)
	}
	return g.Transport.WritePacket(p, to)
}

func TestRefuseMergeTellsGroupsApartBehindOneGatewayWithChangingPorts(t *testing.T) {
	edit := func(c *live.Config) {
		c.Transport, c.RefuseMerge, c.Protocol.PushPullInterval = &gateway{Transport: c.Transport}, true, 0
	}
	inWorld(t, 2, edit, func(w *world) {
		time.Sleep(10 * time.Second)
		m, other, sender := w.members[1], w.start(), w.net.Listen()
		defer sender.Close()
		alive := wire.Alive{Incarnation: 1, Node: []byte(other.Name()), Addr: other.Addr(), Vsn: wire.SerfVersions.Bytes()}
		require.NoError(w, sender.WritePacket(alive.Append(nil), m.Addr()))
		time.Sleep(10 * time.Second)
		require.Equal(w, "unknown", statusOf(m, other.Name()), "it is of another group")

		for range 4 {
			joiner := w.start()
			_, err := joiner.Join(w.Context(), w.members[0].Addr().String())
			require.NoError(w, err)
			w.believes(m, joiner.Name(), "alive", 3*time.Second)
			require.NoError(w, joiner.Leave(w.Context()))
			time.Sleep(10300 * time.Millisecond)
		}
		assert.Contains(w, metricsText(w.T, m), `{reason="other_group"} 0`)
	})
}

func TestGossipFromANewPortPromptsOnePullAndNoneAfterLeave(t *testing.T) {
	edit := func(c *live.Config) {
		c.Transport, c.RefuseMerge, c.Protocol.PushPullInterval = &gateway{Transport: c.Transport}, true, 0
	}
	for leaves, want := range map[bool]int64{false: 1, true: 0} {
		inWorld(t, 2, edit, func(w *world) {
			time.Sleep(10 * time.Second)
			m, sender := w.members[1], w.net.Listen()
			defer sender.Close()
			var dials atomic.Int64
			m.SetFaults(live.Faults{CutStreams: func(netip.AddrPort) bool {
				dials.Add(1)
				return false
			}})
			alive := wire.Alive{Incarnation: 1, Node: []byte("other"), Addr: sender.Addr(), Vsn: wire.SerfVersions.Bytes()}
			for range 20 {
				require.NoError(w, sender.WritePacket(alive.Append(nil), m.Addr()))
			}
			time.Sleep(10 * time.Millisecond)
			if leaves {
				require.NoError(w, m.Leave(w.Context()))
			}
			time.Sleep(5 * time.Second)
			assert.Equal(w, want, dials.Load(), "leaves: %v", leaves)
		})
	}
}

// packetsOf is how many datagrams a made-up member has got.
func packetsOf(a *asker) int {
	a.mu.Lock()
	defer a.mu.Unlock()
	return a.packets
}

func TestAttackAPingInAMembersNameIsAnsweredToThatMemberAlone(t *testing.T) {
	inWorld(t, 1, func(c *live.Config) { c.Protocol.ProtocolPeriod = time.Hour }, func(w *world) {
		m := w.members[0]
		listed, stranger, third := w.asker("listed", wire.Options{}), w.asker("stranger", wire.Options{}), w.asker("third", wire.Options{})
		defer listed.end()
		defer stranger.end()
		defer third.end()
		listed.joins()
		time.Sleep(10 * time.Second)
		// answers sends pings, and returns how many datagrams the three get, and how many bytes the member sends.
		answers := func(pings int, name string, source netip.AddrPort) ([]int, uint64) {
			before, bytes := []int{packetsOf(listed), packetsOf(stranger), packetsOf(third)}, m.Traffic().BytesOut
			for range pings {
				stranger.send(m, (&wire.Ping{SeqNo: 7, Node: []byte("m0"), Source: source, SourceNode: []byte(name)}).Append(nil))
			}
			time.Sleep(10 * time.Millisecond)
			got := []int{packetsOf(listed) - before[0], packetsOf(stranger) - before[1], packetsOf(third) - before[2]}
			return got, m.Traffic().BytesOut - bytes
		}
		bare := uint64(len((&wire.Ack{SeqNo: 7}).Append(nil)))
		for name, source := range map[string]netip.AddrPort{"listed": third.host.Addr(), "nobody": listed.host.Addr(), "m0": m.Addr()} {
			got, bytes := answers(1, name, source)
			assert.Equal(w, []int{0, 1, 0}, got, "%s at %v", name, source)
			assert.Equal(w, bare, bytes, "%s at %v", name, source)
		}
		got, full := answers(1, "listed", listed.host.Addr())
		assert.Equal(w, []int{1, 0, 0}, got)
		assert.Greater(w, full, bare, "it has the coordinate")

		time.Sleep(2 * time.Second)
		got, bytes := answers(200, "listed", listed.host.Addr())
		assert.Equal(w, []int{200, 0, 0}, got)
		assert.Equal(w, 32*full+168*bare, bytes)
	})
}

// The verifying ping has room for only a part of these names, by which its receiver wouldn't know the sender.
func TestLongNamesAreVerifiedBehindAGatewayThatPassesNothingBack(t *testing.T) {
	behindNAT(t, 2, false, func(c *live.Config) {
		c.Name += "-with-a-name-that-is-longer-than-its-tags"
		c.Tags["role"] = "database"
		c.Protocol.StreamFallback = false
	}, func(w *world) {
		time.Sleep(time.Minute)
		for _, m := range w.members {
			assert.Equal(w, 2, m.GroupSize(), m.Name())
		}
	})
}
