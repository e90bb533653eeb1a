package figures

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/judge"
	"github.com/swimlab/swimlab/internal/publish/draw/figure"
	"github.com/swimlab/swimlab/internal/text/number"
	"github.com/swimlab/swimlab/internal/text/table"
)

// fillBudgetSummary summarizes a comparison with a budget. Each variant gets one row for the tail latency and one for the mean.
func (c comparison) fillBudgetSummary() table.Table {
	heads := []string{"variant", "outcome", "latency"}
	for _, measure := range append(c.spec.AllCosts(), c.spec.Scored()...) {
		heads = append(heads, c.nameMeasure(measure))
	}
	t := c.newTable(define.SummaryName, c.Plan.Definition.Title, heads)
	t.Caption = c.explainBudgetSummary()
	for _, idea := range c.Ideas {
		tail, mean := "tail", "mean"
		if idea.MeanDelay != nil {
			tail += " " + number.Fixed(idea.VersusDefault[c.spec.Delay].Value, 2)
			mean += " " + number.Fixed(idea.MeanDelay.Value, 2)
		}
		t.Rows = append(t.Rows, c.fillBudgetRow(idea, tail, idea.VersusRival), c.fillBudgetRow(idea, mean, idea.AtEqualMean))
		t.Notes = append(t.Notes, c.explainBudgetOutcome(idea)+c.describeWorstScenarios(idea))
	}
	if c.Plan.Narrowed != nil {
		t.Notes = append(t.Notes, strings.Join(c.Plan.Narrowed, " "))
	}
	return t
}

func (c comparison) fillBudgetRow(idea judge.Standing, latency string, ratios map[string]judge.Estimate) []table.Cell {
	row := []table.Cell{table.Text(idea.Label), table.Text(idea.Outcome), table.Text(latency)}
	for _, cost := range c.spec.AllCosts() {
		row = append(row, formatRatio(idea.VersusDefault, cost, false))
	}
	if c.Settings == nil {
		ratios = idea.VersusDefault
	}
	for i, count := range c.spec.Scored() {
		row = append(row, formatRatio(ratios, count, i < len(c.spec.Counts) && idea.Why == ""))
	}
	return row
}

func (c comparison) explainBudgetSummary() string {
	at, _ := c.Plan.Axes.Find(c.spec.Families)
	ran := fmt.Sprintf("%d of %d scenarios ran.", len(c.Plan.Axes[at].Levels), c.Scenarios)
	if offset := c.Plan.Cells[0].Spec.Run["seed_offset"]; offset != nil {
		ran += fmt.Sprintf(" The seed offset is %v.", offset)
	}
	if c.Settings == nil {
		return fmt.Sprintf("All ratios are to default %s, because some tuned settings have no results. %s", c.Default.Label, ran)
	}
	return fmt.Sprintf("Lower is better. Latency and %s are ratios to default %s. The other columns are ratios to the best "+
		"tuning that is no worse in latency or %s, and compare geometric means of 1 + count. "+
		"A win needs a ratio below %s, and a 95%% confidence interval below 1, in both rows. %s",
		c.nameMeasures(c.spec.AllCosts()), c.Default.Label, c.nameMeasure(c.spec.Budget), number.Fixed(1-c.spec.MinGain, 2), ran)
}

func (c comparison) nameMeasures(measures []string) string {
	names := make([]string, len(measures))
	for i, measure := range measures {
		names[i] = c.nameMeasure(measure)
	}
	return strings.Replace(strings.Join(names, " and "), " and ", ", ", max(len(names)-2, 0))
}

func (c comparison) explainBudgetOutcome(idea judge.Standing) string {
	var text string
	switch idea.Outcome {
	case "not judged":
		text = "not judged, because " + idea.Why
	case "vetoed":
		text = fmt.Sprintf("disqualified with %.0f of %.0f %s, against %.0f for the default",
			idea.Failures, idea.Of, c.nameMeasure(c.spec.Veto), c.Default.Failures)
		if idea.VetoedIn != nil {
			text += fmt.Sprintf(", and too many in %q", idea.VetoedIn[0])
		}
	case "too slow":
		text = "outside the baseline's range, because it is slower than every setting"
	case "too costly":
		text = "outside the baseline's range, because it has more " + c.nameMeasure(c.spec.Budget) + " than every setting"
	case "wins", "wins in part":
		text = "wins on " + c.nameMeasures(idea.BetterIn)
	case "loses":
		text = "loses on " + c.nameMeasures(idea.WorseIn)
	case "mixed":
		text = "wins on " + c.nameMeasures(idea.BetterIn) + ", but loses on " + c.nameMeasures(idea.WorseIn)
	default:
		text = "no clear gain or loss"
	}
	if idea.OutOfRange {
		text += ". It is outside the baseline's range: no setting is both as fast and as cheap, " +
			"so it is compared with slower or costlier settings, which favors the baseline"
	} else if idea.NearEdge {
		text += ". Few settings are both as fast and as cheap, so its baseline may be up to 25% slower and costlier, which favors the baseline"
	}
	return idea.Label + ": " + text + "."
}

func (c comparison) describeWorstScenarios(idea judge.Standing) string {
	if idea.Worst == nil {
		return ""
	}
	count, delay := idea.Worst[0], idea.Worst[1]
	return fmt.Sprintf(" Compared with %s, the main setting in its baseline, its worst scenario is %q (%.1f %s against %.1f), "+
		"and for tail latency %q (%.0f %s against %.0f).",
		count.Setting, count.Scenario, count.Own, c.nameMeasure(count.Measure), count.Baseline,
		delay.Scenario, delay.Own, c.Plan.Units[delay.Measure], delay.Baseline)
}

// drawBudgetedSettings draws the baseline's settings as points, and their best trade-off at the default's cost as a line.
func (c comparison) drawBudgetedSettings() (series []figure.Series, caption string) {
	points := figure.Series{Name: "tuned settings", Key: "level-1", Kind: figure.Points}
	line := figure.Series{Name: "best at the default's " + c.nameMeasure(c.spec.Budget), Key: cmp.Or(c.Default.Style, c.Default.Name), Kind: figure.Line}
	for _, s := range c.Settings {
		if s.Delay != 1 || s.Count != 1 || len(points.X) == 0 { // the default has its own marker
			points.X, points.Y = append(points.X, s.Delay), append(points.Y, s.Count)
		}
		if s.Tuned > 0 {
			line.X, line.Y = append(line.X, s.Delay), append(line.Y, s.Tuned)
		}
	}
	return []figure.Series{points, line}, " Settings below the line have more " + c.nameMeasure(c.spec.Budget) + " than the default."
}
