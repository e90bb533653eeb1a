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
func (s *sketch) pooled(l lineCells) ([]float64, error) {
	x, err := judge.Compile(l.line.Value, s.Plan.Definition.Names())
	if err != nil {
		return nil, err
	}
	if !strings.Contains(l.line.Value, "where(") { // which takes only some
		s.cellsAPoint = max(s.cellsAPoint, len(l.cells))
	}
	values, err := s.Evaluate(l.cells, l.fixed).Values(x)
	if len(values) == 0 {
		s.addNote(fmt.Sprintf("%q has no values.", l.label))
	}
	return values, err
}

// drawDistributions draws the share of values at or below each x.
func (s *sketch) drawDistributions() error {
	for _, l := range s.lines() {
		all, err := s.pooled(l)
		if err != nil {
			return err
		}
		series := figure.Series{Name: l.label, Key: l.style, Role: figure.Measured, Kind: figure.Step, Cumulative: true}
		n := len(all)
		stride := max(1, n/distributionPoints)
		for i := range n {
			last := i == n-1 || all[i+1] != all[i]
			if last && (i == n-1 || len(series.X) == 0 || float64(i+1)/float64(n)-series.Y[len(series.Y)-1] >= float64(stride)/float64(n)) {
				series.X, series.Y = append(series.X, all[i]), append(series.Y, float64(i+1)/float64(n))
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
			if all, _ := panel.pooled(l); len(all) > 0 { // Each panel reports its own errors when it is drawn.
				low, high = min(low, all[0]), max(high, all[len(all)-1])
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
		values, err := s.pooled(l)
		if err != nil {
			return err
		}
		series := figure.Series{Name: l.label, Key: l.style, Role: figure.Measured, Kind: figure.Bars}
		counts := make([]float64, bins)
		for _, v := range values {
			counts[min(int((v-low)/width), bins-1)]++
		}
		for b, count := range counts {
			if len(values) == 0 {
				break
			}
			series.X = append(series.X, low+float64((float64(b)+0.5)*width))
			series.Y = append(series.Y, count/float64(len(values)))
		}
		s.series = append(s.series, series)
	}
	return nil
}
