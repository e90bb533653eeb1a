package measure

import (
	"time"

	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/scenario"
)

// Waiting is what a trial saw of a waiting time: the times of the events that came, and how long it watched the others.
type Waiting struct {
	Times []float64
	trial.Waits
	omitted int // see [trial.Observations.Omitted]
}

// Record writes the result into a trial's observations.
func (w Waiting) Record(metric string, o *trial.Observations) {
	o.Samples[metric] = append([]float64{}, w.Times...)
	o.Omit(metric, w.omitted)
	o.AddWaits(metric, w.Waits)
}

// A watch is the time for which a trial waited for an event in vain.
type watch struct {
	length   float64
	isClosed bool // It ended before the trial did.
}

func (w *Waiting) miss(watches ...watch) {
	for _, one := range watches {
		if w.Missing = append(w.Missing, one.length); one.isClosed {
			w.Closed++
		}
	}
}

// A clock converts a duration to a metric's unit.
type clock func(*Source, time.Duration) float64

func inSeconds(_ *Source, d time.Duration) float64 { return d.Seconds() }

func inPeriods(s *Source, d time.Duration) float64 { return s.periods(float64(d)) }

// ending is how the measurement of one crash ended.
type ending int

const (
	hasValue     ending = iota
	stillWaiting        // The event hadn't come when the member restarted, or when the trial ended.
	unwatched           // From some time on, no member was left that could have caused the event.
	moot                // Every list lost the member without the event, so it can't come any more.
	capped              // The event hadn't come when the trial ended, and that time is the value.
	unobserved          // As unwatched, for a metric that doesn't apply then.
)

// endingAt is the ending of a wait for an event that came at some time, or [scenario.Never].
func endingAt(event time.Duration) ending {
	if event == scenario.Never {
		return stillWaiting
	}
	return hasValue
}

// waitAfterCrashes is a waiting time that starts at each crash. until says when its event came.
func waitAfterCrashes[T any](unit clock, follow func(*Source) *T, until func(*T, *crash) (time.Duration, ending)) func(*Source) func() Waiting {
	return func(s *Source) func() Waiting {
		crashes, watched := share(s, watchCrashes), share(s, follow)
		return func() Waiting {
			return crashes.waitForEach(s, unit, func(c *crash) (time.Duration, ending) { return until(watched, c) })
		}
	}
}

// waitWhileListed is [waitAfterCrashes] for an event that only a running member that lists the crashed one can cause.
// eventOf returns its time, or [scenario.Never].
func waitWhileListed[T any](unit clock, follow func(*Source) *T, eventOf func(*T, *crash) time.Duration) func(*Source) func() Waiting {
	return func(s *Source) func() Waiting {
		removals := share(s, watchRunningRemovals)
		return waitAfterCrashes(unit, follow, func(followed *T, c *crash) (time.Duration, ending) {
			if at := eventOf(followed, c); at != scenario.Never {
				return at, hasValue
			}
			at, end := removals.waitFor(c)
			if end == hasValue {
				end = moot
			}
			return at, end
		})(s)
	}
}

// waitForEach returns the times from each crash until its event. Call it when the trial is over.
func (l *crashList) waitForEach(s *Source, unit clock, until func(*crash) (time.Duration, ending)) (w Waiting) {
	for _, c := range l.all {
		at, end := until(c)
		room := unit(s, min(c.restart, s.endTime())-c.at)
		switch {
		case end == hasValue:
			w.Times, w.Room = append(w.Times, unit(s, at-c.at)), append(w.Room, int(room))
		case end == capped:
			value := unit(s, s.Now()-c.at)
			w.Times, w.Missing, w.AreValues = append(w.Times, value), append(w.Missing, value), true
		case end == stillWaiting && !c.outlivedCluster: // Otherwise, a longer downtime wouldn't give it a value.
			w.miss(watch{room, c.hasReturned()})
		case end == unwatched && !c.hasReturned() && at > c.at:
			w.miss(watch{unit(s, at-c.at), true})
		case end == unwatched && !c.hasReturned(), end == moot:
			w.Moot++
		}
		if end != hasValue && end != capped && !c.hasReturned() {
			w.omitted++
		}
	}
	return w
}

// news is what became of one piece of news, in a metric's unit.
type news struct {
	delays  []float64 // of the members that it reached, in ascending order
	watched []watch   // of the members that it missed, likewise
}

// waitForNews is a waiting time that starts with each piece of news. add accounts for one of them.
func waitForNews(unit clock, follow func(*Source) *spreads, add func(*Waiting, news)) func(*Source) func() Waiting {
	return func(s *Source) func() Waiting {
		all := follow(s)
		return func() (w Waiting) {
			for _, p := range all.list() {
				one, before := p.measure(s, unit), w.Waits
				if add(&w, one); p.isOver {
					w.Waits = before
				} else if len(one.watched) == 0 {
					w.Room = append(w.Room, int(unit(s, p.age(s))))
				}
			}
			return w
		}
	}
}

// measure is [spread.result] in a metric's unit.
func (p *spread) measure(s *Source, unit clock) (n news) {
	delays, watched := p.result(s)
	for _, d := range delays {
		n.delays = append(n.delays, unit(s, d))
	}
	for _, d := range watched {
		d = min(d, p.fadesAt-p.began)
		n.watched = append(n.watched, watch{unit(s, d), p.began+d < s.endTime()})
	}
	return n
}

func untilEach(w *Waiting, n news) {
	w.Times = append(w.Times, n.delays...)
	w.miss(n.watched...)
}

func untilFirst(w *Waiting, n news) {
	if len(n.delays) > 0 {
		w.Times = append(w.Times, n.delays[0])
	} else if len(n.watched) > 0 {
		w.miss(n.watched[len(n.watched)-1])
	}
}

func untilAll(w *Waiting, n news) {
	if len(n.watched) > 0 {
		w.miss(n.watched[len(n.watched)-1])
	} else if len(n.delays) > 0 {
		w.Times = append(w.Times, n.delays[len(n.delays)-1])
	}
}
