package define

import (
	"slices"

	"go.yaml.in/yaml/v3"

	"github.com/swimlab/swimlab/internal/trial/added"
)

// LifeguardKey is the section that true or false can stand for. That sets each of [LifeguardSwitches], and keeps the
// section's other keys, so a variant that turns Lifeguard back on has the same tuning as before.
const LifeguardKey = "system.lifeguard"

// LifeguardSwitches are the keys that turn Lifeguard's components on.
var LifeguardSwitches = []string{"buddy", "lha_probe", "lha_suspicion"}

// expandShorthands writes out `trials: 10` and `lifeguard: false`. It runs before inheritance, so that they merge with
// inherited keys as their long forms do.
func (d *document) expandShorthands() {
	if trials := valueAt(d.root, "trials"); trials != nil && isScalar(trials) && trials.ShortTag() != "!!null" {
		count := *trials
		*trials = yaml.Node{Kind: yaml.MappingNode, Line: count.Line, Content: []*yaml.Node{scalarAt(string(Standard), count.Line), &count}}
	}
	if lifeguard := valueAt(d.root, "system", "lifeguard"); isBool(lifeguard) && d.mayUseSWIM() {
		section := yaml.Node{Kind: yaml.MappingNode, Line: lifeguard.Line}
		addSwitches(&section, "", lifeguard)
		*lifeguard = section
	}
	for _, claim := range itemsOf(valueAt(d.root, "claims")) {
		nameLevels(valueAt(claim, "published"))
	}
	for _, variants := range pairs(valueAt(d.root, "sweep")) {
		for _, variant := range variants.Content {
			set := valueAt(variant, "set")
			if isOn := valueAt(set, LifeguardKey); isBool(isOn) && d.mayUseSWIM() {
				remove(set, LifeguardKey)
				addSwitches(set, LifeguardKey+".", isOn)
			}
		}
	}
}

// isBool also accepts a variable, whose values may be true and false.
func isBool(n *yaml.Node) bool { return n != nil && (n.ShortTag() == "!!bool" || IsVariable(n.Value)) }

// mayUseSWIM is false if the document names another protocol or only custom worlds, whose own key may be called lifeguard.
func (d *document) mayUseSWIM() bool {
	protocol, worlds := valueAt(d.root, "system", "protocol"), itemsOf(valueAt(d.root, "worlds"))
	isBuiltIn := func(world *yaml.Node) bool { return !slices.Contains(added.Names(added.AWorld), world.Value) }
	return (protocol == nil || protocol.Value == "swim" || IsVariable(protocol.Value)) && (worlds == nil || slices.ContainsFunc(worlds, isBuiltIn))
}

// addSwitches gives a value to each of Lifeguard's switches that a mapping lacks.
func addSwitches(mapping *yaml.Node, prefix string, isOn *yaml.Node) {
	for _, name := range LifeguardSwitches {
		if place(mapping, prefix+name) < 0 {
			mapping.Content = append(mapping.Content, scalarAt(prefix+name, isOn.Line), copyAt(isOn, isOn.Line))
		}
	}
}

// restoreShorthand gives a variant's set its system.lifeguard again if [document.expandShorthands] may have replaced it
// with the switches, so that a null at that path has a value to undo.
func restoreShorthand(set *yaml.Node) {
	isLacking := func(name string) bool { return place(set, LifeguardKey+"."+name) < 0 }
	if place(set, LifeguardKey) < 0 && !slices.ContainsFunc(LifeguardSwitches, isLacking) {
		set.Content = append(set.Content, scalarAt(LifeguardKey, set.Line), valueAt(set, LifeguardKey+"."+LifeguardSwitches[0]))
	}
}
