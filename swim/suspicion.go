package swim

import (
	"slices"
	"time"
)

// suspicions are the suspects on a member's list, in the order in which they will be declared faulty
// (§4.2); of those due together, first suspected or confirmed is first.
type suspicions []suspicion

// suspicion is what is known of one. It fills a cache line.
type suspicion struct {
	deadline time.Duration
	began    time.Duration
	member   ID
	size     int32                    // of the group when it began; its time-out is of a group of that size
	by       [1 + MaxConfirmations]ID // who suspect it; those after the first are confirmations,
	count    uint8                    // as many as are known
}

// next is when the first of them runs out; never if there is none.
func (s suspicions) next() time.Duration {
	if len(s) == 0 {
		return never
	}
	return s[0].deadline
}

// find returns the place of a member's suspicion; -1 if there is none.
func (s suspicions) find(member ID) int {
	at := len(s) - 1 // updates are mostly about the latest
	for at >= 0 && s[at].member != member {
		at--
	}
	return at
}

func (s *suspicions) remove(member ID) {
	if at := s.find(member); at >= 0 {
		*s = slices.Delete(*s, at, at+1)
	}
}

// put adds a suspicion, in place of the one that there is about the member.
func (s *suspicions) put(x suspicion) {
	s.remove(x.member)
	at := len(*s)
	for at > 0 && (*s)[at-1].deadline > x.deadline {
		at--
	}
	*s = slices.Insert(*s, at, x)
}

// suspect starts the time-out of a suspicion that by has raised, Nobody if it is not known who.
func (n *Node) suspect(member, by ID, now time.Duration) {
	x := suspicion{member: member}
	if by != Nobody {
		x.by[0], x.count = by, 1
	}
	n.startSuspicion(x, now)
}

// startSuspicion gives a suspect its whole time from now on, in a group of the present size.
func (n *Node) startSuspicion(x suspicion, now time.Duration) {
	size := n.sizeInFormulas()
	x.began, x.size = now, int32(size)
	x.deadline = now + n.suspicionTimeout(size, x.confirmations())
	n.suspicions.put(x)
}

// suspicionTimeout is how long a suspicion lasts that began in a group of a size, with confirmations.
func (n *Node) suspicionTimeout(size, confirmations int) time.Duration {
	timeout := n.cfg.SuspicionTimeout(size)
	if f := n.policy.BaseTimeout; f != nil {
		timeout = f(size)
	}
	if f := n.policy.Confirmed; f != nil {
		return f(timeout, size, confirmations)
	}
	return timeout
}

// SuspicionTimeout is how long a member of a group of n stays suspected before
// it is declared faulty: SuspicionMult·⌈ln(n+1)⌉ protocol periods (§5, Figure 3(c)).
func (c Config) SuspicionTimeout(n int) time.Duration {
	if c.FixedSuspicionTimeout > 0 {
		return c.FixedSuspicionTimeout
	}
	return time.Duration(c.SuspicionMult * c.suspicionScale(n) * float64(c.ProtocolPeriod))
}

// suspicionExpired declares the suspect whose time is up faulty.
func (n *Node) suspicionExpired(now time.Duration, out *Output) {
	suspect := n.suspicions[0].member
	// First of all, so that nothing that the Table says can keep it due for ever.
	n.suspicions.remove(suspect)
	if e := n.table.Lookup(suspect); e.State == Suspect {
		n.decide(Update{Member: suspect, Incarnation: e.Incarnation, From: n.id, State: Faulty}, now, out)
	}
}
