package view

import (
	"cmp"
	"context"
	"crypto/tls"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"sync"
	"time"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"
	raftboltdb "github.com/hashicorp/raft-boltdb/v2"
	"go.etcd.io/bbolt"

	"github.com/swimlab/swimlab/swim/live"
)

// Config is that of a server.
type Config struct {
	// Member is the member that the server is in the group.
	Member live.Config
	// Servers are the names of all servers, the same at each of them, and fixed from the first start. Three
	// go on without one of them, five without two.
	Servers []string
	// Dir is the directory in which the server keeps Raft's log. A server must not come back without it.
	Dir string
	// TLS encrypts Raft's streams; an encrypted group must have it. Each server needs a certificate for its
	// name, by an authority in RootCAs. Whoever else has one of theirs can change the view.
	TLS *tls.Config
}

func (c *Config) validate() error {
	name := c.Member.Name
	switch {
	case !slices.Contains(c.Servers, name):
		return fmt.Errorf("view: %s is not among the servers %q; list all servers in Servers, including this one", name, c.Servers)
	case c.Dir == "":
		return fmt.Errorf("view: %s: no directory for Raft's log; set Dir", name)
	case c.Member.Keys != nil && c.TLS == nil:
		return fmt.Errorf("view: %s: gossip is encrypted, but Raft's connections are not; set TLS", name)
	case c.TLS != nil && c.TLS.RootCAs == nil:
		return fmt.Errorf("view: %s: TLS has no RootCAs, so unrelated certificates would be accepted; set RootCAs to the servers' certificate authority", name)
	}
	return c.Member.Validate() // before Start takes the port
}

// Server is a member of the group that keeps the view with the other servers.
type Server struct {
	*live.Member
	told  *slog.Logger
	log   *log
	raft  *raft.Raft
	store *raftboltdb.BoltStore
	// first is the lowest version to answer with: 1 after a restart, when the empty list would be wrong.
	first uint64

	rafts  *raft.NetworkTransport
	closed context.Context
	close  context.CancelFunc
	work   sync.WaitGroup
}

// Start starts a member that is a server, from its log if there is one. There are views as soon as a majority
// of the servers have joined the group.
func Start(cfg Config) (_ *Server, err error) {
	if err := cfg.validate(); err != nil {
		return nil, err
	}
	transport := cfg.Member.Transport
	if transport == nil {
		if transport, err = live.Listen(cmp.Or(cfg.Member.Bind, fmt.Sprintf("0.0.0.0:%d", live.DefaultPort))); err != nil {
			return nil, err
		}
	}
	s := &Server{log: &log{view: View{Members: []Member{}}, changed: make(chan struct{})}, told: cmp.Or(cfg.Member.Log, slog.New(slog.DiscardHandler))}
	s.closed, s.close = context.WithCancel(context.Background())
	t := &shared{Transport: transport, streams: make(chan net.Conn), closed: s.closed}
	if cfg.TLS != nil {
		t.tls = cfg.TLS.Clone()
		t.tls.ClientAuth, t.tls.ClientCAs = tls.RequireAndVerifyClientCert, cfg.TLS.RootCAs
	}
	cfg.Member.Transport = t
	if s.Member, err = live.Start(cfg.Member); err != nil {
		return nil, err
	}
	if err := s.start(&cfg, t); err != nil {
		return nil, errors.Join(fmt.Errorf("view: %s: %w", cfg.Member.Name, err), s.Shutdown())
	}
	s.work.Go(func() { s.write(cfg.Member.Protocol.ProtocolPeriod) })
	return s, nil
}

// start starts Raft.
func (s *Server) start(cfg *Config, t *shared) (err error) {
	if err := os.MkdirAll(cfg.Dir, 0o700); err != nil {
		return err
	}
	file := filepath.Join(cfg.Dir, "raft.db")
	if s.store, err = raftboltdb.New(raftboltdb.Options{Path: file, BoltOptions: &bbolt.Options{Timeout: time.Second}}); err != nil {
		return fmt.Errorf("can't open %s (another process may be using it): %w", file, err)
	}
	// Raft complains several times a second while a server is away.
	logger := hclog.New(&hclog.LoggerOptions{
		Name: "raft", Level: hclog.Warn, DisableTime: true, Output: slog.NewLogLogger(s.told.Handler(), slog.LevelDebug).Writer(),
	})
	snapshots, err := raft.NewFileSnapshotStoreWithLogger(cfg.Dir, 2, logger)
	if err != nil {
		return err
	}
	s.rafts = raft.NewNetworkTransportWithConfig(&raft.NetworkTransportConfig{
		Stream: &layer{t, s.Member, s.close, cfg.Member.Label}, MaxPool: 3, Timeout: 10 * time.Second, Logger: logger,
	})
	c := raft.DefaultConfig()
	c.LocalID, c.Logger = raft.ServerID(cfg.Member.Name), logger
	var all raft.Configuration
	for _, name := range cfg.Servers {
		all.Servers = append(all.Servers, raft.Server{ID: raft.ServerID(name), Address: raft.ServerAddress(name)})
	}
	if err := raft.BootstrapCluster(c, s.store, s.store, snapshots, s.rafts, all); errors.Is(err, raft.ErrCantBootstrap) {
		s.first = 1 // it has a log
	} else if err != nil {
		return err
	}
	if err := s.restoreLastView(); err != nil {
		return fmt.Errorf("%s: %w", file, err)
	}
	s.raft, err = raft.NewRaft(c, s.log, s.store, s.store, snapshots, s.rafts)
	return err
}

// lastViewKey is where the store keeps the last view that the server has applied.
var lastViewKey = []byte("swimlab.view")

// restoreLastView reads that view, if the store has one, and has each later one stored before a reader sees it.
func (s *Server) restoreLastView() error {
	s.log.keep = func(v View) {
		b, err := json.Marshal(v)
		if err == nil {
			err = s.store.Set(lastViewKey, b)
		}
		if err != nil {
			s.told.Warn("view not stored", "version", v.Version, "error", err)
		}
	}
	b, err := s.store.Get(lastViewKey)
	if errors.Is(err, raftboltdb.ErrKeyNotFound) {
		return nil
	} else if err != nil {
		return err
	}
	return json.Unmarshal(b, &s.log.last)
}

// newLeader is for how long a leader may know less than the one before it. Within a minute, push/pulls have repaired
// what gossip has missed.
const newLeader = time.Minute

// write has the view follow this member's list while it is the leader's.
func (s *Server) write(every time.Duration) {
	tick := time.NewTicker(every)
	defer tick.Stop()
	var term uint64
	var since time.Time
	for {
		select {
		case <-tick.C:
		case <-s.closed.Done():
			return
		}
		if s.raft.State() != raft.Leader {
			continue
		}
		if now := s.raft.CurrentTerm(); now != term {
			term, since = now, time.Now()
			s.told.Info("leads the view", "term", term)
		}
		v, _ := s.log.get()
		c := v.since(s.Members(), time.Since(since) < newLeader)
		if len(c.Write)+len(c.Remove) == 0 {
			continue
		}
		// What does not become part of the log is found again the next time.
		if entry, err := json.Marshal(c); err == nil {
			_ = s.raft.Apply(entry, every).Error()
		}
	}
}

// View returns the list of the group's members as soon as this server has the version or a later one.
// With 0 it returns at once; with the version that the reader has seen last, nothing goes back; with the one after
// that, it waits for a change. A restarted server that has no view on its disk waits for one.
func (s *Server) View(ctx context.Context, version uint64) (View, error) {
	version = max(version, s.first)
	for {
		v, changed := s.log.newest()
		if v.Version >= version {
			return v, nil
		}
		select {
		case <-changed:
		case <-ctx.Done():
			return View{}, fmt.Errorf("view: %s is at version %d and waited for %d: %w", s.Name(), v.Version, version, ctx.Err())
		case <-s.closed.Done():
			return View{}, net.ErrClosed
		}
	}
}

// ServeHTTP answers with the [View] in JSON, such as to "curl localhost:8080/?version=17". The version is that of
// [Server.View].
func (s *Server) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	version, err := strconv.ParseUint(cmp.Or(r.FormValue("version"), "0"), 10, 64)
	if err != nil {
		http.Error(w, fmt.Sprintf("version %q is not valid; expected a number, such as 17", r.FormValue("version")), http.StatusBadRequest)
		return
	}
	v, err := s.View(r.Context(), version)
	if err != nil {
		http.Error(w, err.Error(), http.StatusServiceUnavailable)
		return
	}
	w.Header().Set("Content-Type", "application/json")
	_ = json.NewEncoder(w).Encode(v)
}

// Shutdown ends the server and its member at once.
func (s *Server) Shutdown() error {
	s.close()
	s.work.Wait()
	var err error
	if s.raft != nil {
		err = s.raft.Shutdown().Error()
	}
	if s.rafts != nil {
		s.rafts.CloseStreams()
		err = errors.Join(err, s.rafts.Close())
	}
	if s.store != nil {
		err = errors.Join(err, s.store.Close())
	}
	return errors.Join(err, s.Member.Shutdown())
}
