package cli

import (
	"context"
	"io"
	"io/fs"

	"github.com/swimlab/swimlab/datasets"
	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/publish/serve"
)

// Checkout gives the pages that the commands make of a checkout, to the tests that open them in a
// browser. Its fields are the flags --root, --results and --report.
type Checkout struct{ Root, Results, Report string }

func (c Checkout) session() *session {
	return &session{worlds: allWorlds, root: c.Root, results: c.Results, report: c.Report, profile: define.Standard}
}

// LivePages are those of `repro serve`, with the datasets of store.
func (c Checkout) LivePages(store *datasets.Store) (serve.Config, error) {
	return c.session().livePages(context.Background(), store)
}

// PrepareReport draws the report as `repro serve` does, in the program that carries these files, and returns its directory.
// The caller must remove that directory if it isn't c.Report.
func (c Checkout) PrepareReport(carried fs.FS, notes io.Writer) string {
	s := c.session()
	s.code, s.carried = sourcesIn(carried), carried
	return (&fullReport{session: s, notes: notes}).prepare()
}

// Environment is what the live pages replay trials in.
func (Checkout) Environment(store *datasets.Store, cells serve.Cells) serve.Environment {
	return environment(store, cells)
}

// Execute is [Main] with other arguments and outputs. It returns the exit status.
func Execute(carried fs.FS, args []string, out, problems io.Writer) int {
	return (&session{worlds: allWorlds, code: sourcesIn(carried), carried: carried}).execute(args, out, problems)
}
