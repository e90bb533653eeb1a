package sim

import (
	"math"
	"slices"
	"time"
)

// clock is a member's own, once it goes wrong. A member without one has the trial's time.
type clock struct {
	since time.Duration // when it was last changed
	shows time.Duration // and what it showed then
	speed float64       // 1 is right; 0 stands still, on a machine that sleeps

	speeds []float64 // of the faults that last
}

// time is what a member's clock shows.
func (m *member) time(now time.Duration) time.Duration {
	if m.clock == nil {
		return now
	}
	return m.clock.shows + time.Duration(float64(now-m.clock.since)*m.clock.speed)
}

// when is the instant at which a member's clock will show a time.
func (m *member) when(shows, now time.Duration) time.Duration {
	if m.clock == nil || shows == never {
		return shows
	}
	left := float64(shows-m.time(now)) / m.clock.speed
	switch {
	case shows <= m.time(now):
		return now
	case m.clock.speed == 0 || left > float64(never-now-1):
		return never
	}
	return now + time.Duration(math.Ceil(left))
}

// disturb has a member's clock jump, and run at a speed until end is called. Where faults overlap,
// their speeds multiply.
func (c *Cluster) disturb(id uint32, jump time.Duration, speed float64) (end func()) {
	m := &c.members[id]
	set := func(jump time.Duration, speeds []float64) {
		now := clock{since: c.now, shows: m.time(c.now) + jump, speed: 1, speeds: speeds}
		for _, s := range speeds {
			now.speed *= s
		}
		m.clock = &now
		if m.up {
			c.schedule(id)
		}
	}
	if m.clock == nil {
		m.clock = &clock{since: c.now, shows: c.now, speed: 1}
	}
	set(jump, append(m.clock.speeds, speed))
	return func() {
		at := slices.Index(m.clock.speeds, speed)
		set(0, slices.Delete(m.clock.speeds, at, at+1))
	}
}
