package lab

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/text/number"
)

// CostOfMeasures says that trials with a plan's parameters are stored, that they do not serve because
// its list of measures is another, and how many more trials run for that. It is empty otherwise.
func (l *Lab) CostOfMeasures(p *run.Plan) (string, error) {
	former := l.formerMeasures(p)
	if former == nil {
		return "", nil
	}
	d := *p.Definition
	d.Measure = former
	plain := *l.Runner
	plain.Overrides = slices.DeleteFunc(slices.Clone(l.Overrides), func(o define.Override) bool { return o.Key == "measure" })
	cheaper, err := plain.Lookup(&d)
	if err != nil {
		return "", nil // those measures are none of its worlds, so there is nothing to save
	}
	now, err := l.SizeOf(p)
	if err != nil {
		return "", err
	}
	before, err := l.SizeOf(cheaper)
	if err != nil || before.Pending >= now.Pending {
		return "", err
	}
	why := "they have a different list of metrics"
	if added := slices.DeleteFunc(slices.Clone(p.Definition.Measure), func(name string) bool { return slices.Contains(former, name) }); len(added) > 0 {
		why = "they did not measure " + strings.Join(added, " and ")
	}
	count := func(n int) string { return number.Grouped(strconv.Itoa(n)) }
	return fmt.Sprintf("%s: the stored trials cannot be reused, because %s. Trials to run: %s; with `measure: [%s]` it would be %s",
		d.Address(), why, count(now.Pending), strings.Join(former, ", "), count(before.Pending)), nil
}

// formerMeasures guesses the list of measures that a plan's cells are stored with, where they are not with
// its own: that of a base, or its own without one measure or without the last ones. It is nil if none fits.
func (l *Lab) formerMeasures(p *run.Plan) []string {
	own := p.Definition.Measure
	var guesses [][]string
	for base := p.Definition.Base(); base != nil; base = base.Base() {
		guesses = append(guesses, base.Measure)
	}
	for i := range slices.Backward(own) {
		guesses = append(guesses, slices.Delete(slices.Clone(own), i, i+1), own[:i])
	}
	const probes = 8 // of a large grid
	for i := 0; i < len(p.Cells); i += 1 + len(p.Cells)/probes {
		c := p.Cells[i]
		if c.Source != run.Computed || l.HasTrialsWith(p, c, own) {
			continue
		}
		for _, guess := range guesses {
			if len(guess) > 0 && l.HasTrialsWith(p, c, guess) {
				return guess
			}
		}
	}
	return nil
}
