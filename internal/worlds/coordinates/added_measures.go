package coordinates

import (
	"fmt"
	"time"

	"github.com/swimlab/swimlab/internal/shell"
	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/added"
	"github.com/swimlab/swimlab/swim"
	"github.com/swimlab/swimlab/vivaldi"
)

// addedMeasures returns the custom metrics among names. They can't be evaluated until startAddedMeasures has run.
func (p *plan) addedMeasures(names []string) (own []measure, err error) {
	listeners, err := added.Listeners(names, p.run.Measures)
	for _, l := range listeners {
		m := measure{Measure: trial.Measure{Name: l.Name}, of: ofSamples}
		if l.IsCurve() {
			m.watch = l.Watch
		} else {
			m.listen = l.Listen
		}
		own = append(own, m)
	}
	return own, err
}

// startAddedMeasures lets each custom metric register its callbacks, and runs those that are due at time 0. The nodes
// must already exist.
func (s *simulation) startAddedMeasures() {
	for i, m := range s.measures {
		if m.listen != nil {
			s.measures[i].record = m.listen(s.trialForCustomMetrics())
		} else if m.watch != nil {
			look := m.watch(s.trialForCustomMetrics())
			s.measures[i].curve = func(*view) float64 { return look() }
		}
	}
	s.letAddedMeasuresLook()
}

// letAddedMeasuresLook runs the periodic callbacks of custom and time-averaged metrics. It's called at the start, and
// after each turn.
func (s *simulation) letAddedMeasuresLook() {
	for _, look := range s.afterTurn {
		look()
	}
}

// trialForCustomMetrics returns the interface through which custom metrics observe the trial. Hooks that need SWIM panic
// with advice.
func (s *simulation) trialForCustomMetrics() added.Trial {
	lacks := func(field string) string {
		return "the vivaldi protocol doesn't support Trial." + field + "; use the swim protocol, or emit the data that the metric needs from a layer"
	}
	isThere := func(i int) bool { return s.joined == nil || s.joined[i] }
	return added.Trial{
		Period: time.Second, Now: s.sampleTime, OnEmit: added.EmissionsOf(&s.emissions),
		Site:      func(id swim.ID) string { return s.hosts.nodes[id].Region },
		RoundTrip: func(a, b swim.ID) time.Duration { return s.hosts.measured().at(int(a), int(b)) },
		Healthy:   func(id swim.ID) bool { return isThere(int(id)) && !s.liars.is[id] },
		Running: func() (ids []swim.ID) {
			for i := range s.hosts.n {
				if isThere(i) {
					ids = append(ids, swim.ID(i))
				}
			}
			return ids
		},
		Coordinate: func(id swim.ID) vivaldi.Coordinate {
			if s.own != nil {
				panic("a custom method doesn't support Trial.Coordinate; use Trial.Predict")
			}
			if s.population != nil {
				return s.population.Coordinate(int(id))
			}
			return shell.ShownCoordinate(s.members[id])
		},
		Predict: func(a, b swim.ID) time.Duration {
			if s.members != nil { // their embedding would copy every coordinate
				return shell.ShownCoordinate(s.members[a]).Distance(shell.ShownCoordinate(s.members[b]))
			}
			return s.embedding().Distance(int(a), int(b))
		},
		Every: func(interval time.Duration, look func(time.Duration)) {
			if interval <= 0 || interval%time.Second != 0 {
				panic(fmt.Sprintf("an interval of %v is not valid; use a whole number of seconds, because nodes take one sample per second", interval))
			}
			s.afterTurn = append(s.afterTurn, func() {
				if now := s.sampleTime(); now%interval == 0 {
					look(now)
				}
			})
		},
		Node:      func(swim.ID) *swim.Node { return nil },
		OnEvent:   func(string, func(time.Duration, swim.ID, swim.ID)) { panic(lacks("OnEvent")) },
		OnEventBy: func(string, func(time.Duration, swim.ID, swim.ID, swim.ID, string)) { panic(lacks("OnEventBy")) },
		OnMessage: func(func(time.Duration, swim.ID, swim.ID, int, any)) { panic(lacks("OnMessage")) },
	}
}
