package define

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"
)

// Heading returns what tables and figures call an axis: its entry under `labels`, or else its name in words.
func (d *Definition) Heading(axis string) string {
	return cmp.Or(d.Labels[axis], strings.ReplaceAll(axis, "_", " "))
}

// DescribeLevels names a configuration for a paper's reader, as in "Wave size: 5%, SWIM". A variant's label speaks for
// itself, unless its axis has a label too.
func (d *Definition) DescribeLevels(axes Axes, levels []Level) string {
	parts := make([]string, len(axes))
	for i, axis := range axes {
		if parts[i] = levels[i].Label; axis.Key != "" || d.Labels[axis.Name] != "" {
			parts[i] = d.Heading(axis.Name) + ": " + parts[i]
		}
	}
	return strings.Join(parts, ", ")
}

// checkHeadings validates `labels`. An inherited entry may be for an axis or metric that the extension has removed.
func (c *Checker) checkHeadings() {
	for _, name := range slices.Sorted(maps.Keys(c.Labels)) {
		key, isInherited := "labels."+name, c.Extends != "" && c.Written("labels", name) == nil
		c.Want(isInherited || slices.Contains(c.Names(), name), key, "there is no axis or metric %s%s; expected one of %s",
			name, meant{name, c.Names()}, strings.Join(c.Names(), ", "))
		c.Want(!strings.Contains(c.Labels[name], "\n"), key, "%q contains a line break; write it on one line", c.Labels[name])
	}
}

// labels blames a label or unit of several lines, which neither a legend nor a table's cell can hold.
func (c *Checker) labels() {
	var walk func(n *yaml.Node, path string)
	walk = func(n *yaml.Node, path string) {
		for key, value := range pairs(n) {
			c.Want(key != "label" && key != "unit" || !strings.Contains(value.Value, "\n"), path+"."+key, "%q contains a line break; write it on one line", value.Value)
			if key != "set" {
				walk(value, path+"."+key)
			}
		}
		for i := 0; n != nil && n.Kind == yaml.SequenceNode && i < len(n.Content); i++ {
			walk(n.Content[i], fmt.Sprintf("%s.%d", path, i))
		}
	}
	for _, section := range []string{"sweep", "figures", "tables"} {
		walk(valueAt(c.doc.root, section), section)
	}
}
