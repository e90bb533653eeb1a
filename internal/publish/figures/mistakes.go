package figures

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/judge"
	"github.com/swimlab/swimlab/internal/publish/draw/figure"
)

// rejectMistakes returns an error if a figure is certain to be wrong as its author wrote it. An inherited figure, or
// one that is only wrong because of --set, gets [Warnings] instead, because the user may not be able to edit it.
func (r *drawer) rejectMistakes() error {
	d := r.Plan.Definition
	if d.AuthorOf("figures") != d {
		return nil
	}
	mistakes := r.findMistakes()
	if len(mistakes) > 0 && r.Plan.Overridden {
		design, err := judge.DesignOf(r.Plan, d, "")
		if err != nil {
			return err
		}
		written := &drawer{Evidence: design.Published()}
		written.Plan.Units = r.Plan.Units
		original := written.findMistakes()
		maps.DeleteFunc(mistakes, func(key, _ string) bool { return original[key] == "" })
	}
	c := &define.Checker{Definition: d}
	for _, key := range slices.Sorted(maps.Keys(mistakes)) {
		c.Want(false, key, "%s", mistakes[key])
	}
	return c.Err()
}

// findMistakes returns a message for each key of the figures that is wrong.
func (r *drawer) findMistakes() map[string]string {
	mistakes := map[string]string{}
	for i, spec := range r.Plan.Definition.Figures {
		s := r.outline(spec)
		if s == nil {
			continue
		}
		x, y := s.checkAxes((*sketch).checkWrittenUnit)
		if spec.XAxis.Unit != "" && x != nil {
			mistakes[fmt.Sprintf("figures.%d.x_axis.unit", i)] = x[0]
		}
		if spec.YAxis.Unit != "" && y != nil {
			mistakes[fmt.Sprintf("figures.%d.y_axis.unit", i)] = y[0]
		}
		for k, reference := range spec.Reference {
			if s.lacksX(reference) {
				mistakes[fmt.Sprintf("figures.%d.reference.%d.y", i, k)] = fmt.Sprintf("the values of %s are categories, so x has no numeric value; "+
					"write the formula without x, or for durations, set `continuous` to true or false under x_axis to have x in seconds", spec.X)
			}
		}
	}
	return mistakes
}

// otherSizes matches the units of data that aren't one byte, as in kB, MiB/s and kbit/s.
var otherSizes = regexp.MustCompile(`(?i)^([kmg]i?B|[kmg]?(bits?|bps)|(kilo|mega|giga|[kmg])bytes?)\b`)

// checkWrittenUnit is the part of [sketch.compareUnits] that leaves no doubt. It ignores labels and factors.
func (s *sketch) checkWrittenUnit(a figure.Axis, shown, unit string, mayConvert bool) []string {
	if unit == "1" || strings.Contains(shown, "fraction(") {
		return s.warnOfPercentInValues(a.Unit, "", shown)
	}
	isSize := strings.HasPrefix(unit, "bytes")
	isAmount := isSize || unit == "events" || unit == "members"
	if isSize && otherSizes.MatchString(a.Unit) || isAmount && lengthOf(a.Unit) != 0 || a.Unit == "bytes" && lengthOf(unit) != 0 {
		return []string{fmt.Sprintf(wrongUnit, a.Unit, shown, unit)}
	}
	for _, stated := range listStatedUnits(figure.Axis{Unit: a.Unit}) {
		text := s.explainMismatch(stated, shown, unit, mayConvert)
		factors := s.listFactors(lengthOf(unit), lengthOf(stated))
		mayBeRight := factors == nil || slices.Contains(factors, 1) && strings.Contains(shown, "where(") // A period may last a second.
		if text != "" && !mayBeRight {
			return []string{text}
		}
	}
	return nil
}
