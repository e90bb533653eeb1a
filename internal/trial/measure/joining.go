package measure

import (
	"math"
	"slices"
	"time"

	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/portable"
	"github.com/swimlab/swimlab/internal/trial/scenario"
)

// Joining: how the update about a joining member spreads among those that were there before.
// A restarted process is a joining member, too, unless it keeps its name.
var joining = []Measure{
	{
		Name: "join_latency", Unit: "s", Needs: Lists, Requires: aJoin, Doc: "Time from when a new member starts until an existing member first lists it. The existing members are the processes that are running at that start. One value per pair. A restart under the same name isn't a join, and ends the measurement of that member's join. A member that never lists it counts as late only until the new member crashes or leaves.",
		Traits: trial.Traits{MissingNote: "lack the times of %d of %d pairs of members, in which the existing member never listed the new one"},
		Wait:   waitForNews(inSeconds, shareArrivals, untilEach),
	},
	{
		Name: "join_complete", Unit: "s", Needs: Lists, Requires: aJoin, Doc: "Largest join_latency of a new member. No value unless its join_missed is 0.",
		Traits: trial.Traits{MissingNote: "lack the times of %d of %d joins, which never reached every member"},
		Wait:   waitForNews(inSeconds, shareArrivals, untilAll),
	},
	{
		Name: "join_missed", Unit: "members", Needs: Lists, Requires: aJoin, Doc: "Number of existing members that haven't listed a new member when the trial ends. One value per new member, even if it joined too late for the news to spread, so let the trial run on after the last join. A member that stops without listing it is left out, unless the last running member stops at that moment, or it ran for more than 10 protocol periods after the join last reached anyone.",
		Traits: trial.Traits{CountsEvents: true},
		Of:     ofArrivals(func(_ []float64, missed int) []float64 { return one(float64(missed)) }),
		Caveat: warnOfLateJoins,
	},
	{
		Name: "group_incomplete", Unit: "1", Needs: Lists, Requires: aJoin, Doc: "1 if join_missed is above 0 for any new member, and 0 otherwise. No value if no member joins.",
		Traits: trial.Traits{CountsEvents: true},
		Caveat: warnOfLateJoins,
		Of: func(s *Source) func() []float64 {
			missed := ofArrivals(func(_ []float64, missed int) []float64 { return one(float64(min(missed, 1))) })(s)
			return func() []float64 {
				if each := missed(); len(each) > 0 {
					return one(slices.Max(each))
				}
				return nil
			}
		},
	},
	{
		Name: "joins_open", Unit: "1", Needs: Lists, Requires: aJoin, Doc: "Fraction of new members that not all existing members list yet, by seconds since they started, up to 100 s. A point counts only the members that started at least x seconds before run.duration, and the curve ends if there are none, or if the trial stopped before it saw the outcome. Leaves out a new member that has no join_latency and a join_missed of 0, such as one that starts alone.",
		Traits: trial.Traits{IsUnfinished: func(curve trial.Series) bool { return curve.Y[len(curve.Y)-1] > 0 }},
		Curve:  joinsOpen, TimeAxis: sinceEach("join", "s"),
	},
}

var warnOfLateJoins = warnOfLateNews("a join", shareArrivals)

func shareArrivals(s *Source) *spreads { return share(s, watchArrivals).spreads }

// arrivals follow every joining member, in the order of their coming.
type arrivals struct{ *spreads }

func watchArrivals(s *Source) *arrivals {
	a, hasRun := &arrivals{newSpreads(s, scenario.History.Running)}, s.findFounders()
	departs := scenario.Of(scenario.Crashed, scenario.Leaving, scenario.Stopped)
	s.listenOnly(scenario.Of(scenario.Started, scenario.Joined)|departs, func(e *scenario.Event) {
		switch {
		case departs.Has(e.Kind):
			if join := a.open[e.Subject]; join != nil {
				join.fadesAt = min(join.fadesAt, e.At)
			}
		case e.Kind == scenario.Joined:
			a.reach(e.Subject, e.Observer, e.At)
		case hasRun.has(e.Subject): // under its name: it does not join, it is back
			a.end(e)
		default:
			hasRun.set(e.Subject, true)
			a.begin(e, s.selectMembers(scenario.History.Running))
		}
	})
	return a
}

// ofArrivals is a measure of each joining member, made of when the existing members
// listed it, in order, in seconds, and how many more of them never did.
func ofArrivals(values func(listed []float64, missed int) []float64) func(*Source) func() []float64 {
	return func(s *Source) func() []float64 {
		all := share(s, watchArrivals)
		return func() []float64 {
			return all.collect(s, func(delays []time.Duration, missed int) []float64 {
				listed := make([]float64, len(delays))
				for i, delay := range delays {
					listed[i] = delay.Seconds()
				}
				return values(listed, missed)
			})
		}
	}
}

// joins_open is read from 0.1 s to 100 s, at so many places for each factor of ten.
const joinsOpenFrom, joinsOpenTo, joinsOpenPlaces = 0.1, 100.0, 20

func joinsOpen(s *Source) func() trial.Series {
	joins := share(s, watchArrivals)
	return func() trial.Series {
		longest := joinsOpenTo
		if s.schedule != nil && s.schedule.FirstJoinBy() < s.Duration { // Trials with a random time then share their points.
			longest = min(longest, (s.Duration - s.schedule.FirstJoinBy()).Seconds())
		}
		curve := trial.Series{X: []float64{}, Y: []float64{}}
		for k := 0; ; k++ {
			x := math.Round(1e3*joinsOpenFrom*portable.Pow(10, float64(k)/joinsOpenPlaces)) / 1e3
			fraction, isKnown := joins.findOpenFraction(s, x)
			if x > longest || !isKnown {
				return curve
			}
			curve.X, curve.Y = append(curve.X, x), append(curve.Y, fraction)
		}
	}
}

// findOpenFraction returns the fraction of joins that are incomplete so many seconds after their start. It leaves out all
// joins that come too late to be watched for that long, because the complete ones alone would be a biased sample.
func (a *arrivals) findOpenFraction(s *Source, seconds float64) (fraction float64, isKnown bool) {
	open, all := 0.0, 0.0
	for _, join := range a.all {
		delays, watched := join.result(s)
		missed := len(watched)
		switch {
		case missed == 0 && len(delays) == 0 || seconds > (s.Duration-join.began).Seconds():
			continue
		case missed > 0 && seconds > (s.endTime()-join.began).Seconds():
			return 0, false
		case missed > 0 || delays[len(delays)-1].Seconds() > seconds:
			open++
		}
		all++
	}
	return open / all, all > 0
}
