package sim

import (
	"time"

	"github.com/swimlab/swimlab/internal/shell"
	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/scenario"
	"github.com/swimlab/swimlab/swim"
)

// Steered is a trial whose caller injects faults from callbacks scheduled with [Steered.At]. A fault never changes the
// events before it, and without faults, the trial runs exactly as it would in an experiment.
type Steered struct {
	Log     *scenario.Log
	cluster *Cluster
	dropped map[uint64]bool // by the messages' serial numbers
}

// Steer sets up a simulated trial in which the caller injects faults and
// watches the members' state, as the interactive figures do. Start it with
// [Steered.Run].
func (w *World) Steer(spec trial.Spec) (*Steered, error) {
	c, err := w.cluster(spec)
	if err != nil {
		return nil, err
	}
	return &Steered{Log: c.log, cluster: c, dropped: map[uint64]bool{}}, nil
}

// At schedules f to run at the virtual time t.
func (s *Steered) At(t time.Duration, f func()) { s.cluster.at(t, f) }

// Crash ends a member's process.
func (s *Steered) Crash(id uint32) {
	s.cluster.tell(id, scenario.Crashed, "crashes")
	environment{s.cluster}.Crash(id)
}

// Restart restarts a crashed SWIM member under the same name, and makes it join through contact.
func (s *Steered) Restart(id, contact uint32) {
	s.cluster.restart(id, &scenario.RestartFault{SameName: true})
	s.cluster.tell(id, scenario.Started, "restarts under the same name")
	environment{s.cluster}.Join(id, contact)
}

// Impair applies a fault, such as a pause, to a member until relieve is called.
func (s *Steered) Impair(id uint32, f *scenario.Fault) (relieve func()) {
	begins, _ := f.Words()
	s.cluster.tell(id, scenario.FaultBegan, begins)
	return s.cluster.inThisLife(id, s.cluster.impair(id, f))
}

// Drop discards a unicast message that is in flight, and logs it as lost for the reason why.
func (s *Steered) Drop(m scenario.Message, why string) {
	s.dropped[m.Serial], m.Why = true, why
	s.Log.Pass(s.cluster.now, scenario.Lost, &m)
}

// Run runs the trial to its end. It calls watch for every member at the start, and after each event for the members
// whose state may have changed.
func (s *Steered) Run(watch func(now time.Duration, id uint32, state scenario.Snapshot)) {
	c, end := s.cluster, s.cluster.scenario.Run.Duration
	show := func(id uint32) {
		if m, is := c.members[id].node.(scenario.Inspectable); is {
			watch(c.now, id, m.Inspect(len(c.members)))
		}
	}
	showAll := func() {
		for id := range c.members {
			show(uint32(id))
		}
	}
	showAll()
	for e, ok := c.queue.pop(end); ok; e, ok = c.queue.pop(end) {
		c.now = e.at
		switch kind, slot := e.what&kindMask, e.what&^kindMask; {
		case kind == deliverEvent && s.dropped[c.slots[slot].serial]:
			c.release(slot)
		case kind == callEvent:
			c.processEvent(e.node, e.what)
			showAll()
		default:
			c.processEvent(e.node, e.what)
			show(e.node)
		}
	}
	c.now, c.log.End = end, end
}

// Inspect returns a snapshot of the member's probe state, membership list and
// suspicion timers, for display. It implements [scenario.Inspectable].
func (m *swimMember) Inspect(members int) scenario.Snapshot {
	timers := shell.TimersOf(&m.Node)
	s := scenario.Snapshot{
		NextPeriod: timers.NextPeriod, AwaitsAck: timers.Awaited != swim.Nobody,
		Incarnation: m.Incarnation(), HealthScore: m.HealthScore(), List: make([]scenario.ListEntry, members),
	}
	for id := range s.List {
		s.List[id].Entry = m.Lookup(swim.ID(id))
	}
	for _, suspicion := range timers.Suspicions {
		entry := &s.List[suspicion.Member]
		entry.Began, entry.Deadline, entry.Confirmations = suspicion.Began, suspicion.Deadline, suspicion.Confirmations
	}
	return s
}
