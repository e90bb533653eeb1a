package sim

import (
	"time"

	"github.com/swimlab/swimlab/internal/shell"
	"github.com/swimlab/swimlab/internal/trial/scenario"
	"github.com/swimlab/swimlab/swim"
)

// This file is how messages travel: from the sender's hands to the receiver's inbox.

// held is a message that a blocked member has yet to send.
type held struct {
	to   uint32
	slot uint32
}

// slot is a message on its way, or waiting. It is kept until every copy of it
// has arrived. It fills two cache lines.
type slot struct {
	message swim.Message
	updates []swim.Update // backing store of message.Updates
	other   any           // what a member of another protocol than SWIM sends, in place of message
	from    uint32
	copies  int32
	serial  uint64        // of the message, from the trial's beginning
	written time.Duration // when its sender wanted it sent
	asked   time.Duration // when the message was written that began its exchange
	// probe says which probe the message belongs to: the member that
	// pinged first, and its sequence number. See scenario.Message.
	probe probeID
}

// probeID names one probe, from its first ping to its last relayed ack.
type probeID struct {
	prober uint32
	seq    uint32
}

var noProbe = probeID{prober: uint32(swim.Nobody)}

// content is what the sender says, as the receiver is handed it.
func (s *slot) content() any {
	if s.other != nil {
		return s.other
	}
	return &s.message
}

// otherBytes is the size of other, and 0 without one. The unused message holds it, to keep the slot small.
func (s *slot) otherBytes() int {
	if s.other == nil {
		return 0
	}
	return int(s.message.Seq)
}

// beginsProbe says whether the message is the first of a probe, the ping of the
// member whose probe it is, and not a helper's, nor the same again over a stream.
func (s *slot) beginsProbe() bool {
	return s.message.Kind == swim.Ping && !s.message.Stream && s.probe == probeID{s.from, s.message.Seq}
}

// send puts a message on its way. A list is written anew when its stream stands.
func (c *Cluster) send(from uint32, s *swim.Send, cause probeID) {
	if s.Message.Kind == swim.PushPull {
		c.connect(from, uint32(s.To))
		return
	}
	c.put(from, s, cause)
}

// put puts a message on its way, or into the sender's outbox.
func (c *Cluster) put(from uint32, s *swim.Send, cause probeID) {
	switch m := &s.Message; {
	case c.layered:
		cause = c.probeAmongLayers(from, s, cause)
	case cause == noProbe && (m.Kind == swim.Ping || m.Kind == swim.PingReq):
		cause = probeID{from, m.Seq}
	}
	c.dispatch(c.hold(from, &s.Message, cause), uint32(s.To))
}

// probeAmongLayers returns the probe that a message belongs to. Without layers, that is cause, the probe of the message
// that the sender has just read. But a layer can send a message at any later time, or a ping of its own.
func (c *Cluster) probeAmongLayers(from uint32, s *swim.Send, cause probeID) probeID {
	m := &s.Message
	isUnnumbered := m.Seq == 0 // the ping to a long-dead member, and its ack
	isPromptAck := m.Kind == swim.Ack && c.justRead == probeID{uint32(s.To), m.Seq}
	switch {
	case cause != noProbe && (isUnnumbered || isPromptAck):
		return cause
	case m.Kind == swim.Ping || m.Kind == swim.PingReq:
		return c.probeOfPing(swim.ID(from), m.Seq)
	case m.Kind == swim.Ack:
		return c.probeOfPing(s.To, m.Seq)
	}
	return cause
}

// probeOfPing returns the probe for which a member has sent a ping: its own, or one that it helps with.
func (c *Cluster) probeOfPing(sender swim.ID, seq uint32) probeID {
	if node := c.node(sender); node != nil {
		if origin, originSeq, isRelay := shell.RelayOf(node, seq); isRelay {
			return probeID{uint32(origin), originSeq}
		}
	}
	return probeID{uint32(sender), seq}
}

// post puts the message of a protocol other than SWIM on its way.
func (c *Cluster) post(from uint32, m *scenario.Outgoing) {
	slot := c.hold(from, &swim.Message{Seq: uint32(m.Bytes)}, noProbe)
	c.slots[slot].other = m.Content
	c.dispatch(slot, m.To)
}

// dispatch hands a message to its sender's network interface, which may be blocked.
func (c *Cluster) dispatch(slot, to uint32) {
	s := &c.slots[slot]
	c.pass(scenario.Written, to, s, "")
	if m := &c.members[s.from]; m.blocked > 0 || m.load().delays(m.load().perSend, s) {
		m.outbox = append(m.outbox, held{to, slot})
		c.work(s.from)
		return
	}
	c.transmit(slot, to)
}

// transmit gives a message to the network. The slot holds one copy already.
func (c *Cluster) transmit(slot, to uint32) {
	if to != uint32(swim.Nobody) {
		c.transmitCopy(slot, to)
		c.release(slot)
		return
	}
	from := c.slots[slot].from
	for id := range c.members {
		if uint32(id) != from && c.members[id].up {
			c.transmitCopy(slot, uint32(id))
		}
	}
	c.release(slot)
}

func (c *Cluster) arrive(slot, to uint32, delay time.Duration) {
	c.slots[slot].copies++
	c.queue.push(c.now+delay, to, deliverEvent|slot)
}

// maxKept is how many updates' room a slot not in use keeps: enough for what is
// piggybacked and for the list of a small group, and not for that of a large one.
const maxKept = 256

// hold copies a message into a free slot.
func (c *Cluster) hold(from uint32, m *swim.Message, probe probeID) uint32 {
	var i uint32
	if n := len(c.freeSlots); n > 0 {
		i, c.freeSlots = c.freeSlots[n-1], c.freeSlots[:n-1]
	} else {
		i = uint32(len(c.slots))
		c.slots = append(c.slots, slot{})
	}
	s := &c.slots[i]
	c.written++
	s.from, s.probe, s.copies, s.serial, s.written = from, probe, 1, c.written, c.now
	s.message, s.asked = *m, c.now-c.answering
	if len(m.Updates) > 0 {
		s.updates = append(s.updates[:0], m.Updates...)
		s.message.Updates = s.updates
	}
	if c.moved != nil {
		c.writeAddresses(i)
	}
	return i
}

func (c *Cluster) release(i uint32) {
	s := &c.slots[i]
	if s.copies--; s.copies == 0 {
		s.message.Updates, s.other = nil, nil
		if cap(s.updates) > maxKept {
			s.updates = nil
		}
		c.freeSlots = append(c.freeSlots, i)
	}
}
