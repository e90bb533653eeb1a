package scenario

import (
	"slices"
	"time"
)

// host is a machine in the trial. Each initial member and each member that a join fault adds has its own.
// Restarts and churn start new processes on existing hosts, under the old member number or a new one.
type host struct {
	site    int           // an index into Network.Sites; 0 without sites
	opensAt time.Duration // when its first process starts
	current process       // the latest process; its member is Nobody until the first one starts
	// keptDownBy is the fault that stopped the current process, or told it to leave. It is nil while the process
	// runs undisturbed, and if it stopped by itself.
	keptDownBy *Cause
	restarts   []*restartee // those that have chosen a member here, and haven't finished with it
}

// process is one run of a member, from a start to a stop.
type process struct {
	member uint32
	life   int // the member's earlier processes
}

// hostTable says which process runs where. The schedule's lock guards it.
type hostTable struct {
	hosts  []host   // those of the initial members, and then those of the join faults in order
	hostOf []uint32 // by member; a replacement's entry is set when it starts
	lives  []int    // by member, its restarts under the same name
}

func newHostTable(s *Scenario) hostTable {
	t := hostTable{hosts: make([]host, s.System.Members), hostOf: make([]uint32, s.Capacity()), lives: make([]int, s.Capacity())}
	for id := range t.hosts {
		t.hosts[id].current.member, t.hostOf[id] = uint32(id), uint32(id)
	}
	id := 0
	for i, site := range s.Network.Sites {
		for range site.Members {
			t.hosts[id].site = i
			id++
		}
	}
	id = s.System.Members
	for _, f := range s.Faults {
		for k, at := range f.earliestJoins() {
			t.hostOf[id+k] = uint32(len(t.hosts))
			t.hosts = append(t.hosts, host{opensAt: at, current: process{member: Nobody}})
		}
		id += f.Joiners()
	}
	return t
}

// earliestJoins returns, for each host that the fault adds, the earliest time at which its member can start.
func (f Fault) earliestJoins() (times []time.Duration) {
	for k := 0; f.Join != nil && k < f.Join.Members; k++ {
		times = append(times, f.At.earliest()+time.Duration(k)*f.Join.Every)
	}
	return times
}

// joinsBy returns how many hosts the join faults can have added by a time.
func (s *Scenario) joinsBy(t time.Duration) (hosts int) {
	for _, f := range s.Faults {
		for _, at := range f.earliestJoins() {
			if at <= t {
				hosts++
			}
		}
	}
	return hosts
}

func (t *hostTable) hostOfMember(id uint32) *host { return &t.hosts[t.hostOf[id]] }

func (t *hostTable) processOf(id uint32) process { return process{id, t.lives[id]} }

// recordStart notes that a member starts on the host of the member that it replaces, or on its own if that is Nobody.
func (t *hostTable) recordStart(id, replaces uint32) {
	if replaces == id {
		t.lives[id]++
	} else if replaces != Nobody {
		t.hostOf[id] = t.hostOf[replaces]
	}
	h := t.hostOfMember(id)
	h.current, h.keptDownBy = t.processOf(id), nil
}

// recordStop notes the fault that stops a member, unless the member's host already has a newer one.
func (t *hostTable) recordStop(id uint32, by *Cause) {
	if h := t.hostOfMember(id); h.current.member == id {
		h.keptDownBy = by
	}
}

// isKeptDownBy reports whether one of these kinds of fault stopped the host's process.
func (h *host) isKeptDownBy(kinds ...string) bool {
	return h.keptDownBy != nil && slices.Contains(kinds, h.keptDownBy.Kind)
}

// membersOn returns the past, present, and first future members of the hosts that meet a condition.
func (t *hostTable) membersOn(meets func(*host) bool) Set {
	set := make(Set, len(t.hostOf))
	for id, host := range t.hostOf {
		set[id] = meets(&t.hosts[host])
	}
	return set
}

// SiteOf returns the index in Network.Sites of a member's site. Members that have yet to start are at the first.
func (s *Schedule) SiteOf(id uint32) int { return s.table.hostOfMember(id).site }

// processOf returns a member's latest process.
func (s *Schedule) processOf(id uint32) (p process) {
	s.locked(func() { p = s.table.processOf(id) })
	return p
}

// isLatest reports whether the process's member hasn't been started again since.
func (s *Schedule) isLatest(p process) bool { return s.processOf(p.member) == p }

// isAwaited reports whether a restart or churn has taken the host's member, and is due to start another process.
func (h *host) isAwaited() bool {
	return h.isKeptDownBy("churn") || slices.ContainsFunc(h.restarts, func(m *restartee) bool {
		return m.isTaken && m.id == h.current.member && !m.isStoppedForGood(h)
	})
}
