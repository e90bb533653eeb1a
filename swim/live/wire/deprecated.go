package wire

import "fmt"

// Size is a name of release 179c4b91.
//
// Deprecated: Use the length of what [Ping.Append] writes.
func (m *Ping) Size() int { return len(m.Append(nil)) }

// Size is a name of release 179c4b91.
//
// Deprecated: Use the length of what [IndirectPing.Append] writes.
func (m *IndirectPing) Size() int { return len(m.Append(nil)) }

// Size is a name of release 179c4b91.
//
// Deprecated: Use the length of what [Ack.Append] writes.
func (m *Ack) Size() int { return len(m.Append(nil)) }

// Size is a name of release 179c4b91.
//
// Deprecated: Use the length of what [Nack.Append] writes.
func (m *Nack) Size() int { return len(m.Append(nil)) }

// Size is a name of release 179c4b91.
//
// Deprecated: Use the length of what [Suspect.Append] writes.
func (m *Suspect) Size() int { return len(m.Append(nil)) }

// Size is a name of release 179c4b91.
//
// Deprecated: Use the length of what [Dead.Append] writes.
func (m *Dead) Size() int { return len(m.Append(nil)) }

// Size is a name of release 179c4b91.
//
// Deprecated: Use the length of what [Alive.Append] writes.
func (m *Alive) Size() int { return len(m.Append(nil)) }

// Size is a name of release 179c4b91.
//
// Deprecated: Use the length of what [ErrorResponse.Append] writes.
func (m *ErrorResponse) Size() int { return len(m.Append(nil)) }

// Size is a name of release 179c4b91.
//
// Deprecated: Use the length of what [PushPullHeader.Append] writes.
func (h *PushPullHeader) Size() int { return len(h.Append(nil)) }

// Size is a name of release 179c4b91.
//
// Deprecated: Use the length of what [Row.Append] writes.
func (m *Row) Size() int { return len(m.Append(nil)) }

// Size is a name of release 179c4b91.
//
// Deprecated: Use the length of what [UserMessage.Append] writes.
func (m *UserMessage) Size() int { return len(m.Append(nil)) }

// MaxNodes is a name of release 179c4b91.
//
// Deprecated: Use a limit of your own on the rows of a list.
const MaxNodes = 1 << 20

// Agreement is a name of release 179c4b91.
//
// Deprecated: Use the fields of [Versions].
type Agreement struct {
	any                    bool
	pMin, pMax, dMin, dMax uint8
}

// Add narrows the agreement to the versions that one more member understands.
func (a *Agreement) Add(v Versions) {
	if !a.any {
		*a = Agreement{true, v.PMin, v.PMax, v.DMin, v.DMax}
	}
	a.pMin, a.dMin = max(a.pMin, v.PMin), max(a.dMin, v.DMin)
	a.pMax, a.dMax = min(a.pMax, v.PMax), min(a.dMax, v.DMax)
}

// Check says whether all understand the versions that a member speaks.
func (a *Agreement) Check(name string, v Versions) error {
	switch {
	case a.any && (v.PCur < a.pMin || v.PCur > a.pMax):
		return &Error{Incompatible, "member " + name, "protocol version", v.PCur, fmt.Sprintf("%d to %d, which all understand", a.pMin, a.pMax)}
	case a.any && (v.DCur < a.dMin || v.DCur > a.dMax):
		return &Error{Incompatible, "member " + name, "delegate protocol version", v.DCur, fmt.Sprintf("%d to %d, which all understand", a.dMin, a.dMax)}
	}
	return nil
}
