package scenario

import (
	"math"
	"time"
)

// Fault is one entry of the schedule: the time, and one of the things that can
// happen to members or to the network between them. In a definition:
//
//	faults:
//	  - {at: 60s, crash: {members: 1}}
//	  - {at: {uniform: [60s, 62s]}, slow: {members: 8, blocked: 2s, normal: 64ms, for: 120s}}
type Fault struct {
	// At is when it happens, drawn once a trial.
	At Distribution `key:"at"`

	// Crash ends processes for good, without a word.
	Crash *Target `key:"crash"`
	// Restart starts processes again, which join through a running member.
	Restart *RestartFault `key:"restart"`
	// Leave has members leave of their own will.
	Leave *Target `key:"leave"`
	// Join has new processes join the group.
	Join *JoinFault `key:"join"`
	// Churn has members depart and new ones take their places, again and again.
	Churn *ChurnFault `key:"churn"`
	// Pause stops whole processes for a while, as SIGSTOP does.
	Pause *PauseFault `key:"pause"`
	// Slow blocks a member's messages in cycles, in the way of Lifeguard's
	// evaluation, while its timers go on.
	Slow *SlowFault `key:"slow"`
	// CPU starves processes: they run and stall by turns of random length.
	CPU *CPUFault `key:"cpu_exhaustion"`
	// Behave has members run layers that the program adds.
	Behave *BehaveFault `key:"behave"`
	// Clock has members' clocks go wrong.
	Clock *ClockFault `key:"clock"`
	// Rule has the network treat messages from some members to others in its own way. The three
	// after it are short forms.
	Rule *RuleFault `key:"rule"`
	// Partition cuts the members chosen off from all others.
	Partition *TimedTarget `key:"partition"`
	// OneWay loses what some members send to others; the way back stays open.
	OneWay *OneWayFault `key:"one_way"`
	// Loss loses a share of the datagrams from, to, or from and to some members.
	Loss *LossFault `key:"loss"`

	duration *randomDuration // nil unless the fault's duration has yet to be drawn
	lengths  Distribution    // what its duration was drawn from, if anything
}

// Target says which members a fault is about: so many, or such a share, of
// those that are up and not already under a fault of this schedule, drawn at
// random; or those with the handles given, or of a site, that are up.
type Target struct {
	Members  int      `key:"members"`
	Fraction Fraction `key:"fraction"`
	IDs      []int    `key:"ids"`
	// Site is all that a site of the network has when the fault begins.
	Site string `key:"site"`
	// Overlap has members drawn from all that are up, those under other faults included.
	Overlap bool `key:"overlap"`

	siteMembers int // those that Site has at the start
}

// Named returns how many members the target names by their numbers, or by a site at the start of the trial.
func (t Target) Named() int { return len(t.IDs) + t.siteMembers }

func (t Target) isRandom() bool { return t.Named() == 0 }

// TimedTarget is a Target for a while; For 0 is to the end.
type TimedTarget struct {
	Target `key:",squash"`
	For    time.Duration `key:"for"`
}

// JoinFault has Members new processes join, one every Every, through Via: the
// first member ("first", the default) or any running one ("random").
type JoinFault struct {
	Members int           `key:"members"`
	Every   time.Duration `key:"every"`
	Via     string        `key:"via"`
	// GiveUpAfter ends a process that lists nobody so long after its start. 0 has it try for ever.
	GiveUpAfter time.Duration `key:"give_up_after"`
}

// PauseFault stops processes for For. With Suspend the machine sleeps, and their clocks stand
// still: Go's timers do not count the time (Linux: clock_gettime(2), CLOCK_MONOTONIC).
type PauseFault struct {
	Target  `key:",squash"`
	For     time.Duration `key:"for"`
	Suspend bool          `key:"suspend"`
}

// ClockFault has members' clocks jump ahead by Jump, and run at Speed times the right speed for
// For; 0 is to the end. They are those that timers go by, which never go back.
type ClockFault struct {
	Target `key:",squash"`
	Speed  float64       `key:"speed"`
	Jump   time.Duration `key:"jump"`
	For    time.Duration `key:"for" when:"speed"`
}

// SlowFault blocks messages for Blocked, lets them through for Normal, and so on
// for For, all members in step. What a member sends while blocked leaves, and
// what it is sent arrives, when the block ends.
type SlowFault struct {
	Target  `key:",squash"`
	Blocked time.Duration `key:"blocked"`
	Normal  time.Duration `key:"normal"`
	For     time.Duration `key:"for"`
	// WholeBlocks has the last block end as the others do, and not with For: it is the
	// one during which For is over, or the next.
	WholeBlocks bool `key:"whole_blocks"`
	// PerMessage is how long such a member takes to handle one message, so that
	// a short pause between two blocks is over before all is read that waits.
	PerMessage time.Duration `key:"per_message"`
	// PerSend is how long it takes to send one. Where both wait, it reads and sends by turns.
	PerSend time.Duration `key:"per_send" when:"per_message"`
	// PerUpdate is what each update on board adds to PerMessage.
	PerUpdate time.Duration `key:"per_update" when:"per_message"`
	// SendFirst has it read nothing while it has something to send, as a task that answers what it reads.
	SendFirst bool `key:"send_first" when:"per_send"`
	// StreamsApart gives each stream a task of its own: it takes no time, and waits behind no datagram.
	StreamsApart bool `key:"streams_apart" when:"per_message"`
	// DialWait is for how long at most an overdue probe's connection (system.fallback_dial) goes
	// unnoticed while the member has messages to read or send.
	DialWait time.Duration `key:"dial_wait" when:"per_message"`
	// PerCore members with successive numbers share a core: each message takes as many times as
	// long as there are slow members at work on it. 0 gives each a core.
	PerCore int `key:"per_core" when:"per_message"`
	// Backlog is how many messages may wait to be read; further datagrams are lost. 0 is any number.
	Backlog int `key:"backlog"`
}

// complete makes For the time to the end of the last block, with WholeBlocks.
func (f *SlowFault) complete() {
	if cycle := f.Blocked + f.Normal; f.WholeBlocks && cycle > 0 {
		f.For = f.Blocked + max(0, (f.For-f.Blocked+cycle-1)/cycle)*cycle
	}
}

// CPUFault stalls a process for times drawn from Stall, lets it run for times
// drawn from Run, and so on for For, each member by itself. It is the model for
// Lifeguard's Figure 1, where other work starves agents of the processor.
type CPUFault struct {
	Target `key:",squash"`
	// Preset names the times of a real case, see shortages. Run and Stall win over it.
	Preset string        `key:"preset"`
	Run    Distribution  `key:"run"`
	Stall  Distribution  `key:"stall"`
	For    time.Duration `key:"for"`
	// PerMessage is how long the process takes to handle a message while it
	// runs, one after the other; 0, the default, is no time. Timers do not
	// wait for messages: they fire as soon as the process runs.
	PerMessage time.Duration `key:"per_message"`
	// Backlog is how many messages wait to be handled at most; further
	// datagrams are lost. 0, the default, is any number.
	Backlog int `key:"backlog"`
}

// shortages are the times for which real processes ran and stalled.
var shortages = map[string]CPUFault{
	// Kubernetes' limit of 100m for a busy container: 10 ms in each period of 100 ms
	// (kernel.org: CFS bandwidth control).
	"cpu_quota": {Run: Constant(10 * time.Millisecond), Stall: Constant(90 * time.Millisecond)},
	// A Java process whose heap is nearly full: collections of 30 s, 25 to 40 s apart
	// (elastic/elasticsearch, issue 9212, comment of 9 July 2015).
	"garbage_collection": {Run: Uniform(25*time.Second, 40*time.Second), Stall: Uniform(29*time.Second, 32*time.Second)},
}

// complete takes from the preset what is not given.
func (f *CPUFault) complete() {
	p := shortages[f.Preset]
	if f.Run.Zero() {
		f.Run = p.Run
	}
	if f.Stall.Zero() {
		f.Stall = p.Stall
	}
}

// OneWayFault loses everything that From send to To for For; 0 is to the end.
type OneWayFault struct {
	From Target        `key:"from"`
	To   Target        `key:"to"`
	For  time.Duration `key:"for"`
}

// LossFault loses Rate of the datagrams of the members chosen, in Direction in,
// out or both, for For; 0 is to the end.
type LossFault struct {
	Target    `key:",squash"`
	Rate      Fraction      `key:"rate"`
	Direction string        `key:"direction"`
	For       time.Duration `key:"for"`
}

// Count is how many of n members the target means.
func (t Target) Count(n int) int {
	if t.Fraction > 0 {
		return int(math.Round(float64(t.Fraction) * float64(n)))
	}
	return t.Members
}
