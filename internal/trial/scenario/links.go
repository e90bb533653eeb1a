package scenario

import (
	"encoding/json"
	"math/rand/v2"
	"slices"
	"time"
)

// Links is the network at work: what becomes of messages, the same in every world.
type Links struct {
	Network
	// InForce are the rules that hold now, oldest first.
	InForce []*Rule
	Rng     *rand.Rand `json:"-"`
	// Way is how long a message takes from one member to another; nil is Latency.
	Way func(from, to uint32) time.Duration `json:"-"`
	// Leaks is the share of messages that the way from one member to another loses; nil is none.
	Leaks func(from, to uint32) float64 `json:"-"`
}

// Rule has some rules hold from now on and others no longer.
func (l *Links) Rule(begin, end []*Rule) {
	var rules []*Rule // others may read the old ones
	for _, r := range l.InForce {
		if !slices.Contains(end, r) {
			rules = append(rules, r)
		}
	}
	l.InForce = append(rules, begin...)
}

// Weighs says whether the size of a datagram matters.
func (l *Links) Weighs() bool {
	return slices.ContainsFunc(l.InForce, func(r *Rule) bool { return r.LargerThan > 0 })
}

// Datagram draws how long a datagram of a size takes, and a copy that the network makes of it;
// [Never] without one. If it does not arrive, lost says why.
func (l *Links) Datagram(from, to uint32, bytes int) (takes, again time.Duration, lost string) {
	if l.Loss > 0 && l.Rng.Float64() < float64(l.Loss) {
		return 0, 0, "lost on the way"
	}
	if l.Leaks != nil {
		if share := l.Leaks(from, to); share > 0 && l.Rng.Float64() < share {
			return 0, 0, "lost on a link that loses messages in the dataset"
		}
	}
	copies := float64(l.Duplicate)
	for _, r := range l.InForce {
		if !r.Applies(from, to) {
			continue
		}
		if bytes > r.LargerThan || r.LargerThan == 0 {
			if r.Block == Everything || r.Block == Datagrams || r.Lose >= 1 || r.Lose > 0 && l.Rng.Float64() < float64(r.Lose) {
				return 0, 0, r.Why
			}
		}
		copies += float64(float64(r.Duplicate) * (1 - copies))
	}
	takes, again = l.Travel(from, to), Never
	if copies > 0 && l.Rng.Float64() < copies {
		again = l.Travel(from, to)
	}
	return takes, again, ""
}

// MayLose reports whether the network can lose a segment now.
func (l *Links) MayLose() bool {
	return l.Loss > 0 || l.Leaks != nil || slices.ContainsFunc(l.InForce, func(r *Rule) bool { return r.Lose > 0 })
}

// LosesSegment draws whether a segment of a stream is lost. Rules about large datagrams spare it.
func (l *Links) LosesSegment(from, to uint32) bool {
	arrives := 1 - float64(l.Loss)
	if l.Leaks != nil {
		arrives *= 1 - l.Leaks(from, to)
	}
	for _, r := range l.InForce {
		if r.Lose > 0 && r.LargerThan == 0 && r.Applies(from, to) {
			arrives *= 1 - float64(r.Lose)
		}
	}
	return arrives < 1 && l.Rng.Float64() >= arrives
}

// Travel draws the delay of a message that arrives.
func (l *Links) Travel(from, to uint32) time.Duration {
	var d time.Duration
	if l.Way != nil {
		d = l.Way(from, to)
	} else {
		d = l.Latency.Sample(l.Rng)
	}
	if !l.Jitter.Zero() {
		d += l.Jitter.Sample(l.Rng)
	}
	if l.Reorder > 0 && l.Rng.Float64() < float64(l.Reorder) {
		d += l.ReorderDelay.Sample(l.Rng)
	}
	for _, r := range l.InForce {
		if (r.Delay.Zero() && r.Reorder == 0) || !r.Applies(from, to) {
			continue
		}
		d += r.Delay.Sample(l.Rng)
		if r.Reorder > 0 && l.Rng.Float64() < float64(r.Reorder) {
			d += r.ReorderDelay.Sample(l.Rng)
		}
	}
	return d
}

// Stream says why no stream works that one member opens to another; nothing if it does.
func (l *Links) Stream(opener, other uint32) (blocked string) {
	for _, r := range l.InForce {
		if r.Block == Everything && (r.Applies(opener, other) || r.Applies(other, opener)) || r.Block == Connections && r.Applies(opener, other) {
			return r.Why
		}
	}
	return ""
}

// MarshalJSON is for the way to another process.
func (d Distribution) MarshalJSON() ([]byte, error) {
	return json.Marshal([3]float64{float64(d.kind), d.a, d.b})
}

// UnmarshalJSON reads what MarshalJSON writes.
func (d *Distribution) UnmarshalJSON(b []byte) error {
	var x [3]float64
	err := json.Unmarshal(b, &x)
	*d = Distribution{distributionKind(x[0]), x[1], x[2]}
	return err
}
