package logs

import (
	"strings"

	"github.com/swimlab/swimlab/internal/operate/blame"
)

// liveLines are those that a member of swim/live logs at Info and above, through any handler of log/slog.
var liveLines = Section{"swim/live, whose lines all name their writer in `self`", []*Line{
	{Forms: []string{"swim: started self=NAME addr=ADDRESS"}, kind: starts, Means: "This member starts.", Do: "If it does so again and again, look for why it ends."},
	{Forms: []string{"swim: member joined member=NAME addr=ADDRESS"}, kind: blame.Returned, Means: "NAME is new, or back.", Do: "Seconds after it failed: NAME had been running all the time."},
	{Forms: []string{"swim: probe failed member=NAME"}, kind: blame.Accused, own: true,
		Means: "NAME answered this member neither directly, nor through helpers, nor over TCP.",
		Do:    "Many names in one log: this host is slow or cut off. One name in many logs: NAME is."},
	{Forms: []string{"swim: member suspected member=NAME", "swim: suspicion confirmed member=NAME"}, kind: overheard, Means: "The member behind `by` accuses NAME.", Do: "Nothing, unless `member failed` follows."},
	{Forms: []string{"swim: suspicion cleared member=NAME"}, kind: blame.Cleared, Means: "NAME has refuted the accusation in time.", Do: "Nothing."},
	{Forms: []string{"swim: member failed member=NAME addr=ADDRESS"}, kind: blame.Failed, reconnects: true,
		Means: "This member lists NAME as failed. The member behind `by` declared it so.",
		Do:    "If NAME is running, look for the host that accuses many."},
	{Forms: []string{"swim: member left member=NAME addr=ADDRESS"}, kind: blame.Left, Means: "NAME left of its own will.", Do: "Nothing."},
	{Forms: []string{"swim: member marked member=NAME mark=stalled"}, kind: stallBegins,
		Means: "NAME accepts connections and does not answer. While patience lasts, `probe failed` accuses nobody.",
		Do:    "Look at NAME for a lack of CPU and for long pauses."},
	{Forms: []string{"swim: member unmarked member=NAME mark=stalled"}, kind: stallEnds, Means: "NAME answers again, or it has failed or left.", Do: "Nothing, unless `member failed` comes with it."},
	{Forms: []string{"swim: member updated", "swim: listed by the group", "swim: left the group", "swim: shut down"}, kind: blame.Known, Means: "A regular step in a member's life.", Do: "Nothing."},
	{Forms: []string{"swim: a layer panicked or was slow"}, kind: blame.Known, Means: "A layer has panicked with `error`, or has held up this member for the time behind `after`.", Do: "Mend or remove that layer."},
	{Forms: []string{"swim: refuting an accusation by=NAME", "swim: refuting an accusation"}, kind: blame.Refuted,
		Means: "This member heard that it is suspected or failed, and refuted that.",
		Do:    "Now and then: nothing. Often: this host is slow, or NAME is."},
	{Forms: []string{"swim: member answers over TCP only member=NAME"}, kind: blame.OnlyStreams, Means: "NAME answers over TCP and not over UDP. It stays listed.", Do: "Open UDP on the gossip port, in both directions."},
	{Forms: []string{"swim: two members have one name member=NAME addr=ADDRESS listed_addr=ADDRESS"}, kind: claimed,
		Means: "NAME was started again at another address, or two members have the same name.",
		Do:    "After a move: wait for a minute. If it goes on, rename one."},
	{Forms: []string{"swim: woke up late"},
		sign:  &sign{fault: blame.Overloaded, of: writers, blames: true, secondary: true, least: 3, says: "WRITERS stood still, TIMES: look there for a lack of CPU and for long pauses."},
		Means: "This process stood still for the time behind `after`.",
		Do:    "Give this host CPU time."},
	{Forms: []string{"swim: no ping arrives at the advertised address"},
		sign:  &sign{fault: blame.Unreachable, of: writers, blames: true, secondary: true, says: "No ping arrives at the address that WRITERS advertises. Correct that address, or open UDP to it."},
		Means: "Nobody has pinged this member for a long time.",
		Do:    "Correct the address that it advertises, or open UDP to it."},
	{Forms: []string{"swim: not listed by a member"},
		sign:  &sign{fault: blame.Unreachable, of: writers, blames: true, secondary: true, least: 3, says: "Other members do not list WRITERS at its address, and it logged so TIMES. Look for another member with its name."},
		Means: "The member behind `by` does not list this one, or lists it at another address.",
		Do:    "After a move: wait for a minute. If it goes on, look for another member with this name."},
	{Forms: []string{"swim: two groups meet", "swim: refused reason=other_group"},
		sign:  &sign{fault: blame.MergedGroups, of: everybody, says: "Another group has made contact with WRITERS, TIMES. Give each group its own label."},
		Means: "A member of another group has made contact, probably since that group still lists this address.",
		Do:    "Give each group its own label."},
	{Forms: []string{"swim: state or message too large", "swim: refused reason=too_large", "swim: refused reason=too_many"},
		sign:  &sign{fault: blame.Overloaded, of: everybody, says: "A state or a message was too large for WRITERS, TIMES (REASON). Reduce it, or raise the limit on all members."},
		Means: "A state, a message or the group exceeds a limit, which `error` names.",
		Do:    "Reduce it, or raise the limit on all members."},
	{Forms: []string{"swim: push/pull failed member=NAME"}, kind: blame.Known, sign: pushPull, Means: "This member could not exchange its list of members with NAME.", Do: "Once: nothing. Often: open TCP on the gossip port."},
	{Forms: []string{"swim: refused reason=wrong_label"}, sign: otherLabel, Means: "The sender has another label.", Do: "Compare the labels of both."},
	{Forms: []string{"wire: stream: wrong label"}, cause: true,
		sign:  &sign{fault: blame.WrongLabel, of: writers, says: "WRITERS and SUBJECTS have different labels, so a connection was refused TIMES. Give all members the same label."},
		Means: "The other side of a connection has another label.",
		Do:    "Compare the labels of both."},
	{Forms: []string{"swim: refused reason=not_decrypted"}, sign: otherKey, Means: "The sender has another key, or none.", Do: "Compare the keys of both."},
	{Forms: []string{"wire: stream: not decrypted"}, cause: true, sign: otherKey, Means: "The other side of a connection has another key, or none.", Do: "Compare the keys of both."},
	{Forms: []string{"swim: refused reason=not_for_us member=NAME"}, sign: strayPing, Means: "A ping for NAME arrived here.", Do: "After a start under another name: wait for minutes. If it goes on, correct the address that NAME advertises."},
	{Forms: []string{"swim: refused reason=full"}, sign: overloaded, Means: "More arrives than this member can handle.", Do: "Give this host CPU time."},
	{Forms: []string{"swim: refused reason=malformed", "swim: refused reason=truncated", "swim: refused reason=unsupported", "swim: refused reason=not_valid", "swim: refused reason=oversized", "swim: refused reason=other_versions"}, sign: undecodable,
		Means: "A message arrived damaged, or it is of another protocol or version.",
		Do:    "If the sender is a member, compare versions."},
	{Forms: []string{"swim: refused"}, sign: brokenOff, Means: "A connection or a message was not taken. Such lines come at most every 10 s for each reason.", Do: "Go by `reason` and `error`."},
	{Forms: []string{"swim: join failed addr=ADDRESS"}, sign: notJoined, counted: blame.JoinFailed,
		Means: "This member could not join ADDRESS.", Do: "Go by `error`."},
	{Forms: []string{"swim: cannot send", "swim: cannot receive"},
		sign:  &sign{fault: blame.CannotSend, of: writers, blames: true, says: "The socket of WRITERS failed, TIMES (REASON): look at its own network, for routes, firewall rules and full buffers."},
		Means: "This host could not send or receive at all.",
		Do:    "Look at its own network: routes, firewall, full buffers."},
	{Forms: []string{"swim: log lines dropped"},
		sign:  &sign{fault: blame.Unread, of: writers, says: "WRITERS dropped log lines, TIMES, because its log was blocked: more may have happened than follows here."},
		Means: "The log did not keep up, and `count` lines are missing.",
		Do:    "Look at what reads the log."},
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

// takeLive adds what the lines of swim/live say besides: who declared a member failed, and whether others had accused it.
// It reports whether that was all.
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
