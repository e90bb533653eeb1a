package measure

import (
	"time"

	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/scenario"
)

// What papers on churn measure: how wrong the membership lists are, and for how long they keep a departed member.
var churn = []Measure{
	{
		Name: "wrong_entries_over_time", Unit: "1", Needs: Lists, TimeAxis: OverSeconds,
		Doc: "Fraction of the entries of running members' membership lists that are wrong, or 0 if there are none. " +
			"A list has an entry for each other member that it lists or that is running. " +
			"The entry is wrong if it's stale (listed but not running) or missing (running but not listed). " +
			"A member runs until its process ends, even if it's paused, cut off, or leaving. " +
			"The curve leaves out a member's own list at the instant of its start." + everySecondTerms,
		Traits: trial.Traits{IsUnfinished: func(curve trial.Series) bool { return curve.Y[len(curve.Y)-1] > 0 }},
		Curve:  sampleWrongEntries,
	},
	{
		Name: "wrong_entries", Unit: "1", Needs: Lists,
		Doc: "Fraction of list entries that are stale or missing, as in wrong_entries_over_time, " +
			"averaged over all the time after the warm-up in which there are entries.",
		Of: averageOverTime(func(v *views) timeAverage { return v.wrongShare }),
	},
	{
		Name: "stale_entries", Unit: "1", Needs: Lists,
		Doc: "Of the other members on running members' membership lists, the fraction that are no longer running, " +
			"averaged over all the time after the warm-up in which there are any. For running members that are missing, see off_lists.",
		Of: averageOverTime(func(v *views) timeAverage { return v.staleShare }),
	},
	{
		Name: "departure_removal_s", Unit: "s", Needs: Lists, Requires: aDeparture,
		Doc: "Time from a departure until the last moment at which a remaining member lists the departed member, or 0 if none does. " +
			"A member departs when it crashes or is told to leave, whichever comes first, and remains while it's running and hasn't departed. " +
			"A restart under the same name ends the measurement. No value if the member is still listed then or at the end, " +
			"if no member remains just after the departure, or if the last one stops or departs while listing it.",
		Traits: trial.Traits{MissingNote: "lack the times of %d of %d departures, whose member was still listed at the trial's end or its restart"},
		Wait:   waitForDepartures,
	},
}

func sampleWrongEntries(s *Source) func() trial.Series {
	v, group := share(s, watchViews), share(s, watchGroup)
	return s.SampleEverySecond(func(at time.Duration) float64 {
		wrong, entries, g := float64(v.wrong), v.countEntries(), group.sampledAt(at)
		for _, id := range s.Running() {
			if g.isJustStarting(id) { // Its list lacks every other running member.
				wrong, entries = wrong-(v.up-1), entries-(v.up-1)
			}
		}
		return wrong / max(entries, 1)
	})
}

// countStale returns how many entries of running members' lists name a member that isn't running.
func (v *views) countStale() float64 { return float64(v.wrong) - v.apartNow }

// countEntries returns how many entries the running members' lists have or should have, apart from their own.
func (v *views) countEntries() float64 { return float64(v.up*(v.up-1)) + v.countStale() }

// timeAverage is the mean of a fraction over the time in which its denominator isn't 0.
type timeAverage struct{ sum, seconds float64 }

func (a *timeAverage) add(part, whole float64, lasted time.Duration) {
	if whole > 0 {
		a.sum += float64(part / whole * lasted.Seconds())
		a.seconds += lasted.Seconds()
	}
}

func averageOverTime(choose func(*views) timeAverage) func(*Source) func() []float64 {
	return func(s *Source) func() []float64 {
		v := share(s, watchViews)
		return func() []float64 {
			v.pass(s.Now())
			if a := choose(v); a.seconds > 0 {
				return one(a.sum / a.seconds)
			}
			return nil
		}
	}
}

func waitForDepartures(s *Source) func() Waiting {
	departures := listCrashes(s, scenario.Of(scenario.Crashed, scenario.Leaving))
	removals := trackRemovals(s, departures, func(h scenario.History) bool { return h.Running() && h.Leaving == scenario.Never })
	return func() Waiting { return departures.waitForEach(s, inSeconds, removals.waitFor) }
}
