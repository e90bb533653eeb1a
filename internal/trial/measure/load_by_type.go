package measure

import (
	"slices"
	"time"

	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/scenario"
	"github.com/swimlab/swimlab/swim"
)

// loadByType splits messages_sent and bytes_sent by the types of SWIM's messages.
var loadByType = slices.Concat(
	splitByType(Measure{
		Name: "messages_sent", Unit: "messages", Traits: trial.Traits{CountsEvents: true},
		Doc: "The part of messages_sent that has the type at the end of the metric's name, as in `repro trace --messages`. The types add up to messages_sent.",
	}, func(s *Source) map[string]float64 { return share(s, watchMessagesByType).totals }),
	splitByType(Measure{
		Name: "bytes_sent", Unit: "bytes", Requires: messageSizes,
		Doc: "The part of bytes_sent in messages of the type at the end of the metric's name. Piggybacked updates count toward the message " +
			"that carries them, so the types add up to bytes_sent. Requires system.wire.codec.",
	}, func(s *Source) map[string]float64 { return share(s, watchBytesByType).totals }),
)

// splitByType returns a copy of a metric for each type. It has no value if watch returns nil.
func splitByType(whole Measure, watch func(*Source) map[string]float64) (list []Measure) {
	for _, name := range scenario.MessageTypes {
		m := whole
		m.Name, m.Needs = whole.Name+"_"+name, Sending|Types
		m.Of = func(s *Source) func() []float64 {
			totals := watch(s)
			return func() []float64 {
				if totals == nil {
					return nil
				}
				return one(totals[name])
			}
		}
		list = append(list, m)
	}
	return list
}

type (
	messagesByType struct{ totals map[string]float64 }
	bytesByType    struct{ totals map[string]float64 }
)

func watchMessagesByType(s *Source) *messagesByType {
	return &messagesByType{s.sumByType(func(*scenario.Message) int { return 1 })}
}

func watchBytesByType(s *Source) *bytesByType { return &bytesByType{s.sumByType(s.Sizes())} }

// sumByType is [Source.sum] for each type. It weighs the same messages in the same order, so that even sampled sizes
// add up to that sum. The map fills while the trial runs.
func (s *Source) sumByType(weigh func(*scenario.Message) int) map[string]float64 {
	if weigh == nil {
		return nil
	}
	totals := map[string]float64{}
	s.OnMessage(scenario.Written, func(now time.Duration, m *scenario.Message) {
		if now >= s.Warmup {
			totals[scenario.TypeOf(m.Content.(*swim.Message))] += float64(weigh(m))
		}
	})
	return totals
}
