package sweep

import (
	"fmt"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/worlds/settings"
)

// This file covers a new preset under inherited variants, which may rely on what the old preset left off.

const presetKey = "system.preset"

// findChangedByPreset is [Grid.findChangedDefaults] for the values that a new preset brings with it.
// For example, lan turns on lha_probe.
func (p *Grid) findChangedByPreset(change *assignment) (found []conflict) {
	var resolver settings.Resolver
	former := p.definitionOf(change.author - 1).System["preset"]
	relying := map[string][]assignment{} // by key and value
	for i, c := range p.Configurations {
		before := c.Spec
		if !change.appliesTo(c) || !change.holdsIn(c.Spec) || setPath(&before, presetKey, former) != nil {
			continue
		}
		was := resolver.System(before)
		for _, s := range resolver.System(c.Spec).Settings {
			old, isListed := was.Find(s.Key)
			if s.Preset == "" || !isListed || isSameValue(old.Value, s.Value) {
				continue
			}
			id := fmt.Sprint(s.Key, "=", s.Value)
			if _, isKnown := relying[id]; !isKnown {
				relying[id] = p.findVariantsThatRelyOnDefault(pathValue{s.Key, s.Value}, change.author)
			}
			for _, variant := range relying[id] {
				if variant.appliesTo(c) && !givesKey(variant.level.Set, presetKey) {
					found = append(found, conflict{wanted: &variant, leaf: change.pathValue, cell: i, winner: change, former: pathValue{s.Key, old.Value}})
				}
			}
		}
	}
	return found
}

// adviseUndoingPreset shows how to give variants back the values that a new preset took from them.
// It returns "" if the conflicts have another cause.
func adviseUndoingPreset(group []conflict) string {
	var former []assignment
	for _, c := range group {
		if c.former.path != "" && !slices.ContainsFunc(former, func(a assignment) bool { return a.path == c.former.path }) {
			former = append(former, assignment{pathValue: c.former})
		}
	}
	if former == nil {
		return ""
	}
	var flags []string
	var system any
	for _, a := range joinLifeguard(former) {
		flags = append(flags, fmt.Sprintf("`--set %s=%s`", a.path, formatValue(a.value)))
		system, _ = replace("system", system, strings.Split(a.path, ".")[1:], a.value) // can't fail, because the paths don't overlap
	}
	if group[0].winner.place == inFlag {
		return "To keep those labels true, also pass " + strings.Join(flags, " and ") + ". "
	}
	return fmt.Sprintf("To keep those labels true, also write `system: %s`. ", inYAML(system))
}

// undoesPreset reports whether inherited variants override a value that only takes back what a new preset changed.
// The conflicts are all those of that value. A sweep may also include presets that change nothing.
func (p *Grid) undoesPreset(conflicts []conflict) (isChanged bool) {
	var resolver settings.Resolver
	for _, c := range conflicts {
		if c.winner == nil || c.winner.place != inVariant || c.winner.author >= c.wanted.author || c.wanted.axis != noAxis {
			return false
		}
		base := p.Configurations[c.cell].Spec
		preset := base.System["preset"]
		base.System = p.definitionOf(c.winner.author).System
		was, wasListed := resolver.System(base).Find(c.leaf.path)
		if !wasListed || !isSameValue(was.Value, c.leaf.value) || setPath(&base, presetKey, preset) != nil {
			return false
		}
		now, isListed := resolver.System(base).Find(c.leaf.path)
		isChanged = isChanged || isListed && !isSameValue(now.Value, c.leaf.value)
	}
	return isChanged
}
