package publish

import (
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"github.com/swimlab/swimlab/internal/lab/memo"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/publish/literature"
	"github.com/swimlab/swimlab/internal/publish/report"
)

// The report's overview and the summaries in paper/ cover every experiment, so writing them means parsing every definition.
// This file lets a run of named experiments find out from checksums that it has nothing to write.

// DefinitionError is the error for a broken definition that a [Publisher] had to read. It is the user's to fix, unlike the
// failures to draw or write that [Publisher.Update] otherwise returns.
type DefinitionError struct{ error }

func (e DefinitionError) Unwrap() error { return e.error }

// CheckDefinitions reads all definitions now if the plans are sure to change the report. Call it before the first trial, so
// that the user doesn't wait for a long run only to learn of a typo in another file.
func (u *Publisher) CheckDefinitions(plans []*run.Plan) error {
	if slices.ContainsFunc(plans, func(p *run.Plan) bool { return p.Definition.Control() == nil && !u.Lab.HasVerdicts(p) }) {
		return u.readDefinitions()
	}
	return nil
}

// readDefinitions fills in Definitions, unless it has been set.
func (u *Publisher) readDefinitions() (err error) {
	if u.Definitions != nil {
		return nil
	}
	if u.Definitions, err = u.Lab.DiscoverCurrent(); err != nil {
		return DefinitionError{err}
	}
	return nil
}

// isInReport reports whether writing the report for these plans would leave every file as it is.
func (u *Publisher) isInReport(plans []*run.Plan) bool {
	return report.IsMadeOf(u.Report, u.reportOptions(entriesOf(u.Lab, plans), run.Commit(u.Lab.Root)))
}

// shownFiles match the files below the root that the overview shows or depends on, other than definitions and results.
var shownFiles = []string{"*.md", "docs/*.md", "experiments/*/README.md", "paper/figures/*", "paper/paper.pdf", literature.Dir + "/*"}

// reportOptions returns the options for a report that is written for the entries that aren't aside.
//
// Its MadeOf must change with anything that the overview or those entries' pages show. An input that is missing here would
// leave the report out of date until a run has another reason to write it, so add any new one.
func (u *Publisher) reportOptions(entries []entry, commit string) report.Options {
	l, o := u.Lab, report.Options{AssetsDir: u.Assets, KeepUnlisted: !u.Prune}
	if l.Program == "" || u.Prune || u.Accept { // Such a run always reads every definition.
		return o
	}
	results, _ := filepath.Abs(l.Results) // Without it, there is no working directory, and no report either.
	place, _ := filepath.Abs(u.Report)
	lines := []string{l.Program, l.Root, results, place, commit, string(l.Profile), changes(l), l.SumDefinitions(), l.SumKnownVerdicts()}
	for _, e := range entries {
		if d := e.definition; !e.aside {
			file, _ := filepath.Abs(filepath.Join(d.Root(), d.File()))
			lines = append(lines, fmt.Sprintln(d.Address(), file, e.stamp, l.DescribeReadings(e.plan)))
		}
	}
	for _, pattern := range shownFiles {
		files, _ := fs.Glob(os.DirFS(l.Root), pattern) // The patterns are valid.
		for _, file := range files {
			lines = append(lines, file+" "+memo.FileSum(filepath.Join(l.Root, file)))
		}
	}
	slices.Sort(lines) // The site sorts its entries.
	o.MadeOf = run.HashLines(lines)
	return o
}
