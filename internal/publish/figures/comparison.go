package figures

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/judge"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/publish/draw/figure"
	"github.com/swimlab/swimlab/internal/text/number"
	"github.com/swimlab/swimlab/internal/text/provenance"
	"github.com/swimlab/swimlab/internal/text/table"
	"github.com/swimlab/swimlab/internal/trial"
)

// comparison builds the tables and the figure of a benchmark suite, which is a definition with a `comparison` section.
type comparison struct {
	*drawer
	judge.Standings
	spec *define.ComparisonSpec
}

// addComparison adds a benchmark suite's results to o. The summary table and its figure go first, and the tables by scenario
// go last. It does nothing for other experiments.
func (r *drawer) addComparison(o *Outcome) error {
	d := r.Plan.Definition
	if d.Comparison == nil {
		return nil
	}
	standings, err := r.CompareIdeas()
	if err == nil && len(standings.Ideas) == 0 {
		err = &run.NotRun{Reason: "every variant is a baseline setting, so there is nothing to compare"}
	}
	if notRun, absent := errors.AsType[*run.NotRun](err); absent {
		r.missing[ArtifactName(d, define.SummaryName, nil)] = notRun.Reason
		return nil
	} else if err != nil {
		return d.Blame("comparison", "%v", err)
	}
	c := comparison{r, standings, d.Comparison}
	fillTables, draw := c.fillTablesAtEqualDelay, c.drawTradeOff
	if c.spec.IsByFamily() {
		fillTables, draw = c.fillTablesByFamily, c.drawRatios
	}
	summary, details, err := fillTables()
	if err != nil {
		return d.Blame("comparison", "%v", err)
	}
	if c.SuiteChanges != nil {
		summary.Notes = slices.Insert(summary.Notes, 0, "Warning: this run changes the benchmark suite ("+strings.Join(c.SuiteChanges, ", ")+
			"), so a variant can only win in part. Top-level keys and --set apply to the baseline too.")
	}
	o.Tables = slices.Concat([]Drawing[table.Table]{c.wrapTable(summary)}, o.Tables, details)
	drawn, err := draw()
	o.Figures = slices.Insert(o.Figures, 0, drawn)
	return errors.Join(err, summary.Validate())
}

func (c comparison) fillTablesAtEqualDelay() (summary table.Table, details []Drawing[table.Table], err error) {
	for _, measure := range c.spec.Detailed() {
		detail, _, err := c.table(c.defineTableByFamily(measure))
		if err != nil {
			return summary, nil, err
		}
		details = append(details, detail)
	}
	if c.spec.Budget != "" {
		return c.fillBudgetSummary(), details, nil
	}
	return c.fillSummary(), details, nil
}

func (c comparison) newTable(name, title string, heads []string) table.Table {
	t := table.New(ArtifactName(c.Plan.Definition, name, nil), heads...)
	t.Title, t.Provenance = provenance.OneLine(title), c.provenance(c.Plan.All())
	return t
}

func (c comparison) wrapTable(t table.Table) Drawing[table.Table] {
	t.Title, t.Caption = c.describeChanges(c.tableHeading(define.TableSpec{Name: define.SummaryName, Title: t.Title, Caption: t.Caption}))
	c.addInheritedNote(&t, "comparison")
	return Drawing[table.Table]{Name: t.ID, What: t, Cells: c.Plan.All()}
}

// newIdeaSeries returns an empty series with the label and style of the candidate c.Ideas[place].
func (c comparison) newIdeaSeries(place int) figure.Series {
	styles := []string{"level-2", "level-5", "level-6", "lha-probe", "synthetic-internet"} // distinct from each other and from the baseline
	idea := c.Ideas[place]
	return figure.Series{
		Name: idea.Label + " (" + idea.Outcome + ")", Key: cmp.Or(idea.Style, styles[place%len(styles)]), Kind: figure.Points,
	}
}

func (c comparison) nameMeasure(measure string) string {
	return spoken(trial.Measure{Name: measure, Unit: c.Plan.Units[measure]})
}

func (c comparison) nameTail() string {
	return fmt.Sprintf("%s %% quantile of %s time", number.Exact(100*c.spec.Quantile), c.nameMeasure(c.spec.Delay))
}

func formatPercent(share float64) string { return fmt.Sprintf("%.4g", 100*share) }

func formatRatio(ratios map[string]judge.Estimate, measure string, withInterval bool) table.Cell {
	ratio, has := ratios[measure]
	switch {
	case !has:
		return table.Text("–")
	case ratio.Interval == nil || !withInterval:
		return table.Fixed(ratio.Value, 2)
	}
	return table.Text(number.Fixed(ratio.Value, 2) + " " + ratio.Interval.Text(new(2)))
}

func (c comparison) fillSummary() table.Table {
	heads := []string{"idea", "outcome"}
	for _, count := range c.spec.Counts {
		heads = append(heads, c.nameMeasure(count))
	}
	heads = append(heads, c.nameMeasure(c.spec.Veto), "tail")
	for _, cost := range c.spec.Costs {
		heads = append(heads, c.nameMeasure(cost))
	}
	t := c.newTable(define.SummaryName, c.Plan.Definition.Title, heads)
	t.Caption = c.explainSummary()
	for _, idea := range c.Ideas {
		row, ratios := []table.Cell{table.Text(idea.Label), table.Text(idea.Outcome)}, idea.VersusRival
		if c.Settings == nil {
			ratios = idea.VersusDefault
		}
		for _, count := range c.spec.Counts {
			row = append(row, formatRatio(ratios, count, true))
		}
		row = append(row, table.Fixed(idea.Failures, 0))
		for _, measure := range append([]string{c.spec.Delay}, c.spec.Costs...) {
			row = append(row, formatRatio(idea.VersusDefault, measure, false))
		}
		t.Rows = append(t.Rows, row)
		if idea.VetoedIn != nil {
			t.Notes = append(t.Notes, fmt.Sprintf(
				"%s is over %s percentage points above the default in %s, in %d of the scenarios, first in %q.",
				idea.Label, formatPercent(c.spec.FamilyMargin), c.nameMeasure(c.spec.Veto), len(idea.VetoedIn), idea.VetoedIn[0]))
		}
		if note := "Not judged: " + idea.Why + "."; idea.Why != "" && !slices.Contains(t.Notes, note) {
			t.Notes = append(t.Notes, note)
		}
	}
	if c.Plan.Narrowed != nil {
		t.Notes = append(t.Notes, strings.Join(c.Plan.Narrowed, " "))
	}
	return t
}

func (c comparison) explainSummary() string {
	var counts []string
	for _, count := range c.spec.Counts {
		counts = append(counts, c.nameMeasure(count))
	}
	text := fmt.Sprintf("%s are ratios to %s tuned to the same tail; a win needs its entire 95%% confidence interval below 1. "+
		"The other ratios are to its default.", upperFirst(strings.Join(counts, " and ")), c.Default.Label)
	if c.Settings == nil {
		text = fmt.Sprintf("All ratios are to the default of %s, which waiting alone can beat.", c.Default.Label)
	}
	at, _ := c.Plan.Axes.Find(c.spec.Families)
	return fmt.Sprintf("%s The tail is the %s. The default has %.0f of %.0f %s, and more than %d are a veto. %d of %d scenarios ran.",
		text, c.nameTail(), c.Default.Failures, c.Default.Of, c.nameMeasure(c.spec.Veto),
		int(c.Default.Failures+float64(c.spec.Margin*c.Default.Of)), len(c.Plan.Axes[at].Levels), len(c.Plan.Definition.Axes[at].Levels))
}

func (c comparison) defineTableByFamily(measure string) define.TableSpec {
	title, statistic, digits := c.nameMeasure(measure)+" a trial", "mean(%s)", 1
	switch measure {
	case c.spec.Delay:
		title, statistic = number.WithUnit(c.nameTail(), c.Plan.Units[measure]), "quantile(%s, "+number.Exact(c.spec.Quantile)+")"
	case c.spec.Veto:
		title, statistic, digits = c.nameMeasure(measure)+" in all trials", "sum(%s)", 0
	default:
		if c.spec.Budget != "" { // other comparisons keep the title that their lockfiles record
			title = number.WithUnit(c.nameMeasure(measure)+" per trial", c.Plan.Units[measure])
		}
	}
	spec := define.TableSpec{Name: define.NameTableByFamily(measure), Title: upperFirst(title), Rows: []string{c.spec.Families}}
	for _, variant := range append([]judge.Standing{c.Default}, c.Ideas...) {
		values := fmt.Sprintf("where(%s, {%s: %q})", measure, c.spec.Variants, variant.Name)
		spec.Columns = append(spec.Columns, define.ColumnSpec{Label: variant.Label, Value: fmt.Sprintf(statistic, values), Digits: &digits})
	}
	return spec
}

// drawTradeOff plots the first metric under `counts` against the `delay` metric, both relative to the default baseline. It
// shows the baseline's tuned settings, and a point for each candidate.
func (c comparison) drawTradeOff() (Drawing[figure.Figure], error) {
	count, rival := c.spec.Counts[0], c.Default.Label
	f := figure.Figure{
		X: figure.Axis{Label: upperFirst(c.nameTail()), Unit: "default = 1", Scale: figure.Log},
		Y: figure.Axis{Label: upperFirst(c.nameMeasure(count)), Unit: "default = 1", Scale: figure.Log},
	}
	f.Series = []figure.Series{{Name: "default " + rival, Key: "best", Kind: figure.Points, X: []float64{1}, Y: []float64{1}}}
	caption := "Geometric means over the scenarios. Lower and further left is better."
	if c.Settings != nil && c.spec.Budget != "" {
		f.X.Label, f.Y.Label = "Tail latency", f.Y.Label+" score"
		series, explanation := c.drawBudgetedSettings()
		f.Series, caption = append(f.Series, series...), caption+explanation
	} else if c.Settings != nil {
		tuned := figure.Series{Name: "tuned " + rival, Key: cmp.Or(c.Default.Style, c.Default.Name), Kind: figure.Line}
		for i, s := range c.Settings {
			if s.Count == s.Tuned || i == len(c.Settings)-1 {
				tuned.X, tuned.Y = append(tuned.X, s.Delay), append(tuned.Y, s.Tuned)
			}
		}
		f.Series = append(f.Series, tuned)
		caption += " The line joins the best settings of " + rival + ", and an idea must lie below it."
	}
	for i, idea := range c.Ideas {
		x, hasX := idea.VersusDefault[c.spec.Delay]
		y, hasY := idea.VersusDefault[count]
		if !hasX || !hasY {
			continue
		}
		point := c.newIdeaSeries(i)
		point.X, point.Y = []float64{x.Value}, []float64{y.Value}
		if y.Interval != nil {
			point.Low, point.High, f.Interval = []float64{y.Interval.Low}, []float64{y.Interval.High}, y.Interval.Label()
		}
		f.Series = append(f.Series, point)
	}
	s := &sketch{drawer: c.drawer, spec: define.FigureSpec{Name: define.SummaryName, Caption: caption}, cells: c.Plan.All()}
	s.interval, s.cellsAPoint = f.Interval, len(c.Plan.Match(s.cells, map[string][]string{c.spec.Variants: {c.Default.Name}}))
	return s.finish(f, nil)
}
