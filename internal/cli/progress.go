package cli

import (
	"fmt"
	"io"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/spf13/cobra"
	"github.com/swimlab/swimlab/internal/lab"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/text/number"
)

const (
	// tellEvery is the shortest time between two lines of progress that are written to a file.
	// A long run gets about ten lines.
	tellEvery = 30 * time.Second
	// redrawEvery is the same for the one line on a terminal.
	redrawEvery = 200 * time.Millisecond
	// worthTelling is the shortest run whose length is said beforehand.
	worthTelling = 10 * time.Second
)

// watcher shows how far a run is, and the time left. It implements [run.Pacer].
type watcher struct {
	out      io.Writer
	terminal bool
	verbose  bool // each experiment has lines of its own
	now      func() time.Time

	mu          sync.Mutex
	ran         map[string]*tally
	announced   []string // since the last Start, a line for each experiment
	coming      tally    // their sum
	experiments []string // their addresses, with a control under that of its experiment
	workers     int
	began, told time.Time
	estimated   bool // the length of the run has been worked out
	drawn       int  // length of the line that stands on the terminal
}

// tally counts the trials of an experiment.
type tally struct {
	total, done, cached int
	took                time.Duration
}

func (t tally) announce(what string) string {
	return fmt.Sprintf("%s: %s to run, %d cached", what, number.Counted(t.total, "trial"), t.cached)
}

func newProgress(out io.Writer) *watcher {
	return &watcher{out: out, terminal: isTerminal(out), now: time.Now, ran: map[string]*tally{}}
}

func (w *watcher) Begin(experiment string, total, cached int) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if total == cached {
		return // nothing to watch
	}
	paceCollector(workingPace)
	if w.ran[experiment] == nil {
		w.ran[experiment] = &tally{}
	}
	w.ran[experiment].total += total - cached
	w.coming.total, w.coming.cached = w.coming.total+total-cached, w.coming.cached+cached
	w.announced = append(w.announced, tally{total: total - cached, cached: cached}.announce(experiment))
	if own, _, _ := strings.Cut(experiment, "~"); !slices.Contains(w.experiments, own) {
		w.experiments = append(w.experiments, own)
	}
}

func (w *watcher) Start(workers int) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if len(w.announced) > 1 && !w.verbose {
		what := number.Counted(len(w.experiments), "experiment")
		if len(w.experiments) == 1 {
			what = w.experiments[0] + ", with controls"
		}
		w.announced = []string{w.coming.announce(what)}
	}
	for _, line := range w.announced {
		w.say(line)
	}
	w.workers, w.announced, w.experiments, w.coming = workers, nil, nil, tally{}
	if w.began.IsZero() {
		w.began, w.told = w.now(), w.now()
	}
}

func (w *watcher) Took(experiment string, d time.Duration) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.ran[experiment].took += d
}

func (w *watcher) Advance(experiment string) {
	w.mu.Lock()
	defer w.mu.Unlock()
	t, now := w.ran[experiment], w.now()
	if t.done++; t.done == t.total && w.verbose {
		w.say(fmt.Sprintf("%s: done; its trials took %s", experiment, t.took.Round(10*time.Millisecond)))
	}
	all, left, known := w.outlook()
	spent, silent := now.Sub(w.began), now.Sub(w.told)
	if known && !w.estimated {
		if w.estimated = true; left >= worthTelling {
			w.told = now
			w.say(fmt.Sprintf("estimated time: %s on %s", roughly(spent+left), number.Counted(w.workers, "worker")))
			return
		}
	}
	if all.done == all.total || silent < redrawEvery || !w.terminal && silent < max(tellEvery, (spent+left)/10) {
		return
	}
	w.told = now
	line := fmt.Sprintf("%s in %s; timing a sample of each experiment", number.Counted(all.done, "trial"), roughly(spent))
	if known { // Trials differ a thousandfold in length, so their count says little.
		line = fmt.Sprintf("%d%% of the work done in %s, about %s left", 100*spent/(spent+left), roughly(spent), roughly(left))
	}
	if w.terminal {
		w.draw(line)
	} else {
		w.say(line)
	}
}

// outlook adds up the experiments, and says how long the rest takes at the pace of each. That is
// known when the sample of every experiment has run.
func (w *watcher) outlook() (all tally, left time.Duration, known bool) {
	known = true
	for _, t := range w.ran {
		all.total, all.done = all.total+t.total, all.done+t.done
		known = known && t.done >= run.SampleSize(t.total)
		left += t.took / time.Duration(max(t.done, 1)) * time.Duration(t.total-t.done)
	}
	return all, left / time.Duration(max(w.workers, 1)), known
}

// roughly writes a time with the digits that an estimate has.
func roughly(d time.Duration) string {
	switch {
	case d < 100*time.Second:
		return fmt.Sprintf("%.0f s", d.Seconds())
	case d < 100*time.Minute:
		return fmt.Sprintf("%.0f min", d.Minutes())
	}
	return fmt.Sprintf("%.1f h", d.Hours())
}

// draw replaces the terminal's last line.
func (w *watcher) draw(line string) {
	if w.drawn > 0 {
		fmt.Fprint(w.out, "\r", strings.Repeat(" ", w.drawn), "\r")
	}
	w.drawn = len(line)
	fmt.Fprint(w.out, line)
}

func (w *watcher) say(line string) {
	w.draw("")
	fmt.Fprintln(w.out, line)
}

func (w *watcher) stop() {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.draw("")
}

// runMissing runs the trials that the plans lack, and returns their number.
func runMissing(cmd *cobra.Command, project *lab.Project, plans []*run.Plan) (ran int, err error) {
	return watch(cmd, project.Runner, plans, func(progress run.Progress) error { return project.Runner.Run(cmd.Context(), plans, progress) })
}

// watch shows the progress of the plans' trials while do runs them, and returns how many ran.
func watch(cmd *cobra.Command, runner *run.Runner, plans []*run.Plan, do func(run.Progress) error) (ran int, err error) {
	shown := newProgress(cmd.ErrOrStderr())
	shown.verbose, _ = cmd.Flags().GetBool("verbose")
	changedFiles := runner.WatchWorldFiles(plans)
	defer func() {
		shown.stop()
		writeNotes(cmd.ErrOrStderr(), changedFiles())
	}()
	if err := do(shown); err != nil {
		return 0, failure{err}
	}
	for _, t := range shown.ran {
		ran += t.done
	}
	return ran, nil
}
