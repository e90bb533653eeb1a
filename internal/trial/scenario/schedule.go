package scenario

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
	"sync"
	"time"
)

// Environment is a world as a schedule of faults sees it.
type Environment interface {
	Now() time.Duration
	// At has f called at an instant, unless the trial is over by then.
	At(t time.Duration, f func())

	// Start starts the process of a new member, on the host of the member that it
	// replaces unless that is Nobody; false if it came too late. If that is the member itself, it is
	// started again as how says, which is nil where nobody is replaced.
	Start(id, replaces uint32, how *RestartFault) bool
	// Join has a member that was started join through another, or run alone if contact is Nobody.
	Join(id, contact uint32)
	// Leave has a member say goodbye; Crash ends its process without a word.
	Leave(id uint32)
	Crash(id uint32)
	// Impair has a member's process suffer a Pause, Slow, CPU, Behave or Clock until relieve is called, which
	// it isn't once the member has been started again.
	Impair(id uint32, f *Fault) (relieve func())
	// Rule has the network begin to keep some rules and no longer keep others.
	Rule(begin, end []*Rule)
}

// Blocker is an Environment in whose time members can be blocked in step. Others see to a Slow
// by themselves.
type Blocker interface {
	// Block holds a member's messages back until Unblock; blocks nest.
	Block(id uint32)
	Unblock(id uint32)
}

// Schedule has a scenario's faults happen, in the same way in every world: when, to whom,
// and what the log is told of it.
type Schedule struct {
	*Scenario
	Environment Environment
	Log         *Log
	Rng         *rand.Rand
	// Lock guards the log, the table of hosts and Rng; the Environment is called without it. nil in a world of one
	// goroutine.
	Lock sync.Locker
	// CrashesToCome counts the crash faults that have yet to happen.
	CrashesToCome int
	table         hostTable
	inForce       []*Rule
	toCome        []int         // of each fault, how many of its steps
	laid          bool          // see LayNetwork
	current       string        // key of the fault or rule that is being done
	unmet         string        // the first that could not be
	warnings      []string      // see Skipped
	idleChurn     []string      // the keys of the churn faults that have begun, but have yet to take a member
	churnUntil    time.Duration // when the last replacement of those that have begun is due
	acting        sync.Mutex    // see actAt
	joins         *joins        // nil if no member needs another contact
}

// NewSchedule returns the schedule of a scenario, with the log of its group. The other
// arguments are its fields.
func NewSchedule(s *Scenario, environment Environment, rng *rand.Rand, lock sync.Locker) *Schedule {
	l := NewLog(s.System.Members, s.Capacity())
	l.Period, l.Warmup = s.System.ProtocolPeriod, s.Run.Warmup
	takesBack := func(part Part) bool { return part.System.Precedence != "paper" }
	l.RemovalIsFinal = s.System.Precedence == "paper" && !slices.ContainsFunc(s.System.Mixed, takesBack)
	return &Schedule{Scenario: s, Environment: environment, Log: l, Rng: rng, Lock: lock, table: newHostTable(s)}
}

// At has f called at an instant, with the log locked.
func (s *Schedule) At(t time.Duration, f func()) { s.Environment.At(t, func() { s.locked(f) }) }

// Begin draws the time of every fault, and returns that of the first; Never without any.
func (s *Schedule) Begin() (first time.Duration) {
	first = Never
	s.LayNetwork()
	s.locked(s.watchJoins)
	s.toCome = make([]int, len(s.Faults))
	joiner := uint32(s.System.Members) // the next free number
	for i := range s.Faults {
		f := &s.Faults[i]
		id := joiner
		var at time.Duration
		s.locked(func() {
			at = f.At.Sample(s.Rng)
			if f.Crash != nil {
				s.CrashesToCome++
			}
		})
		first = min(first, at)
		kind := f.kind()
		joiner += uint32(kind.joiners)
		for k := range max(kind.steps, 1) {
			step := faultStep{Fault: f, index: i, key: "faults." + strconv.Itoa(i), joiner: id + uint32(k)}
			stepAt := at + time.Duration(k)*kind.every
			if f.Join != nil {
				s.locked(func() { s.table.hostOfMember(step.joiner).opensAt = stepAt })
			}
			s.step(i, stepAt, func() { kind.start(s, step) })
		}
	}
	return first
}

// step has a fault, or one of its joins, happen at an instant.
func (s *Schedule) step(fault int, at time.Duration, do func()) {
	s.locked(func() { s.toCome[fault]++ })
	s.actAt(at, func() {
		s.locked(func() {
			s.toCome[fault]--
			s.current = "faults." + strconv.Itoa(fault)
		})
		do()
	})
}

// actAt schedules a step that chooses, stops, or starts members. Such steps take turns, because a real process needs
// some time to start, during which a fault would miss it.
func (s *Schedule) actAt(t time.Duration, do func()) {
	s.Environment.At(t, func() {
		s.acting.Lock()
		defer s.acting.Unlock()
		do()
	})
}

// Unmet says what a trial that is over has left undone of its definition; nothing if it did all.
func (s *Schedule) Unmet() string {
	end := s.Environment.Now()
	late := slices.IndexFunc(s.toCome, func(steps int) bool { return steps > 0 })
	switch {
	case s.unmet != "":
		return s.unmet
	case late >= 0:
		progress := "before this fault started"
		if kind := s.Faults[late].kind(); s.toCome[late] < kind.steps {
			progress = fmt.Sprintf("after only %d of this fault's %d %ss", kind.steps-s.toCome[late], kind.steps, kind.key)
		}
		return fmt.Sprintf("faults.%d: the trial ended at %v, %s; start the fault earlier, increase run.duration, or remove run.stop_when", late, end.Round(time.Millisecond), progress)
	case end < s.Run.Warmup:
		return fmt.Sprintf("run.warmup: the trial ended at %v, during the warm-up; shorten the warm-up, or remove run.stop_when", end.Round(time.Millisecond))
	}
	return ""
}

// Skipped describes the faults that a finished trial didn't carry out in full, or did in a way that may surprise
// their author. Unlike [Schedule.Unmet], these can be intended or a matter of chance, so they only cause a warning.
func (s *Schedule) Skipped() []string {
	skipped := slices.Clone(s.warnings)
	for _, h := range s.table.hosts {
		for _, m := range h.restarts {
			skipped = append(skipped, m.key+".restart hadn't restarted all of its members when the trial ended. Use a longer run.duration.")
		}
	}
	for _, key := range s.idleChurn {
		skipped = append(skipped, key+".churn replaced no member. Use a higher rate, shorter lifetimes, or a longer run.")
	}
	slices.Sort(skipped)
	return slices.Compact(skipped)
}

func (s *Schedule) warn(why string) { s.locked(func() { s.warnings = append(s.warnings, why) }) }

// found notes if the present fault has fewer members than it wants. The log must be locked.
func (s *Schedule) found(members, wanted int, want string) {
	if members < wanted && s.unmet == "" {
		s.unmet = fmt.Sprintf("%s: at %v the fault found %d members, but needs %d; expected %s", s.current, s.Environment.Now().Round(time.Millisecond), members, wanted, want)
	}
}

func (s *Schedule) locked(f func()) {
	if s.Lock != nil {
		s.Lock.Lock()
		defer s.Lock.Unlock()
	}
	f()
}

// Tell writes into the log what happens to a member now.
func (s *Schedule) Tell(id uint32, what Kind, words string) {
	s.locked(func() { s.Log.Schedule(s.Environment.Now(), what, id, words) })
}

// end tells that a fault is over, unless its member has crashed meanwhile.
func (s *Schedule) end(cause *Cause, id uint32, words string) {
	s.locked(func() {
		if id == Nobody || s.Log.Histories[id].Crashed == Never {
			s.Log.Add(s.faultEvent(cause, id, FaultEnded, words))
		}
	})
}
