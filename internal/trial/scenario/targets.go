package scenario

import (
	"fmt"
	"slices"
	"time"
)

// This file is whom a schedule concerns, as the log's histories and the table of hosts have it: the same in
// every world.

// Schedule takes in what the schedule does to a member.
func (l *Log) Schedule(now time.Duration, what Kind, id uint32, words string) {
	l.Add(Event{At: now, Kind: what, Observer: Nobody, Subject: id, Source: Nobody, Words: words})
}

// skippedByFault is what the log says of a member that a fault names, but that isn't running.
const skippedByFault = "is not running, so a fault skips it"

// choose returns the running members that a fault is about, in the order of their numbers. It logs the words absent for
// each member that the target names, but that isn't running.
func (s *Schedule) choose(t Target, absent string) (who []uint32) {
	s.locked(func() {
		now, wanted := s.Environment.Now(), 1 // of a site, whoever runs there
		for _, id := range s.named(t) {
			if s.Log.Histories[id].Running() {
				who = append(who, uint32(id))
				continue
			}
			s.Log.Schedule(now, FaultSkipped, uint32(id), absent)
			if t.Site == "" && s.unmet == "" {
				s.unmet = fmt.Sprintf("%s: member %d isn't running at %v; choose another member, or a time when this member is running",
					s.current, id, now.Round(time.Millisecond))
			}
		}
		if t.isRandom() {
			who, wanted = s.drawMembers(t)
		}
		s.found(len(who), wanted, "enough running members, and a fraction large enough to select at least one")
	})
	slices.Sort(who)
	return who
}

// named returns the members that a target names. Those of a site are the latest member of each host, and any
// earlier one that is still leaving. The log must be locked.
func (s *Schedule) named(t Target) (ids []int) {
	if t.Site == "" {
		return t.IDs
	}
	site := s.Network.siteIndex(t.Site)
	for id, history := range s.Log.Histories {
		if h := s.table.hostOfMember(uint32(id)); h.site == site && (h.current.member == uint32(id) || history.Running()) {
			ids = append(ids, id)
		}
	}
	return ids
}

// drawMembers draws from the members that no fault has targeted, or from all that run if faults may overlap.
// wanted is how many the target asks for; a fraction above 0 asks for one at least. The log must be locked.
func (s *Schedule) drawMembers(t Target) (able []uint32, wanted int) {
	running := 0
	for id, h := range s.Log.Histories {
		if h.Running() {
			running++
		}
		if h.Healthy() && !h.Hit || t.Overlap && h.Running() {
			able = append(able, uint32(id))
		}
	}
	s.Rng.Shuffle(len(able), func(i, j int) { able[i], able[j] = able[j], able[i] })
	able = able[:min(t.Count(running), len(able))]
	if wanted = t.Count(running); t.Fraction > 0 {
		wanted = max(wanted, 1)
	}
	return able, wanted
}

// awaitedAt returns the members of a target's site that are down, but that a restart or churn is due to bring back.
func (s *Schedule) awaitedAt(t Target) (down []uint32) {
	if t.Site == "" {
		return nil
	}
	s.locked(func() {
		for _, id := range s.named(t) {
			if !s.Log.Histories[id].Running() && s.table.hostOfMember(uint32(id)).isAwaited() {
				down = append(down, uint32(id))
			}
		}
	})
	return down
}

// chooseContact picks the member through which another joins: the first one as long as it
// runs, or any running one if via is "random". It returns Nobody if there is none. The log must be locked.
func (s *Schedule) chooseContact(via string, avoidLeavers bool) uint32 {
	l := s.Log
	if via != "random" && l.Histories[0].Running() {
		return 0
	}
	running := slices.DeleteFunc(l.Running(), func(id uint32) bool { return avoidLeavers && l.Histories[id].Leaving != Never })
	if len(running) == 0 {
		return Nobody
	}
	if staying := slices.DeleteFunc(slices.Clone(running), s.stopsSoon); len(staying) > 0 {
		running = staying
	}
	return running[s.Rng.IntN(len(running))]
}

// stopsSoon reports whether a rolling restart may stop a member before it can introduce a new one to the others.
func (s *Schedule) stopsSoon(id uint32) bool {
	return slices.ContainsFunc(s.table.hostOfMember(id).restarts, func(m *restartee) bool {
		return m.id == id && m.turnAt-s.Environment.Now() < s.System.ProtocolPeriod
	})
}

// Running lists the members that are.
func (l *Log) Running() []uint32 {
	var ids []uint32
	for id, h := range l.Histories {
		if h.Running() {
			ids = append(ids, uint32(id))
		}
	}
	return ids
}
