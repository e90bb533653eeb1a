package logs

import (
	"strings"

	"github.com/swimlab/swimlab/internal/operate/blame"
)

// liveLines are those that a member of swim/live logs at Info and above, through any handler of log/slog.
var liveLines = Section{"swim/live", []*Line{
	{Forms: []string{"swim: started self=NAME addr=ADDRESS"}, kind: starts, Means: "The member is starting.", Do: "If it repeats, find out why the process keeps exiting."},
	{Forms: []string{"swim: member joined member=NAME addr=ADDRESS"}, kind: blame.Returned, Means: "NAME joined the cluster. `was_failed` indicates that it had been declared dead.", Do: "If NAME was declared dead seconds earlier and didn't restart, that was a false positive."},
	{Forms: []string{"swim: probe failed member=NAME"}, kind: blame.Accused, own: true,
		Means: "This member's probe of NAME failed directly, indirectly, and over TCP.",
		Do:    "If one log names many members, that host is overloaded or disconnected. If many logs name the same member, check that member."},
	{Forms: []string{"swim: member suspected member=NAME", "swim: suspicion confirmed member=NAME"}, kind: overheard, Means: "The member in the `by` field suspects NAME.", Do: "Nothing, unless `member failed` follows."},
	{Forms: []string{"swim: suspicion cleared member=NAME"}, kind: blame.Cleared, Means: "NAME refuted the suspicion in time.", Do: "Nothing."},
	{Forms: []string{"swim: member failed member=NAME addr=ADDRESS"}, kind: blame.Failed, reconnects: true,
		Means: "The member in the `by` field declared NAME dead.",
		Do:    "If NAME is running, look for a host that suspects many members."},
	{Forms: []string{"swim: member left member=NAME addr=ADDRESS"}, kind: blame.Left, Means: "NAME left the cluster gracefully.", Do: "Nothing."},
	{Forms: []string{"swim: member marked member=NAME mark=stalled"}, kind: stallBegins,
		Means: "NAME accepts TCP connections but doesn't respond. While the Patience extension waits for it, failed probes don't raise a suspicion.",
		Do:    "Check NAME for CPU starvation and long pauses."},
	{Forms: []string{"swim: member unmarked member=NAME mark=stalled"}, kind: stallEnds, Means: "NAME is no longer marked as stalled because it responded, was declared dead, or left.", Do: "Nothing, unless `member failed` appears at the same time."},
	{Forms: []string{"swim: member updated", "swim: listed by the group", "swim: left the group", "swim: shut down"}, kind: blame.Known, Means: "These are routine lifecycle events.", Do: "Nothing."},
	{Forms: []string{"swim: a layer panicked or was slow"}, kind: blame.Known, Means: "A layer panicked (see `error`) or blocked the member for the duration in `after`.", Do: "Fix or remove the layer."},
	{Forms: []string{"swim: refuting an accusation by=NAME", "swim: refuting an accusation"}, kind: blame.Refuted,
		Means: "This member learned that it was suspected or declared dead, and announced that it is alive.",
		Do:    "If it happens often, check whether this host or NAME is overloaded."},
	{Forms: []string{"swim: member answers over TCP only member=NAME"}, kind: blame.OnlyStreams, Means: "NAME responds over TCP but not over UDP. It stays in the cluster.", Do: "Open the gossip port for UDP in both directions."},
	{Forms: []string{"swim: two members have one name member=NAME addr=ADDRESS listed_addr=ADDRESS"}, kind: claimed,
		Means: "Either NAME restarted at a new address or two members share that name.",
		Do:    "If the member has just moved, wait a minute or two. If it continues, check that every member has a unique name."},
	{Forms: []string{"swim: woke up late"},
		sign:  &sign{fault: blame.Overloaded, of: writers, blames: true, secondary: true, least: 3, says: "WRITERS stalled, TIMES. Check that host for CPU starvation and long pauses."},
		Means: "The process was paused for the duration in `after`.",
		Do:    "Give this host more CPU time."},
	{Forms: []string{"swim: no ping arrives at the advertised address"},
		sign:  &sign{fault: blame.Unreachable, of: writers, blames: true, secondary: true, says: "No ping arrives at the address that WRITERS advertises. Correct that address, or open UDP to it."},
		Means: "This member hasn't received a ping for a long time.",
		Do:    "Check that its advertised address is correct and open for UDP."},
	{Forms: []string{"swim: not listed by a member"},
		sign:  &sign{fault: blame.Unreachable, of: writers, blames: true, secondary: true, least: 3, says: "Other members do not list WRITERS at its address, as it reported TIMES. Look for another member with its name."},
		Means: "The member in the `by` field doesn't know this member, or knows it at a different address.",
		Do:    "If the member has just moved, wait a minute or two. If it continues, check that every member has a unique name."},
	{Forms: []string{"swim: two groups meet", "swim: refused reason=other_group"},
		sign:  &sign{fault: blame.MergedGroups, of: everybody, says: "Another cluster has made contact with WRITERS, TIMES. Give each cluster its own label."},
		Means: "A member of another cluster made contact, probably because this address used to belong to that cluster.",
		Do:    "Give each cluster its own label."},
	{Forms: []string{"swim: state or message too large", "swim: refused reason=too_large"},
		sign:  &sign{fault: blame.Overloaded, of: everybody, says: "A state or a message was too large for WRITERS, TIMES (REASON). Reduce it, or raise the limit on all members."},
		Means: "The application's state, a message, or the membership list exceeds the size limit given in `error`.",
		Do:    "Reduce the size, or raise the limit on all members."},
	{Forms: []string{"swim: push/pull failed member=NAME"}, kind: blame.Known, sign: pushPull, Means: "A push/pull sync with NAME failed.", Do: "If it happens often, check that the gossip port is open for TCP."},
	{Forms: []string{"swim: refused reason=wrong_label"}, sign: otherLabel, Means: "The sender has a different cluster label.", Do: "Compare the labels on both sides."},
	{Forms: []string{"wire: stream: wrong label"}, cause: true,
		sign:  &sign{fault: blame.WrongLabel, of: writers, says: "WRITERS and SUBJECTS have different labels, so a connection was refused TIMES. Give all members the same label."},
		Means: "The sender has a different cluster label.",
		Do:    "Compare the labels on both sides."},
	{Forms: []string{"swim: refused reason=not_decrypted"}, sign: otherKey, Means: "The sender uses a different encryption key, or no key.", Do: "Compare the encryption keys on both sides."},
	{Forms: []string{"wire: stream: not decrypted"}, cause: true, sign: otherKey, Means: "The sender uses a different encryption key, or no key.", Do: "Compare the encryption keys on both sides."},
	{Forms: []string{"swim: refused reason=not_for_us member=NAME"}, sign: strayPing, Means: "This member received a ping meant for NAME.", Do: "This is normal for a few minutes after a member is renamed. If it continues, correct the address that NAME advertises."},
	{Forms: []string{"swim: refused reason=full"},
		sign:  &sign{fault: blame.Overloaded, of: everybody, says: "The membership list of WRITERS is full, so new members were rejected. Raise Limits.Members on all members."},
		Means: "The membership list has no room for a new member.",
		Do:    "Raise `Limits.Members` on all members."},
	{Forms: []string{"swim: refused reason=too_many"},
		sign: &sign{fault: blame.Overloaded, of: writers, blames: true, says: "WRITERS reported TIMES that messages from SUBJECTS arrived faster than it accepts them. " +
			"Send fewer, speed up Application.Receive, or raise the rates in Config.Limits."},
		Means: "Messages or connections arrived faster than the application or `Config.Limits` allows, so some were dropped, or their connections closed early.",
		Do:    "Send fewer, speed up `Application.Receive`, or raise the rates in `Config.Limits`."},
	{Forms: []string{"swim: refused reason=malformed", "swim: refused reason=truncated", "swim: refused reason=unsupported", "swim: refused reason=not_valid", "swim: refused reason=oversized", "swim: refused reason=other_versions"}, sign: undecodable,
		Means: "A message was corrupt, or used a different protocol or version.",
		Do:    "If the sender is a member, compare versions."},
	{Forms: []string{"swim: refused"}, sign: brokenOff, Means: "The member rejected a connection or message. It logs each reason at most once every 10 s.", Do: "See the `reason` and `error` fields for the cause."},
	{Forms: []string{"swim: join failed addr=ADDRESS"}, sign: notJoined, counted: blame.JoinFailed,
		Means: "The member couldn't join the cluster through ADDRESS.", Do: "See the `error` field for the cause."},
	{Forms: []string{"swim: cannot send", "swim: cannot receive"},
		sign:  &sign{fault: blame.CannotSend, of: writers, blames: true, says: "The socket of WRITERS failed, TIMES (REASON). Check that host's routes and firewall rules, and look for full socket buffers."},
		Means: "A socket operation failed.",
		Do:    "Check this host's routes, firewall, and socket buffers."},
	{Forms: []string{"swim: log lines dropped"},
		sign:  &sign{fault: blame.Unread, of: writers, says: "WRITERS dropped log lines, TIMES, because its log was blocked, so this diagnosis may be incomplete."},
		Means: "The log handler fell behind, so the member dropped `count` lines.",
		Do:    "Check whether the log's destination is slow or blocked."},
}}

// liveValue is the value of a key in a line of swim/live; empty in any other line.
func liveValue(text, key string) string {
	at := strings.Index(text, "swim: ")
	if at < 0 {
		return ""
	}
	from, to := valueOf(text[at:], key)
	return unescape(text[at+from : at+to])
}

// takeLive uses the extra detail in swim/live's logs to record whether the agent that logged a death declared it
// itself, and whether others confirmed it. It returns true if the entry needs no further handling.
func (n *narrator) takeLive(v view, e blame.Event, in *entry) bool {
	switch in.kind {
	case overheard:
		n.overheard[v] = n.overheard[v] || in.marks&bySelf == 0
		n.add(e, blame.Known, e.Subject, "")
		return true
	case blame.Failed:
		if in.marks&bySelf != 0 {
			e.Source, e.Confirmed, e.Unconfirmed = e.Observer, n.overheard[v], !n.overheard[v]
			n.events = append(n.events, e)
		}
		fallthrough
	case blame.Cleared, blame.Returned:
		delete(n.overheard, v)
	}
	return false
}
