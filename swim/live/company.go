package live

import (
	"context"
	"net/netip"
	"slices"
	"time"

	"github.com/swimlab/swimlab/swim"
	"github.com/swimlab/swimlab/swim/live/wire"
)

// This file handles gaining the first peer and losing the last one. That covers the initial health score,
// the extra sync after a Join, and how an isolated visitor (Config.Visitor) finds its cluster again.

// company tracks the syncs that are due after joins, and whether the member has lost its peers.
type company struct {
	hasDoubted bool // FirstDoubt was applied, and the member has not been left alone since

	followUp time.Duration  // when to sync with contact and guests; 0 if no sync is scheduled
	contact  netip.AddrPort // the address that answered the latest Join; not valid once it was followed up
	// unlistedContact is the latest address that has answered a Join and that no member advertises, such as a service's.
	unlistedContact netip.AddrPort
	// seeds are the addresses that were passed to Join, the latest last. The caller chose them, so a dead member at one
	// of them is retried even if it never answered.
	seeds []netip.AddrPort

	// guests are the members that joined through this visitor since it last got an ack from a non-guest, so
	// they may not know the rest of the cluster. If only guests remain, the visitor is stranded, and lost
	// holds the dead members that it tries to reconnect to. No member is in both lists.
	stranded     bool
	lost, guests []swim.ID
}

// deadline returns when the extra push/pull that follows a join is due, or
// never if none is scheduled.
func (c *company) deadline() time.Duration {
	if c.followUp == 0 {
		return never
	}
	return c.followUp
}

// forget stops tracking a member as one to reconnect to (lost), or as one
// that joined through this observer (guests), for example before its ID is
// reused.
func (c *company) forget(id swim.ID) {
	isIt := func(other swim.ID) bool { return other == id }
	c.lost, c.guests = slices.DeleteFunc(c.lost, isIt), slices.DeleteFunc(c.guests, isIt)
}

// trackCompany is called when a peer joins, is declared dead, or leaves. It
// raises the local health score by Config.FirstDoubt when the first peer
// joins, and resets it when the last one leaves. For an observer, it also
// tracks whether contact with the cluster has been lost or regained.
func (m *Member) trackCompany(kind EventKind, id swim.ID, now time.Duration) {
	c := &m.company
	switch {
	case kind == Joined:
		if !c.hasDoubted {
			c.hasDoubted = true
			m.policy.AdjustHealth(m.cfg.FirstDoubt)
		}
		if slices.Contains(c.lost, id) {
			m.endSearch(now)
		} else if c.stranded && !slices.Contains(c.guests, id) {
			c.guests = append(c.guests, id)
		}
	case kind == Left && m.node.GroupSize() == 1:
		c.hasDoubted = false
		m.clearDoubtIfAlone()
	}
	if kind != Joined && m.cfg.Visitor && !c.stranded {
		m.searchIfStranded()
	}
}

// clearDoubtIfAlone resets the health score if the member has never had a peer, or its last peer has left,
// because no ack would ever lower it. A member that has declared all its peers dead keeps its score, since
// it may be the unhealthy one.
func (m *Member) clearDoubtIfAlone() {
	if !m.company.hasDoubted {
		m.policy.AdjustHealth(-m.policy.Health().Score())
	}
}

// searchIfStranded makes an observer start reconnecting to dead members if it
// has lost contact with the cluster. That is the case when its only remaining
// peers are those that joined through it (guests).
func (m *Member) searchIfStranded() {
	c := &m.company
	c.guests = slices.DeleteFunc(c.guests, func(id swim.ID) bool { return !m.node.Lookup(id).State.InGroup() })
	if m.node.GroupSize() > 1+len(c.guests) {
		return
	}
	m.node.Each(func(id swim.ID, e swim.Entry) {
		if e.State == swim.Faulty && !m.serf.HasLeft(id) {
			c.lost = append(c.lost, id)
		}
	})
	c.stranded = len(c.lost) > 0
}

// endSearch records that an observer that had lost contact with its cluster
// has reached it again. It schedules a push/pull with the members that joined
// through it meanwhile, so that they learn of the cluster too.
func (m *Member) endSearch(now time.Duration) {
	c := &m.company
	if c.stranded {
		c.stranded, c.lost = false, nil
		c.followUp = now + m.followUpAfter()
	}
}

// noteAck stops tracking the members that joined through this observer
// (guests) when any other member acks. The ack shows that the observer is
// still connected to the cluster, so the membership list that it gave them
// was usable.
func (c *company) noteAck(by swim.ID) {
	if !c.stranded && c.followUp == 0 && !slices.Contains(c.guests, by) {
		c.guests = nil
	}
}

// seeks reports whether to try reconnecting to a dead member. Members that
// left on purpose are skipped, and an observer tries only while it has lost
// contact with the cluster.
func (m *Member) seeks(id swim.ID) bool {
	return !m.serf.HasLeft(id) && (!m.cfg.Visitor || m.node.GroupSize() == 1 || slices.Contains(m.company.lost, id))
}

// noteGuest remembers a member that joins through this observer and knows no
// other member (a guest). Such a peer doesn't show that the observer is
// connected to the cluster, even if it is a former member that has restarted.
func (m *Member) noteGuest(theirs *wire.PushPull) {
	c := &m.company
	if !m.cfg.Visitor || !theirs.Join {
		return
	}
	if id := m.loneMember(theirs); id != swim.Nobody && id != self {
		c.forget(id)
		c.guests = append(c.guests, id)
	}
}

// followUpAfter returns the delay before the extra sync after a Join. It is long enough for members that
// started together to join, and for the gossip about them to end.
func (m *Member) followUpAfter() time.Duration { return 2 * m.cfg.Protocol.ProtocolPeriod }

// noteContact is called when a seed answers a Join. A regular member
// schedules an extra push/pull with that seed, to learn of others that joined
// at the same time. An observer stops searching for its cluster.
func (m *Member) noteContact(at netip.AddrPort, now time.Duration) {
	switch {
	case m.cfg.Visitor:
		m.endSearch(now)
	case m.cfg.Protocol.PushPullInterval > 0:
		m.company.contact, m.company.followUp = at, now+m.followUpAfter()
	}
}

// maxSeeds bounds the memory of a member whose discovery loop keeps finding new addresses.
const maxSeeds = 1024

// noteSeeds remembers addresses that were passed to Join. The caller must not hold the lock.
func (m *Member) noteSeeds(addrs []netip.AddrPort) {
	m.mu.Lock()
	defer m.mu.Unlock()
	c := &m.company
	c.seeds = append(slices.DeleteFunc(c.seeds, func(a netip.AddrPort) bool { return slices.Contains(addrs, a) }), addrs...)
	c.seeds = slices.Delete(c.seeds, 0, max(len(c.seeds)-maxSeeds, 0))
}

// followUpJoins starts the extra push/pulls after a join, if they are due.
// When many members join at once, gossip misses some, but their seed knows
// them all. An observer instead syncs with the members that joined through it
// while its own list was incomplete.
func (m *Member) followUpJoins(now time.Duration) {
	c := &m.company
	if now < c.deadline() {
		return
	}
	c.followUp = 0
	if m.isLeaving || m.hasEnded() || c.stranded {
		return
	}
	partners := m.takePartners()
	if len(partners) == 0 {
		return
	}
	own := m.listWith(m.aliveRows(), false, nil)
	for _, to := range partners {
		m.stream(func(ctx context.Context) {
			_ = m.exchange(ctx, to, &own, listsOnly, func() {}) // the regular push/pulls remain, and log their failures
		})
	}
}

// takePartners returns and forgets the addresses that are due an extra
// push/pull after a join: the seed that answered, and members that joined
// through this observer. It includes a seed address that isn't in the
// membership list, because the seed may advertise a different one.
func (m *Member) takePartners() (partners []netip.AddrPort) {
	c := &m.company
	id, known := m.dir.byAddr(c.contact)
	if c.contact.IsValid() && (!known || m.node.Lookup(id).State.InGroup()) {
		partners = append(partners, c.contact)
	}
	for _, id := range c.guests {
		if m.node.Lookup(id).State.InGroup() && len(partners) < m.cfg.Limits.Outbound { // guests pass the list on
			partners = append(partners, m.dir.at(id).addr())
		}
	}
	c.contact, c.guests = netip.AddrPort{}, nil
	return partners
}

// aliveRows returns push/pull entries for this member and for each peer that is alive and not suspected.
func (m *Member) aliveRows() []swim.Update {
	rows := []swim.Update{{Member: self, Incarnation: m.node.Incarnation(), State: swim.Alive}}
	m.node.Each(func(id swim.ID, e swim.Entry) {
		if e.State == swim.Alive {
			rows = append(rows, swim.Update{Member: id, Incarnation: e.Incarnation, State: swim.Alive})
		}
	})
	return rows
}
