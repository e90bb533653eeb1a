package sim

import (
	"time"

	"github.com/swimlab/swimlab/swim"
)

const lostOnStream = "dropped after too many TCP retransmissions"

// lossDelay draws the delay that packet loss adds to a TCP message. If the connection times out, lost gives the reason.
func (c *Cluster) lossDelay(slot, to uint32) (delay time.Duration, lost string) {
	s, bytes, limit := &c.slots[slot], 0, c.scenario.System.StreamTimeout
	if c.scenario.System.Wire.Codec == "memberlist" && c.links.MayLose() {
		bytes = c.size(slot)
	}
	delay = c.links.DataDelay(s.from, to, bytes, limit)
	var opening time.Duration
	if s.message.Kind == swim.Ping || s.message.Kind == swim.Join { // other messages use a connection that is already open
		opening = c.links.HandshakeDelay(s.from, to, limit)
	}
	if delay == never || opening == never {
		return 0, lostOnStream
	}
	return opening + delay, ""
}
