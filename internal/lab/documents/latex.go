package documents

import (
	"io/fs"
	"path"
	"regexp"
	"slices"
	"strings"
)

// ValuesTeX is the file that defines \result for LaTeX.
const ValuesTeX = "paper/values.tex"

var (
	texComment = regexp.MustCompile(`(?m)(^|[^\\])%.*$`)
	texFigure  = regexp.MustCompile(`\\includegraphics\*?\s*(?:\[[^\]]*\]\s*)?\{([^}#\\]+)\}`)
	texTable   = regexp.MustCompile(`\\input\s*\{[^}#\\]*?tables/([^}#\\/]+)\}`)
)

// findLaTeXUsages calls add for each figure and table that a LaTeX text includes, with the path of the generated file
// and the path as it is written.
func findLaTeXUsages(files fs.FS, text string, add func(file, written string)) {
	text = texComment.ReplaceAllString(text, "$1")
	for _, found := range texFigure.FindAllStringSubmatch(text, -1) {
		folder, name := path.Split(strings.TrimSpace(found[1]))
		mayBeGenerated := folder == "" || path.Base(folder) == "figures"
		if mayBeGenerated && !foreignDrawing(files, folder, name) {
			add("paper/figures/"+strings.TrimSuffix(name, ".pdf")+".pdf", folder+name)
		}
	}
	for _, found := range texTable.FindAllStringSubmatch(text, -1) {
		_, argument, _ := strings.Cut(strings.TrimSuffix(found[0], "}"), "{")
		add("paper/tables/"+strings.TrimSuffix(found[1], ".tex")+".tex", argument)
	}
}

// foreignDrawing reports whether an \includegraphics argument refers to the author's own image rather than a PDF in
// paper/figures. Such an image has another format, or is elsewhere in paper/.
func foreignDrawing(files fs.FS, folder, name string) bool {
	formats := []string{".png", ".jpg", ".jpeg", ".eps"}
	patterns := []string{"paper/figures/" + name + ".*"}
	if stem := strings.TrimSuffix(name, ".pdf"); folder == "" {
		patterns = []string{"paper/" + stem + ".*", "paper/*/" + stem + ".*"}
	}
	for _, pattern := range patterns {
		matches, _ := fs.Glob(files, pattern)
		for _, file := range matches {
			if slices.Contains(formats, path.Ext(file)) || path.Ext(file) == ".pdf" && path.Dir(file) != "paper/figures" {
				return true
			}
		}
	}
	return slices.Contains(formats, path.Ext(name))
}
