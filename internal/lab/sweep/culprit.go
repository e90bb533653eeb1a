package sweep

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/keys"
)

// listAssignmentsTo returns what overrides the sections in one configuration, in the order in which it applies.
func (p *Grid) listAssignmentsTo(c Configuration) []assignment {
	return slices.DeleteFunc(p.listAssignments(), func(a assignment) bool {
		return a.place == inSection || !a.appliesTo(c) || !a.level.Changes(p.Axes, c.Levels)
	})
}

// findSetter returns the last assignment to a configuration whose path matches, or nil. One from --set comes first.
func (p *Grid) findSetter(c Configuration, matches func(path string) bool) *assignment {
	all := slices.DeleteFunc(p.listAssignmentsTo(c), func(a assignment) bool { return !matches(a.path) })
	if at := slices.IndexFunc(all, func(a assignment) bool { return p.findFlag(&a) != nil }); at >= 0 {
		return &all[at]
	}
	if len(all) == 0 {
		return nil
	}
	return &all[len(all)-1]
}

// findFlag returns the --set that introduced or selected an assignment's value, or nil.
func (p *Grid) findFlag(a *assignment) *define.Override {
	at := slices.IndexFunc(p.Changes, func(o define.Override) bool { return o.Key == a.path })
	if at < 0 || !a.isColumn() {
		return nil
	}
	return &p.Changes[at]
}

// locate returns the key under which a definition has an assignment, such as sweep.config.1.set.system.beta.
func (p *Grid) locate(a *assignment) string {
	switch a.place {
	case inProfile:
		return "profiles." + string(p.Profile) + ".set." + a.path
	case inVariant:
		return a.level.Path + ".set." + a.path
	}
	return p.Axes[a.axis].Path
}

// findCulprit returns the assignment that causes an error about a key that it doesn't set, or nil. For example, an axis
// that sets faults.0.slow.members adds a second fault to an entry that has a pause.
func (p *Grid) findCulprit(c Configuration, key *trial.KeyError) *assignment {
	all := p.listAssignmentsTo(c)
	if c.World == nil || c.Spec.World != "simulation" || key.Key == "network.dataset" { // Asking might start a program or load a dataset.
		return p.findSetter(c, func(path string) bool { return isAtOrBelow(path, key.Key) })
	}
	check := func(assignments []assignment) string {
		spec := sectionsOf(p.Definition)
		spec.World, spec.Measure = c.Spec.World, c.Spec.Measure
		for _, a := range assignments {
			_ = setPath(&spec, a.path, a.value) // The error doesn't recur if this matters.
		}
		if _, err := Inquire(c.World, spec); err != nil {
			return err.Error()
		}
		return ""
	}
	if check(all) != key.Error() {
		return nil
	}
	for i, a := range all { // in order, so --set comes before the axes
		if check(slices.Concat(all[:i], all[i+1:])) == "" {
			return &a
		}
	}
	for i, a := range slices.Backward(all) { // Several assignments may have a part in it, so find the step at which it appears.
		switch before := check(all[:i]); {
		case before == key.Error():
		case before == "" || overlap(a.path, key.Key):
			return &a
		case a.axis != noAxis && p.matters(a, func(other []assignment) bool { return check(slices.Concat(all[:i], other)) != key.Error() }):
			return &a
		default: // It only fixed an earlier error, as by supplying a key that the sections leave to the sweep.
			return nil
		}
	}
	return nil
}

// matters reports whether another level of an assignment's axis would change the outcome.
func (p *Grid) matters(a assignment, changes func([]assignment) bool) bool {
	return slices.ContainsFunc(p.Definition.EveryLevel(p.Axes[a.axis]).Levels, func(l define.Level) bool {
		other := a
		other.value = l.Set[a.path]
		return other.value != nil && changes([]assignment{other})
	})
}

// explainCulprit adds to an error the assignment that caused it, if there is one.
func (p *Grid) explainCulprit(c Configuration, key *trial.KeyError, err error) error {
	a := p.findCulprit(c, key)
	switch {
	case a == nil:
		return err
	case p.findFlag(a) != nil:
		plain, _ := errors.AsType[*trial.KeyError](err)
		return fmt.Errorf("--set %s=%s: %s: %w", a.path, p.findFlag(a).Value, p.Definition.ID, plain)
	case p.isInherited(a):
		return p.explainInheritance(a, err)
	}
	return fmt.Errorf("%w (%s sets %s to %s)", err, p.nameAssignment(a), a.path, inYAML(a.value))
}

func (p *Grid) isInherited(a *assignment) bool {
	isOfControl := p.Definition.Control() != nil // whose axis no file lists
	return a.axis != noAxis && a.author < authorOf(p.Definition) && !isOfControl
}

// explainInheritance adds to an error that an assignment is inherited, if it is. The user's own file doesn't show it.
func (p *Grid) explainInheritance(a *assignment, err error) error {
	if !p.isInherited(a) {
		return err
	}
	axis, from := p.Axes[a.axis], p.definitionOf(a.author).ID
	if a.place == inVariant {
		return fmt.Errorf("%w. The variant %s of the %s axis inherits %s from %s; to choose the variants, list them under `sweep: {%s: […]}`",
			err, a.level.Name, axis.Name, a.path, from, axis.SweepKey())
	}
	return fmt.Errorf("%w. The %s axis, which is inherited from %s, sets %s to %s; change its values, or remove it with `sweep: {%s: null}` "+
		"and replace the figures and tables that use it",
		err, axis.Name, from, a.path, inYAML(a.value), axis.SweepKey())
}

// blameLevel gives an error in applying one path of a level its place, and says if the path is inherited.
func (p *Grid) blameLevel(axis define.Axis, level define.Level, path string, err error) error {
	switch section := p.findSingleValue(axis, level, path); {
	case section != "":
		return p.blameSingleValue(section, path, axis)
	case axis.Key == "":
		err = p.Definition.Blame(level.Path+".set."+path, "%v", err)
	default:
		err = p.Definition.Blame(axis.Path, "%s: %v", level.Name, err)
	}
	if at := findAxis(p.Axes, axis.Name); at >= 0 && p.Definition.Base() != nil {
		for _, a := range p.listAxisValues(at) {
			if a.axis == at && a.level.Name == level.Name && a.path == path {
				return p.explainInheritance(&a, err)
			}
		}
	}
	return err
}

// Inquire asks a world whether it can run a trial, and which of the trial's keys nothing reads.
func Inquire(world trial.World, spec trial.Spec) (unread trial.Unread, err error) {
	if err = world.Check(spec); errors.As(err, &unread) {
		return unread, nil
	}
	return nil, err
}

// findSingleValue returns the section above a level's path to which the definition gives a single value instead, as in
// `lifeguard: off`. It returns "" if there is none, or if the level is the likelier mistake, as in system.members.count.
func (p *Grid) findSingleValue(axis define.Axis, level define.Level, path string) string {
	steps := strings.Split(path, ".")
	for depth := 2; depth < len(steps); depth++ {
		section := strings.Join(steps[:depth], ".")
		if _, isSingle := define.ScalarText(valueAt(sectionsOf(p.Definition), section)); !isSingle {
			continue
		}
		setter := p.findAuthor("sweep", axis.SweepKey())
		if axis.Key == "" {
			setter = authorOf(p.Definition.AuthorOfVariantKey(axis, level, path))
		}
		if section == define.LifeguardKey || p.findAuthor(steps[:depth]...) > setter {
			return section
		}
	}
	return ""
}

// blameSingleValue rejects the value that [Grid.findSingleValue] found.
func (p *Grid) blameSingleValue(section, path string, axis define.Axis) error {
	want := fmt.Sprintf("a mapping of keys to values, because the %s axis sets %s", axis.Name, path)
	if section == define.LifeguardKey {
		want = "a mapping of keys to values" // [define.Explain] adds the shorthand.
	}
	return p.Definition.Wrap(&trial.KeyError{Key: section, Got: valueAt(sectionsOf(p.Definition), section), Want: want})
}

// listInheritedAxes names the base's axes, if an extension sweeps an unknown name. The author may have meant one of them.
func (p *Grid) listInheritedAxes(a *assignment, key *trial.KeyError) string {
	unknown, is := errors.AsType[*keys.Unknown](key.Err)
	if !is || unknown.IsValue || a.place != inAxis || p.Definition.Base() == nil || p.Axes[a.axis].SweepKey() != unknown.Word {
		return ""
	}
	var names []string
	for _, axis := range p.Definition.Base().Axes {
		names = append(names, axis.SweepKey())
	}
	return strings.Join(names, ", ")
}
