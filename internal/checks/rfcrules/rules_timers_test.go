package rfcrules

import (
	"time"

	"github.com/swimlab/swimlab/swim"
)

// The rules in RFC.md's section "Timers".

// A Tick does all that is due, in the order in which it was due.
func (m *member) timersFireInOrder() {
	for m.gossipAndListsGoToTheRightMembers(); !m.aLeaverStopsWhenTheWordIsOut(); m.gossipAndListsGoToTheRightMembers() {
		due, fire := m.nextTimer()
		if due > m.now {
			return
		}
		fire()
	}
}

// nextTimer returns the earliest timer that has no random offset, and the rule for it.
func (m *member) nextTimer() (due time.Duration, fire func()) {
	due, fire = m.probe.helpAt, m.helpersAreAskedAfterThePingTimeout
	for id := range swim.ID(maxMembers) {
		if p := &m.peers[id]; p.State == swim.Suspect && m.timesOut(p) < due {
			due, fire = m.timesOut(p), m.aSuspectDiesAtItsTimeout
		}
	}
	for i, r := range m.relays {
		if r.nackAt < due {
			due, fire = r.nackAt, func() { m.aHelperNacksAfterTheNackDelay(&m.relays[i]) }
		}
	}
	if m.periodEnds < due {
		due, fire = m.periodEnds, func() { m.anUnansweredProbeAccuses(); m.eachPeriodProbesOneMember() }
	}
	return due, fire
}

// A node asks to be woken up no later than its next timer, and a Tick leaves nothing due.
func (m *member) theDeadlineIsNeverLate() {
	due, _ := m.nextTimer()
	if len(m.queue) > 0 && m.cfg.GossipInterval > 0 && m.now >= m.paceTick && !m.joining {
		due = min(due, m.now+m.cfg.GossipInterval)
	}
	got := m.node.Deadline()
	m.require(m.stopped && got == never || !m.stopped && got <= due, "deadline %v, but a timer is due at %v", got, due)
	m.require(m.what != "Tick" || got > m.now, "deadline %v after a Tick", got)
}
