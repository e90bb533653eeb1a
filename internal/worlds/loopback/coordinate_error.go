package loopback

import (
	"errors"
	"fmt"
	"time"

	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/measure"
	"github.com/swimlab/swimlab/internal/trial/quantile"
	"github.com/swimlab/swimlab/internal/trial/scenario"
	"github.com/swimlab/swimlab/swim"
)

const errorAtEnd, errorOverTime = "coordinate_error", "coordinate_error_over_time"

// coordinateMeasures are the simulator's metrics of the same names, from the coordinates that members last reported.
func coordinateMeasures(g *group) []measure.Measure {
	const doc = "Median relative error of the predicted RTT over pairs of running members, %s. Requires system.coordinates and network.dataset."
	return []measure.Measure{{
		Name: errorAtEnd, Unit: "1", Doc: fmt.Sprintf(doc, "at the end of the trial"),
		Of: func(*measure.Source) func() []float64 { return g.coordinateError },
	}, {
		Name: errorOverTime, Unit: "1", Doc: fmt.Sprintf(doc, measure.ErrorCurveTerms),
		TimeAxis: measure.OverPeriods, Traits: trial.Traits{IsSmooth: true},
		Curve: func(s *measure.Source) func() trial.Series { return s.WatchErrors(g.coordinateError) },
	}}
}

// checkCoordinateMeasures rejects these metrics if there are no coordinates, or no true RTTs to compare them with.
func checkCoordinateMeasures(s *scenario.Scenario) error {
	canCompare := s.System.Coordinates != nil && s.Network.Dataset != ""
	for i, name := range s.Measure {
		if (name == errorAtEnd || name == errorOverTime) && !canCompare {
			return &trial.KeyError{
				Key: fmt.Sprintf("measure.%d", i), Err: errors.New(name + " needs coordinates and a dataset in world loopback"),
				Want: "system.coordinates.preset set to serf, and a network.dataset such as synthetic-internet",
			}
		}
	}
	return nil
}

// coordinateError has no value while fewer than two members run. The group's lock is held.
func (g *group) coordinateError() []float64 {
	var all []float64
	ids := g.log.Running()
	for i, a := range ids {
		for _, b := range ids[:i] {
			rtt, predicted := g.trueDelay(a, b)+g.trueDelay(b, a), g.lastCoordinate(swim.ID(a)).Distance(g.lastCoordinate(swim.ID(b)))
			all = append(all, float64((predicted-rtt).Abs())/float64(rtt))
		}
	}
	if all == nil {
		return nil
	}
	return []float64{quantile.Median(all)}
}

// trueDelay is the dataset's delay, plus that of the rules in force.
func (g *group) trueDelay(from, to uint32) time.Duration {
	delay := g.placement.delay(from, to)
	for _, r := range g.network.InForce {
		if r.Applies(from, to) {
			delay += r.Delay.Mean()
		}
	}
	return delay
}
