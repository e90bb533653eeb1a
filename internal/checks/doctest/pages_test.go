package doctest

import (
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"unicode"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// pages are the Markdown files and notebooks of the repository, except what is built.
func pages(t *testing.T) []string {
	require.NoError(t, announceRoot())
	var found []string
	require.NoError(t, filepath.WalkDir(".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		if entry.IsDir() && (name == "report" || entry.Name() == "node_modules" || entry.Name() == "testdata" || name != "." && strings.HasPrefix(entry.Name(), ".")) {
			return filepath.SkipDir
		}
		if ext := path.Ext(name); ext == ".md" || ext == ".ipynb" {
			found = append(found, filepath.ToSlash(name))
		}
		return nil
	}))
	require.NotEmpty(t, found)
	return found
}

func read(t *testing.T, name string) string {
	require.NoError(t, announceRoot())
	text, err := os.ReadFile(name)
	require.NoError(t, err)
	return string(text)
}

var link = regexp.MustCompile(`\]\(([^)\s]+)\)`)

// A page's links lead to files that there are, and to headings in them.
func TestLinksLeadSomewhere(t *testing.T) {
	for _, page := range pages(t) {
		for _, m := range link.FindAllStringSubmatch(read(t, page), -1) {
			target, heading, _ := strings.Cut(m[1], "#")
			if strings.Contains(target, "://") || strings.HasPrefix(target, "mailto:") {
				continue
			}
			file := page
			if target != "" {
				file = path.Join(path.Dir(page), target)
			}
			if _, err := os.Stat(file); !assert.NoError(t, err, "%s: link to %s", page, m[1]) || heading == "" {
				continue
			}
			assert.Contains(t, anchors(read(t, file)), heading, "%s: link to %s", page, m[1])
		}
	}
}

var (
	fenced = regexp.MustCompile("(?ms)^```.*?^```")
	titled = regexp.MustCompile(`(?m)^#+ +(.*)$`)
	linked = regexp.MustCompile(`\[([^\]]*)\]\([^)]*\)`)
	marked = regexp.MustCompile(`<a id="([a-z0-9-]+)">`)
)

// anchors are a page's headings, and the names that it keeps for headings of earlier releases.
func anchors(page string) []string {
	names := headings(page)
	for _, m := range marked.FindAllStringSubmatch(fenced.ReplaceAllString(page, ""), -1) {
		names = append(names, m[1])
	}
	return names
}

// headings are the names by which a page's headings can be linked to.
func headings(page string) []string {
	var names []string
	for _, m := range titled.FindAllStringSubmatch(fenced.ReplaceAllString(page, ""), -1) {
		names = append(names, strings.Map(func(r rune) rune {
			switch {
			case r == ' ':
				return '-'
			case unicode.IsLetter(r), unicode.IsDigit(r), r == '-', r == '_':
				return unicode.ToLower(r)
			}
			return -1
		}, linked.ReplaceAllString(m[1], "$1")))
	}
	return names
}

var experimentNamed = regexp.MustCompile("`((?:swim2002|lifeguard2018|vivaldi2004|currey2019|attacks2006|ledlie2007|agreement|joining)/[a-z0-9-]+)`")

var (
	metricNamed = regexp.MustCompile("`swimlab_([a-z_]+)`")
	knobNamed   = regexp.MustCompile("`(?:Protocol|Lifeguard)\\.([A-Za-z]+)`")
)

// The operator's page names metrics that are written, and fields that can be set.
func TestOperatorsPageNamesWhatThereIs(t *testing.T) {
	page := read(t, "docs/troubleshoot-a-cluster.md") + read(t, "docs/tune-a-cluster.md") + read(t, "docs/use-the-go-library.md")
	metrics := read(t, "swim/live/metrics.go")
	for _, m := range metricNamed.FindAllStringSubmatch(page, -1) {
		assert.Contains(t, metrics, `("`+m[1]+`", `)
	}
	fields := read(t, "swim/config.go") + read(t, "swim/deployed.go") + read(t, "lifeguard/config.go")
	for _, m := range knobNamed.FindAllStringSubmatch(page, -1) {
		assert.Regexp(t, `(?m)^\t`+m[1]+` +\S`, fields)
	}
}

func TestLibraryGuideCodeComesFromCompiledExamples(t *testing.T) {
	normalize := func(code string) string { return strings.Join(strings.Fields(code), " ") }
	examples := normalize(read(t, "swim/live/example_test.go") +
		read(t, "swim/live/example_encryption_test.go") + read(t, "swim/live/example_extensions_test.go"))
	blocks := regexp.MustCompile("(?s)```go\n(.*?)```").FindAllStringSubmatch(read(t, "docs/use-the-go-library.md"), -1)
	require.NotEmpty(t, blocks)
	for _, block := range blocks {
		assert.Contains(t, examples, normalize(block[1]))
	}
}

// Every experiment that a page names has a definition.
func TestExperimentsNamedArePresent(t *testing.T) {
	for _, page := range pages(t) {
		if strings.HasPrefix(page, "paper/") {
			continue // generated
		}
		for _, m := range experimentNamed.FindAllStringSubmatch(read(t, page), -1) {
			_, err := os.Stat("experiments/" + m[1] + ".yaml")
			assert.NoError(t, err, "%s names %s", page, m[1])
		}
	}
}
