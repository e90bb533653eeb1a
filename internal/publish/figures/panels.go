package figures

import (
	"cmp"
	"errors"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/publish/draw/figure"
)

// panelAxes names the axes that get a panel per value: the one that the figure asks for, and those that it was written without.
func (s *sketch) panelAxes() []string {
	asked := s.spec.PanelAxis()
	if asked == "" {
		return s.unforeseenAxes()
	}
	return append([]string{asked}, slices.DeleteFunc(s.unforeseenAxes(), func(axis string) bool { return axis == asked })...)
}

// unforeseenAxes names the axes that --set or an extension has added or widened, and that the figure would otherwise pool.
func (s *sketch) unforeseenAxes() []string {
	if s.spec.Series == nil { // every axis of the sweep already gets its own lines
		return s.Plan.NewAxes(s.Plan.Definition)
	}
	author := s.Plan.Definition.AuthorOf("figures")
	widened := slices.DeleteFunc(s.Plan.WidenedAxes(author), func(axis string) bool { return slices.Contains(s.visibleAxes(), axis) })
	return append(s.Plan.NewAxes(author), widened...)
}

// splitIntoPanels returns a sketch for each combination of the axes' values and, with byMetric, each y.
func (s *sketch) splitIntoPanels(axes []string, byMetric bool) (panels []*sketch) {
	ys := [][]define.Line{s.spec.Y}
	if byMetric {
		ys = slices.Collect(slices.Chunk(s.spec.Y, 1))
	}
	if s.spec.PanelAxis() != "" { // The axis that the figure asks for varies fastest, so that its panels stay side by side.
		axes = append(slices.Clone(axes[1:]), axes[0])
	}
	for _, part := range s.rows(define.TableSpec{Rows: axes}, s.cells) {
		for _, y := range ys {
			panel := &sketch{drawer: s.drawer, spec: s.spec, fixed: s.fixed, cells: part.cells}
			if panel.spec.Y = y; byMetric {
				panel.spec.Published = publishedFor(y[0], s.spec.Published)
				panel.spec.Reference = slices.DeleteFunc(slices.Clone(s.spec.Reference), func(r define.ReferenceSpec) bool { return !s.belongsTo(r, y[0]) })
			}
			for i, level := range part.levels {
				panel.fixed = with(panel.fixed, axes[i], level)
			}
			panels = append(panels, panel)
		}
	}
	return panels
}

// belongsTo reports whether a reference line goes in the panel of one entry of y. No key says what a formula predicts, so
// among panels of different metrics or units, it goes only with those that it reads.
func (s *sketch) belongsTo(r define.ReferenceSpec, line define.Line) bool {
	differs := func(other define.Line) bool { return s.quantityOf(other) != s.quantityOf(line) }
	return slices.Equal(s.metricsOf(r.Y), s.metricsOf(line.Value)) || !slices.ContainsFunc(s.spec.Y, differs)
}

// publishedFor returns the published series that belong in the panel of one entry of y.
func publishedFor(line define.Line, all []define.PublishedSpec) []define.PublishedSpec {
	return slices.DeleteFunc(slices.Clone(all), func(p define.PublishedSpec) bool { return p.Panel != "" && p.Panel != line.Name() })
}

// drawPanels draws the sketch, in several panels if it needs them. where selects the sketch's cells.
func (s *sketch) drawPanels(where map[string][]string) (whole figure.Figure, err error) {
	axes, byMetric := s.panelAxes(), s.spec.HasPanelPerLine() && s.spec.Kind != "dots" // A dot plot draws its own.
	if axes == nil && !byMetric {
		return s.draw(where)
	}
	if whole.PanelColumns = axes; byMetric {
		whole.PanelColumns = append([]string{"panel"}, axes...)
	}
	panels := s.splitIntoPanels(axes, byMetric)
	s.spec.Published = nil // the caption cites only what a panel shows
	var notes panelNotes
	var whyEmpty error
	for _, panel := range panels {
		panel.panels = panels
		title, values := panel.namePanel(axes, byMetric)
		drawn, err := panel.draw(narrowed(where, panel.fixed))
		if _, isEmpty := errors.AsType[*run.NotRun](err); isEmpty {
			whyEmpty, s.evaluations = err, append(s.evaluations, panel.evaluations...)
			notes.add(title, "There is nothing to draw.")
			continue
		} else if err != nil {
			return whole, err
		}
		if byMetric {
			panel.nameLineBySource(drawn.Series)
		}
		if axes != nil || !s.spec.IsTradeOff() { // otherwise the title would only repeat the y axis
			drawn.Title = title
		}
		whole.Panels = append(whole.Panels, figure.Subfigure{Figure: drawn, Values: values})
		whole.X, whole.Interval = drawn.X, joinIntervalNames(whole.Interval, drawn.Interval)
		if !byMetric || s.spec.YAxis.Label != "" {
			whole.Y = drawn.Y
		}
		notes.add(title, panel.note)
		s.interval, s.cellsAPoint = joinIntervalNames(s.interval, panel.interval), max(s.cellsAPoint, panel.cellsAPoint)
		s.isFiltered = s.isFiltered || panel.isFiltered
		s.evaluations = append(s.evaluations, panel.evaluations...)
		for _, p := range panel.spec.Published {
			if !slices.ContainsFunc(s.spec.Published, func(cited define.PublishedSpec) bool { return cited.Label == p.Label && cited.Source == p.Source }) {
				s.spec.Published = append(s.spec.Published, p)
			}
		}
	}
	for _, p := range whole.Panels { // The CSV file's title for x must be right for all of its rows.
		if p.Figure.X.Label != whole.X.Label {
			whole.X.Label = ""
		}
		if p.Figure.X.Unit != whole.X.Unit {
			whole.X.Unit = ""
		}
	}
	if axis := s.spec.PanelAxis(); axis != "" && s.spec.Series != nil {
		// The panels show this axis's values as lines would, so the title needn't list a change to them.
		s.spec.Series = append(slices.Clone(s.spec.Series), axis)
	}
	if whole.Panels == nil {
		return whole, whyEmpty
	}
	s.note = notes.join(len(panels))
	return whole, nil
}

// nameLineBySource renames the line of a panel that shows one entry of y, if its name would only repeat the panel's title.
// What tells it from the panel's published series or formula is how we obtained it.
func (s *sketch) nameLineBySource(series []figure.Series) {
	name, line := "simulated", s.spec.Y[0]
	if slices.ContainsFunc(s.cells, func(cell int) bool { return s.Plan.Cells[cell].Spec.World != "simulation" }) {
		name = "measured"
	}
	for i := range series {
		if series[i].Role == figure.Measured && series[i].Name == s.labelOf(line) {
			series[i].Name = name
		}
	}
}

// namePanel returns a panel's title, such as "loss 5%", and its values for [figure.Figure.PanelColumns].
func (s *sketch) namePanel(axes []string, byMetric bool) (title string, values []string) {
	var parts []string
	if byMetric {
		name := s.spec.Y[0].Name()
		parts, values = []string{cmp.Or(s.spec.Y[0].Label, s.Plan.Definition.Labels[name], name)}, []string{name}
	}
	for _, axis := range axes {
		level := s.fixed[axis]
		parts, values = append(parts, s.titleOfLevel(axis, level)), append(values, level.Name)
	}
	return strings.Join(parts, ", "), values
}

// titleOfLevel returns the part of a panel's title that names one value. Only the axis that the figure asks for
// can go unnamed, because its author has seen to it that the values speak for themselves.
func (s *sketch) titleOfLevel(axis string, level define.Level) string {
	switch {
	case axis != s.spec.PanelAxis():
		return s.Plan.Definition.Heading(axis) + " " + s.levelText(axis, level)
	case level.Value == nil:
		return cmp.Or(s.spec.Panels.Titles[level.Name], level.Label)
	}
	return cmp.Or(s.spec.Panels.Titles[level.Name], s.levelName(axis, level))
}

// joinIntervalNames adds a kind of interval, such as "95 % interval", to those that a figure already shows.
func joinIntervalNames(known, name string) string {
	if strings.Contains(known, name) {
		return known
	}
	return strings.TrimPrefix(known+" or "+name, " or ")
}

// panelNotes collects the panels' sentences for the caption, so that each appears once.
type panelNotes struct {
	texts  []string
	titles [][]string // of the panels that have each text
}

func (n *panelNotes) add(title, text string) {
	if at := slices.Index(n.texts, text); at >= 0 {
		n.titles[at] = append(n.titles[at], title)
	} else if text != "" {
		n.texts, n.titles = append(n.texts, text), append(n.titles, []string{title})
	}
}

func (n *panelNotes) join(panels int) string {
	sentences := slices.Clone(n.texts)
	for i, titles := range n.titles {
		if len(titles) < panels {
			sentences[i] = strings.TrimSuffix(sentences[i], ".") + " (for " + strings.Join(titles, "; ") + ")."
		}
	}
	return strings.Join(sentences, " ")
}
