package vivaldi

import (
	"math/rand/v2"
	"time"
)

// Cloud is a name of release 179c4b91.
//
// Deprecated: Use [Population].
type Cloud = Population

// NewCloud is a name of release 179c4b91.
//
// Deprecated: Use [NewPopulation].
func NewCloud(config Config, nodes int, rng *rand.Rand) (*Population, error) {
	return NewPopulation(config, nodes, rng)
}

// MovingMedian is a name of release 179c4b91.
//
// Deprecated: Use [MovingPercentile].
func MovingMedian(window, peers int) FilterConfig { return MovingPercentile(window, 50, peers) }

// RelativeUpdates is a name of release 179c4b91.
//
// Deprecated: Use an [UpdateFilterConfig] with the rule [Relative].
func RelativeUpdates(epsilonR float64, window int) UpdateFilterConfig {
	return UpdateFilterConfig{Rule: Relative, Window: window, EpsilonR: epsilonR}
}

// ApplicationChanges is a name of release 179c4b91.
//
// Deprecated: Use [Member.ApplicationCoordinate], and compare its values.
func (m *Member[ID]) ApplicationChanges() uint64 { return m.updates.changes }

// Filter is a name of release 179c4b91.
//
// Deprecated: Use [Member], which has this part.
type Filter[ID comparable] struct{ part latencyFilter[ID] }

// NewFilter is a name of release 179c4b91.
//
// Deprecated: Use [Member], which has this part.
func NewFilter[ID comparable](config FilterConfig) (*Filter[ID], error) {
	if err := config.Validate(); err != nil {
		return nil, err
	}
	return &Filter[ID]{newLatencyFilter[ID](config)}, nil
}

// Add takes a sample of a peer and returns the filtered round trip.
func (f *Filter[ID]) Add(now time.Duration, peer ID, rtt time.Duration) time.Duration {
	return f.part.add(now, peer, rtt)
}

// Forget drops a peer's samples.
func (f *Filter[ID]) Forget(peer ID) { f.part.peers.forget(peer) }

// Adjustment is a name of release 179c4b91.
//
// Deprecated: Use [Member], which has this part.
type Adjustment struct{ part adjustment }

// NewAdjustment is a name of release 179c4b91.
//
// Deprecated: Use [Member], which has this part.
func NewAdjustment(config AdjustmentConfig) (*Adjustment, error) {
	if err := config.Validate(); err != nil {
		return nil, err
	}
	return &Adjustment{newAdjustment(config)}, nil
}

// Add takes by how many seconds a prediction was too short, and returns the adjustment.
func (a *Adjustment) Add(short float64) float64 { return a.part.add(short) }

// Reset drops all samples.
func (a *Adjustment) Reset() { a.part = newAdjustment(a.part.config) }

// UpdateFilter is a name of release 179c4b91.
//
// Deprecated: Use [Member], which has this part.
type UpdateFilter struct{ part updateFilter }

// NewUpdateFilter is a name of release 179c4b91.
//
// Deprecated: Use [Member], which has this part.
func NewUpdateFilter(config UpdateFilterConfig, space Space) (*UpdateFilter, error) {
	if err := config.Validate(); err != nil {
		return nil, err
	}
	return &UpdateFilter{newUpdateFilter(config, space)}, nil
}

// Add takes a system coordinate, and says whether the one that is shown has changed.
func (f *UpdateFilter) Add(place, nearest *Coordinate) bool { return f.part.add(place, nearest) }

// Shown is the coordinate for applications.
func (f *UpdateFilter) Shown() Coordinate { return f.part.application }

// Changes counts how often it has changed.
func (f *UpdateFilter) Changes() uint64 { return f.part.changes }

// Reset drops the coordinates in its windows.
func (f *UpdateFilter) Reset() { f.part.length, f.part.next = 0, 0 }
