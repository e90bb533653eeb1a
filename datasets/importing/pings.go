package importing

import (
	"cmp"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// pingReader reads what ping, fping, mtr, `consul rtt` and `serf rtt` print, also many of them one after another.
type pingReader struct {
	*table
	line    int
	host    string // that measures, where the text says so
	run     *pingRun
	fpings  map[string]*pingRun // fping's runs that have had no summary yet, by destination
	hops    *mtrReport
	prompts bool   // shell prompts name several hosts
	text    string // the present line
	headings

	deadEnds []*mtrReport // the reports that reached no destination
}

// pingRun is one run of ping. Its summary counts only if it printed no replies.
type pingRun struct {
	line           int
	name, address  string
	replies        []string
	timeouts       int
	average, loss  string
	sent, received string
	over           bool // its summary has begun
	// lastSeq is the latest icmp_seq, and numbered is how many probes these numbers show to have been sent.
	lastSeq, numbered int
	headed            bool // its first line is there, so no probe was cut off
	shortened         bool // a line of dots stands for the lines before the next
	unaddressed       bool // its name is from a line without an address, so a script may have printed it
	section           section

	fpingProbes
}

// A pingLine is a line that a tool prints. Most have a part that never changes, which is quick to look for.
type pingLine struct {
	sure    string
	pattern *regexp.Regexp
	read    func(r *pingReader, found []string)
}

func toolLine(sure, pattern string, read func(*pingReader, []string)) pingLine {
	return pingLine{sure, regexp.MustCompile(pattern), read}
}

const (
	decimal   = `(\d+(?:[.,]\d+)?)`
	ipAddress = `(\d+\.\d+\.\d+\.\d+|(?:` + ipv6 + `)(?:%\w+)?)`
	// fpingTimes is the end of fping's summary, with the average. With -o, the length of the outage comes before it.
	fpingTimes = `(?:.*, min/avg/max = [\d.]+/([\d.]+)/|[^/]*$)`
	// afterTarget is what may follow the destination in a first line. A script's "Pinging host db1" has another word there.
	afterTarget = `[\s:.…]*$|\s*\(|:?\s+\d+(?:\(\d+\))? (?:data|bytes|times)|,? (?:with|from|at|on|via|for|using|now)\b`
	// ipv6 needs "::" or at least six groups, so that it doesn't match a time of day.
	ipv6 = `(?:[\da-fA-F:]*::|(?:[\da-fA-F]+:){5})[\da-fA-F:.]*[\da-fA-F]|(?:[\da-fA-F]{1,4}:){2,}:|[\da-fA-F]{4}::`
)

// Windows translates its lines, so they are recognised by their shape and not by their words.
var pingLines = []pingLine{
	toolLine(" from ", `bytes from (\S+?)(?: \(([^)]+)\))?[:,]? .*\b(?:time|rtt)([=<])`+decimal+` ?ms( \(DUP!\))?`, func(r *pingReader, f []string) {
		if f[5] == "" {
			r.reply(f[1], cmp.Or(f[2], f[1]), f[3], f[4])
		}
	}),
	toolLine("Estimated ", `^Estimated (.+) <-> (.+?) rtt: ([\d.]+ \S+)`, func(r *pingReader, f []string) {
		r.estimated, r.form = true, "estimates of `consul rtt` or `serf rtt`"
		r.add(r.line, f[1], f[2], f[3])
	}),
	toolLine("->", `^(\S+)->(\S+): (\d+)/(\d+), rtt min/avg/max/mdev [\d.]+/([\d.]+)/`, func(r *pingReader, f []string) { // Mininet
		r.add(r.line, f[1], f[2], f[5], "", f[3], f[4])
	}),
	toolLine("/", `^[\d.]+/([\d.]+)/[\d.]+/[\d.]+:(\S+)$`, func(r *pingReader, f []string) { r.add(r.line, r.host, f[2], f[1]) }),

	// fping
	toolLine("xmt/rcv", `^(\S+)\s+: xmt/rcv/%loss = (\d+)/(\d+)/(\d+%)`+fpingTimes, func(r *pingReader, f []string) {
		run := r.summarizeFping(f[1], f[2])
		run.average, run.loss, run.sent, run.received = f[5], f[4], f[2], f[3]
		r.finish(run)
	}),
	// fping prints this form if duplicates made it count more replies than probes. It then reports no loss.
	toolLine("xmt/rcv", `^(\S+)\s+: xmt/rcv/%return = (\d+)/\d+/\d+%`+fpingTimes, func(r *pingReader, f []string) {
		run := r.summarizeFping(f[1], f[2])
		run.average, run.sent, run.received = f[3], f[2], f[2]
		r.finish(run)
	}),
	toolLine(" : [", `^(?:\[[^\]]+\] )?(\S+)\s+: \[(\d+)\], (?:.*?([\d.]+) ms \((.*, [1-9]\d*% loss)?|timed out)`, func(r *pingReader, f []string) {
		r.fpingProbe(f[1], f[2], f[3], f[4] != "")
	}),
	toolLine(" : ", `^(\S+)\s+:((?: +(?:[\d.]+|-))+)$`, func(r *pingReader, f []string) {
		replies := strings.Fields(f[2])
		run := r.summarizeFping(f[1], strconv.Itoa(len(replies)))
		run.timeouts = strings.Count(f[2], "-")
		run.replies = slices.DeleteFunc(replies, func(reply string) bool { return reply == "-" })
		r.finish(run)
	}),
	toolLine(" is ", `^(\S+) is (?:alive \(([\d.]+) ms\)|unreachable|alive)$`, func(r *pingReader, f []string) {
		r.add(r.newRun(f[1], "").line, r.host, f[1], f[2])
	}),

	// mtr
	toolLine("Loss%", `^(?:HOST: (\S+)|Host)\s+(.*Loss%.*)`, func(r *pingReader, f []string) {
		r.end()
		r.host = cmp.Or(f[1], r.host)
		r.hops = &mtrReport{header: f[0], columns: strings.Fields(f[2]), source: r.host}
	}),
	toolLine(".", `^(\d+)\.(?:\|--|\s)\s*(?:AS\S+\s+)?(\S+)(.*)`, func(r *pingReader, f []string) {
		r.hops.line = r.line
		r.hops.readHop(f[1], f[0], f[2], f[3])
	}),
	toolLine("MTR.", `^MTR\.[^,]*,(\d+,\w+,([^,]+)),\d+,([^,]*),(?:[^\d,][^,]*,)?([\d.]+),(\d+),\d*,[\d.]+,([\d.]+),`, func(r *pingReader, f []string) {
		if r.hops == nil || r.hops.id != f[1] {
			r.end()
		}
		r.hops = &mtrReport{id: f[1], line: r.line, source: r.host, destination: f[2]}
		r.hops.hop, r.hops.loss, r.hops.sent, r.hops.average = f[3], f[4]+"%", f[5], f[6]
	}),

	// The first line of ping: macOS over IPv6, Unix, Cisco, Windows.
	toolLine("PING6", `^PING6\(.*--> (\S+)`, func(r *pingReader, f []string) { r.begin(f[1], f[1]) }),
	toolLine("PING ", `^H?PING ([^\s(]+?)(?:`+afterTarget+`)(?:.*?`+ipAddress+`\))?`, func(r *pingReader, f []string) { r.begin(f[1], f[2]) }),
	toolLine("ICMP Echos", `ICMP Echos to ([^\s,]+)`, func(r *pingReader, f []string) { r.begin(f[1], "") }),
	toolLine("32", `(?:([\w.-]+) \[`+ipAddress+`\]|`+ipAddress+`)[^=]*\s\d+ [^=]*:$`, func(r *pingReader, f []string) { r.begin(cmp.Or(f[1], f[3]), cmp.Or(f[2], f[3])) }),
	toolLine("Pinging ", `^Pinging (\S+?)(?: \[(\S+)\].*|`+afterTarget+`)`, func(r *pingReader, f []string) {
		r.pending = append(r.pending, r.text)
		r.begin(f[1], f[2])
	}),

	// Replies in other languages, and their absence.
	toolLine("", ipAddress+`.*?[^\d\s=] ?([=<])`+decimal+` ?(?:ms|мс|¬á)(?:$|\s)`, func(r *pingReader, f []string) { r.reply(f[1], f[1], f[2], f[3]) }),
	toolLine("ms", `\b(?:time|Zeit|temps|tiempo)([=<])`+decimal+` ?ms`, func(r *pingReader, f []string) { r.reply("", "", f[1], f[2]) }),
	toolLine("", `(?i)^(?:request time|no answer yet)|unreachable|^Zeitüberschreitung|^Délai d|^Tiempo de espera`, func(r *pingReader, f []string) {
		if r.run != nil && f[0] != "no answer yet" {
			r.run.timeouts++
		}
	}),

	// The summary: Unix, Cisco, Windows.
	toolLine("--- ", `^--- ([^\s|]+) .* ---$`, func(r *pingReader, f []string) {
		if r.run == nil || r.run.over && !r.run.brokeOff(f[1]) { // grep may have left only the summaries
			r.begin(f[1], "")
		}
		r.run.over = true
	}),
	toolLine("%", `^(\d+) [^\d,]+, (\d+) .*?`+decimal+` ?% \D`, func(r *pingReader, f []string) {
		run := r.summary()
		run.sent, run.received, run.loss = f[1], f[2], f[3]+"%"
	}),
	toolLine("Success rate", `\((\d+)/(\d+)\)(?:, round-trip min/avg/max = \d+/(\d+)/)?`, func(r *pingReader, f []string) {
		run := r.summary()
		run.received, run.sent, run.average = f[1], f[2], f[3]
	}),
	toolLine("min/", `min/\S+ ?= [\d.,]+/`+decimal+`/`, func(r *pingReader, f []string) { r.summary().average = f[1] }),
	toolLine("=", `^[^=]+= ?\d+ ?(?:ms|мс)[^=]*= ?\d+ ?(?:ms|мс)[^=]*= ?(\d+) ?(?:ms|мс)`, func(r *pingReader, f []string) {
		if r.summary().average = f[1]; f[1] == "0" {
			r.run.average = "<1"
		}
	}),
	toolLine("=", `^[^=,]+[:：][^=,]+= ?(\d+)[,，][^=]+= ?(\d+)[,，][^=]+= ?\d+`, func(r *pingReader, f []string) {
		run := r.summary()
		sent, _ := strconv.Atoi(f[1])
		received, _ := strconv.Atoi(f[2]) // Windows includes a router's "Destination host unreachable"
		run.sent, run.received = f[1], strconv.Itoa(min(received, max(sent-run.timeouts, len(run.replies))))
	}),
}

var (
	// pingAside are lines of these tools that tell nothing.
	pingAside = regexp.MustCompile(`^(?:Start: |Mtr_Version,|\*\*\* |\^C$|\(\d+% |[!.]+$|Type escape|[|` + "`" + `])|^[^=]+:$`)
	ellipsis  = regexp.MustCompile(`^[\[(<]?(?:\.\.\.+|…)[\])>]?$`)
	prompt    = regexp.MustCompile(`(?m)^(?:\[?\w+@([\w.-]+)[: ].*[$#] +(?:sudo )?|mininet> (\S+) )(?:f?ping6?|mtr) `)
)

func readPings(j *job, text string) ([]*table, error) {
	r := &pingReader{table: j.newProbeTable("output of ping", "ms", "source", "destination", "rtt", "loss", "sent", "received")}
	r.headings = headings{seen: map[string]bool{}, firstRuns: map[[2]string]*pingRun{}, lone: map[string]int{}}
	if strings.Contains(text, "ping") || strings.Contains(text, "mtr") {
		hosts := prompt.FindAllStringSubmatch(text[:min(len(text), 1<<18)], -1)
		r.prompts = slices.ContainsFunc(hosts, func(f []string) bool { return f[1]+f[2] != hosts[0][1]+hosts[0][2] })
	}
	r.fpings = map[string]*pingRun{}
	var unknown []int // line numbers
	for line := range strings.Lines(text) {
		r.line++
		if line = strings.TrimSpace(line); line != "" && !r.readLine(line) {
			unknown, r.pending = append(unknown, r.line), append(r.pending, line)
		}
		if j.err != nil || len(unknown) > 100 && len(r.rows)+len(r.fpings) == 0 && r.run == nil {
			return nil, r.rejectLatePings(text)
		}
	}
	if r.end(); len(r.rows) == 0 {
		return nil, nil
	}
	if len(r.deadEnds) == len(r.rows) {
		return nil, noTimes{j.errorf(r.deadEnds[0].line, "mtr didn't reach the host, and its report %s", r.deadEnds[0].deadEnd)}
	}
	r.checkLoneHeadings()
	r.reportUnknownLines(text, unknown)
	return []*table{r.table}, nil
}

func (r *pingReader) readLine(line string) bool {
	if len(line) > 300 && !strings.Contains(line[:300], " : ") { // only fping -C prints so much
		return false
	}
	for _, known := range pingLines {
		if !strings.Contains(line, known.sure) || len(line) > 300 && known.sure != " : " {
			continue
		}
		if found := known.pattern.FindStringSubmatch(line); found != nil && (known.sure != "." || r.hops != nil) {
			if known.sure == "min/" && !r.ownsSummary(line) {
				return false
			}
			r.text = line
			known.read(r, found)
			r.countSequence(line)
			r.pending = nil
			return true
		}
	}
	if found := prompt.FindStringSubmatch(line); found != nil {
		r.end()
		if r.promptHost = found[1]; r.prompts {
			r.host = found[1] + found[2]
		}
		return true
	}
	if r.run != nil && ellipsis.MatchString(line) {
		r.run.shortened = true
		return true
	}
	if strings.HasSuffix(line, ":") {
		r.pending = append(r.pending, line)
	}
	return pingAside.MatchString(line)
}

func (r *pingReader) begin(name, address string) {
	r.end()
	r.run = r.newRun(name, address)
	if address != "" && address != name {
		r.aliases[address] = name
	}
}

var firstReply = regexp.MustCompile(`seq=[01] `)

// reply adds to the present run, unless that is over, has another address, or starts again below a heading: then the first line
// of the next run was not understood.
func (r *pingReader) reply(name, address, relation, rtt string) {
	switch run := r.run; {
	case name == "":
	case run == nil || run.over:
		r.begin(name, address)
	case isAddress(address) && isAddress(run.address) && !sameAddress(address, run.address):
		if run.unaddressed { // It was a title, as in "Pinging servers".
			run.name = run.address
		}
		r.begin(name, address)
	case run.replies != nil && r.pending != nil && firstReply.MatchString(r.text):
		r.begin(run.name, run.address)
	case run.address == "" && !isAddress(run.name):
		run.address, run.unaddressed = address, true
	}
	if r.run != nil {
		r.run.replies = append(r.run.replies, strings.TrimPrefix(relation, "=")+strings.Replace(rtt, ",", ".", 1))
	}
}

// countSequence follows icmp_seq, whose gaps are lost probes. It wraps at 65536, and replies may overtake one another.
func (r *pingReader) countSequence(line string) {
	at := strings.LastIndex(line, "seq") // a host's name may have these letters, too
	digits, _, _ := strings.Cut(strings.TrimLeft(line[max(at, 0):], "seq= "), " ")
	seq, err := strconv.Atoi(digits)
	if at < 0 || err != nil || r.run == nil {
		return
	}
	run := r.run
	before := run.numbered
	switch step := int(int16(seq - run.lastSeq)); {
	case run.shortened:
		run.numbered++
	case run.numbered == 0 && run.line < r.line:
		run.numbered, run.headed = max(seq, 1), true
	case run.numbered == 0, step < 0 && seq <= 1 && !run.headed: // the first line of a run is missing
		run.numbered++
	case step < 0:
		return
	default:
		run.numbered += step
	}
	if gap := run.numbered - before - 1; gap >= longGap {
		r.warn("%s:%d: %d probes are missing before this line and were counted as lost; if you removed lines, put a line with ... in their place", r.file, r.line, gap)
	}
	run.lastSeq, run.shortened = seq, false
}

// longGap is how many probes in a row must lack a line before that may as well be an editor's work as the network's.
const longGap = 100

// brokeOff reports whether the run's summary stated nothing, so that another of the same destination takes its place.
func (run *pingRun) brokeOff(name string) bool { return run.name == name && run.loss+run.average == "" }

// summary is the run that a line of a summary belongs to. Without one, the line belongs to nobody.
func (r *pingReader) summary() *pingRun {
	if r.run == nil {
		r.run = &pingRun{}
	}
	r.run.over = true
	return r.run
}

// ownsSummary reports whether a line with min/avg/max belongs to the present run of ping. If it doesn't, its average
// would be lost, or would replace that of another destination. A line of fping names its own destination.
func (r *pingReader) ownsSummary(line string) bool {
	return r.run != nil && r.run.name != "" && !strings.Contains(line, "xmt/rcv")
}

// end adds the rows of the present runs or report.
func (r *pingReader) end() {
	for _, name := range slices.Sorted(maps.Keys(r.fpings)) {
		r.finish(r.summarizeFping(name, ""))
	}
	if r.run != nil && r.run.name != "" {
		r.finish(r.run)
	}
	if r.hops != nil && r.hops.hop != "" {
		if r.add(r.hops.line, r.hops.row(r.job)...); r.hops.deadEnd != "" {
			r.deadEnds = append(r.deadEnds, r.hops)
		}
	}
	r.run, r.hops = nil, nil
}

func (r *pingReader) finish(run *pingRun) {
	if run.lossy && run.timeouts == 0 && run.sent == "" { // Before version 5, fping prints no line for a timeout.
		r.warn("%s: fping reports lost probes that have no line, so they weren't counted; include fping's summary, which it prints on standard error", r.file)
	}
	if sent := max(len(run.replies)+run.timeouts, run.numbered); run.sent == "" && sent > 0 {
		run.sent, run.received = strconv.Itoa(sent), strconv.Itoa(len(run.replies))
	}
	if run.sent+run.average != "" {
		r.checkRepetition(run)
	}
	if len(run.replies) == 0 {
		run.replies = []string{strings.Replace(run.average, ",", ".", 1)}
	}
	r.add(run.line, r.host, run.name, run.replies[0], run.loss, run.sent, run.received)
	for _, rtt := range run.replies[1:] {
		r.add(run.line, r.host, run.name, rtt)
	}
}
