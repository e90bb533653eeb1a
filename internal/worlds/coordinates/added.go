package coordinates

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/added"
	"github.com/swimlab/swimlab/internal/trial/portable"
	"github.com/swimlab/swimlab/vivaldi"
)

// Methods are the built-in values of system.method. A custom method receives samples as Vivaldi does, and is evaluated
// by its predicted RTTs.
var Methods = []string{"vivaldi", "landmarks", "direct"}

// chooseAdded sets p.algorithm if system.method names a custom method, and rejects settings that custom methods don't
// support. It then sets p.Method to "vivaldi", so that the trial uses Vivaldi's sampling loop.
func (p *plan) chooseAdded() (err error) {
	if p.algorithm, err = added.Method(p.Method, p.MethodKeys); err != nil || p.algorithm == nil {
		return err
	}
	p.Method = "vivaldi"
	switch {
	case p.Attack.Kind != "none":
		return errAttackOnOtherMethod()
	case p.Frames > 0:
		return &trial.KeyError{Key: "network.frames", Err: errors.New("custom methods don't support latencies that change over time; set system.method: vivaldi, or remove this key")}
	}
	return nil
}

func errAttackOnOtherMethod() error {
	return &trial.KeyError{Key: "system.attack", Err: errors.New("attacks only work on Vivaldi's coordinates; set system.method: vivaldi, or remove the attack")}
}

// unreadByMethod returns an error for each key under system that has no effect because it belongs to another method.
func (p *plan) unreadByMethod(spec trial.Spec) (unread trial.Unread) {
	method := fmt.Sprint(spec.System["method"])
	blame := func(key, reader string) {
		unread = append(unread, &trial.KeyError{Key: "system." + key, Err: errors.New("this key has no effect with the selected method"), Want: "system.method: " + reader + " (or remove this key)"})
	}
	for _, name := range slices.Sorted(maps.Keys(p.MethodKeys)) {
		if name != method {
			blame("methods."+name, name)
		}
	}
	shared := strings.Fields("protocol method methods pattern neighbours neighbour_choice near_within far_share burst services requests")
	for _, key := range slices.Sorted(maps.Keys(spec.System)) {
		if p.algorithm != nil && !slices.Contains(shared, key) {
			blame(key, "vivaldi")
		}
	}
	return unread
}

// choosePeer asks a custom method whom node i samples. The pattern must allow that peer, so unseen pairs stay unseen.
func (s *simulation) choosePeer(i int, usual neighbour) (neighbour, error) {
	allowed := s.contacts.allowedPeers(i)
	s.offered = append(s.offered[:0], allowed...)
	peer := s.chooser.ChoosePeer(i, int(usual.node), s.offered)
	if _, found := slices.BinarySearch(allowed, peer); !found {
		return usual, fmt.Errorf("system.method: ChoosePeer returned %d, which node %d can't sample; return one of the peers that it was given (system.pattern: random allows the most)", peer, i)
	}
	return neighbour{int32(peer), s.hosts.at(i, peer)}, nil
}

// predictor adapts a custom method to the embedding interface. It predicts RTTs, but has no coordinates.
type predictor struct{ added.Embedding }

func (predictor) Coordinate(int) vivaldi.Coordinate { return vivaldi.Coordinate{} }

// Distance averages the predictions for both directions, because metrics assume that they are symmetric.
func (p predictor) Distance(i, j int) time.Duration { return (p.Predict(i, j) + p.Predict(j, i)) / 2 }

// noisy applies network.noise to a true RTT, as a random lognormal factor.
func (s *simulation) noisy(rtt time.Duration) time.Duration {
	if s.Noise > 0 {
		return time.Duration(float64(rtt) * portable.Exp(s.Noise*s.noise.NormFloat64()))
	}
	return rtt
}
