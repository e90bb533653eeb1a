package vivaldi

import (
	"math/rand/v2"
	"time"
)

// Cloud is the former name of [Population].
//
// Deprecated: Use [Population] instead.
type Cloud = Population

// NewCloud is the former name of [NewPopulation].
//
// Deprecated: Use [NewPopulation] instead.
func NewCloud(config Config, nodes int, rng *rand.Rand) (*Population, error) {
	return NewPopulation(config, nodes, rng)
}

// MovingMedian returns the settings for a latency filter that takes the median of each peer's last
// window samples.
//
// Deprecated: Use [MovingPercentile] with a percentile of 50.
func MovingMedian(window, peers int) FilterConfig { return MovingPercentile(window, 50, peers) }

// RelativeUpdates returns the settings for an update filter that uses the [Relative] rule.
//
// Deprecated: Use an [UpdateFilterConfig] literal that sets Rule to [Relative], along with Window
// and EpsilonR.
func RelativeUpdates(epsilonR float64, window int) UpdateFilterConfig {
	return UpdateFilterConfig{Rule: Relative, Window: window, EpsilonR: epsilonR}
}

// ApplicationChanges returns the number of times that the member's application coordinate has
// changed.
//
// Deprecated: To detect changes, compare successive results of [Member.ApplicationCoordinate].
func (m *Member[ID]) ApplicationChanges() uint64 { return m.updates.changes }

// Filter smooths the round-trip times measured to each peer.
//
// Deprecated: Use a [Member] and set [MemberConfig].Filter.
type Filter[ID comparable] struct{ part latencyFilter[ID] }

// NewFilter returns an empty latency filter, or an error if config is invalid.
//
// Deprecated: Use [NewMember] and set [MemberConfig].Filter.
func NewFilter[ID comparable](config FilterConfig) (*Filter[ID], error) {
	if err := config.Validate(); err != nil {
		return nil, err
	}
	return &Filter[ID]{newLatencyFilter[ID](config)}, nil
}

// Add records a round-trip time to a peer and returns the filtered value for that peer.
func (f *Filter[ID]) Add(now time.Duration, peer ID, rtt time.Duration) time.Duration {
	return f.part.add(now, peer, rtt)
}

// Forget discards the samples recorded for a peer.
func (f *Filter[ID]) Forget(peer ID) { f.part.peers.forget(peer) }

// Adjustment computes an offset that corrects predicted round-trip times for recent prediction
// errors.
//
// Deprecated: Use a [Member] and set [MemberConfig].Adjustment.
type Adjustment struct{ part adjustment }

// NewAdjustment returns an Adjustment with no samples, or an error if config is invalid.
//
// Deprecated: Use [NewMember] and set [MemberConfig].Adjustment.
func NewAdjustment(config AdjustmentConfig) (*Adjustment, error) {
	if err := config.Validate(); err != nil {
		return nil, err
	}
	return &Adjustment{newAdjustment(config)}, nil
}

// Add records a prediction error (the measured round-trip time minus the unadjusted prediction) and
// returns the new offset. Both are in seconds.
func (a *Adjustment) Add(short float64) float64 { return a.part.add(short) }

// Reset discards all recorded prediction errors.
func (a *Adjustment) Reset() { a.part = newAdjustment(a.part.config) }

// UpdateFilter gives applications a stable coordinate by hiding small movements of the Vivaldi
// coordinate.
//
// Deprecated: Use a [Member] and set [MemberConfig].Updates.
type UpdateFilter struct{ part updateFilter }

// NewUpdateFilter returns an empty update filter, or an error if config is invalid.
//
// Deprecated: Use [NewMember] and set [MemberConfig].Updates.
func NewUpdateFilter(config UpdateFilterConfig, space Space) (*UpdateFilter, error) {
	if err := config.Validate(); err != nil {
		return nil, err
	}
	return &UpdateFilter{newUpdateFilter(config, space)}, nil
}

// Add records the member's latest coordinate, place, and reports whether the result of
// [UpdateFilter.Shown] changed. The argument nearest is the coordinate of the member's nearest
// known neighbor.
func (f *UpdateFilter) Add(place, nearest *Coordinate) bool { return f.part.add(place, nearest) }

// Shown returns the filtered coordinate that applications should use.
func (f *UpdateFilter) Shown() Coordinate { return f.part.application }

// Changes returns the number of times that the result of [UpdateFilter.Shown] has changed.
func (f *UpdateFilter) Changes() uint64 { return f.part.changes }

// Reset discards the filter's history of coordinates. It doesn't affect the results of Shown and
// Changes.
func (f *UpdateFilter) Reset() { f.part.length, f.part.next = 0, 0 }
