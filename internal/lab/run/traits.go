package run

import "github.com/swimlab/swimlab/internal/trial"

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
