package measure

import (
	"time"

	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/scenario"
)

// Detection: how long a crash goes unnoticed, and how long until everybody has acted on
// it (SWIM §3.1 and §5, Figure 3(a)).
var detection = []Measure{
	{
		Name: "first_detection", Unit: "periods", Needs: Lists, Requires: aCrash, Doc: "Time from a crash until a probe of the crashed member first fails, which is normally at the end of the prober's protocol period. A restart under the same name ends the measurement.",
		Traits: trial.WaitingTime(trial.CrashesWithoutValue),
		OfCrashes: ofCrashes(watchCrashes, func(s *Source, _ *crashList, c *crash) (float64, ending) {
			return s.periods(float64(c.detected - c.at)), endingAt(c.detected)
		}),
	},
	{
		Name: "first_detection_s", Unit: "s", Needs: Lists, Requires: aCrash, Doc: "The same as first_detection, in seconds.",
		Traits: trial.WaitingTime(trial.CrashesWithoutValue),
		OfCrashes: ofCrashes(watchCrashes, func(s *Source, _ *crashList, c *crash) (float64, ending) {
			return float64(c.detected-c.at) / 1e9, endingAt(c.detected)
		}),
	},
	{
		Name: "first_verdict_s", Unit: "s", Needs: Lists, Requires: aCrash, Doc: "Time from a crash until a member next marks the crashed member dead, or verdict_s if that is shorter. It can be zero or near zero if the member was already suspected or marked dead. A restart under the same name ends the measurement.",
		Traits:    trial.WaitingTime(trial.CrashesWithoutValue),
		OfCrashes: ofVerdicts(func(v *verdict) time.Duration { return v.first }),
	},
	{
		Name: "verdict_s", Unit: "s", Needs: Lists, Requires: aCrash, Doc: "Time from a crash until the crashed member is marked dead by at least half of the running members that either list it or have marked it dead. A restart under the same name ends the measurement.",
		Traits:    trial.WaitingTime(trial.CrashesWithoutValue),
		OfCrashes: ofVerdicts(func(v *verdict) time.Duration { return v.half }),
	},
	{
		Name: "removal", Unit: "periods", Needs: Lists, Requires: aCrash, Doc: "Time from a crash until the last moment at which a running member lists the crashed member. A restart under the same name ends the measurement. No value if no probe has detected the crash by the end, if the member is still listed then, if no member is running just after the crash, or if the last running member stops while listing it.",
		Traits: trial.WaitingTime(trial.CrashesWithoutValue),
		OfCrashes: ofCrashes(watchRunningRemovals, func(s *Source, removals *runningRemovals, c *crash) (float64, ending) {
			last, end := removals.result(c)
			if end == hasValue {
				end = endingAt(max(last, c.detected))
			}
			return s.periods(float64(last - c.at)), end
		}),
	},
	{
		Name: "healthy_removal_s", Unit: "s", Needs: Lists, Requires: aCrash, Doc: "Time from a crash until the last moment at which a healthy member lists the crashed member, which is the end of the trial if unremoved counts the crash. A restart under the same name ends the measurement. No value if the member is still listed when it restarts, if no member is healthy just after the crash, or if the last healthy member stops or is targeted while listing it.",
		Traits: trial.WaitingTime(
			trial.SumOf("unremoved", "are too low, because %d of %d crashes were never removed and count as removed at the trial's end", trial.Capped),
			withoutObservers("healthy")),
		OfCrashes: ofCrashes(watchHealthyRemovals, func(s *Source, removals *healthyRemovals, c *crash) (float64, ending) {
			at, end := removals.result(c)
			return (min(at, s.Now()) - c.at).Seconds(), end
		}),
	},
	{
		Name: "unremoved", Unit: "1", Needs: Lists, Requires: aCrash, Doc: "For each crash that has a value of healthy_removal_s, 1 if the member is down and a healthy member still lists it when the trial ends, and 0 otherwise.",
		Traits: trial.Traits{CountsEvents: true, Omissions: []trial.Omission{withoutObservers("healthy")}},
		OfCrashes: ofCrashes(watchHealthyRemovals, func(s *Source, removals *healthyRemovals, c *crash) (float64, ending) {
			return removals.isUnfinished(c)
		}),
	},
	{
		Name: "unremoved_anywhere", Unit: "1", Needs: Lists, Requires: aCrash, Doc: "Like unremoved, but checks the lists of all running members instead of only the healthy ones, so it includes members that have recovered from a fault or still suffer from one. No value if the member is still listed when it restarts, if no member is running just after the crash, or if the last running member stops while listing it.",
		Traits: trial.Traits{CountsEvents: true, Omissions: []trial.Omission{withoutObservers("running")}},
		OfCrashes: ofCrashes(watchRunningRemovals, func(s *Source, removals *runningRemovals, c *crash) (float64, ending) {
			return removals.isUnfinished(c)
		}),
	},
	{
		Name: "undetected", Unit: "1", Needs: Lists, Requires: aCrash, Doc: "Number of crashes that have no value of first_detection. No value if no member crashes.",
		Traits: trial.Traits{CountsEvents: true},
		Of: func(s *Source) func() []float64 {
			crashes := share(s, watchCrashes)
			return func() []float64 {
				if len(crashes.all) == 0 {
					return nil
				}
				missed := 0.0
				for _, crash := range crashes.all {
					if crash.detected == scenario.Never {
						missed++
					}
				}
				return one(missed)
			}
		},
	},
}

// withoutObservers is the omission of a metric that needs members of some kind to remove the crashed one.
func withoutObservers(kind string) trial.Omission {
	return trial.CountedByTrial("leave out %d of %d crashes, after which no "+kind+" member was left to remove the crashed one", trial.Unobserved)
}

// ofCrashes is a measure that has one value for each crash, or none.
func ofCrashes[T any](watch func(*Source) *T, value func(*Source, *T, *crash) (float64, ending)) func(*Source) func() Crashes {
	return func(s *Source) func() Crashes {
		crashes, watched := share(s, watchCrashes), share(s, watch)
		return func() (all Crashes) {
			for _, c := range crashes.all {
				x, end := value(s, watched, c)
				all.add(c, x, end)
			}
			return all
		}
	}
}

// stopWhen calls stop once every crash of the schedule has happened and is detected, or
// removed by all.
func (s *Source) stopWhen(schedule *scenario.Schedule, stop func()) {
	crashes := share(s, watchCrashes)
	var removals *runningRemovals
	if schedule.Run.StopWhen == "removed" {
		removals = share(s, watchRunningRemovals)
	}
	open := 0 // the crash that kept the trial going last time, and most likely still does
	s.listenOnly(scenario.Of(scenario.ProbeFailed, scenario.Faulty, scenario.Stopped), func(*scenario.Event) {
		if schedule.CrashesToCome > 0 || len(crashes.all) == 0 {
			return
		}
		for range crashes.all {
			if c := crashes.all[open]; c.detected == scenario.Never || removals != nil && removals.of[c].listers.size > 0 {
				return
			}
			open = (open + 1) % len(crashes.all)
		}
		stop()
	})
}
