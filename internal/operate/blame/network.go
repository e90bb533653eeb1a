package blame

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/swimlab/swimlab/internal/text/number"
)

// circumstances are what the events show besides accusations. They take the place of the
// culprits if they explain more than so many accusations with these culprits do.
func circumstances(events []Event, timers map[string]timers, accusations int, culprits []string) (faults []Fault, explain bool) {
	blocked, probes, lost := overStreams(events, timers)
	names, shared, moved := moves(events)
	explain = len(shared) > 0 && !slices.ContainsFunc(culprits, func(name string) bool { return !slices.Contains(names, name) })
	faults = faultsOf(SharedName, shared...)
	for i := range faults {
		faults[i].Members = names[i : i+1]
	}
	if probes > accusations {
		explain = explain || !slices.ContainsFunc(culprits, func(name string) bool { return !slices.Contains(blocked.Members, name) })
	} else {
		blocked.Kind = Remark
	}
	if probes > 0 {
		faults = append(faults, blocked)
	}
	unpinged := unanswered(events)
	for i := range unpinged {
		if len(culprits) > 0 {
			unpinged[i].Kind = Remark
		}
	}
	return slices.Concat(faults, unpinged, faultsOf(Remark, lost...), faultsOf(Remark, moved...)), explain
}

// overStreams tells of members that answered over TCP and not over UDP. Now and then that is a lost
// packet. Where it happens at each probe, UDP is blocked, and probes counts these.
func overStreams(events []Event, timers map[string]timers) (blocked Fault, probes int, lost []string) {
	members := map[string]bool{}
	seen := map[pair][]time.Time{}
	silent := map[pair]bool{} // over TCP, too, which no firewall for UDP explains
	inLAN := map[pair]bool{}
	period := map[pair]time.Duration{}
	for _, e := range events {
		members[e.Observer], members[e.Subject] = true, true
		switch p := (pair{e.Observer, e.Subject}); e.Kind {
		case OnlyStreams:
			seen[p], period[p], inLAN[p] = append(seen[p], e.At), max(period[p], timers[e.Pool].period), inLAN[p] || e.Pool == ""
		case Accused, Failed:
			silent[p] = true
		}
	}
	// A member probes each other once in as many periods as there are members, some of which are not known.
	round := max(10, 2*time.Duration(len(members)))
	kinds := [2]map[pair]int{{}, {}}
	advice := " Only the WAN pool is affected. Allow UDP on its port (8302 in Consul, 4648 in Nomad), even within one data center."
	for p, at := range seen {
		kind := 0
		if n := len(at); n >= fewest && !silent[p] && at[n-1].Sub(at[0]) <= time.Duration(n-1)*round*period[p] {
			kind = 1
			probes += n
			if inLAN[p] {
				advice = ""
			}
		}
		kinds[kind][p] = len(at)
	}
	if between, times := sides(kinds[1]); times > 0 {
		blocked = Fault{Kind: UDPBlocked, Members: behindFirewall(kinds[1]), Evidence: fmt.Sprintf(
			"UDP is blocked or mostly lost between %s: they reached each other over TCP only, %s.",
			between, number.Counted(times, "time")) + advice}
	}
	if between, times := sides(kinds[0]); times > 0 {
		lost = append(lost, fmt.Sprintf("Only TCP answered %s between %s: UDP packets were lost, or a host paused briefly.", number.Counted(times, "probe"), between))
	}
	return blocked, probes, lost
}

// behindFirewall is the one member that all pairs have in common, or else all that did not answer.
func behindFirewall(pairs map[pair]int) []string {
	in, silent := map[string]int{}, map[string]bool{}
	for p := range pairs {
		in[p.by]++
		in[p.of]++
		silent[p.of] = true
	}
	for name, n := range in {
		if n == len(pairs) && len(in) > 2 {
			return []string{name}
		}
	}
	return slices.Sorted(maps.Keys(silent))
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
func unanswered(events []Event) (faults []Fault) {
	listed, first := map[pair]time.Time{}, map[pair]bool{}
	silent, all := map[string][]string{}, map[string]int{}
	for _, e := range events {
		p := pair{e.Observer, e.Subject}
		at, is := listed[p]
		switch {
		case e.Running: // of a trial, which tells of no first listing
			return nil
		case e.Observer == e.Subject:
		case !is && (e.Kind == Accused || e.Kind == Failed || e.Kind == Left): // it was listed before the events begin
			listed[p], first[p] = e.At, true
			all[e.Observer]++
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
			faults = append(faults, Fault{Kind: UDPBlocked, Members: slices.Sorted(slices.Values(names)), Symptom: true, Evidence: fmt.Sprintf(
				"%s joined over TCP, but answered no pings from %s. Allow UDP between them, and check that their advertise addresses are reachable.", some(names), observer)})
		}
	}
	return Shorten(faults)
}
