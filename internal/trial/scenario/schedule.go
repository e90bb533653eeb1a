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
	// Join has a member that was started join through another.
	Join(id, contact uint32)
	// Leave has a member say goodbye; Crash ends its process without a word.
	Leave(id uint32)
	Crash(id uint32)
	// Impair has a member suffer a Pause, Slow, CPU, Behave or Clock until relieve is called.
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
	// Lock guards the log and Rng; the Environment is called without it. nil in a world of one
	// goroutine.
	Lock sync.Locker
	// CrashesToCome counts the crash faults that have yet to happen.
	CrashesToCome int
	inForce       []*Rule
	toCome        []int    // of each fault, how many of its steps
	occupants     []uint32 // under churn, who has the place of each founder
	laid          bool     // see LayNetwork
	current       string   // key of the fault or rule that is being done
	unmet         string   // the first that could not be
}

// NewSchedule returns the schedule of a scenario, with the log of its group. The other
// arguments are its fields.
func NewSchedule(s *Scenario, environment Environment, rng *rand.Rand, lock sync.Locker) *Schedule {
	l := NewLog(s.System.Members, s.Capacity())
	l.Period, l.Warmup = s.System.ProtocolPeriod, s.Run.Warmup
	return &Schedule{Scenario: s, Environment: environment, Log: l, Rng: rng, Lock: lock}
}

// At has f called at an instant, with the log locked.
func (s *Schedule) At(t time.Duration, f func()) { s.Environment.At(t, func() { s.locked(f) }) }

// LayNetwork puts the rules that always hold into force, once. Begin does it, unless a world
// wants to know them earlier.
func (s *Schedule) LayNetwork() {
	if s.laid {
		return
	}
	s.laid = true
	s.rule(s.Network.distances(len(s.Log.Histories)), nil)
	for i := range s.Network.Rules {
		s.current = fmt.Sprintf("network.rules.%d", i)
		_, rules := s.Network.Rules[i].rules(len(s.Log.Histories), s.choose, s.draw, "lost on the way")
		s.rule(rules, nil)
	}
}

// Begin draws the time of every fault, and returns that of the first; Never without any.
func (s *Schedule) Begin() (first time.Duration) {
	first = Never
	s.LayNetwork()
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
		joiner += uint32(f.Joiners())
		switch {
		case f.Join != nil:
			for k := range f.Join.Members {
				s.step(i, at+time.Duration(k)*f.Join.Every, func() {
					s.giveUpIfAlone(id+uint32(k), f.Join.GiveUpAfter)
					s.join(id+uint32(k), Nobody, f.Join.Via, nil)
				})
			}
		case f.Restart != nil:
			s.step(i, at, func() { s.restart(f.Restart, id) })
		case f.Churn != nil:
			s.step(i, at, func() { s.churn(f.Churn, id) })
		default:
			s.step(i, at, func() { s.happen(f) })
		}
	}
	return first
}

// step has a fault, or one of its joins, happen at an instant.
func (s *Schedule) step(fault int, at time.Duration, do func()) {
	s.locked(func() { s.toCome[fault]++ })
	s.Environment.At(at, func() {
		s.locked(func() {
			s.toCome[fault]--
			s.current = "faults." + strconv.Itoa(fault)
		})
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
		return fmt.Sprintf("faults.%d: the trial ended at %v, before this had happened; want it earlier, a longer run.duration, or no run.stop_when", late, end.Round(time.Millisecond))
	case end < s.Run.Warmup:
		return fmt.Sprintf("run.warmup: the trial ended at %v, before counting began; want a shorter one, or no run.stop_when", end.Round(time.Millisecond))
	}
	return ""
}

// found notes if the present fault has fewer members than it wants. The log must be locked.
func (s *Schedule) found(members, wanted int, want string) {
	if members < wanted && s.unmet == "" {
		s.unmet = fmt.Sprintf("%s: at %v it finds %d members, and needs %d; want %s", s.current, s.Environment.Now().Round(time.Millisecond), members, wanted, want)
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

func (s *Schedule) choose(t Target) (who []uint32) {
	s.locked(func() {
		var wanted int
		who, wanted = s.Log.Choose(s.Environment.Now(), t, s.Rng)
		s.found(len(who), wanted, "members that still run, or a fraction that comes to at least one")
	})
	return who
}

func (s *Schedule) draw() (x uint64) {
	s.locked(func() { x = s.Rng.Uint64() })
	return x
}

func (s *Schedule) rule(begin, end []*Rule) {
	if len(begin)+len(end) == 0 {
		return
	}
	s.locked(func() {
		s.inForce = append(slices.DeleteFunc(s.inForce, func(r *Rule) bool { return slices.Contains(end, r) }), begin...)
	})
	s.Environment.Rule(begin, end)
}

// happen lets a fault other than a join or restart happen now.
func (s *Schedule) happen(f *Fault) {
	switch {
	case f.Crash != nil:
		s.locked(func() { s.CrashesToCome-- })
		for _, id := range s.choose(*f.Crash) {
			s.Tell(id, Crashed, "crashes")
			s.Environment.Crash(id)
		}
	case f.Leave != nil:
		for _, id := range s.choose(*f.Leave) {
			s.Tell(id, Leaving, "leaves")
			s.Environment.Leave(id)
		}
	case f.Pause != nil:
		s.impair(f, f.Pause.Target)
	case f.CPU != nil:
		s.impair(f, f.CPU.Target)
	case f.Behave != nil:
		s.impair(f, f.Behave.Target)
	case f.Clock != nil:
		s.impair(f, f.Clock.Target)
	case f.Slow != nil:
		who := s.impair(f, f.Slow.Target)
		if environment, is := s.Environment.(Blocker); is {
			s.block(environment, who, f.Slow)
		}
	default:
		s.interfere(f)
	}
}

// impair has members suffer a fault for as long as it lasts.
func (s *Schedule) impair(f *Fault, t Target) []uint32 {
	begins, ends, lasts := f.Words()
	who := s.choose(t)
	for _, id := range who {
		if f.Behave != nil && *f.Behave.Healthy {
			s.locked(func() { s.Log.beginHarmless(s.Environment.Now(), id, begins) })
		} else {
			s.Tell(id, FaultBegan, begins)
		}
		if lasts == 0 {
			s.Environment.Impair(id, f)
			continue
		}
		relieve := make(chan func(), 1)
		s.Environment.At(s.Environment.Now()+lasts, func() {
			s.end(id, ends)
			(<-relieve)()
		})
		relieve <- s.Environment.Impair(id, f)
	}
	return who
}

// end tells that a fault is over, unless its member has crashed meanwhile.
func (s *Schedule) end(id uint32, words string) {
	s.locked(func() {
		if id == Nobody || s.Log.Histories[id].Crashed == Never {
			s.Log.Schedule(s.Environment.Now(), FaultEnded, id, words)
		}
	})
}

// block runs the cycles of Lifeguard's anomaly (§V): all its members in step.
func (s *Schedule) block(environment Blocker, who []uint32, f *SlowFault) {
	end := s.Environment.Now() + f.For
	var cycle func()
	cycle = func() {
		if s.Environment.Now() >= end {
			return
		}
		for _, id := range who {
			environment.Block(id)
		}
		s.Environment.At(min(s.Environment.Now()+f.Blocked, end), func() {
			for _, id := range who {
				environment.Unblock(id)
			}
			s.Environment.At(s.Environment.Now()+f.Normal, cycle)
		})
	}
	cycle()
}

// interfere puts the rules of a fault on the network, for a while or to the end.
func (s *Schedule) interfere(f *Fault) {
	begins, ends, lasts := f.Words()
	who, rules := f.Rules(len(s.Log.Histories), s.choose, s.draw)
	if f.Partition != nil {
		s.locked(func() { s.found(len(s.Log.Histories)-len(who), 1, "somebody on the other side of the partition") })
	}
	if f.Rule != nil && f.Rule.From == nil && f.Rule.To == nil {
		who = []uint32{Nobody} // it is about the network, and touches no member
	}
	for _, id := range who {
		s.Tell(id, FaultBegan, begins)
	}
	s.rule(rules, nil)
	if lasts == 0 {
		return
	}
	s.Environment.At(s.Environment.Now()+lasts, func() {
		s.rule(nil, rules)
		for _, id := range who {
			s.end(id, ends)
		}
	})
}

// restart starts processes again; new members are numbered from first.
func (s *Schedule) restart(f *RestartFault, first uint32) {
	var back []uint32
	again := func() {
		for k, old := range back {
			id := first + uint32(k)
			if f.SameName {
				id = old
			}
			s.join(id, old, "random", f)
		}
	}
	if f.Down == 0 {
		s.locked(func() {
			back = s.Log.Restart(f.Target)
			s.found(len(back), max(f.Members, len(f.IDs)), "members that have crashed by then, or down: 3s to end running ones first")
		})
		again()
		return
	}
	back = s.choose(f.Target)
	for _, id := range back {
		s.Tell(id, Crashed, "crashes")
		s.Environment.Crash(id)
	}
	s.Environment.At(s.Environment.Now()+f.Down, again)
}

// giveUpIfAlone ends a process that is about to join, unless it lists somebody after so long.
func (s *Schedule) giveUpIfAlone(id uint32, after time.Duration) {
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
			s.Tell(id, Crashed, "gives up joining")
			s.Environment.Crash(id)
		}
	})
}

// join starts a process that joins through a running member.
func (s *Schedule) join(id, replaces uint32, via string, how *RestartFault) {
	var contact uint32
	var somebody bool
	s.locked(func() { contact, somebody = s.Log.Contact(via, s.Rng) })
	words := fmt.Sprintf("joins through %d", contact)
	switch {
	case !somebody && replaces == Nobody:
		s.Tell(id, FaultSkipped, "finds nobody to join")
		return
	case !somebody:
		s.Tell(replaces, FaultSkipped, "restarts, but finds nobody to join")
		return
	case replaces == id:
		where := ""
		if how.NewAddress {
			where = " at a new address"
		}
		words = fmt.Sprintf("is restarted under its name%s, and %s", where, words)
	case replaces != Nobody:
		words = fmt.Sprintf("is %d restarted, and %s", replaces, words)
		s.locked(func() {
			s.Log.Histories[replaces].Replaced = true
			for _, r := range s.inForce { // it runs where the old one did
				r.move(id, replaces)
			}
		})
	}
	if s.Environment.Start(id, replaces, how) {
		s.Tell(id, Started, words)
		s.Environment.Join(id, contact)
	}
}
