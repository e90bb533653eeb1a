package sweep

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/worlds/settings"
)

// A variant's section replaces that of the variant that it extends, but releases up to 0.5.0 merged the two. The same
// text is often valid with either meaning, so this file compares them.

// reconcileSections merges the sections of each variant that is valid only then. It keeps a warning for those, and for
// each variant that is valid either way, but with other settings. axes are those that the grid was expanded from.
func (l *Request) reconcileSections(p *Grid, axes define.Axes) {
	for at, axis := range axes {
		for i, variant := range axis.Levels {
			p.warnOfMergedSections(variant.Name, p.Definition.PartialFaults(axis, variant))
			set := p.Definition.MergedSet(axis, variant)
			lost := listLostValues(set, variant)
			if lost == nil {
				continue
			}
			merged, mergedAxes := *p, slices.Clone(axes)
			mergedAxes[at].Levels = slices.Clone(axes[at].Levels)
			mergedAxes[at].Levels[i].Set = set
			if merged.buildCells(mergedAxes) != nil || l.placeCells(&merged) != nil {
				continue
			}
			changed := p.listChanged(&merged, at, variant)
			isMendedByMerging := func(cell int) bool { return l.isRejected(p, cell) && !l.isRejected(&merged, cell) }
			switch {
			case slices.ContainsFunc(changed, isMendedByMerging):
				*p, axes = merged, mergedAxes
				p.warnAuthors(axis, variant, lost)
			case p.Definition.Control() == nil && slices.ContainsFunc(changed, func(cell int) bool { return !l.isRejected(&merged, cell) }):
				p.SectionWarnings = append(p.SectionWarnings, fmt.Sprintf("Warning: the variant %s replaces a section of the variant that it "+
					"extends, so it drops %s. To keep such values, as swimlab did up to 0.5.0, set your keys by their paths instead of "+
					"as a section. To drop them, write the variant without `extends`.", variant.Name, listSome(quoteValues(lost))))
			}
		}
	}
}

// warnOfMergedSections gives the spelling with paths of the sections that were merged to make a variant valid, if there are
// any. It doesn't say which of them is invalid, because all are merged, and must be rewritten to keep the results.
func (p *Grid) warnOfMergedSections(variant string, sections map[string]any) {
	var leaves []pathValue
	for _, path := range inOrder(sections) {
		leaves = append(leaves, leavesOf(path, sections[path])...)
	}
	warning := fmt.Sprintf("Warning: the variant %s is valid only because its sections are merged with those of the variant that "+
		"it extends. Write %s instead of `%s`, because paths mean the same to every reader, even one who lacks a dataset.",
		variant, strings.Join(quoteValues(leaves), ", "), strings.Join(inOrder(sections), "`, `"))
	if leaves != nil && !slices.Contains(p.SectionWarnings, warning) {
		p.SectionWarnings = append(p.SectionWarnings, warning)
	}
}

// warnAuthors warns of the merged sections to which the lost values belong. If the variant wrote none of them, the warning
// is about the variants that did.
func (p *Grid) warnAuthors(axis define.Axis, variant define.Level, lost []pathValue) {
	byAuthor := map[string]map[string]any{}
	for path, section := range p.Definition.WrittenSections(axis, variant) {
		if variant.Set[path] == nil || !slices.ContainsFunc(lost, func(v pathValue) bool { return strings.HasPrefix(v.path, path+".") }) {
			continue
		}
		if byAuthor[section.Variant] == nil {
			byAuthor[section.Variant] = map[string]any{}
		}
		byAuthor[section.Variant][path] = section.Value
	}
	for _, author := range slices.Sorted(maps.Keys(byAuthor)) {
		if author == variant.Name || byAuthor[variant.Name] == nil {
			p.warnOfMergedSections(author, byAuthor[author])
		}
	}
}

func quoteValues(values []pathValue) (quoted []string) {
	for _, v := range values {
		quoted = append(quoted, fmt.Sprintf("`%s: %s`", v.path, inYAML(v.value)))
	}
	return quoted
}

// listLostValues returns the values that only the merged set has.
func listLostValues(merged map[string]any, variant define.Level) (lost []pathValue) {
	var kept []string
	for path, value := range variant.Set {
		for _, leaf := range leavesOf(path, value) {
			kept = append(kept, leaf.path)
		}
	}
	for _, path := range inOrder(merged) {
		for _, leaf := range leavesOf(path, merged[path]) {
			if !slices.Contains(kept, leaf.path) {
				lost = append(lost, leaf)
			}
		}
	}
	return lost
}

// listChanged returns the configurations of a variant that have other settings in another expansion of the same axes.
func (p *Grid) listChanged(other *Grid, at int, variant define.Level) []int {
	f := &twinFinder{Grid: p, identities: map[*settings.List]string{}, faults: map[faultList]string{}}
	return slices.DeleteFunc(Indexes(p.Configurations), func(cell int) bool {
		both := []Configuration{p.Configurations[cell], other.Configurations[cell]}
		return both[0].Levels[at].Name != variant.Name || len(f.findTwins(Indexes(both), func(i int) trial.Spec { return both[i].Spec })) > 0
	})
}

// isRejected reports whether a configuration's world finds it invalid. A world can't be asked without the datasets.
func (l *Request) isRejected(p *Grid, cell int) bool {
	c := p.Configurations[cell]
	if !l.HasDatasets(p.Definition, c) {
		return false
	}
	_, err := Inquire(c.World, c.Spec)
	return err != nil
}
