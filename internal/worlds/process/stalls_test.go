package process

import (
	"context"
	"math/rand/v2"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// watchedGate remembers its state, and the gaps that it was given. lose, if set, takes the processor away in Shut.
type watchedGate struct {
	lose func()

	mu     sync.Mutex
	isShut bool
	gaps   []time.Duration
}

func (g *watchedGate) Shut() {
	g.mu.Lock()
	g.isShut = true
	g.mu.Unlock()
	if g.lose != nil {
		g.lose()
	}
}

func (g *watchedGate) Open(gap time.Duration) {
	g.mu.Lock()
	defer g.mu.Unlock()
	g.isShut, g.gaps = false, append(g.gaps, gap)
}

func (g *watchedGate) state() (isShut bool, gaps []time.Duration) {
	g.mu.Lock()
	defer g.mu.Unlock()
	return g.isShut, slices.Clone(g.gaps)
}

func keep(t *testing.T, gate Gate) chan<- Stalls {
	ctx, cancel := context.WithCancel(context.Background())
	t.Cleanup(cancel)
	faults := make(chan Stalls)
	go KeepStalls(ctx, gate, faults)
	return faults
}

func TestGateIsShutExactlyWhileSomeFaultStalls(t *testing.T) {
	const ms = time.Millisecond
	for seed := range uint64(100) {
		synctest.Test(t, func(t *testing.T) {
			rng, gate := rand.New(rand.NewPCG(seed, 0)), &watchedGate{}
			upTo := func(n int) time.Duration { return time.Duration(1+rng.IntN(n)) * ms }
			faults := keep(t, gate)
			var all []Stalls
			for step := range 200 {
				now := time.Now().UnixNano()
				if step < 100 && (step == 0 || rng.IntN(40) == 0) {
					all = append(all, Stalls{Start: now, Blocked: upTo(9), Normal: upTo(6), For: upTo(90)})
					faults <- all[len(all)-1]
				}
				synctest.Wait()
				stalls := func(f Stalls) bool {
					since := time.Duration(now - f.Start)
					return since < f.For && since%(f.Blocked+f.Normal) < f.Blocked
				}
				isShut, _ := gate.state()
				require.Equal(t, slices.ContainsFunc(all, stalls), isShut, "seed %d after %d ms of %v", seed, step, all)
				time.Sleep(ms)
			}
		})
	}
}

func TestLateProcessGetsEveryShortGapInFull(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		gate := &watchedGate{lose: func() { time.Sleep(150 * time.Millisecond) }}
		keep(t, gate) <- Stalls{Start: time.Now().UnixNano(), Blocked: 128 * time.Millisecond, Normal: time.Millisecond, For: 600 * time.Millisecond}
		time.Sleep(time.Minute)
		_, gaps := gate.state()
		assert.Equal(t, append(slices.Repeat([]time.Duration{time.Millisecond}, 4), Endless), gaps)
	})
}

func TestLateProcessEndsALongGapOnTime(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		gate := &watchedGate{lose: sync.OnceFunc(func() { time.Sleep(328 * time.Millisecond) })}
		keep(t, gate) <- Stalls{Start: time.Now().UnixNano(), Blocked: 128 * time.Millisecond, Normal: time.Second, For: 2300 * time.Millisecond}
		time.Sleep(time.Minute)
		_, gaps := gate.state()
		assert.Equal(t, []time.Duration{800 * time.Millisecond, time.Second, Endless}, gaps)
	})
}

func TestStoppedProcessReturnsToTheSchedule(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		gate := &watchedGate{lose: sync.OnceFunc(func() { time.Sleep(15 * time.Second) })}
		keep(t, gate) <- Stalls{Start: time.Now().UnixNano(), Blocked: 2 * time.Second, Normal: 4 * time.Second, For: 26 * time.Second}
		time.Sleep(time.Minute)
		_, gaps := gate.state()
		assert.Equal(t, []time.Duration{3 * time.Second, 4 * time.Second, Endless}, gaps)
	})
}
