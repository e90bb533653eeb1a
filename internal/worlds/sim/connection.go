package sim

import (
	"errors"
	"slices"
	"time"

	"github.com/swimlab/swimlab/internal/trial/scenario"
	"github.com/swimlab/swimlab/swim"
)

// A stream is opened by a round trip between the two ends' systems, which answer for
// members that are held back, too. What its opener has to say is written then: a list
// has what its writer has learnt meanwhile, which matters where a member opens the
// stream at the moment in which half a minute's updates reach it. The other's list
// comes over the same stream.

// pushPuller is a member that exchanges its list with another's over a stream.
type pushPuller interface {
	// PushPull writes the member's list to a stream that it asked for by a message of
	// kind PushPull, and that stands now.
	PushPull(now time.Duration, to uint32, out *scenario.Output)
}

// connect has a member open a stream to another for its list, which it asks the
// protocol for when the stream stands.
func (c *Cluster) connect(from, to uint32) {
	resent := c.links.HandshakeDelay(from, to, c.scenario.System.StreamTimeout)
	if resent == never {
		return
	}
	life := c.members[from].lives
	c.at(c.now+resent+c.links.Travel(from, to)+c.links.Travel(to, from), func() {
		m := &c.members[from]
		if m.lives != life { // the connection ended with its process
			return
		}
		if m.paused > 0 {
			m.connected = append(m.connected, to)
			return
		}
		c.writeList(from, to)
	})
}

// writeList has a member write its list to a stream that stands.
func (c *Cluster) writeList(from, to uint32) {
	m := &c.members[from]
	if !m.up {
		return
	}
	writer, can := m.node.(pushPuller)
	if !can {
		panic(errors.New("swim: a Detector can't request a push/pull through the Output of a swim.Node; write a Layer instead, or call Output.Send for each message"))
	}
	writer.PushPull(m.time(c.now), to, &c.out)
	for i := range c.out.Sends {
		c.put(from, &c.out.Sends[i], noProbe)
	}
	c.out.Sends = c.out.Sends[:0]
	c.flush(from, noProbe)
}

// writeLists writes the lists whose streams came to stand during a pause.
func (c *Cluster) writeLists(id uint32) {
	m := &c.members[id]
	for _, to := range m.connected {
		c.writeList(id, to)
	}
	m.connected = m.connected[:0]
}

// timedOut says whether who wrote a message to a stream has closed it by now.
func (c *Cluster) timedOut(s *slot) bool {
	return s.message.Stream && c.now-s.written > c.scenario.System.StreamTimeout
}

// unanswered takes away the answer to a list whose sender has given up.
func unanswered(sends []swim.Send) []swim.Send {
	return slices.DeleteFunc(sends, func(s swim.Send) bool { return s.Message.Kind == swim.PushPullReply })
}

// stream draws how long a message over a stream takes without loss, which retransmit.go adds.
// Nothing is lost unless a rule blocks the stream.
func (l *links) stream(from, to uint32, k swim.Kind) (d time.Duration, lost string) {
	opener, other := from, to
	if k == swim.Ack || k == swim.Welcome || k == swim.PushPullReply {
		opener, other = to, from
	}
	if lost = l.Stream(opener, other); lost != "" {
		return 0, lost
	}
	if k == swim.PushPull || k == swim.PushPullReply {
		return l.Travel(from, to), "" // it stands
	}
	return l.Travel(from, to) + l.Travel(to, from) + l.Travel(from, to), ""
}
