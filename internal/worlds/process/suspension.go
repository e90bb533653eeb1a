package process

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/signal"
	"time"
)

// ErrSuspended is the cause of a measurement that [WatchClock] has ended.
var ErrSuspended = errors.New("repro or the machine was suspended")

const (
	lookEvery = 100 * time.Millisecond
	// shortestStop tells a stop from the SIGCONT that a running process gets when its terminal closes.
	shortestStop = 250 * time.Millisecond
	// longestStop is far longer than a busy machine keeps a timer waiting.
	longestStop = 2 * time.Second
	// longestStep is more than a time service corrects at once, and less than any sleep of a laptop.
	longestStep = time.Second
)

// WatchClock returns a context that ends as soon as this process resumes from a suspension, such as Ctrl-Z, a paused
// container, or a laptop's sleep. Call stop when the measurement is over. It returns [ErrSuspended] if there was one.
func WatchClock(parent context.Context) (ctx context.Context, stop func() error) {
	ctx, cancel := context.WithCancel(parent)
	resumed, done, result := make(chan os.Signal, 1), make(chan struct{}), make(chan error, 1)
	notifyOfResume(resumed)
	last := time.Now()
	go func() {
		defer cancel()
		ticks := time.NewTicker(lookEvery)
		defer ticks.Stop()
		var err error
		var watch clockWatch
		for isOver := false; !isOver && err == nil; {
			select {
			case <-done:
				isOver = true
			case <-ticks.C:
			}
			gotSIGCONT := len(resumed) > 0 // before reading the clock, so that the signal never precedes its gap
			if gotSIGCONT {
				<-resumed
			}
			now := time.Now()
			err, last = watch.checkInterval(now.Sub(last), now.Round(0).Sub(last.Round(0)), gotSIGCONT), now
		}
		result <- err
	}()
	return ctx, func() error {
		signal.Stop(resumed)
		close(done)
		return <-result
	}
}

// clockWatch remembers the latest gap between two looks, because the SIGCONT that ended it may arrive a few looks later.
type clockWatch struct{ gap, sinceGap time.Duration }

// checkInterval examines the time between two looks. The monotonic clock stands still while a machine sleeps, and
// the wall clock doesn't.
func (w *clockWatch) checkInterval(monotonic, wall time.Duration, gotSIGCONT bool) error {
	if w.sinceGap += monotonic; monotonic > shortestStop {
		w.gap, w.sinceGap = monotonic, 0
	}
	wasStopped := gotSIGCONT && w.gap > 0 && w.sinceGap < 2*shortestStop
	switch {
	case (wall - monotonic).Abs() > longestStep:
		return fmt.Errorf("%w, or the clock was set (it jumped by %v)", ErrSuspended, (wall - monotonic).Round(lookEvery))
	case wasStopped || monotonic > longestStop:
		return fmt.Errorf("%w for about %v", ErrSuspended, w.gap.Round(lookEvery))
	}
	return nil
}
