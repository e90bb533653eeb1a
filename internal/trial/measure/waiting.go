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

// A clock converts a duration to a metric's unit.
type clock func(*Source, time.Duration) float64

func inSeconds(_ *Source, d time.Duration) float64 { return d.Seconds() }

func inPeriods(s *Source, d time.Duration) float64 { return s.periods(float64(d)) }

// ending is how the measurement of one crash ended.
type ending int

const (
	hasValue     ending = iota
	stillWaiting        // The event hadn't come when the member restarted, or when the trial ended.
	unwatched           // No member was left that could have caused the event.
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
func waitAfterCrashes[T any](unit clock, watch func(*Source) *T, until func(*T, *crash) (time.Duration, ending)) func(*Source) func() Waiting {
	return func(s *Source) func() Waiting {
		crashes, watched := share(s, watchCrashes), share(s, watch)
		return func() Waiting {
			return crashes.waitForEach(s, unit, func(c *crash) (time.Duration, ending) { return until(watched, c) })
		}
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
			w.Missing = append(w.Missing, room)
		case end == unwatched && !c.hasReturned():
			w.Untimed++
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
	watched []float64 // how long each member that it missed was watched, likewise
	room    float64   // how long it was followed
}

// waitForNews is a waiting time that starts with each piece of news. add accounts for one of them.
func waitForNews(unit clock, watch func(*Source) *spreads, add func(*Waiting, news)) func(*Source) func() Waiting {
	return func(s *Source) func() Waiting {
		all := watch(s)
		convert := func(durations []time.Duration) (values []float64) {
			for _, d := range durations {
				values = append(values, unit(s, d))
			}
			return values
		}
		return func() (w Waiting) {
			for _, p := range all.list() {
				delays, watched := p.result(s)
				one, missing := news{convert(delays), convert(watched), unit(s, p.age(s))}, len(w.Missing)
				if add(&w, one); p.isOver {
					w.Missing = w.Missing[:missing]
				} else if len(watched) == 0 {
					w.Room = append(w.Room, int(one.room))
				}
			}
			return w
		}
	}
}

func untilEach(w *Waiting, n news) {
	w.Times, w.Missing = append(w.Times, n.delays...), append(w.Missing, n.watched...)
}

func untilFirst(w *Waiting, n news) {
	if len(n.delays) > 0 {
		w.Times = append(w.Times, n.delays[0])
	} else if len(n.watched) > 0 {
		w.Missing = append(w.Missing, n.watched[len(n.watched)-1])
	}
}

func untilAll(w *Waiting, n news) {
	if len(n.watched) > 0 {
		w.Missing = append(w.Missing, n.watched[len(n.watched)-1])
	} else if len(n.delays) > 0 {
		w.Times = append(w.Times, n.delays[len(n.delays)-1])
	}
}
