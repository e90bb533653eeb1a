package measure

import (
	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/scenario"
	"github.com/swimlab/swimlab/lifeguard/patience"
)

// stalls measures how soon applications learn that a member has stalled, either because Patience marks it "stalled" or
// because it's declared dead.
var stalls = []Measure{{
	Name: "stall_known_s", Unit: "s", Needs: Lists, Traits: afterStalls, Wait: waitForNews(inSeconds, watchKnownStalls, untilAll),
	Doc: `Like anomaly_dissemination, but from when a member is first paused or blocked, until every healthy member has marked it "stalled" or dead.`,
}}

var afterStalls = trial.Traits{IsOptional: true, MissingNote: "lack the times of %d of %d stalls, which were still going on without a value when their measurement ended"}

func watchKnownStalls(s *Source) *spreads {
	news := watchFirstStalls(s, scenario.Of(scenario.Paused, scenario.Blocked))
	s.OnEmit(patience.Stalled, func(e scenario.Emission) {
		if e.Value != 0 {
			news.reach(e.About, e.By, e.At)
		}
	})
	news.isBySubject = true
	return news
}

// watchFirstStalls follows each member's first stall of the given kinds until the healthy members mark it dead.
// It stops at the member's next fault, because later declarations aren't about the stall. It doesn't wait for members that
// never list the stalled one.
func watchFirstStalls(s *Source, kinds scenario.Kinds) *spreads {
	news, table := newSpreads(s, scenario.History.Healthy), share(s, watchOpinions)
	stalled, recovered := make([]bool, len(s.Histories)), make([]bool, len(s.Histories))
	ends := scenario.Of(scenario.Crashed, scenario.Leaving, scenario.Started)
	s.listenOnly(kinds|ends|scenario.Of(scenario.Joined, scenario.Faulty, scenario.FaultBegan, scenario.FaultEnded), func(e *scenario.Event) {
		switch id := e.Subject; {
		case !stalled[id] && kinds.Has(e.Kind):
			stalled[id] = true
			stall, listing := news.begin(e, s.selectMembers(scenario.History.Healthy)), table.opinionsAbout(id).listing
			stall.needless = map[uint32]bool{}
			for member := range uint32(len(stalled)) {
				if !listing.has(member) {
					stall.needless[member] = true
				}
			}
		case !stalled[id]:
		case e.Kind == scenario.Joined && news.open[id] != nil:
			delete(news.open[id].needless, e.Observer)
		case e.Kind == scenario.Faulty:
			news.reach(id, e.Observer, e.At)
		case e.Kind == scenario.FaultEnded:
			if recovered[id] = true; news.open[id] != nil {
				news.open[id].isOver = true
			}
		case ends.Has(e.Kind), e.Kind == scenario.FaultBegan && recovered[id]:
			news.end(e)
		}
	})
	return news
}
