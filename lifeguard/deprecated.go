package lifeguard

import "time"

// SuspicionTimeout is the former name of [ConfirmedTimeout].
//
// Deprecated: Use [ConfirmedTimeout] instead.
func SuspicionTimeout(shortest, longest time.Duration, c, k int) time.Duration {
	return ConfirmedTimeout(shortest, longest, c, k)
}

// SuspicionTimeout is the former name of [Policy.TimeoutAfter].
//
// Deprecated: Use [Policy.TimeoutAfter] instead.
func (p *Policy) SuspicionTimeout(n, confirmations int) time.Duration {
	return p.TimeoutAfter(n, confirmations)
}

// Doubt is the former name of [Policy.AdjustHealth].
//
// Deprecated: Use [Policy.AdjustHealth] instead.
func (p *Policy) Doubt(delta int) { p.AdjustHealth(delta) }
