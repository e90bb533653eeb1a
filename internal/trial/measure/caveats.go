package measure

import (
	"slices"
	"time"
)

// watchCaveats starts the [Measure.Caveat] of each wanted metric. What it returns gives their warnings at the end.
func watchCaveats(s *Source, wanted []string, own []Measure) func() []string {
	caveats := make([]func() string, len(wanted))
	for i, name := range wanted {
		if m := named(name, own); m.Caveat != nil {
			caveats[i] = m.Caveat(s)
		}
	}
	return func() (warnings []string) {
		for i, name := range wanted {
			if caveats[i] == nil {
				continue
			}
			if text := caveats[i](); text != "" {
				warnings = append(warnings, name+" "+text)
			}
		}
		return warnings
	}
}

// News is taken to be still spreading if it is younger than youngPeriods, or reached a member within quietPeriods.
const youngPeriods, quietPeriods = 3, 1

// warnOfLateNews is the caveat of a metric that counts the members that some news missed.
func warnOfLateNews(news string, watch func(*Source) *spreads) func(*Source) func() string {
	return func(s *Source) func() string {
		all := watch(s)
		return func() string {
			for _, p := range all.open {
				if p.isSpreading(s.endTime(), s.Period) {
					return "counts " + news + " that was still spreading when the trial ended. " +
						"To count only the members that gossip missed, end the faults earlier or raise run.duration."
				}
			}
			return ""
		}
	}
}

func (p *spread) isSpreading(now, period time.Duration) bool {
	age := now - p.began
	reachedLately := len(p.delays) > 0 && age-slices.Max(p.delays) < quietPeriods*period
	return p.waiting.size > 0 && (age < youngPeriods*period || reachedLately)
}

// endTime returns when a finished trial ended.
func (s *Source) endTime() time.Duration {
	if s.Now == nil {
		return s.Duration
	}
	return min(s.Now(), s.Duration)
}
