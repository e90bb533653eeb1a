package detectors

import (
	"math"
	"time"

	"gonum.org/v1/gonum/mathext"

	"github.com/swimlab/swimlab/internal/trial/portable"
)

// timeout says how long a peer may be silent after a heartbeat.
type timeout struct {
	fixed  time.Duration
	z      float64       // φ accrual: so many standard deviations above the mean gap; 0 is off
	margin time.Duration // Chen: α, added to the expected arrival; 0 is off
	period time.Duration
	latest int // so many heartbeats are remembered
}

// learns says whether the time-out is an adaptive one.
func (t timeout) learns() bool { return t.z > 0 || t.margin > 0 }

// first is how long to wait for a member that may not know yet that it is watched. It can take a
// period to find out, another until its next heartbeat, and the time that the messages travel.
func (t timeout) first() time.Duration { return max(t.fixed, 3*t.period) }

// standardDeviations turns a threshold of φ into a time-out: φ is −log10 of the probability
// that a heartbeat comes later than now, with normally distributed gaps (Hayashibara and
// others 2004, §3). The result is positive even for a threshold that only just exceeds lowestPhi.
func standardDeviations(phi float64) float64 {
	return max(portable.Round(-mathext.NormalQuantile(portable.Pow(10, -phi)), 1e6), 1e-6)
}

// lowestPhi is about log10(2). A lower threshold would time out before the mean gap has passed.
const lowestPhi = 0.3

// The adaptive time-outs go by the latest heartbeats. While there are few, the fixed one holds.
const few = 20

// peer is what the adaptive time-outs remember of one other member.
type peer struct {
	last   time.Duration
	number int // the highest, for Chen's estimate
	window
}

// after is when a peer will have been silent for too long, if its heartbeat with a number
// is the last one. A time that isn't after now means that the heartbeat is too old to count.
func (t timeout) after(now time.Duration, number int, p *peer) time.Duration {
	due := now + t.fixed
	switch {
	case t.z > 0:
		if p.last > 0 {
			p.add(now-p.last, t.latest)
		}
		if mean, deviation := p.moments(); len(p.values) >= few {
			// If all gaps are equal, the time-out must still end after the next heartbeat.
			due = now + time.Duration(mean+max(t.z*deviation, 1))*time.Microsecond
		}
	case t.margin > 0:
		// NFD-E: the expected arrival of the next one is the mean of past arrivals, each
		// moved by its number of periods (Chen, Toueg, Aguilera 2002, §6.3). It ignores a
		// heartbeat that was overtaken, and doesn't trust one whose successor is already overdue.
		if number <= p.number {
			return now
		}
		p.number = number
		p.add(now-time.Duration(number)*t.period, t.latest)
		if mean, _ := p.moments(); len(p.values) >= few {
			due = time.Duration(mean)*time.Microsecond + time.Duration(number+1)*t.period + t.margin
		}
	}
	p.last = now
	return due
}

// window has the latest values, in whole microseconds, so that sums are exact.
type window struct {
	values       []int64
	next         int
	sum, squares int64
}

func (w *window) add(v time.Duration, latest int) {
	us := v.Microseconds()
	if len(w.values) < latest {
		w.values = append(w.values, us)
	} else {
		old := w.values[w.next]
		w.sum, w.squares = w.sum-old, w.squares-old*old
		w.values[w.next] = us
		w.next = (w.next + 1) % latest
	}
	w.sum, w.squares = w.sum+us, w.squares+us*us
}

// moments are the mean and the standard deviation, in microseconds.
func (w *window) moments() (mean, deviation float64) {
	n := float64(max(len(w.values), 1))
	mean = float64(w.sum) / n
	return mean, math.Sqrt(max(0, float64(w.squares)/n-float64(mean*mean)))
}
