package measure

import "time"

// Local health: what members think of themselves (Lifeguard §IV-A).
var health = []Measure{
	{
		Name: "health_score", Unit: "1", Doc: "Local health score, 0 for good health: the mean over running members that no fault has touched, after the warm-up; no value without LHA-Probe.",
		Of: func(s *Source) func() []float64 { return share(s, watchHealth).healthy.result },
	},
	{
		Name: "health_score_distressed", Unit: "1", Doc: "Local health score of running members that a fault has touched.",
		Of: func(s *Source) func() []float64 { return share(s, watchHealth).distressed.result },
	},
}

// healthStep is how often members are asked for their health.
const healthStep = time.Second

type healthScores struct{ healthy, distressed tally }

func watchHealth(s *Source) *healthScores {
	scores := &healthScores{}
	if s.Health == nil {
		return scores
	}
	var ask func()
	ask = func() {
		for _, id := range s.Running() {
			if s.Histories[id].Healthy() {
				scores.healthy.add(float64(s.Health(id)))
			} else {
				scores.distressed.add(float64(s.Health(id)))
			}
		}
		s.At(s.Now()+healthStep, ask)
	}
	s.At(s.Warmup, ask)
	return scores
}
