package blame

import "slices"

// Fault is one thing that is wrong with a group, or that looks so.
type Fault struct {
	Kind FaultKind `json:"kind"`
	// Members have the fault. There are none where the events do not tell who.
	Members []string `json:"members"`
	// Evidence says what was seen, and what to do.
	Evidence string `json:"evidence"`
}

// FaultKind is what a fault is.
type FaultKind string

// The kinds of faults, the worst first.
const (
	Unread         FaultKind = "unread" // most lines were not understood, so that any verdict is in doubt
	MergedGroups   FaultKind = "merged_groups"
	WrongKey       FaultKind = "wrong_key"
	CannotStart    FaultKind = "cannot_start"
	SharedName     FaultKind = "shared_name" // or node ID
	OutOfFiles     FaultKind = "out_of_files"
	CannotSend     FaultKind = "cannot_send"
	UDPBlocked     FaultKind = "udp_blocked"
	Cut            FaultKind = "cut"
	Slow           FaultKind = "slow"     // or poorly connected
	Flapping       FaultKind = "flapping" // slow or in a crash loop, which only its own log tells apart
	CrashLoop      FaultKind = "crash_loop"
	Dead           FaultKind = "dead"
	Overloaded     FaultKind = "overloaded"
	Unreachable    FaultKind = "unreachable"
	Unclear        FaultKind = "unclear" // something is wrong, and the events do not tell whose fault it is
	RollingRestart FaultKind = "rolling_restart"
	Restart        FaultKind = "restart"
	Scraper        FaultKind = "scraper"
	UnknownErrors  FaultKind = "unknown_errors"
	// Remark is no fault. It becomes a note, or the verdict if there is nothing else to say.
	Remark FaultKind = "remark"
)

// FaultKinds are all kinds, the worst first.
var FaultKinds = []FaultKind{
	Unread, MergedGroups, WrongKey, CannotStart, SharedName, OutOfFiles, CannotSend, UDPBlocked, Cut, Slow, Flapping,
	CrashLoop, Dead, Overloaded, Unreachable, Unclear, RollingRestart, Restart, Scraper, UnknownErrors, Remark,
}

func (k FaultKind) rank() int { return slices.Index(FaultKinds, k) }

func faultsOf(kind FaultKind, evidence ...string) (faults []Fault) {
	for _, text := range evidence {
		faults = append(faults, Fault{Kind: kind, Evidence: text})
	}
	return faults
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
