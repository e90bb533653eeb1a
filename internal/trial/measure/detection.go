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
		Name: "first_detection", Unit: "periods", Needs: Lists, Requires: aCrash, Doc: "Time from a crash until a probe of the crashed member first fails, which is normally at the end of the prober's protocol period. A restart under the same name ends the measurement. No value if every list drops the member without such a probe, as when it was already suspected.",
		Traits: afterCrashes,
		Wait:   waitWhileListed(inPeriods, watchCrashes, untilDetected),
	},
	{
		Name: "first_detection_s", Unit: "s", Needs: Lists, Requires: aCrash, Doc: "The same as first_detection, in seconds.",
		Traits: afterCrashes,
		Wait:   waitWhileListed(func(_ *Source, d time.Duration) float64 { return float64(d) / 1e9 }, watchCrashes, untilDetected),
	},
	{
		Name: "first_verdict_s", Unit: "s", Needs: Lists, Requires: aCrash, Doc: "Time from a crash until a member next marks the crashed member dead, or verdict_s if that is shorter. It can be zero or near zero if the member was already suspected or marked dead. A restart under the same name ends the measurement.",
		Traits: afterCrashes,
		Wait:   waitForVerdicts(func(v *verdict) time.Duration { return v.first }),
	},
	{
		Name: "verdict_s", Unit: "s", Needs: Lists, Requires: aCrash, Doc: "Time from a crash until the crashed member is marked dead by at least half of the running members that either list it or have marked it dead. A restart under the same name ends the measurement.",
		Traits: afterCrashes,
		Wait:   waitForVerdicts(func(v *verdict) time.Duration { return v.half }),
	},
	{
		Name: "removal", Unit: "periods", Needs: Lists, Requires: aCrash, Doc: "Time from a crash until the last moment at which a running member lists the crashed member, or 0 if none does. A restart under the same name ends the measurement. No value if the member is still listed then or at the end, if no member is running just after the crash, or if the last running member stops while listing it.",
		Traits: afterCrashes,
		Wait:   waitAfterCrashes(inPeriods, watchRunningRemovals, (*runningRemovals).waitFor),
	},
	{
		Name: "healthy_removal_s", Unit: "s", Needs: Lists, Requires: aCrash, Doc: "Time from a crash until the last moment at which a healthy member lists the crashed member, which is the end of the trial if unremoved counts the crash. A restart under the same name ends the measurement. No value if the member is still listed when it restarts, if no member is healthy just after the crash, or if the last healthy member stops or is targeted while listing it.",
		Traits: trial.Traits{
			MissingNote:    "are too low, because %d of %d crashes were never removed and count as removed at the trial's end, or have no value after a restart",
			UnobservedNote: withoutObservers("healthy"),
		},
		Wait: waitAfterCrashes(inSeconds, watchHealthyRemovals, func(removals *healthyRemovals, c *crash) (time.Duration, ending) {
			at, end := removals.result(c)
			if end == unwatched {
				return at, unobserved
			} else if end == hasValue && at == scenario.Never {
				return at, capped
			}
			return at, end
		}),
	},
	{
		Name: "unremoved", Unit: "1", Needs: Lists, Requires: aCrash, Doc: "For each crash that has a value of healthy_removal_s, 1 if the member is down and a healthy member still lists it when the trial ends, and 0 otherwise.",
		Traits: trial.Traits{CountsEvents: true, UnobservedNote: withoutObservers("healthy")},
		OfCrashes: func(s *Source) func() ([]float64, int) {
			crashes, removals := share(s, watchCrashes), share(s, watchHealthyRemovals)
			return func() ([]float64, int) { return removals.listUnfinished(crashes) }
		},
	},
	{
		Name: "unremoved_anywhere", Unit: "1", Needs: Lists, Requires: aCrash, Doc: "Like unremoved, but checks the lists of all running members instead of only the healthy ones, so it includes members that have recovered from a fault or still suffer from one. No value if the member is still listed when it restarts, if no member is running just after the crash, or if the last running member stops while listing it.",
		Traits: trial.Traits{CountsEvents: true, UnobservedNote: withoutObservers("running")},
		OfCrashes: func(s *Source) func() ([]float64, int) {
			crashes, removals := share(s, watchCrashes), share(s, watchRunningRemovals)
			return func() ([]float64, int) { return removals.listUnfinished(crashes) }
		},
	},
	{
		Name: "undetected", Unit: "1", Needs: Lists, Requires: aCrash, Doc: "Number of crashes that have no value of first_detection, apart from those of members that every list has dropped anyway. No value if no member crashes.",
		Traits: trial.Traits{CountsEvents: true},
		Of: func(s *Source) func() []float64 {
			crashes, removals := share(s, watchCrashes), share(s, watchRunningRemovals)
			return func() []float64 {
				if len(crashes.all) == 0 {
					return nil
				}
				missed := 0.0
				for _, crash := range crashes.all {
					if _, end := removals.waitFor(crash); crash.detected == scenario.Never && end != hasValue {
						missed++
					}
				}
				return one(missed)
			}
		},
	},
}

var afterCrashes = trial.Traits{MissingNote: "lack the times of %d of %d crashes, which had no value by the trial's end or the member's restart"}

// withoutObservers is the note of a metric that needs members of some kind to remove the crashed one.
func withoutObservers(kind string) string {
	return "leave out %d of %d crashes, after which no " + kind + " member was left to remove the crashed one"
}

func untilDetected(_ *crashList, c *crash) time.Duration { return c.detected }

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
