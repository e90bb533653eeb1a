package trial

import (
	"context"
	"io"
)

// World runs trials. Implementations are safe for concurrent use: the lab runs
// many trials of one World at a time.
type World interface {
	// Name is how definitions call the world: "simulation", "loopback".
	Name() string
	// Protocols lists what it can run: "swim", "heartbeat", "vivaldi".
	Protocols() []string
	// Measures lists what it can observe of a protocol, sorted by name.
	Measures(protocol string) []Measure
	// Package is the import path of the package that runs a protocol's trials. Its
	// code, and what it imports, is part of what names their results. A world whose
	// trials are recorded has none: "".
	Package(protocol string) string
	// DatasetNames lists the datasets a trial needs, without loading them.
	DatasetNames(Spec) []string
	// Check says whether the trial could run, before any trial does. Its
	// error is a *KeyError where one key is to blame.
	Check(Spec) error
	// Run runs the trial. It returns early with ctx's error when ctx ends.
	Run(ctx context.Context, spec Spec) (Observations, error)
}

// Recorded is a World whose trials never give the same result twice: it runs in real
// time, or draws from a source that no seed governs. The lab never runs one
// unasked. Its results are recordings: measured once, kept beside the definition
// with a note of where they come from, and drawn from there.
type Recorded interface {
	World
	// With says in one line what runs the trials: "hashicorp/memberlist v0.7.0".
	With() string
	// Alone says that a trial needs the machine for itself, because others beside
	// it would change what it observes.
	Alone() bool
}

// KeyChecker is a [Recorded] world that can reject unsupported keys without building or starting a program. Its
// Check may reject more.
type KeyChecker interface {
	CheckKeys(Spec) error
}

// Tracer is a World that can also write down what happened in a trial, for
// people to read.
type Tracer interface {
	World
	// Trace runs the trial and writes its story to w.
	Trace(ctx context.Context, spec Spec, opts TraceOptions, w io.Writer) error
}

// TraceOptions choose what a trace shows.
type TraceOptions struct {
	// Members keeps only lines that concern one of these members; nil keeps all.
	Members []int
	// Messages shows every message, not only what members concluded.
	Messages bool
	// Summary tells who is to blame for wrong accusations and how some of them came
	// about, in place of all that happened.
	Summary bool
	// Format is "jsonl" or "csv" for the rows of docs/events.md, and empty for text.
	Format string
	// Seed and Configuration identify the trial in the header. Seed is the number that --seed takes, not [Spec.Seed].
	Seed          int
	Configuration string
}

// Measure describes one observation a world can make.
type Measure struct {
	// Name is how definitions call it, in lower_snake.
	Name string
	// Unit is the unit of its values: "periods", "s", "ms", "1" for a pure number.
	Unit string
	// Doc says in one sentence what is counted, from when to when, by whom.
	Doc string
	// Series is true when the measure is a curve rather than values.
	Series bool
	// Map is true when the measure is places of nodes.
	Map bool
	// Requires lists what a definition must set up for the metric to have a value.
	Requires []Prerequisite
	// TimeAxis describes the x axis of a curve over time in a trial. It is nil for any other metric.
	TimeAxis func(Spec) TimeAxis
	// DescribesDataset reports whether the metric only describes a trial's fixed RTTs, so that every seed gives the same
	// values and one trial can decide a claim. It is nil for a metric of what a protocol does.
	DescribesDataset func(Spec) bool
	Traits           Traits
}

// DescribeMeasure returns a world's entry for a metric of a trial's protocol, or the zero value if it has none.
func DescribeMeasure(w World, spec Spec, name string) Measure {
	protocol, _ := spec.System["protocol"].(string)
	for _, m := range w.Measures(protocol) {
		if m.Name == name {
			return m
		}
	}
	return Measure{}
}

// Prerequisite is something that a metric needs from a definition.
type Prerequisite struct {
	// Text completes the sentence "It needs ...".
	Text  string
	IsMet func(Spec) bool
}

// TimeAxis is the x axis of a curve over time.
type TimeAxis struct {
	Label, Unit string
	// Scale tells apart axes whose units have the same name but differ in length, such as "5s periods".
	Scale string
	// PerSecond converts the time since the trial began to the axis's unit. It is 0 if there is no such conversion, as
	// on an axis that starts at each join.
	PerSecond float64
	// PerCount does the same for keys of the run section that are counts, such as attack_after.
	PerCount map[string]float64
	// StartsAtEvent marks an axis in seconds or protocol periods since each join or update.
	StartsAtEvent bool
	// Changes lists the faults of a Vivaldi trial in order. Those of a cluster follow from PerSecond and its definition.
	Changes []Change
	// AttackStart is where the malicious nodes of a Vivaldi trial begin to lie, or 0.
	AttackStart float64
}

// A Change is the start or the end of a fault on a [TimeAxis]. A point at From or later may show it, and one at To does.
type Change struct {
	From, To float64
	Until    float64 // the latest end of the fault that starts here, or To if nothing ends it
	// ActsUntil is like Until, but beyond the trial if nothing ends the fault, and 0 for a crash.
	ActsUntil float64
	IsEnd     bool
}
