package live

import (
	"net/netip"
	"slices"
	"time"

	"github.com/swimlab/swimlab/swim"
)

// replies packs the acks and answers to a burst of Serf's queries into few datagrams. One datagram of gossip carries a
// dozen queries, and every member replies twice to each. Sent singly, the replies would overflow the asker's socket buffer.
type replies struct {
	until   time.Duration // the end of the present window
	singles int           // how many were sent at once in this window
	waiting []reply
}

type reply struct {
	to      netip.AddrPort
	message []byte
}

const (
	// In each replyWindow, the first singleReplies go at once, and the others wait for its end.
	replyWindow   = time.Millisecond
	singleReplies = 4
	// maxWaitingReplies bounds the memory. That many are sent without waiting any longer.
	maxWaitingReplies = 256
)

func (r *replies) deadline() time.Duration {
	if len(r.waiting) == 0 {
		return never
	}
	return r.until
}

// sendReply sends an ack, an answer, or a relay of one, within replyWindow. It keeps message.
func (m *Member) sendReply(to netip.AddrPort, message []byte, now time.Duration) {
	r := &m.replies
	if now >= r.until && len(r.waiting) == 0 {
		r.until, r.singles = now+replyWindow, 0
	}
	r.waiting = append(r.waiting, reply{to, message})
	switch {
	case r.singles < singleReplies:
		r.singles++
		m.flushReplies(now)
	case len(r.waiting) == maxWaitingReplies:
		m.flushReplies(now)
	default:
		m.arm(now)
	}
}

// flushReplies sends all waiting replies, in order for each address.
func (m *Member) flushReplies(now time.Duration) {
	waiting := m.replies.waiting
	m.replies.waiting = nil
	slices.SortStableFunc(waiting, func(a, b reply) int { return a.to.Compare(b.to) })
	for len(waiting) > 0 {
		to := waiting[0].to
		m.writer.Reset()
		m.writer.Add(waiting[0].message) // One that fits no datagram is dropped.
		waiting = waiting[1:]
		for len(waiting) > 0 && waiting[0].to == to && m.writer.Add(waiting[0].message) {
			waiting = waiting[1:]
		}
		m.sealTo(to, swim.Gossip, now)
	}
}
