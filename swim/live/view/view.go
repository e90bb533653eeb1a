// Package view gives a group whose members disagree one consistent list of members.
//
// Members of a SWIM group hear of changes one after the other, so their lists differ for a while. Where that
// matters, SWIM's paper suggests to take one member's list for everybody's, and Consul does so (J. Currey,
// QCon London 2019). Here, three or five members are servers: they run Raft beside the group. Their leader
// writes its own list into Raft's log, and every server has the result. Raft's streams go to the members'
// own addresses. The group knows where a server is, by its name.
//
// # What a reader may rely on
//
//   - One order. Versions grow, and a version is the same list at every server.
//   - Nothing is lost. What [Server.View] has returned is on the disks of a majority of the servers. It survives
//     the leader's death, a partition, and a restart of all servers. A restarted server answers with the view that it
//     had last, also while it has no leader.
//   - Nothing goes back. A reader that asks for the version it saw last gets that one or a later one, from any
//     server. A new leader may know less than the former one did. In its first minute it therefore writes
//     only what is newer by the members' incarnations, and removes nobody.
//
// This also holds if a server's address passes to another, because a server takes Raft's messages only if they are meant for
// its name and its member's Label.
//
// # What it may not
//
//   - That the list is up to date. It lags behind the leader's own by up to a protocol period, and that one may
//     miss a new member until the next push/pull. It stands still while there is no leader, and so for as long as a
//     majority of the servers is away. In a leader's first minute, it can also miss removals and restarts.
//   - That the list is right. It is what the leader believes. If a slow leader declares a healthy member
//     failed, every reader sees that until the member has refuted it. Raft replaces a leader that stands still for
//     a second or two.
//   - That nobody else changes it. Whoever reaches a server can, unless the servers have certificates ([Config]).
//
// # Measured
//
// In groups of 64 with memberlist's LAN constants, as in Table 1 of Rapid's paper (Suresh et al., USENIX ATC 2018):
//
//	                           group sizes seen     the view lags behind the leader's list
//	                           members   readers    median    at most
//	61 join within 10 s             34        12    0.5 s       1.1 s
//	8 crash at once                5.5       4.3    0.6 s       1.1 s
//
// After the death of a leader the next version comes within 2.5 s on average, and 3 s at most. The network is in
// memory and disks take no time. This prints the numbers anew:
//
//	go test -v -run 'Readers|Lost' ./swim/live/view
package view

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"net/netip"
	"slices"
	"strings"
	"sync"
	"unicode/utf8"

	"github.com/hashicorp/raft"

	"github.com/swimlab/swimlab/swim/live"
)

// View is the list of a group's members at one version.
type View struct {
	Version uint64   `json:"version"` // 0 is the empty list before the first
	Members []Member `json:"members"` // by name, those that have gone included; not to be changed
}

// Member is one of a view's. A byte of its name or tags that is not UTF-8 is written as \xe9, since JSON has no such bytes.
type Member struct {
	Name        string            `json:"name"`
	Addr        netip.AddrPort    `json:"addr"`
	Status      string            `json:"status"` // alive, failed or left; a suspect is alive
	Tags        map[string]string `json:"tags,omitempty"`
	Incarnation uint32            `json:"incarnation"` // at the last change of the others
}

func (m *Member) isGone() bool { return m.Status != "alive" }

func (m *Member) same(o *Member) bool {
	return m.Addr == o.Addr && m.Status == o.Status && maps.Equal(m.Tags, o.Tags)
}

// follows says whether m is newer than o by the members' own order.
func (m *Member) follows(o *Member) bool {
	return m.Incarnation > o.Incarnation || m.Incarnation == o.Incarnation && m.isGone() && !o.isGone()
}

// find says where a name is on the list, or would be.
func (v View) find(name string) (at int, found bool) {
	return slices.BinarySearchFunc(v.Members, name, func(m Member, name string) int { return strings.Compare(m.Name, name) })
}

// change is an entry of Raft's log: what a leader's list has and the view has not. It
// applies to the version that it was made for, and to no other.
type change struct {
	To     uint64
	Write  []Member
	Remove []string
}

// since compares a leader's list with the view. A leader that is new leaves alone what it may
// know less of.
func (v View) since(peers []live.Peer, isNew bool) change {
	c := change{To: v.Version}
	known := make(map[string]bool, len(peers))
	for _, p := range peers {
		m := Member{Name: asText(p.Name), Addr: p.Addr, Status: "alive", Tags: tagsAsText(p.Tags), Incarnation: p.Incarnation}
		if !p.State.InGroup() {
			m.Status = p.Status()
		}
		known[m.Name] = true
		at, found := v.find(m.Name)
		if !found || !m.same(&v.Members[at]) && (!isNew || m.follows(&v.Members[at])) {
			c.Write = append(c.Write, m)
		}
	}
	for _, m := range v.Members {
		if !known[m.Name] && !isNew {
			c.Remove = append(c.Remove, m.Name)
		}
	}
	return c
}

func asText(s string) string {
	if utf8.ValidString(s) {
		return s
	}
	var text []byte
	for len(s) > 0 {
		r, size := utf8.DecodeRuneInString(s)
		if r == utf8.RuneError && size == 1 {
			text = fmt.Appendf(text, `\x%02x`, s[0])
		} else {
			text = append(text, s[:size]...)
		}
		s = s[size:]
	}
	return string(text)
}

func tagsAsText(tags map[string]string) map[string]string {
	if tags == nil {
		return nil
	}
	text := make(map[string]string, len(tags))
	for _, tag := range slices.Sorted(maps.Keys(tags)) { // two may read the same
		text[asText(tag)] = asText(tags[tag])
	}
	return text
}

// log is the view as Raft's log has it: a [raft.FSM].
type log struct {
	mu      sync.Mutex
	view    View
	changed chan struct{} // closed by the next change

	// After a restart Raft applies its log only once there is a leader. Until it has caught up, readers
	// get the view that this server had last.
	last View
	keep func(View) // stores it; may be nil
}

// newest is the view for readers.
func (l *log) newest() (View, <-chan struct{}) {
	v, changed := l.get()
	if v.Version < l.last.Version {
		v = l.last
	}
	return v, changed
}

func (l *log) get() (View, <-chan struct{}) {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.view, l.changed
}

func (l *log) set(v View) {
	if l.keep != nil && v.Version > l.last.Version {
		l.keep(v)
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	l.view = v
	close(l.changed)
	l.changed = make(chan struct{})
}

// Apply implements [raft.FSM].
func (l *log) Apply(entry *raft.Log) any {
	old, _ := l.get()
	var c change
	if err := json.Unmarshal(entry.Data, &c); err != nil || c.To != old.Version {
		return err
	}
	v := View{Version: entry.Index, Members: slices.Clone(old.Members)}
	for _, m := range c.Write {
		if at, found := v.find(m.Name); found {
			v.Members[at] = m
		} else {
			v.Members = slices.Insert(v.Members, at, m)
		}
	}
	v.Members = slices.DeleteFunc(v.Members, func(m Member) bool { return slices.Contains(c.Remove, m.Name) })
	l.set(v)
	return nil
}

// Restore implements [raft.FSM].
func (l *log) Restore(snapshot io.ReadCloser) error {
	var v View
	if err := json.NewDecoder(snapshot).Decode(&v); err != nil {
		return err
	}
	l.set(v)
	return nil
}

// Snapshot implements [raft.FSM].
func (l *log) Snapshot() (raft.FSMSnapshot, error) {
	v, _ := l.get()
	return v, nil
}

// Persist implements [raft.FSMSnapshot].
func (v View) Persist(sink raft.SnapshotSink) error {
	if err := json.NewEncoder(sink).Encode(v); err != nil {
		return errors.Join(err, sink.Cancel())
	}
	return sink.Close()
}

// Release implements [raft.FSMSnapshot].
func (View) Release() {}
