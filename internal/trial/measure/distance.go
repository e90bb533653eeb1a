package measure

import (
	"maps"
	"slices"
	"time"

	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/scenario"
	"github.com/swimlab/swimlab/swim"
)

// distance has the metrics of how far traffic travels, and how much of it crosses between sites.
var distance = slices.Concat(
	byDistance("messages", "Messages", nil, func(*Source) func(*scenario.Message) int { return func(*scenario.Message) int { return 1 } }),
	byDistance("bytes", "Bytes (sized as in bytes_sent, including TCP connections that never opened)", messageSizes, func(s *Source) func(*scenario.Message) int { return s.Sizes() }),
)

// byDistance returns the three distance metrics for one unit, messages or bytes. weigher returns a function that gives
// a message's amount in that unit, or nil if the trial has no message sizes.
func byDistance(unit, what string, requires []trial.Prerequisite, weigher func(*Source) func(*scenario.Message) int) []Measure {
	const when = " A message counts when it leaves its sender, which a stall delays, and a multicast counts once per receiver."
	// follow calls count for each message sent after the warm-up. It returns false if weigher returns nil.
	follow := func(s *Source, count func(from, to swim.ID, weight float64)) bool {
		weigh := weigher(s)
		if weigh != nil {
			s.OnMessage(scenario.Sent, func(now time.Duration, m *scenario.Message) {
				if now >= s.Warmup {
					count(swim.ID(m.From), swim.ID(m.To), float64(weigh(m)))
				}
			})
		}
		return weigh != nil
	}
	return []Measure{
		{
			Name: unit + "_between_sites", Unit: unit, Needs: Places, Requires: slices.Concat(requires, sites),
			Doc: what + " sent between sites after the warm-up." + when + " Requires network.sites.",
			Of: func(s *Source) func() []float64 {
				total := 0.0
				if s.Site(0) == "" || !follow(s, func(from, to swim.ID, weight float64) {
					if s.Site(from) != s.Site(to) {
						total += weight
					}
				}) {
					return func() []float64 { return nil }
				}
				return func() []float64 { return one(total) }
			},
		},
		{
			Name: unit + "_distance_ms", Unit: "ms", Needs: Places, Requires: requires,
			Doc: what + " sent after the warm-up: the mean of the true round-trip time (RTT) between their sender and receiver at that time (see docs/events.md)." + when,
			Of: func(s *Source) func() []float64 {
				far, total := 0.0, 0.0
				follow(s, func(from, to swim.ID, weight float64) {
					far, total = far+float64(weight*inMs(s.RoundTrip(from, to))), total+weight
				})
				return func() []float64 {
					if total == 0 {
						return nil
					}
					return one(far / total)
				}
			},
		},
		{
			Name: unit + "_by_distance", Unit: unit, Needs: Places, Requires: requires,
			Doc: what + " sent after the warm-up to members whose true RTT is at most x ms at that time, for x from 0.1 ms to 1 s (at 1, 1.25, 1.6, 2, 2.5, 3.15, 4, 5, 6.3, and 8 times each power of ten)." + when,
			Curve: func(s *Source) func() trial.Series {
				at := map[time.Duration]float64{}
				if !follow(s, func(from, to swim.ID, weight float64) { at[s.RoundTrip(from, to)] += weight }) {
					return func() trial.Series { return trial.Series{X: []float64{}, Y: []float64{}} }
				}
				return func() trial.Series { return cumulative(at) }
			},
		},
	}
}

func inMs(d time.Duration) float64 { return float64(d) / float64(time.Millisecond) }

// cumulative turns the traffic at each RTT into a curve of the total traffic up to an RTT. The x values are fixed, so
// that the curves of different trials can be averaged.
func cumulative(at map[time.Duration]float64) (curve trial.Series) {
	rest, total := slices.Sorted(maps.Keys(at)), 0.0
	for decade := time.Microsecond; decade <= 10*time.Millisecond; decade *= 10 {
		for _, step := range []time.Duration{100, 125, 160, 200, 250, 315, 400, 500, 630, 800} {
			within := step * decade
			if within > time.Second {
				break
			}
			for ; len(rest) > 0 && rest[0] <= within; rest = rest[1:] {
				total += at[rest[0]]
			}
			curve.X, curve.Y = append(curve.X, inMs(within)), append(curve.Y, total)
		}
	}
	return curve
}
