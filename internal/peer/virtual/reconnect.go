package virtual

import (
	"math/rand/v2"
	"slices"
	"time"

	"github.com/hashicorp/memberlist"

	"github.com/swimlab/swimlab/internal/trial/scenario"
)

// reconnect tries members that this one has lost, as the programs do that are built on the library:
// Serf one of them now and then (serf.go: reconnect), Alertmanager all (cluster.go: reconnect).
func (g *group) reconnect(m *member, list *memberlist.Memberlist) {
	every := g.System.ReconnectInterval
	for wait := time.Duration(rand.Int64N(int64(every))); ; wait = every {
		select {
		case <-time.After(wait):
		case <-g.over:
			return
		}
		if g.listOf(m) != list {
			return // it was started again
		}
		g.mu.Lock()
		lost := slices.Clone(m.lost)
		g.mu.Unlock()
		Reconnect(list, lost, g.System.ReconnectAll)
	}
}

// Reconnect joins all of the lost members' addresses, or as Serf does, at most one of them.
func Reconnect(list *memberlist.Memberlist, lost []string, all bool) {
	if len(lost) == 0 || !all && rand.IntN(list.NumMembers()) >= len(lost) {
		return
	}
	if !all {
		lost = []string{lost[rand.IntN(len(lost))]}
	}
	for _, address := range lost {
		list.Join([]string{address}) //nolint:errcheck // most are gone
	}
}

// loses notes that a member has lost another, or has it back.
func (g *group) loses(m *member, other *memberlist.Node, lost bool) {
	g.mu.Lock()
	defer g.mu.Unlock()
	m.lost = slices.DeleteFunc(m.lost, func(address string) bool { return address == other.Address() })
	if lost && g.log.Histories[g.byName[other.Name]].Leaving == scenario.Never {
		m.lost = append(m.lost, other.Address())
	}
}
