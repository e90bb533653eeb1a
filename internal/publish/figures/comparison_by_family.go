package figures

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/judge"
	"github.com/swimlab/swimlab/internal/publish/draw/figure"
	"github.com/swimlab/swimlab/internal/text/number"
	"github.com/swimlab/swimlab/internal/text/provenance"
	"github.com/swimlab/swimlab/internal/text/table"
)

const bestSetting = "best setting"

// showsBestSetting reports whether to also compare the candidates with the baseline's best setting in each row. It is false
// if a setting didn't run, or if the baseline's settings are themselves the candidates.
func (c comparison) showsBestSetting() bool {
	lacksBest := func(row judge.Row) bool { return row.Best.Name == "" }
	return !slices.Contains(c.spec.Rival, c.Ideas[0].Name) && !slices.ContainsFunc(c.Rows, lacksBest)
}

// fillRatios builds the summary table of ratios to the default baseline. It has a row for each criterion, and a column and a
// note for each candidate.
func (c comparison) fillRatios() table.Table {
	heads, outcomes := []string{"criterion"}, []table.Cell{table.Text("outcome")}
	for _, idea := range c.Ideas {
		heads, outcomes = append(heads, idea.Label), append(outcomes, table.Text(idea.Outcome))
	}
	if c.showsBestSetting() {
		heads, outcomes = append(heads, bestSetting), append(outcomes, table.Text(""))
	}
	t := c.newTable(define.SummaryName, c.Plan.Definition.Title, heads)
	t.Caption = fmt.Sprintf("Ratios to %s; lower is better. %s A win needs a gain of %s%% and its entire 95%% confidence interval below 1. "+
		"In a scenario without malicious nodes, a ratio over %.4g is a veto.",
		c.Default.Label, c.explainRows(), formatPercent(c.spec.Tie), 1+c.spec.Margin)
	for _, row := range c.Rows {
		cells := []table.Cell{table.Text(row.Label)}
		for _, idea := range c.Ideas {
			cells = append(cells, formatRatio(row.Ratios, idea.Name))
		}
		if c.showsBestSetting() {
			cells = append(cells, table.Text(number.Fixed(row.Ratios[row.Best.Name].Value, 2)+" "+row.Best.Label))
		}
		t.Rows = append(t.Rows, cells)
	}
	t.Rows = slices.Insert(t.Rows, 0, outcomes)
	for _, idea := range c.Ideas {
		if note := c.explainOutcome(idea); !slices.Contains(t.Notes, note) {
			t.Notes = append(t.Notes, note)
		}
	}
	return t
}

func (c comparison) explainRows() string {
	return cmp.Or(provenance.OneLine(c.spec.Caption), "Each scenario's row shows its "+c.nameMeasure(c.spec.Error)+".")
}

// explainOutcome returns the table note that lists the rows in which a candidate wins, loses or is vetoed.
func (c comparison) explainOutcome(idea judge.Standing) string {
	if idea.Why != "" {
		return "Not judged: " + idea.Why + "."
	}
	var clauses []string
	addClause := func(words string, labels []string) {
		if labels != nil {
			clauses = append(clauses, words+" "+c.nameRows(labels))
		}
	}
	addClause("is vetoed in", idea.VetoedIn)
	if idea.VetoedIn == nil {
		addClause("wins in", idea.BetterIn)
	} else {
		addClause("is better in", idea.BetterIn)
	}
	addClause("loses in", idea.WorseIn)
	if c.showsBestSetting() && idea.BetterIn != nil {
		addClause("beats the "+bestSetting+" in", idea.BestIn)
		if idea.BestIn == nil {
			clauses = append(clauses, "beats the "+bestSetting+" nowhere")
		}
	}
	if clauses == nil {
		clauses = []string{"shows no gain and no loss"}
	}
	if idea.NotRun != nil {
		clauses = append(clauses, "did not run in "+strings.Join(idea.NotRun, ", "))
	}
	return idea.Label + " " + strings.Join(clauses, "; it ") + "."
}

// nameRows joins row labels for a sentence. If they cover most of the summary, it writes "every row except" and the others.
func (c comparison) nameRows(labels []string) string {
	var others []string
	for _, row := range c.Rows {
		if !slices.Contains(labels, row.Label) {
			others = append(others, row.Label)
		}
	}
	switch {
	case len(labels) <= len(others)+2:
		return strings.Join(labels, ", ")
	case others == nil:
		return "every row"
	}
	return "every row except " + strings.Join(others, ", ")
}

// fillMeans builds the table of the means that the ratios come from, with a column for each candidate and baseline setting.
func (c comparison) fillMeans() table.Table {
	at, _ := c.Plan.Axes.Find(c.spec.Variants)
	variants, heads := c.Plan.Axes[at].Levels, []string{"criterion"}
	for _, variant := range variants {
		heads = append(heads, variant.Label)
	}
	t := c.newTable(define.NameTableByFamily(c.spec.Error), "The means behind the ratios", heads)
	for _, row := range c.Rows {
		cells := []table.Cell{table.Text(number.WithUnit(row.Label, row.Unit))}
		for _, variant := range variants {
			cell := table.Text("–")
			if mean, has := row.Means[variant.Name]; has {
				cell = table.Fixed(mean, 3)
			}
			cells = append(cells, cell)
		}
		t.Rows = append(t.Rows, cells)
	}
	return t
}

// drawRatios draws the summary as a dot plot, with one panel for the default and one for the best setting.
func (c comparison) drawRatios() (Drawing[figure.Figure], error) {
	f := figure.Figure{Dots: &figure.Dots{FillsPage: true}}
	veto := figure.DotLimit{Value: 1 + c.spec.Margin}
	var toDefault, toBest []map[string]judge.Estimate
	for i, row := range c.Rows {
		if row.Vetoes {
			veto.Rows = append(veto.Rows, i)
		}
		f.Dots.Rows = append(f.Dots.Rows, row.Label)
		toDefault, toBest = append(toDefault, row.Ratios), append(toBest, row.RatiosToBest)
	}
	c.addPanel(&f, c.Default.Label, toDefault)
	if veto.Rows != nil {
		f.Dots.Panels[0].Limit = veto
		f.Dots.Panels[0].Axis.Unit += "; dashed: veto"
	}
	if c.showsBestSetting() {
		c.addPanel(&f, "the "+bestSetting, toBest)
	}
	spec := define.FigureSpec{Name: define.SummaryName, Caption: c.explainRows()}
	s := &sketch{drawer: c.drawer, spec: spec, cells: c.Plan.All(), interval: f.Interval, cellsAPoint: 1}
	return s.finish(f, nil)
}

// addPanel adds a panel with the ratios of the default baseline and each candidate to the setting named rival. Each element
// of rows holds one row's ratios by variant.
func (c comparison) addPanel(f *figure.Figure, rival string, rows []map[string]judge.Estimate) {
	// The axis begins at 1, unless a ratio reaches below that.
	panel := figure.DotPanel{Axis: figure.Axis{Label: "Ratio to " + rival, Unit: "lower is better", Scale: figure.Log, Min: new(1.0)}}
	addSeries := func(s figure.Series, variant string) {
		for i, ratios := range rows {
			if ratio, has := ratios[variant]; has {
				low, high := ratio.Ends()
				s.X, s.Y, s.Low, s.High = append(s.X, float64(i)), append(s.Y, ratio.Value), append(s.Low, low), append(s.High, high)
				if low <= 1 {
					panel.Axis.Min = nil
				}
				if ratio.Interval != nil {
					f.Interval = ratio.Interval.Label()
				}
			}
		}
		panel.Series = append(panel.Series, s)
	}
	addSeries(figure.Series{Name: c.Default.Label, Key: "best", Kind: figure.Points}, c.Default.Name)
	for i, idea := range c.Ideas {
		addSeries(c.newIdeaSeries(i), idea.Name)
	}
	f.Dots.Panels = append(f.Dots.Panels, panel)
}
