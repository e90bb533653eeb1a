package experiments

import (
	"context"
	"errors"
	"fmt"

	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/trial/events"
	"github.com/swimlab/swimlab/internal/worlds"
	"github.com/swimlab/swimlab/vivaldi"
)

// Event is something that happened in a trial. It matches a row of `repro trace --format jsonl`, and
// docs/events.md specifies each kind. An int field that doesn't apply is -1, because 0 is a valid member.
// Other fields that don't apply have their zero value. Later releases may add fields and kinds.
type Event struct {
	Time float64 // in seconds; under the vivaldi protocol, in the unit of the trial's curves
	Kind string  // the row's "event" field, such as "suspect", "remove" or "process_stop"

	Member      int    // the member that acts or is affected
	Process     int    // how often Member has restarted under the same name
	Subject     int    // the member that Member concludes something about
	State       string // Subject's new state in Member's list: "alive", "suspect", "dead" or "left"
	Incarnation int    // Subject's incarnation number, as Member knows it
	Source      int    // the member that made the statement first; equal to Member for its own decision
	Reason      string // why a process started or stopped, or why the trial ended
	Contact     int    // the member that a new process joins through
	Replaces    int    // the member whose place a new member takes

	Fault      string // the key of the fault that caused the event, such as "crash"
	FaultIndex int    // the fault's position in the definition, from 0
	Impairs    bool   // whether a "fault_start" stops Member from counting as healthy

	Name  string  // the name of a layer's value or mark, or of a dataset's node
	Value float64 // the value that a layer reported
	Text  string  // a description for people, whose wording may change

	Sender, Receiver int    // the two ends of a message
	Message          string // the message's type, such as "ping"
	MessageID        int    // shared by all events about one message
	Bytes            int    // the size of a sent message, if the trial models sizes
	Prober, Probe    int    // whose probe the message belongs to, and the probe's sequence number
	Updates          string // the membership updates in a sent message, such as "3:suspect:0 5:alive:2"

	Region, Role  string              // a Vivaldi node's region, and its role, such as "malicious"
	Coordinate    *vivaldi.Coordinate // Member's coordinate, in seconds; nil for an algorithm added with [Coordinates]
	ErrorMs       float64             // the median absolute error of Member's RTT predictions; NaN without peers
	RelativeError float64             // the median of those errors as fractions of the true RTTs; NaN without peers
	ErrorEstimate float64             // Vivaldi's own estimate of Member's relative error
}

// Events reruns the trial and returns its events in order, without messages and without the export's trial_start
// row. It returns an error unless the trial ran in the simulator. If the definition's run.pool key combines
// several simulations into each trial, Events returns only the first simulation's events.
func (t TrialResult) Events() ([]Event, error) { return t.replay(false) }

// EventsWithMessages is like [TrialResult.Events], but also reports when each message is sent, queued,
// received or dropped. A large cluster has millions of such events, which `repro trace` can stream instead.
func (t TrialResult) EventsWithMessages() ([]Event, error) { return t.replay(true) }

func (t TrialResult) replay(messages bool) ([]Event, error) {
	if t.cell == nil {
		return nil, errors.New("this TrialResult has no trial to rerun; use one from Results.Trials")
	}
	simulator, ok := t.cell.World.(*worlds.Simulation)
	if !ok {
		return nil, fmt.Errorf("world %s has no events; run the trial in the simulator", t.cell.World.Name())
	}
	release, err := useAdditions(t.additions)
	if err != nil {
		return nil, err
	}
	defer release()
	spec := t.cell.Spec
	spec.Seed = run.Seed(t.Seed)
	var list eventList
	if err := simulator.Events(context.Background(), spec, messages, &list); err != nil {
		return nil, err
	}
	return list, nil
}

// eventList is the [events.Sink] that keeps every event.
type eventList []Event

func (*eventList) Start(events.Header) error { return nil }

func (l *eventList) Write(e *events.Event) error {
	*l = append(*l, Event(*e))
	return nil
}
