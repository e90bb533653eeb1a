package live

import (
	"time"

	"github.com/swimlab/swimlab/swim/live/guard"
	"github.com/swimlab/swimlab/swim/live/serf"
	"github.com/swimlab/swimlab/swim/live/wire"
)

// Question is the former name of [serf.Question].
//
// Deprecated: Use [serf.Question] instead.
type Question = serf.Question

// Answer is the former name of [serf.Answer].
//
// Deprecated: Use [serf.Answer] instead.
type Answer = serf.Answer

// UserQuery is the former name of [serf.UserQuery].
//
// Deprecated: Use [serf.UserQuery] instead.
type UserQuery = serf.UserQuery

// MaxKeys is the former name of [serf.MaxKeys].
//
// Deprecated: Use [serf.MaxKeys] instead.
const MaxKeys = serf.MaxKeys

// LoadKeyring is the former name of [serf.LoadKeyring].
//
// Deprecated: Use [serf.LoadKeyring] instead.
func LoadKeyring(path string) (*wire.Keyring, error) { return serf.LoadKeyring(path) }

// SaveKeyring is the former name of [serf.SaveKeyring].
//
// Deprecated: Use [serf.SaveKeyring] instead.
func SaveKeyring(path string, ring *wire.Keyring) error { return serf.SaveKeyring(path, ring) }

// NewsTime is the former name of [Member.RetransmitTime].
//
// Deprecated: Use [Member.RetransmitTime] instead.
func (m *Member) NewsTime() time.Duration { return m.RetransmitTime() }

// Refusal is the former name of [guard.Refusal].
//
// Deprecated: Use [guard.Refusal] instead.
type Refusal = guard.Refusal

// These constants are the reasons for which a member rejects incoming data.
//
// Deprecated: Use the constants with the same names in package [guard], such as [guard.NotForUs].
const (
	NotForUs      = guard.NotForUs
	UnknownMember = guard.UnknownMember
	TooMany       = guard.TooMany
	Conflict      = guard.Conflict
	OtherVersions = guard.OtherVersions
	NotValid      = guard.NotValid
	Full          = guard.Full
	Oversized     = guard.Oversized
	Unsolicited   = guard.Unsolicited
	Unread        = guard.Unread
	Old           = guard.Old
)
