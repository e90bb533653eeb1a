package rfcrules

import (
	"github.com/swimlab/swimlab/swim"
)

// The rules in RFC.md's section "Messages".

// A receiver applies a message's updates before it handles the message itself. A list's suspects and dead
// members become suspicions without an author.
func (m *member) updatesComeBeforeTheAnswer() {
	kind := m.in.Kind
	isList := kind == swim.Welcome || kind == swim.PushPull || kind == swim.PushPullReply
	answerFirst := kind == swim.PushPull || m.cfg.AnswerFirst && !isList && kind != swim.Join
	if kind == swim.Ack {
		m.anAckRestoresAPingedTombstone()
	}
	if answerFirst {
		m.everyRequestIsAnswered()
	}
	for _, u := range m.in.Updates {
		m.theLongDeadArePingedOnHearsay(u)
		if isList && (u.State == swim.Suspect || u.State == swim.Faulty && !m.isPaper()) {
			if u.State, u.From = swim.Suspect, swim.Nobody; m.cfg.PushPullConfirms && !m.isPaper() {
				u.From = m.id
			}
		}
		if m.apply(u, kind == swim.Join); m.stopped {
			return
		}
	}
	if !answerFirst {
		m.everyRequestIsAnswered()
	}
}

// A member answers every sender, even one that it considers dead.
func (m *member) everyRequestIsAnswered() {
	switch m.in.Kind {
	case swim.Ping:
		ack := m.carries(m.sends(swim.Ack, m.from), false)
		m.require(ack.Seq == m.in.Seq && ack.Stream == m.in.Stream, "wrong ack")
	case swim.PingReq:
		m.aHelperPingsTheTarget()
	case swim.Ack:
		m.anAckCountsOnlyForItsPing()
	case swim.Nack:
		if m.in.Seq == m.probe.seq && m.in.Target == m.probe.target && len(m.probe.silent) > 0 {
			m.probe.silent = m.probe.silent[1:] // a nack names no sender, so a duplicate counts again
		}
	case swim.Join:
		m.require(m.isMyList(m.sends(swim.Welcome, m.from)) || m.isPaper(), "wrong list")
	case swim.PushPull:
		m.require(m.isMyList(m.sends(swim.PushPullReply, m.from)), "wrong list")
	case swim.Welcome:
		m.aWelcomeRestartsSuspicions()
	}
}

// Every message and event follows from a rule.
func (m *member) nothingElseHappens() {
	m.require(len(m.left.Events)+len(m.left.Sends) == 0, "no rule calls for %+v %+v; the queue is %v", m.left.Events, m.left.Sends, m.queue)
}
