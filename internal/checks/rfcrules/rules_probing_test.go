package rfcrules

import (
	"math"
	"slices"
	"time"

	"github.com/swimlab/swimlab/swim"
)

// The rules in RFC.md's section "Probing".

// A period lasts (health score + 1) protocol periods, and starts with a ping of one active member.
func (m *member) eachPeriodProbesOneMember() {
	T, timeout, stretch := m.cfg.ProtocolPeriod, m.cfg.PingTimeout, time.Duration(m.health+1)
	if !m.guard.KeepTimeout {
		timeout *= stretch
	}
	m.periodEnds, m.paceTick = m.now+stretch*T, m.now+T-(m.now-m.paceTick+T)%T
	m.tombstonesAreReapedOnTime()
	m.aNewcomerAsksInEveryPeriod()
	if m.n() == 1 {
		m.keepPace()
		return
	}
	s := m.sends(swim.Ping, swim.Nobody)
	m.require(m.peers[s.To].State.InGroup() && !s.Message.Stream, "%d isn't active", s.To)
	m.probe = probe{open: true, target: s.To, seq: m.carries(s, m.guard.Buddy).Seq, incarnation: m.peers[s.To].Incarnation, helpAt: m.now + timeout}
	m.everyMemberIsProbedWithinTwoPasses()
}

// keepPace is memberlist's variation, in which a probe that needs no more time ends at the next tick.
func (m *member) keepPace() {
	if m.cfg.KeepPace {
		m.periodEnds = min(m.periodEnds, max(m.now, m.paceTick))
	}
}

// Each peer is probed at least once in 2n − 1 periods, plus one for each member that joins or returns meanwhile.
func (m *member) everyMemberIsProbedWithinTwoPasses() {
	n := m.n()
	for id := range m.peers {
		if p := &m.peers[id]; p.State.InGroup() && m.cfg.Selection == swim.RoundRobin {
			p.waited, p.bound = p.waited+1, max(p.bound, 2*n-1)
			m.require(p.waited <= p.bound, "%d has waited for %d periods, of at most %d", id, p.waited, p.bound)
		}
	}
	m.peers[m.probe.target].waited, m.peers[m.probe.target].bound = 0, 2*n-1
}

// Without an ack by the ping timeout, a member asks distinct indirect probers, and pings over TCP.
func (m *member) helpersAreAskedAfterThePingTimeout() {
	p := &m.probe
	if p.helpAt = never; !m.peers[p.target].State.InGroup() {
		return
	}
	for p.helpers = 0; p.helpers < min(m.cfg.PingReqMembers, m.n()-2); p.helpers++ {
		s := m.sends(swim.PingReq, swim.Nobody)
		m.require(m.carries(s, false).Seq == p.seq && s.Message.Target == p.target, "wrong ping-req")
		m.require(s.To != p.target && m.peers[s.To].State.InGroup() && !slices.Contains(p.silent, s.To), "%d can't help", s.To)
		p.silent = append(p.silent, s.To)
	}
	if m.cfg.StreamFallback && m.cfg.FallbackDial > 0 && m.now >= m.periodEnds {
		m.periodEnds, p.seq = m.now+m.cfg.FallbackDial, math.MaxUint32 // an overdue probe dials, and takes no more answers
	} else if m.cfg.StreamFallback {
		ping := m.carries(m.sends(swim.Ping, p.target), false)
		m.require(ping.Stream && ping.Seq == p.seq, "wrong TCP ping")
	}
}

// An indirect prober pings the target with a sequence number of its own.
func (m *member) aHelperPingsTheTarget() {
	r := relay{m.from, m.in.Target, m.in.Seq, 0, never, m.now + m.cfg.ProtocolPeriod}
	r.seq = m.carries(m.sends(swim.Ping, r.target), m.guard.Buddy && !m.guard.OwnPingsOnly).Seq
	if m.guard.LHAProbe {
		r.nackAt = m.now + time.Duration(m.guard.NackShare*float64(m.cfg.PingTimeout))
	}
	if m.cfg.ShortRelay {
		r.expires = m.now + m.cfg.PingTimeout
	}
	m.relays = append(slices.DeleteFunc(m.relays, func(r relay) bool { return r.expires <= m.now }), r) // even if their nacks are overdue
}

// An indirect prober that has no ack after the nack delay sends a nack.
func (m *member) aHelperNacksAfterTheNackDelay(r *relay) {
	m.require(m.carries(m.sends(swim.Nack, r.origin), false).Seq == r.originSeq, "wrong nack")
	r.nackAt = never
}

// An ack ends the probe with its sequence number, or is relayed within one period. Other acks are ignored.
func (m *member) anAckCountsOnlyForItsPing() {
	if p := &m.probe; m.in.Seq == p.seq && m.in.Target == p.target && p.seq > 0 {
		if p.open {
			m.score(-1)
		}
		if p.open, p.helpAt = false, never; !m.in.Stream || !m.cfg.AwaitFallback {
			m.keepPace()
		}
		m.anAckClearsOnlyInThePaper(p.target)
	} else if i := slices.IndexFunc(m.relays, func(r relay) bool { return r.seq == m.in.Seq && r.target == m.in.Target }); i >= 0 {
		r := m.relays[i]
		m.relays = slices.Delete(m.relays, i, i+1)
		if m.anAckClearsOnlyInThePaper(r.target); m.now < r.expires {
			m.require(m.carries(m.sends(swim.Ack, r.origin), false).Seq == r.originSeq, "wrong relayed ack")
		}
	}
}

// An ack doesn't end a suspicion, except in the SWIM paper's variation.
func (m *member) anAckClearsOnlyInThePaper(id swim.ID) {
	if p := &m.peers[id]; p.State == swim.Suspect && m.cfg.PingerClears {
		p.State = swim.Alive
		m.reports(swim.Cleared, id)
		m.enqueue(swim.Update{Member: id, Incarnation: p.Incarnation, From: m.id, State: swim.Alive}, true)
	}
}

// Whatever else happens, a probe has its whole period.
func (m *member) aProbeFailsOnlyAtTheEndOfItsPeriod() {
	failed := slices.ContainsFunc(m.out.Events, func(e swim.Event) bool { return e.Kind == swim.ProbeFailed })
	m.require(!failed || m.probe.open && m.now >= m.periodEnds, "the period ends at %v", m.periodEnds)
}

// At the end of the period, a probe without an ack is scored, and its target becomes a suspect.
func (m *member) anUnansweredProbeAccuses() {
	p := m.probe
	if m.probe = (probe{helpAt: never}); !p.open {
		return
	}
	if p.helpers == 0 || !m.guard.NacksExcuse {
		m.score(+1)
	}
	if m.guard.EveryNack {
		m.score(len(p.silent))
	} else {
		m.score(min(len(p.silent), 1))
	}
	u := swim.Update{Member: p.target, Incarnation: p.incarnation, From: m.id, State: swim.Suspect}
	if !m.cfg.AccusePinged {
		u.Incarnation = m.peers[p.target].Incarnation
	}
	if !m.cfg.Suspicion {
		u.State = swim.Faulty
	}
	if m.peers[p.target].State.InGroup() {
		m.reports(swim.ProbeFailed, p.target)
		m.apply(u, true)
	}
}
