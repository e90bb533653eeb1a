package literature

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestGeneratedPagesAreCurrent(t *testing.T) {
	l, err := Read(os.DirFS(root))
	require.NoError(t, err)
	for name, want := range map[string]string{bibliographyPage: l.Bibliography(), questionsPage: l.FormatQuestions()} {
		file := filepath.Join(root, Dir, name)
		if *write {
			require.NoError(t, os.WriteFile(file, []byte(want), 0o644))
		}
		text, err := os.ReadFile(file)
		require.NoError(t, err)
		assert.Equal(t, want, string(text), "write it with: go test ./internal/publish/literature -write")
	}
}

func TestAnUnreadWorkKeepsItsCardAndItsAddress(t *testing.T) {
	l, err := Read(os.DirFS(root))
	require.NoError(t, err)
	page, err := l.Page(Links{Source: "SOURCE"})
	require.NoError(t, err)
	_, card, _ := strings.Cut(string(page), `id="chen2000"`)
	card, _, _ = strings.Cut(card, "</article>")
	assert.Contains(t, card, l.Paper("chen2000").Idea)
	assert.Contains(t, card, "We have not read this work in full")
	assert.NotContains(t, string(page), bibliographyPage+"#", "links to an entry lead to its card")
	assert.NotContains(t, l.Index(), "chen2000")

	for name, want := range map[string]bool{
		"chen2000.md": false, "swim2002.md": true, "nobody1999.md": false, bibliographyPage: false, bibliographyFile: false, questionsPage: false,
	} {
		_, found := FindWork(os.DirFS(root), Dir+"/"+name)
		assert.Equal(t, want, found, name)
	}
	for _, id := range []string{"operators", "reading-path", "open-questions"} {
		assert.Contains(t, string(page), `id="`+id+`"`)
	}
}

func TestAWrongEntryOfTheBibliographyIsRefused(t *testing.T) {
	add := func(text string) error {
		l := &Library{Papers: []Paper{{Key: "noted"}}}
		return l.addBibliography(fstest.MapFS{Dir + "/" + bibliographyFile: {Data: []byte(text)}})
	}
	const keys = "title: T, short: S, authors: A, venue: V, year: 2000, topic: gossip, idea: i, known: abstract"
	require.NoError(t, add("a: {"+keys+"}"))
	require.NoError(t, add("# We have read everything.\n"))
	for text, message := range map[string]string{
		"noted: {" + keys + "}":          "noted: also has the note noted.md",
		"a: {title: T}":                  "a: a required key is missing",
		"a: {" + keys + ", colour: red}": "line 1: field colour not found",
		"a: {" + keys + "}\na: {}":       `line 2: mapping key "a" already defined`,
	} {
		assert.ErrorContains(t, add(text), message)
	}
}

func TestTheSurveysLeadToEveryNote(t *testing.T) {
	l, err := Read(os.DirFS(root))
	require.NoError(t, err)
	var surveys strings.Builder
	for _, s := range l.Sections {
		surveys.WriteString(s.Text)
	}
	for _, p := range l.Papers {
		if p.Text != "" {
			assert.True(t, strings.Contains(surveys.String(), "/"+p.Key+".md)"), "no survey in RESEARCH.md links to %s", p.Key)
		}
	}
}

func TestASurveyMayNotShareItsAddress(t *testing.T) {
	for _, heading := range []string{"Serf", "Agreement", "Gossip"} { // A note, a question and a survey have these addresses.
		l, err := Read(os.DirFS(root))
		require.NoError(t, err)
		l.Sections = append(l.Sections, splitSections("\n## "+heading+"\n")...)
		assert.ErrorContains(t, l.check(os.DirFS(root)), "shares the address #"+strings.ToLower(heading))
	}
}
