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

// panelAxes names the axes that get a panel per value, because the figure was written without them.
func (s *sketch) panelAxes() []string {
	if s.spec.Series == nil { // every axis of the sweep already gets its own lines
		return s.Plan.NewAxes(s.Plan.Definition)
	}
	author := s.Plan.Definition.AuthorOf("figures")
	widened := slices.DeleteFunc(s.Plan.WidenedAxes(author), func(axis string) bool { return slices.Contains(s.visibleAxes(), axis) })
	return append(s.Plan.NewAxes(author), widened...)
}

// splitIntoPanels returns a sketch for each combination of the axes' values and, in a trade-off figure, each y.
func (s *sketch) splitIntoPanels(axes []string) (panels []*sketch) {
	ys := [][]define.Line{s.spec.Y}
	if s.spec.IsTradeOff() {
		ys = slices.Collect(slices.Chunk(s.spec.Y, 1))
	}
	for _, part := range s.rows(define.TableSpec{Rows: axes}, s.cells) {
		for _, y := range ys {
			panel := &sketch{drawer: s.drawer, spec: s.spec, fixed: s.fixed, cells: part.cells}
			panel.spec.Y = y
			for i, level := range part.levels {
				panel.fixed = with(panel.fixed, axes[i], level)
			}
			panels = append(panels, panel)
		}
	}
	return panels
}

// drawPanels draws the sketch, in several panels if it needs them. where selects the sketch's cells.
func (s *sketch) drawPanels(where map[string][]string) (whole figure.Figure, err error) {
	axes, byMetric := s.panelAxes(), s.spec.IsTradeOff() && len(s.spec.Y) > 1
	if axes == nil && !byMetric {
		return s.draw(where)
	}
	if whole.PanelColumns = axes; byMetric {
		whole.PanelColumns = append([]string{"panel"}, axes...)
	}
	panels := s.splitIntoPanels(axes)
	s.spec.Published = nil // the caption cites only what a panel shows
	var notes panelNotes
	var whyEmpty error
	for _, panel := range panels {
		title, values := panel.namePanel(axes, byMetric)
		drawn, err := panel.draw(narrowed(where, panel.fixed))
		if _, isEmpty := errors.AsType[*run.NotRun](err); isEmpty {
			whyEmpty = err
			notes.add(title, "There is nothing to draw.")
			continue
		} else if err != nil {
			return whole, err
		}
		if axes != nil { // otherwise the title would only repeat the y axis
			drawn.Title = title
		}
		whole.Panels = append(whole.Panels, figure.Subfigure{Figure: drawn, Values: values})
		whole.X, whole.Interval = drawn.X, joinIntervalNames(whole.Interval, drawn.Interval)
		if !byMetric {
			whole.Y = drawn.Y
		}
		notes.add(title, panel.note)
		s.interval, s.cellsAPoint = joinIntervalNames(s.interval, panel.interval), max(s.cellsAPoint, panel.cellsAPoint)
		s.evaluations = append(s.evaluations, panel.evaluations...)
		if len(panel.spec.Published) > len(s.spec.Published) {
			s.spec.Published = panel.spec.Published
		}
	}
	if whole.Panels == nil {
		return whole, whyEmpty
	}
	s.note = notes.join(len(panels))
	return whole, nil
}

// namePanel returns a panel's title, such as "loss 5%", and its values for [figure.Figure.PanelColumns].
func (s *sketch) namePanel(axes []string, byMetric bool) (title string, values []string) {
	var parts []string
	if byMetric {
		name := cmp.Or(s.spec.Y[0].Label, s.spec.Y[0].Value)
		parts, values = []string{name}, []string{name}
	}
	for _, axis := range axes {
		level := s.fixed[axis]
		parts, values = append(parts, strings.ReplaceAll(axis, "_", " ")+" "+s.levelText(axis, level)), append(values, level.Name)
	}
	return strings.Join(parts, ", "), values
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
