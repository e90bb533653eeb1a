package live

import (
	"fmt"
	"net/netip"
	"strings"
	"time"

	"github.com/swimlab/swimlab/swim"
	"github.com/swimlab/swimlab/swim/live/guard"
)

// EventKind says what has happened.
type EventKind uint8

const (
	// Joined: Member is new in the group, or back in it.
	Joined EventKind = iota + 1
	// Updated: Member has other tags, another address or other versions.
	Updated
	// Suspected: Member is suspected of having failed, for the Cause.
	Suspected
	// Confirmed: By suspects Member, too.
	Confirmed
	// Cleared: Member is no longer suspected: it has refuted.
	Cleared
	// Failed: Member was declared faulty and is out of the group.
	Failed
	// Left: Member has left the group of its own will, or had failed and was removed with Serf's force-leave.
	Left
	// Refuted: this member heard that By suspects it, or worse, and refuted it.
	Refuted
	// ProbeFailed: this member's probe of Member got no answer.
	ProbeFailed
	// NameConflict: another at Addr calls itself Member. The event comes at most once a second for each name,
	// and 16 times a second for all names together. [Subscription.Dropped] counts those above the second limit.
	NameConflict
	// Late: this member was woken later than it asked for, by Delay.
	Late
	// UserMessage: an event of Serf's users, whose name is Member; or, in the plain family without an
	// [Application], a message of the others' application.
	UserMessage
	// Ended: this member's protocol has ended: it has left.
	Ended
	// Queried: By asks all members, or some, the query named Member. Of Serf's own
	// queries, whose names begin with _serf_, the payload is kept back: there are
	// keys among them.
	Queried
	// Listed: the others take this member, Member, for one of them. It comes once, and again after an
	// Unlisted or Unreached that was true of all. By showed it first, if that is known.
	Listed
	// Unlisted: By's list has this member, of which it has been told, at another address Addr, in State:
	// it was started again elsewhere under its name, and is refused its place until the others
	// have declared the one before it faulty for a while (see Config.ReclaimAfter). Or the list has
	// no such row, and Addr is not valid: By ignores it, as Consul's agents do one with another data centre's
	// name, another segment's, or the id of somebody else.
	Unlisted
	// StreamAcked: Member answered a probe over TCP and not over UDP, which is lost or filtered.
	StreamAcked
	// Unreached: members answer this one, and for Delay none has pinged it at its address, Addr: that is
	// not where they can reach it, or their datagrams are filtered. They will declare it faulty,
	// unless their pings over TCP arrive.
	Unreached
	// OtherGroup: a list came that shares nobody with this member's own. Member, at Addr, is on it.
	// Unless Config.RefuseMerge is set, the two groups become one now. The event comes at most once a second.
	OtherGroup
	// TooLarge: a push/pull or a message, to or from Addr, exceeds Limits.StreamBytes at one of the two ends; Err says
	// at which. While an application's state is too large, no push/pull repairs anything and nobody can join.
	// Member is the other end, if that is known. The event comes at most once a second.
	TooLarge
	// Marked: a layer has set the mark Name on Member; see [Peer].Marks.
	Marked
	// Unmarked: Member no longer has the mark Name.
	Unmarked
	// Emitted: a layer reports Value under Name, about Member if that is not empty.
	Emitted
	// LayerFailed: a call of the layer Name has panicked with Err, or has held the member's lock for Delay.
	// Beside each layer's first panic, the event comes at most once a second.
	LayerFailed
)

var kindNames = [...]string{
	Joined: "joined", Updated: "updated", Suspected: "suspected", Confirmed: "suspicion confirmed", Cleared: "cleared",
	Failed: "failed", Left: "left", Refuted: "refuted", ProbeFailed: "probe failed", NameConflict: "name conflict",
	Late: "late", UserMessage: "user message", Ended: "ended", Queried: "query",
	Listed: "listed", Unlisted: "unlisted", Unreached: "unreached", OtherGroup: "other group", StreamAcked: "answers over TCP only",
	TooLarge: "too large", Marked: "marked", Unmarked: "unmarked", Emitted: "emitted", LayerFailed: "layer failed",
}

func (k EventKind) String() string {
	if int(k) < len(kindNames) && kindNames[k] != "" {
		return kindNames[k]
	}
	return fmt.Sprintf("EventKind(%d)", uint8(k))
}

// Event is something that happened at this member, or of which it heard.
type Event struct {
	At          time.Duration // since the member started
	Kind        EventKind
	Member      string // whom it is about
	By          string // who said so first, if that is known; oneself where it found out itself
	Incarnation uint32
	Addr        netip.AddrPort
	State       swim.State // of Unlisted
	// Cause is why a member is suspected.
	Cause Cause
	// Delay is, of Failed, how long after its last ack the member was declared;
	// of Cleared, how long it was suspected; of Late, how late; of Unlisted, for how long lists
	// have said so, and of Listed, for how long they had.
	Delay time.Duration
	// FalsePositive says, of Joined, that the member had been declared faulty and
	// comes back with the next incarnation. It was so by mistake, or it has been
	// started again under its name: from here the two look the same.
	FalsePositive bool
	// Payload is that of a UserMessage or of Queried. Each subscriber has its own copy.
	Payload []byte
	Err     error // of TooLarge and LayerFailed
	// Name is that of a mark, of an emitted Value, or of a layer that has failed.
	Name  string  `json:",omitempty"`
	Value float64 `json:",omitempty"`
}

// Cause is why a member came to be suspected.
type Cause struct {
	// Probe says that this member's own probe of it failed: Helpers members were
	// asked for help and a nack, and Nacks of them sent one. With as many nacks as
	// helpers the fault is the suspect's or its network's; with none, it may be
	// this member's.
	Probe          bool
	Helpers, Nacks int
	// Health is this member's own health score at that time.
	Health int
}

func (e Event) String() string {
	s := fmt.Sprintf("%v %v %s", e.At.Round(time.Millisecond), e.Kind, e.Member)
	if e.By != "" && e.By != e.Member {
		s += " by " + e.By
	}
	switch {
	case e.Kind == Suspected && e.Cause.Probe:
		s += fmt.Sprintf(": no ack of a probe, %d of %d helpers sent a nack, own health score %d", e.Cause.Nacks, e.Cause.Helpers, e.Cause.Health)
	case e.Kind == Marked || e.Kind == Unmarked:
		s += ": " + e.Name
	case e.Kind == Emitted:
		s += fmt.Sprintf(": %s = %v", e.Name, e.Value)
	case e.Kind == LayerFailed && e.Err != nil:
		s += fmt.Sprintf(": %s: %v", e.Name, e.Err)
	case e.Kind == LayerFailed:
		s += fmt.Sprintf(": %s held the member's lock for %v", e.Name, e.Delay.Round(time.Millisecond))
	case e.Kind == NameConflict:
		s += fmt.Sprintf(": another is at %v", e.Addr)
	case e.Kind == Unlisted:
		if e.Addr.IsValid() {
			s += fmt.Sprintf(", who still has it at %v (%s); a name may move from about 30s after it was declared failed", e.Addr, Peer{State: e.State}.Status())
		} else {
			s += ", who was told of it and ignores it"
		}
		if e.Delay > 0 {
			s += fmt.Sprintf(" (for %v now)", e.Delay.Round(time.Second))
		}
	case e.Kind == Unreached:
		s += fmt.Sprintf(": others answer it, and none has pinged it at %v for %v; can they reach it there, over UDP?", e.Addr, e.Delay.Round(time.Second))
	case e.Kind == Late:
		s += fmt.Sprintf(": this process stood still for %v", e.Delay.Round(time.Millisecond))
	case e.Kind == Refuted:
		s += ": it was suspected or declared failed, and says that it is alive"
	case e.Kind == StreamAcked:
		s += ": UDP is lost on the way there or back"
	case e.Kind == OtherGroup:
		s += fmt.Sprintf(" at %v and others: one of them sent a list that shares nobody with ours", e.Addr)
	case e.Err != nil:
		s = strings.TrimSpace(s) + ": " + e.Err.Error()
	case e.FalsePositive:
		s += ": had been declared faulty"
	case e.Kind == Failed && e.Delay > 0:
		s += fmt.Sprintf(", last ack %.1f s ago", e.Delay.Seconds())
	case e.Delay > 0:
		s += fmt.Sprintf(" after %v", e.Delay.Round(time.Millisecond))
	}
	return s
}

// publish logs an event and gives it to the subscribers.
func (m *Member) publish(e Event, now time.Duration) {
	e.At = now
	if m.logs != nil {
		m.logEvent(&e)
	}
	payload := e.Payload
	for _, s := range m.subs {
		e.Payload = copied(payload)
		s.offer(e)
	}
}

// happened takes in an event of the core's.
func (m *Member) happened(e swim.Event, now time.Duration) {
	p := m.dir.at(e.Member)
	if p == nil {
		return
	}
	x := Event{Incarnation: e.Incarnation, Addr: p.addr()}
	was := p.since
	switch e.Kind {
	case swim.ProbeFailed:
		x.Kind = ProbeFailed
		x.Cause = m.cause()
		m.stats.probesFailed++
		m.standing.mayHaveBeenAway()
	case swim.Suspected:
		x.Kind = Suspected
		if e.By == self {
			x.Cause = m.cause()
			m.stats.suspectedOwn++
			m.doubt(e.Member, now)
		} else {
			m.stats.suspectedHeard++
		}
		p.since = now
	case swim.Confirmation:
		x.Kind = Confirmed
	case swim.Cleared:
		x.Kind, x.Delay = Cleared, now-was
		m.stats.suspicionTime.observe(now - was)
		m.stats.cleared++
		p.since = now
	case swim.DeclaredFaulty:
		p.since = now
		p.told = false // beyond a cut it gives this member up, too
		if m.serf.Failed(e.Member, now); m.serf.HasLeft(e.Member) {
			x.Kind, e.By = Left, e.Member
			m.stats.left++
			break
		}
		x.Kind = Failed
		if p.heard > 0 {
			x.Delay = now - p.heard
			m.stats.detectionTime.observe(now - p.heard)
		}
		m.stats.failed++
		p.failed = true
	case swim.Departed:
		x.Kind = Left
		m.stats.left++
		p.since = now
	case swim.Joined:
		x.Kind = Joined
		x.FalsePositive = p.failed
		if p.failed {
			m.stats.falsePositives++
		}
		p.since, p.failed = now, false
		m.serf.Settled(e.Member)
	case swim.Refuted:
		x.Kind = Refuted
		m.scheduleOversized(now)
		m.stats.refutations++
		m.returning.ownUntil = now + m.refutationLifetime()
		m.announce = now
		m.standing.expectPing(now)
	case swim.Reaped:
		m.forget(e.Member)
		return
	case swim.Implausible:
		m.refuse(guard.NotValid)
		return
	case swim.StreamAcked:
		if m.mayHaveJustWoken(e.Member, now) {
			return
		}
		x.Kind = StreamAcked
		m.stats.streamAcks++
	case swim.Stopped:
		x.Kind = Ended
		close(m.stopped)
	default:
		return
	}
	switch x.Kind {
	case Joined, Suspected, Cleared, Failed, Left, Ended:
		m.changed(e.Member)
	}
	if x.Kind == Joined || x.Kind == Failed || x.Kind == Left {
		m.trackCompany(x.Kind, e.Member, now)
	}
	m.tell(x, e, now)
	if x.Kind == Joined {
		m.serf.Joined(e.Member, now)
	}
}

// tell publishes what has happened and logs it. In a storm many things happen, and
// mostly nobody listens: nothing is put on the heap then.
func (m *Member) tell(x Event, e swim.Event, now time.Duration) {
	if m.logs == nil && len(m.subs) == 0 {
		return
	}
	x.Member, x.By = string(m.dir.name(e.Member)), string(m.dir.name(e.By))
	m.publish(x, now)
}

func (m *Member) cause() Cause {
	return Cause{Probe: true, Helpers: m.policy.last.Helpers, Nacks: m.policy.last.Nacks, Health: m.policy.Health().Score()}
}

// echoed notes that others repeat the present incarnation: it is getting about.
func (m *Member) echoed(now time.Duration) {
	if m.announce > 0 {
		m.stats.echoTime.observe(now - m.announce)
		m.announce = 0
	}
}
