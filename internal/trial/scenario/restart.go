package scenario

import (
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/swimlab/swimlab/internal/trial"
)

// RestartFault starts processes again. With Down, it stops running members and starts them that much later.
// Without Down, it brings back members that have crashed or left. If there aren't enough of those and the
// schedule has no crash, it kills running members and starts them again at once.
//
// A restarted process is a new member, and its old identity stays dead, unless it keeps its name.
type RestartFault struct {
	Target `key:",squash"`
	Down   time.Duration `key:"down"`
	// Every makes it a rolling restart: one member at a time, at this interval.
	Every time.Duration `key:"every"`
	// Leave has each member leave gracefully instead of being killed.
	Leave bool `key:"leave"`
	// SameName has a process be the member that it was, as in Serf, Consul and Nomad, at
	// NewAddress or where it was. It has forgotten its incarnation, unless SameIncarnation.
	SameName        bool `key:"same_name"`
	NewAddress      bool `key:"new_address"`
	SameIncarnation bool `key:"same_incarnation"`

	// mayFindLeavers is set if the definition gives no Down, and has a leave fault but no crash.
	mayFindLeavers bool
	// addedHosts is how many hosts the joins may have added to Site by the time of the fault.
	addedHosts int
}

// takesLeavers reports whether a restart with Down may bring back members that a leave fault has stopped.
func (f *RestartFault) takesLeavers() bool { return f.mayFindLeavers || len(f.IDs) > 0 }

// restartee is a member that a restart has chosen.
type restartee struct {
	id         uint32
	key        string        // the restart's, such as "faults.2"
	turnAt     time.Duration // when a rolling restart stops it; Never in other restarts
	isTaken    bool          // it was chosen for being down or leaving, or its turn has come
	keptDownBy *Cause        // its host's, when it was chosen
}

// isStoppedForGood reports whether a crash or leave fault has hit the member, on its host h, since it was chosen.
func (m *restartee) isStoppedForGood(h *host) bool {
	return h.current.member == m.id && h.keptDownBy != m.keptDownBy && h.isKeptDownBy("crash", "leave")
}

// restartAtOnce lets restarts without Down kill running members, if the schedule crashes none.
func (s *Scenario) restartAtOnce() {
	if slices.ContainsFunc(s.Faults, func(f Fault) bool { return f.Crash != nil }) {
		return
	}
	for _, f := range s.Faults {
		if f.Restart != nil && f.Restart.Down == 0 && !f.Restart.Leave {
			f.Restart.Down = time.Millisecond // so that the log has the end before the start
			f.Restart.mayFindLeavers = slices.ContainsFunc(s.Faults, func(f Fault) bool { return f.Leave != nil })
		}
	}
}

// checkRestarts rejects a restart of more members than the schedule stops, where that number is known in advance.
func (s *Scenario) checkRestarts(key string, at int) error {
	f := s.Faults[at]
	if f.Restart == nil || f.Restart.Down > 0 || !f.Restart.isRandom() {
		return nil
	}
	stopped := 0
	for _, other := range s.Faults {
		if other.Crash == nil && other.Leave == nil {
			continue
		}
		_, t := other.target()
		if t.Fraction > 0 || !t.isRandom() {
			return nil
		}
		stopped += t.Members
	}
	if f.Restart.Members > stopped {
		return &trial.KeyError{Key: key + ".restart.members", Got: f.Restart.Members, Want: fmt.Sprintf("at most %d, the number of members that crash or leave (to restart running members, add down: 3s)", stopped)}
	}
	return nil
}

func (f RestartFault) checkPace(key string, s *Scenario) error {
	switch {
	case f.Leave && f.Down == 0:
		return &trial.KeyError{Key: key + ".leave", Err: errors.New("a member needs time to leave before it restarts; add a downtime, such as down: 5s")}
	case f.Every < 0 || f.Every > longest/time.Duration(s.Capacity()):
		return &trial.KeyError{Key: key + ".every", Got: f.Every, Want: `the time between two restarts, such as "10s"`}
	}
	return nil
}

// restart restarts the fault's members, all together or one at a time.
func (s *Schedule) restart(step faultStep) {
	f := step.Restart
	var who []*restartee
	for _, id := range s.chooseToRestart(f) {
		s.locked(func() {
			h := s.table.hostOfMember(id)
			m := &restartee{id: id, key: step.key, turnAt: Never, keptDownBy: h.keptDownBy}
			m.isTaken = !s.Log.Histories[id].Running() || h.isKeptDownBy("leave") && (f.Down == 0 || f.takesLeavers())
			who, h.restarts = append(who, m), append(h.restarts, m)
		})
	}
	if f.Every == 0 {
		s.restartTogether(step, who)
		return
	}
	for k, m := range who {
		turn := step
		turn.joiner += uint32(k)
		s.locked(func() { m.turnAt = s.Environment.Now() + time.Duration(k)*f.Every })
		s.actAt(m.turnAt, func() {
			if !m.isTaken && !s.history(m.id).Running() || s.isStoppedForGood(m) {
				s.skipRestart(step, m, stoppedByOther)
				return
			}
			s.restartTogether(turn, []*restartee{m})
		})
	}
}

// chooseToRestart picks members that are already down where the fault allows that, and running ones for the rest.
func (s *Schedule) chooseToRestart(f *RestartFault) (who []uint32) {
	var wanted int
	rest := f.Target
	s.locked(func() {
		named := slices.DeleteFunc(slices.Clone(s.named(f.Target)), func(id int) bool { return f.Site != "" && s.Log.Histories[id].Replaced })
		wanted, rest.IDs = max(f.Members, len(named)), named
		var crashed, left []uint32
		present := 0 // those that run, and those that left and can come back
		for id, h := range s.Log.Histories {
			host := s.table.hostOfMember(uint32(id))
			if host.current.member != uint32(id) || !f.isRandom() && !slices.Contains(named, id) {
				continue
			}
			switch {
			case host.isKeptDownBy("leave") && (h.Crashed == Never || f.Down > 0):
				left = append(left, uint32(id))
				present++
			case h.Crashed != Never || host.isKeptDownBy("crash"):
				crashed = append(crashed, uint32(id))
			case h.Running():
				present++
			}
		}
		if f.Fraction > 0 && f.mayFindLeavers {
			wanted = f.Count(present)
		} else if f.Site != "" {
			wanted = present
		}
		switch {
		case f.Down == 0:
			if who = append(crashed, left...); f.Site != "" { // whoever is down there
				wanted = max(len(who), 1)
			}
			s.found(len(who), wanted, "members that have crashed or left by then (to restart running members, add down: 3s)")
		case f.takesLeavers():
			who = left
		}
	})
	who = who[:min(len(who), wanted)]
	if f.Down == 0 || len(who) > 0 && len(who) == wanted {
		return who
	}
	if len(who) > 0 {
		rest.Members, rest.Fraction = wanted-len(who), 0
		rest.IDs = slices.DeleteFunc(rest.IDs, func(id int) bool { return slices.Contains(who, uint32(id)) })
	}
	running := slices.DeleteFunc(s.choose(rest, skippedByFault), func(id uint32) bool {
		return slices.Contains(who, id) || f.Site != "" && s.history(id).Replaced
	})
	return append(who, running...)
}

// Why a restart skips a member.
const (
	stoppedByOther = "that had stopped for another reason"
	startedByOther = "that another fault had already started again"
)

// restartTogether stops those of the members that are running, and starts them all after Down.
func (s *Schedule) restartTogether(step faultStep, who []*restartee) {
	f := step.Restart
	startAll := func() {
		for _, m := range who {
			if !s.isStoppedForGood(m) {
				s.endLeaver(step, m.id)
			}
		}
		for k, m := range who {
			id := step.joiner + uint32(k)
			if f.SameName {
				id = m.id
			}
			switch h := s.history(m.id); {
			case s.isStoppedForGood(m):
				s.skipRestart(step, m, stoppedByOther)
			case h.Running() || h.Replaced:
				s.skipRestart(step, m, startedByOther)
			default:
				s.finishRestart(m)
				s.join(step, id, m.id, "random", f)
			}
		}
	}
	if f.Down == 0 {
		startAll()
		return
	}
	for _, m := range who {
		s.locked(func() { m.isTaken = true })
		if h := s.history(m.id); h.Running() && (!f.Leave || h.Leaving == Never) {
			s.stopMember(step, m.id, f.Leave)
		}
	}
	s.actAt(s.Environment.Now()+f.Down, startAll)
}

func (s *Schedule) isStoppedForGood(m *restartee) (is bool) {
	s.locked(func() { is = m.isStoppedForGood(s.table.hostOfMember(m.id)) })
	return is
}

func (s *Schedule) skipRestart(step faultStep, m *restartee, which string) {
	s.finishRestart(m)
	s.warn(step.name() + " skipped a member " + which + ". Give the faults different members.")
}

func (s *Schedule) finishRestart(m *restartee) {
	s.locked(func() {
		h := s.table.hostOfMember(m.id)
		h.restarts = slices.DeleteFunc(h.restarts, func(other *restartee) bool { return other == m })
	})
}

// endLeaver ends the process of a member that was told to leave, even if it is still saying goodbye.
func (s *Schedule) endLeaver(step faultStep, id uint32) {
	h := s.history(id)
	if h.Leaving == Never || h.Crashed != Never {
		return
	}
	if h.Running() {
		s.locked(func() {
			s.Log.Add(Event{At: s.Environment.Now(), Kind: Stopped, Observer: id, Subject: id, Source: id, Cause: step.cause()})
		})
	}
	s.Environment.Crash(id)
}

func (s *Schedule) history(id uint32) (h History) {
	s.locked(func() { h = s.Log.Histories[id] })
	return h
}
