package figures

import (
	"fmt"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/sweep"
	"github.com/swimlab/swimlab/internal/publish/draw/figure"
)

// A figure travels without its caption, and a paper's reader never sees the terminal's warnings. This file therefore
// marks the labels that a changed setup may have made false, in the figure itself or in a table's note.

// originalSetupMark follows a label that was written for the original setup.
const originalSetupMark = " (original setup)"

// listOutdatedVariants returns the variants on some axes whose labels no longer hold in one of the cells.
func (r *drawer) listOutdatedVariants(cells []int, axes ...string) []sweep.OutdatedLabel {
	all, _ := r.outdatedLabels.Get(r.Plan, func() ([]sweep.OutdatedLabel, error) { return r.Plan.ListOutdatedLabels(), nil })
	return slices.DeleteFunc(slices.Clone(all), func(l sweep.OutdatedLabel) bool {
		return !slices.Contains(axes, l.Axis) || !slices.ContainsFunc(l.Cells, func(cell int) bool { return slices.Contains(cells, cell) })
	})
}

// markOfVariant returns the text that follows a value's label in a figure of some cells. It is empty if the label holds.
func (r *drawer) markOfVariant(cells []int, axis string, level define.Level) string {
	if slices.ContainsFunc(r.listOutdatedVariants(cells, axis), func(l sweep.OutdatedLabel) bool { return l.Variant.Name == level.Name }) {
		return originalSetupMark
	}
	return ""
}

// describeOutdatedVariants returns a sentence for each changed key that outdates labels on some axes.
func (r *drawer) describeOutdatedVariants(cells []int, axes ...string) string {
	var sentences []string
	outdated := r.listOutdatedVariants(cells, axes...)
	for len(outdated) > 0 {
		first, labels := outdated[0], []string(nil)
		for _, l := range outdated {
			if l.Key == first.Key {
				labels = addLabel(labels, l.Variant.Label)
			}
		}
		outdated = slices.DeleteFunc(outdated, func(l sweep.OutdatedLabel) bool { return l.Key == first.Key })

		at, _ := r.Plan.Axes.Find(first.Axis)
		changes := r.differencesFrom(r.Plan.Definition.AuthorOfVariant(r.Plan.Axes[at], first.Variant))
		change := "another value of " + first.Key
		if i := slices.IndexFunc(changes, func(c sweep.Difference) bool { return c.Key == first.Key }); i >= 0 {
			change = listChanges(changes[i:i+1], 1, true)
		}
		sentences = append(sentences, describeOutdated(labels, change))
	}
	return joinSentences(sentences...)
}

// describeOutdated says that some labels may not hold after a change, such as "network.loss = 40% instead of 10%".
func describeOutdated(labels []string, change string) string {
	subject := "The label "
	if len(labels) > 1 {
		subject = "The labels "
	}
	return fmt.Sprintf("%s%s may describe the original setup, but this one has %s.", subject, quoteAll(labels), change)
}

// markOutdatedLabels marks the finished figure's own labels that mention a former value. It can't be done before
// drawing, because a label also selects a panel's published points and decides whether a time axis gets a unit.
func (s *sketch) markOutdatedLabels(f *figure.Figure) {
	labels := slices.DeleteFunc(labelsOfFigure(s.spec), func(label string) bool {
		return s.describeOutdatedLabels("figures", []string{label}) == nil
	})
	for _, text := range listTexts(f) {
		if !strings.Contains(*text, originalSetupMark) && slices.ContainsFunc(labels, func(label string) bool { return strings.Contains(*text, label) }) {
			*text += originalSetupMark
		}
	}
}

// listTexts returns the places in a figure that may show one of [labelsOfFigure].
func listTexts(f *figure.Figure) []*string {
	texts := []*string{&f.X.Label, &f.Y.Label}
	for i := range f.Series {
		if f.Series[i].Role == figure.Measured {
			texts = append(texts, &f.Series[i].Name)
		}
	}
	for i := range f.Events {
		texts = append(texts, &f.Events[i].Label)
	}
	for i := range f.Panels {
		texts = append(append(texts, &f.Panels[i].Title), listTexts(&f.Panels[i].Figure)...)
	}
	if f.Dots != nil {
		for i := range f.Dots.Rows {
			texts = append(texts, &f.Dots.Rows[i])
		}
		for i := range f.Dots.Panels {
			texts = append(texts, &f.Dots.Panels[i].Axis.Label)
		}
	}
	return texts
}
