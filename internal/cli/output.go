package cli

import (
	"cmp"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"
	"sync/atomic"

	"golang.org/x/term"

	"github.com/swimlab/swimlab/internal/text/table"
)

// checkedWriter remembers the first error of a command's output, so that no command need check
// each line that it prints.
type checkedWriter struct {
	w         io.Writer
	err       atomic.Pointer[error]
	onFailure func() // ends a command that would otherwise run until Ctrl-C; may be nil
}

func (c *checkedWriter) Write(data []byte) (int, error) {
	n, err := c.w.Write(data)
	if err != nil {
		if c.err.CompareAndSwap(nil, &err) && c.onFailure != nil {
			c.onFailure()
		}
		return n, c.failed() // always the same one, by which the exit status is chosen
	}
	return n, nil
}

func (c *checkedWriter) failed() error {
	if err := c.err.Load(); err != nil {
		return *err
	}
	return nil
}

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

var printable = table.Printable

func tagsOf(tags map[string]string) string {
	var parts []string
	for k, v := range tags {
		parts = append(parts, fmt.Sprintf("%s=%s", k, v))
	}
	slices.Sort(parts)
	return printable(strings.Join(parts, " "))
}
