package loopback

import (
	"math"
	"time"

	"github.com/swimlab/swimlab/internal/shell"
	"github.com/swimlab/swimlab/internal/trial/added"
	"github.com/swimlab/swimlab/internal/trial/scenario"
	"github.com/swimlab/swimlab/swim/live"
)

// Behave has a member run layers for a while; For 0 is to the end.
type Behave struct {
	Layers []scenario.Layer
	For    time.Duration
}

// makeLayers finds the layers of a definition. A member's process is the same program as its parent, and so has them.
func makeLayers(listed []scenario.Layer) (layers []live.Layer, err error) {
	for _, l := range listed {
		newLayer, err := added.NewLayer(l)
		if err != nil {
			return nil, err
		}
		layers = append(layers, live.Layer{Name: l.Name, New: newLayer})
	}
	return layers, nil
}

func (s *server) behave(b *Behave) error {
	layers, err := makeLayers(b.Layers)
	if err != nil {
		return err
	}
	for _, l := range layers {
		remove, err := shell.AddToLiveMember(s.member, l.Name, l.New)
		if err != nil {
			return err
		}
		if b.For > 0 {
			time.AfterFunc(b.For, remove)
		}
	}
	return nil
}

// emissionOf is what measures hear of an event: its name and value, if a layer has emitted it or set a mark.
func emissionOf(e *live.Event) (name string, value float64) {
	switch e.Kind {
	case live.Emitted:
		return e.Name, e.Value
	case live.Marked:
		return e.Name, 1
	case live.Unmarked:
		return e.Name, 0
	}
	return "", 0
}

// heardEmission tells the measures what a member's layer has emitted. The group's lock is held.
func (g *group) heardEmission(by int, e *Event) {
	about := scenario.Nobody
	if id, known := g.byName[e.Member]; known {
		about = uint32(id)
	}
	if at := time.Duration(e.At - g.began.UnixNano()); at >= 0 {
		g.log.Emit(scenario.Emission{At: at, Name: e.Name, By: uint32(by), About: about, Value: math.Float64frombits(e.Value)})
	}
}
