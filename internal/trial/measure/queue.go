package measure

import (
	"time"

	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/swim"
)

// queue has the metrics of the gossip queue, which holds the updates that a member still has to retransmit.
var queue = []Measure{
	{
		Name: "queue_mean", Unit: "updates", Needs: Nodes, Doc: "Mean number of updates in a running member's gossip queue, sampled every 100 ms after the warm-up.",
		Of: func(s *Source) func() []float64 { return share(s, watchQueues).all.result },
	},
	{
		Name: "queue_max", Unit: "updates", Needs: Nodes, Doc: "The longest gossip queue of any running member, sampled every 100 ms after the warm-up.",
		Of: func(s *Source) func() []float64 {
			q := share(s, watchQueues)
			return func() []float64 { return one(q.longest) }
		},
	},
	{
		Name: "queue_length", Unit: "updates", Needs: Nodes, Doc: "Mean number of updates in a running member's gossip queue, by time in seconds, after the warm-up.",
		TimeAxis: OverSeconds, Traits: trial.Traits{IsUnfinished: trial.NeverFinishes},
		Curve: func(s *Source) func() trial.Series {
			var curve trial.Series
			look := func() {
				var now tally
				s.eachQueue(now.add)
				curve.X, curve.Y = append(curve.X, s.Now().Seconds()), append(curve.Y, now.mean)
			}
			s.Every(time.Second, look)
			if (s.Duration-s.Warmup)%time.Second != 0 {
				s.At(s.Duration, look)
			}
			return func() trial.Series { return curve }
		},
	},
}

type queues struct {
	all     tally
	longest float64
}

func watchQueues(s *Source) *queues {
	q := &queues{}
	s.Every(100*time.Millisecond, func() {
		s.eachQueue(func(length float64) {
			q.all.add(length)
			q.longest = max(q.longest, length)
		})
	})
	return q
}

func (s *Source) eachQueue(f func(length float64)) {
	for _, id := range s.Running() {
		f(float64(s.Node(swim.ID(id)).Queued()))
	}
}

// Every calls f when the warm-up ends, and then once per interval until the trial ends.
func (s *Source) Every(interval time.Duration, f func()) {
	var next func()
	next = func() {
		f()
		s.At(s.Now()+interval, next)
	}
	s.At(s.Warmup, next)
}
