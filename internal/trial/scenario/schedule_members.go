package scenario

import "fmt"

// This file carries out the faults that stop and start members. Restarts are in restart.go.

func (s *Schedule) crash(step faultStep) {
	s.locked(func() { s.CrashesToCome-- })
	s.stopForGood(step, *step.Crash, false)
}

func (s *Schedule) leave(step faultStep) { s.stopForGood(step, *step.Leave, true) }

// stopForGood stops a target's members. At a site, it also keeps down those that are about to come back.
func (s *Schedule) stopForGood(step faultStep, t Target, gracefully bool) {
	for _, id := range s.awaitedAt(t) {
		s.locked(func() { s.table.recordStop(id, step.cause()) })
	}
	for _, id := range s.choose(t, skippedByFault) {
		s.stopMember(step, id, gracefully)
	}
}

// SilentLeaver is the [Settings] of a protocol whose members may be unable to announce that they leave.
type SilentLeaver interface{ LeavesSilently() bool }

// stopMember tells a running member to leave, or kills it.
func (s *Schedule) stopMember(step faultStep, id uint32, gracefully bool) {
	cause := step.cause()
	s.locked(func() { s.table.recordStop(id, cause) })
	s.loseContact(id)
	if !gracefully {
		s.logFault(cause, id, Crashed, "crashes")
		s.Environment.Crash(id)
		return
	}
	if protocol, is := s.settings.(SilentLeaver); is && protocol.LeavesSilently() {
		s.warn(fmt.Sprintf("%s told a member to leave, but the %s protocol can't announce a leave, so the others treated it as a crash. "+
			"Have members crash instead.", step.name(), s.System.Protocol))
	}
	s.logFault(cause, id, Leaving, "leaves")
	s.Environment.Leave(id)
}

func (s *Schedule) joinNew(step faultStep) {
	s.giveUpIfAlone(step)
	s.join(step, step.joiner, Nobody, step.Join.Via, nil)
}

// giveUpIfAlone ends a process that is about to join, unless it lists somebody after so long.
func (s *Schedule) giveUpIfAlone(step faultStep) {
	id, after := step.joiner, step.Join.GiveUpAfter
	if after == 0 {
		return
	}
	alone := true
	s.locked(func() {
		s.Log.ListenFor(Of(Joined), func(e *Event) { alone = alone && (e.Kind != Joined || e.Observer != id) })
	})
	s.Environment.At(s.Environment.Now()+after, func() {
		var givesUp bool
		s.locked(func() { givesUp = alone && s.Log.Histories[id].Running() })
		if givesUp {
			s.logFault(step.cause(), id, Crashed, "gives up joining")
			s.Environment.Crash(id)
		}
	})
}

// join starts a process that joins through a running member. If there is none, it starts alone.
func (s *Schedule) join(step faultStep, id, replaces uint32, via string, how *RestartFault) {
	var contact uint32
	s.locked(func() { contact = s.chooseContact(via, how != nil && how.Leave) })
	words := fmt.Sprintf("joins through %d", contact)
	if contact == Nobody {
		words = "starts alone"
	}
	switch {
	case replaces == id:
		where := ""
		if how.NewAddress {
			where = " at a new address"
		}
		words = fmt.Sprintf("restarts under the same name%s, and %s", where, words)
	case replaces != Nobody:
		words = fmt.Sprintf("is %d restarted, and %s", replaces, words)
	}
	s.locked(func() {
		s.table.recordStart(id, replaces)
		if replaces != id && replaces != Nobody {
			s.Log.Histories[replaces].Replaced = true
			s.passRulesOn(replaces, id)
		}
	})
	if s.Environment.Start(id, replaces, how) {
		cause := step.cause()
		cause.Contact, cause.Replaces = contact, replaces
		s.logFault(cause, id, Started, words)
		s.Environment.Join(id, contact)
	}
}
