package documents

import (
	"io/fs"
	"path"
	"regexp"
	"slices"
	"strings"
)

// A Citation is a place where a LaTeX or Typst document prints a field of a value.
type Citation struct {
	File      string
	Line      int
	Source    string // as written, such as \result[low]{mine/a.mean}
	ID, Field string
}

// IsInLaTeX is false for Typst.
func (c Citation) IsInLaTeX() bool { return path.Ext(c.File) == ".tex" }

// These two patterns also match the text that isn't typeset, so that they pass over any citation in it.
var (
	texCitation = regexp.MustCompile(strings.Join([]string{
		`\\[\\%]`, `%.*`, `\\verb\*?(?:\|.*?\||\+.*?\+|!.*?!|=.*?=|".*?")`,
		`(?s:\\iffalse\b.*?\\(?:else|fi)\b)`, `(?s:\\end\{document\}.*)`,
		`(?s:\\begin\{` + texUnreadEnvironment + `\}.*?\\end\{` + texUnreadEnvironment + `\})`,
		// An argument with # or a macro is only known once LaTeX expands it.
		`\\result\s*(?P<option>\[(?P<field>[^\]#\\%]*)\]\s*)?\{(?P<id>[^{}#\\%]+)\}`,
	}, "|"))
	typstCitation = regexp.MustCompile(strings.Join([]string{
		`(?m:(?:^|\s)//.*)`, `(?s:/\*.*?\*/)`, "(?s:```.*?```)", "`.*?`",
		`\bvalues\.at\("[^"]+"\)\.\w+(?:\(|\s*[!=]=)`, // It calls a method, or tests whether the field is empty.
		`\bvalues\.at\("(?P<id>[^"]+)"\)(?P<option>\.(?P<field>\w+))`,
	}, "|"))
	ownResultMacro = regexp.MustCompile(`(?m)^[^%\n]*(?:[cC]ommand\*?\s*\{?|\\[egx]?def|\\let)\s*\\result\b`)
)

const texUnreadEnvironment = `(?:comment|[vV]erbatim\*?|lstlisting|minted)`

// FindCitations returns the citations of the current documents in paper/ whose ID and field are written out.
func FindCitations(files fs.FS) (citations []Citation) {
	sources := readSources(files, "paper")
	current, patterns := listCurrent(sources), map[string]*regexp.Regexp{}
	definesResult := func(s *sourceFile) bool {
		isLoaded := slices.Contains(current, s) || path.Ext(s.file) == ".sty" || path.Ext(s.file) == ".cls"
		return isLoaded && strings.Contains(s.text, `\result`) && ownResultMacro.MatchString(s.text)
	}
	if !slices.ContainsFunc(sources, definesResult) { // The author's own macro can take any argument.
		patterns[".tex"] = texCitation
	}
	if slices.ContainsFunc(current, func(s *sourceFile) bool { return strings.Contains(s.text, `values.typ"`) }) {
		patterns[".typ"] = typstCitation
	}
	for _, s := range current {
		mayCite := strings.Contains(s.text, `\result`) || strings.Contains(s.text, `values.at("`) // The patterns are slow.
		if pattern := patterns[path.Ext(s.file)]; pattern != nil && mayCite {
			citations = append(citations, s.listCitations(pattern)...)
		}
	}
	return citations
}

func (s *sourceFile) listCitations(pattern *regexp.Regexp) (citations []Citation) {
	for _, match := range pattern.FindAllStringSubmatchIndex(s.text, -1) {
		group := func(name string) string { return string(pattern.ExpandString(nil, "$"+name, s.text, match)) }
		if group("id") == "" {
			continue
		}
		c := Citation{File: s.file, Line: 1 + strings.Count(s.text[:match[0]], "\n"), ID: group("id"), Field: "measured"}
		c.Source = strings.Join(strings.Fields(group("0")), " ")
		if group("option") != "" {
			c.Field = group("field")
		}
		citations = append(citations, c)
	}
	return citations
}
