package sweep

import (
	"fmt"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/lab/define"
)

// Check returns an error if the configurations wouldn't run what the definition and the labels say, although a world
// may accept each of them. Every error has a remedy that keeps the trials' IDs.
func (p *Grid) Check() error {
	checks := []func() error{p.checkCodec, p.checkFilters}
	if p.Definition.Control() == nil { // Overriding is a control's purpose.
		checks = append(checks, p.checkSweptValues, p.checkVariables, p.checkSections, p.checkDefaults)
	}
	for _, check := range checks {
		if err := check(); err != nil {
			return err
		}
	}
	return nil
}

// checkSweptValues rejects a value of an axis that labels a configuration in which something else took its place.
func (p *Grid) checkSweptValues() error {
	all := p.listAssignments()
	for i, swept := range all {
		if swept.axis == noAxis {
			continue
		}
		rivals, leaves := findRivals(all, i), leavesOf(swept.path, swept.value)
		if rivals == nil {
			continue
		}
		for _, c := range p.Configurations {
			at := slices.IndexFunc(rivals, func(a *assignment) bool { return a.appliesTo(c) })
			if at < 0 || !swept.appliesTo(c) || rivals[at].makesBaseline() || !swept.isColumn() && !rivals[at].erasesVariant(swept) {
				continue
			}
			if !slices.ContainsFunc(leaves, c.has) {
				return p.blameSweptValue(c, &swept, rivals[at])
			}
		}
	}
	return nil
}

// makesBaseline reports whether an assignment removes something and leaves no room for a substitute, as `faults: null`
// does. A sweep often crosses an axis with such a baseline. A part of a fault can only be exchanged for another.
func (a assignment) makesBaseline() bool {
	list, isList := a.value.([]any)
	return (a.value == nil || isList && len(list) == 0) && !strings.HasPrefix(a.path, "faults.")
}

// erasesVariant reports whether an assignment replaces whole faults, within which is all that the same author's variant
// sets. Such a variant's label, like "5%", stands for nothing else.
func (a assignment) erasesVariant(variant assignment) bool {
	isOutside := func(path string) bool { return !strings.HasPrefix(path, a.path+".") }
	replacesFaults := isAtOrBelow(a.path, "faults") && strings.Count(a.path, ".") <= 1
	return replacesFaults && a.author == variant.author && !slices.ContainsFunc(inOrder(variant.level.Set), isOutside)
}

func (p *Grid) blameSweptValue(c Configuration, swept, winner *assignment) error {
	problem := fmt.Sprintf("the configuration %s would never run %s: %s, because %s sets %s",
		Name(p.Axes, c.Levels), swept.path, inYAML(swept.value), p.nameAssignment(winner), winner.path)
	axis := p.Axes[swept.axis]
	switch {
	case winner.place == inFlag:
		return fmt.Errorf("--set %s: %s; remove one of the two", winner.path, problem)
	case findAxis(p.Settings, axis.Key) >= 0:
		return fmt.Errorf("--set %s: %s; select other values of the %s axis with --set %[3]s=…", swept.path, problem, p.Axes[winner.axis].Name)
	}
	remove := "remove the " + axis.Name + " axis"
	if p.isInherited(swept) {
		remove += fmt.Sprintf(" with `sweep: {%s: null}`", axis.SweepKey())
	}
	return p.Definition.Blame(p.locate(winner), "%s; %s, and give the %s axis a variant for each combination that should run", problem, remove, p.Axes[winner.axis].Name)
}

// checkSections rejects a variant's section that drops settings of the definition, the profile or an earlier axis. It
// ignores --set, which the variants are meant to override.
func (p *Grid) checkSections() error {
	all := slices.DeleteFunc(p.listAssignments(), func(a assignment) bool { return a.place == inSection || a.place == inFlag })
	isVariantsSection := func(a assignment) bool { return a.place == inVariant && isSection(a.value) }
	if !slices.ContainsFunc(all, isVariantsSection) {
		return nil
	}
	for _, c := range p.Configurations {
		before := sectionsOf(p.Definition)
		for _, a := range all {
			if !a.appliesTo(c) {
				continue
			}
			if isVariantsSection(a) && valueAt(c.Spec, a.path) != nil {
				isRestored := func(path string) bool { return valueAt(c.Spec, path) != nil }
				if dropped := slices.DeleteFunc(define.ListDropped(a.level.Set, a.path, valueAt(before, a.path)), isRestored); len(dropped) > 0 {
					return p.blameSection(&a, dropped)
				}
			}
			_ = setPath(&before, a.path, a.value) // Building the configuration has reported any error that matters.
		}
	}
	return nil
}

func (p *Grid) blameSection(a *assignment, dropped []string) error {
	err, axis := p.Definition.Blame(p.locate(a), "%v", define.ExplainDropped(dropped)), p.Axes[a.axis]
	if p.Definition.AuthorOfVariant(axis, a.level) == p.Definition {
		return err
	}
	return fmt.Errorf("%w (the variant is inherited, so write that set in `sweep: {%s: [{name: %s, extends: %[3]s, set: {…}}]}`)", err, axis.SweepKey(), a.level.Name)
}
