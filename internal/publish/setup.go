package publish

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/text/number"
	"github.com/swimlab/swimlab/internal/text/table"
)

// Setup returns an experiment's setup table: the parameters that all trials share, the swept axes, the number of trials, and
// the controls.
func Setup(p *run.Plan) table.Table {
	t := table.New("setup", "set-up", "value")
	first := p.Cells[0].WithVariables()
	common := func(name string, section map[string]any) {
		var parts []string
		section = withoutVaried(p.Axes, name, section)
		for _, key := range slices.Sorted(maps.Keys(section)) {
			parts = append(parts, key+": "+define.InYAML(section[key]))
		}
		if parts != nil {
			t.Add(name, strings.Join(parts, ", "))
		}
	}
	t.Add("backend", strings.Join(p.Worlds(), ", "))
	common("system", first.System)
	common("network", first.Network)
	for _, fault := range first.Faults {
		name := "fault"
		if slices.ContainsFunc(p.Axes, func(a define.Axis) bool { return varies(a, "faults") }) {
			name = "fault, in the first configuration"
		}
		t.Add(name, strings.TrimSuffix(strings.TrimPrefix(define.InYAML(fault), "{"), "}"))
	}
	common("run", first.Run)
	for _, axis := range p.Axes {
		labels := make([]string, len(axis.Levels))
		for i, level := range axis.Levels {
			labels[i] = level.Label
		}
		between := ", "
		if axis.Key == "" { // labels have commas of their own
			between = "; "
		}
		t.Add("varies: "+p.Definition.Heading(axis.Name), strings.Join(labels, between))
	}
	t.Add("trials", fmt.Sprintf("%d in each of %s", p.Trials, number.Counted(len(p.Cells), "configuration")))
	for _, control := range p.Definition.Controls {
		t.Add("control", fmt.Sprintf("%s (%s per configuration)", control.Change, number.Counted(control.Trials, "trial")))
	}
	return t
}

// withoutVaried returns a copy of the section at a path without the keys that an axis sets, at any depth.
func withoutVaried(axes define.Axes, path string, section map[string]any) map[string]any {
	common := map[string]any{}
	for key, value := range section {
		if slices.ContainsFunc(axes, func(a define.Axis) bool { return varies(a, path+"."+key) }) {
			continue
		}
		if below, isSection := value.(map[string]any); !isSection {
			if !slices.ContainsFunc(axes, func(a define.Axis) bool { return sets(a, path+"."+key) }) { // as a key of one layer in a list
				common[key] = value
			}
		} else if rest := withoutVaried(axes, path+"."+key, below); len(rest) > 0 {
			common[key] = rest
		}
	}
	return common
}

// varies reports whether any value of the axis sets the parameter at path. The path "faults" also matches the keys of
// individual faults.
func varies(axis define.Axis, path string) bool {
	return slices.ContainsFunc(axis.Levels, func(l define.Level) bool {
		return slices.ContainsFunc(slices.Collect(maps.Keys(l.Set)), func(set string) bool {
			return set == path || path == "faults" && strings.HasPrefix(set, "faults.")
		})
	})
}
