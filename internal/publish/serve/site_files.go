package serve

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"html"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/publish/serve/web"
	"github.com/swimlab/swimlab/internal/text/atomicfile"
)

// siteList names the files that [WriteSite] wrote into a site's top directory, one on each line. No other file there is
// replaced or removed. The report's directory has its own list.
const siteList = ".swimlab-site"

// IsSite reports whether [WriteSite] has written to a directory.
func IsSite(dir string) bool {
	if _, err := os.Stat(filepath.Join(dir, siteList)); err == nil {
		return true
	}
	data, _ := os.ReadFile(filepath.Join(dir, "data.js"))
	return bytes.HasPrefix(data, []byte("globalThis.swimlab"))
}

// Replaceable returns an error if dir holds another website. It is a quick check before the slow [WriteSite].
func Replaceable(dir string) error {
	if IsSite(dir) {
		return nil
	}
	return checkFree(dir, []string{"index.html", "data.js", "report"})
}

func checkFree(dir string, names []string) error {
	for _, name := range names {
		if _, absent := os.Lstat(filepath.Join(dir, name)); absent == nil {
			return fmt.Errorf("%s exists, and repro site did not write it; move it, or choose an empty or new directory", filepath.Join(dir, name))
		}
	}
	return nil
}

// installSite copies the files in built to dir, and removes those of the earlier site that built lacks. root has
// swimlab's source.
func installSite(built, dir, root string) error {
	names, err := fs.Glob(os.DirFS(built), "*")
	if err != nil {
		return err
	}
	var earlier []string
	if text, err := os.ReadFile(filepath.Join(dir, siteList)); err == nil {
		earlier = strings.FieldsFunc(string(text), func(r rune) bool { return r == '\n' || r == '\r' })
	} else if IsSite(dir) {
		earlier = append(recognizePages(dir, root), names...)
	}
	record := func(names []string) error {
		return atomicfile.Write(filepath.Join(dir, siteList), []byte(strings.Join(names, "\n")+"\n"))
	}
	added := slices.DeleteFunc(slices.Clone(names), func(name string) bool { return slices.Contains(earlier, name) })
	if err := cmp.Or(checkFree(dir, added), os.MkdirAll(dir, 0o777)); err != nil {
		return err
	}
	if err := record(slices.Concat(earlier, added)); err != nil { // If the rest is interrupted, the next export finishes it.
		return err
	}
	for _, name := range earlier {
		if slices.Contains(names, name) || name != filepath.Base(name) {
			continue
		}
		if err := os.Remove(filepath.Join(dir, name)); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return err
		}
	}
	for _, name := range names {
		content, err := os.ReadFile(filepath.Join(built, name))
		if err == nil {
			err = os.WriteFile(filepath.Join(dir, name), content, 0o666)
		}
		if err != nil {
			return err
		}
	}
	return record(names)
}

var (
	// documentPage captures the path of the document that a page was made from.
	documentPage = regexp.MustCompile(`<main class="home document">\s*<p class="source">([^<]+)</p>`)
	movedPage    = regexp.MustCompile(`^<!doctype html>\s*<title>Moved</title>\s*<a href="[^"]*">This page has moved\.</a>\s*<script>const to = `)
)

// recognizePages finds the documents in a site that has no [siteList], as 0.9.0 and earlier releases wrote it. A page
// states its source. A PDF doesn't, so it counts only while root has the same file.
func recognizePages(dir, root string) (names []string) {
	pages, _ := fs.Glob(os.DirFS(dir), "*.html") // The patterns are valid.
	for _, page := range pages {
		text, _ := os.ReadFile(filepath.Join(dir, page))
		var name string
		if source := documentPage.FindSubmatch(text); source != nil {
			name, _ = web.StaticName(html.UnescapeString(string(source[1])))
		}
		if name == page || movedPage.Match(text) {
			names = append(names, page)
		}
	}
	pdfs, _ := fs.Glob(os.DirFS(dir), "paper-*.pdf")
	for _, pdf := range pdfs {
		copied, _ := os.ReadFile(filepath.Join(dir, pdf))
		original, err := fs.ReadFile(os.DirFS(root), path.Join("paper", strings.TrimPrefix(pdf, "paper-")))
		if err == nil && bytes.Equal(copied, original) {
			names = append(names, pdf)
		}
	}
	return names
}
