package wire

import "fmt"

// Size returns the encoded length in bytes.
//
// Deprecated: Call [Ping.Append] with a nil slice and take the length of the result.
func (m *Ping) Size() int { return len(m.Append(nil)) }

// Size returns the encoded length in bytes.
//
// Deprecated: Call [IndirectPing.Append] with a nil slice and take the length of the result.
func (m *IndirectPing) Size() int { return len(m.Append(nil)) }

// Size returns the encoded length in bytes.
//
// Deprecated: Call [Ack.Append] with a nil slice and take the length of the result.
func (m *Ack) Size() int { return len(m.Append(nil)) }

// Size returns the encoded length in bytes.
//
// Deprecated: Call [Nack.Append] with a nil slice and take the length of the result.
func (m *Nack) Size() int { return len(m.Append(nil)) }

// Size returns the encoded length in bytes.
//
// Deprecated: Call [Suspect.Append] with a nil slice and take the length of the result.
func (m *Suspect) Size() int { return len(m.Append(nil)) }

// Size returns the encoded length in bytes.
//
// Deprecated: Call [Dead.Append] with a nil slice and take the length of the result.
func (m *Dead) Size() int { return len(m.Append(nil)) }

// Size returns the encoded length in bytes.
//
// Deprecated: Call [Alive.Append] with a nil slice and take the length of the result.
func (m *Alive) Size() int { return len(m.Append(nil)) }

// Size returns the encoded length in bytes.
//
// Deprecated: Call [ErrorResponse.Append] with a nil slice and take the length of the result.
func (m *ErrorResponse) Size() int { return len(m.Append(nil)) }

// Size returns the encoded length in bytes.
//
// Deprecated: Call [PushPullHeader.Append] with a nil slice and take the length of the result.
func (h *PushPullHeader) Size() int { return len(h.Append(nil)) }

// Size returns the encoded length in bytes.
//
// Deprecated: Call [Row.Append] with a nil slice and take the length of the result.
func (m *Row) Size() int { return len(m.Append(nil)) }

// Size returns the encoded length in bytes.
//
// Deprecated: Call [UserMessage.Append] with a nil slice and take the length of the result.
func (m *UserMessage) Size() int { return len(m.Append(nil)) }

// MaxNodes is a former limit on the number of members in a push/pull message. This package doesn't
// use it.
//
// Deprecated: Check [PushPullHeader].Nodes against your own limit instead.
const MaxNodes = 1 << 20

// Agreement tracks the range of protocol versions that every member of a cluster supports.
//
// Deprecated: Compare the minimum, maximum, and current versions in each member's [Versions]
// instead.
type Agreement struct {
	any                    bool
	pMin, pMax, dMin, dMax uint8
}

// Add narrows the range to the versions that a member with versions v also supports.
func (a *Agreement) Add(v Versions) {
	if !a.any {
		*a = Agreement{true, v.PMin, v.PMax, v.DMin, v.DMax}
	}
	a.pMin, a.dMin = max(a.pMin, v.PMin), max(a.dMin, v.DMin)
	a.pMax, a.dMax = min(a.pMax, v.PMax), min(a.dMax, v.DMax)
}

// Check returns an error unless every member added so far supports the current versions in v. The
// name identifies the member in the error message.
func (a *Agreement) Check(name string, v Versions) error {
	switch {
	case a.any && (v.PCur < a.pMin || v.PCur > a.pMax):
		return &Error{Incompatible, "member " + name, "protocol version", v.PCur, fmt.Sprintf("%d to %d, which all understand", a.pMin, a.pMax)}
	case a.any && (v.DCur < a.dMin || v.DCur > a.dMax):
		return &Error{Incompatible, "member " + name, "delegate protocol version", v.DCur, fmt.Sprintf("%d to %d, which all understand", a.dMin, a.dMax)}
	}
	return nil
}
