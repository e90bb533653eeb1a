package experiments

import (
	"math/rand/v2"
	"time"

	"github.com/swimlab/swimlab/internal/trial/added"
	"github.com/swimlab/swimlab/internal/trial/scenario"
	"github.com/swimlab/swimlab/internal/worlds"
	"github.com/swimlab/swimlab/swim"
	"github.com/swimlab/swimlab/vivaldi"
)

// Addition is an extension that experiment definitions can refer to by name. Create one with [Layer],
// [CoordinateLayer], [Policy], [Detector], [Measure], [Coordinates] or [World], and pass it to [Main] or [Run].
//
// Each extension takes a struct of default settings. A field tagged `key:"gain"` can be set with the YAML
// key gain. If the struct has a method Check() error, it's called before any trial runs.
//
// Each trial gets a deep copy of the settings, which its members share. Layers are the exception: each member's
// layer gets its own copy.
//
// The copy includes unexported maps and slices, but a pointer in a field that YAML can't set is an error, so keep
// large tables and anything that you compare by address in package variables.
//
// These are shared instead: functions, channels, the unexported fields of other packages' types, and a struct that
// contains a lock and is reached through an unexported pointer.
type Addition struct{ added added.Addition }

// Member describes the simulated member for which a [Policy] or a [Detector] is being created.
type Member struct {
	ID      swim.ID
	Rand    *rand.Rand  // the only random source that the extension may use
	Members int         // the initial cluster size; members with this ID or higher join later
	Config  swim.Config // for a Detector, only ProtocolPeriod is set
	// Site returns the name of a member's site, or "" if the definition has no network.sites.
	Site func(swim.ID) string
	// RoundTrip returns the true mean round-trip time between two members, ignoring faults.
	RoundTrip func(a, b swim.ID) time.Duration
}

// Layer adds middleware between a SWIM member and the network, to change the protocol or to inject a fault.
// See [swim.Layer] for the hooks. Layers run in the simulator and on real processes (the loopback world).
// Enable one by listing its name in an experiment definition:
//
//	system: {layers: [candid, {damping: {half_life: 2m}}]}                                 # all members
//	system: {mixed: [{members: 8, layers: [candid]}]}                                      # some of them
//	faults: [{at: 5s, behave: {members: 2, for: 30s, layers: [liar], healthy: false}}]     # as a fault
//
// newLayer is called for each member, with that member's own copy of the settings. It's also called once before
// the first trial, so that an error stops the run early.
func Layer[K any](name string, defaults K, newLayer func(*K, *swim.Env) (swim.Layer, error)) Addition {
	return Addition{added.Layer(name, defaults, newLayer)}
}

// CoordinateLayer adds middleware that changes or attacks Vivaldi. See [vivaldi.Layer] for the hooks. newLayer is
// called as for a [Layer]. If SWIM members keep coordinates (system.coordinates), enable it in the same lists
// as a Layer. With the vivaldi protocol, use one of these:
//
//	system: {layers: [newton]}                                      # all nodes
//	system: {attack: {kind: layers, layers: [frog], share: 0.2}}    # malicious nodes, from run.attack_after on
func CoordinateLayer[K any](name string, defaults K, newLayer func(*K, *vivaldi.Env) (vivaldi.Layer, error)) Addition {
	return Addition{added.CoordinateLayer(name, defaults, newLayer)}
}

// Policy adds a [swim.Policy], which changes how members time their probes and suspicions, and whom they contact.
// To enable it, set system.policies.NAME to true or to its settings. Policies run only in the simulator.
// Prefer a [Layer] unless you need the true sites or round-trip times in [Member].
func Policy[K any](name string, defaults K, policy func(*K, Member) swim.Policy) Addition {
	return Addition{added.Policy(name, defaults, policy, func(keys *K, m scenario.Self) swim.Policy { return policy(keys, Member(m)) })}
}

// Detector adds a failure detector that replaces SWIM in the simulator. Select it with system.protocol: NAME, and
// put its settings directly under system. process is called to create each member.
//
// To modify SWIM, write a [Layer] instead. A Detector that wraps a [swim.Node] lacks the built-in protocol's presets,
// TCP model and message sizes, so faults affect it differently, and the run prints a warning.
func Detector[K any](protocol string, defaults K, process func(*K, Member) Process) Addition {
	return Addition{added.Detector(protocol, defaults, process, func(keys *K, m scenario.Self) scenario.Member { return process(keys, Member(m)) })}
}

// Process is one member of a [Detector]. It's a state machine: the simulator calls one method at a time with the
// simulated time, and the process responds by writing messages and membership changes to out.
type Process interface {
	// Start initializes one of the initial members, which all know each other. Its first protocol period
	// starts at the time first.
	Start(first time.Duration)
	// Join initializes a member that starts later, and knows only the member contact.
	Join(now time.Duration, contact uint32, out *Output)
	// Leave starts a graceful departure. When it finishes, the process must report swim.Stopped with out.Conclude.
	Leave(now time.Duration, out *Output)
	// Handle receives the content that another member passed to out.Send.
	Handle(now time.Duration, from uint32, content any, out *Output)
	// Tick runs the timers that are due. Afterward, Deadline must be later than now.
	Tick(now time.Duration, out *Output)
	// Deadline returns when to call Tick next, or math.MaxInt64 if no timer is set.
	Deadline() time.Duration
	// Stopped reports whether the process has shut itself down, for example after leaving.
	Stopped() bool
}

// Blocker is an optional interface for a [Process] that models blocking sends, like memberlist's. The "slow" fault
// calls BlockSends when it starts to hold back the member's messages, and UnblockSends when it releases them.
// Without these methods, the process keeps running while its messages wait, which gives SWIM many more
// false positives.
type Blocker interface {
	BlockSends()
	UnblockSends(now time.Duration, out *Output)
}

// Output collects a [Process]'s messages and membership changes. Use these two methods:
//
//	Send(to uint32, content any, bytes int)         // don't modify content afterward
//	Conclude(what swim.EventKind, by, about uint32) // by is the member that decided it
//
// The membership metrics depend on what you report with Conclude. Report swim.ProbeFailed and swim.DeclaredFaulty
// when the member declares another dead, swim.Joined when it adds one to its list, and swim.Departed when it
// learns that one has left.
type Output = scenario.Output

// Measure adds a metric for the simulator and the loopback world. Enable it with measure: [NAME], and put its
// settings under run.measures.NAME. `repro measures` shows unit and doc.
//
// listen is called before each trial to subscribe to events. It returns a function that is called when the
// trial ends, and that returns the trial's values. For the time until an event, use [WaitingTime] instead,
// and for a value over time, [CurveOverTime].
func Measure[K any](name, unit, doc string, defaults K, listen func(*K, Trial) func() []float64) Addition {
	return Addition{added.Measure(name, unit, doc, defaults, listen, func(keys *K, t added.Trial) func() []float64 { return listen(keys, Trial(t)) })}
}

// WaitingTime is a [Measure] of the time until an event that may not come before the trial ends.
//
// The function that listen returns gives the times of the events that came, and for each other event how long it was
// watched, in the same unit. Confidence intervals and claims then allow for any later time of those events.
func WaitingTime[K any](name, unit, doc string, defaults K, listen func(*K, Trial) func() (times, watched []float64)) Addition {
	begin := func(keys *K, t added.Trial) func() ([]float64, []float64) { return listen(keys, Trial(t)) }
	return Addition{added.WaitingTime(name, unit, doc, defaults, listen, begin)}
}

// CurveOverTime is a [Measure] that is a curve, which a figure draws with kind: curve, and at() and crossing() read.
//
// The function that listen returns gives the value now. It's called every second from 0, including the warm-up, and once
// more when the trial ends. With the vivaldi protocol, the curve has the points of error_over_time instead, and at()
// interpolates between them. To start the curve later, return NaN until its first value. A NaN after that is an error.
func CurveOverTime[K any](name, unit, doc string, defaults K, listen func(*K, Trial) func() float64) Addition {
	begin := func(keys *K, t added.Trial) func() float64 { return listen(keys, Trial(t)) }
	return Addition{added.CurveOverTime(name, unit, doc, defaults, listen, begin)}
}

// Trial lets a custom metric ([Measure]) observe a running trial. For a finished trial, see [TrialResult].
// The On functions also report what happens during the warm-up, so compare the time with Warmup to exclude it.
//
// On real processes, Site, RoundTrip, Node and OnMessage aren't available, and events from different members
// can arrive slightly out of order.
//
// With the vivaldi protocol, OnEvent, OnEventBy and OnMessage aren't available. Period is one second, in which
// every node takes its turn to sample. Site returns the node's region in the dataset. RoundTrip returns the
// current round-trip time without noise, or 0 if the dataset lacks the pair.
type Trial struct {
	// Period is the protocol period, and Warmup is the time at which the warm-up (run.warmup) ends.
	Period, Warmup time.Duration
	// Site and RoundTrip describe the network, as in [Member], but RoundTrip includes the delays of the faults in force.
	Site      func(swim.ID) string
	RoundTrip func(a, b swim.ID) time.Duration
	// Running lists the members that have started, and have neither crashed nor stopped.
	Running func() []swim.ID
	// Node returns a running member's state, which you must not modify. It returns nil unless the protocol is swim.
	Node func(swim.ID) *swim.Node
	// Every calls look when the warm-up ends, and then once per interval.
	Every func(interval time.Duration, look func(now time.Duration))
	// OnEvent calls hear for each event of one kind, such as "probe failed", "suspected", "declared faulty",
	// "refuted" or "joined", in which observer concludes something about subject. For "crashed" and "started",
	// observer is swim.Nobody. These names differ from those of an exported [Event].
	OnEvent func(kind string, hear func(now time.Duration, observer, subject swim.ID))
	// OnEventBy is like OnEvent, but also passes the member that made the statement first. For "declared faulty",
	// author equals observer if the observer's own timeout expired. For "fault began" and "fault ended", fault
	// is a description such as "is paused".
	OnEventBy func(kind string, hear func(now time.Duration, observer, subject, author swim.ID, fault string))
	// OnMessage calls hear for each message that is sent. For SWIM, content is a *swim.Message that is valid only
	// during the call, and bytes is set only if the definition has system.wire.codec.
	OnMessage func(hear func(now time.Duration, from, to swim.ID, bytes int, content any))
	// OnEmit calls hear for each value that a layer reports under name with Env.Emit or [swim.Env.Mark].
	// For SWIM, `repro trace` shows the names in use. The run prints a warning if no trial emits the name.
	OnEmit func(name string, hear func(now time.Duration, by, about swim.ID, value float64))
	// Now returns the time since the trial began. After the trial, it returns the time at which the trial ended.
	Now func() time.Duration
	// Healthy reports whether a member is running and no fault has targeted it so far, other than a behave
	// fault with healthy: true. With the vivaldi protocol, a malicious node is never healthy.
	Healthy func(swim.ID) bool
	// Coordinate returns the coordinate that a member shows to its application. For a real process, it's the last
	// one reported. It requires the vivaldi protocol or system.coordinates.
	Coordinate func(swim.ID) vivaldi.Coordinate
	// Predict returns the round-trip time that those coordinates predict between two members. Unlike Coordinate,
	// it also works with an algorithm added with [Coordinates], where it's the mean of both directions.
	Predict func(a, b swim.ID) time.Duration
}

// Coordinates adds a latency prediction algorithm that replaces Vivaldi and receives the same samples. start is
// called once per trial. Select it with system.protocol: vivaldi and system.method: NAME, and put its settings under
// system.methods.NAME. To modify Vivaldi, write a [CoordinateLayer] instead.
func Coordinates[K any](method string, defaults K, start func(keys *K, nodes int, rng *rand.Rand) Embedding) Addition {
	return Addition{added.Coordinates(method, defaults, start, func(keys *K, nodes int, rng *rand.Rand) added.Embedding { return start(keys, nodes, rng) })}
}

// Embedding holds the state of a [Coordinates] algorithm for all nodes of one trial. Nodes are numbered from 0.
type Embedding interface {
	// Sample updates the state with a round-trip time that node has measured to peer.
	Sample(node, peer int, rtt time.Duration)
	// Predict estimates the round-trip time between two nodes. Metrics use the mean of both directions.
	Predict(from, to int) time.Duration
}

// PeerChooser is an optional interface for an [Embedding] that decides which peers its nodes sample.
type PeerChooser interface {
	// ChoosePeer is called before each Sample, and returns the peer that node measures instead of usual.
	// The result must be in peers, a sorted list of those that system.pattern allows now, which is valid only
	// during the call. With pattern: random, it has every node that has joined and has a measured round-trip time.
	ChoosePeer(node, usual int, peers []int) int
}

// World adds a backend that runs trials in an external [Program], such as another simulator. Select it with
// worlds: [NAME], and put its settings under system. `repro run --rerecord` runs the trials, and saves the
// results as a recording next to the experiment definition.
func World[K any](name string, defaults K, program Program) Addition {
	return Addition{worlds.OfProgram(name, defaults, worlds.Program(program))}
}

// Program describes the external program of a [World]. For each request, repro starts the program in the workspace,
// writes one line of JSON to its standard input, and reads one line from its standard output. A "check" request
// validates a configuration, and a "run" request runs one trial:
//
//	→ {"check": {"system": {…}, "network": {…}, "faults": […], "run": {…}, "measure": […]}}
//	← {}   or   {"error": {"key": "faults.0", "message": "…", "want": "…"}}
//	→ {"run": {…, "seed": 1}}
//	← {"observations": {"samples": {"first_detection": [1.5]}}}
//
// The world's trials stay cached until one of these changes:
//
//   - The command, its executable, or Version.
//   - A file or directory that the command names, whether as an argument, in a flag such as --config=FILE, inside
//     sh -c "...", or as -m MODULE. Files ending in .log, redirected output, and directories in flags such as
//     --out=DIR aren't tracked. Naming any other output file invalidates the cache on every run.
//   - A file that a named script might import: one with the same extension in or below the script's directory or,
//     for a shell script with an extension such as .sh, a source file in a common language.
type Program struct {
	Command  []string          // such as {"python3", "model.py"}
	Version  string            // shown in recordings; changing it invalidates them and cached trials
	Protocol string            // the value of system.protocol
	Measures map[string]string // the unit of each metric that the program reports, by name
}
