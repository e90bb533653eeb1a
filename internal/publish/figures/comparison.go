package figures

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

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
	if !d.Comparison.Scores() {
		return nil
	}
	standings, err := r.CompareIdeas()
	if err == nil && len(standings.Ideas) == 0 {
		err = &run.NotRun{Reason: "every variant is a baseline setting, so there is nothing to compare"}
	}
	if notRun, absent := errors.AsType[*run.NotRun](err); absent {
		r.missing[d.ArtifactName(define.SummaryName, nil)] = notRun.Reason
		return nil
	} else if err != nil {
		return d.Blame("comparison", "%v", err)
	}
	c := comparison{r, standings, d.Comparison}
	summary, means := c.fillRatios(), c.fillMeans()
	o.Tables = slices.Concat([]Drawing[table.Table]{c.wrapTable(summary)}, o.Tables, []Drawing[table.Table]{c.wrapTable(means)})
	drawn, err := c.drawRatios()
	o.Figures = slices.Insert(o.Figures, 0, drawn)
	return errors.Join(err, summary.Validate(), means.Validate())
}

func (c comparison) newTable(name, title string, heads []string) table.Table {
	t := table.New(c.Plan.Definition.ArtifactName(name, nil), heads...)
	t.Title, t.Provenance = provenance.OneLine(title), c.provenance(c.Plan.All())
	return t
}

func (c comparison) wrapTable(t table.Table) Drawing[table.Table] {
	h := c.tableHeading(define.TableSpec{Name: define.SummaryName, Title: t.Title, Caption: t.Caption})
	t.Title, t.Caption = c.describeChanges(h)
	d := Drawing[table.Table]{Name: t.ID, What: t, Cells: c.Plan.All(), adapted: adaptation{written: h}}
	c.addInheritedNote(&d, "comparison")
	return d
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

func formatPercent(share float64) string { return fmt.Sprintf("%.4g", 100*share) }

func formatRatio(ratios map[string]judge.Estimate, variant string) table.Cell {
	ratio, has := ratios[variant]
	switch {
	case !has:
		return table.Text("–")
	case ratio.Interval == nil:
		return table.Fixed(ratio.Value, 2)
	}
	return table.Text(number.Fixed(ratio.Value, 2) + " " + ratio.Interval.Text(new(2)))
}
