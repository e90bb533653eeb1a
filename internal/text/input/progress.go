package input

import (
	"fmt"
	"io"
	"os"
	"time"

	"golang.org/x/term"
)

// Meter shows the progress of work that takes more than two seconds. On a terminal it
// rewrites one line; elsewhere it writes a line every ten seconds.
type Meter struct {
	out             io.Writer
	next            time.Time
	terminal, shown bool
}

// NewMeter starts the clock.
func NewMeter(out io.Writer) *Meter {
	file, ok := out.(*os.File)
	return &Meter{out: out, next: time.Now().Add(2 * time.Second), terminal: ok && term.IsTerminal(int(file.Fd()))}
}

// Read fits [Source.Progress].
func (m *Meter) Read(done, total int64) {
	if total > 0 {
		m.Show(fmt.Sprintf("read %s of %s", Bytes(done), Bytes(total)))
	} else {
		m.Show("read " + Bytes(done).String())
	}
}

// Show prints a state if one is due.
func (m *Meter) Show(state string) {
	now := time.Now()
	if now.Before(m.next) {
		return
	}
	if m.terminal {
		fmt.Fprint(m.out, "\r"+state+"\x1b[K")
		m.next, m.shown = now.Add(200*time.Millisecond), true
		return
	}
	fmt.Fprintln(m.out, state)
	m.next = now.Add(10 * time.Second)
}

// Close clears the terminal's line.
func (m *Meter) Close() {
	if m.shown {
		fmt.Fprint(m.out, "\r\x1b[K")
		m.shown = false
	}
}
