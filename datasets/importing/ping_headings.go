package importing

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
)

// headings tracks the text that a script prints between runs of ping, which may introduce another source.
type headings struct {
	pending    []string               // the lines since the tool's latest one
	seen       map[string]bool        // all headings, without their destinations, dates, and run numbers
	stacked    int                    // how many runs were below several new headings
	firstRuns  map[[2]string]*pingRun // by source and destination
	promptHost string                 // of the latest shell prompt that ran ping
	source     string                 // the latest one that a heading stated
	lone       map[string]int         // the headings of a single word, each with the line of the first run below it
}

// section says which headings are above a run.
type section struct {
	own           []string // those directly above it
	seen, stacked int      // their numbers in [headings] so far
}

// continues reports whether no heading can have changed the source since the first run to the same destination. Either there
// was no new heading, or each destination has one of its own, such as "== Frankfurt ==".
func (s section) continues(first section) bool {
	isNew := func(heading string) bool { return !slices.Contains(first.own, heading) }
	return s.seen == first.seen || s.stacked == first.stacked && s.own != nil && !slices.ContainsFunc(s.own, isNew)
}

const hostName = `([\pL\d](?:[\pL\d_.:-]*[\pL\d])?)`

var (
	// datesAndCounts matches what may change from run to run on one host.
	datesAndCounts = regexp.MustCompile(`(?i)\b(?:mon|tue|wed|thu|fri|sat|sun|\w+day|jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec|` +
		`january|february|march|april|june|july|august|september|october|november|december|[ap]m)\b,?(?: +\d+\b)?|^\pL+\.?,? +\d+\. \pL+|` +
		`\d{4}-\d\d-\d\dT?|\d\d-\d\d-\d{4}|\d+/\d+/\d+|\d+(?::\d\d)+[\d.]*(?: (?-i:[A-Z]{3,5}) \d{4})?|` +
		`\b\d{10,}\b|\b\d{8}[-_T]\d{6}\b|\B \d+/\d+\b|^\d+(?:\.\d+)? .*| up .*load average.*|` +
		`\b(?:run|round|iteration|attempt|test|trial|pass|loop|sleep|sleeping) #?\d+s?`)
	// statedSource matches "From ams:", "ams -> fra", and "ssh ams ping fra".
	statedSource = regexp.MustCompile(`(?i)\b(?:from|source|src)(?: host)?[:= ] *` + hostName + `(?:\W*$| to )|` +
		hostName + ` *(?:-+>|→) *\w|\bssh (?:\w+@)?` + hostName + ` .*ping`)
	loneWord  = regexp.MustCompile(`(?i)^\W*(?:(?:host|node|on):? +)?` + hostName + `\W*$`)
	anyPrompt = regexp.MustCompile(`^\[?\w+@([\w.-]+)[: ].*?[$#](?: |$)`)
)

// newRun returns a run that begins on the present line, below the pending headings.
func (r *pingReader) newRun(name, address string) *pingRun {
	var own []string
	before := len(r.seen)
	for _, line := range r.pending {
		r.checkSource(line, name, address)
		if found := anyPrompt.FindStringSubmatch(line); found != nil && found[1] == r.promptHost && !strings.Contains(line, "ssh") {
			continue
		}
		line = datesAndCounts.ReplaceAllString(strings.ReplaceAll(line, name, ""), "")
		if heading := strings.Join(wordsOf(line), " "); heading != "" {
			own, r.seen[heading] = append(own, heading), true
		}
	}
	if len(r.seen) > before+1 {
		r.stacked++
	}
	return &pingRun{line: r.line, name: name, address: address, section: section{own, len(r.seen), r.stacked}}
}

// checkSource asks if a heading states another source than that of the earlier runs. name and address are the next destination's.
func (r *pingReader) checkSource(heading, name, address string) {
	heading = datesAndCounts.ReplaceAllString(heading, "")
	isOther := func(host string) bool { return !strings.EqualFold(host, name) && host != address }
	if found := statedSource.FindStringSubmatch(heading); found != nil {
		source := found[1] + found[2] + found[3]
		if !isOther(source) { // "Replies from fra"
			return
		}
		if len(r.rows)+len(r.fpings) > 0 && !strings.EqualFold(source, r.source) {
			r.askAboutSource(source, r.line)
		}
		r.source = source
	} else if found := loneWord.FindStringSubmatch(heading); found != nil && isOther(found[1]) {
		r.lone[found[1]] = cmp.Or(r.lone[found[1]], r.line)
	}
}

// checkLoneHeadings asks if a heading such as "### fra" names a host that the file pings, above a run to another host.
func (r *pingReader) checkLoneHeadings() {
	for host := range r.column(1) {
		if line := r.lone[host]; line > 0 && (len(r.lone) > 1 || line > r.table.line(0)) { // A single title may name the file's own host.
			r.askAboutSource(host, line)
		}
	}
}

func (r *pingReader) askAboutSource(host string, line int) {
	if r.o.From == "" && !r.prompts {
		r.ask("the text above line %d names %s, which may be another source; use one file per source host, or --from HOST if one host made all runs", line, short(host))
	}
}

// checkRepetition asks if a run repeats the destination of an earlier one, but may be of another pair of hosts.
func (r *pingReader) checkRepetition(run *pingRun) {
	key := [2]string{r.host, run.name}
	switch first := r.firstRuns[key]; {
	case first == nil || r.o.Repeated != "":
		r.firstRuns[key] = run
	case first.unaddressed && run.unaddressed && first.address != run.address:
		r.ask("the heading on line %d gives the name %s to a second address; remove the headings, or use --repeated median if it is one host", run.line, short(run.name))
	case !run.section.continues(first.section) && r.o.From == "":
		r.ask("on line %d, a second run of ping to %s follows other text, which may name another source; "+
			"use one file per source host, or --repeated median if one host made all runs", run.line, short(run.name))
	}
}

// rejectLatePings returns an error if the output of ping or fping begins too far into a text for readPings to find it.
// Other readers would take the file for a broken table.
func (r *pingReader) rejectLatePings(text string) error {
	for _, start := range []string{"\nPING ", "\nPinging ", "\n64 bytes from ", " : [0], ", " : xmt/rcv/"} {
		if before, _, found := strings.Cut(text, start); found {
			lines := strings.Count(before+start, "\n")
			return r.errorf(lines+1, "the output of ping follows %d lines of other text; remove those lines", lines)
		}
	}
	return nil
}
