package measure

import (
	"github.com/swimlab/swimlab/internal/trial/scenario"
)

// Detection of members under an anomaly (Lifeguard §V, Tables V and VII): a member whose
// messages are held back for long enough has failed for all practical purposes, and the
// group should notice.
var anomaly = []Measure{
	{
		Name: "anomaly_detection", Unit: "s", Needs: Lists, Requires: aSlowMember, Doc: "Time from when a member's messages are first blocked until a member that has been healthy since then marks it dead. No value if none does. The measurement ends when the blocked member crashes, is told to leave, or restarts, or when a new fault targets it after one of its faults has ended.",
		Traits: afterStalls, Wait: waitForNews(inSeconds, shareAnomalies, untilFirst),
	},
	{
		Name: "anomaly_dissemination", Unit: "s", Needs: Lists, Requires: aSlowMember, Doc: "Like anomaly_detection, but until all the members that were healthy at the start have marked it dead. No value unless all do that have listed it since then. A member that ceases to be healthy first is left out by the rule of join_missed, with healthy in place of running.",
		Traits: afterStalls, Wait: waitForNews(inSeconds, shareAnomalies, untilAll),
	},
	{
		Name: "anomaly_detected", Unit: "1", Needs: Lists, Requires: aSlowMember, Doc: "Fraction of the members with blocked messages that have a value of anomaly_detection.",
		Of: func(s *Source) func() []float64 {
			stalls, detection := shareAnomalies(s), waitForNews(inSeconds, shareAnomalies, untilFirst)(s)
			return func() []float64 {
				if len(stalls.all) == 0 {
					return nil
				}
				return one(float64(len(detection().Times)) / float64(len(stalls.all)))
			}
		},
	},
}

// anomalies follow the members whose messages are held back.
type anomalies struct{ *spreads }

func shareAnomalies(s *Source) *spreads { return share(s, watchAnomalies).spreads }

func watchAnomalies(s *Source) *anomalies {
	return &anomalies{watchFirstStalls(s, scenario.Of(scenario.Blocked))}
}
