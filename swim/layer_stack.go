package swim

import (
	"fmt"
	"path/filepath"
	"reflect"
	"runtime"
	"slices"
	"time"

	"github.com/swimlab/swimlab/internal/shell/link"
)

// This file runs a node's layers: it adds and removes them, calls their hooks, and keeps their timers and marks.
// The exported methods of stack are for shells, and internal/shell documents them.

type attachment = link.Attachment[Update]

func init() { link.Swim = forShells{} }

// forShells is what internal/shell reaches of this package.
type forShells struct{}

func (forShells) NewStack(n *Node, host link.Host[ID, Output]) any {
	n.layers = &stack{node: n, host: host, config: n.cfg, policies: n.watching}
	return n.layers
}

func (forShells) Announce(n *Node, now time.Duration, out *Output) {
	n.skipIdleRounds(now)
	n.broadcast(Update{Member: n.id, Incarnation: n.incarnation, From: n.id, State: Alive}, true, out)
}

func (forShells) AttachmentOf(m *Message) *attachment { return m.attachment }

func (forShells) Attach(m *Message, a *attachment) { m.attachment = a }

// stack is the layers of one node.
type stack struct {
	node      *Node
	host      link.Host[ID, Output]
	envs      []*Env   // from the protocol to the network; the slice is replaced, never changed
	config    *Config  // the node's own, without room for payloads
	policies  []Policy // the node's own, without those of layers
	timers    []*timer // the first is due first
	timersSet uint64
	room      int // bytes that each datagram keeps for payloads
	marks     []mark
	crashed   bool

	pingTimeout time.Duration // of the latest probe, if a layer has set it
	relays      []relay       // see keepRelay

	inHook  bool     // a layer's code is running
	inTimer bool     // that code is a function of Env.AfterFunc
	actions []func() // what hooks have asked for, to be done when they return
	depth   int      // of hooks whose actions are being done
	runaway bool     // the depth has passed maxDepth, and has not been 0 since
	told    int      // the layers have been told of so many events of the Output
	leaving []Send   // what has passed all layers since the last Flush

	// burst counts the timers without a delay that descend from one such timer. It is nil unless one of them is firing.
	burst *int

	settling *settling       // the change that has passed all layers, while it takes effect
	gossiped map[ID]settling // by member, the update that was last queued for gossip, if it has a payload
	reaps    uint64          // how many members were reaped
	reapedAt map[ID]uint64   // by handle, the value of reaps after its last holder was reaped
	// followsAll is set once a layer has sent a TCP ping. A shell may end an unfollowed ping when the next one begins.
	followsAll bool
	following  int // TCP pings whose end has yet to be reported
}

type timer struct {
	at     time.Duration
	f      func()
	number uint64 // in the order of setting, from 1
	// outlivesPanic says that another timer's function has set it, as periodic work does. A hook's timer might
	// pass on the hook's argument, which the panic has passed on already.
	outlivesPanic bool
}

type mark struct {
	member ID
	name   string
	by     *Env
}

// maxDepth bounds how often what one hook does may call the next hook. Only a loop reaches it.
const maxDepth = 256

// maxBurst bounds how many timers without a delay may set each other. Only a loop reaches it, in which virtual time stands still.
const maxBurst = 10_000

func (s *stack) Add(name string, newLayer NewLayer) (remove func(), err error) {
	e := &Env{stack: s, name: name, tag: tagOf(name), rand: s.host.NewRand(name)}
	timersSet := s.timersSet
	if !e.run(func() { e.layer, err = newLayer(e) }) {
		err = e.errorf("panicked in its constructor")
	}
	if err == nil {
		err = s.setLayers(append(slices.Clone(s.envs), e))
	}
	if err != nil {
		s.stopTimers(func(t *timer) bool { return t.number > timersSet })
		return nil, err
	}
	e.made = true
	return func() { s.remove(e) }, nil
}

func (s *stack) remove(e *Env) {
	e.removed = true
	_ = s.setLayers(slices.DeleteFunc(slices.Clone(s.envs), func(other *Env) bool { return other == e })) // fewer cannot conflict
	s.clearMarks(func(m mark) bool { return m.by == e })
}

// setLayers changes nothing if the layers cannot run together.
func (s *stack) setLayers(envs []*Env) error {
	room, err := roomForPayloads(envs)
	if err != nil {
		return err
	}
	if err := s.checkRoomToRefute(envs, room); err != nil {
		return err
	}
	if err := s.setPolicies(envs); err != nil {
		_ = s.setPolicies(s.envs) // they were in force until now
		return err
	}
	s.envs, s.room = envs, room
	s.keepRoom(room)
	return nil
}

// ended says whether the member has stopped or crashed. Layers can then only pass on its last packets.
func (s *stack) ended() bool { return s.crashed || s.node.lifecycle == stopped }

// run calls a layer's code, and leaves its actions to be done later. If the shell has caught a panic
// in that code, run forgets these actions and the timers that do not outlive a panic, and returns false.
func (e *Env) run(hook func()) (returned bool) {
	s, first, timersSet := e.stack, len(e.stack.actions), e.stack.timersSet
	if s.inHook = true; s.host.Guard == nil {
		hook()
		returned = true
	} else {
		returned = s.host.Guard(e.name, hook)
	}
	if s.inHook = false; !returned {
		s.actions = s.actions[:first]
		s.stopTimers(func(t *timer) bool { return t.number > timersSet && !t.outlivesPanic })
	}
	return returned
}

// callHook is run, and then does the hook's actions.
func (e *Env) callHook(hook func()) (returned bool) {
	s, first := e.stack, len(e.stack.actions)
	if s.depth >= maxDepth {
		s.runaway = true
		return e.run(func() {
			panic(e.errorf("triggers its own hooks in an endless loop; use a timer to delay the repeated action"))
		})
	}
	returned = e.run(hook)
	s.depth++
	s.doActions(first)
	s.depth--
	s.runaway = s.runaway && s.depth > 0
	return returned
}

// doActions does the actions from first on, and those that they add.
func (s *stack) doActions(first int) {
	for i := first; i < len(s.actions) && !s.crashed && !s.runaway; i++ {
		s.actions[i]()
	}
	clear(s.actions[first:])
	s.actions = s.actions[:first]
}

func (s *stack) Flush() {
	out := s.host.Output
	for len(out.Sends) > 0 || s.told < len(out.Events) || len(s.actions) > 0 {
		s.tellEvents()
		s.doActions(0)
		sends := slices.Clone(out.Sends)
		out.Sends = out.Sends[:0]
		for _, send := range sends {
			s.sendFromProtocol(send)
		}
	}
	out.Sends = append(out.Sends, s.leaving...)
	clear(s.leaving)
	s.leaving, s.told = s.leaving[:0], 0
}

// tellEvents tells the layers of the events that they have not heard yet.
func (s *stack) tellEvents() {
	for out := s.host.Output; s.told < len(out.Events); {
		event := out.Events[s.told]
		s.told++
		switch event.Kind {
		case Reaped:
			continue // reaped has told them
		case DeclaredFaulty, Departed:
			s.clearMarks(func(m mark) bool { return m.member == event.Member })
		}
		for _, e := range s.envs {
			if e.layer.Event != nil {
				e.callHook(func() { e.layer.Event(event) })
			}
		}
	}
}

// reaped tells the layers at once that a handle is free, because the shell may give it away before the next Flush.
func (s *stack) reaped(member ID) {
	for _, e := range s.envs {
		if e.layer.Event != nil {
			e.run(func() { e.layer.Event(Event{Kind: Reaped, Member: member, By: s.node.id}) })
		}
	}
	if s.reapedAt == nil {
		s.reapedAt = map[ID]uint64{}
	}
	s.reaps++ // only now, so that what the hooks have just asked for about it is dropped, too
	s.reapedAt[member] = s.reaps
	delete(s.gossiped, member)
}

// reapedSince says whether one of some members was reaped since s.reaps had that value.
func (s *stack) reapedSince(reaps uint64, members ...ID) bool {
	return s.reaps > reaps && slices.ContainsFunc(members, func(member ID) bool { return s.reapedAt[member] > reaps })
}

func (s *stack) setTimer(d time.Duration, f func()) (stop func()) {
	s.timersSet++
	t := &timer{s.host.Now() + d, f, s.timersSet, s.inTimer}
	at := len(s.timers)
	for at > 0 && s.timers[at-1].at > t.at {
		at--
	}
	s.timers = slices.Insert(s.timers, at, t)
	s.armTimer()
	return func() { s.stopTimers(func(other *timer) bool { return other == t }) }
}

func (s *stack) stopTimers(which func(*timer) bool) {
	s.timers = slices.DeleteFunc(s.timers, which)
	s.armTimer()
}

// armTimer tells the node when the first timer is due.
func (s *stack) armTimer() {
	s.node.nextTimer = never
	if len(s.timers) > 0 && !s.ended() {
		s.node.nextTimer = s.timers[0].at
	}
}

func (s *stack) fireTimer() {
	f := s.timers[0].f
	s.timers = slices.Delete(s.timers, 0, 1)
	s.armTimer()
	f()
}

func (s *stack) setMark(by *Env, member ID, name string, on bool) {
	isThatMark := func(m mark) bool { return m.member == member && m.name == name }
	switch {
	case !on:
		s.clearMarks(isThatMark)
	case s.node.Lookup(member).State.InGroup() && !slices.ContainsFunc(s.marks, isThatMark):
		s.marks = append(s.marks, mark{member, name, by})
		s.host.Mark(member, name, true)
	}
}

func (s *stack) clearMarks(which func(mark) bool) {
	for at := slices.IndexFunc(s.marks, which); at >= 0; at = slices.IndexFunc(s.marks, which) {
		m := s.marks[at]
		s.marks = slices.Delete(s.marks, at, at+1)
		s.host.Mark(m.member, m.name, false)
	}
}

// The policies of layers run like their hooks. If the shell catches a panic in one of their
// functions, the node goes on with a value that does no harm.

// setPolicies gives the node its own policies and those of some layers.
func (s *stack) setPolicies(envs []*Env) error {
	n, policies := s.node, slices.Clone(s.policies)
	for _, e := range envs {
		if !reflect.ValueOf(e.layer.Policy).IsZero() {
			policies = append(policies, e.guardedPolicy())
		}
	}
	if len(policies) == len(s.policies) && len(n.watching) == len(s.policies) {
		return nil // no layer has one, or had one
	}
	n.policy, n.watching = &plain, nil
	last := n.last
	err := n.SetPolicy(policies...)
	if last != nil { // it may be under way
		n.last = last
	}
	return err
}

func (e *Env) guardedPolicy() Policy {
	own, cfg := e.layer.Policy, e.stack.node.cfg
	p := own
	p.Name = e.name
	for _, choice := range []*Choice{&p.ChooseTarget, &p.ChooseHelpers, &p.ChooseGossip, &p.ChoosePushPull} {
		if *choice != nil {
			*choice = e.guardedChoice(*choice)
		}
	}
	if f := own.Probe; f != nil {
		p.Probe = func() (period, timeout time.Duration) {
			period, timeout = cfg.ProtocolPeriod, cfg.PingTimeout
			e.run(func() {
				wanted, wantedTimeout := f()
				period = e.checkWait(f, "protocol period", wanted, period)
				timeout = e.checkWait(f, "ping timeout", wantedTimeout, timeout)
			})
			return period, timeout
		}
	}
	if f := own.BaseTimeout; f != nil {
		p.BaseTimeout = func(n int) time.Duration {
			return e.guardedWait(f, cfg.SuspicionTimeout(n), func() time.Duration { return f(n) })
		}
	}
	if f := own.Confirmed; f != nil {
		p.Confirmed = func(d time.Duration, n, confirmations int) time.Duration {
			return e.guardedWait(f, d, func() time.Duration { return f(d, n, confirmations) })
		}
	}
	if f := own.Confirmations; f != nil {
		p.Confirmations = func(n int) (k int) {
			e.run(func() { k = f(n) })
			return k
		}
	}
	if f := own.ProbeEnded; f != nil {
		p.ProbeEnded = func(r ProbeResult) { e.run(func() { f(r) }) }
	}
	if f := own.Refuted; f != nil {
		p.Refuted = func() { e.run(f) }
	}
	if own.LastProbe != nil && own.LastProbe.Demand != nil {
		rule := *own.LastProbe
		rule.Demand = func(n int, overdue time.Duration) (witnesses int, limit time.Duration) {
			e.run(func() { witnesses, limit = own.LastProbe.Demand(n, overdue) })
			return witnesses, limit
		}
		p.LastProbe = &rule
	}
	return p
}

// guardedChoice falls back on members at random.
func (e *Env) guardedChoice(choice Choice) Choice {
	return func(candidates []ID, k int, target ID) (chosen []ID) {
		choose := func() {
			chosen = choice(slices.Clone(candidates), k, target)
			if !isChoiceOf(candidates, k, chosen) {
				panic(e.errorf("chose %v at %s; choose at most %d distinct members from the candidates", chosen, placeOf(choice), k))
			}
		}
		if e.run(choose) {
			return chosen
		}
		e.rand.Shuffle(len(candidates), func(i, j int) { candidates[i], candidates[j] = candidates[j], candidates[i] })
		return candidates[:min(k, len(candidates))]
	}
}

// guardedWait is the suspicion timeout that a layer's function f gives through call, or else usual.
func (e *Env) guardedWait(f any, usual time.Duration, call func() time.Duration) time.Duration {
	e.run(func() { usual = e.checkWait(f, "suspicion timeout", call(), usual) })
	return usual
}

// checkWait returns the wait d that a layer's function f has returned in place of usual, if the node can wait so long.
func (e *Env) checkWait(f any, what string, d, usual time.Duration) time.Duration {
	if d != usual && (d <= 0 || d > longest) {
		panic(e.errorf("returns a %s of %v at %s; expected more than 0s and at most %v", what, d, placeOf(f), longest))
	}
	return d
}

// placeOf is the file and line at which a function begins.
func placeOf(f any) string {
	entry := reflect.ValueOf(f).Pointer()
	file, line := runtime.FuncForPC(entry).FileLine(entry)
	return fmt.Sprintf("%s:%d", filepath.Base(file), line)
}

// TimersOf reads a node's timers for a program that draws them. It changes nothing.
func (forShells) TimersOf(n *Node) link.Timers[ID] {
	timers := link.Timers[ID]{NextPeriod: n.nextPeriod, Awaited: Nobody}
	if n.probe.out && !n.probe.acked() {
		timers.Awaited = n.probe.target
	}
	for _, s := range n.suspicions {
		timers.Suspicions = append(timers.Suspicions,
			link.Suspicion[ID]{Member: s.member, Began: s.began, Deadline: s.deadline, Confirmations: s.confirmations()})
	}
	return timers
}
