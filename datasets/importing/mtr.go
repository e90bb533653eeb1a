package importing

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/tidwall/gjson"
)

// mtrReport holds the last hop of one mtr run. That's the destination if it answered. Otherwise, it's a router that reported it
// unreachable, or "???" (net_max in mtr's ui/net.c).
type mtrReport struct {
	id      string   // identifies the report in CSV output
	header  string   // the header line of text output, which doesn't name the destination
	columns []string // of that header
	line    int

	source, destination      string
	hop, average, loss, sent string // of the last hop
	cut                      bool   // the hop's name fills its column, so it may be truncated
	deadEnd                  string // set by row: why a report that didn't reach its destination is skipped
}

// row returns the report's source, destination, RTT, loss, and number of probes. The RTT is "-" if mtr didn't reach the destination.
func (m *mtrReport) row(j *job) []string {
	name, address, _ := strings.Cut(strings.TrimSuffix(m.hop, ")"), " (") // as --show-ips prints it
	reached := []string{m.source, cmp.Or(m.destination, name), m.average, m.loss, m.sent}
	failed := strings.HasPrefix(m.hop, "(") // an error in place of the hop: "(no route to host)"
	if failed {
		name = m.hop
	}
	switch address = cmp.Or(address, name); {
	case m.destination == "" && (failed || name == "???"):
		m.deadEnd = fmt.Sprintf("ends at %s without naming its destination; use mtr --json to have its probes counted as lost", name)
		j.warn("skipped an mtr report that %s", m.deadEnd)
		return []string{m.source, "", "-"}
	case m.destination == "" && m.average == "":
		return []string{m.source, "", "-"}
	case m.destination == "":
		m.checkCut(j)
	case strings.EqualFold(m.destination, name) || m.destination == address:
	case name == "???", failed, isAddress(m.destination) && isAddress(address) && !sameAddress(m.destination, address):
		j.warn("mtr did not reach %s, but ended at %s; its probes count as lost", m.destination, name)
		return []string{m.source, m.destination, "-", "100%", m.sent}
	case !isAddress(m.destination) || !isAddress(address):
		j.warn("mtr's last hops were used as the destinations, but their names differ, so they could be routers; to be sure, run mtr --no-dns with IP addresses")
	}
	return reached
}

// checkCut warns if mtr truncated the last hop's name, and asks if that would merge the report with another from the same source.
func (m *mtrReport) checkCut(j *job) {
	if !m.cut {
		return
	}
	j.warn("mtr truncated the name %s, so it could match several hosts; use mtr --report-wide to get full names", short(m.hop))
	key := [2]string{cmp.Or(m.source, j.file), m.hop}
	if j.cutNames[key] && j.o.Repeated == "" {
		j.ask("mtr truncated the name %q in several reports; rerun mtr with --report-wide, or use --repeated median if it is one host", m.hop)
	}
	j.cutNames[key] = true
}

// readHop parses one hop of mtr's text output, and replaces the previous hop. rest is the part of the line after the hop's name.
func (m *mtrReport) readHop(number, line, name, rest string) {
	cells := strings.Fields(rest)
	extra := len(cells) - len(m.columns) // the address in brackets
	cell := func(column string) string {
		if c := slices.Index(m.columns, column); c >= 0 && extra >= 0 {
			return cells[extra+c]
		}
		return ""
	}
	m.hop, m.average, m.loss = name, cell("Avg"), strings.TrimSuffix(cell("Loss%"), "%")+"%"
	m.sent = cell("Snt")
	if name[0] == '(' {
		words, _, _ := strings.Cut(name+rest, ")")
		m.hop = words + ")"
	}
	// Without --report-wide, the numbers overwrite each line from column 33 on (report_close in
	// mtr's ui/report.c). The line has lost the indent of its number, which is three wide.
	indent := max(3-len(number), 0)
	m.cut = indent+len(line)-len(rest) == 33 && indent+len(line) == len(m.header)
}

// readMTR reads reports of mtr --json.
func readMTR(j *job, all items) []*table {
	t := j.newProbeTable("reports of mtr", "ms", "source", "destination", "rtt", "loss%", "sent")
	for item := range all {
		report := item.Get("report")
		m := mtrReport{source: report.Get("mtr.src").Str, destination: report.Get("mtr.dst").Str, hop: "???"}
		var last gjson.Result
		for hub := range elements(report.Get("hubs")) {
			last = hub
			m.hop, m.average, m.loss = hub.Get("host").Str, cellOf(hub.Get("Avg")), cellOf(hub.Get(gjson.Escape("Loss%")))
			m.sent = cellOf(hub.Get("Snt"))
		}
		row := m.row(j)
		if row[2] == m.average {
			for _, key := range []string{"Avg", "Loss%", "Snt"} {
				j.useValue(last.Get(gjson.Escape(key)))
			}
		}
		if t.add(0, row...); j.err != nil {
			break
		}
	}
	return []*table{t}
}

const winMTRAdvice = "WinMTR output isn't supported; use the output of ping or mtr --report"

var winMTRHeader = regexp.MustCompile(`WinMTR statistics|Host\s+-\s+%\s*\|\s*Sent`)

// rejectWinMTR keeps WinMTR's report from being read as a Markdown table, in which its counts would become nodes.
func rejectWinMTR(j *job, text string) ([]*table, error) {
	if strings.Contains(text, "Avrg") && winMTRHeader.MatchString(text) {
		j.warn("skipped %s: %s", j.file, winMTRAdvice) // for a file in a directory, whose error isn't shown
		return nil, noTimes{j.errorf(0, winMTRAdvice)}
	}
	return nil, nil
}
