package swim

// Kind is a message's type.
type Kind uint8

const (
	Ping          Kind = iota + 1 // asks for an Ack (§3.1)
	PingReq                       // asks the receiver to ping Target and pass its ack on (§3.1)
	Ack                           // answers a Ping, or, passed on by a helper, a PingReq; Target was pinged
	Gossip                        // updates alone: the multicast of SWIM:Basic (§3.2), or gossip between probes
	Join                          // asks the receiver to let the sender into the group
	Welcome                       // answers a Join with the receiver's membership list
	Nack                          // a helper has no ack of Target yet (Lifeguard §IV-A)
	PushPull                      // the sender's list, which asks for the receiver's (anti-entropy; not in the paper)
	PushPullReply                 // the receiver's
)

func (k Kind) String() string {
	return nameOf(uint8(k), "no message", "ping", "ping-req", "ack", "gossip", "join", "welcome", "nack", "push/pull", "push/pull reply")
}

// Message is what members send each other. The caller carries from whom and to whom.
type Message struct {
	Kind Kind
	// Seq tells one probe from another: the paper's protocol period number pr,
	// "unique at Mi". An Ack carries the Seq of the Ping or PingReq it answers.
	Seq uint32
	// Target is the member being probed, in Ping, PingReq, Ack and Nack. An Ack or Nack
	// without it, as memberlist's are, has Nobody, and is told by its Seq alone.
	Target ID
	Nack   bool // a PingReq asks for a Nack if no ack comes in time
	Stream bool // it goes over a reliable stream, not as a datagram
	// Updates are those on board; in a Welcome, PushPull or PushPullReply, the whole list.
	Updates []Update

	attachment *attachment // what layers have added; nearly always nil
}

// answers says whether an Ack or Nack belongs to a ping of target.
func (m *Message) answers(seq uint32, target ID) bool {
	return m.Seq == seq && (m.Target == target || m.Target == Nobody)
}

// Send is a message on its way.
type Send struct {
	To      ID // Nobody: to every other member, by multicast
	Message Message
}
