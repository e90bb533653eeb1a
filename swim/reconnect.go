package swim

import (
	"slices"
	"time"
)

// A way back for members that have declared each other faulty: gossip and push/pull go to members of
// the group alone, so without it a cut that lasts longer than a suspicion divides a group for good.

// reconnect tries members that are listed as faulty, each by a push/pull. As in Serf, the group as a
// whole tries each about once an interval: a member that holds f for faulty tries one of them with a
// probability of f over the size of its group.
func (n *Node) reconnect(now time.Duration, out *Output) {
	n.nextReconnect = tickAfter(n.nextReconnect, n.cfg.ReconnectInterval, now)
	if n.lifecycle == joining && (n.table.Live() > 0 || len(n.departed)+len(n.census.lost) == 0) {
		return // it asks its contact and the members that it lists in every period anyway
	}
	faulty := append(out.chosen[:0], n.census.lost...)
	for _, d := range n.departed {
		if n.table.Lookup(d.id).State == Faulty {
			faulty = append(faulty, d.id)
		}
	}
	if n.missesContact() {
		faulty = append(faulty, n.contact)
	}
	out.chosen = faulty
	if !n.cfg.ReconnectAll && len(faulty) > 0 {
		if n.rng.IntN(n.GroupSize()) >= len(faulty) {
			return
		}
		at := n.rng.IntN(len(faulty))
		faulty = faulty[at : at+1]
	}
	for _, id := range faulty {
		n.sendList(now, id, PushPull, true, out)
	}
}

// missesContact says whether the member has yet to hear of its contact. It may have been welcomed by
// a member that joined through it meanwhile, and the two would stay a group of their own.
func (n *Node) missesContact() bool {
	return n.contact != Nobody && n.table.Lookup(n.contact).State == Unknown
}

// hearsay takes in that somebody calls a member alive in the very incarnation in which it was
// declared faulty long ago, as one side of a cut hears of all on the other. memberlist believes it, so
// that a late update brings back the dead. Here the member is pinged first.
func (n *Node) hearsay(u Update, now time.Duration, out *Output) {
	if n.table.Lookup(u.Member) != (Entry{Incarnation: u.Incarnation, State: Faulty}) {
		return
	}
	d := n.goneSince(u.Member)
	if d == nil || now-d.since < n.cfg.GossipToTheDead || d.pinged > 0 && now-d.pinged < n.cfg.ProtocolPeriod {
		return
	}
	d.pinged = now
	out.send(u.Member, &Message{Kind: Ping, Target: u.Member}, nil)
}

// answered takes back a member that has acked the ping of hearsay.
func (n *Node) answered(member ID, now time.Duration, out *Output) {
	e := n.table.Lookup(member)
	if d := n.goneSince(member); e.State != Faulty || d == nil || d.pinged == 0 {
		return
	}
	alive := Update{Member: member, Incarnation: e.Incarnation, From: member, State: Alive}
	if n.layers == nil {
		n.takeBack(alive, now, out)
		return
	}
	n.layers.Propose(alive, "", func(u Update) {
		if u.State == Alive && n.table.Lookup(u.Member) == e { // a layer may have changed or delayed it
			n.takeBack(u, n.layers.host.Now(), out)
		}
	})
}

func (n *Node) takeBack(alive Update, now time.Duration, out *Output) {
	n.deleteTombstone(alive.Member)
	n.learn(alive, now, Ack, out)
}

// deleteTombstone lets a dead member return at its old incarnation. Unlike one that is reaped, the member keeps its ID,
// so the queued updates and relayed pings that name it are still valid.
func (n *Node) deleteTombstone(id ID) {
	n.table.Store(id, Entry{}, n.rng)
	n.isBack(id)
}

// DeleteTombstone is for the simulator and package live, which reach it through internal/shell.
func (forShells) DeleteTombstone(n *Node, id ID) {
	if !n.Lookup(id).State.InGroup() {
		n.deleteTombstone(id)
		n.dropProbeOf(id) // It went to the member's former process.
	}
}

func (n *Node) goneSince(id ID) *departed {
	if i := slices.IndexFunc(n.departed, func(d departed) bool { return d.id == id }); i >= 0 {
		return &n.departed[i]
	}
	return nil
}
