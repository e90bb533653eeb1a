package live

import (
	"context"
	"fmt"
	"net"
	"net/netip"
	"time"

	"github.com/swimlab/swimlab/swim"
	"github.com/swimlab/swimlab/swim/live/guard"
	"github.com/swimlab/swimlab/swim/live/serf"
	"github.com/swimlab/swimlab/swim/live/wire"
)

// Ask asks all members, or some, a question. Their acks and answers come over the channel,
// each once and this member's own among them; it is closed when the question's time is
// over, ctx is done, or the member is shut down. There is room in it for all of them.
//
// Members hear of the question by gossip, and no push/pull repairs a lost datagram. Ask returns an error, and sends
// nothing, if gossip is too far behind to spread the question in time, or too many handlers are running ([Config].Queries).
func (m *Member) Ask(ctx context.Context, q serf.Question) (<-chan serf.Answer, error) {
	if err := q.Validate(); err != nil {
		return nil, err
	}
	if m.serf == nil {
		return nil, fmt.Errorf("live: %s: the %v family doesn't support queries; use the serf or consul family", m.cfg.Name, m.cfg.Family)
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.isEnd {
		return nil, net.ErrClosed
	}
	now := m.now()
	answers, err := m.serf.Ask(ctx, q, now)
	m.settle(now)
	return answers, err
}

// UserEvent sends an event to all members, as "serf event" does; each gets it once, this one too ([UserMessage]).
// Push/pulls repair what gossip loses of the last 512. With coalesce, Serf's agents may deliver only the last of
// several events of one name. Name and payload must fit a datagram. A visitor's event goes out by gossip alone.
//
// UserEvent returns an error, and sends nothing, if gossip is too far behind, as after a burst of 512 events. Try again later.
func (m *Member) UserEvent(name string, payload []byte, coalesce bool) error {
	if m.serf == nil {
		return fmt.Errorf("live: %s: the %v family has no user events; use Broadcast instead", m.cfg.Name, m.cfg.Family)
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	now := m.now()
	defer m.settle(now)
	return m.serf.UserEvent(name, payload, coalesce, m.queueEvent)
}

// RetransmitTime is how long this member goes on repeating an update in a group as large as now:
// after that long nearly all have heard of a member that has just joined.
func (m *Member) RetransmitTime() time.Duration {
	m.mu.Lock()
	defer m.mu.Unlock()
	return time.Duration(m.cfg.Protocol.RetransmitLimit(m.node.GroupSize())) * m.cfg.Protocol.GossipInterval
}

// userMessage takes in a message of the application's, which is Serf's where there is Serf.
func (m *Member) userMessage(data []byte, now time.Duration) {
	switch {
	case m.serf != nil:
		m.serf.Message(data, now)
	case m.cfg.Application != nil:
		m.receiveLater(data)
	default:
		m.publish(Event{Kind: UserMessage, Payload: data}, now)
	}
}

func newSerf(m *Member) *serf.Node {
	c := &m.cfg
	return serf.NewNode(serf.Config{
		Name: c.Name, Addr: m.advertise, PacketBytes: c.PacketBytes,
		ProtocolPeriod: c.Protocol.ProtocolPeriod, GossipInterval: c.Protocol.GossipInterval,
		Answer: c.Queries, Keys: c.Keys, KeyringFile: c.KeyringFile, Plain: c.AcceptPlain || c.SendPlain,
		QueueQuery: m.queueQuery, Queries: c.Limits.Queries, Events: c.Limits.Events, Relays: c.Limits.Relays, Rand: m.rng, Log: m.log,
		EventBytes: c.Limits.StreamBytes / 4, WithholdEvents: c.Visitor && !c.VisitorPassesEvents,
		ForcedOut: m.forcedOut, IntentChanged: m.changed,
	}, serfHost{m})
}

func (m *Member) forcedOut(id swim.ID) {
	p := m.dir.at(id)
	p.failed = false
	m.stats.left++
	m.changed(id)
	m.publish(Event{Kind: Left, Member: string(p.name()), Incarnation: m.node.Lookup(id).Incarnation, Addr: p.addr()}, m.now())
}

// serfHost is the member as Serf's protocol sees it, [serf.Host].
type serfHost struct{ m *Member }

func (h serfHost) Find(name string) (swim.ID, bool)      { return h.m.dir.find([]byte(name)) }
func (h serfHost) At(a netip.AddrPort) (swim.ID, bool)   { return h.m.dir.byAddr(a) }
func (h serfHost) Known() int                            { return len(h.m.dir.byName) }
func (h serfHost) GroupSize() int                        { return h.m.node.GroupSize() }
func (h serfHost) Some(k int) []swim.ID                  { return h.m.some(k) }
func (h serfHost) Ended() bool                           { return h.m.hasEnded() }
func (h serfHost) Spread(message []byte) <-chan struct{} { return h.m.broadcast(message, h.m.now()) }
func (h serfHost) Refuse(r guard.Refusal)                { h.m.refuse(r) }
func (h serfHost) Unread(err error)                      { h.m.unread(err) }

func (h serfHost) HasRoom(message []byte) bool {
	hasRoom := h.m.canPassOn(message)
	if !hasRoom {
		h.m.refuse(guard.TooMany)
	}
	return hasRoom
}

func (h serfHost) Peer(id swim.ID) serf.Peer {
	p := h.m.dir.at(id)
	if p == nil {
		return serf.Peer{}
	}
	return serf.Peer{Name: string(p.name()), Addr: p.addr(), Meta: p.meta(), Versions: p.vsn, State: h.m.node.Lookup(id).State}
}

func (h serfHost) Send(to netip.AddrPort, message []byte) {
	h.m.sendReply(to, wire.AppendUser(nil, message), h.m.now())
}

func (h serfHost) UserEvent(name string, payload []byte) {
	h.m.publish(Event{Kind: UserMessage, Member: name, Payload: payload}, h.m.now())
}

func (h serfHost) Queried(name, by string, payload []byte) {
	h.m.publish(Event{Kind: Queried, Member: name, By: by, Payload: payload}, h.m.now())
}

func (h serfHost) Go(timeout time.Duration, work func(context.Context), done func(time.Duration)) {
	m := h.m
	m.work.Go(func() {
		ctx, cancel := context.WithTimeout(m.closed, timeout)
		defer cancel()
		work(ctx)
		m.mu.Lock()
		defer m.mu.Unlock()
		done(m.now())
	})
}
