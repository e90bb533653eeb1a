package essay

import (
	"cmp"
	"slices"
	"time"

	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/added"
	"github.com/swimlab/swimlab/internal/trial/scenario"
	_ "github.com/swimlab/swimlab/internal/worlds/detectors" // registers the protocol heartbeat
	"github.com/swimlab/swimlab/internal/worlds/sim"
)

// The conditions of a member's process.
const (
	healthy    = "healthy"
	crashed    = "crashed"
	stalled    = "stalled"
	overloaded = "overloaded"
)

// group applies the reader's actions to a trial in the simulator.
type group struct {
	*recorder
	trial *sim.Steered
	isCut map[[2]int]bool // whether a link is down now; it has a key for every link that any action cuts
	// changes counts how often each member's condition has changed.
	changes []int
}

// run simulates the figure's cluster with the reader's actions in list (see
// [Run]), and returns what happened for the page to animate.
func (f groupFigure) run(list string) (*GroupRun, error) {
	verbs := slices.Concat(f.verbs, []string{"crash", "cut", "mend", "drop"})
	actions, last, err := parseActions(list, verbs, f.members)
	if err != nil {
		return nil, err
	}
	world := sim.NewWorld(nil)
	if protocol := f.system["protocol"].(string); protocol != "swim" {
		world = sim.WorldOf(nil, added.DetectorOf(protocol))
	}
	steered, err := world.Steer(trial.Spec{
		Experiment: "essay", World: "simulation", Seed: groupSeed,
		System:  f.system.with(system{"members": f.members, "protocol_period": period.String()}),
		Network: map[string]any{"latency": latency.String()},
		Run:     map[string]any{"duration": (last + aftermath).String()},
	})
	if err != nil {
		return nil, err
	}
	g := &group{recorder: newRecorder(steered.Log), trial: steered, isCut: map[[2]int]bool{}, changes: make([]int, f.members)}
	for _, a := range actions {
		switch a.verb {
		case "cut":
			g.isCut[a.link()] = false
		case "split":
			g.setPartition(false)
		}
		steered.At(a.at, func() { err = cmp.Or(err, g.apply(a)) })
	}
	steered.Log.OnMessage(scenario.Sent, g.loseAtCut)
	steered.Run(g.recordState)
	if err != nil {
		return nil, err
	}
	run := g.finish()
	run.End, run.Verbs, run.Incarnations = steered.Log.End.Seconds(), verbs, f.system["suspicion"] == true
	run.Tasks = judgeTasks(f.tasks, run)
	return run, nil
}

// apply does an action, or says why it is impossible at its time.
func (g *group) apply(a action) error {
	if a.verb == "split" || a.verb == "repair" {
		g.setPartition(a.verb == "split")
		g.recordEvent(a.at, a.verb, 0, 0)
		return nil
	}
	id := a.args[0]
	switch a.verb {
	case "cut", "mend":
		g.isCut[a.link()] = a.verb == "cut"
		g.recordEvent(a.at, a.verb, a.link()[0], a.link()[1])
	case "drop":
		if !g.dropMessage(id, "dropped") {
			return a.refuse("a message that is on its way at that time")
		}
		g.recordEvent(a.at, a.verb, int(g.messages[id].From), int(g.messages[id].To))
	case "crash":
		if g.conditions[id] == crashed {
			return a.refuse("a member that is running")
		}
		g.setCondition(a.at, id, crashed)
		g.trial.Crash(uint32(id))
	case "revive":
		if g.conditions[id] != crashed {
			return a.refuse("a crashed member")
		}
		g.setCondition(a.at, id, healthy)
		g.trial.Restart(uint32(id), uint32(g.chooseContact(id)))
	case "stall":
		return g.impair(a, stalled, stallTime, &scenario.Fault{Pause: &scenario.PauseFault{}})
	case "overload": // Reading one message takes as long as the whole overload, while the timers go on.
		return g.impair(a, overloaded, overloadTime, &scenario.Fault{Slow: &scenario.SlowFault{PerMessage: overloadTime}})
	}
	return nil
}

// crossesPartition reports whether a "split" action separates two members. It divides a cluster into its first and second half.
func crossesPartition(a, b, members int) bool { return (a < members/2) != (b < members/2) }

// setPartition cuts or restores every link between the two halves of the cluster.
func (g *group) setPartition(isCut bool) {
	for b := range g.conditions {
		for a := range b {
			if crossesPartition(a, b, len(g.conditions)) {
				g.isCut[linkBetween(a, b)] = isCut
			}
		}
	}
}

// chooseContact picks the member through which a revived one joins: if possible a running one that it can reach,
// and of those a healthy one.
func (g *group) chooseContact(id int) int {
	for _, wanted := range []string{healthy, stalled, overloaded} {
		for other, condition := range g.conditions {
			if other != id && condition == wanted && !g.isCut[linkBetween(id, other)] {
				return other
			}
		}
	}
	return (id + 1) % len(g.conditions)
}

// setCondition records for the page that a member is now healthy, crashed,
// stalled or overloaded. It doesn't inject the fault.
func (g *group) setCondition(now time.Duration, id int, condition string) {
	g.conditions[id] = condition
	g.changes[id]++
	g.recordEvent(now, condition, id, id)
}

// impair stalls or overloads a healthy member by injecting fault, and schedules its recovery.
func (g *group) impair(a action, condition string, lasts time.Duration, fault *scenario.Fault) error {
	id := a.args[0]
	if g.conditions[id] != healthy {
		return a.refuse("a healthy member, but %d is %s", id, g.conditions[id])
	}
	g.setCondition(a.at, id, condition)
	relieve, changes := g.trial.Impair(uint32(id), fault), g.changes[id]
	// It ends a nanosecond early, so that an action at the instant of recovery finds the member healthy.
	end := a.at + lasts - 1
	g.trial.At(end, func() {
		if g.changes[id] == changes { // It has not crashed meanwhile.
			g.setCondition(end, id, healthy)
			relieve()
		}
	})
	return nil
}

// loseAtCut loses a message if its link is cut when it is halfway, where the page draws the cut.
func (g *group) loseAtCut(now time.Duration, m *scenario.Message) {
	link, index := linkBetween(int(m.From), int(m.To)), int(m.Serial)-1
	if _, ever := g.isCut[link]; ever {
		g.trial.At(now+latency/2, func() {
			if g.isCut[link] {
				g.dropMessage(index, "cut")
			}
		})
	}
}

// dropMessage drops a message if it is still in flight, and reports whether it was.
func (g *group) dropMessage(index int, why string) bool {
	if index < 0 || index >= len(g.messages) || min(g.messages[index].Arrived, g.messages[index].Lost) != scenario.Never {
		return false
	}
	g.trial.Drop(g.messages[index].Message, why)
	return true
}
