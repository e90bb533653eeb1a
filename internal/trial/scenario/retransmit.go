package scenario

import "time"

// This file is every world's model of TCP under packet loss. Segments are lost as often as UDP packets on the same link,
// and are retransmitted with exponential backoff. The model has no fast retransmit, and never loses an acknowledgment of data.

const (
	handshakeTimeout = time.Second            // RFC 6298, section 2.1
	segmentTimeout   = 200 * time.Millisecond // Linux's minimum, TCP_RTO_MIN
	segmentBytes     = 1448
)

// retransmit returns the time spent on retransmissions until lost returns false, doubling the timeout after each attempt.
// It returns [Never] if that exceeds limit.
func (l *Links) retransmit(timeout, limit time.Duration, lost func() bool) (waited time.Duration) {
	for ; l.LossHarmsStreams && lost(); timeout *= 2 {
		if waited += timeout; waited > limit {
			return Never
		}
	}
	return waited
}

// HandshakeDelay draws the delay that packet loss adds to a TCP handshake, or [Never] if that exceeds limit.
func (l *Links) HandshakeDelay(opener, other uint32, limit time.Duration) time.Duration {
	return l.retransmit(handshakeTimeout, limit, func() bool { return l.LosesSegment(opener, other) || l.LosesSegment(other, opener) })
}

// DataDelay draws the delay that packet loss adds to a write, which arrives when its slowest segment does. It returns
// [Never] if that exceeds limit.
func (l *Links) DataDelay(from, to uint32, bytes int, limit time.Duration) (delay time.Duration) {
	for range 1 + bytes/segmentBytes {
		delay = max(delay, l.retransmit(segmentTimeout, limit, func() bool { return l.LosesSegment(from, to) }))
	}
	return delay
}

// ExchangesWithin returns the probability that a handshake, a short request and its reply take less than limit, if each
// segment is lost with the given probability and latency is negligible.
func ExchangesWithin(loss float64, limit time.Duration) float64 {
	// each calls then with the time that is left after each possible number of retransmissions.
	each := func(timeout, left time.Duration, fails float64, then func(left time.Duration) float64) (sum float64) {
		for chance := 1 - fails; left > 0; left, timeout, chance = left-timeout, 2*timeout, chance*fails {
			sum += float64(chance * then(left))
		}
		return sum
	}
	return each(handshakeTimeout, limit, 1-float64((1-loss)*(1-loss)), func(left time.Duration) float64 {
		return each(segmentTimeout, left, loss, func(left time.Duration) float64 {
			return each(segmentTimeout, left, loss, func(time.Duration) float64 { return 1 })
		})
	})
}
