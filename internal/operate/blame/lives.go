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

const (
	// loopGap is the longest time between two starts of a crash loop: twice Kubernetes' longest back-off.
	loopGap = 10 * time.Minute
	// rolloutGap is the longest time between two members of a rolling restart.
	rolloutGap = 30 * time.Minute
	// startup is how long a process may log before it starts its gossip.
	startup = 45 * time.Second
)

// life is one member's history of starts and downtimes, combined from all logs.
type life struct {
	name      string
	seen      time.Time          // its first appearance in the events
	born      time.Time          // its start, if nothing shows that it had run before
	starts    map[string][]Event // by observer
	downtimes []*downtime
	wasMissed bool // a probe of it has failed
}

// downtime lasts from when a member is first listed as failed or left until it is seen again.
type downtime struct {
	from, until time.Time
	// contact is when the member next added a peer, was added by one, or refuted a suspicion. That is later than until
	// if it restarted without joining.
	contact time.Time
	left    bool
}

// open returns the member's ongoing downtime, or nil if it isn't currently dead or gone.
func (l *life) open() *downtime {
	if n := len(l.downtimes); n > 0 && l.downtimes[n-1].until.IsZero() {
		return l.downtimes[n-1]
	}
	return nil
}

// livesOf returns each member's history, sorted by name. It ignores the suspicions and failures that culprits
// logged, which are unreliable.
func livesOf(events []Event, culprits map[string]bool) []*life {
	all := map[string]*life{}
	of := func(name string, at time.Time) *life {
		if all[name] == nil {
			all[name] = &life{name: name, seen: at}
		}
		return all[name]
	}
	for _, e := range events {
		if o := of(e.Observer, e.At).open(); o != nil && e.At.Sub(o.from) > 2*settling {
			o.until = e.At
		}
		if e.Kind != Known && (!culprits[e.Observer] || e.Kind != Accused && e.Kind != Failed) {
			of(e.Subject, e.At).take(e)
		}
		if e.Kind == Returned || e.Kind == Refuted || e.Kind == RefutedDeath {
			of(e.Subject, e.At).noteContact(e.At)
			of(e.Observer, e.At).noteContact(e.At)
		}
	}
	return slices.SortedFunc(maps.Values(all), func(a, b *life) int { return cmp.Compare(a.name, b.name) })
}

// noteContact records when the member first had contact with a peer after its latest downtime ended.
func (l *life) noteContact(at time.Time) {
	if n := len(l.downtimes); n > 0 && l.open() == nil {
		l.downtimes[n-1].contact = cmp.Or(l.downtimes[n-1].contact, at)
	}
}

// take updates the member's starts and downtimes with an event about it.
func (l *life) take(e Event) {
	o := l.open()
	switch e.Kind {
	case Accused:
		l.wasMissed = true
	case Failed, Left:
		if n := len(l.downtimes); o == nil && n > 0 && e.At.Sub(l.downtimes[n-1].until) <= settling/2 && !e.Confirmed {
			return // an observer that lags
		}
		if o == nil {
			o = &downtime{from: e.At}
			l.downtimes = append(l.downtimes, o)
		}
		o.left = o.left || e.Kind == Left
	case Started:
		if strings.HasPrefix(e.Words, TurnedUp) {
			return
		}
		if l.starts == nil {
			l.starts = map[string][]Event{}
		}
		// No line before this "Serf agent starting" shows that it had run. Others may log "messageJoinType" for the same start.
		unseen := e.Words == "" && !l.wasMissed && len(l.starts)+len(l.downtimes) == 0 && e.At.Sub(l.seen) <= startup
		if unseen && (l.born.IsZero() || e.Observer != l.name) {
			l.born = e.At
			return
		}
		// Others hear of one start in several ways.
		if before := l.starts[e.Observer]; len(before) == 0 || e.Observer == l.name || e.At.Sub(before[len(before)-1].At) > absence/2 {
			l.starts[e.Observer] = append(before, e)
		}
		fallthrough
	case Returned, Refuted, RefutedDeath:
		if o != nil {
			o.until = e.At
		}
	}
}

// restarts returns the member's restarts, according to whichever log shows the most. Leaving and coming back counts
// as one.
func (l *life) restarts() (most []Event) {
	for _, o := range l.downtimes {
		if o.left && !o.until.IsZero() {
			most = append(most, Event{At: o.until, Words: "left and came back"})
		}
	}
	for _, observer := range slices.Sorted(maps.Keys(l.starts)) {
		if starts := l.starts[observer]; len(starts) > len(most) || len(starts) == len(most) && observer == l.name {
			most = starts
		}
	}
	return most
}

// longestRun returns the longest sequence of consecutive events in which each follows the previous one within gap.
func longestRun(events []Event, gap time.Duration) (longest []Event) {
	from := 0
	for i := range events {
		if i > 0 && events[i].At.Sub(events[i-1].At) > gap {
			from = i
		}
		if i+1-from > len(longest) {
			longest = events[from : i+1]
		}
	}
	return longest
}

// restartsIn reports crash loops and restarts. Except for crash loops, it skips members that are in explained or are
// still dead.
func restartsIn(lives []*life, explained map[string]bool, at func(time.Time) string) (faults []Fault) {
	var restarted []Event
	for _, l := range lives {
		restarts := l.restarts()
		switch o, loop := l.open(), longestRun(restarts, loopGap); {
		case len(loop) >= fewest:
			if loop[0].At.Sub(l.born) <= loopGap && l.born.Before(loop[0].At) {
				loop = slices.Insert(slices.Clone(loop), 0, Event{At: l.born})
			}
			first, last := loop[0].At, loop[len(loop)-1].At
			faults = append(faults, Fault{Kind: CrashLoop, Members: []string{l.name}, Evidence: fmt.Sprintf(
				"%s keeps restarting: it was started %d times in %v, from %s to %s. To find out why it exits, check its own log and the supervisor and kernel logs.",
				l.name, len(loop), last.Sub(first).Round(time.Second), at(first), at(last))})
		case explained[l.name], o != nil && !o.left:
		case len(restarts) > 0:
			last := restarts[len(restarts)-1]
			restarted = append(restarted, Event{At: last.At, Subject: l.name, Words: last.Words})
		}
	}
	slices.SortStableFunc(restarted, func(a, b Event) int { return a.At.Compare(b.At) })
	return append(Shorten(faults), rollouts(restarted, at)...)
}

// subjects returns the sorted names of the members that the events are about.
func subjects(events []Event) (names []string) {
	for _, e := range events {
		names = append(names, e.Subject)
	}
	slices.Sort(names)
	return names
}

// rollouts reports restarts, either individually or as one rolling restart.
func rollouts(restarted []Event, at func(time.Time) string) []Fault {
	// Starts within seconds of each other may just as well end an outage.
	if run := longestRun(restarted, rolloutGap); len(run) >= fewest && run[len(run)-1].At.Sub(run[0].At) > 2*settling {
		names := subjects(restarted)
		return []Fault{{Kind: RollingRestart, Members: names, Evidence: fmt.Sprintf("A rolling restart: %s were restarted between %s and %s (%s).",
			number.Counted(len(names), "member"), at(restarted[0].At), at(restarted[len(restarted)-1].At), List(names))}}
	}
	var faults []Fault
	for _, e := range restarted {
		faults = append(faults, Fault{Kind: Restart, Members: []string{e.Subject}, Evidence: fmt.Sprintf("At %s, %s %s.", at(e.At), e.Subject, cmp.Or(e.Words, "was restarted"))})
	}
	return Shorten(faults)
}
