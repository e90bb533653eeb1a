// Package cluster runs a group of real processes on this machine, and shows how its members are.
package cluster

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"math"
	"strings"
	"sync"
	"time"

	"github.com/jedib0t/go-pretty/v6/text"

	"github.com/swimlab/swimlab/internal/text/number"
	"github.com/swimlab/swimlab/internal/text/table"
	"github.com/swimlab/swimlab/internal/worlds/loopback"
	"github.com/swimlab/swimlab/swim/live"
)

// Screen is where a cluster is shown.
type Screen struct {
	io.Writer
	// Terminal says that a person watches, so that the table is written over each second.
	Terminal bool
	// Size returns the present columns and lines, or zeros if they are not limited.
	Size func() (width, height int)
}

// Watch runs a cluster until ctx ends. Either end of it is a good one.
func Watch(ctx context.Context, out Screen, members int, family string, command []string) error {
	view := newClusterView(members)
	c, err := loopback.Start(ctx, loopback.Options{
		Members: members, Command: command, Hear: view.hear,
		Settings: func(i int) loopback.Settings {
			s := loopback.Member(memberName(i), time.Second)
			s.Family, _ = live.ParseFamily(family) // checked
			return s
		},
	})
	if ctx.Err() != nil {
		return nil
	}
	if err != nil {
		return err
	}
	defer c.Close()
	for i, p := range c.Members {
		view.rows[i].addr, view.rows[i].pid = p.Addr, p.PID()
	}
	began := time.Now()
	fmt.Fprintf(out, "processes: %d; the first is at %s\n", members, c.Members[0].Addr)
	if err := c.Form(ctx, time.Minute+time.Duration(members)*time.Second); err != nil && ctx.Err() == nil {
		return err
	} else if err == nil {
		fmt.Fprintf(out, "every member knows every other after %v\n", time.Since(began).Round(10*time.Millisecond))
	}
	lines := 0
	ticks := time.NewTicker(time.Second)
	defer ticks.Stop()
	for {
		view.now = time.Now().UnixNano()
		summary := view.summary()
		if n := ended(c); n > 0 {
			summary += fmt.Sprintf("; processes that have ended: %d of %d", n, members)
		}
		if out.Terminal {
			shown := fitted(view, summary, out)
			fmt.Fprint(out, strings.Repeat(text.CursorUp.Sprint()+text.EraseLine.Sprint(), lines), shown)
			lines = strings.Count(shown, "\n")
		} else {
			fmt.Fprintln(out, summary)
		}
		select {
		case <-ticks.C:
		case <-ctx.Done():
			if !out.Terminal {
				fmt.Fprint(out, view.table(allColumns))
			}
			return nil
		}
	}
}

func ended(c *loopback.Cluster) (n int) {
	for _, p := range c.Members {
		select {
		case <-p.Exited():
			n++
		default:
		}
	}
	return n
}

// fitted is the table and the summary cut to the terminal, so that they can be written
// over: columns that do not fit are left out from the right, and rows that do not are
// counted below it.
func fitted(view *clusterView, summary string, out Screen) string {
	width, height := out.Size()
	if width == 0 {
		width, height = 1<<16, 1<<16
	}
	columns := allColumns
	for columns > fewestColumns && widthOf(view.table(columns)) > width {
		columns--
	}
	return fit(view.table(columns), summary, width, height)
}

// widthOf is that of a table's first line.
func widthOf(shown string) int {
	line, _, _ := strings.Cut(shown, "\n")
	return text.StringWidthWithoutEscSequences(line)
}

func fit(shown, summary string, width, height int) string {
	lines := strings.Split(strings.TrimSuffix(shown, "\n"), "\n")
	if most := max(height-3, 1); len(lines) > most {
		hidden := len(lines) - most
		lines = append(lines[:most:most], fmt.Sprintf("… and %d more", hidden-1)) // the last was the border
	}
	lines = append(lines, summary)
	for i, line := range lines {
		lines[i] = text.Trim(line, width)
	}
	return strings.Join(lines, "\n") + "\n"
}

func memberName(i int) string { return fmt.Sprintf("member-%02d", i) }

// clusterView is what the members of a cluster last told.
type clusterView struct {
	mu   sync.Mutex
	rows []clusterRow
	now  int64 // when the view is shown, in the units of [loopback.Status.At]
}

// staleAfter is how old a member's last report must be to show that its process is paused or has ended.
const staleAfter = 3 * time.Second

type clusterRow struct {
	addr   string
	pid    int
	status loopback.Status
	load   float64           // share of a processor, between the last two reports
	sees   map[string]string // others' status, by name
}

func newClusterView(members int) *clusterView {
	v := &clusterView{rows: make([]clusterRow, members)}
	for i := range v.rows {
		v.rows[i].sees = map[string]string{}
	}
	return v
}

func (v *clusterView) hear(member int, r loopback.Report) {
	if r.Status == nil {
		return
	}
	v.mu.Lock()
	defer v.mu.Unlock()
	row, before := &v.rows[member], v.rows[member].status
	row.status = *r.Status
	if passed := r.Status.At - before.At; before.At > 0 && passed > int64(100*time.Millisecond) {
		row.load = float64(r.Status.CPU-before.CPU) / float64(passed)
	}
	for name, is := range r.Status.Changed {
		row.sees[name] = is
	}
}

// majority is what most running members hold one for; of as many, the worst.
func (v *clusterView) majority(name string) string {
	votes := map[string]int{}
	for _, row := range v.rows {
		if is := row.sees[name]; is != "" && v.now-row.status.At <= int64(staleAfter) {
			votes[is]++
		}
	}
	found := "unknown"
	for _, is := range []string{"failed", "left", "leaving", "suspect", "alive"} {
		if votes[is] > votes[found] {
			found = is
		}
	}
	return found
}

// The table has so many columns, and on a narrow terminal no fewer than those that say how
// each member is.
const (
	allColumns    = 12
	fewestColumns = 4
)

// table shows each member, in the first columns of all.
func (v *clusterView) table(columns int) string {
	v.mu.Lock()
	defer v.mu.Unlock()
	t := table.New("cluster", "member", "PID", "address", "status", "health", "suspicions seen", "false positives seen", "incarnation",
		"RTT (ms)", "coordinate error (%)", "CPU (%)", "memory (MB)")
	for _, i := range v.troubledFirst() {
		row := v.rows[i]
		s := row.status
		rtt, off := table.Cell{}, table.Cell{}
		if s.RTT > 0 {
			rtt = table.Fixed(s.RTT.Seconds()*1000, 2)
		}
		if s.CoordinateError > 0 && !math.IsInf(s.CoordinateError, 0) {
			off = table.Fixed(100*s.CoordinateError, 0)
		}
		t.Add(memberName(i), row.pid, row.addr, v.majority(memberName(i)), s.Health, int(s.Suspected), int(s.FalsePositives), int(s.Incarnation),
			rtt, off, table.Fixed(100*row.load, 1), table.Fixed(float64(s.Memory)/1e6, 1))
	}
	t.Columns = t.Columns[:columns]
	for i, row := range t.Rows {
		t.Rows[i] = row[:columns]
	}
	shown, _ := t.Text() // of numbers and names of ours
	return shown
}

// troubledFirst orders the members: those that are not well before those that are.
func (v *clusterView) troubledFirst() []int {
	var troubled, well []int
	for i := range v.rows {
		if v.majority(memberName(i)) == "alive" {
			well = append(well, i)
		} else {
			troubled = append(troubled, i)
		}
	}
	return append(troubled, well...)
}

func (v *clusterView) summary() string {
	v.mu.Lock()
	defer v.mu.Unlock()
	votes := map[string]int{}
	var suspicions, falsePositives, memory uint64
	load, worst := 0.0, 0
	for i, row := range v.rows {
		votes[v.majority(memberName(i))]++
		suspicions += row.status.Suspected
		falsePositives += row.status.FalsePositives
		load += row.load
		memory += row.status.Memory
		worst = max(worst, row.status.Health)
	}
	var states []string
	for _, is := range []string{"alive", "suspect", "leaving", "left", "failed", "unknown"} {
		if votes[is] > 0 {
			states = append(states, fmt.Sprintf("%d %s", votes[is], is))
		}
	}
	return fmt.Sprintf("%s; worst health score %d; sums over members: %s and %s seen, CPU %.1f %%, memory %.0f MB",
		cmp.Or(strings.Join(states, ", "), "nobody"), worst, number.Counted(int(suspicions), "suspicion"),
		number.Counted(int(falsePositives), "false positive"), 100*load, float64(memory)/1e6)
}
