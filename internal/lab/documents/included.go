package documents

import (
	"io/fs"
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"
)

// scriptOutput is the directory that a workspace's Makefile empties and then lets the author's script fill.
const scriptOutput = "paper/script-output/"

var (
	// argument captures anything that may be a path, in the braces of any command or macro, or in a Typst string.
	argument = regexp.MustCompile(`[{"]\s*([^{}"#\\\n]+?)\s*[}"]`)
	// notAPath matches the commands whose argument often has the same name as a file, without including it.
	notAPath    = regexp.MustCompile(`\\(?:begin|end|label|\w*ref|cite\w*|usepackage|documentclass|texttt|path|url)(?:\[[^\]]*\])?\{[^}]*\}|\bimport\s+"[^"]*"`)
	heading     = regexp.MustCompile(`\\(?:chapter|(?:sub)*section|paragraph)\b|\\begin\{(?:abstract|document)\}|(?m:^\s*=+ )`)
	tableOrPlot = regexp.MustCompile(`\\begin\{(?:\w*tabular|longtable|\w*picture)|[^\\]&.*\\\\`)
	proseMarkup = regexp.MustCompile(`\\(?:result|cite\w*|\w*ref|input|includegraphics)\b|#import\b`)
	imageKinds  = []string{".pdf", ".png", ".jpg", ".jpeg", ".eps", ".svg"}
	// otherKinds are neither a figure nor a table. Those in documentKinds count only if a command includes them.
	otherKinds = slices.Concat(documentKinds, []string{".bib", ".bbl", ".csl"})
)

// FindIncluded returns the figures, tables and data files that the current documents include, whether or not repro
// generated them. A script's outputs all count, even one that is missing because the script hasn't run.
func FindIncluded(files fs.FS) []string {
	inPaper, found := listFiles(files, "paper"), map[string]bool{}
	for _, file := range inPaper {
		found[file] = strings.HasPrefix(file, scriptOutput)
	}
	for _, s := range listCurrent(readSources(files, "paper")) {
		for file := range s.listIncluded() {
			text, err := fs.ReadFile(files, file)
			isCode := strings.Contains(s.text, `import "`+strings.TrimPrefix(file, path.Dir(s.file)+"/"))
			found[file] = found[file] || err == nil && !isCode && !isChapter(text)
		}
		for _, match := range argument.FindAllStringSubmatch(notAPath.ReplaceAllString(s.stripComments(), " "), -1) {
			for _, file := range s.resolve(files, inPaper, match[1]) {
				found[file] = true
			}
		}
	}
	maps.DeleteFunc(found, func(_ string, isIncluded bool) bool { return !isIncluded })
	return slices.Sorted(maps.Keys(found))
}

// isChapter tells a part of the text from an included table, plot or number.
func isChapter(text []byte) bool {
	return heading.Match(text) || proseMarkup.Match(text) && !tableOrPlot.Match(text)
}

// resolve returns the images and data files that a name may stand for. If none is relative to the document or to a
// directory above it, they can be anywhere in paper/, because of a \graphicspath or a macro.
func (s *sourceFile) resolve(files fs.FS, inPaper []string, name string) (found []string) {
	if output := path.Join("paper", name); strings.HasPrefix(output, scriptOutput) {
		if !slices.ContainsFunc(inPaper, func(file string) bool { return strings.HasPrefix(file, output) }) {
			return []string{output}
		}
		return nil
	}
	var candidates []string
	if ext := path.Ext(name); ext != "" && !slices.Contains(otherKinds, ext) {
		candidates = []string{name}
	}
	for _, ext := range imageKinds {
		candidates = append(candidates, name+ext)
	}
	for below := s.file; below != "." && found == nil; below = path.Dir(below) {
		for _, candidate := range candidates {
			file := path.Join(path.Dir(below), candidate)
			if info, err := fs.Stat(files, file); err == nil && !info.IsDir() {
				found = append(found, file)
			}
		}
	}
	if found != nil {
		return found
	}
	return slices.DeleteFunc(slices.Clone(inPaper), func(file string) bool {
		return !slices.ContainsFunc(candidates, func(candidate string) bool { return strings.HasSuffix(file, "/"+candidate) })
	})
}
