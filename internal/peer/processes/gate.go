package main

import (
	"sync"
	"time"
)

// gate is a [process.Gate] at which goroutines wait.
type gate struct {
	mu       sync.Mutex
	opened   sync.Cond
	isShut   bool
	openings int
	since    time.Time     // when the latest gap began
	gap      time.Duration // its length
}

func newGate() *gate {
	g := &gate{}
	g.opened.L = &g.mu
	return g
}

func (g *gate) Shut() {
	g.mu.Lock()
	defer g.mu.Unlock()
	g.isShut = true
}

func (g *gate) Open(gap time.Duration) {
	g.mu.Lock()
	defer g.mu.Unlock()
	g.isShut, g.since, g.gap = false, time.Now(), gap
	g.openings++
	g.opened.Broadcast()
}

// pass returns at once during a gap, and otherwise as soon as the next one has begun, even if it is over by then.
func (g *gate) pass() {
	g.mu.Lock()
	defer g.mu.Unlock()
	if g.openings > 0 && time.Since(g.since) >= g.gap {
		g.isShut = true
	}
	for openings := g.openings; g.isShut && g.openings == openings; {
		g.opened.Wait()
	}
}
