package rfcrules

import (
	"math"
	"slices"
	"time"

	"github.com/swimlab/swimlab/swim"
)

// The rules in RFC.md's section "When to declare a suspect dead".

// k is the number of confirmations that bring the timeout down to its minimum.
func (m *member) k(n int) int {
	switch alpha := int(m.cfg.SuspicionMult); {
	case !m.guard.LHASuspicion || m.guard.KFromAlpha && n < alpha:
		return 0
	case m.guard.KFromAlpha:
		return alpha - 2
	}
	return min(m.guard.K, n-2)
}

// timesOut returns the time at which a suspect is declared dead.
func (m *member) timesOut(p *peer) time.Duration {
	scale := math.Ceil(m.log(p.n + 1))
	if m.cfg.Log10 {
		scale = math.Floor(max(1, m.log(p.n))*1000) / 1000 // memberlist's rounding
	}
	shortest := time.Duration(m.cfg.SuspicionMult * scale * float64(m.cfg.ProtocolPeriod))
	longest, c, k := time.Duration(m.guard.Beta*float64(shortest)), max(0, len(p.authors)-1), m.k(p.n)
	if c >= k {
		return p.since + shortest
	}
	return p.since + longest - time.Duration(math.Log(float64(c+1))/math.Log(float64(k+1))*float64(longest-shortest))
}

// A suspicion from a new author shortens the timeout and is gossiped, until there are k confirmations.
func (m *member) eachAuthorConfirmsOnce(u swim.Update, p *peer) {
	if u.From != swim.Nobody && !slices.Contains(p.authors, u.From) && max(0, len(p.authors)-1) < m.k(p.n) {
		if p.authors = append(p.authors, u.From); len(p.authors) > 1 {
			m.reports(swim.Confirmation, u.Member)
		}
		m.enqueue(u, u.From == m.id)
	}
}

// A suspect is declared dead as soon as its timeout has expired.
func (m *member) aSuspectDiesAtItsTimeout() {
	due, _ := m.nextTimer()
	m.require(m.reportsNext(swim.DeclaredFaulty), "a suspicion timed out at %v", due)
	id := m.left.Events[0].Member // of those that are due together, any may be first
	m.require(m.peers[id].State == swim.Suspect && m.timesOut(&m.peers[id]) == due, "%d isn't due", id)
	m.apply(swim.Update{Member: id, Incarnation: m.peers[id].Incarnation, From: m.id, State: swim.Faulty}, true)
}
