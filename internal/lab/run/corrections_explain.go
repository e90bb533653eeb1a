package run

import (
	"encoding/json"
	"regexp"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/added"
	"github.com/swimlab/swimlab/internal/trial/scenario"
)

// This file picks the corrections that may explain a changed result, and puts them into words.

// keyAdvice appears only in the sentences about corrections that have a key.
const keyAdvice = "to undo only this correction, set system."

// describe returns a sentence about the correction, or "" if it can't change any of the metrics.
func (c correction) describe(metrics []string) string {
	text := "Releases up to " + c.last.commit + " " + c.mistake
	if c.metrics != nil {
		affected := slices.Clone(c.metrics)
		if c.custom {
			affected = append(affected, added.Names(added.AMeasure)...)
		}
		affected = slices.DeleteFunc(affected, func(name string) bool { return !slices.Contains(metrics, name) })
		if len(affected) == 0 {
			return ""
		}
		noun := "metric"
		if len(affected) > 1 {
			noun = "metrics"
		}
		text += " in the " + noun + " " + strings.Join(affected, ", ")
	}
	if c.key != "" {
		text += " (" + keyAdvice + c.key + " to false)"
	}
	return text + "."
}

// affectsTrial reports whether the correction can change a trial that is computed again, which a recorded one never is.
func (c correction) affectsTrial(spec trial.Spec) bool {
	if c.affectsSpec != nil {
		return spec.World == "simulation" && c.affectsSpec(spec)
	}
	if c.affects == nil || spec.World != "simulation" || c.key != "" && (spec.System[c.key] != nil || spec.System["protocol"] != "swim") {
		return false
	}
	if spec.System["protocol"] != "swim" { // Decode would reject its keys, and only the faults and the run matter.
		system := map[string]any{"protocol": "swim", "preset": "lan"}
		if members, given := spec.System["members"]; given {
			system["members"] = members
		}
		spec.System, spec.Decoded = system, nil
	}
	s, err := scenario.Decode(spec)
	return err == nil && c.affects(s)
}

var pseudoVersionTime = regexp.MustCompile(`\b\d{14}\b`)

// NameCorrections returns a sentence for each correction that may have changed the plan's results since the given
// version of swimlab. If the version has no date, it considers all corrections. The likeliest come first: those that change
// its trials, and then those that match few definitions.
func (p *Plan) NameCorrections(version string) []string {
	var ofTrials, ofPlan, broad []string
	for _, c := range corrections {
		text := c.describe(p.Definition.Measure)
		if text == "" || pseudoVersionTime.FindString(version) > c.last.time {
			continue
		}
		switch {
		case slices.ContainsFunc(p.Cells, func(cell Cell) bool { return c.affectsTrial(cell.Spec) }):
			ofTrials = append(ofTrials, text)
		case c.affectsPlan == nil || !c.affectsPlan(p):
		case c.isBroad:
			broad = append(broad, text)
		default:
			ofPlan = append(ofPlan, text)
		}
	}
	return slices.Concat(ofTrials, ofPlan, broad)
}

// explainMismatch names the corrections that could explain why a trial no longer matches its stored line.
// The code that stored it had the first `applied` corrections.
func explainMismatch(spec trial.Spec, applied int, storedLine []byte, seen trial.Observations) string {
	var stored trial.Observations
	_ = json.Unmarshal(storedLine, &stored) // If the line is damaged, every metric differs.
	changed := slices.DeleteFunc(slices.Clone(spec.Measure), func(name string) bool {
		return slices.Equal(stored.Samples[name], seen.Samples[name]) && slices.Equal(stored.Series[name].Y, seen.Series[name].Y)
	})
	var sentences []string
	for i, c := range corrections {
		// Code with any correction is newer than 1f8bb447, so it also had those of that release that were listed later.
		isApplied := i < applied || applied > 0 && c.last == release1f8bb447
		if text := c.describe(changed); !isApplied && text != "" && c.affectsTrial(spec) {
			sentences = append(sentences, text)
		}
	}
	return JoinCorrections(sentences)
}

// JoinCorrections lists sentences about corrections, one per line.
func JoinCorrections(sentences []string) string {
	if len(sentences) == 0 {
		return ""
	}
	text := `A correction may explain this (see "Corrected results" in CHANGELOG.md):` + "\n- " + strings.Join(sentences, "\n- ")
	if strings.Count(text, keyAdvice) < len(sentences) {
		text += "\nIf a correction that has no key changed a number, only the old release gives the old number."
	}
	return text
}
