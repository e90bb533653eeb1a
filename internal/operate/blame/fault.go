package blame

import (
	"fmt"
	"maps"
	"slices"
)

// Fault is one diagnosed or suspected problem in a cluster.
type Fault struct {
	Kind FaultKind `json:"kind"`
	// Members are the members that have the problem. It is empty if the events don't identify them.
	Members []string `json:"members"`
	// Evidence says what was seen, and what to do.
	Evidence string `json:"evidence"`
	// Quote is a log line that supports the diagnosis, if the events came from logs.
	Quote *Quote `json:"quote,omitempty"`
	// Since is when the members first became unreachable or stalled, formatted as in Evidence.
	Since string `json:"since,omitempty"`
	// Until is when the last of them returned, or when the stall ended.
	Until string `json:"until,omitempty"`
	// State says whether they are still out of the cluster at the last event. It is empty if that is unknown.
	State State `json:"state,omitempty"`
	// Symptom is true if a partition, blocked UDP, or a wrong address would cause the same errors. If one of those is
	// found, this fault becomes a note.
	Symptom bool `json:"-"`
	// Lead marks a remark that names a possible cause. It joins the diagnosis if nothing else explains the events.
	Lead bool `json:"-"`
	// Concerns are members that the problem keeps out of the cluster, but that aren't known to cause it.
	Concerns []string `json:"-"`
	// Misroutes are members whose pings arrive at the wrong member, or can't be read there. Their failed probes don't
	// show that they are slow, or that UDP is blocked.
	Misroutes []string `json:"-"`

	alike bool // summarized with similar faults; see [Shorten]
	// causesCut is true if the fault explains a partition that hasn't ended, and so is at least as urgent.
	causesCut bool
}

// State says whether members are out of the cluster or back in it at the last event.
type State string

const (
	StillOut State = "out"
	Back     State = "back"
)

// FaultKind classifies a Fault.
type FaultKind string

// The kinds of faults, the worst first.
const (
	Unread         FaultKind = "unread" // most lines were not understood, so that any verdict is in doubt
	MergedGroups   FaultKind = "merged_groups"
	WrongKey       FaultKind = "wrong_key"
	WrongLabel     FaultKind = "wrong_label"
	WrongAddress   FaultKind = "wrong_address" // a member advertises one that others cannot reach it at
	CannotStart    FaultKind = "cannot_start"
	SharedName     FaultKind = "shared_name" // or node ID
	OutOfFiles     FaultKind = "out_of_files"
	CannotSend     FaultKind = "cannot_send"
	BadPackets     FaultKind = "bad_packets"
	UDPBlocked     FaultKind = "udp_blocked"
	Cut            FaultKind = "cut"
	Split          FaultKind = "split"    // a start has left members outside the group
	Outage         FaultKind = "outage"   // all members were down at once
	Slow           FaultKind = "slow"     // or its packets are late or lost again and again
	Flapping       FaultKind = "flapping" // slow or in a crash loop, which only its own log tells apart
	Stalled        FaultKind = "stalled"  // its kernel accepted connections, and its process did not answer
	CrashLoop      FaultKind = "crash_loop"
	Dead           FaultKind = "dead"
	Overloaded     FaultKind = "overloaded"
	NoSnapshot     FaultKind = "no_snapshot"
	Unreachable    FaultKind = "unreachable" // down or cut off, which only its own log tells apart
	Unclear        FaultKind = "unclear"     // something is wrong, and the events do not tell whose fault it is
	RollingRestart FaultKind = "rolling_restart"
	Restart        FaultKind = "restart"
	Scraper        FaultKind = "scraper"
	UnknownErrors  FaultKind = "unknown_errors"
	// Remark isn't a problem. It is shown as a note, or as the diagnosis if there is nothing else to report.
	Remark FaultKind = "remark"
)

// FaultKinds are all kinds, the worst first.
var FaultKinds = []FaultKind{
	Unread, MergedGroups, WrongKey, WrongLabel, WrongAddress, CannotStart, SharedName, OutOfFiles, CannotSend, BadPackets, UDPBlocked,
	Cut, Split, Outage, Slow, Flapping, CrashLoop, Dead, Stalled, Overloaded, NoSnapshot,
	Unreachable, Unclear, RollingRestart, Restart, Scraper, UnknownErrors, Remark,
}

// rank returns a sort key that puts the most serious kinds of problem first.
func (k FaultKind) rank() int { return slices.Index(FaultKinds, k) }

// urgency returns a sort key that puts unreadable logs first, then members that are still out, and then all other
// faults.
func (f Fault) urgency() int {
	if f.Kind == Unread || f.causesCut || f.State == StillOut && f.Kind != Remark {
		return f.Kind.rank()
	}
	return len(FaultKinds) + f.Kind.rank()
}

// concerned returns the members whose absence from the cluster is explained by one of the diagnosed problems.
// Informational notes and stalls don't explain an absence.
func concerned(faults []Fault) map[string]bool {
	members := map[string]bool{}
	for _, f := range faults {
		for _, name := range slices.Concat(f.Members, f.Concerns) {
			members[name] = members[name] || f.Kind != Remark && f.Kind != Stalled
		}
	}
	return members
}

// faultsOf returns one finding of the given kind for each sentence of evidence. A long list is marked to be summarized
// when it's printed.
func faultsOf(kind FaultKind, evidence ...string) (faults []Fault) {
	for _, text := range evidence {
		faults = append(faults, Fault{Kind: kind, Evidence: text})
	}
	return Shorten(faults)
}

// mostAlike limits the lines in a diagnosis that report the same problem for different members.
const mostAlike = 4

// Shorten marks the tail of a long list of similar faults, so that the diagnosis summarizes them in one line, such
// as "The same is true of web-4 and web-5." Report.Faults still lists each one.
func Shorten(faults []Fault) []Fault {
	for i := range faults {
		faults[i].alike = len(faults) > mostAlike && i >= mostAlike-1
	}
	return faults
}

// linesOf returns the report's text for the diagnosed problems, one line each. Similar ones that [Shorten] has marked
// share a line, such as "The same is true of web-4 and web-5."
func linesOf(faults []Fault) (lines []string) {
	for len(faults) > 0 {
		n := 1
		for n < len(faults) && faults[0].alike && faults[n].alike {
			n++
		}
		switch names := slices.Sorted(maps.Keys(membersOf(faults[:n]))); {
		case n == 1:
			lines = append(lines, Sentence(faults[0].Evidence))
		case len(names) == n:
			lines = append(lines, fmt.Sprintf("The same is true of %s.", List(names)))
		default:
			lines = append(lines, fmt.Sprintf("There are %d more like these.", n))
		}
		faults = faults[n:]
	}
	return lines
}

// membersOf is the set of members that have any of the faults.
func membersOf(faults []Fault) map[string]bool {
	members := map[string]bool{}
	for _, f := range faults {
		for _, name := range f.Members {
			members[name] = true
		}
	}
	return members
}
