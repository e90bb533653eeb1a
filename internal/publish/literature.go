package publish

import (
	"errors"
	"html/template"
	"os"
	"path/filepath"

	"github.com/swimlab/swimlab/internal/publish/literature"
	"github.com/swimlab/swimlab/internal/publish/serve/web"
)

// Literature is the map of the papers that root has notes on. Its links lead to the repository at
// source and to the report.
func Literature(root, source, report string) (template.HTML, error) {
	library, err := literature.Read(root)
	if err != nil {
		return "", err
	}
	return library.Page(literature.Links{Source: source, Report: report})
}

// LiteratureOfReport is that page for the report in a folder; empty in a repository without notes on any.
func LiteratureOfReport(root, report string) (string, error) {
	if _, err := os.Stat(filepath.Join(root, literature.Dir)); errors.Is(err, os.ErrNotExist) {
		return "", nil
	}
	from, err := filepath.Abs(report)
	if err != nil {
		return "", err
	}
	if root, err = filepath.Abs(root); err != nil {
		return "", err
	}
	source, err := filepath.Rel(from, root)
	if err != nil { // on another drive
		source = "/" + root
	}
	papers, err := Literature(root, filepath.ToSlash(source), ".")
	if err != nil {
		return "", err
	}
	return web.LiteratureOfReport(papers)
}
