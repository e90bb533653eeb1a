package literature

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"path"
	"slices"
	"strings"
)

// The bibliography lists the works that we have not read in full. Both files lie in Dir, and the page is generated.
const (
	bibliographyFile = "bibliography.yaml"
	bibliographyPage = "BIBLIOGRAPHY.md"
)

// readBibliography returns a repository's unread works by their keys. A repository need not have any.
func readBibliography(repository fs.FS) (map[string]Paper, error) {
	var works map[string]Paper
	text, err := fs.ReadFile(repository, path.Join(Dir, bibliographyFile))
	if err == nil {
		err = decode(text, &works)
	}
	if errors.Is(err, fs.ErrNotExist) || errors.Is(err, io.EOF) {
		return nil, nil
	}
	return works, err
}

// addBibliography checks the unread works, and adds them to the notes that the library already has.
func (l *Library) addBibliography(repository fs.FS) error {
	works, err := readBibliography(repository)
	if err != nil {
		return err
	}
	for _, key := range slices.Sorted(maps.Keys(works)) {
		work := works[key]
		work.Key = key
		if err := work.checkKeys(); err != nil {
			return fmt.Errorf("%s: %w", key, err)
		}
		if l.Paper(key) != nil {
			return fmt.Errorf("%s: also has the note %[1]s.md; remove either the entry or the note", key)
		}
		l.Papers = append(l.Papers, work)
	}
	return nil
}

// noteKey returns the citation key for the path of a literature note, which
// is KEY.md in [Dir]. It returns "" for any other path, including the
// bibliography and the page of questions.
func noteKey(name string) string {
	key, isMarkdown := strings.CutSuffix(path.Base(name), ".md")
	if !isMarkdown || path.Dir(name) != Dir || path.Base(name) == bibliographyPage || path.Base(name) == questionsPage || strings.HasPrefix(key, ".") {
		return ""
	}
	return key
}

// FindWork returns the key of the work whose note has the given path, and whether that note exists.
func FindWork(repository fs.FS, name string) (key string, found bool) {
	if key = noteKey(name); key == "" {
		return "", false
	}
	_, err := fs.Stat(repository, name)
	return key, err == nil
}

// Bibliography is the page of unread works, in Markdown: topic by topic, by year. Each key is a heading, so that links can name it.
func (l *Library) Bibliography() string {
	var b strings.Builder
	b.WriteString("# Bibliography\n\nWe have not read these works in full, so they have no [note](../../RESEARCH.md#index).\n")
	fmt.Fprintf(&b, "A link may lead to another edition. This page is generated from [%s](%[1]s).\n", bibliographyFile)
	for _, topic := range Topics {
		heading := "\n## On " + topic + "\n"
		for _, p := range l.Papers {
			if p.Topic == topic && p.Text == "" {
				fmt.Fprintf(&b, "%s\n### %s\n%s\n", heading, p.Key, p.formatEntry())
				heading = ""
			}
		}
	}
	return b.String()
}

// formatEntry returns a work's line in the bibliography.
func (p Paper) formatEntry() string {
	title := "*" + p.Title + "*"
	if p.Link != "" {
		title = fmt.Sprintf("[%s](%s)", title, p.Link)
	}
	entry := fmt.Sprintf("%s: %s, %s %d.\n%s\nKnown from: %s.", p.Authors, title, p.Venue, p.Year, p.Idea, p.Known)
	var links []string
	for _, experiment := range p.Experiments {
		folder, _, _ := strings.Cut(experiment, "/")
		links = append(links, fmt.Sprintf("[%s](../../experiments/%s/README.md)", experiment, folder))
	}
	if links != nil {
		entry += " Our experiments: " + strings.Join(links, ", ") + "."
	}
	return entry
}
