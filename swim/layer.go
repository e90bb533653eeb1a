package swim

import "time"

// NewLayer is a constructor for a [Layer]. It is called once for each member, and again if the
// member restarts. Keep the layer's state in variables that the returned hooks share. Return an
// error if the layer's settings are invalid.
type NewLayer func(*Env) (Layer, error)

// Layer is middleware between one member's protocol and the network. Use it to extend SWIM or to
// inject a fault without modifying the protocol. Every field is optional.
//
// The same layer runs in the simulator and in real processes. Register it with experiments.Layer to
// use it in experiments, or add it to live.Config.Layers to use it in your own service. A layer
// affects only the member that runs it. Members without the layer still suspect their peers,
// declare them dead, and gossip as usual.
//
// # Writing hooks
//
// Send, Receive, and Apply work like HTTP middleware. To forward the argument, modified or not,
// call next. To drop it, don't call next. To delay it, call next from an [Env.AfterFunc] callback.
// A hook may retain its argument.
//
// Calls to next, [Env.Send], and [Env.Apply] take effect in order, after the hook returns. A member
// therefore runs only one hook at a time, and hooks need no locks. Hooks must not block.
//
// # Order
//
// A member's layers form a chain, in which layers that inject faults come last:
//
//	protocol (with Lifeguard and Witnesses) - first layer - ... - last layer - network
//
// Receive and Apply run from the last layer to the first. All other hooks run from the first to the
// last.
//
// # Member IDs
//
// An [ID] is a local handle, so two members may use different IDs for the same peer. To identify a
// member in a payload, use [Env.Name].
//
// An ID can be reused after its [Reaped] event, so delete your state for the member when you
// receive that event. Env.Name still works during the event. A delayed packet is dropped if its
// Peer or Target has been reaped, and a delayed change if its Member has. A delayed outgoing packet
// loses the updates that name a reaped member, and a delayed change whose author has been reaped
// takes effect with From set to [Nobody].
//
// # Differences between simulated and real members
//
//   - In the simulator, the initial members already know each other, so there are no [Joined]
//     events for them. They start at incarnation 0. A real member starts alone, at incarnation 1.
//   - On a real member, a packet's Peer is [Nobody] if the source address isn't in the membership
//     list, and the Target of an unsolicited reply is Nobody. Without encryption, any sender can
//     forge a packet.
//   - Behind source NAT, a real member can identify the sender of a ping, a ping-req, or a direct
//     ack, but not of gossip or an indirect prober's reply. Once an indirect probe has started, it
//     recognizes a direct ack only by the coordinate that the ack carries.
//   - A real member may still reject a packet that Receive has forwarded.
//   - A real member pings a joining member to verify its address. Apply sees the update only
//     afterward, and without its payload.
//   - Send doesn't see those verification pings, acks to unknown senders, or Serf and application
//     packets.
//   - A simulated member updates its Vivaldi coordinate from an ack even if Receive drops the ack.
//     The ack to a layer's own ping must arrive within the configured ping timeout, or within a
//     longer one that a layer has given to the latest probe. Give each ping a new sequence number,
//     because the RTT is measured from the latest ping with that number and target.
type Layer struct {
	// Send is called for each outgoing packet, after the protocol has piggybacked updates on it.
	Send func(p Packet, next func(Packet))
	// Receive is called for each incoming packet. The packet's Updates field is always empty here.
	// If you forward the packet, its updates go on to Apply, and if you drop it, they are lost too.
	// Joins and push/pull exchanges bypass Receive, but their updates also go to Apply.
	Receive func(p Packet, next func(Packet))
	// Apply is called before a membership update takes effect. It sees:
	//
	//   - Updates from peers that would change the membership list. This is the only way to observe
	//     an alive member's new incarnation, which causes no event.
	//   - Further suspicions of a suspect that Lifeguard would count as confirmations.
	//   - Updates about this member that it would refute.
	//   - This member's own decisions to suspect a peer or declare it dead.
	//   - This member's announcements about itself, such as refutations, before they are gossiped.
	//     The announcement that it is leaving can't be delayed, and it cancels the announcements that
	//     you are delaying.
	//
	// Whether an update is new depends only on the membership list, and not on any updates that you
	// are delaying. For example, while you delay a dead peer's return, Apply isn't called if that
	// peer leaves or fails again. Ping the peer before you forward such a delayed update, as
	// examples/damping does.
	//
	// If you drop or delay this member's decision to declare a peer dead, the suspicion timeout
	// restarts. A member that resumes after a stall may make that decision without probing the peer
	// again.
	//
	// When an ack ends a suspicion because of [Config].PingerClears, Receive sees the ack, but
	// Apply isn't called.
	Apply func(c Change, next func(Change))
	// Timeout returns the duration of a timeout for one peer. The argument d is the configured
	// value, as adjusted by Lifeguard and earlier layers, so scale d to preserve their effect.
	// Return d for any kind of timeout that you don't want to change. Any other result must be
	// positive and at most 365 days.
	Timeout func(t TimeoutKind, peer ID, d time.Duration) time.Duration
	// Event is called for each of the member's protocol events, such as suspecting a peer.
	Event func(Event)
	// ConnState is called when the connection of an outgoing TCP ping changes state, whether the
	// protocol or a layer sent the ping. The argument seq is the ping's sequence number.
	ConnState func(peer ID, seq uint32, s ConnState)
	// MaxPayload is the size in bytes of the largest payload that the layer attaches to a [Packet]
	// or [Change]. Every UDP packet reserves this much space. Attaching a larger payload panics,
	// and a larger incoming payload is ignored. If an update fits in a packet only without its
	// payload, it is sent without the payload.
	//
	// Adding the layer fails if the member's layers reserve more than 255 bytes in total, or leave
	// too little space for the member to refute a suspicion.
	MaxPayload int
	// Policy overrides protocol decisions, such as the choice of probe targets, indirect probers,
	// and gossip recipients (see [Weighted]). It is merged with the policies of Lifeguard and the
	// other layers. Any number of them may set ProbeEnded and Refuted, but adding the layer fails
	// if two policies override the same decision.
	Policy Policy
}

// Packet is a [Ping], [PingReq], [Ack], [Nack], or [Gossip] message that is passing through a
// [Layer]. If Stream is true, it is a TCP ping or the ack to one, and carries no updates or
// payload.
//
// A member sends a Ping either for its own probe or in response to a PingReq. An Ack or Nack has
// the same Seq as the request that it answers. An incoming Ack is directly from the probed member
// if Peer equals Target and isn't [Nobody]. Otherwise, treat it as relayed by an indirect prober.
//
// If a layer adds more updates than fit in a packet, the rest are sent immediately in Gossip
// packets, without the payload. The protocol's usual limit applies: the packet size in bytes or, in
// a simulation that doesn't model message sizes, [Config].MaxUpdates.
type Packet struct {
	Peer ID // the recipient of an outgoing packet, or the sender of an incoming one
	Message
	// Payload is custom data for the peer's layer of the same name. Its length is limited by
	// [Layer].MaxPayload. Peers without that layer ignore it, including memberlist and Serf.
	// Validate an incoming payload as you would any untrusted network input.
	Payload []byte
}

// Change is an update that is about to be applied to the membership list. A [Layer] intercepts
// changes in its Apply hook, and makes its own with [Env.Apply].
type Change struct {
	Update
	Local    bool // the change originated at this member, rather than at a peer
	NoGossip bool // apply the change to this member's list, but don't gossip it
	// Payload is custom data that is gossiped with the update, by members that run the same layer.
	// Delivery isn't guaranteed. Joins and push/pull exchanges carry updates without payloads, and
	// a redundant update is discarded along with its payload. That includes a repeated suspicion,
	// unless Lifeguard counts it as a confirmation. To spread data independently of updates, use
	// [Packet].Payload, as package patience does.
	Payload []byte
}

// TimeoutKind identifies the timeout that a [Layer]'s Timeout hook is asked to adjust. Future
// versions may add more kinds.
type TimeoutKind uint8

const (
	// PingTimeout is how long a member waits for a direct ack before it tries an indirect probe and
	// a TCP ping. If it is longer than the protocol period, the member tries neither. The Timeout
	// hook is called for it at the start of each probe.
	//
	// Lifeguard multiplies the protocol period by the local health score plus one. It also scales
	// the ping timeout unless its KeepTimeout option is set, as in the lan and wan presets.
	PingTimeout TimeoutKind = iota + 1
	// ProtocolPeriod is the time from the start of one probe to the start of the next. A probe
	// fails if no ack arrives in that time. With [Memberlist.KeepPace], Lifeguard extends only the
	// period of a probe without an ack, and your factor applies to both kinds of period.
	ProtocolPeriod
	// SuspicionTimeout is the time from suspecting a peer to declaring it dead. The Timeout hook is
	// called for it when the suspicion starts, at each confirmation, and at each step of a
	// [LastProbe].
	//
	// To keep a suspect in the cluster for a long time, extend this timeout. If you drop the
	// declaration in Apply instead, the member repeats it, and any last probe, after every timeout.
	SuspicionTimeout
	// StreamTimeout is how long a TCP ping waits for an ack, counted from when it starts to
	// connect. Extending it keeps an established connection open for longer, but connecting is
	// still limited by the member's configured TCP timeout.
	StreamTimeout
	// NackTimeout is how long an indirect prober waits for the target's ack before it sends a nack.
	// Keep it short enough for the nack to arrive within the requester's protocol period. An
	// indirect prober relays an ack for at most one configured protocol period, regardless of this
	// timeout.
	NackTimeout
)

// String returns a readable name, such as "ping timeout".
func (t TimeoutKind) String() string {
	return nameOf(uint8(t), "no timeout", "ping timeout", "protocol period", "suspicion timeout", "stream timeout", "nack timeout")
}

// ConnState is the state of a TCP ping's connection, as reported to a [Layer]'s ConnState hook.
// Each connection goes through one of these sequences:
//
//	ConnDialing, ConnEstablished, ConnClosed
//	ConnDialing, ConnRefused
//	ConnDialing, ConnFailed
//
// If the peer answers, the Receive hook sees the ack before ConnClosed is reported, unless the ack
// arrives just as the [StreamTimeout] expires.
//
// A member tracks up to 128 connections at a time for its layers. Further pings are still sent, but
// are reported as ConnFailed after the ping timeout, whatever their outcome.
type ConnState uint8

const (
	ConnDialing     ConnState = iota + 1 // the member has started to connect
	ConnEstablished                      // the peer's kernel or a proxy accepted the connection, though the process may be stalled
	ConnRefused                          // nothing is listening at the address, or a firewall rejected the connection
	ConnFailed                           // connecting timed out, or failed for another reason
	ConnClosed                           // the ack arrived, the [StreamTimeout] expired, or the peer closed the connection
)

// String returns a readable name, such as "established".
func (s ConnState) String() string {
	return nameOf(uint8(s), "no connection", "dialing", "established", "refused", "failed", "closed")
}
