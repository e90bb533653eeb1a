package judge

import (
	"fmt"
	"math"
	"slices"

	"github.com/swimlab/swimlab/internal/lab/run"
)

// A parameter sweep (a "grid") with one trial per configuration has no seeds to resample. If its definition lists
// axes under the resample key, confidence intervals resample the combinations of those axes' values instead.
// Configurations that share a combination, such as SWIM's and Lifeguard's, are drawn together.

const (
	// An event is rare if less than this share of a sample's combinations saw it.
	rareShare = 0.1
	// unseenEvents comes from the rule of three: if no event was observed, the expected count is below 3 with 95%
	// confidence.
	unseenEvents = 3
)

// ResamplesGrid reports whether confidence intervals resample combinations of axis values instead of seeds.
func (r *Evidence) ResamplesGrid() bool {
	return r.Plan.Trials == 1 && len(r.Plan.Definition.Resample) > 0
}

// HasIntervals reports whether there are enough trials to compute confidence intervals.
func (r *Evidence) HasIntervals() bool { return r.Plan.Trials > 1 || r.ResamplesGrid() }

// numberCombinations groups the configurations that the bootstrap must draw
// together, because they have the same values on all axes under `resample`.
// It returns the ID of each configuration's group (its "combination"),
// counting from 0.
func numberCombinations(p *run.Plan) []int {
	numbers, ofCell := map[string]int{}, make([]int, len(p.Cells))
	for i, cell := range p.Cells {
		var levels []string
		for at, axis := range p.Axes {
			if slices.Contains(p.Definition.Resample, axis.Name) {
				levels = append(levels, cell.Levels[at].Name)
			}
		}
		name := fmt.Sprintf("%q", levels)
		if _, known := numbers[name]; !known {
			numbers[name] = len(numbers)
		}
		ofCell[i] = numbers[name]
	}
	return ofCell
}

// resampledGrid says how often each combination counts in one evaluation.
type resampledGrid struct {
	times []uint16  // by combination; nil counts each once
	met   []*sample // the samples that the expression read while times was nil
	// raised, if set, has [unseenEvents] more values of unseenSize than were observed.
	raised     *sample
	unseenSize float64
}

// visitDrawn calls visit for each trial of s in the bootstrap resample g,
// once for every time that it was drawn. place is an index into s.cells. If g
// has no draws, it visits each trial once, and records that s was read.
func (g *resampledGrid) visitDrawn(s *sample, visit func(place, seed int)) {
	if g.times == nil && !slices.Contains(g.met, s) {
		g.met = append(g.met, s)
	}
	combinations := s.eval.results.combinations()
	for place, cell := range s.cells {
		times := uint16(1)
		if g.times != nil {
			times = g.times[combinations[cell]]
		}
		for range times {
			visit(place, 0)
		}
	}
}

// combinationsOf returns the sorted IDs of the groups that the bootstrap can
// draw from the given configurations. A group ("combination") shares its
// values on all axes under `resample`. For example, with resample: [members],
// SWIM and Lifeguard at three cluster sizes are six configurations but three
// combinations.
func (r *Evidence) combinationsOf(cells []int) []int {
	found := make([]int, len(cells))
	for i, cell := range cells {
		found[i] = r.combinations()[cell]
	}
	slices.Sort(found)
	return slices.Compact(found)
}

// intervalsOverGrid is [Evaluation.resample] for a sweep with one trial per configuration. values are evaluate's
// results without resampling. Only the combinations that the expression reads are resampled. The interval is nil for
// an extreme value, such as a maximum, or if a sample covers only one combination.
func (e *Evaluation) intervalsOverGrid(values []float64, evaluate func() ([]float64, error)) []*Interval {
	found := make([]*Interval, len(values))
	evaluateIn := func(g *resampledGrid, results [][]float64) {
		e.paper = &paper{repetitions: 1, grid: g}
		collect(results, evaluate)
		e.paper = nil
	}
	whole := &resampledGrid{}
	evaluateIn(whole, nil)
	var cells []int
	fewest := math.MaxInt // combinations in the smallest sample
	valued := math.MaxInt // the same for those that have a value, which sets the degrees of freedom
	for _, s := range whole.met {
		cells, fewest = append(cells, s.cells...), min(fewest, len(e.results.combinationsOf(s.cells)))
		withValues := slices.DeleteFunc(slices.Clone(s.cells), func(cell int) bool { return !s.isCounted && len(s.values(cell, 0)) == 0 })
		valued = min(valued, len(e.results.combinationsOf(withValues)))
	}
	if e.skippedGrid = e.edge || cells == nil || fewest < 2; e.skippedGrid {
		return found
	}

	read := e.results.combinationsOf(cells)
	all, drawn := resamplesOf(len(read), mostResamples), make([][]float64, len(values))
	resample := &resampledGrid{times: make([]uint16, len(e.results.Plan.Cells))}
	for _, counts := range all {
		for i, combination := range read {
			resample.times[combination] = counts[i]
		}
		evaluateIn(resample, drawn)
	}
	for i := range found {
		found[i] = e.last.summarize(i, drawn[i], max(valued, 2))
	}

	// Resampling knows only the events that were seen. Where these are rare, most of the true mean
	// can lie in bursts that this grid happened not to have.
	raised := make([][]float64, len(values))
	for _, s := range whole.met {
		if s.isRare() {
			evaluateIn(&resampledGrid{raised: s, unseenSize: s.largestInAnyVariant()}, raised)
		}
	}
	for i := range found {
		found[i] = widenTo(found[i], values[i], raised[i])
	}
	return found
}

// isRare reports whether a metric is nonzero too seldom for the bootstrap
// alone to give a reliable confidence interval: in less than rareShare of the
// combinations of axis values that are resampled.
func (s *sample) isRare() bool {
	withEvent := slices.DeleteFunc(slices.Clone(s.cells), func(cell int) bool {
		return !slices.ContainsFunc(s.values(cell, 0), func(v float64) bool { return v != 0 })
	})
	r := s.eval.results
	return float64(len(r.combinationsOf(withEvent)))/float64(len(r.combinationsOf(s.cells))) < rareShare
}

// largestInAnyVariant estimates how large an unobserved event could be. It returns the value farthest from 0 in any
// configuration that shares a combination with the sample, or 1 if all are 0. For example, SWIM's bursts of false
// positives show how large Lifeguard's could be.
func (s *sample) largestInAnyVariant() float64 {
	r, largest := s.eval.results, 0.0
	own := r.combinationsOf(s.cells)
	for cell, combination := range r.combinations() {
		if _, is := slices.BinarySearch(own, combination); !is || r.Absent[cell] != "" {
			continue
		}
		for _, v := range s.values(cell, 0) {
			if math.Abs(v) > math.Abs(largest) {
				largest = v
			}
		}
	}
	if largest == 0 {
		return 1
	}
	return largest
}
