package main

import (
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/swimlab/swimlab/internal/worlds/process"
)

// readBacklog handles 1,000 messages behind a gate, each for 100 µs, and counts them.
func readBacklog(g *gate) *atomic.Int64 {
	var read atomic.Int64
	go func() {
		for range 1000 {
			g.pass()
			read.Add(1)
			time.Sleep(100 * time.Microsecond)
		}
	}()
	synctest.Wait()
	return &read
}

func TestBusyMemberEndsEachGapByItself(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g := newGate()
		g.Shut()
		read := readBacklog(g)
		for _, gap := range []time.Duration{time.Millisecond, 4 * time.Millisecond} {
			g.Open(gap)
			time.Sleep(time.Second) // Nobody calls Shut.
			assert.EqualValues(t, gap/(100*time.Microsecond), read.Swap(0))
		}
		g.Open(process.Endless)
		time.Sleep(time.Second)
		assert.EqualValues(t, 950, read.Load())
	})
}

func TestWaitingMessagePassesInAGapThatIsOverBeforeItRuns(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g := newGate()
		g.Shut()
		read := readBacklog(g)
		g.Open(0)
		g.Shut()
		time.Sleep(time.Second)
		assert.EqualValues(t, 1, read.Load())
		g.Open(process.Endless)
		time.Sleep(time.Second)
	})
}
