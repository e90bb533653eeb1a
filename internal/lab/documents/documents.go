// Package documents reads the LaTeX, Typst and Markdown files of a project, to find which experiments, figures, tables and
// values they use. It never typesets them, so it errs on the side of finding too much.
package documents

import (
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/lab/define"
)

// Document is a paper or another text in paper/. As an argument, its name selects experiments.
type Document struct {
	File string // from the workspace's root, with slashes; "paper/" if it stands for several

	root  string
	parts []*sourceFile // the file itself, and then those that it may include
}

// sourceFile is a file in paper/ that is a document or may be part of one.
type sourceFile struct {
	file, text string
	err        error      // why the text couldn't be read
	words      [][]string // the matches of [wordInDocument]
}

// Name is the file's name without its directory and extension, such as "whitepaper".
func (d Document) Name() string { return stemOf(d.File) }

// PDF is the path of the typeset document, which may not exist.
func (d Document) PDF() string { return strings.TrimSuffix(d.File, path.Ext(d.File)) + ".pdf" }

// IsIn reports whether the document belongs to the workspace or checkout at root.
func (d Document) IsIn(root string) bool { return d.root == root }

func stemOf(file string) string { return strings.TrimSuffix(path.Base(file), path.Ext(file)) }

// wordInDocument is anything that may name a file, an experiment, a value, a figure or a table. The second group matches
// if a macro or a Typst expression completes it, as in \result{mine/#1} and "mine/" + name, and the third if it ends a string.
var wordInDocument = regexp.MustCompile(`([\w./-]+)(?:(#[1-9]|\\[a-zA-Z]|"\s*\+)|("))?`)

// Find returns the documents in root's paper/ and its subdirectories. A chapter counts as a document too.
//
// LaTeX and Typst are programming languages, so only typesetting a document could tell which files it includes. Every file
// that it names is therefore taken for one of its parts, even in a comment. At worst, that runs an experiment too many.
func Find(root string) (documents []Document) {
	sources := slices.DeleteFunc(readSources(os.DirFS(root), "paper"), func(s *sourceFile) bool { return s.err != nil || stemOf(s.file) == "README" })
	for _, source := range sources {
		if slices.Contains([]string{".sty", ".cls"}, path.Ext(source.file)) || path.Dir(source.file) == "paper/tables" {
			continue
		}
		parts := []*sourceFile{source}
		for i := 0; i < len(parts); i++ {
			for _, other := range sources {
				if !slices.Contains(parts, other) && parts[i].names(other.file) {
					parts = append(parts, other)
				}
			}
		}
		documents = append(documents, Document{File: source.file, root: root, parts: parts})
	}
	return documents
}

// maxSourceDepth limits the search for documents, because a link may lead to a large tree.
const maxSourceDepth = 8

// readSources reads the documents among those of [listFiles].
func readSources(files fs.FS, folder string) (sources []*sourceFile) {
	for _, file := range listFiles(files, folder) {
		if slices.Contains(documentKinds, strings.ToLower(path.Ext(file))) {
			data, err := fs.ReadFile(files, file)
			sources = append(sources, &sourceFile{file: file, text: string(data), err: err})
		}
	}
	return sources
}

// listFiles finds the files in and below a directory, and follows links. It skips hidden files, unreadable directories,
// unpacked archives, and the files in which repro lists all results. above holds the enclosing directories.
func listFiles(files fs.FS, folder string, above ...fs.FileInfo) (found []string) {
	info, err := fs.Stat(files, folder)
	if err == nil && !info.IsDir() {
		return []string{folder}
	}
	isCycle := slices.ContainsFunc(above, func(other fs.FileInfo) bool { return os.SameFile(info, other) })
	if err != nil || isCycle || len(above) == maxSourceDepth {
		return nil
	}
	entries, _ := fs.ReadDir(files, folder)
	for _, entry := range entries {
		switch file := path.Join(folder, entry.Name()); {
		case entry.Name()[0] == '.', entry.Name() == "node_modules":
		case file == "paper/claims.md", strings.HasPrefix(file, "paper/values."):
		case entry.Type().IsRegular(), slices.Contains(documentKinds, strings.ToLower(path.Ext(file))):
			found = append(found, file)
		case !IsUnpackedArchive(files, file):
			found = append(found, listFiles(files, file, append(above, info)...)...)
		}
	}
	return found
}

// names reports whether the text has a file's name. LaTeX may leave out the extension, and nothing else does.
func (s *sourceFile) names(file string) bool {
	isTeX := func(file string) bool {
		return slices.Contains([]string{".tex", ".ltx", ".sty", ".cls", ".rnw"}, strings.ToLower(path.Ext(file)))
	}
	name := path.Base(file)
	if isTeX(s.file) && isTeX(file) {
		name = stemOf(file)
	}
	return strings.Contains(s.text, name)
}

// listWords returns the matches of [wordInDocument], which are slow to find.
func (s *sourceFile) listWords() [][]string {
	if s.words == nil {
		s.words = wordInDocument.FindAllStringSubmatch(s.text, -1)
	}
	return s.words
}

// Mentions reports whether any of the document's parts contains a text.
func (d Document) Mentions(text string) bool {
	return slices.ContainsFunc(d.parts, func(part *sourceFile) bool { return strings.Contains(part.text, text) })
}

// includes reports whether another document is one of this one's parts.
func (d Document) includes(other Document) bool { return slices.Contains(d.parts[1:], other.parts[0]) }

// IsCalled reports whether an argument is the document's name, or the name or path of its source or PDF.
func (d Document) IsCalled(name string) bool {
	name = path.Clean(filepath.ToSlash(name))
	return slices.ContainsFunc([]string{d.File, d.PDF(), strings.TrimSuffix(d.PDF(), ".pdf")}, func(file string) bool {
		return strings.HasSuffix("/"+file, "/"+name)
	})
}

// Merge makes one document of several in a workspace. They select nearly the same experiments, so a name that fits more
// than one needn't be an error.
func Merge(documents []Document) *Document {
	all := documents[0]
	for _, d := range documents[1:] {
		all.File, all.parts = "paper/", slices.Concat(all.parts, d.parts)
	}
	return &all
}

// ListMain leaves out the documents that are only parts of others.
func ListMain(documents []Document) []Document {
	return slices.DeleteFunc(slices.Clone(documents), func(d Document) bool {
		return slices.ContainsFunc(documents, func(other Document) bool { return other.includes(d) && !d.includes(other) })
	})
}

// ListUsing leaves out the documents that use none of the definitions.
func ListUsing(documents []Document, definitions []*define.Definition) []Document {
	return slices.DeleteFunc(slices.Clone(documents), func(d Document) bool { return len(d.FindExperiments(definitions)) == 0 })
}
