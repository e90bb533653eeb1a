package search

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"

	"github.com/swimlab/swimlab/internal/lab/sweep"
	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/rules"
)

const definitionFormat = `# A regression test saved by "repro trace --search". "repro run" on this file fails until the bug is fixed.
# Symptom: %s.
version: 1
title: %s
source: {paper: findings}
question: Does the cluster recover from these faults?
method: A random search found this fault history.
%smeasure: [rules_broken]
claims:
  - id: recovers
    statement: The cluster recovers without breaking a rule
    location: run.check
    known: expected
    measured: max(rules_broken)
    kind: exact
    published: 0
    required: true
`

// Definition returns an experiment definition that repeats the finding, and fails while any of the search's rules is broken.
func (f *Finding) Definition() []byte {
	return fmt.Appendf(nil, definitionFormat, f.Symptom, flow("Check that "+rules.Descriptions[f.Rule]), FormatTrial(f.Spec))
}

// FormatTrial returns the part of an experiment definition that describes a single simulated trial.
func FormatTrial(spec trial.Spec) string {
	var b strings.Builder
	fmt.Fprintf(&b, "worlds: [simulation]\nsystem: %s\nnetwork: %s\n", flow(sweep.WithCountOnly(spec).System), flow(spec.Network))
	if len(spec.Faults) > 0 {
		b.WriteString("faults:\n")
	}
	for _, fault := range spec.Faults {
		fmt.Fprintf(&b, "  - %s\n", flow(fault))
	}
	b.WriteString("run:\n")
	for _, key := range slices.Sorted(maps.Keys(spec.Run)) {
		fmt.Fprintf(&b, "  %s: %s\n", key, flow(spec.Run[key]))
	}
	b.WriteString("trials: {smoke: 1, standard: 1, full: 1}\n")
	return b.String()
}

// flow formats a value as one line of YAML. The values come from YAML, so encoding them can't fail.
func flow(value any) string {
	var n yaml.Node
	_ = n.Encode(value)
	n.Style |= yaml.FlowStyle
	line, _ := yaml.Marshal(&n)
	return strings.ReplaceAll(strings.TrimSpace(string(line)), "\n", " ")
}

// Save writes the definition and the diagram (unless it's nil) into dir, and returns their path without its extension.
// It never overwrites a file: it takes the first name RULE-N whose files are missing or already have the same content.
func (f *Finding) Save(dir string, svg []byte) (string, error) {
	if err := os.MkdirAll(dir, 0o777); err != nil {
		return "", err
	}
	definition := f.Definition()
	for n := 1; ; n++ {
		base := filepath.Join(dir, fmt.Sprintf("%s-%d", f.Rule, n))
		if _, err := os.Lstat(base + ".svg"); err == nil && !hasContent(base+".svg", svg) {
			continue
		}
		err := createFile(base+".yaml", definition)
		if err == nil && svg != nil {
			err = createFile(base+".svg", svg)
		}
		if !errors.Is(err, fs.ErrExist) {
			return base, err
		}
	}
}

// SaveUnshrunk writes the definition into dir as RULE-unshrunk-N.yaml, without overwriting a file.
// Call discard once the file is obsolete. It keeps a file that was there before, or that has been edited since.
func (f *Finding) SaveUnshrunk(dir string) (name string, discard func(), err error) {
	if err := os.MkdirAll(dir, 0o777); err != nil {
		return "", func() {}, err
	}
	definition := f.Definition()
	for n := 1; ; n++ {
		name = filepath.Join(dir, fmt.Sprintf("%s-unshrunk-%d.yaml", f.Rule, n))
		existed := hasContent(name, definition)
		if err := createFile(name, definition); !errors.Is(err, fs.ErrExist) {
			return name, func() {
				if !existed && hasContent(name, definition) {
					_ = os.Remove(name)
				}
			}, err
		}
	}
}

func hasContent(name string, data []byte) bool {
	if info, err := os.Stat(name); err != nil || !info.Mode().IsRegular() {
		return false
	}
	old, err := os.ReadFile(name)
	return err == nil && bytes.Equal(old, data)
}

func createFile(name string, data []byte) error {
	if hasContent(name, data) {
		return nil
	}
	file, err := os.OpenFile(name, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o666)
	if err != nil {
		return err
	}
	_, err = file.Write(data)
	if err = errors.Join(err, file.Close()); err != nil {
		_ = os.Remove(name)
	}
	return err
}
