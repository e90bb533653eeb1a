package scenario

import (
	"math/rand/v2"
	"slices"
)

// This file gives a joining member another contact if its first one stops, as a real agent tries its next seed.

// Redirector is an [Environment] whose members can change their contact while they join.
type Redirector interface {
	Redirect(id, contact uint32)
}

// joinPeriods is more protocol periods than a join needs to take effect when nothing goes wrong.
const joinPeriods = 3

// contactStream selects random numbers that nothing else draws, so that a trial without a stranded member doesn't depend on them.
const contactStream = 0x636f6e74616374

// joins follows the members that start during a trial. The schedule's lock guards it.
type joins struct {
	// pending has the cause of each running member's start, until the existing cluster admits or rejects the member.
	pending []*Cause
	// startNumber orders the members by their latest start, even within one instant. It is 0 for a founder's first process.
	startNumber []int
	starts      int
	rng         *rand.Rand
}

// watchJoins must be called before the first fault, with the log locked.
func (s *Schedule) watchJoins() {
	_, redirects := s.Environment.(Redirector)
	if !redirects || !slices.ContainsFunc(s.Faults, func(f Fault) bool { return f.Joiners() > 0 || f.Restart != nil }) {
		return
	}
	n := len(s.Log.Histories)
	j := &joins{pending: make([]*Cause, n), startNumber: make([]int, n), rng: rand.New(rand.NewPCG(s.Seed, contactStream))}
	s.joins = j
	s.Log.ListenFor(Of(Started, Joined, Excluded, Crashed, Stopped), j.applyEvent)
}

func (j *joins) applyEvent(e *Event) {
	switch e.Kind {
	case Started:
		j.starts++
		j.startNumber[e.Subject] = j.starts
		if e.Cause != nil && e.Cause.Contact != Nobody {
			j.pending[e.Subject] = e.Cause
		}
	case Joined:
		// A younger member proves nothing, because it may have joined through this one and share its isolation.
		start := j.pending[e.Observer]
		if start != nil && (e.Subject == start.Contact || j.startNumber[e.Subject] < j.startNumber[e.Observer]) {
			j.pending[e.Observer] = nil
		}
	case Excluded: // A rejection is an answer too, so the member stays alone by the protocol's decision.
		j.pending[e.Observer] = nil
	case Crashed, Stopped:
		j.pending[e.Subject] = nil
	}
}

// loseContact is called when a fault stops a member. Those that are still joining through it then try other members. A contact
// that the protocol itself shuts down is part of the result, and isn't replaced.
func (s *Schedule) loseContact(contact uint32) {
	if s.joins == nil {
		return
	}
	starts := map[uint32]*Cause{}
	var ids []uint32
	s.locked(func() {
		for id, start := range s.joins.pending {
			if start != nil && start.Contact == contact {
				ids, starts[uint32(id)] = append(ids, uint32(id)), start
			}
		}
	})
	for _, id := range ids {
		s.retryJoin(id, starts[id])
	}
}

// retryJoin has a member try another contact every few periods, until its join takes effect.
func (s *Schedule) retryJoin(id uint32, start *Cause) {
	s.actAt(s.Environment.Now()+joinPeriods*s.Log.Period, func() {
		j, contact, isPending := s.joins, uint32(Nobody), false
		s.locked(func() {
			if isPending = j.pending[id] == start; !isPending {
				return
			}
			isNoSeed := func(other uint32) bool { return j.pending[other] != nil || j.startNumber[other] >= j.startNumber[id] }
			seeds := slices.DeleteFunc(s.Log.Running(), isNoSeed)
			if len(seeds) == 0 { // The older members have all stopped, or are joining too.
				seeds = slices.DeleteFunc(s.Log.Running(), func(other uint32) bool { return other == id })
			}
			if len(seeds) > 0 {
				contact = seeds[j.rng.IntN(len(seeds))]
			}
		})
		if contact != Nobody {
			s.Environment.(Redirector).Redirect(id, contact)
		}
		if isPending {
			s.retryJoin(id, start)
		}
	})
}
