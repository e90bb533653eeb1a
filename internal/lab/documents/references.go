package documents

import (
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
)

// references are the generated files that the LaTeX and Typst documents in paper/ include.
type references struct {
	required map[string]bool
	// optional maps each other file to a document that includes it. That document may be an old draft, because no main
	// document includes it, so the file is generated if possible, but its absence is only a warning.
	optional map[string]string
	// shadowed are the files for which a current document may mean a file of the author's. They are generated only if a
	// definition has that name.
	shadowed []string
}

var (
	mainDocument = regexp.MustCompile(`^paper/(?:[^/]+\.typ|(?:[^/]+/)?[^/]+\.tex)$`)
	// inclusion captures the parts of a path, as in \input{a/b}, \import{a}{b}, \input a/b, and #include "a/b.typ".
	inclusion = regexp.MustCompile(`\\(?:input|include|subfile)\s*\{([^}]+)\}|\\(?:sub)?import\*?\{([^}]*)\}\{([^}]+)\}|` +
		`\\input\s+([\w./-]+)|\b(?:include|import)\s+"([^"]+)"`)
	typstComment = regexp.MustCompile(`(?m)(^|\s)//.*$|(?s:/\*.*?\*/)`)
	texSkipped   = regexp.MustCompile(texComment.String() + `|(?s:\\iffalse\b.*?\\(?:else|fi)\b|\\begin\{comment\}.*?\\end\{comment\})`)
)

func findReferences(files fs.FS, sources []*sourceFile) (references, error) {
	found := references{required: map[string]bool{}, optional: map[string]string{}}
	sources = slices.DeleteFunc(slices.Clone(sources), func(s *sourceFile) bool { return path.Dir(s.file) == "paper/tables" })
	current := listCurrent(sources)
	for _, s := range current {
		if s.err != nil {
			return found, fmt.Errorf("%w; make the document readable, or move it out of paper/", s.err)
		}
		generated, shadowed := s.listGenerated(files)
		for _, file := range generated {
			found.required[file] = true
		}
		found.shadowed = append(found.shadowed, shadowed...)
	}
	for _, s := range sources {
		if slices.Contains(current, s) {
			continue
		}
		generated, _ := s.listGenerated(files)
		for _, file := range generated {
			if !found.required[file] {
				found.optional[file] = s.file
			}
		}
	}
	return found, nil
}

// listCurrent returns the main documents and what they include. Any other document may be an old draft.
func listCurrent(sources []*sourceFile) []*sourceFile {
	current := slices.DeleteFunc(slices.Clone(sources), func(s *sourceFile) bool { return !mainDocument.MatchString(s.file) })
	for i := 0; i < len(current); i++ {
		included := current[i].listIncluded()
		for _, s := range sources {
			if included[s.file] && !slices.Contains(current, s) {
				current = append(current, s)
			}
		}
	}
	return current
}

// listGenerated returns the paths of the generated files that a document includes, and separately, those in
// whose place the author has a file.
func (s *sourceFile) listGenerated(files fs.FS) (generated, shadowed []string) {
	add := func(file, written string) {
		if s.hasOwnFile(files, written) {
			shadowed = append(shadowed, file)
		} else {
			generated = append(generated, file)
		}
	}
	switch path.Ext(s.file) {
	case ".tex":
		generated = []string{ValuesTeX}
		findLaTeXUsages(files, s.text, add)
	case ".typ":
		for _, file := range listUsages(s.text) {
			name := strings.TrimPrefix(file, "paper/")
			inQuotes := regexp.MustCompile(`"/?((?:[^"\n]*/)?` + regexp.QuoteMeta(name) + `)"`).FindStringSubmatch(s.text)
			if inQuotes != nil {
				name = inQuotes[1]
			}
			add(file, name)
		}
	}
	return generated, shadowed
}

// hasOwnFile reports whether a chapter refers to a file of the author's, such as chapters/results/figures/photo.png.
// A name without a directory can be anywhere in paper/, because of a \graphicspath here or in the including document.
func (s *sourceFile) hasOwnFile(files fs.FS, name string) bool {
	if strings.HasPrefix(path.Join("paper", name), scriptOutput) { // It doesn't exist until the script has run.
		return true
	}
	mayBeAnywhere := !strings.Contains(name, "/") && (path.Dir(s.file) != "paper" || strings.Contains(s.text, `\graphicspath`))
	var dirs []string
	for dir := path.Dir(s.file); dir != "."; dir = path.Dir(dir) {
		dirs = append(dirs, dir)
	}
	for depth := 1; depth < maxSourceDepth && mayBeAnywhere; depth++ {
		dirs = append(dirs, "paper"+strings.Repeat("/[^.]*", depth))
	}
	return slices.ContainsFunc(dirs, func(dir string) bool {
		matches, _ := fs.Glob(files, path.Join(dir, strings.TrimSuffix(name, path.Ext(name)))+".*")
		return slices.ContainsFunc(matches, func(file string) bool { return !IsInGeneratedDirectory(file) })
	})
}

func IsInGeneratedDirectory(file string) bool {
	return path.Dir(file) == "paper/figures" || path.Dir(file) == "paper/tables"
}

// listIncluded returns the paths that a document's commands may include. A path can be relative to the document, or to
// a directory above it in which the main document is typeset.
func (s *sourceFile) listIncluded() map[string]bool {
	included := map[string]bool{}
	for _, match := range inclusion.FindAllStringSubmatch(s.stripComments(), -1) {
		for below := s.file; below != "."; below = path.Dir(below) {
			file := path.Join(path.Dir(below), strings.TrimSpace(path.Join(match[1:]...)))
			included[file], included[file+".tex"] = true, true
		}
	}
	return included
}

// stripComments returns the text without the parts that aren't typeset.
func (s *sourceFile) stripComments() string {
	if path.Ext(s.file) == ".typ" {
		return typstComment.ReplaceAllString(s.text, "$1")
	}
	return texSkipped.ReplaceAllString(s.text, "$1")
}

// FindAbsentOptional returns those of [references.optional] that don't exist.
func FindAbsentOptional(files fs.FS) map[string]string {
	found, _ := findReferences(files, readSources(files, "paper")) // usedFiles reports the error.
	maps.DeleteFunc(found.optional, func(file, _ string) bool {
		_, err := fs.Stat(files, file)
		return !errors.Is(err, fs.ErrNotExist)
	})
	return found.optional
}

// WarnOfDrafts has a line for each figure or table that doesn't exist, and that only a possible draft includes.
func WarnOfDrafts(root string) (warnings []string) {
	for file, document := range FindAbsentOptional(os.DirFS(root)) {
		if file != ValuesTeX {
			warnings = append(warnings, fmt.Sprintf("warning: %s uses %s, which doesn't exist. "+
				"Unless that document is an old draft, correct the name or run the experiment.", document, file))
		}
	}
	slices.Sort(warnings)
	return warnings
}
