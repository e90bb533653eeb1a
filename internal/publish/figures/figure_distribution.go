package figures

import (
	"fmt"
	"math"
	"strings"

	"github.com/swimlab/swimlab/internal/lab/judge"
	"github.com/swimlab/swimlab/internal/publish/draw/figure"
)

const (
	// distributionPoints bounds the points of a drawn distribution function.
	distributionPoints = 400
	defaultBins        = 30
)

// pooled returns the values of a line in order.
func (s *sketch) pooled(l lineCells) (judge.Distribution, error) {
	x, err := judge.Compile(l.line.Value, s.Plan.Definition.Names())
	if err != nil {
		return judge.Distribution{}, err
	}
	if !strings.Contains(l.line.Value, "where(") { // which takes only some
		s.cellsAPoint = max(s.cellsAPoint, len(l.cells))
	}
	all, err := s.Evaluate(l.cells, l.fixed).Distribution(x)
	if len(all.Values) == 0 {
		s.addNote(fmt.Sprintf("%q has no values.", l.label))
	}
	return all, err
}

// drawDistributions draws the share of values at or below each x.
func (s *sketch) drawDistributions() error {
	for _, l := range s.lines() {
		all, err := s.pooled(l)
		if err != nil {
			return err
		}
		series := figure.Series{Name: l.label, Key: l.style, Role: figure.Measured, Kind: figure.Step, Cumulative: true}
		n := len(all.Values)
		stride := max(1, n/distributionPoints)
		for i, value := range all.Values {
			last, share := i == n-1 || all.Values[i+1] != value, all.Ranks[i]/float64(n)
			if last && (i == n-1 || len(series.X) == 0 || share-series.Y[len(series.Y)-1] >= float64(stride)/float64(n)) {
				series.X, series.Y = append(series.X, value), append(series.Y, share)
			}
		}
		s.series = append(s.series, series)
	}
	return nil
}

// rangeOfBins returns the range of the values in this panel, and in all others of the same metric.
func (s *sketch) rangeOfBins() (low, high float64) {
	low, high = math.Inf(1), math.Inf(-1)
	for _, panel := range append([]*sketch{s}, s.panels...) {
		if s.quantityOf(panel.spec.Y[0]) != s.quantityOf(s.spec.Y[0]) {
			continue
		}
		for _, l := range panel.lines() {
			if all, _ := panel.pooled(l); len(all.Values) > 0 { // Each panel reports its own errors when it is drawn.
				low, high = min(low, all.Values[0]), max(high, all.Values[len(all.Values)-1])
			}
		}
	}
	return low, high
}

// drawHistograms draws the share of values in each of evenly wide bins, which all lines and all panels of one metric share.
func (s *sketch) drawHistograms() error {
	low, high := s.rangeOfBins()
	bins := s.spec.Bins
	if bins <= 0 {
		bins = defaultBins
	}
	width := (high - low) / float64(bins)
	if width <= 0 || math.IsInf(width, 0) {
		width = 1
	}
	for _, l := range s.lines() {
		all, err := s.pooled(l)
		if err != nil {
			return err
		}
		series := figure.Series{Name: l.label, Key: l.style, Role: figure.Measured, Kind: figure.Bars}
		counts, below := make([]float64, bins), 0.0
		for i, v := range all.Values {
			counts[min(int((v-low)/width), bins-1)] += all.Ranks[i] - below
			below = all.Ranks[i]
		}
		for b, count := range counts {
			if len(all.Values) == 0 {
				break
			}
			series.X = append(series.X, low+float64((float64(b)+0.5)*width))
			series.Y = append(series.Y, count/float64(len(all.Values)))
		}
		s.series = append(s.series, series)
	}
	return nil
}
