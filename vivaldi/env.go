package vivaldi

import (
	"fmt"
	"math/rand/v2"
	"time"
)

// Env gives a [Layer] access to the member that runs it. Call its methods only from the layer's
// hooks, and never from another goroutine. A [NewLayer] constructor may also call any method except
// Skip and Emit. Methods panic with an explanation if an argument is invalid.
type Env struct {
	stack *stack
	layer Layer
	name  string
	rand  *rand.Rand
	made  bool // its NewLayer has returned

	running   bool     // one of its hooks
	receiving bool     // that hook is Receive
	passed    []Sample // by that call of Receive
	skipped   bool     // likewise
}

// ID returns the ID of the member that runs the layer.
func (e *Env) ID() int { return e.stack.host.ID }

// Name returns a member's name, or "" if no member has that ID. Unlike an ID, a name identifies the
// same member throughout the cluster.
func (e *Env) Name(member int) string { return e.stack.host.Name(member) }

// Config returns a copy of the member's Vivaldi settings.
func (e *Env) Config() MemberConfig { return *e.stack.config }

// Now returns the current time on the member's clock. In standalone Vivaldi simulations, the clock
// advances by one second per round, in which each member has one turn to take a sample.
func (e *Env) Now() time.Duration { return e.stack.host.Now() }

// Rand returns the layer's own random number generator, which is derived from the trial's or
// member's seed. Using it doesn't affect Vivaldi's random numbers.
func (e *Env) Rand() *rand.Rand { return e.rand }

// Coordinate returns the member's true coordinate, even if a Reply hook reports a different one to
// peers.
func (e *Env) Coordinate() Coordinate { return e.stack.node.place }

// ErrorEstimate returns the member's estimate of the relative error in its own round-trip time
// predictions. For example, 0.1 means 10%.
func (e *Env) ErrorEstimate() float64 { return e.stack.node.estimate }

// Skip prevents the current sample from being counted as rejected when the layer's Receive hook
// doesn't forward it. Use it, for example, when you collect several samples to apply together. Skip
// panics if it is called outside Receive.
func (e *Env) Skip() {
	e.checkReceiving("calls Env.Skip")
	e.skipped = true
}

// Emit reports a named value, such as a spring force, to code outside the layer. Call it from a
// hook, with a nonempty name. Set about to the ID of the peer that the value describes, or to
// [Env.ID]. Custom metrics receive the value through experiments.Trial.OnEmit, and a service
// receives it as a live.Emitted event.
func (e *Env) Emit(name string, about int, value float64) {
	switch {
	case !e.made || !e.running:
		panic(e.errorf("emits a value outside its hooks; emit values only from a hook"))
	case name == "":
		panic(e.errorf(`emits a value without a name; pass a name, such as "force"`))
	case e.Name(about) == "":
		panic(e.errorf("emits a value about the handle %d, which no member has; use the Peer of a sample, or Env.ID", about))
	}
	e.stack.host.Emit(name, about, value)
}

// passOn is the argument next of the layer's Receive.
func (e *Env) passOn(s Sample) {
	e.checkReceiving("calls next")
	switch dimensions := e.stack.node.place.Dimensions; {
	case s.Peer == e.ID():
		panic(e.errorf("passes on a sample whose Peer is its own member; copy and modify the sample that was passed to Receive"))
	case s.Coordinate.Dimensions != dimensions:
		panic(e.errorf("passes on a coordinate of %d dimensions; expected %d (copy and modify the sample's coordinate)", s.Coordinate.Dimensions, dimensions))
	}
	clear(s.Coordinate.Vec[s.Coordinate.Dimensions:])
	e.passed = append(e.passed, s)
}

func (e *Env) checkReceiving(does string) {
	if !e.receiving {
		panic(e.errorf("%s outside its Receive; make this call before Receive returns", does))
	}
}

// run calls the layer's code. It returns false if the shell has caught a panic in that code.
func (e *Env) run(hook func()) (returned bool) {
	e.running = true
	if guard := e.stack.host.Guard; guard != nil {
		returned = guard(e.name, hook)
	} else {
		hook()
		returned = true
	}
	e.running = false
	return returned
}

func (e *Env) errorf(format string, args ...any) error {
	return fmt.Errorf("vivaldi: the layer %s %s", e.name, fmt.Sprintf(format, args...))
}
