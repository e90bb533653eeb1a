// Package web embeds the pages of `repro serve`, and bundles a page with its scripts so that it also works when opened from
// disk. It doesn't depend on the server.
package web

import (
	"embed"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"html/template"
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"
)

// Files are the pages, their style and their scripts.
//
//go:embed [a-z]*.html [a-z]*.css js/[a-z]*.js
var Files embed.FS

// LiteratureMark is the placeholder in literature.html that the literature map replaces.
const LiteratureMark = "<!-- literature -->"

// LiteratureOfReport wraps the literature map in a self-contained page, for a report that is read without `repro serve`.
func LiteratureOfReport(papers template.HTML) (string, error) {
	frame, err := Files.ReadFile("literature.html")
	if err != nil {
		return "", err
	}
	style, err := Render("style.css")
	if err != nil {
		return "", err
	}
	page, err := Standalone(strings.Replace(string(frame), headerMark, string(ReportHeader("", "Literature", true)), 1), nil)
	return strings.NewReplacer(
		`<link rel="stylesheet" href="style.css">`, "<style>"+string(style)+"</style>", LiteratureMark, string(papers),
	).Replace(page), err
}

// ModuleAddress encodes a script as a data URL, which a page can import even if it was opened from disk.
func ModuleAddress(script []byte) string {
	return "data:text/javascript;base64," + base64.StdEncoding.EncodeToString(script)
}

var (
	aModule  = regexp.MustCompile(`(?:<script type="module" src="(?:\.\./)?js/\w+\.js"></script>\s*)+`)
	itsName  = regexp.MustCompile(`js/(\w+)\.js`)
	anImport = regexp.MustCompile(`from "\./(\w+)\.js"`)
)

// Standalone inlines a page's JavaScript modules through an import map, because browsers don't load modules from file URLs.
// lab replaces js/lab.js, which would call the server. Pass nil for a page that isn't part of a static site.
func Standalone(page string, lab []byte) (string, error) {
	scripts := aModule.FindString(page)
	modules := map[string]string{}
	var add func(name string) error
	add = func(name string) error {
		if _, known := modules["lab/"+name]; known {
			return nil
		}
		text, err := Files.ReadFile("js/" + name + ".js")
		if name == "lab" {
			text = lab
		}
		if err != nil {
			return err
		}
		modules["lab/"+name] = ModuleAddress(anImport.ReplaceAll(text, []byte(`from "lab/$1"`)))
		for _, found := range anImport.FindAllSubmatch(text, -1) {
			if err := add(string(found[1])); err != nil {
				return err
			}
		}
		return nil
	}
	var begin strings.Builder
	for _, found := range itsName.FindAllStringSubmatch(scripts, -1) {
		if err := add(found[1]); err != nil {
			return "", err
		}
		fmt.Fprintf(&begin, "import \"lab/%s\";\n", found[1])
	}
	imports, err := json.Marshal(map[string]any{"imports": modules})
	if err != nil {
		return "", err
	}
	within := fmt.Sprintf("<script type=\"importmap\">%s</script>\n<script type=\"module\">\n%s</script>\n", imports, begin.String())
	if slices.Contains(slices.Collect(maps.Keys(modules)), "lab/lab") {
		// The file holds the simulator, and is large. Deferred, it lets the text appear first, and still runs before the modules.
		within = "<script defer src=\"data.js\"></script>\n" + within
	}
	page = strings.Replace(page, scripts, within, 1)
	return rewriteSourceLinks(page, lab != nil), nil
}

// rewriteSourceLinks points links at a static site's documents. A link to any other file becomes a tooltip with the file's path.
func rewriteSourceLinks(html string, hasDocuments bool) string {
	return sourceLink.ReplaceAllStringFunc(html, func(link string) string {
		parts := sourceLink.FindStringSubmatch(link)
		if name, isPublished := StaticName(parts[2]); isPublished && hasDocuments {
			return `href="` + parts[1] + name + parts[3] + `"`
		}
		return `title="` + parts[2] + ` in the repository"`
	})
}

// sourceLink matches a link to a file of the repository.
var sourceLink = regexp.MustCompile(`href="(\.\./)?source/([^"#]*)([^"]*)"`)

// CourseDir is the course's folder in the repository.
const CourseDir = "experiments/course"

// PublishedDocuments are glob patterns for the repository files that a static site includes.
var PublishedDocuments = []string{
	"README.md", "RFC.md", "RESEARCH.md", "CHANGELOG.md", "CONTRIBUTING.md", "docs/*.md", "paper/*.pdf", "paper/*.md",
	"experiments/README.md", "experiments/*/*.md", CourseDir + "/lessons/*.md", "examples/*/README.md", "notebooks/*.md",
	"notebooks/*.ipynb", "notebooks/python/*.ipynb",
}

// StaticName returns a repository file's name in a static site, such as docs-glossary.html, and whether the site includes it.
func StaticName(file string) (name string, isPublished bool) {
	name = strings.NewReplacer(CourseDir+"/", "course-", "/", "-", ".md", ".html", ".ipynb", ".html").Replace(file)
	return name, slices.ContainsFunc(PublishedDocuments, func(pattern string) bool {
		matches, _ := path.Match(pattern, file) // The patterns are valid.
		return matches
	})
}
