package publish

import (
	"bytes"
	"encoding/json"
	"fmt"
	"strings"

	"github.com/swimlab/swimlab/internal/lab/scorecard"
)

// scorecardFile is what the papers read of the scorecard.
const scorecardFile = "paper/scorecard.json"

// scorecardJSON has the lines by paper, with every text ready to print.
func scorecardJSON(card scorecard.Card) ([]byte, error) {
	type fields = map[string]any
	papers := fields{}
	for _, p := range card.Papers() {
		var lines []fields
		for _, l := range p.Lines {
			values := []fields{}
			for _, v := range l.Values {
				published, measured := v.Texts()
				values = append(values, fields{"claim": v.Claim, "statement": v.Statement, "label": v.Label, "published": published, "measured": measured, "ratio": v.RatioText(), "verdict": v.Words()})
			}
			lines = append(lines, fields{
				"item": l.Item, "shows": l.Shows, "effect": l.Effect, "numbers": l.Numbers, "counts": l.Counts(), "ratios": l.Ratios(),
				"setup": l.Setup, "source": l.Source, "control": l.Control, "note": l.Note, "checks": append([]scorecard.Check{}, l.Checks...), "values": values,
			})
		}
		papers[p.Name] = fields{"title": p.Title, "tally": p.Tally(), "lines": lines}
	}
	var b bytes.Buffer
	enc := json.NewEncoder(&b)
	enc.SetIndent("", " ")
	enc.SetEscapeHTML(false)
	err := enc.Encode(papers)
	return b.Bytes(), err
}

// summary is the tally of the main papers, for a README.
func summary(card scorecard.Card) string {
	main, _ := card.Split()
	var b strings.Builder
	for _, p := range main.Papers() {
		fmt.Fprintf(&b, "- **%s.** %s\n", p.Title, p.Tally())
	}
	return b.String() + "\nA result is a published figure or table. `repro scorecard` prints [a line for each](paper/claims.md)."
}

// scorecardMarkdown has a section for each paper.
func scorecardMarkdown(card scorecard.Card) (string, error) {
	var b strings.Builder
	for _, p := range card.Papers() {
		t := p.Table(true)
		text := strings.Join(t.Notes, "\n\n")
		if len(t.Rows) > 0 {
			var err error
			if text, err = t.Markdown(); err != nil {
				return "", err
			}
		}
		fmt.Fprintf(&b, "## %s\n\n%s\n\n%s\n\n", p.Title, p.Tally(), strings.TrimSpace(text))
	}
	return b.String(), nil
}
