package live

import (
	"fmt"
	"slices"

	"github.com/swimlab/swimlab/internal/shell"
	"github.com/swimlab/swimlab/vivaldi"
)

// CoordinateLayer adds a [vivaldi.Layer] to a member when it is listed in
// [Config].CoordinateLayers. Its hooks run with the member's lock held, so they must not block or
// call [Member] methods. Slow hooks and panics are handled as for a [Layer]. In particular, if a
// Receive hook panics, the sample is forwarded unchanged.
//
// Samples that a layer rejects are counted in the swimlab_coordinates_refused_total metric, and
// still contribute to swimlab_coordinate_error.
type CoordinateLayer struct {
	// Name identifies the layer in logs, events, and metrics. It is required, and must be unique
	// among the member's Layers and CoordinateLayers.
	Name string
	New  vivaldi.NewLayer
}

func validateCoordinateLayers(c *Config) error {
	for i, l := range c.CoordinateLayers {
		switch {
		case l.Name == "" || l.New == nil:
			return fmt.Errorf("Config.CoordinateLayers[%d] is not valid; set both Name and New", i)
		case c.NoCoordinates || !c.Family.hasSerf():
			return fmt.Errorf("Config.CoordinateLayers has %s, but coordinates are turned off; use a Family that supports them, such as Serf, and leave NoCoordinates false", l.Name)
		case slices.ContainsFunc(c.CoordinateLayers[:i], func(other CoordinateLayer) bool { return other.Name == l.Name }),
			slices.ContainsFunc(c.Layers, func(other Layer) bool { return other.Name == l.Name }):
			return fmt.Errorf("Config has two layers called %s; give each layer a unique name", l.Name)
		}
	}
	return nil
}

func (m *Member) addCoordinateLayer(l CoordinateLayer) (remove func(), err error) {
	if m.coordinateLayers == nil {
		m.coordinateLayers = shell.NewCoordinateStack(m.vivaldi, shell.WithinSWIM(self, m.layerHost()))
	}
	return m.makeGuarded(l.Name, func() (func(), error) { return m.coordinateLayers.Add(l.Name, l.New) })
}
