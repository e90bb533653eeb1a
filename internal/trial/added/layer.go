package added

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"time"

	"github.com/swimlab/swimlab/internal/shell"
	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/added/rollcall"
	"github.com/swimlab/swimlab/internal/trial/added/verdicttimer"
	"github.com/swimlab/swimlab/internal/trial/scenario"
	"github.com/swimlab/swimlab/lifeguard/patience"
	"github.com/swimlab/swimlab/swim"
)

func init() {
	BuiltIn(Layer(patience.Name, patience.Default(), (*patience.Config).NewLayer))
	BuiltIn(Layer(rollcall.Name, rollcall.Default(), (*rollcall.Config).NewLayer))
	BuiltIn(Layer(verdicttimer.Name, verdicttimer.Default(), (*verdicttimer.Config).NewLayer))
}

type layerEntry func(place string, section any) (swim.NewLayer, error)

// Layer is a layer of SWIM's members. Each member gets a copy of the keys, as a process of its own would.
func Layer[K any](name string, defaults K, newLayer func(*K, *swim.Env) (swim.Layer, error)) Addition {
	return addition(ALayer, name, defaults, newLayer, layerEntry(func(place string, section any) (swim.NewLayer, error) {
		keys, err := layerKeys(place, section, defaults)
		return func(env *swim.Env) (swim.Layer, error) { return newLayer(fresh(*keys), env) }, err
	}))
}

// NewLayer finds a layer of a definition's list, and reads its keys.
func NewLayer(l scenario.Layer) (swim.NewLayer, error) {
	switch read := findLayer(l).(type) {
	case layerEntry:
		return read(l.Place, l.Keys)
	case coordinateLayerEntry:
		return nil, &trial.KeyError{
			Key: l.Place, Err: fmt.Errorf("%s is a coordinate layer, but coordinates are turned off", l.Name),
			Want: "system.coordinates: {preset: serf}, or system.protocol: vivaldi",
		}
	}
	return nil, unknownLayer(l)
}

// findLayer is a layer's entry, or nil. A preset means swimlab's layer, even if the program has one of that name.
func findLayer(l scenario.Layer) any {
	for _, a := range slices.Backward(registered) {
		if a.kind == ALayer && a.name == l.Name && (a.builtIn || l.Place != "system.preset") {
			return a.entry
		}
	}
	return nil
}

func unknownLayer(l scenario.Layer) error {
	err := unknown(l.Place, ALayer, l.Name).(*trial.KeyError)
	err.Want += SuggestProgram("layer")
	return err
}

// CheckLayers makes one member of each kind that a scenario has, with and without the layers of each fault. So wrong
// keys, errors of the layers and conflicts between them show before any trial runs.
func CheckLayers(s *scenario.Scenario) error {
	if !s.HasLayers() {
		return nil
	}
	systems := []*scenario.System{&s.System}
	for _, part := range s.System.Mixed {
		systems = append(systems, part.System)
	}
	for _, system := range systems {
		if err := tryLayers(system, system.Stack); err != nil {
			return err
		}
		for _, f := range s.Faults {
			if f.Behave == nil {
				continue
			}
			if err := tryLayers(system, slices.Concat(system.Stack, f.Behave.Stack)); err != nil {
				return err
			}
		}
	}
	return nil
}

// tryLayers gives layers to the first member of a group, which never runs.
func tryLayers(system *scenario.System, layers []scenario.Layer) error {
	config, rng := system.Config(), rand.New(rand.NewPCG(1, 1))
	node := swim.NewNode(0, &config, swim.NewDenseTableOf(0, system.Members, rng), rng)
	policies, _ := system.OwnPolicies(config)
	if err := node.SetPolicy(policies...); err != nil {
		return err
	}
	host := shell.Host{
		Output:      &swim.Output{},
		Now:         func() time.Duration { return 0 },
		NewRand:     func(string) *rand.Rand { return rng },
		Name:        func(id swim.ID) string { return system.NameOf(id, system.Members) },
		Find:        func(name string) (swim.ID, bool) { return system.Named(name, system.Members) },
		Post:        func(func()) {},
		HealthScore: func() int { return 0 },
		Distance:    func(swim.ID) (time.Duration, bool) { return 0, false },
	}
	if ofSWIM, ofVivaldi := SplitLayers(layers); system.Coordinates != nil {
		if err := TryCoordinateLayers(system.Coordinates.Config(), shell.WithinSWIM(0, host), ofVivaldi); err != nil {
			return err
		}
		layers = ofSWIM
	}
	return tryEach(layers, NewLayer, shell.NewStack(node, host).Add)
}

// tryEach reads the keys of each layer, and adds it to a stack. Its error names the layer's place in the definition.
func tryEach[New any](layers []scenario.Layer, read func(scenario.Layer) (New, error), add func(string, New) (func(), error)) (err error) {
	var place string
	defer func() {
		if r := recover(); r != nil {
			err = &trial.KeyError{Key: place, Err: Panic(r)}
		}
	}()
	for _, l := range layers {
		place = l.Place
		newLayer, err := read(l)
		if err != nil {
			return err
		}
		if _, err := add(l.Name, newLayer); err != nil {
			return &trial.KeyError{Key: place, Err: fmt.Errorf("the layer %s cannot run: %w", l.Name, err)}
		}
	}
	return nil
}
