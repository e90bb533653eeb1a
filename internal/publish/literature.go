package publish

import (
	"errors"
	"html/template"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/swimlab/swimlab/internal/publish/literature"
	"github.com/swimlab/swimlab/internal/publish/serve/web"
)

// Literature renders the literature map from the notes among files. source and report are the base URLs of its links to the
// repository's files and to the report.
func Literature(files fs.FS, source, report string) (template.HTML, error) {
	library, err := literature.Read(files)
	if err != nil {
		return "", err
	}
	return library.Page(literature.Links{Source: source, Report: report})
}

// LiteratureOfReport returns the literature map as a standalone page for the report in the given directory. It returns "" if
// root has no literature notes.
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
	papers, err := Literature(os.DirFS(root), filepath.ToSlash(source), ".")
	if err != nil {
		return "", err
	}
	return web.LiteratureOfReport(papers)
}
