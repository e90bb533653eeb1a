package view

import (
	"context"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"fmt"
	"maps"
	"math/big"
	"net"
	"net/http/httptest"
	"net/netip"
	"path/filepath"
	"slices"
	"strconv"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/raft"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"go.etcd.io/bbolt"

	"github.com/swimlab/swimlab/swim"
	"github.com/swimlab/swimlab/swim/live"
	"github.com/swimlab/swimlab/swim/live/wire"
)

// group is one in memory and in virtual time, some of whose members are servers.
type group struct {
	*testing.T
	dir     string
	net     live.Network
	names   []string // of the servers
	servers []*Server
	cables  []*cable       // of the servers
	members []*live.Member // the others
	edit    func(*Config)  // of the servers
}

// inGroup runs a test of servers and as many other members as join one after the other.
func inGroup(t *testing.T, servers, others int, test func(*group)) {
	t.Helper()
	inEditedGroup(t, servers, others, func(*Config) {}, test)
}

func inEditedGroup(t *testing.T, servers, others int, edit func(*Config), test func(*group)) {
	t.Helper()
	dir := t.TempDir()
	synctest.Test(t, func(t *testing.T) {
		g := &group{T: t, dir: dir, servers: make([]*Server, servers), cables: make([]*cable, servers), edit: edit}
		g.net.Latency = func(_, _ netip.AddrPort) time.Duration { return time.Millisecond }
		for i := range servers {
			g.names = append(g.names, fmt.Sprintf("server-%d", i))
		}
		defer func() {
			for i := range g.servers {
				g.kill(i)
			}
			for _, m := range g.members {
				require.NoError(t, m.Shutdown())
			}
		}()
		for i := range servers {
			g.start(i)
		}
		for i := range others {
			g.add(i)
		}
		test(g)
	})
}

// add starts one more member that is no server.
func (g *group) add(i int) {
	g.Helper()
	cfg := live.LAN(fmt.Sprintf("member-%02d", i))
	cfg.Transport = g.net.Listen()
	m, err := live.Start(cfg)
	require.NoError(g, err)
	g.members = append(g.members, m)
	g.join(m)
}

// start starts a server, from its disk if it has run before.
func (g *group) start(i int) {
	g.Helper()
	if old := g.cables[i]; old == nil {
		g.startOn(i, g.net.Listen())
	} else {
		g.startOn(i, g.net.ListenAt(old.Addr()))
	}
	g.join(g.servers[i].Member)
}

// startOn starts a server that has yet to join.
func (g *group) startOn(i int, transport live.Transport) {
	g.Helper()
	g.cables[i] = &cable{Transport: transport}
	cfg := Config{Member: live.LAN(g.names[i]), Servers: g.names, Dir: filepath.Join(g.dir, g.names[i])}
	cfg.Member.Transport = g.cables[i]
	g.edit(&cfg)
	s, err := Start(cfg)
	require.NoError(g, err)
	g.servers[i] = s
}

func (g *group) kill(i int) {
	if s := g.servers[i]; s != nil {
		g.servers[i] = nil
		require.NoError(g, s.Shutdown())
	}
}

// join has a member join by way of a server.
func (g *group) join(m *live.Member) {
	g.Helper()
	for _, s := range g.servers {
		if s != nil && s.Member != m {
			_, err := m.Join(context.Background(), s.Addr().String())
			require.NoError(g, err)
			return
		}
	}
}

// leader waits until there is one.
func (g *group) leader() int {
	g.Helper()
	for range 6000 {
		for i, s := range g.servers {
			if s != nil && !g.cables[i].cut.Load() && s.raft.State() == raft.Leader {
				return i
			}
		}
		time.Sleep(10 * time.Millisecond)
	}
	g.Fatal("no leader within a minute")
	return 0
}

// cable is a server's way to the others, which can be cut.
type cable struct {
	live.Transport
	cut   atomic.Bool
	conns sync.Map
}

func (c *cable) pull() {
	c.cut.Store(true)
	c.conns.Range(func(conn, _ any) bool { _ = conn.(net.Conn).Close(); return true })
}

func (c *cable) WritePacket(p []byte, to netip.AddrPort) error {
	if c.cut.Load() {
		return nil
	}
	return c.Transport.WritePacket(p, to)
}

func (c *cable) ReadPacket(p []byte) (int, netip.AddrPort, error) {
	for {
		if n, from, err := c.Transport.ReadPacket(p); err != nil || !c.cut.Load() {
			return n, from, err
		}
	}
}

func (c *cable) Dial(ctx context.Context, to netip.AddrPort) (net.Conn, error) {
	return c.carry(c.Transport.Dial(ctx, to))
}

func (c *cable) Accept() (net.Conn, error) { return c.carry(c.Transport.Accept()) }

func (c *cable) carry(conn net.Conn, err error) (net.Conn, error) {
	if err == nil {
		c.conns.Store(conn, nil)
		if c.cut.Load() {
			_ = conn.Close()
		}
	}
	return conn, err
}

// read returns a server's view at a version or later.
func (g *group) read(s *Server, version uint64) View {
	g.Helper()
	ctx, cancel := context.WithTimeout(context.Background(), time.Minute)
	defer cancel()
	v, err := s.View(ctx, version)
	require.NoError(g, err)
	return v
}

func TestAChangeAppliesToItsVersionAlone(t *testing.T) {
	l := &log{changed: make(chan struct{})}
	apply := func(index uint64, c change) {
		entry, err := json.Marshal(c)
		require.NoError(t, err)
		assert.Nil(t, l.Apply(&raft.Log{Index: index, Data: entry}))
	}
	apply(3, change{To: 0, Write: []Member{{Name: "b"}, {Name: "a"}}})
	apply(4, change{To: 0, Write: []Member{{Name: "c"}}}) // made before its leader knew of version 3
	want := View{3, []Member{{Name: "a"}, {Name: "b"}}}
	got, changed := l.get()
	assert.Equal(t, want, got)
	apply(7, change{To: 3, Write: []Member{{Name: "b", Status: "failed"}}, Remove: []string{"a"}})
	<-changed
	assert.Equal(t, want, got, "what a reader has stays as it is")
	got, _ = l.get()
	assert.Equal(t, View{7, []Member{{Name: "b", Status: "failed"}}}, got)
}

func TestANewLeaderWritesOnlyWhatIsNewer(t *testing.T) {
	v := View{9, []Member{{Name: "m", Status: "alive", Incarnation: 5, Tags: map[string]string{"n": "5"}}, {Name: "unheard", Status: "alive"}}}
	for _, test := range []struct {
		state           swim.State
		incarnation     uint32
		asNew, asBefore bool // is it written?
	}{
		{swim.Alive, 4, false, true},
		{swim.Alive, 6, true, true},
		{swim.Suspect, 6, true, true},
		{swim.Faulty, 4, false, true},
		{swim.Faulty, 5, true, true},
		{swim.Left, 5, true, true},
	} {
		peers := []live.Peer{{Name: "m", State: test.state, Incarnation: test.incarnation}}
		asNew, asBefore := v.since(peers, true), v.since(peers, false)
		assert.Equal(t, test.asNew, len(asNew.Write) == 1, "%+v", test)
		assert.Equal(t, test.asBefore, len(asBefore.Write) == 1, "%+v", test)
		assert.Empty(t, asNew.Remove)
		assert.Equal(t, []string{"unheard"}, asBefore.Remove)
	}
}

func TestEveryServerHasTheSameList(t *testing.T) {
	inGroup(t, 3, 5, func(g *group) {
		time.Sleep(repaired)
		v := g.read(g.servers[0], 1)
		require.Len(g, v.Members, 8)
		for _, m := range v.Members {
			assert.Equal(g, "alive", m.Status)
		}
		for _, s := range g.servers[1:] {
			assert.Equal(g, v, g.read(s, v.Version))
		}
		time.Sleep(10 * time.Minute)
		assert.Equal(g, v, g.read(g.servers[0], 0), "a quiet group has no new versions")

		w := httptest.NewRecorder()
		g.servers[1].ServeHTTP(w, httptest.NewRequest("GET", "/?version="+strconv.FormatUint(v.Version, 10), nil))
		var got View
		require.NoError(g, json.Unmarshal(w.Body.Bytes(), &got))
		assert.Equal(g, v, got)
		w = httptest.NewRecorder()
		g.servers[1].ServeHTTP(w, httptest.NewRequest("GET", "/?version=last", nil))
		assert.Equal(g, "version \"last\" is not valid; expected a number, such as 17\n", w.Body.String())
	})
}

func TestTheViewSurvivesARestartOfAllServers(t *testing.T) {
	inGroup(t, 3, 5, func(g *group) {
		time.Sleep(repaired)
		v := g.read(g.servers[0], 1)
		require.Len(g, v.Members, 8)
		for i := range g.servers {
			g.kill(i)
		}
		time.Sleep(time.Second)
		g.start(0)
		_, err := g.members[0].Join(context.Background(), g.servers[0].Addr().String())
		require.NoError(g, err)
		time.Sleep(time.Minute)
		assert.Equal(g, v, g.read(g.servers[0], 0), "one of three has no majority, and still has its view")
		g.start(1)
		assert.Len(g, g.read(g.servers[1], v.Version).Members, 8)
	})
}

// Earlier releases stored Raft's log alone.
func TestAServerWithoutAStoredViewWaitsForOne(t *testing.T) {
	inGroup(t, 3, 1, func(g *group) {
		time.Sleep(repaired)
		for i := range g.servers {
			g.kill(i)
		}
		db, err := bbolt.Open(filepath.Join(g.dir, g.names[0], "raft.db"), 0o600, nil)
		require.NoError(g, err)
		require.NoError(g, db.Update(func(tx *bbolt.Tx) error { return tx.Bucket([]byte("conf")).Delete(lastViewKey) }))
		require.NoError(g, db.Close())
		g.start(0)
		ctx, cancel := context.WithTimeout(context.Background(), time.Second)
		defer cancel()
		_, err = g.servers[0].View(ctx, 0)
		assert.ErrorIs(g, err, context.DeadlineExceeded)
		g.start(1)
		assert.NotEmpty(g, g.read(g.servers[0], 0).Members)
	})
}

func TestTagsThatAreNotUTF8MakeNoNewVersions(t *testing.T) {
	inGroup(t, 1, 1, func(g *group) {
		require.NoError(g, g.members[0].SetTags(map[string]string{"city": "Orl\xe9ans", "town": "Sète"}))
		time.Sleep(2 * time.Minute)
		v := g.read(g.servers[0], 1)
		assert.Equal(g, map[string]string{"city": `Orl\xe9ans`, "town": "Sète"}, v.Members[0].Tags)
		time.Sleep(time.Minute)
		assert.Equal(g, v.Version, g.read(g.servers[0], 0).Version)
	})
}

// certificate is for all servers of a group, and its own authority.
func certificate(t *testing.T) *tls.Config {
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	require.NoError(t, err)
	template := &x509.Certificate{
		SerialNumber: big.NewInt(1), NotAfter: time.Now().AddDate(1, 0, 0), DNSNames: []string{"server-0", "server-1", "server-2"},
		IsCA: true, BasicConstraintsValid: true,
	}
	der, err := x509.CreateCertificate(rand.Reader, template, template, key.Public(), key)
	require.NoError(t, err)
	parsed, err := x509.ParseCertificate(der)
	require.NoError(t, err)
	roots := x509.NewCertPool()
	roots.AddCert(parsed)
	return &tls.Config{Certificates: []tls.Certificate{{Certificate: [][]byte{der}, PrivateKey: key}}, RootCAs: roots}
}

func TestAnEncryptedGroupHasAView(t *testing.T) {
	ours, another := certificate(t), certificate(t)
	inEditedGroup(t, 3, 0, func(c *Config) {
		c.Member.Keys, _ = wire.NewKeyring(make([]byte, 16))
		if c.TLS = ours; c.Member.Name == "server-2" {
			c.TLS = another
		}
	}, func(g *group) {
		time.Sleep(repaired)
		assert.Len(g, g.read(g.servers[0], 1).Members, 3)
		assert.Len(g, g.read(g.servers[1], 1).Members, 3)
		assert.Zero(g, g.read(g.servers[2], 0).Version, "a certificate of another authority")
	})
}

func TestConfigIsChecked(t *testing.T) {
	ring, err := wire.NewKeyring(make([]byte, 16))
	require.NoError(t, err)
	encrypted := live.LAN("ada")
	encrypted.Keys = ring
	for want, cfg := range map[string]Config{
		`view: ada is not among the servers ["bob"]; list all servers in Servers, including this one`:                                   {Member: live.LAN("ada"), Servers: []string{"bob"}},
		`view: ada: no directory for Raft's log; set Dir`:                                                                               {Member: live.LAN("ada"), Servers: []string{"ada"}},
		`view: ada: gossip is encrypted, but Raft's connections are not; set TLS`:                                                       {Member: encrypted, Servers: []string{"ada"}, Dir: "x"},
		`view: ada: TLS has no RootCAs, so unrelated certificates would be accepted; set RootCAs to the servers' certificate authority`: {Member: encrypted, Servers: []string{"ada"}, Dir: "x", TLS: &tls.Config{}},
	} {
		_, err := Start(cfg)
		assert.EqualError(t, err, want)
	}
}

// repaired is for how long a list may lack members of whom gossip has not told: until the next push/pull.
const repaired = time.Minute

// readers read every server's view as often as it changes, and hold what they read against one another.
type readers struct {
	*testing.T
	mu    sync.Mutex
	views map[uint64]View
	last  uint64 // the latest version that anybody has read
	work  sync.WaitGroup
}

func (r *readers) follow(s *Server) {
	r.work.Go(func() {
		var before View
		for {
			v, err := s.View(context.Background(), before.Version+1)
			if err != nil {
				return // the server has ended
			}
			r.mu.Lock()
			if same, known := r.views[v.Version]; known {
				assert.Equal(r, same, v, "two lists of one version")
			}
			r.views[v.Version] = v
			r.last = max(r.last, v.Version)
			r.mu.Unlock()
			before = v
		}
	})
}

// counts are what the members were told to say of themselves, by name.
func counts(v View) map[string]int {
	c := map[string]int{}
	for _, m := range v.Members {
		c[m.Name], _ = strconv.Atoi(m.Tags["count"])
	}
	return c
}

// Every member changes its tags all the time, and the leader dies, or is cut off, again and again. What anybody
// has read stays, in one order in which nobody's count goes back.
func TestNoViewIsLostWhenLeadersDie(t *testing.T) {
	deaths := 50
	if testing.Short() {
		deaths = 10
	}
	inGroup(t, 3, 8, func(g *group) {
		r := &readers{T: g.T, views: map[uint64]View{}}
		for _, s := range g.servers {
			r.follow(s)
		}
		ctx, stop := context.WithCancel(context.Background())
		for i, m := range g.members {
			r.work.Go(func() {
				for n := 1; ctx.Err() == nil; n++ {
					require.NoError(g, m.SetTags(map[string]string{"count": strconv.Itoa(n)}))
					time.Sleep(time.Duration(700+100*i) * time.Millisecond)
				}
			})
		}
		var still, longest time.Duration // without a new version
		for death := range deaths {
			time.Sleep(time.Duration(death%7) * time.Second)
			old := g.leader()
			r.mu.Lock()
			seen := r.last
			r.mu.Unlock()
			if death%3 == 0 {
				g.cables[old].pull()
			} else {
				g.kill(old)
			}
			died := time.Now()
			next := g.leader()
			require.NotEqual(g, old, next)
			g.read(g.servers[next], seen+1) // it goes on from what was read
			still += time.Since(died)
			longest = max(longest, time.Since(died))
			if death%3 == 0 {
				g.kill(old)
			}
			g.start(old)
			r.follow(g.servers[old])
		}
		stop()
		for i := range g.servers {
			g.kill(i)
		}
		r.work.Wait()

		high := map[string]int{}
		versions := slices.Sorted(maps.Keys(r.views))
		for _, version := range versions {
			for name, n := range counts(r.views[version]) {
				assert.GreaterOrEqual(g, n, high[name], "version %d: %s", version, name)
				high[name] = n
			}
			for name := range high {
				_, is := r.views[version].find(name)
				assert.True(g, is, "version %d has lost %s", version, name)
			}
		}
		g.Logf("%d deaths, %d versions; after a death the next one comes within %v, at most %v", deaths, len(versions), still/time.Duration(deaths), longest)
	})
}
