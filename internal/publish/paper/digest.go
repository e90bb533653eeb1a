package paper

import (
	"fmt"
	"slices"

	"github.com/swimlab/swimlab/internal/lab"
	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/publish/draw/figure"
	"github.com/swimlab/swimlab/internal/publish/figures"
)

// digestArtifacts returns a digest of the numbers in each figure, table and diagram, by its path without the extension.
// The digests cover the data before it is drawn or rounded, and no text, style or annotation.
//
// Users' lockfiles store these digests, so a change to the numbers' order or format fails their `repro verify`.
func digestArtifacts(project *lab.Project, o *figures.Outcome) map[string]string {
	d, digests := o.Plan.Definition, map[string]string{}
	for _, f := range o.Figures {
		digests["paper/figures/"+f.Name] = digestNumbers(figureNumbers(f.What))
	}
	for _, t := range o.Tables {
		hasRatiosInText := d.Comparison.Scores() && t.Name == d.ArtifactName(define.SummaryName, nil)
		digests["paper/tables/"+t.Name] = digestNumbers(t.What.Numbers(hasRatiosInText))
	}
	for _, spec := range d.Pictures {
		_, _, diagram, _ := project.Runner.Case(o.Plan, spec) // If this fails, the outcome has no such picture.
		var numbers []float64
		for _, m := range diagram.Messages {
			numbers = append(numbers, float64(m.From), float64(m.To), float64(m.Written), float64(m.Arrived), float64(m.Read))
		}
		digests["paper/figures/"+d.ArtifactName(spec.Name, nil)] = digestNumbers(numbers)
	}
	return digests
}

// digestNumbers keeps 12 significant digits, which hides most rounding errors from reordering a sum.
func digestNumbers(numbers []float64) string { return sha(fmt.Appendf(nil, "%.12g", numbers))[:16] }

func figureNumbers(f figure.Figure) []float64 {
	numbers := seriesNumbers(f.Series)
	for _, panel := range f.Panels {
		numbers = append(numbers, figureNumbers(panel.Figure)...)
	}
	if f.Dots != nil {
		for _, panel := range f.Dots.Panels {
			numbers = append(numbers, seriesNumbers(panel.Series)...)
		}
	}
	if f.Map != nil {
		for _, panel := range f.Map.Panels {
			for _, place := range panel.Places {
				numbers = append(numbers, place.X, place.Y, place.Height)
			}
		}
	}
	if f.Heatmap != nil {
		for _, cell := range f.Heatmap.Cells {
			numbers = append(numbers, cell.Value, cell.Low, cell.High)
		}
	}
	if f.TradeOff != nil {
		for _, p := range f.TradeOff.Points {
			numbers = append(numbers, p.X.Value, p.X.Low, p.X.High, p.Y.Value, p.Y.Low, p.Y.High)
			if p.Curve != "" { // A curve is identified by its first point, because its name is only text.
				numbers = append(numbers, float64(slices.IndexFunc(f.TradeOff.Points, func(first figure.TradeOffPoint) bool { return first.Curve == p.Curve })))
			}
		}
	}
	return numbers
}

func seriesNumbers(series []figure.Series) (numbers []float64) {
	for _, s := range series {
		numbers = append(numbers, slices.Concat(s.X, s.Y, s.Low, s.High)...)
	}
	return numbers
}
