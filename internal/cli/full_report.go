package cli

import (
	"cmp"
	"io"
	"os"
	"path/filepath"
	"sync"
	"time"

	"github.com/swimlab/swimlab/internal/publish"
	"github.com/swimlab/swimlab/internal/publish/report"
)

const retryDelay = 5 * time.Second

// fullReport gives `repro serve` and `repro site` a report that has every page.
type fullReport struct {
	session *session
	notes   io.Writer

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
	if err != nil {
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
	l, definitions, err := s.open()
	if err != nil {
		return err
	}
	publisher := &publish.Publisher{Lab: l, Definitions: definitions, Evaluate: s.evaluate, Report: dir, Assets: s.assets()}
	leftOut, err := publisher.CompleteReport(pending.Extra)
	for _, problem := range leftOut {
		writeNotes(f.notes, []string{"not in the report: " + problem})
	}
	return err
}

func (f *fullReport) removeTemporary() {
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.temporary != "" {
		_ = os.RemoveAll(f.temporary) // The system cleans up what is left.
	}
}
