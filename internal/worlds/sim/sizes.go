package sim

import (
	"github.com/swimlab/swimlab/internal/trial/scenario"
	"github.com/swimlab/swimlab/internal/trial/wiresize"
	"github.com/swimlab/swimlab/swim"
	"github.com/swimlab/swimlab/swim/live/wire"
	"github.com/swimlab/swimlab/vivaldi"
)

// sizeOfMessages says how many bytes a message is when it is sent: nil without a codec.
func (c *Cluster) sizeOfMessages() func(*scenario.Message) int {
	if _, is := c.detector.(*swimProtocol); !is {
		return func(m *scenario.Message) int { return m.Bytes }
	}
	if e := c.encoder(); e != nil {
		bytes := e.Bytes
		if every := c.scenario.System.Wire.CompressEvery; every > 1 {
			bytes = e.Sampled(every).Bytes
		}
		return func(m *scenario.Message) int { return bytes(m.From, m.Content.(*swim.Message)) }
	}
	if sizes := c.scenario.System.Sizes(); sizes != nil {
		return func(m *scenario.Message) int { return sizes.Bytes(m.Content.(*swim.Message)) }
	}
	return nil
}

// encoder is for what the group says; nil if the definition gives sizes and not contents.
func (c *Cluster) encoder() *wiresize.Encoder {
	y, s := c.scenario.System, c.tracker
	if y.Wire.CarriesCoordinates() && s == nil {
		s = c.newTracker(vivaldi.Serf())
	}
	return y.Wire.Encoder(c.scenario.Capacity(), y.Lifeguard.Buddy, s.onWire)
}

// onWire is a member's coordinate as its acks carry it.
func (s *tracker) onWire(id uint32) wire.Coordinate {
	node := s.nodes[id]
	place := node.Coordinate()
	c := wire.Coordinate{Error: node.ErrorEstimate(), Height: place.Height, Adjustment: place.Adjustment}
	copy(c.Vec[:], place.Vec[:wire.Dimensions])
	return c
}
