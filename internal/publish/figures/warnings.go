package figures

import (
	"fmt"
	"slices"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/judge"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/lab/sweep"
)

// Warnings says where a plan's figures, tables and values may mislead their reader. It needs no results.
func Warnings(p *run.Plan) []string {
	warnings := warnOfKeys(p)
	if notice := WarnOfInherited(p); notice != "" {
		warnings = append(warnings, notice)
	}
	return warnings
}

// warnOfKeys returns the warnings that the definition's author can fix before a run.
func warnOfKeys(p *run.Plan) (warnings []string) {
	r, d := &drawer{Evidence: &judge.Evidence{Results: &run.Results{Plan: p}}}, p.Definition
	add := func(key string, texts ...string) {
		for _, text := range texts {
			warnings = append(warnings, fmt.Sprint("Warning: ", d.Blame(key, "%s", text)))
		}
	}
	for i, spec := range d.Figures {
		s := r.outline(spec)
		if s == nil {
			continue
		}
		key := fmt.Sprintf("figures.%d", i)
		x, y := s.checkAxes((*sketch).compareUnits)
		if spec.Kind == "xy" {
			x = s.warnOfScale()
		}
		add(key+".x_axis", x...)
		add(key+".y_axis", y...)
		x, y = s.warnOfPercentOnOtherAxis()
		add(key+".x_axis", x...)
		add(key+".y_axis", y...)
		add(key+".show", warnOfShow(spec)...)
		for k, reference := range spec.Reference {
			if spec.HasPanelPerLine() && !slices.ContainsFunc(spec.Y, func(line define.Line) bool { return s.belongsTo(reference, line) }) {
				add(fmt.Sprintf("%s.reference.%d", key, k), "this line is left out, because the panels show different metrics "+
					"and it could belong to any of them; draw it in a figure of only its metric")
			}
			if s.lacksX(reference) {
				add(fmt.Sprintf("%s.reference.%d.y", key, k), fmt.Sprintf("this formula is left out, because the values of %s are categories", spec.X))
			}
		}
		for k, series := range spec.Published {
			if s.mistakesFractionsForPositions(series.Points) {
				add(fmt.Sprintf("%s.published.%d.points", key, k), "on an axis of percentages, a point's x is a position (0, 1, 2, and so on) "+
					"and not a fraction; use positions, or set `continuous: true` under x_axis and give x in percent")
			}
		}
	}
	r.warnOfPercentInNumbers(add)
	return warnings
}

// outline returns a sketch of all of a figure's configurations. It returns nil if there is no such figure, and drawing
// then reports why.
func (r *drawer) outline(spec define.FigureSpec) *sketch {
	where, err := r.Plan.Filter(spec.Where)
	s := &sketch{drawer: r, spec: spec, fixed: map[string]define.Level{}, cells: r.Plan.Match(r.Plan.All(), where)}
	if err != nil || len(s.cells) == 0 || s.chooseScale() != nil {
		return nil
	}
	return s
}

// warnOfShow names what a figure asks to show, but can't.
func warnOfShow(spec define.FigureSpec) (warnings []string) {
	if spec.Shows("band") && spec.Kind != "curve" {
		warnings = append(warnings, "no band is drawn, because that requires `kind: curve`; remove band")
	}
	if spec.Shows("trials") && (spec.Kind != "xy" || slices.ContainsFunc(spec.Y, isExpression)) {
		warnings = append(warnings, "single trials are drawn only for a plain metric in an xy figure; remove trials from show")
	}
	return warnings
}

// mistakesFractionsForPositions reports whether a published point's x is one of the axis's percentages, such as 0.3 for 30%.
// That is right only if the figure's author swept plain numbers.
func (s *sketch) mistakesFractionsForPositions(points [][]float64) bool {
	if s.spec.Kind != "xy" || sweep.IsNumeric(s.authorsAxis()) {
		return false
	}
	return slices.ContainsFunc(points, func(point []float64) bool {
		return point[0] > 0 && point[0] < 1 && slices.Contains(s.valuesOfTicks(), point[0])
	})
}
