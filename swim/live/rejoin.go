package live

import (
	"maps"
	"net/netip"
	"time"

	"github.com/swimlab/swimlab/swim/live/serf"
	"github.com/swimlab/swimlab/swim/live/wire"
)

// This file decides whether a Join enters a new cluster, whose earlier Serf events are skipped. Events carry only logical
// times, so a member can't tell one that it has missed from one that is older than itself.

// startup is how long after its first sync a member may know only other newcomers, which can't say which events are old.
const startup = 10 * time.Second

// longestStartup ends the startup of a member that is always in a Join, because it keeps retrying a stale seed.
const longestStartup = time.Minute

// arrival tracks how far a member has come in entering its cluster.
type arrival struct {
	hasJoined   bool                    // a call of Join has succeeded
	established time.Duration           // when the startup ends; 0 before the first sync
	firstSync   time.Duration           // when the startup began
	answered    map[netip.AddrPort]bool // the seeds that have answered a Join during the startup
}

func (a *arrival) noteSync(now time.Duration) {
	if a.established == 0 {
		a.firstSync, a.established, a.answered = now, now+startup, map[netip.AddrPort]bool{}
	}
}

// noteAnswer records that a seed has answered. A seed that knows of events has shown which of its cluster's are old, so
// the members that it lists count as having answered too.
func (a *arrival) noteAnswer(seed netip.AddrPort, theirs *wire.PushPull, now time.Duration) {
	if now >= a.established {
		return
	}
	a.answered[seed] = true
	if serf.KnowsOfEvents(theirs.UserState) {
		for row := range theirs.Rows() {
			a.answered[unmap(row.Addr)] = true
		}
	}
}

// extendStartup leaves the time that a Join took out of the startup, because one stale seed can take all of it. The
// caller must not hold the lock.
func (m *Member) extendStartup(joinBegan time.Time) {
	m.mu.Lock()
	defer m.mu.Unlock()
	now, took := m.now(), time.Since(joinBegan)
	if a := &m.arrival; a.established > 0 && now-took < a.established {
		a.established = min(a.established+took, now+startup, a.firstSync+longestStartup)
	}
}

// acquaintances is what a member knew when a Join began.
type acquaintances struct {
	peers                   map[string]netip.AddrPort // by name; only those in the cluster have an address
	hasJoined, isStartingUp bool
	answered                map[netip.AddrPort]bool
}

func (m *Member) recallPeers(now time.Duration) acquaintances {
	a := &m.arrival
	known := acquaintances{
		peers:     map[string]netip.AddrPort{},
		hasJoined: a.hasJoined, isStartingUp: a.established == 0 || now < a.established, answered: maps.Clone(a.answered),
	}
	for _, id := range m.dir.byName {
		var at netip.AddrPort
		if m.node.Lookup(id).State.InGroup() {
			at = m.dir.at(id).addr()
		}
		known.peers[string(m.dir.name(id))] = at
	}
	return known
}

// isRejoin reports whether a seed's list is that of the member's own cluster. After an earlier Join, one peer in common is
// enough. The first Join needs the seed or most of its peers, because a member that has only been joined may have waited
// for any time beside a few other newcomers.
func (k *acquaintances) isRejoin(seed netip.AddrPort, theirs *wire.PushPull, ownName string) bool {
	if k.isStartingUp && !k.answered[seed] {
		return false
	}
	familiar, all := 0, 0
	for row := range theirs.Rows() {
		if string(row.Name) == ownName || !row.State.Of().InGroup() {
			continue
		}
		all++
		switch at, isKnown := k.peers[string(row.Name)]; {
		case !isKnown:
		case unmap(row.Addr) == seed:
			return true
		case at.IsValid() && at != unmap(row.Addr): // The seed may list the peer from before a restart.
		default:
			familiar++
		}
	}
	return k.hasJoined && familiar > 0 || 2*familiar > all
}
