package logs

import (
	"fmt"
	"maps"
	"slices"
	"sort"
	"time"

	"github.com/swimlab/swimlab/internal/operate/blame"
)

// noteJoinAttempt remembers a push/pull with an address that no member advertises.
func (n *narrator) noteJoinAttempt(e blame.Event, in *entry) {
	const most = 1000
	_, advertised := n.names.hosts[hostOf(in.name)]
	isCopy := slices.ContainsFunc(n.joinAttempts[max(0, len(n.joinAttempts)-1):], func(last blame.Event) bool {
		return last.At.Equal(e.At) && last.Observer == e.Observer && last.Subject == e.Subject
	})
	if in.kind == blame.Known && in.line.sign == nil && isAddress(in.name) && !advertised && !isCopy && len(n.joinAttempts) < most {
		n.joinAttempts = append(n.joinAttempts, e)
	}
}

// findLostJoins returns the join events of the members that an agent added right after the push/pull attempt, if it
// suspected all of them within a minute. If some answered, it returns nil, because the join address may just be a
// load balancer's.
func (n *narrator) findLostJoins(attempt blame.Event) map[string]blame.Event {
	listed, lost := map[string]blame.Event{}, map[string]blame.Event{}
	for _, e := range n.events[sort.Search(len(n.events), func(i int) bool { return !n.events[i].At.Before(attempt.At) }):] {
		after := e.At.Sub(attempt.At)
		if after > time.Minute {
			break
		}
		switch join, is := listed[e.Subject]; {
		case e.Observer != attempt.Observer:
		case e.Kind == blame.Returned && after <= 2*time.Second:
			listed[e.Subject] = e
		case is && (e.Kind == blame.Accused || e.Kind == blame.Failed):
			lost[e.Subject] = join
		}
	}
	if len(lost) < len(listed) {
		return nil
	}
	return lost
}

// findOtherAddresses reports members that accept a join at one address, but don't answer at the one that they
// advertise. A crash right after a join looks the same, so this must happen twice, or the member must show that it is
// running by suspecting the agent that joined it.
func (n *narrator) findOtherAddresses(known []blame.Fault) (faults []blame.Fault) {
	told, times, advertised, accuses := map[string]bool{}, map[[2]string]int{}, map[string]string{}, map[[2]string]bool{}
	for _, f := range known {
		for _, name := range f.Members {
			told[name] = told[name] || f.Kind == blame.WrongAddress
		}
	}
	for host, name := range n.names.hosts {
		advertised[name] = max(advertised[name], host)
	}
	for _, e := range n.events {
		switch e.Kind {
		case blame.Refuted, blame.RefutedDeath:
			accuses[[2]string{e.Observer, e.Source}] = true
		case blame.Started: // a restart explains that it was missed
			told[e.Subject] = told[e.Subject] || e.Words != ""
		}
	}
	for _, attempt := range n.joinAttempts {
		lost := n.findLostJoins(attempt)
		for _, name := range slices.Sorted(maps.Keys(lost)) {
			between := [2]string{attempt.Observer, name}
			if times[between]++; told[name] || advertised[name] == "" || times[between] < 2 && !accuses[between] {
				continue
			}
			told[name] = true
			faults = append(faults, blame.Fault{Kind: blame.WrongAddress, Members: []string{name}, Quote: lost[name].Quote,
				Evidence: fmt.Sprintf("%s was joined at %s, but advertises %s, where %s gets no answer. "+
					"Set its advertise address to one that the others can reach.", name, attempt.Subject, advertised[name], attempt.Observer)})
		}
	}
	return blame.Shorten(faults)
}
