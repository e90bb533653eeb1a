package sim

import (
	"slices"
	"time"

	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/measure"
	"github.com/swimlab/swimlab/internal/trial/quantile"
	"github.com/swimlab/swimlab/internal/trial/scenario"
	"github.com/swimlab/swimlab/vivaldi"
)

var withCoordinates = []trial.Prerequisite{{
	Text: "system.coordinates.preset=serf (or paper)", IsMet: func(s trial.Spec) bool { return s.System["coordinates"] != nil },
}}

// coordinateMeasures are the measures that this world alone can make: how well the
// coordinates that members keep predict round trips, and those of a dedicated Vivaldi
// with as many samples (system.coordinates). Without a cluster they can be listed.
func coordinateMeasures(c *Cluster) []measure.Measure {
	const (
		relative = "Median relative error of the predicted RTT, |predicted-true|/true, over pairs of running members"
		absolute = "Median across running members of each member's median absolute RTT error to the other running members"
		double   = ", for a standalone Vivaldi baseline that samples one of up to 32 fixed neighbors, even across a partition, whenever the member learns from a probe (a running member takes the place of a neighbor that has been replaced or has yet to join)"
		terms    = " Compares the internal coordinates, which update_rule doesn't affect, with the true RTT at that time (see docs/events.md). No value while fewer than two members run. Requires system.coordinates."
	)
	list := []measure.Measure{{
		Name: "coordinate_samples", Unit: "samples", Needs: measure.Nodes, Requires: withCoordinates, Doc: "Number of RTT samples that members have used to update their internal coordinates, divided by the number of members that ever started. Includes the warm-up and a member's earlier processes. A sample is the target's first UDP ack to a process's latest probe, if the process reads it within ping_timeout by its own clock, and no guard or layer rejects it. With SWIM layers, earlier probes and the layers' own pings count too, and a layer can extend the timeout. Requires system.coordinates.",
		Of: func(*measure.Source) func() []float64 { return c.coordinateSamples },
	}}
	for _, kind := range []struct {
		name, of string
		nodes    func(s *tracker) []*vivaldi.Member[uint32]
	}{
		{"coordinate", "", func(s *tracker) []*vivaldi.Member[uint32] { return s.nodes }},
		{"dedicated", double, func(s *tracker) []*vivaldi.Member[uint32] { return s.double().nodes }},
	} {
		for _, m := range []struct {
			name, unit, doc string
			of              func(*Cluster, []*vivaldi.Member[uint32]) float64
		}{
			{kind.name + "_error", "1", relative, (*Cluster).relativeError},
			{kind.name + "_error_ms", "ms", absolute, (*Cluster).absoluteErrorMs},
		} {
			look := func() func() []float64 {
				nodes := kind.nodes(c.tracker)
				return func() []float64 {
					if len(c.running()) < 2 {
						return nil
					}
					return []float64{m.of(c, nodes)}
				}
			}
			list = append(list, measure.Measure{
				Name: m.name, Unit: m.unit, Needs: measure.Nodes | measure.Places, Requires: withCoordinates, Doc: m.doc + kind.of + ", at the end of the trial." + terms,
				Of: func(*measure.Source) func() []float64 {
					if c.tracker == nil {
						return func() []float64 { return nil }
					}
					return look()
				},
			}, measure.Measure{
				Name: m.name + "_over_time", Unit: m.unit, Needs: measure.Nodes | measure.Places, Requires: withCoordinates, Doc: m.doc + kind.of + ", " + measure.ErrorCurveTerms + "." + terms,
				TimeAxis: measure.OverPeriods, Traits: trial.Traits{IsSmooth: true},
				Curve: func(s *measure.Source) func() trial.Series {
					if c.tracker == nil {
						return func() trial.Series { return trial.Series{X: []float64{}, Y: []float64{}} }
					}
					return s.WatchErrors(look())
				},
			})
		}
	}
	return list
}

func (c *Cluster) coordinateSamples() []float64 {
	if c.tracker == nil {
		return nil
	}
	sum, started := 0, 0
	for id, n := range c.tracker.samples {
		if c.log.Histories[id].Started != scenario.Never {
			sum, started = sum+n, started+1
		}
	}
	return []float64{float64(sum) / float64(started)}
}

// predictionError returns how far the coordinates of two members are from predicting their RTT, and that RTT.
func (c *Cluster) predictionError(nodes []*vivaldi.Member[uint32], a, b uint32) (miss, rtt time.Duration) {
	place := nodes[max(a, b)].Coordinate() // both orders must round alike
	rtt = c.links.roundTrip(a, b)
	return (nodes[min(a, b)].Distance(&place) - rtt).Abs(), rtt
}

// relativeError is the median over the pairs of running members.
func (c *Cluster) relativeError(nodes []*vivaldi.Member[uint32]) float64 {
	ids := c.running()
	all := slices.Grow(c.tracker.errors[:0], len(ids)*len(ids)/2)
	for i, a := range ids {
		for _, b := range ids[:i] {
			miss, rtt := c.predictionError(nodes, a, b)
			all = append(all, float64(miss)/float64(rtt))
		}
	}
	c.tracker.errors = all
	return quantile.Median(all)
}

// absoluteErrorMs is the median over running members of each one's median error.
func (c *Cluster) absoluteErrorMs(nodes []*vivaldi.Member[uint32]) float64 {
	ids := c.running()
	var medians, own []float64
	for _, a := range ids {
		own = own[:0]
		for _, b := range ids {
			if a != b {
				miss, _ := c.predictionError(nodes, a, b)
				own = append(own, float64(miss)/float64(time.Millisecond))
			}
		}
		medians = append(medians, quantile.Median(own))
	}
	return quantile.Median(medians)
}
