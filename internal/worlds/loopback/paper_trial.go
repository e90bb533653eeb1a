package loopback

import (
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"time"

	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/added"
	"github.com/swimlab/swimlab/internal/trial/measure"
	"github.com/swimlab/swimlab/internal/trial/scenario"
	"github.com/swimlab/swimlab/swim"
)

// isPaper reports whether a trial runs [Paper] members.
func isPaper(s *scenario.Scenario) bool { return s.System.Precedence == "paper" }

// paperLimits describe [Paper] members, which have only the paper's settings: no TCP, Lifeguard, layers, or coordinates.
func paperLimits() scenario.Limits {
	keys := maps.Clone(limits.Keys)
	maps.DeleteFunc(keys, func(key string, _ scenario.Limit) bool { return strings.HasPrefix(key, "system") })
	for key := range strings.FieldsSeq(`members phases protocol_period ping_timeout ping_req_members selection dissemination
		suspicion suspicion_mult retransmit_mult max_updates balanced pinger_clears stop_when_excluded log10`) {
		keys["system."+key] = scenario.Any
	}
	keys["system.preset"] = scenario.Always("paper", "real processes support the paper's precedence only with that preset")
	for _, fault := range []string{"slow", "behave", "restart"} {
		delete(keys, "faults."+fault)
	}
	return scenario.Limits{World: "loopback (2002 protocol)", Members: maxMembers, Keys: keys, Measures: paperMeasures()}
}

// paperMeasures has no metrics of bytes, because the members' JSON says nothing about a real encoding.
func paperMeasures() []trial.Measure {
	return slices.DeleteFunc(measure.List(reported|measure.Sending|measure.Reading, added.Measures()...), func(m trial.Measure) bool {
		return m.Requires != nil && strings.HasPrefix(m.Unit, "bytes")
	})
}

// beginPeriods tells each founder when its first protocol period starts.
func (g *group) beginPeriods() {
	rng := rand.New(rand.NewPCG(g.Seed, phaseStream))
	for _, p := range g.running() {
		first := g.began
		if g.System.Phases == "uniform" {
			first = first.Add(time.Duration(rng.Int64N(int64(g.System.ProtocolPeriod))))
		}
		p.Tell(Command{Begin: first.UnixNano()})
	}
}

var paperKinds = map[swim.EventKind]scenario.Kind{
	swim.ProbeFailed: scenario.ProbeFailed, swim.Suspected: scenario.Suspected, swim.Cleared: scenario.Cleared,
	swim.DeclaredFaulty: scenario.Faulty, swim.Joined: scenario.Joined, swim.Departed: scenario.Left,
	swim.Refuted: scenario.Refuted, swim.Excluded: scenario.Excluded, swim.Stopped: scenario.Stopped,
}

// logStep adds a member's messages and events to the trial's log. The group's lock is held.
func (g *group) logStep(by uint32, s *Step) {
	at := time.Duration(s.At - g.began.UnixNano())
	if s.Read != nil {
		g.log.Pass(at, scenario.Read, &scenario.Message{From: uint32(s.Read.From), To: by, Content: &s.Read.Message})
	}
	for _, sent := range s.Sends {
		g.log.Pass(at, scenario.Written, &scenario.Message{From: by, To: uint32(sent.To), Written: at, Multicast: sent.To == swim.Nobody, Content: &sent.Message})
	}
	for _, e := range s.Events {
		if kind, counts := paperKinds[e.Kind]; counts {
			g.log.Add(scenario.Event{At: at, Kind: kind, Observer: by, Subject: uint32(e.Member), Source: uint32(e.By), Incarnation: e.Incarnation})
		}
	}
}
