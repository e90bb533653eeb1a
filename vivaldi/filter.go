package vivaldi

import (
	"fmt"
	"math"
	"time"
)

// MaxFilterWindow is the longest history a latency filter keeps of one peer.
const MaxFilterWindow = 64

// FilterConfig is the latency filter's: it replaces a measured round trip by a
// low percentile of the last few to the same peer, because single measurements
// are off by up to three orders of magnitude (Ledlie, Pietzuch, Seltzer, "Stable
// and Accurate Network Coordinates", ICDCS 2006). The zero value is no filter.
type FilterConfig struct {
	// Window is h, how many of a peer's last round trips count, up to
	// [MaxFilterWindow]; 0 and 1 are no filter. Longer ones are steadier and
	// follow a real change later.
	Window int
	// Percentile is p, from 0, the least of the window, to 100, the greatest; 50
	// is the moving median. Of n round trips in ascending order it takes number
	// ⌈n·p/100⌉, counted from 1, the nearest rank: MP(4, 25) is the least of four.
	Percentile float64
	// Peers is how many peers are remembered, at least 1: the memory grows with
	// the peers up to that bound. The peer heard of longest ago is forgotten for a new one.
	Peers int
	// MaxAge is how long a peer may be silent before its old round trips are
	// dropped, because they say little about today's route; 0s keeps them.
	MaxAge time.Duration
}

// MovingPercentile is MP(h, p) for so many peers.
func MovingPercentile(window int, percentile float64, peers int) FilterConfig {
	return FilterConfig{Window: window, Percentile: percentile, Peers: peers}
}

// Validate says whether a filter can run with c. Its error is a *[ConfigError].
func (c FilterConfig) Validate() error {
	switch {
	case c.Window < 0 || c.Window > MaxFilterWindow:
		return &ConfigError{"Filter.Window", c.Window, fmt.Sprintf("0 to %d", MaxFilterWindow)}
	case c.Window <= 1:
		return nil
	case !(c.Percentile >= 0 && c.Percentile <= 100):
		return &ConfigError{"Filter.Percentile", c.Percentile, "a number from 0 to 100"}
	case c.Peers < 1 || c.Peers > MaxPeers:
		return &ConfigError{"Filter.Peers", c.Peers, fmt.Sprintf("1 to %d", MaxPeers)}
	case c.MaxAge < 0:
		return &ConfigError{"Filter.MaxAge", c.MaxAge, "a duration over 0s, or 0s for no limit"}
	}
	return nil
}

// latencyFilter is that of one member. A peer that it remembers costs no allocation.
type latencyFilter[ID comparable] struct {
	config  FilterConfig
	peers   recent[ID]
	windows []window        // one a slot
	samples []time.Duration // Window to a slot, each a ring
}

type window struct{ length, next int32 }

func newLatencyFilter[ID comparable](config FilterConfig) latencyFilter[ID] {
	f := latencyFilter[ID]{config: config}
	if config.Window > 1 {
		f.peers = newRecent[ID](config.Peers)
	}
	return f
}

// add takes a round trip to a peer, measured now by the member's own clock, and
// returns what to make of it.
func (f *latencyFilter[ID]) add(now time.Duration, peer ID, rtt time.Duration) time.Duration {
	size := f.config.Window
	if size <= 1 {
		return rtt
	}
	slot, fresh := f.peers.hear(peer, now, f.config.MaxAge)
	if int(slot) == len(f.windows) {
		f.windows = append(f.windows, window{})
		f.samples = append(f.samples, make([]time.Duration, size)...)
	}
	w := &f.windows[slot]
	if fresh {
		*w = window{}
	}
	ring := f.samples[int(slot)*size : (int(slot)+1)*size]
	ring[w.next] = rtt
	w.next = (w.next + 1) % int32(size)
	w.length = min(w.length+1, int32(size))

	// Insertion sort: windows are short. Until the ring is full its first length
	// places hold the samples; then all do.
	var sorted [MaxFilterWindow]time.Duration
	n := int(w.length)
	for i, sample := range ring[:n] {
		sorted[i] = sample
		settle(sorted[:i+1], i)
	}
	rank := int(math.Ceil(float64(n) * f.config.Percentile / 100))
	return sorted[max(rank, 1)-1]
}
