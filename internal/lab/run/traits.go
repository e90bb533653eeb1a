package run

import (
	"slices"

	"github.com/swimlab/swimlab/internal/trial"
)

// TraitsOf returns what a metric declares about its values, which is the same in every world. It returns no traits if
// no configuration has the metric.
func (p *Plan) TraitsOf(metric string) trial.Traits {
	for _, c := range p.Cells {
		if c.World != nil && c.Measures(metric) {
			return trial.DescribeMeasure(c.World, c.Spec, metric).Traits
		}
	}
	return trial.Traits{}
}

// FindUnmeasuredCompanion returns the metric that the definition must add to its list, so that the events are counted
// that another metric waits for in vain. It returns "" if there is nothing to add.
func (p *Plan) FindUnmeasuredCompanion(metric string) string {
	if traits := p.TraitsOf(metric); traits.IsWaitingTime && !slices.Contains(p.Definition.Measure, traits.Omissions[0].Companion) {
		return traits.Omissions[0].Companion
	}
	return ""
}
