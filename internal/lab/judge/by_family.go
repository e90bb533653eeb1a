package judge

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/run"
)

// Row holds one metric in one scenario, for a comparison that scores each scenario ("family") separately. Its maps
// are keyed by variant, and omit variants that have no value.
type Row struct {
	define.Criterion
	Means  map[string]float64
	Ratios map[string]Estimate // each variant's mean divided by the default's
	// Best is the baseline setting with the lowest mean, even if another scenario vetoes it. It is zero unless all
	// settings ran.
	Best         define.Level
	RatiosToBest map[string]Estimate
	// Vetoes is true if a bad result in this row disqualifies a variant. That applies to the error metric in scenarios
	// without malicious nodes.
	Vetoes bool

	samples map[string]*sample
}

// compareByFamily compares each extension with the baseline's default, scenario by scenario. If there are no
// extensions, it compares the baseline's other settings instead.
func (c *contest) compareByFamily() (all Standings, err error) {
	for _, criterion := range c.listCriteria() {
		row, err := c.measureRow(criterion)
		if err != nil {
			return all, err
		}
		all.Rows = append(all.Rows, row)
	}
	var settings []Standing
	for _, variant := range c.listLevels(c.Variants) {
		switch {
		case variant.Name == c.Rival[0]:
			all.Default.Level = variant
		case slices.Contains(c.Rival, variant.Name):
			settings = append(settings, c.judgeByFamily(variant, all.Rows))
		default:
			all.Ideas = append(all.Ideas, c.judgeByFamily(variant, all.Rows))
		}
	}
	if all.Ideas == nil {
		all.Ideas = settings
	}
	all.Rows = slices.DeleteFunc(all.Rows, func(row Row) bool { return len(row.Ratios) == 0 })
	return all, nil
}

// listLevels returns the values that this run uses for an axis, which must be
// the comparison's axis of variants or of scenarios.
func (c *contest) listLevels(axis string) []define.Level {
	axes := c.eval.results.Plan.Axes
	at, _ := axes.Find(axis) // CompareIdeas has found it
	return axes[at].Levels
}

// listCriteria returns the error metric in each scenario, followed by the criteria under the also key. It includes
// scenarios that --set or an extending definition dropped, so that a variant can't win by leaving one out.
func (c *contest) listCriteria() (criteria []define.Criterion) {
	families := c.listLevels(c.Families)
	for d := c.eval.results.Plan.Definition; d != nil && d.Comparison.Scores(); d = d.Base() {
		if at, err := d.Axes.Find(c.Families); err == nil {
			families = slices.Concat(families, d.Axes[at].Levels)
		}
	}
	for _, family := range families {
		if !slices.ContainsFunc(criteria, func(known define.Criterion) bool { return known.Family == family.Name }) {
			criteria = append(criteria, define.Criterion{Label: family.Label, Measure: c.Error, Family: family.Name})
		}
	}
	return append(criteria, c.Also...)
}

// measureRow computes one row of a benchmark suite's summary: each variant's
// mean of one metric in one scenario, and its ratios to the baseline's
// default and best settings.
func (c *contest) measureRow(criterion define.Criterion) (Row, error) {
	p := c.eval.results.Plan
	row := Row{Criterion: criterion, Means: map[string]float64{}, samples: map[string]*sample{}}
	var settings []define.Level
	for _, variant := range c.variants {
		cells := p.Match(variant.Cells, map[string][]string{c.Families: {row.Family}})
		if len(cells) == 0 || !p.Cells[cells[0]].Measures(row.Measure) {
			continue
		}
		s := newSample(c.eval, row.Measure, cells)
		value, err := mean(s, nil)
		if variant.Name == c.Rival[0] && !slices.Contains(c.Also, criterion) {
			if excusable(err) {
				return row, c.explainEmptyError(p.Cells[cells[0]])
			}
			row.Vetoes = !p.Cells[cells[0]].HasLiars()
		}
		if excusable(err) {
			continue
		} else if err != nil {
			return row, err
		}
		row.samples[variant.Name], row.Means[variant.Name] = s, value
		if slices.Contains(c.Rival, variant.Name) {
			settings = append(settings, variant.Level)
		}
	}
	if len(settings) == len(c.Rival) {
		row.Best = slices.MinFunc(settings, func(a, b define.Level) int { return cmp.Compare(row.Means[a.Name], row.Means[b.Name]) })
	}
	row.Ratios, row.RatiosToBest = c.compareVariants(row, c.Rival[0]), c.compareVariants(row, row.Best.Name)
	return row, nil
}

// explainEmptyError tells the user what to change when the default variant ran, but its error metric has no value.
func (c *contest) explainEmptyError(cell run.Cell) error {
	advice := "; choose a metric that has a value in every scenario"
	if strings.HasPrefix(c.Error, "unseen_") {
		advice = ": every pair of hosts can be sampled, so no pair is unseen; " +
			"set system.pattern to fixed, with far fewer system.neighbours than hosts"
	}
	return fmt.Errorf("%s has no value in %s%s", c.Error, c.eval.results.Plan.Name(cell), advice)
}

// compareVariants returns each variant's mean in row divided by that of the
// baseline setting named rival. It omits variants whose ratio can't be
// computed.
func (c *contest) compareVariants(row Row, rival string) map[string]Estimate {
	ratios := map[string]Estimate{}
	for _, variant := range c.variants {
		if ratio, has := c.compareMeans(row, variant.Name, rival); has {
			ratios[variant.Name] = ratio
		}
	}
	return ratios
}

// compareMeans divides one variant's mean by another's. The interval resamples paired seeds.
func (c *contest) compareMeans(row Row, variant, rival string) (ratio Estimate, has bool) {
	if row.samples[variant] == nil || row.Means[rival] == 0 {
		return ratio, false
	}
	read := func(s *sample) (float64, error) { return measured{name: "mean", of: mean}.take(s, nil) }
	found, err := c.eval.estimate(&Expression{span: notNegative, signedSpan: anyNumber, isQuotient: true}, func() ([]float64, error) {
		own, err := read(row.samples[variant])
		usual, other := read(row.samples[rival])
		return []float64{own / usual}, cmp.Or(err, other)
	})
	return append(found, ratio)[0], err == nil
}

// judgeByFamily lists the rows in which a variant is better or worse than the default, and derives its outcome.
func (c *contest) judgeByFamily(variant define.Level, rows []Row) Standing {
	s, ties := Standing{Level: variant}, true
	for _, row := range rows {
		ratio, has := row.Ratios[s.Name]
		low, high := ratio.Ends()
		switch {
		case !has:
			s.NotRun = append(s.NotRun, row.Label)
			continue
		case row.Vetoes && ratio.Value > 1+c.Margin:
			s.VetoedIn = append(s.VetoedIn, row.Label)
		case low > 1 && ratio.Value > 1+c.Tie:
			s.WorseIn = append(s.WorseIn, row.Label)
		case c.isGain(ratio):
			s.BetterIn = append(s.BetterIn, row.Label)
			if versusBest, has := row.RatiosToBest[s.Name]; has && c.isGain(versusBest) {
				s.BestIn = append(s.BestIn, row.Label)
			}
		}
		ties = ties && low >= 1-c.Tie && high <= 1+c.Tie
	}
	c.decideOutcome(&s, c.findObstacle(s, len(rows)), s.BetterIn != nil, s.WorseIn != nil)
	if s.Outcome == "unclear" && ties {
		s.Outcome = "ties"
	} else if s.Outcome == "wins" && s.NotRun != nil {
		s.Outcome = "wins in part"
	}
	return s
}

// isGain reports whether a ratio to the baseline shows a real improvement:
// its whole confidence interval is below 1, and its value is too low to count
// as a tie.
func (c *contest) isGain(ratio Estimate) bool {
	_, high := ratio.Ends()
	return high < 1 && ratio.Value < 1-c.Tie
}

// findObstacle returns the reason why a variant can't be scored, such as a veto, or nil if it can.
func (c *contest) findObstacle(s Standing, criteria int) error {
	if err := checkSameTask(s.Level, c.Fixed); err != nil {
		return err
	}
	switch {
	case len(s.NotRun) == criteria:
		return fmt.Errorf("%s has no value of %s in these scenarios", s.Label, c.Error)
	case s.VetoedIn != nil && c.eval.results.Plan.Trials >= leastJudgedSeeds: // a single trial can pass the margin by chance
		return errVetoed
	}
	return nil
}

// checkSameTask returns an error if a variant sets one of the fixed keys, and so doesn't face the same test as the baseline.
func checkSameTask(s define.Level, fixed []string) error {
	for _, path := range slices.Sorted(maps.Keys(s.Set)) {
		overlaps := func(fixed string) bool {
			return strings.HasPrefix(path+".", fixed+".") || strings.HasPrefix(fixed, path+".")
		}
		if slices.ContainsFunc(fixed, overlaps) {
			return fmt.Errorf("%s changes the task by %s; set that for all variants, or in a scenario", s.Label, path)
		}
	}
	return nil
}
