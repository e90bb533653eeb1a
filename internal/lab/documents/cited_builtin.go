package documents

import (
	"fmt"
	"io/fs"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/lab/define"
)

var (
	// citedValue captures the experiment in a macro's argument or a Typst string, as in \result{swim2002/fig3a.rounds}.
	citedValue = regexp.MustCompile(`[{"]([\w-]+/[\w-]+)\.[\w.#-]*[}"]`)
	// literalName is a name that a document prints instead of looking it up, or the end of a file's name.
	literalName = regexp.MustCompile(`\\(?:texttt|path|url|label|ref)\{[^}]*\}|\.(?:yaml|pdf|svg|png|jpe?g|eps|tex|typ|csv)["}]`)
)

// WarnOfCitedBuiltIn has a line for each built-in experiment whose value, figure or table a workspace's document needs,
// because no run will write it to paper/. A document that only names an experiment gets no warning.
func WarnOfCitedBuiltIn(root string, definitions []*define.Definition, builtIn []string) (warnings []string) {
	if len(builtIn) == 0 {
		return nil
	}
	// The file a-b-c belongs to a/b-c rather than to a/b.
	builtIn = slices.SortedStableFunc(slices.Values(builtIn), func(a, b string) int { return len(b) - len(a) })
	files := os.DirFS(root)
	for _, s := range readSources(files, "paper") {
		cited := s.listCitedExperiments()
		generated, _ := s.listGenerated(files)
		for _, file := range generated {
			at := slices.IndexFunc(builtIn, func(id string) bool { return strings.HasPrefix(stemOf(file)+"-", strings.ReplaceAll(id, "/", "-")+"-") })
			_, isDefined := define.FindArtifact(definitions, file)
			if _, absent := fs.Stat(files, file); at >= 0 && !isDefined && absent != nil {
				cited = append(cited, builtIn[at])
			}
		}
		for _, id := range builtIn {
			if slices.Contains(cited, id) {
				warnings = append(warnings, fmt.Sprintf("warning: %s cites %s, but a workspace writes only its own results to paper/. "+
					"Add a definition with `extends: %[2]s`, and cite that instead. For a number, also copy its entry in the `values` key.", s.file, id))
			}
		}
	}
	return warnings
}

// listCitedExperiments returns the experiments whose values or claims a LaTeX or Typst document looks up.
func (s *sourceFile) listCitedExperiments() (ids []string) {
	comment := map[string]*regexp.Regexp{".tex": texSkipped, ".typ": typstComment}[path.Ext(s.file)]
	if comment == nil {
		return nil
	}
	for _, match := range citedValue.FindAllStringSubmatch(literalName.ReplaceAllString(comment.ReplaceAllString(s.text, "$1"), " "), -1) {
		ids = append(ids, match[1])
	}
	return ids
}
