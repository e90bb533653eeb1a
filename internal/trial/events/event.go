// Package events exports a trial as flat rows of data. docs/events.md specifies the rows, and their names and
// meanings are permanent. Without them, a question that no built-in metric answers would require Go code,
// or parsing a trace's sentences.
//
// [Run] runs a cluster's trial and passes each [Event] to a [Sink]. A [Writer] is the sink that encodes JSON Lines
// or CSV. The rows are raw facts, except for each Vivaldi node's error, which can't be computed without the latency
// dataset. They take nothing from package measure, so they can be used to check it.
//
// # Rejected alternatives
//
//   - Nested objects, or a list of targets in a fault's row, don't fit CSV. With one row per target, a data frame can
//     join faults to members.
//   - Snapshots of the membership lists grow with the square of the cluster size, and miss short changes.
//   - Events aren't stored with the results, because they are far larger than the metrics, and a simulated trial can
//     be repeated exactly.
//   - The --seed flag takes a trial's number. Letting it also accept the 64-bit value derived from that number would
//     change the meaning of numbers that it already accepts.
package events

import (
	"time"

	"github.com/swimlab/swimlab/vivaldi"
)

// None is the value of an integer field that doesn't apply to an event.
const None = -1

// Event is one row. The public type experiments.Event has the same fields, and documents them.
type Event struct {
	Time float64
	Kind string

	Member, Process, Subject int
	State                    string
	Incarnation, Source      int
	Reason                   string
	Contact, Replaces        int

	Fault      string
	FaultIndex int
	Impairs    bool

	Name  string
	Value float64
	Text  string

	Sender, Receiver int
	Message          string
	MessageID, Bytes int
	Prober, Probe    int
	Updates          string

	Region, Role                          string
	Coordinate                            *vivaldi.Coordinate
	ErrorMs, RelativeError, ErrorEstimate float64
}

// New returns an event in which no other field applies yet.
func New(time float64, kind string) Event {
	return Event{
		Time: time, Kind: kind,
		Member: None, Process: None, Subject: None, Incarnation: None, Source: None, Contact: None, Replaces: None, FaultIndex: None,
		Sender: None, Receiver: None, MessageID: None, Bytes: None, Prober: None, Probe: None,
	}
}

// Header is what is known about a trial before it runs.
type Header struct {
	TimeUnit string
	// Members is the initial size of the cluster, and Capacity includes the members that join later.
	Members, Capacity int
	// Period is 0 if the trial runs Vivaldi without a membership protocol.
	Period, Warmup time.Duration
	// Dimensions is 0 if the trial has no coordinates, or those of a custom method.
	Dimensions int
}

// Sink receives a trial's header, and then its events in order. An error ends the trial.
type Sink interface {
	Start(Header) error
	// Write must copy the event to keep it.
	Write(*Event) error
}
