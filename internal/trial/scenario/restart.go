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
	if f.Restart == nil || f.Restart.Down > 0 || len(f.Restart.IDs) > 0 {
		return nil
	}
	stopped := 0
	for _, other := range s.Faults {
		if other.Crash == nil && other.Leave == nil {
			continue
		}
		_, t := other.target()
		if t.Fraction > 0 || len(t.IDs) > 0 {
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
	who := s.chooseToRestart(step.Restart)
	s.locked(func() {
		for _, id := range who {
			s.restarting[id] = step.key
		}
	})
	if step.Restart.Every == 0 {
		s.restartTogether(step, who)
		return
	}
	for k, id := range who {
		turn := step
		turn.joiner += uint32(k)
		at := s.Environment.Now() + time.Duration(k)*step.Restart.Every
		s.locked(func() { s.turnAt[id] = at })
		s.Environment.At(at, func() { s.restartTogether(turn, []uint32{id}) })
	}
}

// chooseToRestart picks members that are already down where the fault allows that, and running ones for the rest.
func (s *Schedule) chooseToRestart(f *RestartFault) (who []uint32) {
	wanted, rest := max(f.Members, len(f.IDs)), f.Target
	if f.Fraction > 0 && f.mayFindLeavers {
		wanted = f.Count(s.System.Members)
	}
	s.locked(func() {
		var crashed, left []uint32
		for id, h := range s.Log.Histories {
			switch {
			case h.Replaced || len(f.IDs) > 0 && !slices.Contains(f.IDs, id):
			case h.Crashed != Never:
				crashed = append(crashed, uint32(id))
			case h.Leaving != Never && slices.Contains(s.leavers, uint32(id)):
				left = append(left, uint32(id))
			}
		}
		switch {
		case f.Down == 0:
			who = append(crashed, left...)
			s.found(len(who), wanted, "members that have crashed or left by then (to restart running members, add down: 3s)")
		case f.mayFindLeavers || len(f.IDs) > 0 && f.Site == "":
			who = left
		}
	})
	who = who[:min(len(who), wanted)]
	if f.Down == 0 || len(who) > 0 && len(who) == wanted {
		return who
	}
	if len(who) > 0 {
		rest.Members, rest.Fraction = wanted-len(who), 0
		rest.IDs = slices.DeleteFunc(slices.Clone(f.IDs), func(id int) bool { return slices.Contains(who, uint32(id)) })
	}
	running := slices.DeleteFunc(s.choose(rest), func(id uint32) bool { return slices.Contains(who, id) })
	return append(who, running...)
}

// restartTogether stops those of the members that are running, and starts them all after Down.
func (s *Schedule) restartTogether(step faultStep, who []uint32) {
	f := step.Restart
	startAll := func() {
		for _, id := range who {
			s.endLeaver(step, id)
		}
		for k, old := range who {
			id := step.joiner + uint32(k)
			if f.SameName {
				id = old
			}
			s.locked(func() {
				delete(s.restarting, old)
				delete(s.turnAt, old)
			})
			if h := s.history(old); h.Running() || h.Replaced {
				s.skip(step.key + ".restart skipped a member that another fault had already started again. Give the faults different members.")
				continue
			}
			s.join(step, id, old, "random", f)
		}
	}
	if f.Down == 0 {
		startAll()
		return
	}
	for _, id := range who {
		if h := s.history(id); h.Running() && (!f.Leave || h.Leaving == Never) {
			s.stopMember(step, id, f.Leave)
		}
	}
	s.Environment.At(s.Environment.Now()+f.Down, startAll)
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
