package differential

import (
	"bytes"
	"context"
	"log"
	"net/netip"
	"time"

	"github.com/hashicorp/memberlist"
	"github.com/hashicorp/serf/serf"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/lifeguard/patience"
	"github.com/swimlab/swimlab/lifeguard/witness"
	"github.com/swimlab/swimlab/swim/live"
)

// member is one life of an agent or of the guest.
type member interface {
	join(to netip.AddrPort) error
	leave()
	stop()
	// view has the tag of each member that is listed as alive.
	view() map[string]string
}

// agent is a member of HashiCorp's.
type agent interface {
	member
	setTag(value string)
}

func (r *run) memberlistConfig(name string, s *sockets) *memberlist.Config {
	c := memberlist.DefaultLANConfig()
	if r.wan {
		c = memberlist.DefaultWANConfig()
	}
	c.Name, c.Transport, c.EnableCompression = name, s, r.compress
	c.Logger = log.New(agentLog{r, name, s}, "", 0)
	if r.keyed {
		c.SecretKey = groupKey
	}
	return c
}

var groupKey = []byte("sixteen byte key")

// agentLog counts the conflicts that an agent logs.
type agentLog struct {
	r    *run
	name string
	s    *sockets
}

func (l agentLog) Write(line []byte) (int, error) {
	if l.s.isClosed() { // timers outlive an agent
		return len(line), nil
	}
	if bytes.Contains(line, []byte("Conflicting address")) {
		l.r.count(l.name, conflicts, "logs %s", bytes.TrimSpace(line))
	} else if *seed > 0 && !bytes.HasPrefix(line, []byte("[DEBUG]")) {
		l.r.note("%s: %s", l.name, bytes.TrimSpace(line))
	}
	return len(line), nil
}

type serfAgent struct{ *serf.Serf }

func (r *run) startSerf(name string, s *sockets, tag string) serfAgent {
	events := make(chan serf.Event, 64)
	c := serf.DefaultConfig()
	c.NodeName, c.Tags, c.EventCh = name, map[string]string{"tag": tag}, events
	c.MemberlistConfig = r.memberlistConfig(name, s)
	c.Logger = c.MemberlistConfig.Logger
	go func() {
		for {
			select {
			case e := <-events:
				if !s.isClosed() {
					r.serfEvent(name, e)
				}
			case <-r.over:
				return
			}
		}
	}()
	a, err := serf.Create(c)
	require.NoError(r.t, err)
	return serfAgent{a}
}

func (r *run) serfEvent(at string, e serf.Event) {
	switch e := e.(type) {
	case serf.UserEvent:
		r.gotEvent(at, e.Name)
	case serf.MemberEvent:
		for _, m := range e.Members {
			if e.Type == serf.EventMemberFailed || e.Type == serf.EventMemberLeave {
				r.verdict(at, m.Name)
			}
			if e.Type == serf.EventMemberFailed && m.Name == guestName {
				r.change(func() { r.guestFailed = true })
			}
		}
	}
}

func (a serfAgent) join(to netip.AddrPort) error {
	_, err := a.Join([]string{to.String()}, true)
	return err
}

func (a serfAgent) leave()              { _ = a.Leave() }
func (a serfAgent) stop()               { _ = a.Shutdown() }
func (a serfAgent) setTag(value string) { _ = a.SetTags(map[string]string{"tag": value}) }

func (a serfAgent) view() map[string]string {
	if a.State() == serf.SerfShutdown { // it has lost a vote on its name
		return nil
	}
	view := map[string]string{}
	for _, m := range a.Members() {
		if m.Status == serf.StatusAlive {
			view[m.Name] = m.Tags["tag"]
		}
	}
	return view
}

// plainAgent is memberlist alone. Its tag is its metadata.
type plainAgent struct {
	*memberlist.Memberlist
	r    *run
	name string
	s    *sockets
	tag  string // the run's lock guards it
}

func (r *run) startPlain(name string, s *sockets, tag string) *plainAgent {
	a := &plainAgent{r: r, name: name, s: s, tag: tag}
	c := r.memberlistConfig(name, s)
	c.Delegate, c.Events = a, a
	var err error
	a.Memberlist, err = memberlist.Create(c)
	require.NoError(r.t, err)
	return a
}

func (a *plainAgent) NodeMeta(int) []byte {
	a.r.mu.Lock()
	defer a.r.mu.Unlock()
	return []byte(a.tag)
}

func (a *plainAgent) NotifyMsg([]byte)                {}
func (a *plainAgent) GetBroadcasts(_, _ int) [][]byte { return nil }
func (a *plainAgent) LocalState(bool) []byte          { return nil }
func (a *plainAgent) MergeRemoteState([]byte, bool)   {}
func (a *plainAgent) NotifyJoin(*memberlist.Node)     {}
func (a *plainAgent) NotifyUpdate(*memberlist.Node)   {}
func (a *plainAgent) leave()                          { _ = a.Leave(5 * time.Second) }
func (a *plainAgent) stop()                           { _ = a.Shutdown() }

func (a *plainAgent) NotifyLeave(n *memberlist.Node) {
	if !a.s.isClosed() {
		a.r.verdict(a.name, n.Name)
	}
}

func (a *plainAgent) join(to netip.AddrPort) error {
	_, err := a.Join([]string{to.String()})
	return err
}

func (a *plainAgent) setTag(value string) {
	a.r.mu.Lock()
	a.tag = value
	a.r.mu.Unlock()
	_ = a.UpdateNode(5 * time.Second)
}

func (a *plainAgent) view() map[string]string {
	view := map[string]string{}
	for _, n := range a.Members() {
		view[n.Name] = string(n.Meta)
	}
	return view
}

type ours struct{ *live.Member }

func (r *run) startOurs(name string, h host) ours {
	c := live.LAN(name)
	if r.wan && (r.guest != visitor || r.visitorKnowsProfile) {
		c = live.WAN(name)
	}
	c.Transport, c.Compress = h, r.compress
	c.Visitor, c.RefuseMerge = r.guest == visitor, r.guest == visitor // as repro join has them
	if r.guest == witnessing || r.guest == patient {
		c.Witnesses = witness.Recommended
	}
	if r.guest == patient {
		h.acceptedInPauses = true
		c.Transport = h
		c.Layers = []live.Layer{{Name: patience.Name, New: patience.Default().NewLayer}}
	}
	if r.plain {
		c.Family = live.Plain
	}
	if r.keyed {
		c.Keys = keyring(r.t)
	}
	m, err := live.Start(c)
	require.NoError(r.t, err)
	if r.guest == patient {
		go r.countMarks(m.Subscribe(1024))
	}
	return ours{m}
}

func (m ours) join(to netip.AddrPort) error {
	ctx, cancel := context.WithTimeout(context.Background(), 10*time.Second)
	defer cancel()
	_, err := m.Join(ctx, to.String())
	return err
}

func (m ours) leave() {
	ctx, cancel := context.WithTimeout(context.Background(), 5*time.Second)
	defer cancel()
	_ = m.Leave(ctx)
}

func (m ours) stop() { _ = m.Shutdown() }

func (m ours) view() map[string]string {
	view := map[string]string{}
	for _, p := range m.Members() {
		if p.State.InGroup() {
			view[p.Name] = p.Tags["tag"]
			if p.Tags == nil {
				view[p.Name] = string(p.Meta)
			}
		}
	}
	return view
}
