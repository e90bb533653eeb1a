package differential

import (
	"fmt"
	"maps"
	"net/netip"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/swim/live/wire"
)

// guest is the kind of the one more member.
type guest string

const (
	theirs     guest = "theirs"
	fullMember guest = "ours"
	witnessing guest = "witness" // a member of ours whose verdicts need witnesses
	patient    guest = "patient" // one with witnesses and patience
	visitor    guest = "visitor"
	nobody     guest = "nobody" // the group stays by itself

	guestName = "guest"
)

// harm is a kind of harm to the agents.
type harm int

const (
	falseVerdicts  harm = iota // an agent reports a running agent as failed or left
	conflicts                  // an agent logs two addresses for one name
	lostEvents                 // an agent that ran throughout has missed a user event in the end
	replayedEvents             // beside a visitor, an agent gets a user event from before all agents restarted
	disagreements              // in the end an agent lacks a running one or its tag, lists one that is out, or has quit
	numHarms
)

var harmNames = [numHarms]string{"false verdicts", "conflicts", "lost events", "replayed events", "disagreements"}

// outcome is the harm of one run, and its story.
type outcome struct {
	harms       [numHarms]int
	story       []string
	guestFailed bool   // an agent of Serf has reported the guest as failed
	marks       int    // how often a guest with patience has marked an agent as stalled
	unhelped    uint64 // requests for help, and updates, that a guest of ours has refused as a stranger's
}

func (o outcome) isHarmless() bool { return o.harms == [numHarms]int{} }

// life is an agent as the history has it.
type life struct {
	agent
	name    string
	addr    netip.AddrPort
	long    bool
	inGroup bool // it runs, and should be listed
	tag     string
	missing map[string]bool // user events that were sent during this life and have not come
}

type run struct {
	history
	t     *testing.T
	guest guest
	net   *network
	began time.Time
	over  chan struct{}

	visiting  member // nil once the guest has left
	guestAddr netip.AddrPort
	started   []member

	mu       sync.Mutex
	lives    map[string]*life
	sent     map[string]int // user events, with the number of restarts before each
	restarts int            // of all agents
	outcome
}

func keyring(t *testing.T) *wire.Keyring {
	ring, err := wire.NewKeyring(groupKey)
	require.NoError(t, err)
	return ring
}

// play runs a history with a guest.
func play(t *testing.T, h history, g guest) (o outcome) {
	synctest.Test(t, func(t *testing.T) {
		r := &run{history: h, t: t, guest: g, net: newNetwork(time.Millisecond), began: time.Now(), over: make(chan struct{}), lives: map[string]*life{}, sent: map[string]int{}}
		// Three push/pulls and as many attempts to reconnect repair what can be repaired.
		settle, quiet := 100*second, 5*second
		if h.wan {
			r.net, settle, quiet = newNetwork(20*time.Millisecond), 200*second, 15*second
		}
		r.net.nat = h.nat
		defer r.end()
		for i, long := range h.long {
			r.do(step{agent: i, does: returns, long: long, then: 700 * time.Millisecond})
		}
		time.Sleep(quiet)
		r.invite()
		if h.steps[0].does != guestLeaves {
			time.Sleep(quiet)
		}
		for _, s := range h.steps {
			r.do(s)
		}
		time.Sleep(settle)
		o = r.judge()
	})
	return o
}

func (r *run) end() {
	for _, m := range r.started {
		m.stop()
	}
	time.Sleep(5 * time.Minute) // for the libraries' goroutines that wait for a timeout
	close(r.over)
}

func (r *run) startAgent(name string, h host, long bool, tag string) (a agent) {
	if r.plain {
		a = r.startPlain(name, newSockets(h, long), tag)
	} else {
		a = r.startSerf(name, newSockets(h, long), tag)
	}
	r.started = append(r.started, a)
	return a
}

func (r *run) invite() {
	h := r.net.listen(netip.AddrPort{})
	switch r.guestAddr = h.Addr(); r.guest {
	case nobody:
		return
	case theirs:
		r.visiting = r.startAgent(guestName, h, false, "")
	default:
		r.visiting = r.startOurs(guestName, h)
		r.started = append(r.started, r.visiting)
	}
	require.NoError(r.t, r.visiting.join(r.other("").addr))
}

// other is the first agent of the group that has not this name; nil if there is none.
func (r *run) other(name string) *life {
	for _, n := range slices.Sorted(maps.Keys(r.lives)) {
		if l := r.lives[n]; n != name && l.inGroup {
			return l
		}
	}
	return nil
}

func (r *run) change(f func()) {
	r.mu.Lock()
	defer r.mu.Unlock()
	f()
}

func (r *run) do(s step) {
	r.note("%v", s)
	name := fmt.Sprintf("a%d", s.agent)
	l := r.lives[name]
	switch s.does {
	case leaves, crashes:
		r.change(func() { l.inGroup = false })
		if s.does == leaves {
			l.leave()
		}
		l.stop()
	case returns, moves, startsAlone:
		r.begin(name, l, s)
	case isForced:
		_ = r.other(name).agent.(serfAgent).RemoveFailedNode(name) // it fails if gossip takes long, and goes on
	case isPruned:
		_ = r.other(name).agent.(serfAgent).RemoveFailedNodePrune(name)
	case tags:
		l.tag += "+"
		l.setTag(l.tag)
	case pauses:
		r.net.pause(l.addr, s.then)
	case isCutOff:
		if r.net.cut(l.addr); s.withGuest {
			r.net.cut(l.addr, r.guestAddr)
		}
		defer r.net.cut()
	case sendsEvents:
		r.sendEvents(l, s.events)
	case allRestart:
		r.restartAll(s.then)
		return
	case guestLeaves:
		if time.Sleep(100 * time.Millisecond); r.guest != nobody {
			r.visiting.leave()
			r.visiting.stop()
			r.visiting = nil
		}
	}
	time.Sleep(s.then)
}

// restartAll stops every agent of the group, and starts them again after a while. Only the guest remembers anything.
func (r *run) restartAll(down time.Duration) {
	var names []string
	for l := r.other(""); l != nil; l = r.other("") {
		r.change(func() { l.inGroup = false })
		l.stop()
		names = append(names, l.name)
	}
	r.change(func() { r.restarts++ })
	time.Sleep(down)
	for _, name := range names {
		r.begin(name, r.lives[name], step{does: returns})
	}
}

// begin starts an agent's next life; former is nil for its first.
func (r *run) begin(name string, former *life, s step) {
	l := &life{name: name, long: s.long, inGroup: s.does != startsAlone, tag: "t", missing: map[string]bool{}}
	if former != nil {
		l.long, l.tag = former.long, former.tag
		if s.does != moves {
			l.addr = former.addr
		}
	}
	h := r.net.listen(l.addr)
	l.addr, l.agent = h.Addr(), r.startAgent(name, h, l.long, l.tag)
	r.change(func() { r.lives[name] = l })
	contact := r.other(name)
	if s.does == startsAlone || contact == nil {
		return
	}
	if s.withGuest && r.guest != nobody && l.join(r.guestAddr) == nil {
		return
	}
	if err := l.join(contact.addr); err != nil {
		r.note("%s cannot join: %v", name, err)
	}
}

func (r *run) sendEvents(from *life, n int) {
	for i := range n {
		event := fmt.Sprintf("%v-%d", time.Since(r.began), i)
		r.change(func() {
			r.sent[event] = r.restarts
			for _, l := range r.lives {
				l.missing[event] = true
			}
		})
		require.NoError(r.t, from.agent.(serfAgent).UserEvent(event, []byte("payload"), false))
	}
}

// gotEvent notes that an agent runs an event. By Serf's design a full member that outlives all agents gives them the
// recent events again, so that is harm only beside a visitor, or with no guest.
func (r *run) gotEvent(at, event string) {
	replayed := false
	r.change(func() {
		if l := r.lives[at]; l != nil {
			delete(l.missing, event)
		}
		replayed = r.sent[event] < r.restarts
	})
	if replayed && (r.guest == visitor || r.guest == nobody) {
		r.count(at, replayedEvents, "runs event %s again", event)
	}
}

func (r *run) verdict(at, about string) {
	wrong := false
	r.change(func() { wrong = r.lives[about] != nil && r.lives[about].inGroup })
	if wrong {
		r.count(at, falseVerdicts, "reports that %s has gone", about)
	}
}

// count notes harm to an agent of the group.
func (r *run) count(at string, h harm, what string, args ...any) {
	counts := false
	r.change(func() {
		if counts = r.lives[at] != nil && r.lives[at].inGroup; counts {
			r.harms[h]++
		}
	})
	if counts {
		r.note("HARM: %s %s", at, fmt.Sprintf(what, args...))
	}
}

func (r *run) note(what string, args ...any) {
	line := fmt.Sprintf("%7.1fs  ", time.Since(r.began).Seconds()) + fmt.Sprintf(what, args...)
	r.change(func() { r.story = append(r.story, line) })
}

// judge compares what the agents have with what is so.
func (r *run) judge() (o outcome) {
	want := map[string]string{}
	for name, l := range r.lives {
		if l.inGroup {
			want[name] = l.tag
		}
	}
	for name := range want {
		l, missing := r.lives[name], 0
		view := l.view()
		if delete(view, guestName); !maps.Equal(view, want) {
			r.count(name, disagreements, "lists %v; want %v", view, want)
		}
		if r.change(func() { missing = len(l.missing) }); missing > 0 {
			r.count(name, lostEvents, "has missed %d events", missing)
		}
	}
	if r.visiting != nil {
		r.note("the guest lists %v", r.visiting.view())
	}
	r.change(func() { o = outcome{r.harms, slices.Clone(r.story), r.guestFailed, r.marks, 0} })
	if m, isOurs := r.visiting.(ours); isOurs {
		o.unhelped = m.Status().Refused["unknown_member"]
	}
	return o
}
