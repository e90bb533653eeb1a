package blame

import (
	"strings"
	"time"
)

// Event is something that a member noted about another, whoever wrote it down.
type Event struct {
	At       time.Time // a trial's begin at the zero time
	Kind     Kind
	Observer string // who noted it
	Subject  string // whom it is about
	// Source is who said so first; the observer if it found out itself, empty if that is
	// not known.
	Source string
	// Pool tells apart the groups that the same members are in, as Consul's servers are in
	// the LAN's and the WAN's.
	Pool string
	// Running says that the subject ran at that moment, where the source knows the truth.
	Running bool
	// Confirmed says that others had accused the subject, too, when it Failed, and Unconfirmed
	// that nobody had.
	Confirmed, Unconfirmed bool
	// Reconnects says that the observer goes on trying a member that has Failed, which memberlist alone does not.
	Reconnects bool
	// Filtered says that the logs have only failures and warnings, so they wouldn't show that the subject Returned.
	Filtered bool
	// Words tell how the subject Started, behind its name; empty is "starts".
	Words string
	// Quote is its line, if it comes from a log.
	Quote *Quote
}

// Words for members at another address, which is put behind.
const (
	TurnedUp  = "turned up at another address, "    // as the observer hears
	MovedTo   = "came back at another address, "    // where the observer has listed it since
	MovedBack = "came back at an earlier address, " // the same
)

// Kind is what an event is.
type Kind uint8

const (
	// Accused: the source got no answer from the subject and told the group.
	Accused Kind = iota + 1
	// Cleared: the observer no longer suspects the subject.
	Cleared
	// Failed: the observer lists the subject as failed, because the source declared it so.
	Failed
	// Returned: the observer lists the subject, for the first time or again.
	Returned
	// Left: the subject left of its own will.
	Left
	// Refuted: the subject, who is the observer, denied what the source said of it.
	Refuted
	// RefutedDeath: the same, after the group had declared it failed.
	RefutedDeath
	// Started: the subject's process began, which the observer may notice late.
	Started
	// Known: the observer runs, and has the subject on its list.
	Known
	// OnlyStreams: the subject answered the observer over TCP and not over UDP.
	OnlyStreams
	// Retried: the observer tries the subject again over TCP, which it lists as failed.
	Retried
	// Claimed: the observer hears of the subject at the address in Words, and lists it as running at another.
	Claimed
	// Rejoined: the observer has joined the group anew, without a restart.
	Rejoined
	// SelfListed: the observer lists itself, as it does at its start, and logs each member that it lists from then on.
	SelfListed
	// JoinFailed: the observer could not join an address, for the reason in Words.
	JoinFailed
	// Stopped: the observer was shut down without a leave.
	Stopped
	// Removed: the subject was listed as failed, and somebody has forced it to leave.
	Removed
	// RejoinTried: the observer has restarted, and tries a member that it knew before.
	RejoinTried
)

// refutesPeer reports whether a member refutes what a peer's gossip said. If the line names the member itself, it learned
// of the suspicion in a push/pull, as it also does when it joins after a restart.
func (e Event) refutesPeer() bool {
	return (e.Kind == Refuted || e.Kind == RefutedDeath) && e.Source != e.Subject
}

func (e Event) isOwnStart() bool {
	return e.Kind == Started && e.Observer == e.Subject && !strings.HasPrefix(e.Words, TurnedUp)
}
