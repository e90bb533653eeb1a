package cli

import (
	"cmp"
	"context"
	"io"
	"os"
	"path/filepath"
	"sync"
	"sync/atomic"
	"time"

	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/publish"
	"github.com/swimlab/swimlab/internal/publish/figures"
	"github.com/swimlab/swimlab/internal/publish/report"
	"github.com/swimlab/swimlab/internal/publish/serve"
)

const retryDelay = 5 * time.Second

// fullReport gives `repro serve` and `repro site` a report that has every page.
type fullReport struct {
	session *session
	notes   io.Writer

	progress atomic.Pointer[serve.Progress] // nil until the pages have been counted
	closing  atomic.Bool

	mu        sync.Mutex
	temporary string    // holds the committed results until a run writes a report
	retryAt   time.Time // after a failure, so that a page's images don't each try again
}

// prepare draws the pages that are missing, and returns the report's directory. If that fails, it prints why, and the
// existing pages are still served.
func (f *fullReport) prepare() (dir string) {
	f.mu.Lock()
	defer f.mu.Unlock()
	dir = f.session.report
	pending, incomplete := report.ReadPending(dir)
	var err error
	switch {
	case time.Now().Before(f.retryAt):
	case incomplete:
		err = f.draw(dir, pending)
	case !hasIndex(dir):
		if f.temporary == "" {
			f.temporary, err = os.MkdirTemp("", "swimlab-report-")
		}
		if err == nil && !hasIndex(f.temporary) {
			err = f.draw(f.temporary, pending)
		}
		dir = cmp.Or(f.temporary, dir)
	}
	if err != nil && !f.closing.Load() {
		f.retryAt = time.Now().Add(retryDelay)
		writeNotes(f.notes, []string{"Can't draw the report's missing pages: " + err.Error()})
	}
	return dir
}

func hasIndex(dir string) bool {
	_, err := os.Stat(filepath.Join(dir, "index.html"))
	return err == nil
}

func (f *fullReport) draw(dir string, pending report.Pending) error {
	writeNotes(f.notes, []string{"Drawing the report from cached and committed results."})
	s := *f.session
	s.overrides = nil
	s.results = cmp.Or(pending.Results, s.results)
	j, err := s.loadAll()
	if err != nil {
		return err
	}
	evaluate := figures.Evaluator(j.project)
	unlessClosing := func(p *run.Plan) (*figures.Outcome, error) {
		if f.closing.Load() { // Otherwise, Ctrl-C would have to wait for the last page.
			return nil, context.Canceled
		}
		return evaluate(p)
	}
	defer f.progress.Store(nil)
	whole := publish.Report{
		Project: j.project, Request: j.request, Definitions: j.definitions, Evaluate: unlessClosing, Dir: dir, Assets: s.assets(),
		Progress: func(drawn, total int) { f.progress.Store(&serve.Progress{Drawn: drawn, Total: total}) },
	}
	leftOut, err := whole.Complete(pending.Extra)
	for _, problem := range leftOut {
		writeNotes(f.notes, []string{"not in the report: " + problem})
	}
	return err
}

func (f *fullReport) removeTemporary() {
	f.closing.Store(true)
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.temporary != "" {
		_ = os.RemoveAll(f.temporary) // The system cleans up what is left.
	}
}
