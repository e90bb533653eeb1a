package live

import (
	"time"

	"github.com/swimlab/swimlab/swim/live/guard"
	"github.com/swimlab/swimlab/swim/live/serf"
	"github.com/swimlab/swimlab/swim/live/wire"
)

// Question is a name of release 179c4b91.
//
// Deprecated: Use [serf.Question].
type Question = serf.Question

// Answer is a name of release 179c4b91.
//
// Deprecated: Use [serf.Answer].
type Answer = serf.Answer

// UserQuery is a name of release 179c4b91.
//
// Deprecated: Use [serf.UserQuery].
type UserQuery = serf.UserQuery

// MaxKeys is a name of release 179c4b91.
//
// Deprecated: Use [serf.MaxKeys].
const MaxKeys = serf.MaxKeys

// LoadKeyring is a name of release 179c4b91.
//
// Deprecated: Use [serf.LoadKeyring].
func LoadKeyring(path string) (*wire.Keyring, error) { return serf.LoadKeyring(path) }

// SaveKeyring is a name of release 179c4b91.
//
// Deprecated: Use [serf.SaveKeyring].
func SaveKeyring(path string, ring *wire.Keyring) error { return serf.SaveKeyring(path, ring) }

// NewsTime is a name of release 179c4b91.
//
// Deprecated: Use [Member.RetransmitTime].
func (m *Member) NewsTime() time.Duration { return m.RetransmitTime() }

// Refusal is a name of release 179c4b91.
//
// Deprecated: Use [guard.Refusal].
type Refusal = guard.Refusal

// These are names of release 179c4b91.
//
// Deprecated: Use those of package [guard].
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
