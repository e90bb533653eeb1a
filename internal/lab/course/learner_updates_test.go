package course

import (
	"cmp"
	"math"
	"slices"

	"github.com/swimlab/swimlab/internal/worlds/program"
)

// This file has the updates and suspicions of the test member in learner_test.go.

func (m *testMember) say(u update) {
	if u.State != alive || !m.has(neverSaysAlive) {
		m.actions = append(m.actions, program.Action{Say: []string{"alive", "suspect", "faulty"}[u.State], About: &u.Member})
	}
}

func (m *testMember) overrides(u, known update) bool {
	switch {
	case m.has(verdictIsFinal) && (known.State == faulty || u.State == faulty):
		return known.State != faulty
	case m.has(aliveAlwaysWins) && u.State == alive && known.State != alive:
		return true
	case m.has(aliveWinsTies) && u.State == alive && known.State == suspect:
		return u.Inc >= known.Inc
	case m.olderRules:
		return cmp.Or(u.Inc-known.Inc, u.State-known.State) > 0
	case u.State == alive:
		return u.Inc > known.Inc
	}
	return u.Inc >= known.Inc && u.State > known.State
}

func (m *testMember) apply(u update, own bool) {
	p := &m.peers[u.Member]
	if m.has(restartsCount) {
		p.left = m.sends
	}
	if own && u.State == faulty && m.has(convictsAtOwnIncarnation) {
		u.Inc = min(u.Inc, m.peers[m.me].Inc)
	}
	if u.Member == m.me {
		m.refute(u)
		return
	}
	if p.unknown && (u.State == alive || m.olderRules || m.does(suspectsUnknown)) || !p.unknown && m.overrides(u, p.update) {
		old := *p
		p.State, p.Inc, p.By, p.suspected, p.left, p.unknown = u.State, u.Inc, nil, m.now, m.sends, false
		if m.has(keepsAccusers) {
			p.By, p.latest = old.By, u
		}
		if m.has(keepsStartTime) && old.suspected > 0 {
			p.suspected = old.suspected
		}
		if m.has(keepsOldCount) && old.suspected > 0 {
			p.left = old.left
		}
		if u.State == suspect && (len(u.By) == 0 || len(p.By) > 0) {
			m.setSuspicionTimer(p)
		}
		if u.State == faulty && m.does(forgetsDead) {
			m.after(8, func() { p.unknown = p.State == faulty })
		}
		if !own && m.has(keepsHearsay) || u.State == suspect && m.has(keepsSuspicion) {
			p.left = 0
		}
		m.say(u)
		if own && m.has(broadcasts) {
			for _, id := range m.everybody() {
				m.send(id, body{Type: "gossip", Updates: []update{u}})
			}
		}
	}
	if u.State == suspect && p.State == suspect && u.Inc >= p.Inc {
		for _, accuser := range u.By {
			isNew := !slices.Contains(p.By, accuser) || own && m.has(countsOwnAgain) || !own && m.has(countsCopies)
			if p.By == nil || m.lesson >= 6 && isNew && len(p.By) <= m.k {
				p.latest = update{u.Member, suspect, u.Inc, []uint32{accuser}}
				m.addAccuser(p, accuser)
			}
		}
	}
}

func (m *testMember) addAccuser(p *peer, accuser uint32) {
	if p.By = append(p.By, accuser); len(p.By) > 1 && !m.has(keepsConfirmations) {
		p.left = m.sends
	}
	m.setSuspicionTimer(p)
}

func (m *testMember) setSuspicionTimer(p *peer) {
	timeout, inc, since := m.timeout, p.Inc, p.suspected
	switch {
	case m.has(needsConfirmation) && len(p.By) == 1:
		return
	case m.has(linearTimeout):
		timeout *= 6 - 5*float64(len(p.By)-1)/float64(m.k)
	case m.lesson >= 6:
		timeout *= 6 - 5*math.Log(float64(max(1, len(p.By))))/math.Log(float64(m.k+1))
	}
	m.after(max(0, since+timeout-m.now), func() {
		if m.has(checksClock) && m.now-since < timeout {
			return
		}
		if p.State == suspect && (p.Inc == inc && p.suspected == since || m.has(oldTimerConvicts)) {
			m.apply(update{Member: p.Member, State: faulty, Inc: p.Inc}, true)
		}
	})
}
