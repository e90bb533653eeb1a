package judge

import (
	"fmt"
	"math"
	"slices"

	"github.com/swimlab/swimlab/internal/lab/run"
)

// A grid that ran once has no seeds to resample. If its definition has the key resample, intervals
// resample the combinations of those axes. The configurations of one combination, such as SWIM's and
// Lifeguard's, are drawn together.

const (
	// An event is rare if less than this share of a sample's combinations saw it.
	rareShare = 0.1
	// unseenEvents is the rule of three: a grid that saw no burst may have that many on average, with 95 % confidence.
	unseenEvents = 3
)

// ResamplesGrid says that intervals resample combinations of axes, and not seeds.
func (r *Evidence) ResamplesGrid() bool {
	return r.Plan.Trials == 1 && len(r.Plan.Definition.Resample) > 0
}

// HasIntervals says whether there is anything to resample.
func (r *Evidence) HasIntervals() bool { return r.Plan.Trials > 1 || r.ResamplesGrid() }

// numberCombinations gives each cell the number of its combination, from 0.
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
	met   []*sample // the samples that statistics were taken of while times was nil
	// raised, if set, has [unseenEvents] more values of unseenSize than were observed.
	raised     *sample
	unseenSize float64
}

// visitDrawn visits each of the sample's trials as often as its combination counts.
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

// combinationsOf lists the combinations of some cells in order, each once.
func (r *Evidence) combinationsOf(cells []int) []int {
	found := make([]int, len(cells))
	for i, cell := range cells {
		found[i] = r.combinations()[cell]
	}
	slices.Sort(found)
	return slices.Compact(found)
}

// intervalsOverGrid is [Evaluation.intervals] for a grid that ran once; values are what evaluate gave. It resamples
// only the combinations that the expression reads. An extreme value, or a sample of one combination, has no interval.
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
	fewest := math.MaxInt // combinations of the smallest sample, which has the degrees of freedom
	for _, s := range whole.met {
		cells, fewest = append(cells, s.cells...), min(fewest, len(e.results.combinationsOf(s.cells)))
	}
	if e.edge || cells == nil || fewest < 2 {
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
		if len(drawn[i]) >= len(all)/2 {
			found[i] = student(values[i], drawn[i], fewest)
		}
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

// widenTo is the interval of a value, which may be nil, widened until it holds the others.
func widenTo(interval *Interval, value float64, others []float64) *Interval {
	wide := Interval{Low: value, High: value}
	if interval != nil {
		wide = *interval
	}
	for _, other := range others {
		wide.Low, wide.High = min(wide.Low, other), max(wide.High, other)
	}
	if wide.Low == wide.High {
		return nil
	}
	return &wide
}

// isRare says that few of the sample's combinations have a value other than 0.
func (s *sample) isRare() bool {
	withEvent := slices.DeleteFunc(slices.Clone(s.cells), func(cell int) bool {
		return !slices.ContainsFunc(s.values(cell, 0), func(v float64) bool { return v != 0 })
	})
	r := s.eval.results
	return float64(len(r.combinationsOf(withEvent)))/float64(len(r.combinationsOf(s.cells))) < rareShare
}

// largestInAnyVariant is the value farthest from 0 in the sample's combinations, at any level of the
// other axes: SWIM's bursts tell how large one of Lifeguard's could be. It is 1 if no trial saw an event.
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
