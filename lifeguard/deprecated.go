package lifeguard

import "time"

// SuspicionTimeout is a name of release 179c4b91.
//
// Deprecated: Use [ConfirmedTimeout].
func SuspicionTimeout(shortest, longest time.Duration, c, k int) time.Duration {
	return ConfirmedTimeout(shortest, longest, c, k)
}

// SuspicionTimeout is a name of release 179c4b91.
//
// Deprecated: Use [Policy.TimeoutAfter].
func (p *Policy) SuspicionTimeout(n, confirmations int) time.Duration {
	return p.TimeoutAfter(n, confirmations)
}

// Doubt is a name of release 179c4b91.
//
// Deprecated: Use [Policy.AdjustHealth].
func (p *Policy) Doubt(delta int) { p.AdjustHealth(delta) }
