package coordinates

import (
	"math"
	"time"

	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/quantile"
	"github.com/swimlab/swimlab/vivaldi"
)

// stream judges coordinates that never settle, sample by sample: how wrong each
// prediction was before the sample was learnt, and how far the coordinates that
// applications see moved. All but the curve is of the trial's second half.
type stream struct {
	settled bool
	errors  []float64 // relative
	moved   float64   // seconds
	changes uint64
	between float64              // seconds, from a frame's beginning to its end
	last    []vivaldi.Coordinate // when the frame began

	recent []float64 // errors since the curve's last point
	curve  trial.Series
}

func (t *stream) beginFrame(s *simulation) {
	t.settled = true
	t.last = t.last[:0]
	for _, m := range s.members {
		t.last = append(t.last, m.ApplicationCoordinate())
	}
}

// sampled notes a sample that moved a node's application coordinate. A round trip
// that cannot be true, such as a time-out of 90 s, does not come here: no prediction
// is wrong because of it. One that is refused as an outlier does, or refusing would
// be a way to be right.
func (t *stream) sampled(before, after vivaldi.Coordinate, predicted, rtt time.Duration) {
	if predicted != vivaldi.Unknown {
		e := math.Abs(float64(predicted-rtt)) / float64(rtt)
		t.recent = append(t.recent, e)
		if t.settled {
			t.errors = append(t.errors, e)
		}
	}
	if t.settled && after != before && before.Known() {
		t.changes++
		t.moved += shift(before, after)
	}
}

func (t *stream) endTurn(s *simulation) {
	if s.turn%s.frame == 0 {
		t.endFrame(s)
	}
	if s.isAttackDue() && len(t.recent) > 0 { // The errors stay in recent, so that the next point doesn't change.
		t.addPoint(float64(s.turn) / float64(s.frame))
	}
}

func (t *stream) addPoint(frames float64) {
	t.curve.X, t.curve.Y = append(t.curve.X, frames), append(t.curve.Y, quantile.Median(t.recent))
}

func (t *stream) endFrame(s *simulation) {
	for i, before := range t.last {
		if after := s.members[i].ApplicationCoordinate(); before.Known() && after.Known() {
			t.between += shift(before, after)
		}
	}
	done, total := s.turn/s.frame, s.turns/s.frame
	if done%max(total/100, 1) != 0 || len(t.recent) == 0 {
		return
	}
	t.addPoint(float64(done))
	t.recent = t.recent[:0]
}

// errorAt is a quantile of the errors; nothing without any.
func (t *stream) errorAt(q float64) []float64 {
	if len(t.errors) == 0 {
		return []float64{}
	}
	return []float64{quantile.Find(t.errors, q)}
}

// perFrame is the mean of a sum over nodes and the frames of the second half.
func (v *view) perFrame(sum float64) []float64 {
	total := v.turns / v.frame
	return []float64{sum / float64(max(total/2, 1)*v.hosts.n)}
}

// moves is how far samples move nodes in the last tenth of a trial.
type moves struct {
	wanted, on bool
	from       vivaldi.Coordinate // of the node that samples now
	sum        float64            // seconds
	count      int
}

// refusals counts samples that nodes refused: all, and those of honest nodes since
// the attack began, from honest peers and from liars.
type refusals struct{ all, honest, honestRefused, lies, liesRefused int }

func (r *refusals) count(refused, judged, lie bool) {
	n := 0
	if refused {
		n = 1
	}
	r.all += n
	switch {
	case !judged:
	case lie:
		r.lies++
		r.liesRefused += n
	default:
		r.honest++
		r.honestRefused += n
	}
}

// share of the whole, or nothing where there is no whole.
func share(part, whole int) []float64 {
	if whole == 0 {
		return []float64{}
	}
	return []float64{float64(part) / float64(whole)}
}
