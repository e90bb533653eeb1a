package measure

import (
	"slices"
	"time"

	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/scenario"
)

// Dissemination: how updates spread (SWIM §4.1 and §5, Figure 3(b)). The update is about a
// crash, from the first member's conclusion on, or of a voluntary leave, from the
// goodbye on. A leave has one source; of a crash, several members may find out by
// themselves.
var dissemination = []Measure{
	{
		Name: "infection_latency", Unit: "periods", Needs: Lists, Requires: anUpdate, Doc: "Time from the start of an update until it reaches a member. A leave starts when the member is first told to leave, and reaches those that mark it as having left. A crash of a member that isn't leaving starts when a member first suspects or removes it, and reaches the others when they do. One value per update and process reached, among those that list the member at the start. If a leaving member crashes, the others count as late only until then. A restart under the same name ends the measurement.",
		Traits: trial.Traits{MissingNote: "lack the times of %d of %d pairs of an update and a member, in which the update never arrived"},
		Wait:   waitForNews(inPeriods, shareUpdates, untilEach),
	},
	{
		Name: "infection_median", Unit: "periods", Needs: Lists, Requires: anUpdate, Doc: "Median of infection_latency across members. One value per update that reaches anyone.",
		Traits: trial.Traits{MissingNote: "are too low, because %d of %d updates never reached half of the members"},
		Wait:   waitForMedianInfection,
	},
	{
		Name: "infection_max", Unit: "periods", Needs: Lists, Requires: anUpdate, Doc: "Maximum of infection_latency across members. One value per update whose infection_missed is 0.",
		Traits: trial.Traits{MissingNote: "lack the times of %d of %d updates, which never reached every member"},
		Wait:   waitForNews(inPeriods, shareUpdates, untilAll),
	},
	{
		Name: "infection_missed", Unit: "1", Needs: Lists, Requires: anUpdate, Doc: "Number of members that an update hasn't reached when the trial ends (see infection_latency). One value per update. A member that stops unreached is left out by the rule of join_missed, unless it marked a leaving member dead.",
		Traits: trial.Traits{CountsEvents: true},
		Of:     ofUpdates(func(s *Source, all []time.Duration, missed int) []float64 { return one(float64(missed)) }),
		Caveat: warnOfLateNews("an update", shareUpdates),
	},
	{
		Name: "infected", Unit: "members", Needs: Lists, Requires: anUpdate, Doc: "Number of members that know an update, including the one with which it starts, by protocol periods since its start (see infection_latency), averaged over the trial's updates. It has four points per period, for 12 periods or until the last arrival. A point leaves out an update that hadn't reached everyone when the trial ended, and was younger than x then.",
		Traits: trial.Traits{IsUnfinished: func(curve trial.Series) bool { return curve.X[len(curve.X)-1] < infectionGrid }},
		Curve:  infected, TimeAxis: sinceEach("update", "protocol periods"),
	},
}

func shareUpdates(s *Source) *spreads { return share(s, watchUpdates).spreads }

// waitForMedianInfection is the median of the members that were reached. If those aren't the majority, the median of all
// members is still missing.
func waitForMedianInfection(s *Source) func() Waiting {
	u := shareUpdates(s)
	return func() (w Waiting) {
		for _, p := range u.list() {
			delays, watched := p.result(s)
			if n := len(delays); n > 0 {
				w.Times = append(w.Times, s.periods(float64(delays[(n-1)/2]+delays[n/2])/2))
				if len(watched) >= n {
					w.Missing, w.AreValues = append(w.Missing, w.Times[len(w.Times)-1]), true
				}
			} else if len(watched) > 0 {
				w.miss(p.measure(s, inPeriods).watched[0])
			}
		}
		return w
	}
}

// ofUpdates is a measure of each update, made of its latencies, in order, and the number of members that it missed.
func ofUpdates(values func(s *Source, all []time.Duration, missed int) []float64) func(*Source) func() []float64 {
	return func(s *Source) func() []float64 {
		u := share(s, watchUpdates)
		return func() []float64 {
			return u.collect(s, func(all []time.Duration, missed int) []float64 { return values(s, all, missed) })
		}
	}
}

// updates follow the news of each crash and leave among the running members that list its subject.
type updates struct{ *spreads }

func watchUpdates(s *Source) *updates {
	u, table := &updates{newSpreads(s, scenario.History.Running)}, share(s, watchOpinions)
	begin := func(e *scenario.Event) *spread {
		return u.begin(e, table.opinionsAbout(e.Subject).listing.intersection(s.selectMembers(scenario.History.Running)))
	}
	s.listenOnly(scenario.Of(scenario.Started, scenario.Leaving, scenario.Crashed, scenario.Suspected, scenario.Faulty, scenario.Left), func(e *scenario.Event) {
		update, subject := u.open[e.Subject], s.Histories[e.Subject]
		leaves := subject.Leaving != scenario.Never
		switch {
		case e.Kind == scenario.Started:
			u.end(e)
		case e.Kind == scenario.Crashed:
			if update != nil && leaves { // It may not have told anyone.
				update.fadesAt = min(update.fadesAt, e.At)
			}
		case update == nil && e.Kind == scenario.Leaving:
			begin(e)
		case update == nil && e.At >= subject.Crashed:
			begin(e).waiting.update(e.Observer, false) // the source has no latency
		case update == nil:
		case leaves && e.Kind == scenario.Faulty:
			if update.waiting.members.has(e.Observer) { // and not a later process of that member
				update.neverLeftOut[e.Observer] = true
			}
		case !leaves || e.Kind == scenario.Left:
			update.reach(e.Observer, e.At)
		}
	})
	return u
}

// infectionGrid is where the infection curve is read: every quarter of a period
// for at least this many.
const infectionGrid, infectionStep = 12.0, 0.25

func infected(s *Source) func() trial.Series {
	u := share(s, watchUpdates)
	return func() trial.Series {
		curve := trial.Series{X: []float64{}, Y: []float64{}}
		known, lastArrival := make([]int, len(u.all)), 0.0
		for _, update := range u.all {
			if slices.Sort(update.delays); len(update.delays) > 0 {
				lastArrival = max(lastArrival, s.periods(float64(update.delays[len(update.delays)-1])))
			}
		}
		for x := 0.0; x <= infectionGrid || x < lastArrival+infectionStep; x += infectionStep {
			updates, members := 0, 0
			for i, update := range u.all {
				for known[i] < len(update.delays) && s.periods(float64(update.delays[known[i]])) <= x {
					known[i]++
				}
				isOpen := u.open[update.subject] == update && update.waiting.size > 0
				if !isOpen || x <= s.periods(float64(max(s.endTime()-update.began, 0))) {
					updates, members = updates+1, members+1+known[i] // Each has one source.
				}
			}
			if updates == 0 {
				break
			}
			curve.X, curve.Y = append(curve.X, x), append(curve.Y, float64(members)/float64(updates))
		}
		return curve
	}
}
