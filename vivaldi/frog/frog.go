// Package frog implements the frog-boiling attack on Vivaldi as a [vivaldi.Layer], for testing
// defenses. With each reply, a malicious node reports a coordinate slightly farther from its true
// one. A defense that learns what is normal from recent samples gradually accepts the false
// coordinate.
//
// To use it, add one of these lines to an experiment definition:
//
//	attack: {kind: layers, share: 0.2, layers: [frog]}
//	attack: {kind: layers, share: 0.2, layers: [{frog: {groups: 4}}]}                  # the network-partition attack
//	attack: {kind: layers, share: 0.2, layers: [{frog: {step: 300ms, reach: 300ms}}]}  # the full offset at once
//
// Chan-Tin, Feldman, Hopper, and Kim introduced the attack (SecureComm 2009). We haven't read their
// paper, and follow the descriptions by Becker, Seibert, Nita-Rotaru, and State (RAID 2011, section
// 3.1, and ICDCS 2012, sections III and V-A).
//
// # Implementation choices
//
//   - An attacker keeps running Vivaldi, and adds an offset to its current coordinate. Honest nodes
//     that follow it never catch up, so the whole cluster may drift much farther than the offset.
//     See [Config.Anchored] for the alternative.
//   - Attackers move along the coordinate axes. Each picks its direction at random, so they are
//     split evenly only on average.
//   - An attacker reports a small error estimate, as in the simpler attacks that those papers
//     describe. It doesn't falsify its height or delay replies.
package frog

import (
	"fmt"
	"time"

	"github.com/swimlab/swimlab/vivaldi"
)

// Name is the layer's name in experiment definitions.
const Name = "frog"

// Config holds the settings for the attack. Start from [Default]. The struct tags give each
// setting's key in an experiment definition.
type Config struct {
	// Step is how much the offset between the true and reported coordinates grows with each reply.
	// It must be positive and at most Reach. If it equals Reach, the first reply has the full
	// offset.
	Step time.Duration `key:"step"`
	// Reach is the maximum offset that an attacker adds to its coordinate. It must be positive.
	Reach time.Duration `key:"reach"`
	// Groups is the number of directions in which attackers move, from 1 to twice the number of
	// dimensions. The first two groups move in opposite directions along the first axis, the next
	// two along the second axis, and so on. Using more than one group is known as the
	// network-partition attack.
	Groups int `key:"groups"`
	// ClaimedError caps the error estimate that an attacker reports. Smaller values make honest
	// nodes give its samples more weight. It must not be negative.
	ClaimedError float64 `key:"claimed_error"`
	// Anchored adds the offset to the coordinate that the attacker had at its first reply, instead
	// of its current coordinate, so honest nodes can catch up. Start an anchored attack after the
	// coordinates have converged.
	Anchored bool `key:"anchored"`
}

// Default returns settings for one group of attackers whose offset grows by 0.25 ms per reply, as
// in Becker et al. Reach is 1 second and ClaimedError is 0.01, as in swimlab's other attacks.
func Default() Config {
	return Config{Step: 250 * time.Microsecond, Reach: time.Second, Groups: 1, ClaimedError: 0.01}
}

// NewLayer creates the layer for one attacker. Pass c.NewLayer wherever a [vivaldi.NewLayer] is
// expected. It returns an error if a setting is out of range or the coordinate space is a sphere.
func (c Config) NewLayer(env *vivaldi.Env) (vivaldi.Layer, error) {
	if err := c.validate(env.Config().Space); err != nil {
		return vivaldi.Layer{}, err
	}
	group := env.Rand().IntN(c.Groups)
	axis, sign := group/2, time.Duration(1-2*(group%2))
	var lie time.Duration
	var base vivaldi.Coordinate
	return vivaldi.Layer{Reply: func(_ vivaldi.Asker, own vivaldi.Sample) vivaldi.Sample {
		if lie == 0 || !c.Anchored {
			base = own.Coordinate
		}
		lie += min(c.Step, c.Reach-lie)
		own.Coordinate = base
		own.Coordinate.Vec[axis] += (sign * lie).Seconds()
		own.ErrorEstimate = min(own.ErrorEstimate, c.ClaimedError)
		return own
	}}, nil
}

func (c Config) validate(space vivaldi.Space) error {
	switch directions := 2 * space.Dimensions(); {
	case space.Radius() != 0:
		return fmt.Errorf("a %v has no straight line to move along; use a Euclidean space", space)
	case c.Reach <= 0:
		return fmt.Errorf("reach %v is not valid; set the maximum shift of the reported position to more than 0s", c.Reach)
	case c.Step <= 0 || c.Step > c.Reach:
		return fmt.Errorf("step %v is not valid; expected more than 0s, and at most the reach, %v", c.Step, c.Reach)
	case c.Groups < 1 || c.Groups > directions:
		return fmt.Errorf("groups %d is not valid; expected 1 to %d, two for each dimension", c.Groups, directions)
	case !(c.ClaimedError >= 0):
		return fmt.Errorf("claimed_error %v is not valid; expected 0 or more", c.ClaimedError)
	}
	return nil
}
