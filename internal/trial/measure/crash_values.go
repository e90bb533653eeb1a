package measure

import (
	"time"

	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/scenario"
)

// Crashes is what a metric makes of a trial's crashes: their values, and counts of those that lack one.
type Crashes struct {
	values   []float64
	omitted  int
	restarts trial.Restarts
}

// ending is how the measurement of one crash ended.
type ending int

const (
	hasValue     ending = iota
	stillWaiting        // The event hadn't come when the member restarted, or when the trial ended.
	unwatched           // No member was left that could have caused the event.
)

// endingAt is the ending of a wait for an event that came at some time, or [scenario.Never].
func endingAt(event time.Duration) ending {
	if event == scenario.Never {
		return stillWaiting
	}
	return hasValue
}

// add accounts for one crash.
func (c *Crashes) add(of *crash, value float64, end ending) {
	switch {
	case end == hasValue:
		c.values = append(c.values, value)
		if of.returned {
			c.restarts.Measured++
		}
	case !of.returned:
		c.omitted++
	case end == stillWaiting && !of.outlivedCluster: // Otherwise, a longer downtime wouldn't give it a value.
		c.restarts.TooSoon++
	}
}
