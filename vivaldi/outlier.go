package vivaldi

import (
	"fmt"
	"slices"
	"time"
)

// MaxOutlierWindow is the longest memory of springs that an [OutlierConfig] may
// ask for.
const MaxOutlierWindow = 10_000

// OutlierConfig is the refusal of outliers: a sample whose spring is off by many
// times what the member's springs usually are off by moves nothing. It is our own,
// against peers that lie about where they are or hold their replies back
// (attacks2006), and local: nothing is asked of anybody. The zero value refuses
// none.
//
// If most of a member's springs are off, its median grows with what is refused, and
// after half a window it can move again. A minority of peers that disagrees with the
// rest stays refused, even if it is honest and the member is the one that is wrong.
// A wrong place can fit most distant peers, so a member can refuse its own data
// center indefinitely, while its error estimate stays low. Leave the filter off among
// trusted hosts in data centers.
type OutlierConfig struct {
	// Multiple is how many times the median a spring may be off by; 0 refuses
	// none.
	Multiple float64
	// Window is of how many of the last samples, refused ones among them, the
	// median is taken, up to [MaxOutlierWindow]. Until so many were seen nothing is
	// refused.
	Window int
}

// RefuseOutliers refuses what is off by so many times the median of the last so
// many samples.
func RefuseOutliers(multiple float64, window int) OutlierConfig {
	return OutlierConfig{Multiple: multiple, Window: window}
}

// Validate says whether a member can run with c. Its error is a *[ConfigError].
func (c OutlierConfig) Validate() error {
	switch {
	case !(c.Multiple >= 0 && c.Multiple <= 1e6):
		return &ConfigError{"Outliers.Multiple", c.Multiple, "a multiple of the median, such as 5, or 0"}
	case c.Multiple > 0 && (c.Window < 1 || c.Window > MaxOutlierWindow):
		return &ConfigError{"Outliers.Window", c.Window, fmt.Sprintf("1 to %d", MaxOutlierWindow)}
	}
	return nil
}

// outliers is a member's memory of how far off its last springs were.
type outliers struct {
	config OutlierConfig
	off    []time.Duration // of the last samples, a ring
	next   int
	sorted []time.Duration // the same
}

func newOutliers(config OutlierConfig) outliers {
	o := outliers{config: config}
	if config.Multiple > 0 {
		o.off = make([]time.Duration, 0, config.Window)
		o.sorted = make([]time.Duration, 0, config.Window)
	}
	return o
}

// isOutlier says whether a spring that is off by so much is an outlier, and
// remembers it.
func (o *outliers) isOutlier(off time.Duration) bool {
	if len(o.off) < o.config.Window {
		o.off, o.sorted = append(o.off, off), append(o.sorted, off)
		settle(o.sorted, len(o.sorted)-1)
		return false
	}
	out := float64(off) > o.config.Multiple*float64(o.sorted[len(o.sorted)/2])
	at := slices.Index(o.sorted, o.off[o.next])
	o.off[o.next], o.sorted[at] = off, off
	settle(o.sorted, at)
	o.next = (o.next + 1) % o.config.Window
	return out
}

// settle sorts a list in which one value is out of its place.
func settle(list []time.Duration, at int) {
	value := list[at]
	for ; at > 0 && list[at-1] > value; at-- {
		list[at] = list[at-1]
	}
	for ; at+1 < len(list) && list[at+1] < value; at++ {
		list[at] = list[at+1]
	}
	list[at] = value
}

// reset forgets all springs, as when the member is put somewhere else.
func (o *outliers) reset() { o.off, o.sorted, o.next = o.off[:0], o.sorted[:0], 0 }
