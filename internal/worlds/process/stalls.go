package process

import (
	"context"
	"math"
	"time"
)

// Stalls is a slow fault on one process. The process is blocked for Blocked and runs for Normal in turns, for a time For
// from Start. Start is in nanoseconds on the machine's clock, so that the processes of one fault stall in step.
type Stalls struct {
	Start                int64
	Blocked, Normal, For time.Duration
}

// Endless is the length of the gap that follows the last stall.
const Endless = time.Duration(math.MaxInt64)

// Gate holds back a process's messages.
type Gate interface {
	Shut()
	// Open lets messages through for a gap between two stalls. Whatever waits at the gate must pass, however late it gets
	// the processor. The gate must also end the gap by itself, because a busy process is late for the call to Shut.
	Open(gap time.Duration)
}

const (
	// shortGap is the length up to which a process gets a whole gap even if it wakes up late. A longer gap ends on time.
	shortGap = 16 * time.Millisecond
	// maxLateness is how late a process may wake up and still get a gap. One that is later was stopped by another fault.
	maxLateness = time.Second
)

// KeepStalls opens and shuts a gate by the process's own clock until ctx ends. If faults overlap, the gate is open only
// while all of them are between stalls.
func KeepStalls(ctx context.Context, gate Gate, faults <-chan Stalls) {
	var all []Stalls
	var begins, ends int64 // of the present or the next gap
	var opens, shuts <-chan time.Time
	awaitGap := func(from int64) {
		gate.Shut()
		begins, ends = nextGap(all, from)
		opens, shuts = time.After(time.Until(time.Unix(0, begins))), nil
	}
	for {
		select {
		case <-ctx.Done():
			return
		case f := <-faults:
			all = append(all, f)
			awaitGap(f.Start)
		case <-shuts:
			awaitGap(ends)
		case <-opens:
			switch now := time.Now().UnixNano(); {
			case ends == math.MaxInt64:
				gate.Open(Endless)
			case time.Duration(now-begins) > maxLateness:
				awaitGap(now)
			default:
				gap := max(time.Duration(ends-now), min(time.Duration(ends-begins), shortGap))
				gate.Open(gap)
				shuts = time.After(gap)
			}
		}
	}
}

// nextGap returns the first span from a time on in which no fault stalls the process.
func nextGap(faults []Stalls, from int64) (begins, ends int64) {
	for begins = from; ; {
		latest := begins
		ends = math.MaxInt64
		for _, f := range faults {
			b, e := f.nextGap(begins)
			latest, ends = max(latest, b), min(ends, e)
		}
		if latest == begins {
			return begins, ends
		}
		begins = latest
	}
}

// nextGap returns the first span from a time on in which this fault doesn't stall the process.
func (f Stalls) nextGap(from int64) (begins, ends int64) {
	if from < f.Start {
		return from, f.Start
	}
	end, cycle := f.Start+int64(f.For), int64(f.Blocked+f.Normal)
	stallBegins := from - (from-f.Start)%cycle
	begins, ends = max(from, min(stallBegins+int64(f.Blocked), end)), stallBegins+cycle
	if ends >= end {
		ends = math.MaxInt64
	}
	return begins, ends
}
