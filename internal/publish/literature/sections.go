package literature

import (
	"fmt"
	"strings"
)

// Section is a part of RESEARCH.md that the map shows as a card: the reading path, a survey or the open questions.
type Section struct {
	ID, Title string
	Text      string // Markdown
}

// splitSections returns the sections of RESEARCH.md that come before its index. The literature map replaces the index.
func splitSections(research string) []Section {
	var sections []Section
	for _, part := range strings.Split(research, "\n## ")[1:] {
		title, text, _ := strings.Cut(part, "\n")
		anchor := headingAnchor(title)
		if anchor == "index" {
			break
		}
		sections = append(sections, Section{anchor, title, text})
	}
	return sections
}

// checkSections rejects a section that has the same URL fragment as another card on the map, because one would hide the
// other.
func (l *Library) checkSections() error {
	taken := map[string]bool{}
	for _, q := range l.Questions {
		taken[q.ID] = true
	}
	for _, s := range l.Sections {
		if taken[s.ID] || l.Paper(s.ID) != nil {
			return fmt.Errorf("RESEARCH.md: section %q shares the address #%s with a work, question or section; rename one", s.Title, s.ID)
		}
		taken[s.ID] = true
	}
	return nil
}

// headingAnchor returns the name by which a link refers to a heading in Markdown.
func headingAnchor(heading string) string {
	return strings.ReplaceAll(noAnchor.ReplaceAllString(strings.ToLower(strings.TrimSpace(heading)), ""), " ", "-")
}
