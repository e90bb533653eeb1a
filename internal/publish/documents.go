package publish

import (
	"io/fs"
	"maps"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
)

// Document is a paper or another text in paper/. As an argument, its name stands for the experiments that it uses.
type Document struct {
	File string // from the workspace's root, with slashes

	files fs.FS
	parts []documentPart // the file itself, and then those that it includes
}

// documentPart is the text of one file, without comments.
type documentPart struct {
	file, text string
	isLibrary  bool // Typst imports it, so the document may use only some of its functions
}

// Name is the file's name without its directory and extension, such as "whitepaper".
func (d Document) Name() string { return stemOf(d.File) }

// PDF is the path of the typeset document, which may not exist.
func (d Document) PDF() string { return strings.TrimSuffix(d.File, path.Ext(d.File)) + ".pdf" }

func stemOf(file string) string { return strings.TrimSuffix(path.Base(file), path.Ext(file)) }

// FindDocuments returns the documents in root's paper/ and its subdirectories. A file that another one includes, such as
// a chapter or a template, is part of that document.
func FindDocuments(root string) []Document {
	documents, included := readSources(root)
	return slices.DeleteFunc(documents, func(d Document) bool { return included[d.File] })
}

// readSources reads every source file as a document, and says which of them another one includes.
func readSources(root string) (documents []Document, included map[string]bool) {
	files, included := os.DirFS(root), map[string]bool{}
	top, _ := fs.Glob(files, "paper/*") // the patterns are valid
	below, _ := fs.Glob(files, "paper/*/*")
	for _, file := range slices.Concat(top, below) {
		isSupport := slices.Contains([]string{".sty", ".cls"}, path.Ext(file)) || stemOf(file) == "README"
		if isSupport || !isDocumentSource(file) {
			continue
		}
		d := Document{File: file, files: files}
		if d.read(file, false); d.parts == nil {
			continue
		}
		for _, part := range d.parts[1:] {
			included[part.file] = true
		}
		documents = append(documents, d)
	}
	return documents, included
}

// isDocumentSource reports whether an author, rather than repro or an editor, wrote a file as part of a document.
func isDocumentSource(file string) bool {
	generated := file == "paper/claims.md" || strings.HasPrefix(file, "paper/values.") ||
		slices.Contains([]string{"paper/tables", "paper/node_modules"}, path.Dir(file))
	return !generated && !strings.Contains(file, "/.") && slices.Contains(documentKinds, strings.ToLower(path.Ext(file)))
}

var (
	// typstComment also matches strings, raw text and URLs, in which two slashes don't start a comment.
	typstComment = regexp.MustCompile(`("[^"\n]*"|(?s:\x60{3}.*?\x60{3})|\x60[^\x60\n]*\x60|https?://)|//.*|(?s:/\*.*?\*/)`)
	htmlComment  = regexp.MustCompile(`(?s)<!--.*?-->`)
	typstPart    = regexp.MustCompile(`\b(import|include)\s+"([^"]+)"`)
	texPart      = regexp.MustCompile(`\\(` + strings.Join(slices.Sorted(maps.Keys(texExtensions)), "|") + `)\b\*?\s*` +
		`(?:\[[^\]]*\]\s*)?(?:\{([^}]*)\}(?:\{([^}]*)\})?|([\w./-]+))`)
)

// texExtensions has the extension that each of LaTeX's commands for loading a file assumes.
var texExtensions = map[string]string{
	"input": ".tex", "include": ".tex", "InputIfFileExists": ".tex", "subfile": ".tex", "subfileinclude": ".tex", "includestandalone": ".tex",
	"import": ".tex", "subimport": ".tex", "inputfrom": ".tex", "subinputfrom": ".tex", "includefrom": ".tex", "subincludefrom": ".tex",
	"usepackage": ".sty", "RequirePackage": ".sty", "documentclass": ".cls", "LoadClass": ".cls",
}

// read adds a file to the document's parts, followed by the files that it includes. It skips a file that it can't read,
// because most names that LaTeX loads belong to installed packages.
func (d *Document) read(file string, isLibrary bool) {
	if !isDocumentSource(file) || slices.ContainsFunc(d.parts, func(p documentPart) bool { return p.file == file }) {
		return
	}
	data, err := fs.ReadFile(d.files, file)
	if err != nil {
		return
	}
	text := removeComments(file, string(data))
	d.parts = append(d.parts, documentPart{file, text, isLibrary})
	for _, m := range typstPart.FindAllStringSubmatch(text, -1) {
		folder := path.Dir(file)
		if strings.HasPrefix(m[2], "/") {
			folder = path.Dir(d.File)
		}
		d.read(path.Join(folder, m[2]), isLibrary || m[1] == "import")
	}
	for _, m := range texPart.FindAllStringSubmatch(text, -1) {
		command, names := m[1], m[2]+m[4]
		if strings.HasSuffix(command, "import") || strings.HasSuffix(command, "from") { // The first argument is a directory.
			names = path.Join(m[2], m[3])
		}
		for name := range strings.SplitSeq(names, ",") {
			for _, folder := range []string{path.Dir(d.File), path.Dir(file)} {
				for _, extension := range []string{"", texExtensions[command]} {
					d.read(path.Join(folder, strings.TrimSpace(name)+extension), false)
				}
			}
		}
	}
}

func removeComments(file, text string) string {
	switch strings.ToLower(path.Ext(file)) {
	case ".typ":
		return typstComment.ReplaceAllString(text, "$1")
	case ".tex", ".ltx", ".sty", ".cls", ".rnw":
		return texComment.ReplaceAllString(text, "$1")
	}
	return htmlComment.ReplaceAllString(text, "")
}
