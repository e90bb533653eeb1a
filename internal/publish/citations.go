package publish

import (
	"io/fs"
	"path"
	"regexp"
	"slices"
	"strings"
)

// A citation is a place where a LaTeX or Typst document prints a field of a value.
type citation struct {
	file      string
	line      int
	source    string // as written, such as \result[low]{mine/a.mean}
	id, field string
}

func (c citation) isInLaTeX() bool { return path.Ext(c.file) == ".tex" }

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

// findCitations returns the citations of the current documents in paper/ whose ID and field are written out.
func findCitations(files fs.FS) (citations []citation) {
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

func (s *sourceFile) listCitations(pattern *regexp.Regexp) (citations []citation) {
	for _, match := range pattern.FindAllStringSubmatchIndex(s.text, -1) {
		group := func(name string) string { return string(pattern.ExpandString(nil, "$"+name, s.text, match)) }
		if group("id") == "" {
			continue
		}
		c := citation{file: s.file, line: 1 + strings.Count(s.text[:match[0]], "\n"), id: group("id"), field: "measured"}
		c.source = strings.Join(strings.Fields(group("0")), " ")
		if group("option") != "" {
			c.field = group("field")
		}
		citations = append(citations, c)
	}
	return citations
}
