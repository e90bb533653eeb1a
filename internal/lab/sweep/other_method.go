package sweep

import (
	"errors"
	"fmt"
	"slices"

	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/added"
)

// fitComparisonToMethods removes the parts of a benchmark suite that a custom coordinate method can't run: scenarios with
// malicious nodes, and metrics that the world rejects for that method. The suite's summary lists both.
func (p *Grid) fitComparisonToMethods() {
	if !p.Definition.Comparison.Scores() {
		return
	}
	possible := slices.DeleteFunc(slices.Clone(p.Configurations), func(c Configuration) bool { return c.hasAddedMethod() && c.HasLiars() })
	if len(possible) == 0 {
		return // Keep the configurations, so that the user sees the world's error.
	}
	p.Configurations = possible
	for i, c := range p.Configurations {
		if c.hasAddedMethod() {
			p.Configurations[i].Spec.Measure = slices.DeleteFunc(slices.Clone(c.Spec.Measure), func(measure string) bool {
				return measure != p.Definition.Comparison.Error && c.refusesMeasure(measure)
			})
		}
	}
}

// HasLiars says whether some of the cell's nodes attack the coordinates of the others.
func (c Configuration) HasLiars() bool {
	kind, share := c.Spec.Given("system.attack.kind"), c.Spec.Given("system.attack.share")
	return kind != nil && kind != "none" && share != nil && fmt.Sprint(share) != "0"
}

// hasAddedMethod reports whether the configuration computes network
// coordinates with a method that an extension registered.
func (c Configuration) hasAddedMethod() bool {
	method, _ := c.Spec.System["method"].(string)
	return slices.Contains(added.Names(added.AMethod), method)
}

// refusesMeasure reports whether the world rejects a metric for this
// configuration. Errors in other keys don't count.
func (c Configuration) refusesMeasure(measure string) bool {
	c.Spec.Measure = []string{measure}
	refusal, is := errors.AsType[*trial.KeyError](c.World.Check(c.Spec))
	return is && refusal.Key == "measure.0"
}

// nameAlgorithm returns the configuration's custom coordinate method, or else its protocol.
func (c Configuration) nameAlgorithm() string {
	if c.hasAddedMethod() {
		return fmt.Sprint(c.Spec.System["method"])
	}
	return protocolOf(c.Spec.System)
}
