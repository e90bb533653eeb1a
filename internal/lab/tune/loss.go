package tune

import (
	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/scenario"
)

// sparesTCP reports whether the trials lose UDP packets but no TCP fallback pings, only because that is the default.
func (q *Question) sparesTCP() (bool, error) {
	var system scenario.System
	if err := system.Read(q.Spec.System); err != nil {
		return false, err
	}
	var network scenario.Network
	err := trial.Decode("network", q.Spec.Network, &network)
	return network.Loss > 0 && system.StreamFallback && q.Spec.Given("network.loss_harms_streams") == nil, err
}
