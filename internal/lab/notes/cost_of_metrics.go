package notes

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/text/number"
)

// CostOfMeasures explains to the user that changing the list of metrics prevents the reuse of existing trials, and
// how many trials must run as a result. It returns "" if the list costs no extra trials.
func CostOfMeasures(runner *run.Runner, p *run.Plan) (string, error) {
	former := formerMeasures(runner, p)
	if former == nil {
		return "", nil
	}
	d := *p.Definition
	d.Measure = former
	plain := p.Request
	plain.Overrides = slices.DeleteFunc(slices.Clone(plain.Overrides), func(o define.Override) bool { return o.Key == "measure" })
	cheaper, err := runner.Lookup(&d, plain)
	if err != nil {
		return "", nil // the old metrics aren't valid for this plan, so there is nothing to suggest
	}
	now, err := runner.CountPending(p)
	if err != nil {
		return "", err
	}
	before, err := runner.CountPending(cheaper)
	if err != nil || before >= now {
		return "", err
	}
	why := "they have a different list of metrics"
	if added := slices.DeleteFunc(slices.Clone(p.Definition.Measure), func(name string) bool { return slices.Contains(former, name) }); len(added) > 0 {
		why = "they did not measure " + strings.Join(added, " and ")
	}
	count := func(n int) string { return number.Grouped(strconv.Itoa(n)) }
	return fmt.Sprintf("%s: the stored trials cannot be reused, because %s. Trials to run: %s; with `measure: [%s]` it would be %s",
		d.Address(), why, count(now), strings.Join(former, ", "), count(before)), nil
}

// formerMeasures looks for another list of metrics under which a plan's missing trials are already stored, or
// returns nil. It tries the lists of the definitions that the plan extends, and the plan's own list with one metric
// or the last few removed.
func formerMeasures(runner *run.Runner, p *run.Plan) []string {
	own := p.Definition.Measure
	var guesses [][]string
	for base := p.Definition.Base(); base != nil; base = base.Base() {
		guesses = append(guesses, base.Measure)
	}
	for i := range slices.Backward(own) {
		guesses = append(guesses, slices.Delete(slices.Clone(own), i, i+1), own[:i])
	}
	const probes = 8 // check at most this many configurations
	for i := 0; i < len(p.Cells); i += 1 + len(p.Cells)/probes {
		c := p.Cells[i]
		if c.Source != run.Computed || runner.HasTrialsWith(p, c, own) {
			continue
		}
		for _, guess := range guesses {
			if len(guess) > 0 && runner.HasTrialsWith(p, c, guess) {
				return guess
			}
		}
	}
	return nil
}
