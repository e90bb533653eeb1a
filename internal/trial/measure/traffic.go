package measure

import (
	"time"

	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/scenario"
)

const trafficTerms = " Each point covers the second before its x, starting at the end of the warm-up." +
	" The last point also covers any remaining part of a second, and the trial's last instant." +
	" A member counts for the time that it was running, and a point without any running member is 0."

// traffic has the metrics of how much members send as time passes.
var traffic = []Measure{
	{
		Name: "messages_over_time", Unit: "messages/s", Needs: Sending, TimeAxis: OverSeconds,
		Traits: trial.Traits{IsRate: true},
		Doc: "Messages sent per running member and second, by time in seconds." + trafficTerms +
			" Multiplied by those running times, the points add up to messages_sent.",
		Curve: func(s *Source) func() trial.Series { return watchTraffic(s, func(*scenario.Message) int { return 1 }) },
	},
	{
		Name: "bytes_over_time", Unit: "bytes/s", Needs: Sending, Requires: messageSizes, TimeAxis: OverSeconds,
		Traits: trial.Traits{IsRate: true},
		Doc: "Bytes sent per running member and second, by time in seconds." + trafficTerms +
			" Multiplied by those running times, the points add up to bytes_sent, so they omit the 28 bytes of UDP and IP headers" +
			" per message that sent_bytes_mean includes. Requires system.wire.codec.",
		Curve: func(s *Source) func() trial.Series { return watchTraffic(s, s.Sizes()) },
	},
}

// watchTraffic makes a curve of the messages' total weight per running member and second. The curve is empty if weigh
// is nil. It sets no timers, so it adds no events to the trial.
func watchTraffic(s *Source, weigh func(*scenario.Message) int) func() trial.Series {
	if weigh == nil {
		return func() trial.Series { return trial.Series{X: []float64{}, Y: []float64{}} }
	}
	var sent []float64 // by second since the warm-up
	s.OnMessage(scenario.Written, func(now time.Duration, m *scenario.Message) {
		if now < s.Warmup {
			return
		}
		second := int((now - s.Warmup) / time.Second)
		for len(sent) <= second {
			sent = append(sent, 0)
		}
		sent[second] += float64(weigh(m))
	})
	running := share(s, watchRunningTimes)
	return func() trial.Series {
		ends := splitIntoSeconds(s.Warmup, s.endTime())
		curve := trial.Series{X: make([]float64, len(ends)), Y: make([]float64, len(ends))}
		if len(ends) == 0 {
			return curve
		}
		for second, amount := range sent {
			curve.Y[min(second, len(ends)-1)] += amount
		}
		for i, ran := range running.sumByInterval(s.Warmup, ends) {
			curve.X[i] = ends[i].Seconds()
			if ran > 0 {
				curve.Y[i] /= ran.Seconds()
			} else {
				curve.Y[i] = 0
			}
		}
		return curve
	}
}

// splitIntoSeconds returns the end of each second between two times. The last second takes in what remains, because a
// rate over a few milliseconds would be mostly noise, and figures extend the last point of a trial that stops early.
func splitIntoSeconds(from, to time.Duration) (ends []time.Duration) {
	if to <= from {
		return nil
	}
	for end := from + time.Second; end+time.Second <= to; end += time.Second {
		ends = append(ends, end)
	}
	return append(ends, to)
}

// runningTimes records how the number of running members changes.
type runningTimes struct{ changes []runningChange }

// A runningChange says that so many members are running from a time on.
type runningChange struct {
	at      time.Duration
	members int
}

func watchRunningTimes(s *Source) *runningTimes {
	running := newCountedSet(s.findFounders())
	r := &runningTimes{[]runningChange{{0, running.size}}}
	s.listenOnly(changesMembers, func(e *scenario.Event) {
		if running.update(e.Subject, s.Histories[e.Subject].Running()) {
			at := max(e.At, r.changes[len(r.changes)-1].at) // Real processes may report out of order.
			r.changes = append(r.changes, runningChange{at, running.size})
		}
	})
	return r
}

// sumByInterval returns how long all members together ran in each interval. The first interval starts at from, and each
// of the others where the previous one ends.
func (r *runningTimes) sumByInterval(from time.Duration, ends []time.Duration) []time.Duration {
	sums, rest, members := make([]time.Duration, len(ends)), r.changes, 0
	for i, end := range ends {
		for ; len(rest) > 0 && rest[0].at < end; rest = rest[1:] {
			at := max(rest[0].at, from)
			sums[i] += time.Duration(members) * (at - from)
			from, members = at, rest[0].members
		}
		sums[i] += time.Duration(members) * (end - from)
		from = end
	}
	return sums
}
