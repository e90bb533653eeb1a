package sweep

import (
	"fmt"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/trial"
)

// fillVariables gives each variable in a configuration its value. It runs after all overrides, so the trial is the one
// that a definition with those values written out would have.
func (p *Grid) fillVariables() {
	if !slices.ContainsFunc(p.Axes, define.Axis.IsVariable) {
		return
	}
	for i := range p.Configurations {
		c := &p.Configurations[i]
		c.unfilled = new(c.Spec)
		filled, _ := define.MapVariables("", c.Spec.Parameters(), func(_, variable string) any {
			if at := findAxis(p.Axes, variable); at >= 0 {
				return c.Levels[at].Value
			}
			return variable // from --set or another axis, where it is text
		}).(map[string]any)
		setSections(&c.Spec, filled)
	}
}

// WithVariables returns the configuration's parameters before its variables got their values.
func (c Configuration) WithVariables() trial.Spec {
	if c.unfilled == nil {
		return c.Spec
	}
	return *c.unfilled
}

// HasVariable reports whether the configuration's value at a path is written as the axis's variable.
func (c Configuration) HasVariable(path string, axis define.Axis) bool {
	return axis.IsVariable() && valueAt(c.WithVariables(), path) == axis.Key
}

// has reports whether the configuration has the value of a leaf, which may be a variable.
func (c Configuration) has(leaf pathValue) bool {
	return leaf.holdsIn(c.Spec) || c.unfilled != nil && leaf.holdsIn(*c.unfilled)
}

func listVariables(value any) (variables []string) {
	define.MapVariables("", value, func(_, variable string) any {
		if !slices.Contains(variables, variable) {
			variables = append(variables, variable)
		}
		return nil
	})
	return variables
}

// findVariables returns the indexes of the axes whose variables a configuration has at or below a path.
func (p *Grid) findVariables(c Configuration, path string) (axes []int) {
	if c.unfilled == nil {
		return nil
	}
	for _, variable := range listVariables(valueAt(*c.unfilled, path)) {
		if at := findAxis(p.Axes, variable); at >= 0 {
			axes = append(axes, at)
		}
	}
	return axes
}

// explainVariables adds to an error about a key the values of the variables there, because the file shows only their names.
func (p *Grid) explainVariables(c Configuration, key string, err error) error {
	var values []string
	for _, at := range p.findVariables(c, key) {
		values = append(values, p.Axes[at].Key+" is "+c.Levels[at].Name)
	}
	if values == nil {
		return err
	}
	return fmt.Errorf("%w (%s)", err, strings.Join(values, ", and "))
}

// checkVariables is [Grid.checkSweptValues] for variables. It rejects an override that replaces a variable's last use.
func (p *Grid) checkVariables() error {
	var all []assignment
	for at, axis := range p.Axes {
		if !axis.IsVariable() {
			continue
		}
		if all == nil {
			all = slices.DeleteFunc(p.listAssignments(), func(a assignment) bool { return a.place == inSection })
		}
		isUsed := func(spec trial.Spec) bool { return slices.Contains(listVariables(spec.Parameters()), axis.Key) }
		for _, c := range p.Configurations {
			if isUsed(c.WithVariables()) {
				continue
			}
			if winner := p.findLastReplacement(c, all, isUsed); winner != nil && !winner.makesBaseline() {
				return p.blameReplacedVariable(c, at, winner)
			}
		}
	}
	return nil
}

// findLastReplacement returns the last assignment to a configuration after which isUsed stops being true, or nil.
func (p *Grid) findLastReplacement(c Configuration, all []assignment, isUsed func(trial.Spec) bool) (winner *assignment) {
	spec := sectionsOf(p.Definition)
	for i, a := range all {
		if a.appliesTo(c) {
			wasUsed := isUsed(spec)
			_ = setPath(&spec, a.path, a.value) // Building the configuration has reported any error that matters.
			if wasUsed && !isUsed(spec) {
				winner = &all[i]
			}
		}
	}
	return winner
}

func (p *Grid) blameReplacedVariable(c Configuration, at int, winner *assignment) error {
	axis := p.Axes[at]
	problem := fmt.Sprintf("the configuration %s would never use %s, because %s sets %s", Name(p.Axes, c.Levels), axis.Key, p.nameAssignment(winner), winner.path)
	if winner.place == inFlag {
		return fmt.Errorf("--set %s: %s; to change the variable's values, use --set %s=…", winner.path, problem, axis.Name)
	}
	return p.Definition.Blame(p.locate(winner), "%s; write %s there too, or remove the %s axis and write a variant for each combination", problem, axis.Key, axis.Name)
}
