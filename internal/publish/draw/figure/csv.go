package figure

import (
	"bytes"
	"cmp"
	"encoding/csv"
	"fmt"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/swimlab/swimlab/internal/text/number"
	"github.com/swimlab/swimlab/internal/text/provenance"
	"github.com/swimlab/swimlab/internal/text/spreadsheet"
)

// CSV is the figure's data in long form, one line a point, every number in its
// shortest exact text. Lines that begin with
// "# " say what the columns hold and where the data comes from; low and high are empty
// where there is no interval. On an axis of categories, x is a position, and a last column names it.
func (f Figure) CSV() ([]byte, error) {
	if err := f.Validate(); err != nil {
		return nil, err
	}
	f = f.withDefaults()
	var out bytes.Buffer
	comment := func(name, value string) {
		if value = provenance.OneLine(value); value != "" {
			out.WriteString(spreadsheet.Comments("# " + name + ": " + value + "\n"))
		}
	}
	comment("figure", f.ID)
	comment("title", f.Title)
	comment("x", f.X.Title())
	comment("y", f.Y.Title())
	if h := f.firstHeatmap(); h != nil {
		comment("series", h.Rows.Title())
	}
	if f.Map != nil {
		comment("x, y, height", f.Map.Unit)
	} else if f.Panels != nil && f.Panels[0].Map != nil {
		comment("x, y, height", f.Panels[0].Map.Unit)
	}
	isProjection := func(panel Subfigure) bool { return panel.Map != nil && panel.Map.IsProjection }
	if isProjection(Subfigure{Figure: f}) || slices.ContainsFunc(f.Panels, isProjection) {
		comment("note", ProjectionNote)
	}
	comment("low, high", f.bounds())
	comment("watermark", f.Watermark)
	out.WriteString(spreadsheet.Comments(f.Provenance.Comments("# ")))
	rows := f.X.nameCategories(f.rows())
	for i, row := range rows {
		rows[i] = spreadsheet.Row(row)
	}
	var body bytes.Buffer
	if err := csv.NewWriter(&body).WriteAll(rows); err != nil {
		return nil, fmt.Errorf("figure %s: %w", f.ID, err)
	}
	return append(out.Bytes(), hashFirst.ReplaceAll(body.Bytes(), []byte(`"$0"`))...), nil
}

// nameCategories adds the column x_label to the rows of a figure whose x axis has named ticks. The label is empty for a
// formula's points between the ticks, and for a published point that isn't at a category.
func (a Axis) nameCategories(rows [][]string) [][]string {
	x, role := slices.Index(rows[0], "x"), slices.Index(rows[0], "role")
	if a.Ticks == nil || x < 0 || role < 0 {
		return rows
	}
	series, published := slices.Index(rows[0], "series"), map[string][]float64{}
	for _, row := range rows[1:] {
		if row[role] == string(Published) {
			position, _ := strconv.ParseFloat(row[x], 64)
			published[row[series]] = append(published[row[series]], position)
		}
	}
	rows[0] = append(rows[0], "x_label")
	for i, row := range rows[1:] {
		position, _ := strconv.ParseFloat(row[x], 64) // written without rounding
		if row[role] == string(Published) && a.isBesideTick(position, published[row[series]]) {
			position = math.Round(position)
		}
		label := ""
		if at := slices.IndexFunc(a.Ticks, func(t Tick) bool { return t.Value == position }); at >= 0 {
			label = cmp.Or(a.Ticks[at].Name, a.Ticks[at].Label)
		}
		rows[i+1] = append(row, label)
	}
	return rows
}

// isBesideTick reports whether a published point belongs to the nearest tick, as one does that is set beside a bar. It
// doesn't if it is about halfway between two ticks, or if the x values of its series look like values instead of
// positions: several are near that one tick, or all could be fractions on an axis of percentages.
func (a Axis) isBesideTick(x float64, series []float64) bool {
	const widestShift = 0.45
	tick := math.Round(x)
	sharesTick := slices.ContainsFunc(series, func(other float64) bool { return other != x && math.Round(other) == tick })
	hasPercentages := slices.ContainsFunc(a.Ticks, func(t Tick) bool { return strings.Contains(t.Label, "%") })
	mayBeFraction := hasPercentages && slices.Min(series) >= 0 && slices.Max(series) <= 1
	return math.Abs(x-tick) <= widestShift && !sharesTick && !mayBeFraction
}

// hashFirst is a first cell such as "#helpers", which without quotes would begin a comment.
var hashFirst = regexp.MustCompile(`(?m)^#[^,\n]*`)

func (f Figure) rows() [][]string {
	switch {
	case f.Panels != nil:
		return f.panelRows()
	case f.TradeOff != nil:
		return f.TradeOff.rows()
	case f.Heatmap != nil:
		return f.Heatmap.rows(f.X.Ticks)
	case f.Map != nil:
		return f.Map.rows()
	case f.Dots != nil:
		return f.Dots.rows()
	}
	rows := [][]string{{"series", "role", "x", "y", "low", "high"}}
	for _, s := range f.Series {
		for i := range s.X {
			row := []string{s.Label(), string(s.Role), number.Exact(s.X[i]), number.Exact(s.Y[i]), "", ""}
			if s.hasInterval() && s.Low[i] < s.High[i] {
				row[4], row[5] = number.Exact(s.Low[i]), number.Exact(s.High[i])
			}
			rows = append(rows, row)
		}
	}
	return rows
}

// rows are the places of all panels, one a line.
func (m Map) rows() [][]string {
	rows := [][]string{{"panel", "name", "group", "x", "y", "height"}}
	for _, p := range m.Panels {
		for _, at := range p.Places {
			rows = append(rows, []string{p.Title, at.Name, at.Group, number.Exact(at.X), number.Exact(at.Y), number.Exact(at.Height)})
		}
	}
	return rows
}
