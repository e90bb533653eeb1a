package figures

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/swimlab/swimlab/internal/lab/judge"
	"github.com/swimlab/swimlab/internal/text/number"
	"github.com/swimlab/swimlab/internal/text/provenance"
)

// intervalWords rewords the name of an interval for a figure. The original is a value in JSON output, so it can't change.
var intervalWords = strings.NewReplacer("95 % interval", "95% CI", " runs", " trials")

// countCellsAtPoint notes, for the caption, how many configurations an expression has at one point.
// An expression with where() may use any number of them.
func (s *sketch) countCellsAtPoint(expression string, cells int) {
	if cells > 1 && strings.Contains(expression, "where(") {
		s.isFiltered = true
		return
	}
	s.cellsAPoint = max(s.cellsAPoint, cells)
}

// caption returns the definition's caption, followed by the number of trials, the meaning of any error bars or bands, and
// the sources of recorded and published values.
func (s *sketch) caption() string {
	r, spec := s.drawer, s.spec
	parts := []string{}
	if spec.Caption != "" {
		parts = append(parts, strings.TrimSuffix(provenance.OneLine(spec.Caption), ".")+".")
	}
	runs := fmt.Sprintf("%d trials", r.Plan.Trials)
	if r.Plan.Trials == 1 {
		runs = "One trial"
	}
	switch {
	case spec.Kind == "map":
		runs = "Coordinates from the first trial"
	case spec.Kind == "cdf" || spec.Kind == "histogram": // which draw every value
		if runs += " in each configuration"; s.cellsAPoint > 1 {
			runs += fmt.Sprintf(", pooled over %d configurations", s.cellsAPoint)
		}
	case s.isFiltered:
		runs += " in each configuration"
	case s.cellsAPoint > 1:
		runs += fmt.Sprintf(" of each of the %d configurations at each point", s.cellsAPoint)
	default:
		runs += " at each point"
	}
	if s.interval != "" {
		runs += ", with the " + intervalWords.Replace(s.interval)
	}
	if s.interval != "" && r.ResamplesGrid() {
		runs += " from resampling the configurations"
	}
	if band := s.band(); band != "" {
		runs += ", with " + band
	}
	parts = append(parts, runs+".")
	describeOmitted := r.DescribeOmitted
	if len(r.Plan.Definition.Labels) > 0 {
		describeOmitted = r.WriteFootnote
	}
	if note := describeOmitted(s.evaluations...); note != "" {
		parts = append(parts, note)
	}
	if isDistribution := spec.Kind == "cdf" || spec.Kind == "histogram"; isDistribution && s.leavesOutEvents() {
		parts = append(parts, "The distribution ends with the slowest event that came.")
	}
	for _, recording := range r.Plan.Recordings() {
		if slices.ContainsFunc(s.cells, func(i int) bool { return r.Plan.Cells[i].Spec.World == recording.World }) {
			parts = append(parts, recording.World+": "+recording.String()+".")
		}
	}
	var labelled, sources []string
	for _, p := range spec.Published {
		source := strings.Replace(p.Known, "digitised", "digitized", 1)
		if p.Source != "" {
			source += ", " + provenance.OneLine(p.Source)
		}
		labelled, sources = append(labelled, upperFirst(p.Label)+": "+source+"."), append(sources, source)
	}
	if len(sources) > 1 && len(slices.Compact(sources)) == 1 {
		labelled = []string{"Published values: " + sources[0] + "."}
	}
	return joinSentences(slices.Concat(parts, labelled, []string{s.note})...)
}

// leavesOutEvents reports whether the figure shows a waiting time whose event sometimes never came.
func (s *sketch) leavesOutEvents() bool {
	return slices.ContainsFunc(s.evaluations, (*judge.Evaluation).LeavesOutEvents)
}

// addNote adds a sentence to the caption, unless it's already there.
func (s *sketch) addNote(sentence string) {
	if !strings.Contains(s.note, sentence) {
		s.note = joinSentences(s.note, sentence)
	}
}

// band describes the shaded band around a curve, such as "the middle 90% of the trials". It returns "" if there is no band.
func (s *sketch) band() string {
	if !s.spec.Shows("band") || s.spec.Kind != "curve" {
		return ""
	}
	low, high := s.spec.Band[0], s.spec.Band[1]
	switch {
	case low == 0 && high == 1:
		return "the range of the trials"
	case math.Abs(low+high-1) < 1e-9:
		return fmt.Sprintf("the middle %.4g%% of the trials", 100*(high-low))
	}
	return fmt.Sprintf("the trials from quantile %s to %s", number.Measured(low, nil), number.Measured(high, nil))
}

func upperFirst(s string) string {
	r, size := utf8.DecodeRuneInString(s)
	return string(unicode.ToUpper(r)) + s[size:]
}
