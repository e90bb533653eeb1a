package figures

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/judge"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/text/number"
	"github.com/swimlab/swimlab/internal/text/provenance"
	"github.com/swimlab/swimlab/internal/text/table"
	"github.com/swimlab/swimlab/internal/trial"
)

// tables fills every table of the experiment that can be filled from the
// trials that are here. One that has rows which cannot be filled is among them, marked
// as partial, unless it would be empty.
func (r *drawer) tables() (filled []Drawing[table.Table], err error) {
	for i, spec := range r.Plan.Definition.Tables {
		d, why, err := r.table(spec)
		if err != nil {
			return nil, r.Plan.Definition.Blame(fmt.Sprintf("tables.%d", i), "%v", err)
		}
		if why != "" {
			r.missing[r.Plan.Definition.ArtifactName(spec.Name, nil)] = why
		}
		if len(d.What.Rows) > 0 {
			filled = append(filled, d)
		}
	}
	return filled, nil
}

// abreast is how many measures, each with its interval, a line of text has room for.
const abreast = 3

// means are tables of each measure's mean in the cells that ran and that none of the filled
// tables shows. Tables of a definition are of the cells that it names: beside one that is
// filled, only a call that chose levels adds cells. The metrics of --set measure are shown for all cells.
func (r *drawer) means(filled []Drawing[table.Table]) (tables []Drawing[table.Table], err error) {
	p := r.Plan
	ran := slices.DeleteFunc(p.All(), func(i int) bool { return r.Absent[i] != "" })
	var unshown []int
	hasResults := func(d Drawing[table.Table]) bool { return d.Cells != nil } // A table of parameters has none.
	if !slices.ContainsFunc(filled, hasResults) || slices.ContainsFunc(p.Axes, p.Chosen) {
		unshown = slices.DeleteFunc(slices.Clone(ran), func(i int) bool {
			return slices.ContainsFunc(filled, func(d Drawing[table.Table]) bool { return slices.Contains(d.Cells, i) })
		})
	}
	others := slices.DeleteFunc(slices.Clone(p.Definition.Measure), func(name string) bool { return slices.Contains(p.AskedMetrics, name) })
	if tables, err = r.meansOf("means", others, unshown); err != nil {
		return nil, err
	}
	added, err := r.meansOf("added-metrics", p.AskedMetrics, ran)
	return append(tables, added...), err
}

// meansOf fills as many tables as the means of some metrics need, with a row for each of the cells.
func (r *drawer) meansOf(name string, metrics []string, cells []int) (tables []Drawing[table.Table], err error) {
	p := r.Plan
	var rows []string
	for _, axis := range p.Definition.Axes {
		rows = append(rows, axis.Name)
	}
	var columns []define.ColumnSpec
	wanted := slices.DeleteFunc(slices.Clone(p.World.Measures(p.Definition.Protocol())), func(m trial.Measure) bool { return !slices.Contains(metrics, m.Name) })
	shown, empty := r.sampled(wanted, cells)
	for _, m := range shown {
		columns = append(columns, define.ColumnSpec{Label: r.nameMetric(m), Unit: m.Unit, Value: "mean(" + m.Name + ")", Interval: true})
	}
	var points []curvePoint
	for _, m := range wanted {
		if len(columns) == 0 && m.Series {
			columns, points = r.curve(m, cells)
		}
	}
	for some := range slices.Chunk(columns, abreast) {
		spec := define.TableSpec{Name: name, Rows: rows, Columns: some}
		if len(tables) > 0 {
			spec.Name = fmt.Sprintf("%s-%d", name, len(tables)+1)
		}
		d, _, err := r.tableOf(spec, cells, points...)
		if err != nil {
			return nil, err
		}
		tables = append(tables, d)
	}
	if len(empty) > 0 {
		last := &tables[len(tables)-1].What
		last.Notes = append(last.Notes, "These rows have no value of "+strings.Join(empty, ", ")+".")
	}
	return tables, nil
}

// sampled are those of the definition's measures of which the trials of some cells have samples.
// A call that changes the set-up may leave some without a value, as a dataset without continents
// does: if others have values, these are only named, in empty.
func (r *drawer) sampled(measures []trial.Measure, cells []int) (shown []trial.Measure, empty []string) {
	values := map[string]int{}
	for _, i := range cells {
		for _, seen := range r.Trials[i] {
			for name, samples := range seen.Samples {
				values[name] += len(samples)
			}
		}
	}
	for _, m := range measures {
		if count, observed := values[m.Name]; observed {
			shown = append(shown, m)
			if count == 0 {
				empty = append(empty, m.Name)
			}
		}
	}
	if !r.Plan.Overridden || len(empty) == len(shown) {
		return shown, nil
	}
	return slices.DeleteFunc(shown, func(m trial.Measure) bool { return values[m.Name] == 0 }), empty
}

// curvePoint is the x at which a column of a default table reads a metric's curve.
type curvePoint struct {
	metric trial.Measure
	x      float64
}

// endsBefore reports whether the trials of some cells all ended before a point of a curve over the trial's time.
// Other curves, such as infected, keep their last value.
func (r *drawer) endsBefore(p curvePoint, cells []int) bool {
	for _, i := range cells {
		if p.metric.TimeAxis == nil {
			return false
		}
		if axis := p.metric.TimeAxis(r.Plan.Cells[i].Spec); axis.PerSecond == 0 && axis.PerCount == nil {
			return false
		}
		for _, seen := range r.Trials[i] {
			if x := seen.Series[p.metric.Name].X; len(x) > 0 && x[len(x)-1] >= p.x {
				return false
			}
		}
	}
	return true
}

// curve is columns for the beginning, the middle and the end of a curve.
func (r *drawer) curve(m trial.Measure, cells []int) (columns []define.ColumnSpec, points []curvePoint) {
	for _, i := range cells {
		for _, seen := range r.Trials[i] {
			x := seen.Series[m.Name].X
			if len(x) < abreast {
				continue
			}
			for _, at := range []float64{x[0], x[len(x)/2], x[len(x)-1]} {
				place := number.Exact(at)
				columns = append(columns, define.ColumnSpec{Label: r.nameMetric(m) + " at " + place, Unit: m.Unit, Value: fmt.Sprintf("mean(at(%s, %s))", m.Name, place), Interval: true})
				points = append(points, curvePoint{m, at})
			}
			return columns, points
		}
	}
	return nil, nil
}

// table fills one table. why says what keeps rows from being filled.
func (r *drawer) table(spec define.TableSpec) (d Drawing[table.Table], why string, err error) {
	where, err := r.Plan.Filter(spec.Where)
	if err != nil {
		return d, "", err
	}
	cells := r.Plan.Match(r.Plan.All(), where)
	if len(cells) == 0 {
		return d, r.Plan.Lacks(where).Error(), nil
	}
	if cells, err = r.dropExcepted(spec, cells); err != nil || len(cells) == 0 {
		return d, "", err
	}
	if spec.Parameters != nil {
		return r.parameterTable(spec, cells)
	}
	spec, err = r.fillQuoted(spec)
	if notRun, absent := errors.AsType[*run.NotRun](err); absent {
		return d, notRun.Reason, nil
	}
	if err != nil {
		return d, "", err
	}
	d, why, err = r.tableOf(spec, cells)
	r.addInheritedNote(&d, r.tableHeading(spec).section)
	return d, why, err
}

// tableOf fills a table from some cells. If its columns are points of a curve, a row has no value after its curve's end.
func (r *drawer) tableOf(spec define.TableSpec, cells []int, points ...curvePoint) (d Drawing[table.Table], why string, err error) {
	name := r.Plan.Definition.ArtifactName(spec.Name, nil)
	written := len(spec.Rows)
	h := r.tableHeading(spec)
	author := r.Plan.Definition.AuthorOf(h.section)
	widened := slices.DeleteFunc(r.Plan.WidenedAxes(author), func(axis string) bool { return slices.Contains(h.visibleAxes, axis) })
	for _, axis := range append(r.Plan.NewAxes(author), widened...) {
		if !slices.Contains(spec.Rows, axis) {
			spec.Rows = append(slices.Clip(spec.Rows), axis)
		}
	}
	rows := r.rows(spec, cells)
	adapted := adaptation{written: h}
	if spec, adapted.leftOut, err = r.comparable(spec, rows); err != nil {
		return d, "", err
	}
	adapted.hasPublished = spec.HasPublished()
	columns, expressions, err := r.columns(spec, rows)
	if err != nil {
		return d, "", err
	}
	// Before tables were split, an extension with a new axis had no published columns, so those are new too.
	splitsExtension := len(spec.Rows) > written+len(r.Plan.AddedAxes())
	for i, column := range columns {
		isPublished := slices.ContainsFunc(spec.Columns, func(c define.ColumnSpec) bool { return c.Published != nil && head(c) == column.Name })
		columns[i].Trailing = i >= written && i < len(spec.Rows) || splitsExtension && isPublished
	}
	t := table.Table{ID: name, Columns: columns, Whole: spec.Whole, Provenance: r.provenance(cells)}
	t.Title, t.Caption = r.describeChanges(r.tableHeading(spec))
	for _, note := range spec.Notes {
		t.Notes = append(t.Notes, provenance.OneLine(note))
	}
	if adapted.leftOut != "" {
		t.Notes = append(t.Notes, adapted.leftOut)
	}
	var places []*judge.Evaluation
	for _, row := range r.keepLargest(spec, expressions, rows, written-1) {
		line, err := r.tableRow(spec, expressions, row, points)
		if notRun, absent := errors.AsType[*run.NotRun](err); absent {
			why = notRun.Reason
			continue
		}
		if err != nil {
			return d, "", err
		}
		t.Rows, places = append(t.Rows, line), append(places, row.at)
	}
	t.Caveat = r.WriteFootnote(places...)
	if r.Plan.Profile == define.Smoke {
		t.Notes = append(t.Notes, "Smoke run: too few trials to mean anything.")
	}
	if why != "" {
		t.Notes = append(t.Notes, "Rows are missing: "+why)
	}
	return Drawing[table.Table]{Name: name, What: t, Cells: cells, Partial: why != "", adapted: adapted}, why, t.Validate()
}

// columns are the row axes and then the columns asked for, each with another
// for its interval where that is wanted. Of each column asked for, except published ones,
// the expression comes with them.
func (r *drawer) columns(spec define.TableSpec, rows []tableLine) ([]table.Column, []*judge.Expression, error) {
	var columns []table.Column
	for _, axis := range spec.Rows {
		columns = append(columns, table.Column{Name: r.Plan.Definition.Heading(axis)})
	}
	places := make([]*judge.Evaluation, len(rows))
	for i, row := range rows {
		places[i] = row.at
	}
	expressions := make([]*judge.Expression, len(spec.Columns))
	for i, c := range spec.Columns {
		columns = append(columns, table.Column{Name: head(c), Unit: c.Unit})
		if c.Published != nil {
			continue
		}
		var err error
		if expressions[i], err = judge.Compile(c.Value, r.Plan.Definition.Names()); err != nil {
			return nil, nil, fmt.Errorf("column %q: %w", c.Label, err)
		}
		if r.showsInterval(c) {
			columns = append(columns, table.Column{Name: expressions[i].Bound(places), Interval: true})
		}
	}
	return columns, expressions, nil
}

// head is a column's title; a published one says how its numbers are known, unless they were
// read.
func head(c define.ColumnSpec) string {
	if c.Known != "" && c.Known != "read" {
		return c.Label + " (" + c.Known + ")"
	}
	return c.Label
}

// tableLine is one row to fill.
type tableLine struct {
	levels []define.Level // of the Rows axes
	fixed  map[string]define.Level
	cells  []int
	at     *judge.Evaluation

	isUnpublished bool // its setup differs from the one that the published numbers stand for
}

// rows multiplies the levels of the Rows axes, the first slowest, and keeps
// those that have cells.
func (r *drawer) rows(spec define.TableSpec, cells []int) []tableLine {
	rows := []tableLine{{fixed: map[string]define.Level{}, cells: cells}}
	for _, name := range spec.Rows {
		at, _ := r.Plan.Axes.Find(name)
		var split []tableLine
		for _, row := range rows {
			for _, of := range r.Plan.Split(row.cells, at) {
				split = append(split, tableLine{levels: append(slices.Clone(row.levels), of.Level), fixed: with(row.fixed, name, of.Level), cells: of.Cells})
			}
		}
		rows = split
	}
	for i, row := range rows {
		rows[i].at = r.Evaluate(row.cells, row.fixed)
	}
	return rows
}

func (r *drawer) tableRow(spec define.TableSpec, expressions []*judge.Expression, row tableLine, points []curvePoint) ([]table.Cell, error) {
	var line []table.Cell
	for _, level := range row.levels {
		if x, ok := level.Number(); ok {
			line = append(line, table.Number(x))
		} else if level.Value != nil {
			line = append(line, table.Text(level.Label).ShownAs(define.Readable(level.Value)))
		} else {
			line = append(line, table.Text(level.Label))
		}
	}
	for i, c := range spec.Columns {
		if c.Published != nil {
			line = append(line, publishedCell(c, row))
			continue
		}
		cells, err := r.measuredCells(c, expressions[i], row)
		if err != nil {
			return nil, fmt.Errorf("column %q: %w", c.Label, err)
		}
		if i < len(points) && r.endsBefore(points[i], row.cells) {
			clear(cells)
			cells[0] = table.Text("–")
		}
		line = append(line, cells...)
	}
	return line, nil
}

// showsInterval reports whether a column is followed by its interval. A table of made-up results has only one
// trial, but keeps the columns of the real table.
func (r *drawer) showsInterval(c define.ColumnSpec) bool {
	return c.Interval && (r.HasIntervals() || r.MadeUp)
}

// measuredCells is the value and, where asked for, its interval.
func (r *drawer) measuredCells(c define.ColumnSpec, x *judge.Expression, row tableLine) ([]table.Cell, error) {
	if err := r.Need(row.cells); err != nil {
		return nil, err
	}
	withInterval := r.showsInterval(c)
	if value, err := row.at.Run(x); err == nil && !withInterval {
		if text, is := value.(string); is {
			return []table.Cell{table.Text(text)}, nil
		}
	}
	estimate, err := row.at.Estimate(x, withInterval || row.at.LeavesOutEvents()) // The value's sign comes from its interval.
	value, interval := measuredCell(c, estimate.Value), table.Cell{}
	if _, none := errors.AsType[judge.NoValue](err); !none && err != nil {
		return nil, err
	} else if none && !math.IsInf(estimate.Value, 0) {
		value = table.Text("–")
	}
	if i := estimate.Interval; i != nil {
		value, interval = value.After(i.Sign), table.Interval(measuredCell(c, i.Low), measuredCell(c, i.High))
	}
	if !withInterval {
		return []table.Cell{value}, nil
	}
	return []table.Cell{value, interval}, nil
}

func measuredCell(c define.ColumnSpec, v float64) table.Cell {
	if c.Digits != nil {
		return table.Fixed(v, *c.Digits)
	}
	return table.Rounded(v, number.Significant)
}

// publishedCell finds the row's number in the literature; a row without one is
// left empty.
func publishedCell(c define.ColumnSpec, row tableLine) table.Cell {
	at := slices.IndexFunc(c.Published, row.has)
	if at < 0 || row.isUnpublished {
		return table.Text("")
	}
	published := c.Published[at][len(c.Published[at])-1]
	exact, _ := published.(float64)
	if whole, is := published.(int); is {
		exact = float64(whole)
	}
	if c.Digits != nil {
		return table.Fixed(exact, *c.Digits)
	}
	return table.Number(exact)
}

// nameMetric returns a metric's entry under `labels`, or else its name in words.
func (r *drawer) nameMetric(m trial.Measure) string {
	return cmp.Or(r.Plan.Definition.Labels[m.Name], spoken(m))
}

// spoken is a measure's name as a heading has it, beside its unit: "first detection" of
// first_detection_s.
func spoken(m trial.Measure) string {
	return strings.ReplaceAll(strings.TrimSuffix(m.Name, "_"+m.Unit), "_", " ")
}
