package measure

import "github.com/swimlab/swimlab/internal/trial"

var ruleChecks = []Measure{{
	Name: "rules_broken", Unit: "1", Needs: Sending | Places,
	Traits: trial.Traits{CountsEvents: true},
	Doc:    "The number of rules in run.check that are still broken when the trial ends. It has no value without run.check.",
	Of: func(s *Source) func() []float64 {
		return func() []float64 {
			if s.watcher == nil {
				return nil
			}
			return one(float64(len(s.watcher.Broken())))
		}
	},
}}
