package define

import (
	"bytes"
	"crypto/sha256"
	"errors"
	"fmt"
	"iter"
	"path/filepath"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"

	"github.com/swimlab/swimlab/internal/trial"
)

// notInherited lists the keys that an extension doesn't inherit, because they may not hold for a changed setup. For
// example, a claim about five variants says nothing about a sixth.
var notInherited = []string{"id", "extends", "claims", "controls", "scorecard", "values", "pictures", "question", "recompute_limit"}

// inherit merges the definition named by `extends` into the document, and returns that base definition. It returns nil if
// there is no `extends` key.
func (d *document) inherit(s search) (*Definition, error) {
	value, key, _ := descend(d.root, []string{"extends"})
	if value == nil {
		return nil, nil
	}
	base, err := d.readBase(value.Value, s)
	if err != nil {
		return nil, err
	}
	inherited := copyAt(base.doc.root, key.Line)
	for _, name := range notInherited {
		remove(inherited, name)
	}
	for key := range pairs(inherited) {
		if place(d.root, key) < 0 {
			d.inherited = append(d.inherited, key)
		}
	}
	remove(inherited, "version") // see version.go
	question := fmt.Sprintf("This experiment extends %s, and states no question of its own.", base.ID)
	inherited.Content = append(inherited.Content, scalarAt("question", key.Line), scalarAt(question, key.Line))
	forgetAxes(inherited, d.root)
	if err := d.inheritBundles(inherited); err != nil {
		return base, err
	}
	own := d.root
	d.root = merge(inherited, own)
	dropEmptied(d.root, own)
	d.preferOwnValues(own)
	d.leaveOutUnmeasured(base)
	// The text includes a checksum of the whole base, because even the parts that this document replaces decide which
	// published values are shown.
	var text bytes.Buffer
	fmt.Fprintf(&text, "# Written out from %s, whose text has the checksum %.6x.\n", base.Pinned(), sha256.Sum256(base.doc.text))
	out := yaml.NewEncoder(&text)
	out.SetIndent(2)
	err = errors.Join(out.Encode(d.root), out.Close())
	d.text = text.Bytes()
	return base, err
}

// readBase reads the definition that the `extends` key names.
func (d *document) readBase(extends string, s search) (*Definition, error) {
	if len(s.bases) > 0 {
		return s.bases.Parse()
	}
	address := extends
	if strings.HasPrefix(s.pinned, address+"@") {
		address = s.pinned
	}
	root, file, version, err := locate(address, s.roots)
	if err == nil && slices.Contains(s.chain, filepath.Join(root, file)) {
		err = fmt.Errorf("extending %s creates a cycle; choose a definition that does not extend this one", extends)
	}
	if err != nil {
		return nil, d.blame(&trial.KeyError{Key: "extends", Err: err})
	}
	s.roots = s.roots[slices.Index(s.roots, root):]
	base, err := read(root, file, s)
	if err != nil {
		return nil, err
	}
	_, filed := placeOf(file)
	base.old = filed > 0
	if version > 0 && !base.HasVersion(version) {
		return nil, d.blame(&trial.KeyError{Key: "extends", Err: base.noSuchVersion(version)})
	}
	return base, nil
}

// copyAt copies a YAML tree, and gives every node the same line number, so that errors in inherited keys point to the
// `extends` line.
func copyAt(n *yaml.Node, line int) *yaml.Node {
	c := &yaml.Node{Kind: n.Kind, Style: n.Style, Tag: n.Tag, Value: n.Value, Line: line}
	for _, item := range n.Content {
		c.Content = append(c.Content, copyAt(item, line))
	}
	return c
}

func scalarAt(text string, line int) *yaml.Node {
	return &yaml.Node{Kind: yaml.ScalarNode, Value: text, Line: line}
}

// isNull reports whether a node is an explicit null, as opposed to a key whose value was left empty.
func isNull(n *yaml.Node) bool { return n.ShortTag() == "!!null" && n.Value != "" }

// place is the index of a key in a mapping's content, -1 without it.
func place(mapping *yaml.Node, key string) int {
	for i := 0; mapping != nil && mapping.Kind == yaml.MappingNode && i < len(mapping.Content); i += 2 {
		if mapping.Content[i].Value == key {
			return i
		}
	}
	return -1
}

// valueAt follows keys down from n; nil where one is missing.
func valueAt(n *yaml.Node, keys ...string) *yaml.Node {
	for _, key := range keys {
		at := place(n, key)
		if at < 0 {
			return nil
		}
		n = n.Content[at+1]
	}
	return n
}

func remove(mapping *yaml.Node, key string) {
	if at := place(mapping, key); at >= 0 {
		mapping.Content = slices.Delete(mapping.Content, at, at+2)
	}
}

// merge overlays own on base. Sections merge key by key, null removes a key, and any other value replaces the inherited
// one. New and duplicate keys are kept as written, so that [document.lint] can report mistakes in them.
func merge(base, own *yaml.Node) *yaml.Node {
	if base.Kind != yaml.MappingNode || own.Kind != yaml.MappingNode || len(own.Content) == 0 {
		return own
	}
	merged := &yaml.Node{Kind: yaml.MappingNode, Line: own.Line, Content: slices.Clone(base.Content)}
	for i := 0; i < len(own.Content); i += 2 {
		key, value := own.Content[i], own.Content[i+1]
		switch at := place(merged, key.Value); {
		case at < 0 || place(own, key.Value) < i:
			merged.Content = append(merged.Content, key, value)
		case isNull(value) && !isNull(merged.Content[at+1]):
			remove(merged, key.Value)
		case isDistribution(value):
			merged.Content[at], merged.Content[at+1] = key, value
		default:
			merged.Content[at], merged.Content[at+1] = key, merge(merged.Content[at+1], value)
		}
	}
	return merged
}

// dropEmptied removes the sections from which own has removed the last inherited key, as `sweep: {members: null}` can.
// It only does so where no section means the same as an empty one. Under system.layers, for example, dropping the
// section of a layer's last setting would silently remove the layer.
func dropEmptied(merged, own *yaml.Node) {
	paths := [][]string{{"sweep"}, {"run"}, {"datasets"}, {"labels"}}
	for _, profile := range Profiles {
		paths = append(paths, []string{"profiles", string(profile), "sweep"}, []string{"profiles", string(profile), "set"}, []string{"profiles", string(profile)})
	}
	for _, path := range append(paths, []string{"profiles"}) {
		section, written := valueAt(merged, path...), valueAt(own, path...)
		if section != nil && section.Kind == yaml.MappingNode && len(section.Content) == 0 && written != nil && len(written.Content) > 0 {
			prune(merged, path...)
		}
	}
}

var distributions = []string{"uniform", "exponential", "normal", "lognormal"}

// IsDistribution reports whether a decoded mapping is a random distribution, such as {exponential: 50ms}, rather than a
// section of keys.
func IsDistribution(section map[string]any) bool {
	return len(section) == 1 && slices.ContainsFunc(distributions, func(name string) bool { return section[name] != nil })
}

// isDistribution is [IsDistribution] for a YAML node.
func isDistribution(n *yaml.Node) bool {
	return n.Kind == yaml.MappingNode && len(n.Content) == 2 && slices.Contains(distributions, n.Content[0].Value)
}

// pairs are the keys and values of a mapping; there are none in any other node.
func pairs(mapping *yaml.Node) iter.Seq2[string, *yaml.Node] {
	return func(yield func(string, *yaml.Node) bool) {
		for i := 0; mapping != nil && mapping.Kind == yaml.MappingNode && i < len(mapping.Content); i += 2 {
			if !yield(mapping.Content[i].Value, mapping.Content[i+1]) {
				return
			}
		}
	}
}

// forgetAxes deletes each axis that an extension (own) sets to null from the
// profiles that it inherits from base, which would otherwise refer to an axis
// that no longer exists.
func forgetAxes(base, own *yaml.Node) {
	for axis, levels := range pairs(valueAt(own, "sweep")) {
		for _, profile := range Profiles {
			if levels.ShortTag() == "!!null" {
				prune(base, "profiles", string(profile), "sweep", axis)
			}
		}
	}
}

// prune removes the key at a path, and the sections above it that this leaves empty.
func prune(n *yaml.Node, path ...string) {
	below := valueAt(n, path[0])
	if below != nil && len(path) > 1 {
		prune(below, path[1:]...)
	}
	if below != nil && (len(path) == 1 || len(below.Content) == 0) {
		remove(n, path[0])
	}
}
