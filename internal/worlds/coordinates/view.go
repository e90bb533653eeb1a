package coordinates

import (
	"math"
	"slices"
	"time"

	"github.com/swimlab/swimlab/datasets"
	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/quantile"
	"github.com/swimlab/swimlab/vivaldi"
)

// view is an embedding at one instant beside the round trips it should predict.
type view struct {
	*simulation
	embedding
	hosts     *hosts          // without estimated RTTs. Scaling needs every pair, so it uses the simulation's.
	judged    []bool          // who is there and honest; nil for all
	predicted []time.Duration // every pair's, row by row
	sorted    []float64       // relative errors, once somebody wants them
	chosen    *choices        // likewise
	ranked    *failovers
	summary   *datasets.Statistics
}

func (s *simulation) view(e embedding) *view {
	v := &view{simulation: s, embedding: e, hosts: s.hosts.measured(), judged: s.joined}
	if s.honest != nil {
		v.judged = slices.Clone(s.honest)
		for i := range s.joined {
			v.judged[i] = v.judged[i] && s.joined[i]
		}
	}
	return v
}

// predict fills the table of predictions, for measures that look at a pair more than once.
func (v *view) predict() {
	if v.predicted != nil {
		return
	}
	n := v.hosts.n
	if v.table == nil {
		v.table = make([]time.Duration, n*n)
	}
	v.predicted = v.table
	for i := range n {
		for j := range i {
			d := v.Distance(i, j)
			v.predicted[i*n+j], v.predicted[j*n+i] = d, d
		}
	}
}

// missedBy is |predicted−measured|.
func (v *view) missedBy(i, j int, rtt time.Duration) time.Duration {
	miss := v.predicted[i*v.hosts.n+j] - rtt
	return max(miss, -miss) // Abs has a branch, which is taken half of the time
}

// relativeErrors are |predicted−measured|/measured of the measured pairs of some
// nodes, and of them only those to keep, unless keep is nil. The next call overwrites them.
func (v *view) relativeErrors(of []bool, keep func(i, j int) bool) []float64 {
	errs := slices.Grow(v.errors[:0], v.hosts.n*v.hosts.n/2)
	for i := range v.hosts.n {
		if of != nil && !of[i] {
			continue
		}
		rtts := v.hosts.row(i)
		for j := v.hosts.firstPartner(i); j < len(rtts); j++ {
			if rtts[j] == 0 || of != nil && !of[j] || keep != nil && !keep(i, j) {
				continue
			}
			var predicted time.Duration
			if v.predicted != nil {
				predicted = v.predicted[i*len(rtts)+j]
			} else {
				predicted = v.Distance(i, j)
			}
			errs = append(errs, math.Abs(float64(predicted-rtts[j]))/float64(rtts[j]))
		}
	}
	v.errors = errs
	return errs
}

// percentile is NaN without values, which leaves a metric without a value. It reorders them.
func percentile(values []float64, q float64) float64 {
	if len(values) == 0 {
		return math.NaN()
	}
	return quantile.Find(values, q)
}

func median(values []float64) float64 { return percentile(values, 0.5) }

func (v *view) medianRelativeError() float64 {
	if v.sorted != nil {
		return quantile.Of(v.sorted, 0.5)
	}
	return median(v.relativeErrors(v.joined, nil))
}

func (v *view) honestError() float64 { return median(v.relativeErrors(v.judged, nil)) }

func (v *view) sortedErrors() []float64 {
	if v.sorted == nil {
		v.sorted = slices.Clone(v.relativeErrors(v.joined, nil))
		slices.Sort(v.sorted)
	}
	return v.sorted
}

// unseenError is over the pairs that neither node probes.
func (v *view) unseenError() []float64 { return v.reduceUnseenErrors(v.joined, quantile.Median) }

func (v *view) unseenHonestError() []float64 { return v.reduceUnseenErrors(v.judged, quantile.Median) }

func (v *view) unseenHonestErrorP90() []float64 {
	return v.reduceUnseenErrors(v.judged, func(errs []float64) float64 { return quantile.Find(errs, 0.9) })
}

// reduceUnseenErrors takes a statistic of the relative errors among some nodes, over the pairs that neither node probes.
func (v *view) reduceUnseenErrors(of []bool, statistic func([]float64) float64) []float64 {
	n := v.hosts.n
	probed := make([]bool, n*n)
	for i, peers := range v.contacts.everPeers() {
		for _, j := range peers {
			probed[i*n+j], probed[j*n+i] = true, true
		}
	}
	unseen := v.relativeErrors(of, func(i, j int) bool { return !probed[i*n+j] })
	if len(unseen) == 0 {
		return []float64{}
	}
	return []float64{statistic(unseen)}
}

// absoluteErrors are |predicted−measured| of the measured pairs, in ms.
func (v *view) absoluteErrors() []float64 {
	v.predict()
	var errs []float64
	v.hosts.pairs(v.joined, func(i, j int, rtt time.Duration) { errs = append(errs, inMs(v.missedBy(i, j, rtt))) })
	return errs
}

// rmsError is in milliseconds.
func (v *view) rmsError() float64 {
	var sum float64
	errs := v.absoluteErrors()
	for _, e := range errs {
		sum += float64(e * e)
	}
	return math.Sqrt(sum / float64(len(errs)))
}

// nodeError is the median over some nodes of each one's median error to some peers,
// in ms; nil stands for all. The authors' simulator reports a node's error as this
// median.
func (v *view) nodeError(of, to []bool) float64 {
	v.predict()
	var medians []float64
	errs := make([]time.Duration, 0, v.hosts.n)
	for i := range v.hosts.n {
		if of != nil && !of[i] {
			continue
		}
		errs = errs[:0]
		for j, rtt := range v.hosts.row(i) {
			if rtt != 0 && (to == nil || to[j]) {
				errs = append(errs, v.missedBy(i, j, rtt))
			}
		}
		if len(errs) > 0 {
			quantile.Median(errs) // which leaves the two in the middle in their places
			medians = append(medians, quantile.Of([]float64{inMs(errs[(len(errs)-1)/2]), inMs(errs[len(errs)/2])}, 0.5))
		}
	}
	return median(medians)
}

// fresh are those who were not there from the start.
func (v *view) fresh() []bool {
	fresh := make([]bool, len(v.old))
	for i, old := range v.old {
		fresh[i] = !old
	}
	return fresh
}

// displacement is how far some nodes lie from where they were before, in ms: their
// median. A node that was replaced was not there.
func (v *view) displacement(of []bool) float64 {
	var far []float64
	for i, before := range v.before {
		if (of == nil || of[i]) && !v.replaced[i] {
			far = append(far, 1e3*shift(before, v.Coordinate(i)))
		}
	}
	return median(far)
}

// drift is how far the centroid has moved since before, in ms, heights left out.
func (v *view) drift() float64 {
	if v.before == nil { // no round began after run.attack_after
		return math.NaN()
	}
	now := vivaldi.Coordinate{Dimensions: v.config.Space.Dimensions()}
	then := now
	n := float64(v.hosts.n)
	for i, before := range v.before {
		place := v.Coordinate(i)
		for d := range place.Dimensions {
			now.Vec[d] += place.Vec[d] / n
			then.Vec[d] += before.Vec[d] / n
		}
	}
	_, far := between(then, now)
	return 1e3 * far
}

// victimStretch is predicted over measured to the victim of an isolation.
func (v *view) victimStretch() float64 {
	var ratios []float64
	for j := range v.hosts.n {
		if rtt := v.hosts.at(v.liars.victim, j); rtt > 0 && !v.liars.is[j] {
			ratios = append(ratios, float64(v.Distance(v.liars.victim, j))/float64(rtt))
		}
	}
	return median(ratios)
}

// heights are in ms, of the nodes of a region, or of all without one.
func (v *view) heights(region string) []float64 {
	heights := []float64{}
	for i, node := range v.hosts.nodes {
		if region == "" || node.Region == region {
			heights = append(heights, 1e3*v.Coordinate(i).Height)
		}
	}
	return heights
}

// between is the direction from one place to another, and how far that is in
// seconds, heights apart. Places that coincide have no direction; it is 0.
func between(from, to vivaldi.Coordinate) (direction [vivaldi.MaxDimensions]float64, far float64) {
	for d := range to.Dimensions {
		direction[d] = to.Vec[d] - from.Vec[d]
		far += float64(direction[d] * direction[d])
	}
	if far = math.Sqrt(far); far > 0 {
		for d := range to.Dimensions {
			direction[d] /= far
		}
	}
	return direction, far
}

// shift is how far a node went from one place to another, in seconds: across the
// space and up or down.
func shift(from, to vivaldi.Coordinate) float64 {
	_, far := between(from, to)
	return far + math.Abs(to.Height-from.Height)
}

// The grid of relative_error_cdf: 0, 0.005, … 2.
const (
	cdfSteps   = 400
	cdfPerUnit = 200
)

func cdf(sorted []float64) trial.Series {
	s := trial.Series{X: make([]float64, cdfSteps+1), Y: make([]float64, cdfSteps+1)}
	at := 0
	for i := range s.X {
		x := float64(i) / cdfPerUnit
		for at < len(sorted) && sorted[at] <= x {
			at++
		}
		s.X[i], s.Y[i] = x, float64(at)/float64(len(sorted))
	}
	return s
}

func inMs(d time.Duration) float64 { return float64(d) / float64(time.Millisecond) }
