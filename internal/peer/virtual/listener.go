package virtual

import (
	"bytes"
	"time"

	"github.com/hashicorp/memberlist"

	"github.com/swimlab/swimlab/internal/trial/scenario"
)

// listener is the library's ear at one member. memberlist has no hook for a failed
// probe or a refutation, only a line in its log.
type listener struct {
	g  *group
	id int
	// endpoint belongs to one process of the member. memberlist's timers still fire after a shutdown,
	// and what they report must not count for the process that was started next.
	endpoint *endpoint
}

var (
	_ memberlist.EventDelegate = listener{}
	_ memberlist.Delegate      = listener{}
	_ memberlist.PingDelegate  = listener{}
)

// NotifyJoin implements [memberlist.EventDelegate].
func (l listener) NotifyJoin(n *memberlist.Node) {
	if l.endpoint.isGone() {
		return
	}
	l.g.loses(l.g.members[l.id], n, false)
	l.g.concluded(l.id, scenario.Joined, n.Name)
}

// NotifyLeave implements [memberlist.EventDelegate]. It is told of members that
// were declared faulty and of those that said goodbye.
func (l listener) NotifyLeave(n *memberlist.Node) {
	if l.endpoint.isGone() {
		return
	}
	l.g.loses(l.g.members[l.id], n, true)
	l.g.concluded(l.id, scenario.Faulty, n.Name)
}

// NotifyUpdate implements [memberlist.EventDelegate].
func (l listener) NotifyUpdate(*memberlist.Node) {}

// NodeMeta implements [memberlist.Delegate].
func (l listener) NodeMeta(int) []byte { return make([]byte, l.g.System.Wire.MetaBytes) }

// NotifyMsg implements [memberlist.Delegate].
func (l listener) NotifyMsg([]byte) {}

// GetBroadcasts implements [memberlist.Delegate].
func (l listener) GetBroadcasts(int, int) [][]byte { return nil }

// LocalState implements [memberlist.Delegate].
func (l listener) LocalState(bool) []byte { return nil }

// MergeRemoteState implements [memberlist.Delegate].
func (l listener) MergeRemoteState([]byte, bool) {}

// AckPayload implements [memberlist.PingDelegate].
func (l listener) AckPayload() []byte { return make([]byte, l.g.System.Wire.PayloadBytes) }

// NotifyPingComplete implements [memberlist.PingDelegate].
func (l listener) NotifyPingComplete(*memberlist.Node, time.Duration, []byte) {}

// What the log says, up to the name or to the end.
var (
	saysProbeFailed = []byte("[INFO] memberlist: Suspect ")
	saysNoAcks      = []byte(" has failed, no acks received")
	saysTimedOut    = []byte("[INFO] memberlist: Marking ")
	saysRefuting    = []byte("[WARN] memberlist: Refuting ")
	saysStreamOnly  = []byte("[WARN] memberlist: Was able to connect to ")
)

// Write is memberlist's log, a line at a time.
func (l listener) Write(line []byte) (int, error) {
	if l.g.logged != nil {
		l.g.logged(l.g.members[l.id].name, line)
	}
	if rest, is := bytes.CutPrefix(line, saysTimedOut); is && !l.endpoint.isGone() {
		name, _, _ := bytes.Cut(rest, []byte(" as failed"))
		l.g.noteTimeout(l.id, string(name))
	}
	if what, about, is := Logged(l.g.members[l.id].name, line); is && !l.endpoint.isGone() {
		l.g.concluded(l.id, what, about)
	}
	return len(line), nil
}

// Logged says what a member has concluded, and about whom, if a line of its log tells of that.
func Logged(member string, line []byte) (what scenario.Kind, about string, is bool) {
	if rest, ok := bytes.CutPrefix(line, saysStreamOnly); ok {
		name, _, _ := bytes.Cut(rest, []byte(" ")) // the versions go on in different words
		return scenario.StreamAcked, string(name), true
	}
	if rest, ok := bytes.CutPrefix(line, saysProbeFailed); ok {
		name, _, is := bytes.Cut(rest, saysNoAcks)
		return scenario.ProbeFailed, string(name), is
	}
	return scenario.Refuted, member, bytes.HasPrefix(line, saysRefuting)
}
