package cli

import (
	"cmp"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"
	"sync"
	"time"
	"unicode"

	"golang.org/x/term"

	"github.com/jedib0t/go-pretty/v6/progress"
	"github.com/swimlab/swimlab/internal/publish/draw/number"
	"github.com/swimlab/swimlab/internal/publish/draw/table"
)

// print writes what a command found in the format asked for: the value itself as JSON, and
// else the table that shows it.
func (s *session) print(w io.Writer, value any, t table.Table) error {
	if s.format == "json" {
		return printJSON(w, value)
	}
	return printTable(w, t, s.format)
}

// printTable writes a table as text that fits the terminal, or as Markdown.
func printTable(w io.Writer, t table.Table, format string) error {
	written := func() (string, error) { return t.TextIn(terminalWidth(w)) }
	if format == "markdown" {
		written = t.Markdown
	}
	out, err := written()
	if err != nil {
		return err
	}
	_, err = io.WriteString(w, out)
	return err
}

// printJSON writes a value as indented JSON, with <, > and & as they are.
func printJSON(w io.Writer, value any) error {
	enc := json.NewEncoder(w)
	enc.SetIndent("", "  ")
	enc.SetEscapeHTML(false)
	return enc.Encode(value)
}

// isTerminal says whether a person watches w.
func isTerminal(w io.Writer) bool {
	f, ok := w.(*os.File)
	return ok && term.IsTerminal(int(f.Fd())) && os.Getenv("TERM") != "dumb" && os.Getenv("TERM") != ""
}

// terminalSize is how many columns and lines w has; 0 if it is no terminal.
func terminalSize(w io.Writer) (width, height int) {
	if isTerminal(w) {
		width, height, _ = term.GetSize(int(w.(*os.File).Fd()))
	}
	return width, height
}

func terminalWidth(w io.Writer) int {
	width, _ := terminalSize(w)
	return width
}

// columns is how wide text for people is: as the terminal, or else as a page.
func columns(w io.Writer) int { return cmp.Or(terminalWidth(w), 100) }

// writeNotes writes lines that are broken between words.
func writeNotes(w io.Writer, notes []string) {
	for _, note := range notes {
		fmt.Fprintln(w, table.Wrap(note, columns(w)))
	}
}

// printable is text of strangers', without what could steer a terminal.
func printable(s string) string {
	return strings.Map(func(r rune) rune {
		if unicode.IsPrint(r) {
			return r
		}
		return '\uFFFD'
	}, s)
}

func tagsOf(tags map[string]string) string {
	var parts []string
	for k, v := range tags {
		parts = append(parts, fmt.Sprintf("%s=%s", k, v))
	}
	slices.Sort(parts)
	return printable(strings.Join(parts, " "))
}

// watcher shows how a run goes: bars with the time left on a terminal, plain
// lines elsewhere. It implements run.Progress.
type watcher struct {
	out  io.Writer
	bars progress.Writer // nil when out is no terminal

	mu     sync.Mutex
	ran    map[string]*tally
	behind int       // trials of experiments that have yet to begin
	ended  time.Time // when the last trial did, or the run began
	told   time.Time // when the last line was written
}

// tellEvery is how long a run without a terminal may say nothing, trials that take
// longer aside.
const tellEvery = 30 * time.Second

type tally struct {
	total, done int
	began       time.Time
	tracker     *progress.Tracker
}

func newProgress(out io.Writer) *watcher {
	w := &watcher{out: out, ran: map[string]*tally{}}
	if !isTerminal(out) {
		return w
	}
	w.bars = progress.NewWriter()
	w.bars.SetOutputWriter(out)
	w.bars.SetStyle(progress.StyleBlocks)
	style := w.bars.Style()
	style.Visibility = progress.StyleVisibility{ETA: true, ETAOverall: true, Percentage: true, Time: true, Tracker: true, TrackerOverall: true, Value: true}
	style.Options.TimeInProgressPrecision, style.Options.TimeDonePrecision = 100*time.Millisecond, 100*time.Millisecond
	w.bars.SetTrackerPosition(progress.PositionRight)
	w.bars.SetUpdateFrequency(200 * time.Millisecond)
	w.bars.SetMessageLength(34)
	go w.bars.Render()
	return w
}

func (w *watcher) Begin(experiment string, total, cached int) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if total == cached {
		return // nothing to watch
	}
	t := &tally{total: total - cached, began: time.Now()}
	w.ran[experiment] = t
	w.behind += t.total
	w.ended, w.told = t.began, t.began
	if w.bars == nil {
		fmt.Fprintf(w.out, "%s: %s to run, %d cached\n", experiment, number.Counted(total-cached, "trial"), cached)
		return
	}
	t.tracker = &progress.Tracker{Message: experiment, Total: int64(t.total), DeferStart: true}
	w.bars.AppendTracker(t.tracker)
}

func (w *watcher) Advance(experiment string) {
	w.mu.Lock()
	defer w.mu.Unlock()
	t := w.ran[experiment]
	now := time.Now()
	if t.done == 0 {
		t.began = w.ended
		w.behind -= t.total
	}
	t.done++
	w.ended = now
	switch {
	case t.tracker != nil:
		if t.done == 1 {
			t.tracker.Start()
		}
		t.tracker.Increment(1)
	case t.done == t.total:
		w.told = now
		fmt.Fprintf(w.out, "%s: done in %s\n", experiment, now.Sub(t.began).Round(10*time.Millisecond))
	case now.Sub(w.told) >= tellEvery:
		w.told = now
		fmt.Fprintf(w.out, "%s: %s\n", experiment, t.outlook(now, w.behind))
	}
}

// outlook says how far an experiment is and when it will end if it goes on as it
// has. behind is how many trials of other experiments follow; what those take
// cannot be told from it.
func (t *tally) outlook(now time.Time, behind int) string {
	spent := now.Sub(t.began)
	left := time.Duration(float64(spent) / float64(t.done) * float64(t.total-t.done))
	text := fmt.Sprintf("%d of %d trials in %s, %s left at this pace", t.done, t.total, spent.Round(time.Second), left.Round(time.Second))
	if behind > 0 {
		text += fmt.Sprintf("; then %s of other experiments", number.Counted(behind, "trial"))
	}
	return text
}

func (w *watcher) stop() {
	if w.bars == nil {
		return
	}
	time.Sleep(250 * time.Millisecond) // let the bars reach their end
	w.bars.Stop()
	for w.bars.IsRenderInProgress() {
		time.Sleep(10 * time.Millisecond)
	}
}
