package differential

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"time"
)

// history is what happens to a group, whoever its guest is.
type history struct {
	plain, wan, keyed, compress bool
	nat                         bool // all datagrams come from another address than their sender advertises
	// visitorKnowsProfile says that a visitor of a WAN group was told so.
	visitorKnowsProfile bool
	long                []bool // for each agent of the beginning: its address has 16 bytes
	steps               []step
}

type action string

const (
	leaves      action = "leaves"
	crashes     action = "crashes"
	returns     action = "returns" // or joins for the first time
	moves       action = "returns elsewhere"
	startsAlone action = "starts alone" // at its address, after it was forced to leave
	isForced    action = "is forced to leave"
	isPruned    action = "is pruned"
	tags        action = "changes its tag"
	pauses      action = "pauses"
	isCutOff    action = "is cut off"
	sendsEvents action = "sends events"
	allRestart  action = "restarts with all other agents" // at their addresses, without snapshots
	guestLeaves action = "sees the guest leave"
)

// step is something that an agent does, and the time that passes afterwards.
type step struct {
	agent  int
	does   action
	then   time.Duration // a pause, a cut or a restart of all lasts so long
	events int
	// withGuest: it joins through the guest, or the guest is on its side of the cut.
	withGuest bool
	long      bool // of an agent that is new
}

func (s step) String() string {
	text := fmt.Sprintf("a%d %s", s.agent, s.does)
	if s.events > 0 {
		text += fmt.Sprintf(" (%d)", s.events)
	}
	if s.withGuest {
		text += " with the guest"
	}
	return fmt.Sprintf("%s, %v", text, s.then)
}

func (h history) String() string {
	var steps []string
	for _, s := range h.steps {
		steps = append(steps, s.String())
	}
	return fmt.Sprintf("plain %v, WAN %v, keys %v, NAT %v, long addresses %v: %s",
		h.plain, h.wan, h.keyed, h.nat, h.long, strings.Join(steps, "; "))
}

const second = time.Second

// author writes a random history, in which every agent that goes comes back or stays away for good.
type author struct {
	history
	*rand.Rand
	gentle  bool
	running []int
	agents  int
}

// historyOf is the history of a seed. Odd seeds give gentle ones, which by memberlist's timeouts do no harm to a
// group of agents: pauses are shorter than a suspicion, nothing is cut, and a crash is declared before the return.
func historyOf(seed uint64) history {
	a := author{Rand: rand.New(rand.NewPCG(seed, 29)), gentle: seed%2 == 1}
	a.plain, a.wan, a.keyed, a.compress = a.IntN(4) == 0, a.IntN(3) == 0, a.IntN(4) == 0, a.IntN(8) == 0
	a.nat = *nat
	a.visitorKnowsProfile = a.IntN(3) == 0
	for range 1 + a.IntN(6) {
		a.long, a.running = append(a.long, a.IntN(2) == 0), append(a.running, a.agents)
		a.agents++
	}
	for range 1 + a.IntN(3) {
		a.episode()
	}
	if a.IntN(4) == 0 {
		a.add(step{agent: a.running[0], does: guestLeaves})
	}
	return a.history
}

func (a *author) add(s step) { a.steps = append(a.steps, s) }

// scaled is a time of the LAN's in the history's profile.
func (a *author) scaled(lan, wan time.Duration) time.Duration {
	if a.wan {
		return wan
	}
	return lan
}

func (a *author) between(least, most time.Duration) time.Duration {
	return (least + time.Duration(a.Int64N(int64(most-least)))).Round(100 * time.Millisecond)
}

func (a *author) episode() {
	at := a.IntN(len(a.running))
	who, calm := a.running[at], a.scaled(10*second, 30*second)
	declared, forgotten := a.scaled(40*second, 240*second), a.scaled(45*second, 110*second)
	if !a.gentle {
		calm = a.between(0, calm)
	}
	back := step{agent: who, does: []action{returns, moves}[a.IntN(2)], then: calm, withGuest: a.IntN(3) == 0}
	switch kind := a.IntN(9); {
	case kind == 0 || len(a.running) == 1 && kind < 6:
		a.add(step{agent: a.agents, does: returns, then: calm, withGuest: a.IntN(2) == 0, long: a.IntN(2) == 0})
		a.running, a.agents = append(a.running, a.agents), a.agents+1
	case kind <= 2:
		away := []time.Duration{3 * second, forgotten, forgotten}[a.IntN(3)]
		if !a.gentle {
			away = a.between(0, 2*forgotten)
		}
		a.add(step{agent: who, does: leaves, then: away})
		a.add(back)
	case kind == 3:
		away := declared + forgotten
		if !a.gentle {
			away = a.between(0, away)
		}
		a.add(step{agent: who, does: crashes, then: away})
		a.add(back)
	case kind == 4 && !a.plain:
		a.add(step{agent: who, does: crashes, then: declared})
		a.add(step{agent: who, does: []action{isForced, isPruned}[a.IntN(2)], then: forgotten})
		a.add(step{agent: who, does: startsAlone, then: 2 * time.Minute})
		a.running = append(a.running[:at], a.running[at+1:]...)
	case kind <= 5 && a.gentle:
		a.add(step{agent: who, does: pauses, then: a.scaled(2*second, 28*second)})
		a.add(step{agent: who, does: tags, then: calm})
	case kind <= 5:
		a.add(step{agent: who, does: pauses, then: a.between(second, a.scaled(20*second, 60*second))})
	case kind == 6 && !a.gentle:
		a.add(step{agent: who, does: isCutOff, then: a.between(second, 2*forgotten), withGuest: a.IntN(3) == 0})
	case kind == 7 && !a.plain:
		a.add(step{agent: who, does: sendsEvents, then: calm, events: []int{1, 20, 150}[a.IntN(3)]})
	case kind == 8 && !a.plain:
		down := []time.Duration{0, declared + forgotten}[a.IntN(2)]
		if !a.gentle {
			down = a.between(0, declared+forgotten)
		}
		a.add(step{agent: who, does: sendsEvents, then: calm, events: []int{1, 20}[a.IntN(2)]})
		a.add(step{agent: who, does: allRestart, then: down})
		a.add(step{agent: who, does: tags, then: calm})
	default:
		a.add(step{agent: who, does: tags, then: calm})
	}
}
