package sweep

import (
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/added"
)

// expandLifeguard returns the switches that `system.lifeguard: false` or `true` stands for, or nil for any other value.
func expandLifeguard(path string, value any) (switches []pathValue) {
	if _, isBool := value.(bool); (isBool || define.IsVariable(value)) && path == define.LifeguardKey {
		for _, name := range define.LifeguardSwitches {
			switches = append(switches, pathValue{path + "." + name, value})
		}
	}
	return switches
}

// setLifeguard applies that shorthand, and reports whether the value is one. A custom protocol or world may have
// its own key of this name.
func setLifeguard(spec *trial.Spec, path string, value any) bool {
	switches, protocol := expandLifeguard(path, value), protocolOf(spec.System)
	if switches == nil || protocol != "swim" && protocol != "" && !define.IsVariable(protocol) || slices.Contains(added.Names(added.AWorld), spec.World) {
		return false
	}
	return !slices.ContainsFunc(switches, func(s pathValue) bool { return setPath(spec, s.path, s.value) != nil })
}

// joinLifeguard replaces one author's three equal switches with the shorthand, so that they get one warning.
func joinLifeguard(all []assignment) []assignment {
	for _, first := range all {
		switches := expandLifeguard(define.LifeguardKey, first.value)
		isSwitch := func(a assignment) bool {
			return a.author == first.author && slices.ContainsFunc(switches, func(s pathValue) bool { return s.path == a.path && s.value == a.value })
		}
		if others := slices.DeleteFunc(slices.Clone(all), isSwitch); switches != nil && len(all)-len(others) == len(switches) {
			first.path = define.LifeguardKey
			return append(others, first)
		}
	}
	return all
}

// IsTurnedOff reports whether a key is unread only because a configuration turns all of Lifeguard off. That is no
// mistake for the switches themselves, or for the tuning that a definition inherits.
func (p *Grid) IsTurnedOff(c Configuration, key string) bool {
	name, isOfLifeguard := strings.CutPrefix(key, define.LifeguardKey+".")
	if !isOfLifeguard || slices.ContainsFunc(expandLifeguard(define.LifeguardKey, false), func(s pathValue) bool { return !s.holdsIn(c.Spec) }) {
		return false
	}
	isInherited := p.Definition.Base() != nil && p.Definition.Written("system", "lifeguard", name) == nil &&
		findAxis(slices.Concat(p.Axes, p.Settings), key) < 0 && sectionsOf(p.Definition).Given(key) != nil
	return isInherited || slices.Contains(define.LifeguardSwitches, name)
}
