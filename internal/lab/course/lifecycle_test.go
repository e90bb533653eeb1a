package course

import "cmp"

// This file adds lessons 8 and 9 to the test member in learner_test.go.

// lifecycleQuirk is a set of departures from those two lessons. designs_test.go describes them.
type lifecycleQuirk uint

const (
	onePartner lifecycleQuirk = 1 << iota
	joinsOnce
	onlyContactsDead
	neverContactsDead
	omitsDead
	believesDead
	suspectsUnknown
	noGoodbyes
	refutesLeave
	refutesOnlyCurrent
	ignoresOwnAlive
	forgetsDead
	skipsNewcomers
	stopsProbingAlone
	contactsFirstDead
)

// mostJoined is at least the size of any cluster that members join.
const mostJoined = 16

func (d design) does(q lifecycleQuirk) bool { return d.lifecycle&q != 0 }

func (m *testMember) startSyncing(seedMember *uint32) {
	m.sync = cmp.Or(m.sync, 10)
	m.after(m.rng.Float64()*m.sync, m.pushPull)
	if seedMember != nil {
		m.join(*seedMember)
	}
}

func (m *testMember) join(seedMember uint32) {
	if m.joined {
		return
	}
	m.sendList(seedMember, "push")
	if !m.does(joinsOnce) {
		m.after(1, func() { m.join(seedMember) })
	}
}

func (m *testMember) pushPull() {
	var dead []uint32
	for _, p := range m.peers {
		if p.State == faulty && !p.unknown && p.Member != m.me && !m.does(neverContactsDead) {
			dead = append(dead, p.Member)
		}
	}
	if m.does(contactsFirstDead) {
		dead = dead[:min(1, len(dead))]
	}
	pools := [][]uint32{dead, m.everybody()}
	if m.does(onePartner) {
		pools = [][]uint32{append(dead, pools[1]...)}
	} else if m.does(onlyContactsDead) {
		pools = pools[:1]
	}
	for _, pool := range pools {
		if len(pool) > 0 {
			m.sendList(pool[m.rng.IntN(len(pool))], "push")
		}
	}
	m.after(m.sync, m.pushPull)
}

func (m *testMember) sendList(to uint32, kind string) {
	b := body{Type: kind}
	for _, p := range m.peers {
		if !p.unknown && (p.State != faulty || !m.does(omitsDead)) {
			b.List = append(b.List, update{Member: p.Member, State: p.State, Inc: p.Inc})
		}
	}
	m.send(to, b)
}

func (m *testMember) receiveList(from uint32, b body) {
	if b.Type == "push" && !m.olderRules {
		m.sendList(from, "pull")
	}
	for _, u := range b.List {
		if u.State == faulty && !m.does(believesDead) && (m.peers[u.Member].State != faulty || m.does(suspectsUnknown)) {
			u.State = suspect
		}
		m.apply(u, false)
	}
	m.joined = m.joined || b.Type == "pull"
	if b.Type == "push" && m.olderRules {
		m.sendList(from, "pull")
	}
}

func (m *testMember) leave() {
	if m.lesson < 9 {
		return
	}
	own := &m.peers[m.me]
	own.State, own.left = faulty, m.sends
	if !m.does(noGoodbyes) {
		for _, id := range m.pick(3, m.me) {
			m.send(id, body{Type: "goodbye"})
		}
	}
	if m.does(refutesLeave) {
		own.State = alive
	}
}

// refute handles an update about the member itself. A member that is leaving stays dead.
func (m *testMember) refute(u update) {
	own := &m.peers[m.me]
	if own.State == faulty && !m.olderRules || !m.overrides(u, own.update) || u.State == alive && m.does(ignoresOwnAlive) || u.Inc != own.Inc && m.does(refutesOnlyCurrent) {
		return
	}
	if own.left = m.sends; m.lesson >= 5 && !m.has(sameIncarnation) {
		own.Inc = u.Inc + 1
	}
}
