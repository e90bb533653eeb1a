package define

import (
	"cmp"
	"fmt"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/swimlab/swimlab/internal/text/provenance"
)

// PublishedResult is a numbered or named result of a paper, which a user can ask for as lifeguard2018/table4 or vivaldi2004/height.
type PublishedResult struct {
	Paper, Item string
	Key         string // see [LineSpec.ResultKey]
	// Experiments are the IDs of the experiments that compute it. If there are none, Missing says why.
	Experiments []string
	Missing     string
}

var numberedItem = regexp.MustCompile(`^(fig|figure|table)[ ._-]*([0-9]{1,4}|[ivx]+) ?(?:([a-z])|\(([a-z])\))?$`)

// ShortName returns the standard spelling of a numbered item: fig3a for "Figure 3(a)", and table4 for "tableIV".
// It returns "" for any other text.
func ShortName(item string) string {
	parts := numberedItem.FindStringSubmatch(strings.ToLower(item))
	if parts == nil {
		return ""
	}
	return strings.TrimSuffix(parts[1], "ure") + strconv.Itoa(ParseNumeral(parts[2])) + parts[3] + parts[4]
}

// ParseNumeral reads an Arabic number, or a Roman one below 40.
func ParseNumeral(text string) (n int) {
	if n, err := strconv.Atoi(text); err == nil {
		return n
	}
	text = strings.ToUpper(text)
	worth := map[byte]int{'I': 1, 'V': 5, 'X': 10}
	for i := range len(text) {
		if i+1 < len(text) && worth[text[i]] < worth[text[i+1]] {
			n -= worth[text[i]]
		} else {
			n += worth[text[i]]
		}
	}
	return n
}

// Name is the result's published name in its standard spelling.
func (r PublishedResult) Name() string { return r.Paper + "/" + r.Key }

// ResultKey is what follows the paper in the entry's published name, such as table4 or height. It is empty if it has no such name.
func (l LineSpec) ResultKey() string { return cmp.Or(ShortName(l.Item), l.Name) }

// ExplainChoice is the error for a place that needs the ID of one experiment, but got the result's name.
func (r PublishedResult) ExplainChoice() error {
	if len(r.Experiments) == 0 {
		return fmt.Errorf("no experiment reproduces %s of %s: %s", r.Item, r.Paper, provenance.OneLine(r.Missing))
	}
	return fmt.Errorf("%s of %s is a published result, but a single experiment is needed here; use %s", r.Item, r.Paper, strings.Join(r.Experiments, " or "))
}

// PublishedResults returns the numbered and named scorecard items of the current definitions, sorted by name.
func PublishedResults(definitions []*Definition) (results []PublishedResult) {
	for _, d := range definitions {
		for _, line := range d.Scorecard {
			if d.Superseded() || line.ResultKey() == "" {
				continue
			}
			result := PublishedResult{Paper: d.Source.Paper, Item: line.Item, Key: line.ResultKey()}
			at := slices.IndexFunc(results, func(r PublishedResult) bool { return r.Name() == result.Name() })
			if at < 0 {
				at, results = len(results), append(results, result)
			}
			if line.Missing == "" {
				results[at].Experiments = append(results[at].Experiments, d.ID)
			}
			results[at].Missing = cmp.Or(results[at].Missing, line.Missing)
		}
	}
	slices.SortFunc(results, func(a, b PublishedResult) int { return strings.Compare(a.Name(), b.Name()) })
	return results
}

// FindPublished looks up a published name in any of its spellings.
func FindPublished(results []PublishedResult, name string) (PublishedResult, bool) {
	paper, item := path.Split(name)
	at := slices.IndexFunc(results, func(r PublishedResult) bool { return r.Name() == paper+cmp.Or(ShortName(item), strings.ToLower(item)) })
	if at < 0 {
		return PublishedResult{}, false
	}
	return results[at], true
}

// scanPublishedResults is [PublishedResults] for the files below roots. It doesn't follow `extends`, so it's safe to call
// while a definition is being read. It skips broken files, whose errors are reported when they are read in full.
func scanPublishedResults(roots []string) []PublishedResult {
	var outlines []*Definition
	for _, root := range roots {
		for _, file := range slices.DeleteFunc(Files(root), IsSuperseded) {
			text, err := readText(root, file)
			if err != nil {
				continue
			}
			var outline struct {
				Source    struct{ Paper string }
				Scorecard []struct{ Item, Name, Missing string }
			}
			if doc, err := parseDocument(file, text); err != nil || doc.root.Decode(&outline) != nil {
				continue
			}
			id, _ := placeOf(file)
			d := &Definition{ID: id, Source: Source{Paper: cmp.Or(outline.Source.Paper, path.Dir(id))}}
			for _, line := range outline.Scorecard {
				d.Scorecard = append(d.Scorecard, LineSpec{Item: line.Item, Name: line.Name, Missing: line.Missing})
			}
			outlines = append(outlines, d)
		}
	}
	return PublishedResults(outlines)
}
