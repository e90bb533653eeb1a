package publish

import (
	"errors"
	"fmt"
	"html/template"
	"os"
	"path/filepath"
	"strings"

	"github.com/swimlab/swimlab/internal/lab/judge"
	"github.com/swimlab/swimlab/internal/publish/literature"
	"github.com/swimlab/swimlab/internal/publish/serve/web"
)

// Literature is the map of the papers that root has notes on, with what became of their claims. Its links lead to the
// repository at source and to the report.
func Literature(root, source, report string, verdicts map[string]judge.Verdict) (template.HTML, error) {
	library, err := literature.Read(root)
	if err != nil {
		return "", err
	}
	return library.Page(literature.Links{Source: source, Report: report, Verdicts: func(experiment string) string {
		return countClaims(verdicts, experiment)
	}})
}

// countClaims counts the verdicts of an experiment or of a folder. The lock also has those of
// controls, such as swim2002/fig4~no-loss, which are meant to fail and are no claims.
func countClaims(verdicts map[string]judge.Verdict, experiment string) string {
	count := map[judge.Verdict]int{}
	for claim, verdict := range verdicts {
		if (strings.HasPrefix(claim, experiment+"/") || strings.HasPrefix(claim, experiment+".")) && !strings.Contains(claim, "~") {
			count[verdict]++
		}
	}
	if len(count) == 0 {
		return ""
	}
	return fmt.Sprintf("claims: %d reproduced, %d not, %d inconclusive", count[judge.Reproduced], count[judge.NotReproduced], count[judge.Undecided])
}

// LiteratureOfReport is that page for the report in a folder; empty in a repository without notes on any.
func LiteratureOfReport(root, report string, claims []judge.Claim) (string, error) {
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
	verdicts := map[string]judge.Verdict{}
	for _, c := range claims {
		verdicts[c.ID] = c.Verdict
	}
	papers, err := Literature(root, filepath.ToSlash(source), ".", verdicts)
	if err != nil {
		return "", err
	}
	return web.LiteratureOfReport(papers)
}
