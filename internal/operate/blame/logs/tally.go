package logs

import (
	"cmp"
	"fmt"
	"hash/maphash"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/operate/blame"
	"github.com/swimlab/swimlab/internal/operate/blame/envelope"
	"github.com/swimlab/swimlab/internal/text/number"
)

// sign describes how to report a log message that indicates a problem by itself, such as a decryption error.
type sign struct {
	fault blame.FaultKind
	// says is the template of the report's sentence. WRITERS, SUBJECTS, REASON, and TIMES are filled in, and "#packet"
	// becomes a count such as "3 packets".
	says string
	of   side
	// blames says that the writer has the fault.
	blames bool
	// names is true if the fault lies with the members that the lines mention.
	names bool
	// secondary says that other faults cause such lines, too. They are a note if the writer or the member that they
	// are about was accused or accused others.
	secondary bool
	// least is the number of lines needed to report a fault. Fewer produce only a note.
	least int
	// aside, if set, replaces says when the lines produce only a note. It covers all of them in one sentence.
	aside string
}

// side says whether a sign produces one sentence per writer, one per subject, or one in total.
type side uint8

const (
	writers side = iota
	subjects
	everybody // one for all
)

// tallyKey groups the lines that are counted together in one tally.
type tallyKey struct {
	from                  *stream
	starts                int // starts so far in the stream, since each may begin another writer's log
	line                  *Line
	name, address, reason string
	destination           string // the IP address of a packet that couldn't be sent
	isReply               bool   // that packet was an ack or a nack
}

type tally struct {
	tallyKey
	times       int
	first, last entry
	lastGap     int64 // between the last two
	quote       string
	writer      *writer
	over        bool // it counts failed attempts to join, and a later one has succeeded
	isExplained bool // by an unroutable address, or by a peer that was down
	isOfOldID   bool // it counts failed pings of an ID that a restarted member no longer uses
}

// tallies counts recognized lines, such as repeated errors, that aren't kept as individual events.
type tallies struct {
	byKey map[tallyKey]*tally
	all   []*tally
	// seen maps each line's hash to its stream's moments counter when the line first appeared.
	seen map[uint64]uint32
}

const (
	// mostTallies is how many are told apart by name, address and reason.
	mostTallies = 20_000
	// mostSeen is how many lines are remembered, to count them once where pieces of a log overlap.
	mostSeen = 500_000
	// fewestStrayPings is how many pings must arrive at the wrong member to explain why probes fail.
	fewestStrayPings = 3
)

var seed = maphash.MakeSeed()

// harmless reports whether a known log message is routine: it doesn't indicate a problem by itself, and its advice
// starts with "Nothing".
func (l *Line) harmless() bool { return l.sign == nil && strings.HasPrefix(l.Do, "Nothing") }

// repeats records a line, and reports whether it is a duplicate from overlapping copies of a log. Identical lines
// within one run of equal timestamps aren't duplicates.
func (t *tallies) repeats(e entry, text string) bool {
	if t.seen == nil {
		t.seen = map[uint64]uint32{}
	}
	hash := maphash.String(seed, text) ^ maphash.Comparable(seed, [2]int64{e.at, int64(e.from.id)})
	moment, ok := t.seen[hash]
	if !ok && len(t.seen) < mostSeen {
		t.seen[hash] = e.from.moments
	}
	return ok && moment != e.from.moments
}

// count counts a log line, such as a repeated error, together with those that have the same source, message, peer, and
// cause. Only the first and last line of each group are kept.
func (r *Reader) count(e entry, m Match, text string) {
	key := tallyKey{from: e.from, line: e.line, name: e.name}
	if !e.line.harmless() && e.known != envelope.Untimed && r.repeats(e, text) {
		return
	}
	if e.line.sign != nil {
		low := lower(text)
		address, reason := m.Address, m.Error
		if strings.HasSuffix(reason, ":") { // the line's form has the innermost part
			reason = text[m.At:]
		}
		for _, sender := range [...]string{"from=", "remote="} {
			if from, to := valueOf(low, sender); address == "" {
				address = hostOf(text[from:to]) // its port is a new one each time
			}
		}
		if to := peerInError.FindStringSubmatch(text); address == "" && e.name == "" && to != nil {
			address = strings.Trim(to[1], "[]")
		}
		for _, cause := range [...]string{"err=", "error="} {
			if from, _ := valueOf(low, cause); reason == "" && from > 0 {
				reason = text[from:]
			}
		}
		key.starts, key.address, key.reason = e.from.starts, r.keep(address), r.keep(reasonIn(reason))
		if e.line.sign.fault == blame.CannotSend {
			key.destination, key.isReply = r.keep(destinationOf(text)), failedReply.MatchString(text)
		}
	}
	t := r.byKey[key]
	if t == nil && len(r.all) >= mostTallies {
		key = tallyKey{from: e.from, line: e.line}
		t, e.name = r.byKey[key], ""
	}
	if e.kind != blame.Known {
		e.kind = 0
	}
	if t == nil {
		if r.byKey == nil {
			r.byKey = map[tallyKey]*tally{}
		}
		if e.quote == nil {
			e.quote = quoteLine(e.from.file, int(e.number), text)
		}
		t = &tally{tallyKey: key, first: e}
		if e.line.sign == nil && !e.line.harmless() {
			t.quote = fmt.Sprintf("%.120q", text[m.At:])
		}
		r.byKey[key], r.all = t, append(r.all, t)
	}
	if t.times > 0 {
		t.lastGap = e.at - t.last.at
	}
	t.times, t.last = t.times+1, e
}

// peerInError finds the other end in the net package's errors: "dial tcp B: " and "read tcp A->B: ".
var peerInError = regexp.MustCompile(`tcp (?:\S+->)?(\S+):\d+: `)

// laterPair finds a key=value behind an error. Neither "code=17" at its start nor gRPC's "code = Unavailable" is one.
var laterPair = regexp.MustCompile(` [^ =]+=`)

// reasonIn returns an error's innermost cause, such as "i/o timeout" for "dial tcp 10.0.0.9:7946: i/o timeout
// from=web-1".
func reasonIn(text string) string {
	if pair := laterPair.FindStringIndex(text); pair != nil {
		text = text[:pair[0]]
	}
	if at := strings.LastIndex(text, ": "); at >= 0 {
		text = text[at+2:]
	}
	return strings.Trim(text[:min(len(text), longestQuote)], ` ".`)
}

// entries returns the first and last line of each group of repeated log lines. They show when the agent that logged
// them was running.
func (t *tallies) entries() (entries []entry) {
	for _, one := range t.all {
		one.first.tally, one.last.tally = one, one
		if entries = append(entries, one.first); one.times > 1 {
			entries = append(entries, one.last)
		}
	}
	return entries
}

// subject returns the peer that these log lines are about, formatted for the report, such as "web-4" or
// "10.0.0.4 (web-4)". It returns "" if they don't say.
func (t *tally) subject(names *roster) string {
	if member := names.hosts[hostOf(t.address)]; t.name == "" && member != "" {
		return fmt.Sprintf("%s (%s)", t.address, member)
	}
	return cmp.Or(t.name, t.address)
}

// member returns the name of the member that these log lines are about, or else its IP address, or "" if they give
// neither.
func (t *tally) member(names *roster) string {
	if host := hostOf(t.address); t.name == "" && isAddress(host) {
		return cmp.Or(names.hosts[host], host)
	}
	return names.member(t.name)
}

// sum combines the tallies that are reported in one sentence.
type sum struct {
	times                      int
	writers, subjects, reasons map[string]int
	first                      *tally
	all                        []*tally
}

// sumsOf groups counts of repeated log lines by key, so that each group can be reported in one sentence. The groups
// with the most lines come first.
func sumsOf[K comparable](all []*tally, names *roster, key func(*tally) K) (sums []*sum) {
	byKey := map[K]*sum{}
	for _, t := range all {
		s := byKey[key(t)]
		if s == nil {
			s = &sum{writers: map[string]int{}, subjects: map[string]int{}, reasons: map[string]int{}, first: t}
			byKey[key(t)], sums = s, append(sums, s)
		}
		s.times, s.all = s.times+t.times, append(s.all, t)
		s.writers[t.writer.called()] += t.times
		s.subjects[t.subject(names)] += t.times
		s.reasons[t.reason] += t.times
	}
	slices.SortStableFunc(sums, func(a, b *sum) int {
		return cmp.Or(b.times-a.times, cmp.Compare(listOf(a.subjects, ""), listOf(b.subjects, "")), cmp.Compare(listOf(a.writers, ""), listOf(b.writers, "")))
	})
	return sums
}

// listOf formats a map's nonempty keys as a sorted list for a sentence, or returns none if there aren't any.
func listOf[V any](set map[string]V, none string) string {
	names := slices.DeleteFunc(slices.Sorted(maps.Keys(set)), func(name string) bool { return name == "" })
	if len(names) == 0 {
		return none
	}
	return blame.List(names)
}

// chooseQuote returns a log line to show as evidence: the first occurrence of the group's most frequent message.
func (s *sum) chooseQuote() *blame.Quote {
	return slices.MaxFunc(s.all, func(a, b *tally) int { return a.times - b.times }).first.quote
}

// sentence fills in the template says for a group of log lines. WRITERS become the agents that logged them, SUBJECTS
// the peers that they mention, REASON the most common error, and TIMES or "#packet" their count.
func (s *sum) sentence(says string) string {
	reason := slices.MaxFunc(slices.Sorted(maps.Keys(s.reasons)), func(a, b string) int { return s.reasons[a] - s.reasons[b] })
	if reason != "" {
		reason = " (" + reason + ")"
	}
	unknown := "others"
	if strings.HasPrefix(says, "SUBJECTS") {
		unknown = "Something"
	}
	parts := []string{"WRITERS", listOf(s.writers, ""), "SUBJECTS", listOf(s.subjects, unknown), " (REASON)", reason, "TIMES", number.Counted(s.times, "time")}
	for _, noun := range []string{"packet", "message", "connection", "request"} {
		parts = append(parts, "#"+noun, number.Counted(s.times, noun))
	}
	return blame.Sentence(strings.NewReplacer(parts...).Replace(says))
}

// trouble summarizes who was suspected, who suspected others, and which dead members were retried. It is used to
// decide whether an error message is only a side effect.
type trouble struct {
	accused, accusers, retried map[string]bool
	missedBy                   map[[2]string]bool // a member, and one that accused it
	barred                     bool               // some line shows another key or label
	rejoinTried                bool               // a restarted agent had a member in its snapshot
	writers                    []*writer
}

// sign returns the diagnosis and wording for a repeated log message, or nil if it has none. Context can change the
// message's usual meaning, as for a failed join that later succeeded.
func (t *tally) sign(names *roster) *sign {
	reset := strings.Contains(t.reason, "connection reset") || strings.Contains(t.reason, "forcibly closed") // the latter on Windows
	switch {
	case t.over:
		return joinedLater
	case t.line.sign == hangsUp, t.line.opening && reset && !names.members[t.member(names)]:
		if t.isFromPeer(names) {
			return peerHangsUp
		}
		return hangsUp
	case t.line.sign == notJoined && (reset || strings.HasSuffix(t.reason, "EOF")):
		return joinClosed
	case t.hasUnknownError():
		return unknownCause
	case t.line.sign == fallbackFailed && t.from.transport == overTCP:
		return fallbackFailedWithoutUDP
	}
	return t.line.sign
}

// faults turns the logs' recognized errors and warnings, such as failed joins, into findings for the report. Those that
// don't show a problem by themselves become informational notes (kind Remark). [keyFaults] reports decryption errors.
func (t *tallies) faults(names *roster, seen trouble) (faults []blame.Fault) {
	bySign, byLine := map[*sign][]*tally{}, map[*Line][]*tally{}
	faults = t.findUnroutable(names, seen)
	for _, one := range t.all {
		if one.isExplained {
			continue
		}
		g := one.sign(names)
		bySign[g], byLine[one.line] = append(bySign[g], one), append(byLine[one.line], one)
	}
	// The peer's own log may tell why it closed the connections.
	for g := range bySign {
		seen.barred = seen.barred || g != nil && (g.fault == blame.WrongKey || g.fault == blame.WrongLabel)
	}
	var warnings []*tally
	for _, section := range Lines {
		for _, line := range section.Lines {
			if line.sign == nil && !line.harmless() {
				warnings = append(warnings, byLine[line]...)
			} else if line.sign != nil && line.sign != otherKey {
				faults = append(faults, line.sign.faults(bySign[line.sign], names, seen)...)
				delete(bySign, line.sign)
			}
		}
	}
	for _, g := range []*sign{peerHangsUp, joinedLater, joinClosed, unknownCause, fallbackFailedWithoutUDP, withoutUDP[overTCP], withoutUDP[unknownTransport]} {
		faults = append(faults, g.faults(bySign[g], names, seen)...)
	}
	named := strings.NewReplacer("NAME ", "That member ", " NAME", " that member", "ADDRESS", "that address")
	for _, s := range sumsOf(warnings, names, func(t *tally) *Line { return t.line }) {
		faults = append(faults, blame.Fault{Kind: blame.Remark, Evidence: fmt.Sprintf("Logged %s: %s. %s %s",
			number.Counted(s.times, "time"), s.first.quote, named.Replace(s.first.line.Means), named.Replace(s.first.line.Do))})
	}
	return faults
}

// explains reports whether repeated errors are probably a side effect of another problem. That's so if the agent that
// logged them or its peer was involved in suspicions, or if the peer is that same agent under a name from before a
// restart.
func (seen trouble) explains(t *tally, names *roster) bool {
	about, by := t.member(names), t.writer.name
	// "Failed to join 10.0.0.9:7946" names no member, so it may be about any that was accused.
	peerMissed := seen.accused[about] || !names.members[about] && len(seen.accused) > 0
	writerTroubled := seen.accused[by] || seen.accusers[by] && t.line.sign.aside != ""
	return about == by || peerMissed || writerTroubled || t.isOfOldID
}

// faults turns all occurrences of one kind of logged error into findings: one per agent, one per peer, or one in total,
// depending on g.of. Errors that are too rare, or that another problem explains, become informational notes (kind
// Remark).
func (g *sign) faults(all []*tally, names *roster, seen trouble) []blame.Fault {
	var faults, remarks []blame.Fault
	var aside []*tally
	for _, s := range sumsOf(all, names, func(t *tally) string {
		return [...]string{writers: t.writer.name, subjects: t.subject(names), everybody: ""}[g.of]
	}) {
		f := blame.Fault{Kind: g.fault, Evidence: s.sentence(g.says), Quote: s.chooseQuote()}
		if g == otherDatacenter {
			f.Evidence = strings.Replace(f.Evidence, "DATACENTERS", s.describeDatacenters(names), 1)
		}
		f.Symptom = g.fault == blame.Unreachable || g == joinClosed
		members, unexplained := map[string]bool{}, 0
		for _, t := range s.all {
			reconnect := t.line.counted == blame.JoinFailed && seen.retried[t.member(names)]
			// Serf logs a failed rejoin, without an address, even if it is the only member.
			alone := t.line.counted == blame.JoinFailed && t.address+t.reason == "" && len(names.members) <= 1 && !seen.rejoinTried
			if !reconnect && !alone && (!g.secondary || !seen.explains(t, names)) {
				unexplained += t.times
			}
			if g.blames {
				members[t.writer.name] = true
			} else if member := t.member(names); g.names && member != "" {
				members[member] = true
			}
		}
		if g == strayPing && s.times >= fewestStrayPings && !s.first.isOfOldID {
			f.Misroutes, f.Lead = append(slices.Collect(maps.Keys(members)), s.first.writer.name), true
		}
		switch f.Members = slices.Sorted(maps.Keys(members)); {
		case g.fault == blame.CannotSend && seen.isOneLostPeer(s, names):
			remarks = append(remarks, blame.Fault{Kind: blame.Remark,
				Evidence: s.sentence("WRITERS could not send #packet to SUBJECTS (REASON), which other members couldn't reach either.")})
		case unexplained >= max(g.least, 1) && !(g == joinClosed && seen.barred):
			faults = append(faults, f)
		case g.aside != "":
			aside = append(aside, s.all...)
		default:
			f.Kind = blame.Remark
			remarks = append(remarks, f)
		}
	}
	for _, s := range sumsOf(aside, names, func(*tally) bool { return true }) {
		remarks = append(remarks, blame.Fault{Kind: blame.Remark, Evidence: s.sentence(g.aside)})
	}
	return append(blame.Shorten(faults), blame.Shorten(remarks)...)
}

// misdirected are the members for which a ping arrived at another agent.
func (t *tallies) misdirected(names *roster) map[string]bool {
	members := map[string]bool{}
	for _, one := range t.all {
		if one.line.sign == strayPing {
			members[names.member(one.name)] = true
		}
	}
	return members
}
