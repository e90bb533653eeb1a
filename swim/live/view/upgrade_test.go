package view

import (
	"context"
	"crypto/tls"
	"encoding/json"
	"fmt"
	"io"
	"net"
	"net/netip"
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/raft"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/swim/live"
)

// oldLayer is the layer of release 0.5.0, which neither sends nor checks greetings.
type oldLayer struct{ *layer }

func (l oldLayer) Accept() (net.Conn, error) {
	conn, err := l.layer.Accept()
	if err != nil {
		return nil, err
	}
	return conn.(*screened).Conn, nil
}

func (l oldLayer) Dial(name raft.ServerAddress, _ time.Duration) (net.Conn, error) {
	p, _ := l.member.Lookup(string(name))
	conn, err := l.Transport.Dial(l.closed, p.Addr)
	if err != nil {
		return nil, err
	}
	conn = l.track(conn)
	if _, err := conn.Write([]byte{'R'}); err != nil || l.tls == nil {
		return conn, err
	}
	its := l.tls.Clone()
	its.ServerName = string(name)
	return tls.Client(conn, its), nil
}

// bareServer runs Raft on a member, with a log in memory.
type bareServer struct {
	*raft.Raft
	member *live.Member
	log    *log
}

var threeServers = []string{"server-0", "server-1", "server-2"}

func startLayer(t *testing.T, network *live.Network, name string, secure *tls.Config) *layer {
	closed, end := context.WithCancel(context.Background())
	transport := &shared{Transport: network.Listen(), tls: secure, streams: make(chan net.Conn), closed: closed}
	cfg := live.LAN(name)
	cfg.Transport, cfg.Label = transport, "blue"
	m, err := live.Start(cfg)
	require.NoError(t, err)
	t.Cleanup(func() { end(); require.NoError(t, m.Shutdown()) })
	return &layer{transport, m, end, cfg.Label}
}

func startBare(t *testing.T, l *layer, isOld bool) bareServer {
	var streams raft.StreamLayer = l
	if isOld {
		streams = oldLayer{l}
	}
	transport := raft.NewNetworkTransport(streams, 3, 10*time.Second, io.Discard)
	c, store := raft.DefaultConfig(), raft.NewInmemStore()
	c.LocalID, c.LogOutput = raft.ServerID(l.member.Name()), io.Discard
	s := bareServer{member: l.member, log: &log{changed: make(chan struct{})}}
	var err error
	s.Raft, err = raft.NewRaft(c, s.log, store, store, raft.NewInmemSnapshotStore(), transport)
	require.NoError(t, err)
	t.Cleanup(func() { l.close(); require.NoError(t, s.Shutdown().Error()) })
	var all raft.Configuration
	for _, name := range threeServers {
		all.Servers = append(all.Servers, raft.Server{ID: raft.ServerID(name), Address: raft.ServerAddress(name)})
	}
	require.NoError(t, s.BootstrapCluster(all).Error())
	return s
}

func TestAClusterOfBothReleasesWorksWhicheverLeads(t *testing.T) {
	secure := certificate(t)
	secure.ClientAuth, secure.ClientCAs = tls.RequireAndVerifyClientCert, secure.RootCAs
	for old, secure := range map[int]*tls.Config{1: nil, 2: secure} {
		synctest.Test(t, func(t *testing.T) {
			network := &live.Network{Latency: func(_, _ netip.AddrPort) time.Duration { return time.Millisecond }}
			var servers []bareServer
			for i, name := range threeServers {
				servers = append(servers, startBare(t, startLayer(t, network, name, secure), i < old))
				_, err := servers[i].member.Join(t.Context(), servers[0].member.Addr().String())
				require.NoError(t, err)
			}
			for i, leader := range servers {
				makeLeader(t, servers, i)
				before, _ := leader.log.get()
				entry, err := json.Marshal(change{To: before.Version, Write: []Member{{Name: fmt.Sprint(i)}}})
				require.NoError(t, err)
				require.NoError(t, leader.Apply(entry, time.Second).Error())
				time.Sleep(time.Second)
				for _, s := range servers {
					v, _ := s.log.get()
					require.Len(t, v.Members, i+1, "%d old servers: %s follows %s", old, s.member.Name(), leader.member.Name())
				}
			}
		})
	}
}

func makeLeader(t *testing.T, servers []bareServer, i int) {
	name := threeServers[i]
	for tries := 0; servers[i].State() != raft.Leader; tries++ {
		require.Less(t, tries, 60, "%s doesn't become the leader", name)
		for _, s := range servers {
			if s.State() == raft.Leader {
				_ = s.LeadershipTransferToServer(raft.ServerID(name), raft.ServerAddress(name)).Error() // or the next try does
			}
		}
		time.Sleep(time.Second)
	}
}

// countedDials counts the connections that are opened.
type countedDials struct {
	live.Transport
	to    netip.AddrPort // where they all go
	count int
}

func (c *countedDials) Dial(ctx context.Context, _ netip.AddrPort) (net.Conn, error) {
	c.count++
	return c.Transport.Dial(ctx, c.to)
}

func TestADialThatReachesTheWrongServerFailsWithoutAnotherTry(t *testing.T) {
	for isOld, want := range map[bool]string{false: "no answer to the greeting", true: `"server-1" answered instead`} {
		synctest.Test(t, func(t *testing.T) {
			network := &live.Network{}
			wrong := startBare(t, startLayer(t, network, "server-1", nil), isOld)
			own := startLayer(t, network, "server-0", nil)
			dials := &countedDials{Transport: own.Transport, to: wrong.member.Addr()}
			l := &layer{&shared{Transport: dials, closed: own.closed}, own.member, own.close, own.label}
			_, err := l.Dial("server-0", time.Second)
			require.ErrorContains(t, err, want)
			require.Equal(t, 1, dials.count)
		})
	}
}
