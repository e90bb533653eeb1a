package figures

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/swimlab/swimlab/internal/lab/closedform"
	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/sweep"
)

// A formula or label can have the original setup built in, as retransmit_limit(members, 4) and "Three slow" do. After
// --set or extends, it would stand next to numbers that it doesn't describe. This file flags such formulas and labels.

// expressionToken splits an expression. A filter, a quoted text, and a function's name with its parenthesis are single
// tokens, so that their words and digits don't count as names and numbers.
var expressionToken = regexp.MustCompile(`\{[^{}]*\}|"[^"]*"|'[^']*'|[A-Za-z_]\w*\(?|[\d.]+%?`)

func tokensOf(source string) []string { return expressionToken.FindAllString(source, -1) }

// findIgnoredChanges returns the changes that an expression in a section, "figures" or "tables", may not follow.
// followed names the axes that it follows even without naming them.
//
// A formula can't read settings, so it follows only the axes that it names. Measurements follow every change, so an
// expression of metrics is only in doubt if it contains the former value of a setting.
func (r *drawer) findIgnoredChanges(section, source string, followed ...string) []sweep.Difference {
	d, tokens := r.Plan.Definition, tokensOf(source)
	author := d.AuthorOf(section)
	isFormula := !slices.ContainsFunc(tokens, func(token string) bool { return slices.Contains(d.Measure, token) })
	for _, f := range closedform.Functions {
		isFormula = isFormula || slices.Contains(tokens, f.Name+"(")
	}
	if !isFormula && !slices.ContainsFunc(tokens, isDistinctiveNumber) {
		return nil
	}
	return slices.DeleteFunc(r.differencesFrom(author), func(c sweep.Difference) bool {
		switch {
		case c.Key == "world" || c.Key == "run.seed_offset":
			return true
		case c.Axis != "" && (slices.Contains(tokens, c.Axis) || slices.Contains(followed, c.Axis) || !hasNewValues(author, c)):
			return true
		}
		return !isFormula && !containsFormerValue(tokens, c)
	})
}

// hasNewValues reports whether an axis has a value that its author lists in no profile.
func hasNewValues(author *define.Definition, c sweep.Difference) bool {
	listed := author.EveryLevel(define.Axis{Name: c.Axis}).Levels
	return slices.ContainsFunc(c.Now, func(value string) bool {
		return !slices.ContainsFunc(listed, func(l define.Level) bool { return define.Normalize(l.Name) == define.Normalize(value) })
	})
}

// isDistinctiveNumber is false for the numbers that only convert a unit or take a complement.
func isDistinctiveNumber(token string) bool {
	_, err := strconv.ParseFloat(define.Normalize(token), 64)
	return err == nil && !slices.Contains([]string{"0", "1", "100", "1000"}, token)
}

// containsFormerValue reports whether an expression has a setting's former value as a number, with a time in seconds.
func containsFormerValue(tokens []string, c sweep.Difference) bool {
	return slices.ContainsFunc(c.Former(), func(value string) bool {
		if duration, err := time.ParseDuration(value); err == nil {
			value = define.Normalize(duration.Seconds())
		}
		return slices.ContainsFunc(tokens, func(token string) bool {
			return isDistinctiveNumber(token) && define.Normalize(token) == define.Normalize(value)
		})
	})
}

// describeIgnored says that the formulas with some labels may not apply. It returns "" if there are none.
func describeIgnored(labels []string, changes []sweep.Difference) string {
	if labels == nil {
		return ""
	}
	slices.SortFunc(changes, func(a, b sweep.Difference) int { return strings.Compare(a.Key, b.Key) })
	changes = slices.CompactFunc(changes, func(a, b sweep.Difference) bool { return a.Key == b.Key })
	subject := "The formula for " + quoteAll(labels) + " was"
	if len(labels) > 1 {
		subject = "The formulas for " + quoteAll(labels) + " were"
	}
	return fmt.Sprintf("%s written for the original setup, and may not apply to this one (%s).", subject, listChanges(changes, 3, false))
}

func quoteAll(labels []string) string {
	return `"` + strings.Join(labels, `" and "`) + `"`
}

func addLabel(labels []string, label string) []string {
	if slices.Contains(labels, label) {
		return labels
	}
	return append(labels, label)
}

// flagFormulas marks the figure's formulas that may not follow the changed setup. The legend has the mark, because a
// figure travels without its caption.
func (s *sketch) flagFormulas() {
	var labels []string
	var changes []sweep.Difference
	followed := []string{s.spec.X}
	for _, axis := range s.Plan.Axes { // A line for a new variant doesn't make a formula wrong for the original lines.
		author := s.Plan.Definition.AuthorOf("figures")
		isOriginal := func(l define.Level) bool {
			return !hasNewValues(author, sweep.Difference{Axis: axis.Name, Now: []string{l.Name}})
		}
		if axis.Key == "" && slices.Contains(s.seriesAxes(), axis.Name) && slices.ContainsFunc(axis.Levels, isOriginal) {
			followed = append(followed, axis.Name)
		}
	}
	s.spec.Reference = slices.Clone(s.spec.Reference)
	for i, r := range s.spec.Reference {
		if ignored := s.findIgnoredChanges("figures", r.Y, followed...); len(ignored) > 0 {
			labels, changes = addLabel(labels, r.Label), append(changes, ignored...)
			s.spec.Reference[i].Label += originalSetupMark
		}
	}
	for _, line := range s.spec.Y {
		if ignored := s.findIgnoredChanges("figures", line.Value); len(ignored) > 0 {
			labels, changes = addLabel(labels, cmp.Or(line.Label, line.Value)), append(changes, ignored...)
		}
	}
	s.note = joinSentences(s.note, describeIgnored(labels, changes))
}

// describeDoubts returns sentences about a table's formulas and headings that may not follow the changed setup.
// The headings themselves stay, because they name the columns of the CSV file.
func (r *drawer) describeDoubts(spec define.TableSpec) string {
	var labels []string
	var changes []sweep.Difference
	for _, c := range spec.Columns {
		if c.Value == "" {
			continue
		}
		if ignored := r.findIgnoredChanges("tables", c.Value); len(ignored) > 0 {
			labels, changes = addLabel(labels, c.Label), append(changes, ignored...)
		}
	}
	return joinSentences(describeIgnored(labels, changes), joinSentences(r.describeOutdatedLabels("tables", labelsOfTable(spec))...))
}

func labelsOfTable(spec define.TableSpec) (labels []string) {
	for _, c := range spec.Columns {
		if c.Value != "" { // A published column is removed if it no longer applies.
			labels = addLabel(labels, c.Label)
		}
	}
	return labels
}

func labelsOfFigure(spec define.FigureSpec) []string {
	labels := []string{spec.XAxis.Label, spec.YAxis.Label}
	for _, line := range spec.Y {
		labels = addLabel(labels, line.Label)
	}
	for _, event := range spec.Events {
		labels = addLabel(labels, event.Label)
	}
	return labels
}

// describeOutdatedLabels returns a sentence for each changed setting whose former value some labels mention.
func (r *drawer) describeOutdatedLabels(section string, labels []string) (sentences []string) {
	if !slices.ContainsFunc(labels, sweep.HasNumber) { // This saves comparing the setups.
		return nil
	}
	for _, c := range r.differencesFrom(r.Plan.Definition.AuthorOf(section)) {
		outdated := slices.DeleteFunc(slices.Clone(labels), func(label string) bool { return !c.IsQuotedIn(label) })
		if len(outdated) > 0 {
			sentences = append(sentences, describeOutdated(outdated, listChanges([]sweep.Difference{c}, 1, true)))
		}
	}
	return sentences
}

func joinSentences(sentences ...string) string {
	return strings.Join(slices.DeleteFunc(sentences, func(s string) bool { return s == "" }), " ")
}
