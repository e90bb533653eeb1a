package guard

import "time"

// Refusal is why a member did not take something that came in.
type Refusal uint8

const (
	// NotForUs: a ping of another name.
	NotForUs Refusal = iota
	// UnknownMember: an indirect ping by or of, or an update about, nobody on the list.
	UnknownMember
	// TooMany: more of it came in a second than is served.
	TooMany
	// Conflict: an update about a name at another address than the one it is known at.
	Conflict
	// OtherVersions: a member that speaks versions that are not understood here.
	OtherVersions
	// NotValid: a member without a name, address or incarnation that may be.
	NotValid
	// Full: a joining member for which the list has no room.
	Full
	// Oversized: a datagram longer than what is read.
	Oversized
	// Unsolicited: an ack of no ping, an answer to no query.
	Unsolicited
	// Unread: what the codec refused; its errors say why.
	Unread
	// Unproven: an update that somebody is alive who has not acked a ping at that address yet.
	Unproven
	// Old: a query or an event of Serf's users from before many others.
	Old
	// OtherGroup: a list, or an update, of somebody whose group shares no member with this one.
	OtherGroup

	// NumRefusals is the number of reasons.
	NumRefusals
)

var names = [NumRefusals]string{
	NotForUs: "not_for_us", UnknownMember: "unknown_member", TooMany: "too_many", Conflict: "conflict",
	OtherVersions: "other_versions", NotValid: "not_valid", Full: "full", Oversized: "oversized",
	Unsolicited: "unsolicited", Unread: "unread", Unproven: "unproven", Old: "old", OtherGroup: "other_group",
}

func (r Refusal) String() string { return names[r] }

// Rate lets so many things through in a second and no more.
type Rate struct {
	most int
	left int
	from time.Duration // when the present second began
}

// PerSecond is a rate of n things a second.
func PerSecond(n int) Rate { return Rate{most: n, left: n} }

// Take says whether there is room for one more thing in the second that now is in.
func (r *Rate) Take(now time.Duration) bool {
	if now-r.from >= time.Second {
		r.from, r.left = now, r.most
	}
	if r.left <= 0 {
		return false
	}
	r.left--
	return true
}
