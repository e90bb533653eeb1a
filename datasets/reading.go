package datasets

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
)

// Reading records how the importer interpreted a dataset's input files: the file names and flags
// that it was given, notes on what it inferred, and any warnings. It is saved with the dataset so
// that users can spot a wrong guess, such as the wrong unit. It doesn't affect [Store.Digest].
type Reading struct {
	Files    []string `yaml:"files,omitempty" json:"files,omitempty"`
	Flags    []string `yaml:"flags,omitempty" json:"flags,omitempty"`
	Notes    []string `yaml:"notes,omitempty" json:"notes,omitempty"`
	Warnings []string `yaml:"warnings,omitempty" json:"warnings,omitempty"`
	Numbers  Numbers  `yaml:"numbers" json:"numbers"`
}

// Numbers counts the numeric values that the importer found in its input files, and how many of
// them it used or ignored. Use it to check that an import didn't miss any measurements.
type Numbers struct {
	Found   int             `yaml:"found" json:"found"`
	Used    int             `yaml:"used" json:"used"` // values read as a latency, packet loss, or a node name
	LeftOut []UnusedNumbers `yaml:"left_out,omitempty" json:"left_out,omitempty"`
}

// UnusedNumbers counts the numeric values that the importer ignored under one key or column of its
// input.
type UnusedNumbers struct {
	Under string `yaml:"under" json:"under"` // the key or column, or a place such as "the diagonal"
	Count int    `yaml:"count" json:"count"`
}

// String returns a one-line summary, such as "9 found, 6 used, 3 left out: jitter (3)".
func (n Numbers) String() string {
	const most = 40
	var places []string
	for _, unused := range n.LeftOut[:min(len(n.LeftOut), most)] {
		places = append(places, fmt.Sprintf("%s (%d)", unused.Under, unused.Count))
	}
	if len(n.LeftOut) > most {
		places = append(places, fmt.Sprintf("and %d more that %s lists", len(n.LeftOut)-most, entryFile))
	}
	text := fmt.Sprintf("%d found, %d used, %d left out: %s", n.Found, n.Used, n.Found-n.Used, strings.Join(places, ", "))
	return strings.TrimSuffix(text, ": ")
}

// Arguments returns the import's file names and flags on one line, for display. It lists at most 12
// files, followed by a count of the rest.
func (r *Reading) Arguments() string {
	const most = 12
	files := strings.Join(r.Files[:min(len(r.Files), most)], " ")
	if len(r.Files) > most {
		files += fmt.Sprintf(" and %d other files", len(r.Files)-most)
	}
	return strings.TrimSpace(files + " " + strings.Join(r.Flags, " "))
}

// Describe returns a paragraph that explains how the named dataset was imported, including the
// importer's notes and warnings.
func (r *Reading) Describe(name string) string {
	text := fmt.Sprintf("The dataset %s was imported from %s. Reading: %s. Numbers: %v.",
		name, r.Arguments(), strings.Join(r.Notes, "; "), r.Numbers)
	for _, warning := range r.Warnings {
		text += " Warning: " + warning + "."
	}
	return text
}

// savedReading is the reading of a set whose entry is otherwise built in, such as king1740; nil if it has none.
func (s *Store) savedReading(name string) *Reading {
	for _, dir := range s.places() {
		if data, err := os.ReadFile(filepath.Join(dir, name, entryFile)); err == nil {
			set, _ := decodeEntry(entryFile, data) // the set opens without this file, so a damaged one is no error
			return set.Reading
		}
	}
	return nil
}
