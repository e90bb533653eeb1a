package coordinates

import (
	"errors"
	"fmt"
	"hash/crc32"
	"math/rand/v2"
	"slices"
	"time"

	"github.com/swimlab/swimlab/internal/shell"
	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/added"
	"github.com/swimlab/swimlab/internal/trial/scenario"
	"github.com/swimlab/swimlab/vivaldi"
)

// This file runs coordinate layers on the nodes of a standalone Vivaldi trial.

// layerStream is the lowest ID of the random streams reserved for layers. Each node has its own.
const layerStream uint64 = 1 << 62

// layer is an entry of a definition's layer list, with a constructor that applies its settings.
type layer struct {
	scenario.Layer
	new vivaldi.NewLayer
}

// readLayers reads system.layers and system.attack.layers.
func (p *plan) readLayers() (err error) {
	if p.layers, err = readLayerList("system.layers", p.Layers); err != nil {
		return err
	}
	if p.Attack.Kind == "layers" {
		if p.attackLayers, err = readLayerList("system.attack.layers", p.Attack.Layers); err != nil {
			return err
		}
	}
	if all := slices.Concat(p.layers, p.attackLayers); len(all) > 0 && (p.Method != "vivaldi" || p.algorithm != nil) {
		return &trial.KeyError{Key: all[0].Place, Err: errors.New("this method doesn't support layers; set system.method: vivaldi")}
	}
	return nil
}

func readLayerList(place string, value any) (layers []layer, err error) {
	listed, _, err := scenario.ParseLayers(place, value)
	for _, l := range listed {
		newLayer, err := added.NewCoordinateLayer(l)
		if err != nil {
			return nil, err
		}
		layers = append(layers, layer{l, newLayer})
	}
	return layers, err
}

func (p *plan) hasLayers() bool { return p.layers != nil || p.attackLayers != nil }

// tryLayers creates every layer once, including the attack's, so that invalid settings are reported before any trial
// runs.
func (s *simulation) tryLayers() error {
	if !s.hasLayers() {
		return nil
	}
	var listed []scenario.Layer
	for _, l := range slices.Concat(s.layers, s.attackLayers) {
		listed = append(listed, l.Layer)
	}
	return added.TryCoordinateLayers(s.config, s.hostOf(0), listed)
}

// hostOf returns the clock, random numbers, node names, and emission log that node i's layers use.
func (s *simulation) hostOf(i int) shell.CoordinateHost {
	for len(s.names) < s.hosts.n {
		s.names = append(s.names, fmt.Sprintf("m%04d", len(s.names)))
	}
	return shell.CoordinateHost{
		ID: i, Now: s.sampleTime,
		NewRand: func(layer string) *rand.Rand {
			// The seed and the turn go into separate arguments, because combining two small numbers would cause
			// collisions.
			return rand.New(rand.NewPCG(s.seed^uint64(crc32.ChecksumIEEE([]byte(layer)))<<32, layerStream+uint64(s.turn)*maxNodes+uint64(i)))
		},
		Name: func(node int) string {
			if node < 0 || node >= len(s.names) {
				return ""
			}
			return s.names[node]
		},
		Emit: func(name string, about int, value float64) {
			s.emissions.Emit(scenario.Emission{At: s.sampleTime(), Name: name, By: uint32(i), About: uint32(about), Value: value})
		},
	}
}

// startLayers creates a new node's layers, including the attack's if the node is malicious and the attack has begun.
func (s *simulation) startLayers(i int) error {
	s.stacks[i] = shell.NewCoordinateStack(s.members[i], s.hostOf(i))
	if s.attacked && s.liars.is[i] {
		return s.addLayers(i, slices.Concat(s.layers, s.attackLayers))
	}
	return s.addLayers(i, s.layers)
}

// isAttackDue reports whether the attack begins with the next turn. It doesn't depend on whether any node is
// malicious, so that the curves of a baseline have the same points as those of an attack.
func (s *simulation) isAttackDue() bool {
	samplesEach := s.turn
	if s.inRounds {
		samplesEach *= s.Neighbours
	}
	return !s.attacked && samplesEach >= s.AttackAfter
}

// startAttack marks the attack as begun, and adds system.attack.layers to the malicious nodes that are running.
func (s *simulation) startAttack() error {
	s.attacked = true
	for i, stack := range s.stacks {
		if stack != nil && s.liars.is[i] {
			if err := s.addLayers(i, s.attackLayers); err != nil {
				return err
			}
		}
	}
	return nil
}

// startArrivals creates the layers of nodes that have joined or been replaced since the last turn, so that a layer
// starts when its node does.
func (s *simulation) startArrivals() error {
	for i, stack := range s.stacks {
		if stack == nil && (s.joined == nil || s.joined[i]) {
			if err := s.startLayers(i); err != nil {
				return err
			}
		}
	}
	return nil
}

// replaceLayers discards node i's layers when churn replaces it, and tells the other nodes' layers to forget it.
// startArrivals then creates the new node's layers.
func (s *simulation) replaceLayers(i int) {
	for j, stack := range s.stacks {
		if j == i {
			s.stacks[i] = nil
		} else if stack != nil {
			stack.Forget(i)
		}
	}
}

func (s *simulation) addLayers(i int, layers []layer) error {
	for _, l := range layers {
		if _, err := s.stacks[i].Add(l.Name, l.new); err != nil {
			return &trial.KeyError{Key: l.Place, Err: fmt.Errorf("the layer %s cannot run: %w", l.Name, err)}
		}
	}
	return nil
}

// chooseTarget lets node i's layers choose a peer to sample instead of usual, and returns it with its true RTT. They
// can only choose peers that system.pattern allows, so the pairs of the unseen_* metrics are never sampled.
func (s *simulation) chooseTarget(i, usual int, usualRTT time.Duration) (peer int, rtt time.Duration) {
	if !s.stacks[i].Chooses() {
		return usual, usualRTT
	}
	peer = s.stacks[i].ChooseTarget(usual, s.contacts.allowedPeers(i))
	return peer, s.hosts.at(i, peer)
}

// allowedPeers lists whom node i may sample now, sorted.
func (c *contacts) allowedPeers(i int) []int {
	if c.allowed == nil {
		c.allowed = make([][]int, len(c.here))
	}
	if c.allowed[i] == nil {
		for _, peer := range slices.Concat(c.here[i], c.hereNear[i]) {
			c.allowed[i] = append(c.allowed[i], int(peer.node))
		}
		slices.Sort(c.allowed[i])
		c.allowed[i] = slices.Compact(c.allowed[i])
	}
	return c.allowed[i]
}

// replyThroughLayers passes node j's reply to node i through j's layers, which may falsify or delay it. It overwrites
// r.
func (s *simulation) replyThroughLayers(i, j int, r *reply) {
	asker := vivaldi.Asker{Peer: i, Coordinate: s.place(i), ErrorEstimate: s.estimate(i), Victim: i == s.liars.victim}
	told := s.stacks[j].Reply(asker, r.rtt)
	*r = reply{told.Coordinate, told.ErrorEstimate, told.RTT}
}

// updateThroughLayers passes node j's reply through node i's layers, and updates i's coordinate. It returns an error if
// the sample is rejected.
func (s *simulation) updateThroughLayers(i, j int, r *reply) error {
	_, _, err := s.stacks[i].Update(s.sampleTime(), vivaldi.Sample{Peer: j, Coordinate: r.place, ErrorEstimate: r.estimate, RTT: r.rtt})
	return err
}
