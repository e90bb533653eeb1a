package web

import (
	"bytes"
	_ "embed"
	"fmt"
	"html/template"
	"slices"
	"strings"
)

// FrameStyle is the palette and the header's style. The stylesheets of the site and of the report both begin with it.
//
//go:embed frame.css
var FrameStyle string

//go:embed js/theme.js
var themeModule string

// headerMark is where a page gets its header.
const headerMark = "<!-- header -->"

type tab struct{ name, url string }

var siteTabs = []tab{
	{"Essay", "index.html"}, {"RFC", "source/RFC.md"}, {"Course", "source/" + CourseDir + "/README.md"}, {"Docs", "source/docs/README.md"},
	{"Membership", "membership.html"}, {"Coordinates", "coordinates.html"},
	{"Literature", "literature.html"}, {"Report", "report/index.html"},
}

func renderTabs(tabs []tab, root, current string) string {
	var links strings.Builder
	for _, t := range tabs {
		attribute := ""
		if t.name == current {
			attribute = ` aria-current="page"`
		}
		fmt.Fprintf(&links, `<a href="%s"%s>%s</a>`, template.HTMLEscapeString(root+t.url), attribute, t.name)
	}
	return links.String()
}

func renderHeader(tabs []tab, root, current string) template.HTML {
	return template.HTML(`<header class="site"><strong>swimlab</strong><nav aria-label="Pages">` + renderTabs(tabs, root, current) +
		`</nav><button id="theme" type="button">Light or dark</button></header>`)
}

// Header returns the site's header with the current tab highlighted. Root leads from the page to the top of the site.
func Header(root, current string) template.HTML { return renderHeader(siteTabs, root, current) }

// ReportHeader is like [Header], but links only to the pages that exist in a report's own directory.
func ReportHeader(root, current string, hasLiterature bool) template.HTML {
	var tabs []tab
	if hasLiterature {
		tabs = append(tabs, tab{"Literature", "literature.html"})
	}
	return renderHeader(append(tabs, tab{"Report", "index.html"}), root, current)
}

// ThemeScript returns js/theme.js as a classic script, because a report that is opened from disk can't load modules.
func ThemeScript() string { return "{\n" + strings.ReplaceAll(themeModule, "\nexport ", "\n") + "}\n" }

// ReportScript returns the site.js of a report that is part of a site. It adds the site's tabs to the report's header.
func ReportScript(isStatic bool) []byte {
	tabs := renderTabs(siteTabs, "../", "Report")
	if isStatic {
		tabs = rewriteSourceLinks(tabs, true)
	}
	return fmt.Appendf([]byte(ThemeScript()), `{
  const nav = document.querySelector("nav[aria-label=Pages]");
  nav.innerHTML = %q;
  for (const link of nav.children) link.href = new URL(link.getAttribute("href"), document.currentScript.src);
  globalThis.swimlabSite = true;
}
`, tabs)
}

// Render returns one of [Files] as browsers receive it: pages get the header, and style.css gets the palette.
func Render(name string) ([]byte, error) {
	content, err := Files.ReadFile(name)
	if name == "style.css" {
		return append([]byte(FrameStyle), content...), err
	}
	var header template.HTML
	if name == "noreport.html" {
		header = Header("../", "Report")
	} else if i := slices.IndexFunc(siteTabs, func(t tab) bool { return t.url == name }); i >= 0 {
		header = Header("", siteTabs[i].name)
	}
	return bytes.Replace(content, []byte(headerMark), []byte(header), 1), err
}
