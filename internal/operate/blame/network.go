package blame

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/swimlab/swimlab/internal/publish/draw/number"
)

// circumstances are what the events show besides accusations. One of them leads the report, if it
// explains more than so many accusations with these culprits do.
func circumstances(events []Event, accusations int, culprits []string) (leading string, notes []string) {
	streams, blocked := overStreams(events)
	names, shared, moved := moves(events)
	sharedOnly := len(shared) > 0 && !slices.ContainsFunc(culprits, func(name string) bool { return !slices.Contains(names, name) })
	switch {
	case sharedOnly:
		leading, shared = shared[0], shared[1:]
	case blocked > accusations:
		leading, streams = streams[0], streams[1:]
	}
	strong := slices.Concat(
		tally(events, Mute, reason, "OBSERVER could not send PACKETS (WORDS): look at its own network, for routes, firewall rules, full buffers and a full table of neighbours."),
		unanswered(events),
		tally(events, Unreachable, address, "SUBJECT did not answer CONNECTIONS: it is behind a firewall or gone, or its agent advertises an address that others cannot reach."),
		tally(events, Unresolved, address, "The name service did not know SUBJECT, TIMES. In Kubernetes that is normal while pods start. If it goes on, correct the name, or set publishNotReadyAddresses in the headless service."),
		tally(events, Late, both, "SUBJECT did not answer REQUESTS of OBSERVER in time that are no gossip: look there for a lack of processor time."),
		tally(events, Misdirected, both, "OBSERVER got pings for SUBJECT, TIMES: others list that name at its address. If it had the name before its last start, this ends within minutes. If not, correct the address that SUBJECT advertises."),
	)
	notes = slices.Concat(strong, streams, retries(events),
		tally(events, Refused, address, "SUBJECT refused CONNECTIONS: no agent listens there, or a firewall rejects it."),
		shared, moved,
		tally(events, Overwhelmed, observer, "OBSERVER did not keep up with its messages, and logged so TIMES: it lacks processor time."),
	)
	if leading == "" && len(notes) > 0 && (accusations == 0 || len(strong) > 0 && len(culprits) == 0) {
		leading, notes = notes[0], notes[1:]
	}
	return leading, notes
}

// few shortens lines that say the same of many.
func few(lines []string) []string {
	const most = 4
	if len(lines) <= most {
		return lines
	}
	return append(lines[:most-1], fmt.Sprintf("The same is true of %d more.", len(lines)-most+1))
}

// overStreams tells of members that answered over TCP and not over UDP. Now and then that is a lost
// packet; blocked is how often it happened where it does at each probe.
func overStreams(events []Event) (lines []string, blocked int) {
	members := map[string]bool{}
	seen := map[pair][]time.Time{}
	silent := map[pair]bool{} // over TCP, too, which no firewall for UDP explains
	for _, e := range events {
		members[e.Observer], members[e.Subject] = true, true
		switch p := (pair{e.Observer, e.Subject}); e.Kind {
		case OnlyStreams:
			seen[p] = append(seen[p], e.At)
		case Accused, Failed:
			silent[p] = true
		}
	}
	// A member probes each other once in as many seconds as there are members, some of which are not known.
	round := max(10, 2*time.Duration(len(members))) * time.Second
	kinds := [2]map[pair]int{{}, {}}
	for p, at := range seen {
		kind := 0
		if n := len(at); n >= fewest && !silent[p] && at[n-1].Sub(at[0]) <= time.Duration(n-1)*round {
			kind = 1
			blocked += n
		}
		kinds[kind][p] = len(at)
	}
	if between, times := sides(kinds[1]); times > 0 {
		lines = append(lines, fmt.Sprintf("UDP is blocked or mostly lost between %s: they reached each other over TCP only, %s.", between, number.Counted(times, "time")))
	}
	if between, times := sides(kinds[0]); times > 0 {
		lines = append(lines, fmt.Sprintf("Only TCP answered %s between %s: UDP packets were lost, or a host stood still for a moment.", number.Counted(times, "probe"), between))
	}
	return lines, blocked
}

// retries tells of members that were back when they were tried over TCP.
func retries(events []Event) (lines []string) {
	tried, times := map[pair]time.Time{}, map[pair]int{}
	for _, e := range events {
		p := pair{e.Observer, e.Subject}
		at, is := tried[p]
		switch {
		case e.Kind == Retried:
			tried[p] = e.At
		case is && e.Kind == Returned && e.At.Sub(at) <= 2*time.Second:
			times[p]++
			delete(tried, p)
		}
	}
	for _, p := range slices.SortedFunc(maps.Keys(times), func(a, b pair) int { return cmp.Or(cmp.Compare(a.of, b.of), cmp.Compare(a.by, b.by)) }) {
		lines = append(lines, fmt.Sprintf("%s was back as soon as %s tried it over TCP, %s: it had been cut off or restarted, or UDP is blocked between them.", p.of, p.by, number.Counted(times[p], "time")))
	}
	return few(lines)
}

// sides names who is at the ends of some pairs, and counts what happened between them: one member
// and others, or all.
func sides(pairs map[pair]int) (text string, times int) {
	in := map[string]int{}
	for p, n := range pairs {
		in[p.by]++
		in[p.of]++
		times += n
	}
	names := slices.Sorted(maps.Keys(in))
	if len(names) < 2 {
		return "", times
	}
	hub := slices.MaxFunc(names, func(a, b string) int { return cmp.Or(cmp.Compare(in[a], in[b]), cmp.Compare(b, a)) })
	if len(names) > 2 && in[hub] == len(pairs) {
		others := slices.DeleteFunc(names, func(name string) bool { return name == hub })
		return hub + " and " + strings.Replace(some(others), "members", "others", 1), times
	}
	return some(names), times
}

// unanswered tells of members that joined, which takes TCP, and did not answer the first ping.
func unanswered(events []Event) (lines []string) {
	listed, first := map[pair]time.Time{}, map[pair]bool{}
	silent, all := map[string][]string{}, map[string]int{}
	for _, e := range events {
		p := pair{e.Observer, e.Subject}
		at, is := listed[p]
		switch {
		case e.Running: // of a trial, which tells of no first listing
			return nil
		case e.Observer == e.Subject:
		case e.Kind == Returned && !is:
			listed[p] = e.At
			all[e.Observer]++
		case e.Kind == Accused && e.Source == e.Observer && is && !first[p]:
			first[p] = true
			if e.At.Sub(at) <= settling {
				silent[e.Observer] = append(silent[e.Observer], e.Subject)
			}
		}
	}
	for _, observer := range slices.Sorted(maps.Keys(silent)) {
		// Of many, some are about to be declared failed.
		if names := silent[observer]; 2*len(names) > all[observer] {
			lines = append(lines, fmt.Sprintf("%s joined over TCP, and answered no ping of %s: open UDP between them, or see to it that others reach the address that each advertises.", some(names), observer))
		}
	}
	return few(lines)
}

// tally says how often something of a kind happened, for each pair of members, or of whatever the key is.
func tally(events []Event, kind Kind, key func(Event) (string, string), text string) (lines []string) {
	times := map[pair]int{}
	for _, e := range events {
		if e.Kind == kind {
			a, b := key(e)
			times[pair{a, b}]++
		}
	}
	for _, p := range slices.SortedFunc(maps.Keys(times), func(a, b pair) int { return cmp.Or(cmp.Compare(a.of, b.of), cmp.Compare(a.by, b.by)) }) {
		n := times[p]
		lines = append(lines, sentence(strings.NewReplacer("OBSERVER", p.by, "SUBJECT", p.of, "WORDS", p.of, "TIMES", number.Counted(n, "time"),
			"CONNECTIONS", number.Counted(n, "connection"), "PACKETS", number.Counted(n, "packet"), "REQUESTS", number.Counted(n, "request")).Replace(text)))
	}
	return few(lines)
}

func both(e Event) (string, string)     { return e.Observer, e.Subject }
func address(e Event) (string, string)  { return "", e.Subject }
func observer(e Event) (string, string) { return e.Observer, "" }
func reason(e Event) (string, string)   { return e.Observer, e.Words }
