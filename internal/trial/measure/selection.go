package measure

import (
	"time"

	"github.com/swimlab/swimlab/internal/trial/scenario"
)

// Selection: who is picked as a ping target, and how long one has to wait for it (SWIM
// §3.1 and §4.3).
var selection = []Measure{
	{
		Name: "probe_gap_max", Unit: "periods", Doc: "Longest gap between two successive probes of the same target by one process, or 0 if there is none. It's counted in that process's probes (1 for two in a row), so it leaves out the time that Lifeguard or a stall adds between them. Includes the warm-up, and any time for which the target was off the list. Each of the other UDP pings that messages_per_probe names counts as a probe.", Needs: Probing,
		Of: func(s *Source) func() []float64 {
			g := share(s, watchProbeGaps)
			return func() []float64 { return one(g.most) }
		},
	},
	{
		Name: "probe_gap_share", Unit: "1", Doc: "Largest ratio of a gap, counted as in probe_gap_max, to the bound 2n−1, where n is the number of other members that the prober lists at the second probe.", Needs: Probing,
		Of: func(s *Source) func() []float64 {
			g := share(s, watchProbeGaps)
			return func() []float64 { return one(g.share) }
		},
	},
	{
		Name: "chosen", Unit: "1", Doc: "Fraction of whole protocol periods after the warm-up in which at least one member began a probe of a given member. A member counts in a period if, at its end, the member is running or a running member still lists it. The other UDP pings that messages_per_probe names count as probes.", Needs: Probing,
		Of: chosen,
	},
}

// onProbe calls f when a member begins a probe.
func (s *Source) onProbe(f func(now time.Duration, prober, target uint32)) {
	s.OnMessage(scenario.Written, func(now time.Duration, m *scenario.Message) {
		if m.BeginsProbe {
			f(now, m.From, m.To)
		}
	})
}

type probeGaps struct{ most, share float64 }

func watchProbeGaps(s *Source) *probeGaps {
	n := len(s.Histories)
	count := make([]int32, n)  // probes begun by each member
	last := make([][]int32, n) // the count at the last selection of each target; 0 if none
	gaps := &probeGaps{}
	view := share(s, watchGroup)
	s.listenOnly(scenario.Of(scenario.Started), func(e *scenario.Event) { last[e.Subject] = nil })
	s.onProbe(func(_ time.Duration, prober, target uint32) {
		count[prober]++
		if last[prober] == nil {
			last[prober] = make([]int32, n)
		}
		at := &last[prober][target]
		if *at > 0 {
			gap, list := float64(count[prober]-*at), float64(view.size[prober]-1)
			gaps.most, gaps.share = max(gaps.most, gap), max(gaps.share, gap/(2*list-1))
		}
		*at = count[prober]
	})
	return gaps
}

func chosen(s *Source) func() []float64 {
	picked := make([]bool, len(s.Histories))
	times, memberPeriods := 0.0, 0.0
	s.onProbe(func(now time.Duration, _, target uint32) {
		if now >= s.Warmup {
			picked[target] = true
		}
	})
	lists := share(s, watchOpinions)
	s.everyPeriod(func([]uint32) {
		running := s.selectMembers(scenario.History.Running)
		for id, is := range picked {
			if !running.has(uint32(id)) && !lists.opinionsAbout(uint32(id)).listing.intersects(running) {
				continue
			}
			memberPeriods++
			if is {
				times++
			}
		}
		clear(picked)
	})
	return func() []float64 {
		if memberPeriods == 0 {
			return nil
		}
		return one(times / memberPeriods)
	}
}
