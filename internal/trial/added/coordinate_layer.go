package added

import (
	"fmt"
	"math/rand/v2"
	"slices"

	"github.com/swimlab/swimlab/internal/shell"
	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/scenario"
	"github.com/swimlab/swimlab/vivaldi"
)

type coordinateLayerEntry func(place string, section any) (vivaldi.NewLayer, error)

// CoordinateLayer is a layer of Vivaldi. It shares its names, and the lists of definitions, with SWIM's layers.
func CoordinateLayer[K any](name string, defaults K, newLayer func(*K, *vivaldi.Env) (vivaldi.Layer, error)) Addition {
	return addition(ALayer, name, defaults, newLayer, coordinateLayerEntry(func(place string, section any) (vivaldi.NewLayer, error) {
		keys, err := layerKeys(place, section, defaults)
		return func(env *vivaldi.Env) (vivaldi.Layer, error) { return newLayer(fresh(*keys), env) }, err
	}))
}

// IsCoordinateLayer says whether an entry of a definition's list is a layer of Vivaldi.
func IsCoordinateLayer(l scenario.Layer) bool {
	_, is := findLayer(l).(coordinateLayerEntry)
	return is
}

// NewCoordinateLayer finds a layer of a definition's list, and reads its keys.
func NewCoordinateLayer(l scenario.Layer) (vivaldi.NewLayer, error) {
	switch read := findLayer(l).(type) {
	case coordinateLayerEntry:
		return read(l.Place, l.Keys)
	case layerEntry:
		return nil, &trial.KeyError{Key: l.Place, Err: fmt.Errorf("%s is a SWIM layer, but this experiment runs only Vivaldi; use a coordinate layer, or set system.protocol: swim", l.Name)}
	}
	return nil, unknownLayer(l)
}

// TryCoordinateLayers gives layers to a member that never runs, so that their errors show before any trial.
func TryCoordinateLayers(config vivaldi.MemberConfig, host shell.CoordinateHost, layers []scenario.Layer) error {
	member, err := vivaldi.NewMember[int](config, rand.New(rand.NewPCG(1, 1)))
	if err != nil {
		return err
	}
	return tryEach(layers, NewCoordinateLayer, shell.NewCoordinateStack(member, host).Add)
}

// SplitLayers divides a definition's list into the layers of SWIM and those of Vivaldi.
func SplitLayers(layers []scenario.Layer) (ofSWIM, ofVivaldi []scenario.Layer) {
	return slices.DeleteFunc(slices.Clone(layers), IsCoordinateLayer),
		slices.DeleteFunc(slices.Clone(layers), func(l scenario.Layer) bool { return !IsCoordinateLayer(l) })
}
