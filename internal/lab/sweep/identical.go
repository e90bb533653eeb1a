package sweep

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"reflect"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/worlds/settings"
)

// seeSettings ends the warnings that would otherwise have to explain every value.
const seeSettings = " To see all settings, use repro why --verbose."

// twinFinder finds the configurations that differ in one axis, and yet have the same settings.
type twinFinder struct {
	*Grid
	resolver   settings.Resolver
	identities map[*settings.List]string
	faults     map[faultList]string
	originals  map[author]*originalSweep
}

// originalSweep is the sweep as one of the definition's authors wrote it, before any later override.
type originalSweep struct {
	axes  []int                 // the grid's axes that this author has
	specs map[string]trial.Spec // by the names of their levels, one per line
}

// warnOfIdenticalVariants names the values of an axis that run the same trials, because of a preset or an override.
func (p *Grid) warnOfIdenticalVariants() (warnings []string) {
	if p.Definition.Control() != nil { // Erasing a difference is a control's purpose.
		return nil
	}
	f := &twinFinder{Grid: p, identities: map[*settings.List]string{}, faults: map[faultList]string{}, originals: map[author]*originalSweep{}}
	index := p.indexLevels()
	for at, axis := range p.Axes {
		if len(axis.Levels) < 2 {
			continue
		}
		var found [][]int
		groups := index.group(withoutAxis(Indexes(p.Axes), at))
		for _, cells := range groups {
			all := f.findTwins(cells, func(cell int) trial.Spec { return p.Configurations[cell].Spec })
			found = append(found, slices.DeleteFunc(all, func(twins []int) bool { return f.areExpected(at, twins) })...)
		}
		for _, same := range groupBy(found, func(twins []int) string { return strings.Join(f.nameLevels(at, twins), ", ") }) {
			twins, noun, scope := same[0], "variants", ""
			if axis.Key != "" {
				noun = "values"
			}
			if len(same) < len(groups) {
				scope = " in " + countCells(len(same)*len(twins), len(p.Configurations))
			}
			warnings = append(warnings, fmt.Sprintf("these %s of the %s axis have identical settings%s, so they run the same trials: %s.%s%s",
				noun, axis.Name, scope, strings.Join(f.nameLevels(at, twins), ", "), f.explainTwins(at, twins), seeSettings))
		}
	}
	return warnings
}

func (f *twinFinder) nameLevels(at int, cells []int) (names []string) {
	for _, cell := range cells {
		names = append(names, f.Configurations[cell].Levels[at].Name)
	}
	return names
}

// findTwins returns the sets of two or more configurations that have the same settings. It compares one part of the
// settings at a time, and only among the configurations that are still alike.
func (f *twinFinder) findTwins(cells []int, specOf func(cell int) trial.Spec) [][]int {
	twins := [][]int{cells}
	for _, identifyPart := range []func(trial.Spec) string{
		f.identifyFaults,
		func(spec trial.Spec) string { return f.identify(f.resolver.System(spec)) },
		func(spec trial.Spec) string { return f.identify(f.resolver.Conditions(spec)) },
	} {
		var finer [][]int
		for _, group := range twins {
			finer = append(finer, groupBy(group, func(cell int) string { return identifyPart(specOf(cell)) })...)
		}
		twins = slices.DeleteFunc(finer, func(group []int) bool { return len(group) < 2 })
	}
	return twins
}

// identifyFaults remembers lists of faults by their address, because neighboring configurations share them.
func (f *twinFinder) identifyFaults(spec trial.Spec) string {
	if len(spec.Faults) == 0 {
		return ""
	}
	key := faultList{&spec.Faults[0], len(spec.Faults), spec.Run["seed_by_faults"] == true}
	if f.faults[key] == "" && key.isSeed { // Even their spelling changes the random numbers.
		f.faults[key] = fmt.Sprint(spec.Faults)
	} else if f.faults[key] == "" {
		f.faults[key] = f.identify(f.resolver.Faults(spec))
	}
	return f.faults[key]
}

type faultList struct {
	first  *any
	length int
	isSeed bool
}

// identify returns the same text for lists that give the same trials.
func (f *twinFinder) identify(list *settings.List) string {
	if f.identities[list] != "" {
		return f.identities[list]
	}
	lines := slices.Clone(list.Notes)
	for _, s := range list.Settings {
		isOff := strings.HasPrefix(s.Key, "faults.") && s.Value == false // as if it weren't written
		if !s.IsRedundant && !isOff && s.Key != "measure" {
			lines = append(lines, s.Key+"="+define.Normalize(s.Value))
		}
	}
	slices.Sort(lines)
	sum := sha256.Sum256([]byte(strings.Join(lines, "\n")))
	f.identities[list] = string(sum[:])
	return f.identities[list]
}

// listKeysSet returns the paths that the levels of some configurations set on an axis.
func (f *twinFinder) listKeysSet(at int, cells []int) (paths []string) {
	for _, cell := range cells {
		set := f.Configurations[cell].Levels[at].Set
		for _, path := range inOrder(set) {
			for _, leaf := range leavesOf(path, set[path]) {
				paths = append(paths, leaf.path)
			}
		}
	}
	return paths
}

// areExpected reports whether twins need no warning. A sweep often crosses an axis with a baseline that has no use for
// it, and that is only a surprise if a later override took the axis's effect away.
func (f *twinFinder) areExpected(at int, twins []int) bool {
	axis, first := f.Axes[at], f.Configurations[twins[0]]
	isWarnedOf := func(c conflict) bool { return c.wanted.axis == at && !c.isIntended() && slices.Contains(twins, c.cell) }
	if axis.Key != "" && f.conflictsWhere(isWarnedOf) != nil {
		return true
	}
	if axis.Key == "" && f.areWrittenAlike(at, twins) {
		return true
	}
	paths := f.listKeysSet(at, twins)
	hasEffect := func(s settings.Setting) bool {
		return slices.Contains(paths, s.Key) || slices.Contains(paths, s.WrittenAt)
	}
	if slices.ContainsFunc(f.resolver.Resolve(first.Spec).Settings, hasEffect) {
		return false
	}
	by := f.findAuthor("sweep", axis.SweepKey())
	for d := f.definitionOf(by).Base(); d != nil && findAxis(d.Axes, axis.Name) >= 0; d = d.Base() {
		lacks := func(name string) bool {
			return !slices.ContainsFunc(d.EveryLevel(define.Axis{Name: axis.Name}).Levels, isNamed(name))
		}
		if !slices.ContainsFunc(f.nameLevels(at, twins), lacks) {
			by = authorOf(d)
		}
	}
	return at >= len(f.DefinedAxes()) || f.wereTwins(by, twins)
}

// areWrittenAlike reports whether variants spell out the same values, so that no override is involved. One point
// may deliberately be on two curves, for example.
func (f *twinFinder) areWrittenAlike(at int, twins []int) bool {
	axis, first := f.Axes[at], f.Configurations[twins[0]].Levels[at]
	return !slices.ContainsFunc(twins, func(cell int) bool {
		level := f.Configurations[cell].Levels[at]
		isInherited := func(path string) bool {
			return f.Definition.AuthorOfVariantKey(axis, level, path) != f.Definition.AuthorOfVariant(axis, level)
		}
		return !reflect.DeepEqual(level.Set, first.Set) || slices.ContainsFunc(inOrder(level.Set), isInherited)
	})
}

func isNamed(name string) func(define.Level) bool {
	return func(l define.Level) bool { return l.Name == name }
}

// wereTwins reports whether configurations have the same settings without the overrides that follow an author.
func (f *twinFinder) wereTwins(by author, twins []int) bool {
	d := f.definitionOf(by)
	if d == f.Definition && len(f.Settings) == 0 {
		return true
	}
	if f.originals[by] == nil {
		f.originals[by] = f.expandOriginal(d)
	}
	specs := map[int]trial.Spec{}
	for _, cell := range twins {
		c, name := f.Configurations[cell], ""
		for _, at := range f.originals[by].axes {
			name += c.Levels[at].Name + "\n"
		}
		spec, isBuilt := f.originals[by].specs[name]
		if !isBuilt {
			return false
		}
		spec.World = cmp.Or(spec.World, c.Spec.World)
		specs[cell] = spec
	}
	before := f.findTwins(twins, func(cell int) trial.Spec { return specs[cell] })
	return len(before) == 1 && len(before[0]) == len(twins)
}

// expandOriginal expands the sweep as d wrote it, where d is the grid's definition or one that it extends. It takes the
// grid's values for the axes that d has, but leaves out the other axes, the extensions' keys, and --set. If twins differ in
// the result, one of those must have made them the same, which deserves a warning.
func (f *twinFinder) expandOriginal(d *define.Definition) *originalSweep {
	r := &originalSweep{specs: map[string]trial.Spec{}}
	var axes define.Axes
	for at, axis := range f.DefinedAxes() {
		if findAxis(d.Axes, axis.Name) >= 0 {
			r.axes, axes = append(r.axes, at), append(axes, axis)
		}
	}
	grid, err := Published(d, f.Profile, axes)
	if err != nil { // The levels depend on an override, so they have no counterpart.
		return r
	}
	for _, c := range grid.Configurations {
		name := ""
		for _, level := range c.Levels {
			name += level.Name + "\n"
		}
		r.specs[name] = c.Spec
	}
	return r
}

// explainTwins returns a sentence about a key that should have told twins apart, or "".
func (f *twinFinder) explainTwins(at int, twins []int) string {
	paths, sources := f.listKeysSet(at, twins), f.newSourceFinder()
	isListed := false
	for _, cell := range twins {
		c := f.Configurations[cell]
		applied := sources.listApplied(c)
		for _, s := range f.resolver.Resolve(c.Spec).Settings {
			if !slices.Contains(paths, s.Key) && !slices.Contains(paths, s.WrittenAt) {
				continue
			}
			if isListed = true; applied[s.WrittenAt] == nil || applied[s.WrittenAt].axis != at {
				source := "from " + sources.describeSource(s, applied)
				if source == "from default" {
					source = "by default"
				}
				return fmt.Sprintf(" For example, %s gets %s: %s %s.", c.Levels[at].Name, s.Key, formatValue(s.Value), source)
			}
		}
	}
	if !isListed && paths != nil {
		return fmt.Sprintf(" With the other settings, %s has no effect.", paths[0])
	}
	return ""
}
