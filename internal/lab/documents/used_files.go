package documents

import (
	"io/fs"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/lab/define"
)

// AddUsed adds to used the figures and tables that the papers, or the documents that people read on the repository's web
// page, include or mention. It leaves out those that only a possible draft includes, if they are in waived.
func AddUsed(used map[string]bool, files fs.FS, definitions []*define.Definition, waived map[string]string) error {
	inPaper := readSources(files, "paper")
	found, err := findReferences(files, inPaper)
	if err != nil {
		return err
	}
	maps.Copy(used, found.required)
	for _, file := range found.shadowed {
		if _, isDefined := define.FindArtifact(definitions, file); isDefined {
			used[file] = true
		}
	}
	for file := range found.optional {
		if waived[file] == "" {
			used[file] = true
		}
	}
	for _, pattern := range []string{"[^.]*.md", "docs/[^.]*.md", "experiments/*/README.md"} {
		documents, _ := fs.Glob(files, pattern) // The patterns are valid.
		for _, document := range documents {
			text, err := fs.ReadFile(files, document)
			if err != nil {
				return err
			}
			for _, file := range listUsages(string(text)) {
				used[file] = true
			}
		}
	}
	return addMentioned(files, inPaper, used)
}

// usage finds the places where a document uses a generated file: the papers' plot("name") and
// generated-table("name"), and links to the file itself.
var usage = regexp.MustCompile(`\bplot\(\s*"([^"]+)"|\bgenerated-table\(\s*"([^"]+)"|\b((?:figures|tables)/[a-z0-9][a-z0-9._-]*\.(?:svg|pdf|png|txt|typ|tex|csv|md)|scorecard\.(?:svg|json))\b`)

// findUsages returns the matches of [usage]. It skips paragraphs that can't have one, because the pattern is slow.
func findUsages(text string) (matches [][]string) {
	for paragraph := range strings.SplitSeq(blankAfterParenthesis.ReplaceAllString(text, "("), "\n\n") {
		has := func(word string) bool { return strings.Contains(paragraph, word) }
		if has("plot(") || has("generated-table(") || has("figures/") || has("tables/") || has("scorecard.") {
			matches = append(matches, usage.FindAllStringSubmatch(paragraph, -1)...)
		}
	}
	return matches
}

var blankAfterParenthesis = regexp.MustCompile(`\(\s+`)

// listUsages returns the paths of the generated files that a Typst or Markdown text uses.
func listUsages(text string) (files []string) {
	for _, found := range findUsages(text) {
		switch {
		case found[1] != "":
			files = append(files, "paper/figures/"+found[1]+".svg")
		case found[2] != "":
			files = append(files, "paper/tables/"+found[2]+".typ")
		default:
			files = append(files, "paper/"+found[3])
		}
	}
	return files
}

// FindNamesakes returns the files in paper/ whose names differ from a file's at most in their extensions.
func FindNamesakes(files fs.FS, file string) (namesakes []string) {
	pattern := "paper"
	for range maxSourceDepth {
		matches, _ := fs.Glob(files, pattern+"/"+stemOf(file)+".*") // A malformed pattern matches nothing.
		namesakes, pattern = append(namesakes, matches...), pattern+"/[^.]*"
	}
	return namesakes
}

// FindUsers returns the documents, in any directory, that use a generated file.
func FindUsers(files fs.FS, file string) (documents []string) {
	for _, s := range readSources(files, ".") {
		if _, noReport := fs.Stat(files, strings.Split(s.file, "/")[0]+"/.swimlab-report"); noReport == nil || IsInGeneratedDirectory(s.file) {
			continue
		}
		generated, _ := s.listGenerated(files)
		if slices.Contains(generated, file) || len(findMentioned(s.file, s.text, []string{file})) > 0 {
			documents = append(documents, s.file)
		}
	}
	return documents
}
