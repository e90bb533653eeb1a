// Package newton implements Newton, a [vivaldi.Layer] that defends against malicious nodes by
// rejecting samples that physical springs couldn't produce. It follows Seibert, Becker,
// Nita-Rotaru, and State, "Securing Virtual Coordinates by Enforcing Physical Laws" (ICDCS 2012,
// section IV). It sends no messages, so you can enable it on any subset of the members:
//
//	cfg.CoordinateLayers = []live.CoordinateLayer{{Name: newton.Name, New: newton.Default().NewLayer}}
//
// In the attacks2006 experiments, this implementation withstands a frog-boiling attack by 10% of
// the members, but not by 30%. The paper reports withstanding 50%. This doesn't refute the paper,
// because our interpretations of IN1 and IN2, below, are much less effective than the checks that
// it reports on.
//
// # Invariants
//
// Each sample exerts a force that points from the peer to the member, and equals the measured
// round-trip time (RTT) minus the predicted one. Newton divides peers into near and random peers,
// and checks three invariants:
//
//   - IN1: The centroid of the member and its random peers stays close to the origin. If it drifts,
//     Newton rejects samples from the peer that has pushed the member hardest in that direction.
//   - IN2: A near peer experiences about the same forces as the member, and moves accordingly.
//   - IN3: Forces shrink over time, so no force is far above the median.
//
// # Implementation choices
//
//   - In the paper, each host selects 32 near and 32 random neighbors. This layer instead tracks
//     the most recently sampled peers, and treats those with the lowest minimum RTT as near. If the
//     member samples at random, as in SWIM, the remaining peers are the more distant ones, which
//     biases their centroid.
//   - A rejected sample is still recorded as the peer's latest coordinate and force. This lets a
//     member move again after its own routes change, as section VI-A describes.
//   - IN1 rejects one peer at a time, and never a peer that pushes toward the origin. Its totals
//     include rejected forces. The paper's centroid returns to the origin during an attack (Figure
//     7), but this implementation's doesn't.
//   - IN2 predicts a near peer's movement by projecting the member's own steps (force times
//     Vivaldi's time step), except those caused by that peer. The prediction restarts with each of
//     the peer's samples, so it misses a slowly growing offset. In the paper, the discrepancy grows
//     with the total offset (section IV-E).
//   - IN3 uses the magnitude of each peer's latest force, and takes the upper of two middle values
//     as the median. It checks near and random peers separately, once it knows five peers of that
//     kind.
//   - The paper has no heights, adjustments, or latency filter. Here, heights and adjustments
//     affect the magnitude of a force, but not its direction or the centroid. RTTs are checked
//     before they are filtered.
package newton

import (
	"fmt"
	"math"
	"time"

	"github.com/swimlab/swimlab/vivaldi"
)

// Name is the layer's name in experiment definitions.
const Name = "newton"

// maxNeighbours is as many peers as the latency filter of [vivaldi.Serf] remembers.
const maxNeighbours = 4096

// Config holds the settings for Newton. Start from [Default], and set a threshold to 0 to disable
// its check. The package overview describes the checks IN1 to IN3. The struct tags give each
// setting's key in an experiment definition.
type Config struct {
	// Neighbours is the number of recently sampled peers to track, from 5 to 4096. It limits memory
	// use and the work per sample. Set it to at least the number of peers that the member samples.
	// Otherwise, each peer is forgotten before it is sampled again, which weakens the checks that
	// need a peer's earlier samples (IN1 and IN2).
	Neighbours int `key:"neighbours"`
	// NearShare is the fraction of tracked peers, from 0 to 1, that are treated as near because
	// they have the lowest round-trip times. With 0, all peers are treated as random, which matches
	// how SWIM picks targets, and IN2 never applies.
	NearShare float64 `key:"near_share"`
	// Centroid is the maximum distance from the origin to the centroid of the member and its random
	// peers (IN1).
	Centroid time.Duration `key:"centroid"`
	// Displacement is the maximum distance between a near peer's reported and predicted positions
	// (IN2).
	Displacement time.Duration `key:"displacement"`
	// RandomDeviations is how far a random peer's force may exceed the median for random peers,
	// measured in median absolute deviations (IN3).
	RandomDeviations float64 `key:"random_deviations"`
	// NearDeviations is how far a near peer's force may exceed the median for near peers, measured
	// in median absolute deviations (IN3).
	NearDeviations float64 `key:"near_deviations"`
}

// Default returns the settings from the Newton paper (sections IV-E and V), whose authors
// calibrated them for Internet latencies.
func Default() Config {
	return Config{
		Neighbours: 64, NearShare: 0.5,
		Centroid: 20 * time.Millisecond, Displacement: 35 * time.Millisecond, RandomDeviations: 5, NearDeviations: 8,
	}
}

// NewLayer creates the layer for one member. Pass c.NewLayer wherever a [vivaldi.NewLayer] is
// expected. It returns an error if a setting is out of range or the coordinate space is a sphere.
func (c Config) NewLayer(env *vivaldi.Env) (vivaldi.Layer, error) {
	if err := c.validate(env.Config().Space); err != nil {
		return vivaldi.Layer{}, err
	}
	d := &defence{Config: c, env: env}
	layer := vivaldi.Layer{Receive: d.receive, Forget: d.forget}
	if c.Displacement > 0 && c.NearShare > 0 {
		layer.Move = d.expectMoves
	}
	return layer, nil
}

func (c Config) validate(space vivaldi.Space) error {
	const orOff = "to switch that test off"
	switch {
	case space.Radius() != 0:
		return fmt.Errorf("a %v has no origin for the centroid; use a Euclidean space", space)
	case c.Neighbours < minForces || c.Neighbours > maxNeighbours:
		return fmt.Errorf("neighbours %d is not valid; expected %d to %d", c.Neighbours, minForces, maxNeighbours)
	case !(c.NearShare >= 0 && c.NearShare <= 1):
		return fmt.Errorf("near_share %v is not valid; expected 0 to 1", c.NearShare)
	case c.Centroid < 0:
		return fmt.Errorf("centroid %v is not valid; expected more than 0s, or 0s %s", c.Centroid, orOff)
	case c.Displacement < 0:
		return fmt.Errorf("displacement %v is not valid; expected more than 0s, or 0s %s", c.Displacement, orOff)
	case !(c.RandomDeviations >= 0 && c.RandomDeviations <= math.MaxFloat64):
		return fmt.Errorf("random_deviations %v is not valid; expected a finite number over 0, or 0 %s", c.RandomDeviations, orOff)
	case !(c.NearDeviations >= 0 && c.NearDeviations <= math.MaxFloat64):
		return fmt.Errorf("near_deviations %v is not valid; expected a finite number over 0, or 0 %s", c.NearDeviations, orOff)
	}
	return nil
}
