// Package notes says what a reader must know about an experiment's results, such as a fault that wasn't injected.
//
// A [Note] is a value, and commands choose among notes by their fields. Nothing interprets a note's words, so you can
// reword one freely. To add a note, write a check, and list it in checks.go. A note is no fix for a wrong default.
package notes

import (
	"fmt"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/run"
)

// Level says how much a note matters.
type Level int

const (
	// Routine notes explain results. The run of many experiments only counts them.
	Routine Level = iota
	// Doubt is for a note that every run shows, and whose own words say that something is wrong.
	Doubt
	// Warning is like Doubt, but the note starts with that word.
	Warning
)

// Note is one thing to tell the user.
type Note struct {
	Level Level
	// About names the experiments that the note is about, if the output has several.
	About string
	// Metric is the only metric that it concerns, or "".
	Metric string
	Fact   string
	// Advice says how to change the setup. A reader of an unchanged built-in experiment doesn't get it.
	Advice string
}

func (n Note) String() string {
	text := n.Fact
	if n.Advice != "" {
		text += " " + n.Advice
	}
	if n.Level == Warning {
		text = "Warning: " + text
	}
	if n.About != "" {
		text = n.About + ": " + text
	}
	return text
}

// Texts returns the notes as the user reads them.
func Texts(notes []Note) (texts []string) {
	for _, n := range notes {
		texts = append(texts, n.String())
	}
	return texts
}

// at makes a note of each fact that isn't empty.
func at(level Level, facts ...string) (notes []Note) {
	for _, fact := range facts {
		if fact != "" {
			notes = append(notes, Note{Level: level, Fact: fact})
		}
	}
	return notes
}

// AffectsAnswer reports whether a note belongs in the short output of a run. It is false only if that output is the
// scorecard's summary, and the note is about a metric that none of the summary's claims use.
func (n Note) AffectsAnswer(p *run.Plan) bool {
	d := p.Definition
	if n.Metric == "" || p.Overridden || d.Superseded() {
		return true
	}
	var ids []string
	for _, line := range d.Scorecard {
		ids = slices.Concat(ids, line.Effect, line.Numbers)
		for _, q := range line.Quantities {
			ids = append(ids, q.Claim)
		}
	}
	return len(ids) == 0 || slices.ContainsFunc(d.ClaimsNamed(ids), func(c define.ClaimSpec) bool {
		return strings.Contains(c.Measured+" "+c.Expect, n.Metric)
	})
}

// Condense replaces the routine notes of a large run with their count.
func Condense(notes []Note) []Note {
	kept := slices.DeleteFunc(slices.Clone(notes), func(n Note) bool { return n.Level == Routine })
	if hidden := len(notes) - len(kept); hidden > 1 {
		return append(kept, Note{Fact: fmt.Sprintf("To see %d notes on individual experiments, add --verbose.", hidden)})
	}
	return notes
}
