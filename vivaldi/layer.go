package vivaldi

import "time"

// NewLayer is a constructor for a [Layer]. It is called once for each member, and again if the
// member restarts. Keep the layer's state in variables that the returned hooks share. Return an
// error if the layer's settings are invalid.
type NewLayer func(*Env) (Layer, error)

// Layer is middleware around one member's coordinate updates. Use it to extend Vivaldi or to model
// an attack. Every field is optional. Register a layer with experiments.CoordinateLayer to use it
// in experiments, or add it to live.Config.CoordinateLayers to use it in your own service.
//
// Each latency sample goes through the steps below. Reply, Receive, and Move are hooks, and the
// other capitalized steps are fields of [MemberConfig].
//
//	peer's Reply ─▶ validation ─▶ Receive ─▶ Filter ─▶ Outliers ─▶ spring ─▶ Move ─▶ Adjustment ─▶ Gravity ─▶ Updates
//
// # Order
//
// A member's layers form a chain, with Vivaldi before the first layer and the network after the
// last. Layers that inject attacks or faults come last. Receive runs from the last layer to the
// first, and all other hooks run from the first to the last. A member runs only one hook at a time,
// so hooks need no locks. They must not block.
//
// # Peer IDs
//
// A peer's ID is local to the member, and can be reused after the Forget hook is called for it. Use
// [Env.Name] to identify a peer across members. Within SWIM, the ID equals the peer's swim.ID.
// Custom metrics always receive it as a swim.ID.
//
// # Standalone Vivaldi and SWIM
//
// The same layer runs in standalone Vivaldi ("protocol: vivaldi" in an experiment definition) and
// within simulated or real SWIM members, with these differences:
//
//   - In standalone Vivaldi, Reply sees every field of the [Asker], and can delay the reply.
//   - Within SWIM, samples come from direct pings, so choosing targets or delaying replies would
//     affect failure detection. A layer that sets ChooseTarget is rejected, and delaying a reply
//     panics. Use the Policy or Send field of a swim.Layer instead.
//   - A simulated SWIM member that restarts under the same name gets new layers, and starts at the
//     origin.
//   - In simulated SWIM, the coordinate_error metric includes the true coordinates of malicious
//     members, and dedicated_error uses only as many samples as the members accepted.
//   - A real member uses the [Serf] preset, which has eight dimensions. It also calls Reply for
//     pings from indirect probers.
//
// # Limitations
//
//   - A layer can't send its own messages, and a reply holds only one coordinate.
//   - Members share no state, so colluding attackers must coordinate through their settings.
//   - A layer can't change how coordinates predict a round-trip time. Use experiments.Coordinates
//     for that.
//   - A layer can't set the member's error estimate. It can keep a separate estimate, report it in
//     Reply, and use it in Move.
//   - A layer isn't told which neighbors were selected because they are nearby.
//
// # Design
//
// Without hooks, an extension would have to replace Vivaldi entirely, and the replacement couldn't
// be tested against malicious nodes or used in a live member. A Layer follows the same rules as a
// swim.Layer. We rejected these alternatives, as well as letting a layer choose targets or
// delay replies within SWIM:
//
//   - Adding these hooks to swim.Layer. Vivaldi can also run without SWIM.
//   - Supporting payloads. Serf's coordinate format has no room for them. This rules out designs
//     that need a second coordinate or a vote, such as Pharos and Veracity.
type Layer struct {
	// Reply is called when a peer measures this member, and returns the sample that the peer
	// receives. The argument own is the true sample, as modified by earlier layers. The result must
	// have the same number of dimensions. It may contain invalid values such as NaN, in which case
	// the peer rejects it.
	//
	// In standalone Vivaldi, increasing the RTT delays the reply, and decreasing it has no effect.
	// Within SWIM, the RTT is 0 and increasing it panics. To support both, add a delay only if
	// own.RTT > 0.
	Reply func(asker Asker, own Sample) Sample
	// Receive is called for each incoming sample that passes validation. To forward the sample,
	// modified or not, call next. Forwarded samples take effect after the hook returns. The hook
	// may save samples and forward several at once, but may call next only while it is running.
	//
	// If the hook forwards no sample from this peer, metrics count the sample as rejected. To set a
	// sample aside without rejecting it, call [Env.Skip]. A skipped sample never counts as
	// rejected, even if you discard it later.
	//
	// Within SWIM, the forwarded coordinate is the one that applications see for the peer. After a
	// rejection, they still see the previous coordinate.
	Receive func(s Sample, next func(Sample))
	// Move is called when a sample is about to move the member, and returns the member's new
	// coordinate. Its arguments are the sample, the current coordinate, and the coordinate that
	// Vivaldi and earlier layers propose. The sample's RTT is the output of the latency filter, and
	// [Env] still reports the state before the move.
	//
	// Only the result's Vec and Height are used, and they must be finite. They are clamped to the
	// configured height range and MaxDistance, or projected onto the sphere in a spherical space.
	// MaxStep limits Vivaldi's proposed move, but not your result.
	//
	// To use a different time step, scale the change in Vec and Height. That change equals
	// Vivaldi's time step times the spring force, unless a limit has reduced it. Don't measure the
	// change with [Coordinate.Distance], which adds the two heights.
	Move func(s Sample, from, to Coordinate) Coordinate
	// ChooseTarget returns the peer to measure next, in place of the default choice, usual. It is
	// supported only in standalone Vivaldi. The result must be in peers, a sorted slice that the
	// hook must not modify.
	//
	// The experiment's system.pattern setting determines the available peers. For a wider choice,
	// use the random pattern, or increase system.neighbours in every variant that you compare.
	ChooseTarget func(usual int, peers []int) int
	// Forget is called when a peer is removed, even if it was never measured. Delete all of your
	// state for the peer, including saved samples, because its ID may be reused.
	Forget func(peer int)
}

// Sample is one measurement of the round-trip time (RTT) to a peer, together with the coordinate
// and error estimate that the peer reported in its reply.
type Sample struct {
	Peer          int
	Coordinate    Coordinate
	ErrorEstimate float64
	RTT           time.Duration
}

// Asker describes the peer that a [Layer]'s Reply hook is answering. SWIM's pings carry no
// coordinates, so within SWIM only Peer and Coordinate are set. Coordinate then comes from the
// peer's latest ack, and is unknown if there hasn't been one.
type Asker struct {
	Peer          int
	Coordinate    Coordinate
	ErrorEstimate float64
	// Victim reports whether the peer is the trial's designated attack target: the one honest
	// member that the victim_stretch and victim_displacement_ms metrics track.
	Victim bool
}
