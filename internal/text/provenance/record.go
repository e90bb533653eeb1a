// Package provenance says where a figure or a table comes from.
//
// Whatever leaves the laboratory carries one [Record]: in the small print of a
// drawing, in the comment lines of a CSV, on the page of the report. The
// record holds nothing that changes when the same results are drawn again, so
// the same results give the same bytes.
package provenance

import (
	"errors"
	"fmt"
	"regexp"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"
)

// Record is the origin of one figure or table. Empty fields are left out
// wherever it is shown.
type Record struct {
	// Experiment is the definition's id, such as "swim2002/fig3a".
	Experiment string
	// Version is the definition's version; 0 when there is none.
	Version int
	// Profile is "smoke", "standard" or "full".
	Profile string
	// Seeds says which seeds went in, in words: "1-200".
	Seeds string
	// Key is the hash of the results it was drawn from.
	Key string
	// More are further facts, in the order they are to be shown.
	More []Field
}

// Field is one named fact.
type Field struct{ Name, Value string }

// Fields lists the facts that are there, in a fixed order.
func (r Record) Fields() []Field {
	version := ""
	if r.Version != 0 {
		version = strconv.Itoa(r.Version)
	}
	all := append([]Field{
		{"experiment", r.Experiment},
		{"version", version},
		{"profile", r.Profile},
		{"seeds", r.Seeds},
		{"key", r.Key},
	}, r.More...)
	fields := all[:0]
	for _, f := range all {
		if f.Value != "" {
			fields = append(fields, f)
		}
	}
	return fields
}

// Check refuses a record with a fact that is not one line of text.
func (r Record) Check() error {
	var texts []string
	for _, f := range r.Fields() {
		texts = append(texts, "provenance "+f.Name, f.Value)
	}
	return CheckLines(texts...)
}

// shortKey is how much of a hash the small print shows; twelve hex digits name
// one among millions of results.
const shortKey = 12

// Line is the record as one line of small print, hashes shortened:
// "swim2002/fig3a v1 · standard · seeds 1-200 · key 0f3a9c21d4e7".
func (r Record) Line() string {
	var parts []string
	for _, f := range r.Fields() {
		switch f.Name {
		case "experiment", "profile":
			parts = append(parts, f.Value)
		case "version":
			if r.Experiment != "" {
				parts[0] += " v" + f.Value
			}
		case "key":
			parts = append(parts, f.Name+" "+f.Value[:min(shortKey, len(f.Value))])
		default:
			parts = append(parts, f.Name+" "+f.Value)
		}
	}
	return strings.Join(parts, " · ")
}

// Comments is the record as lines that begin with a mark such as "# ", for the head of a file.
// A line break inside a value becomes a space, or the value would leave the
// comment.
func (r Record) Comments(mark string) string {
	var b strings.Builder
	for _, f := range r.Fields() {
		b.WriteString(mark + f.Name + ": " + OneLine(f.Value) + "\n")
	}
	return b.String()
}

// A tilde stands before the name of a control.
var wellFormedID = regexp.MustCompile(`^[a-z0-9][a-z0-9._~-]*(/[a-z0-9][a-z0-9._~-]*)*$`)

// CheckID says whether id can name a figure, a table or a page: it becomes part
// of file names and of addresses.
func CheckID(id string) error {
	if !wellFormedID.MatchString(id) || strings.Contains(id, "..") {
		return fmt.Errorf(`id %q is not valid; expected lowercase letters, digits, "-", "_" and ".", separated by "/", such as "swim2002/fig3a"`, id)
	}
	return nil
}

// CheckLine refuses text that would leave its line, steer a terminal or be no
// XML.
func CheckLine(s string) error {
	if !utf8.ValidString(s) {
		return errors.New("is not valid UTF-8")
	}
	if strings.IndexFunc(s, unicode.IsControl) >= 0 {
		return errors.New("contains a control character; expected one line of plain text")
	}
	return nil
}

// CheckLines takes names and texts in turn, and refuses the first text that [CheckLine] does.
func CheckLines(namesAndTexts ...string) error {
	for i := 0; i < len(namesAndTexts); i += 2 {
		if err := CheckLine(namesAndTexts[i+1]); err != nil {
			return fmt.Errorf("%s %q %w", namesAndTexts[i], namesAndTexts[i+1], err)
		}
	}
	return nil
}

// OneLine folds a paragraph into one line.
func OneLine(s string) string { return strings.Join(strings.Fields(s), " ") }

// JoinSentences puts sentences on one line, and skips the empty ones.
func JoinSentences(sentences ...string) string { return OneLine(strings.Join(sentences, " ")) }
