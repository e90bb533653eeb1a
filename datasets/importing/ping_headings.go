package importing

import (
	"regexp"
	"strings"
)

// headings tracks the text that a script prints between runs of ping. A new heading may introduce another source, so it starts a
// new section of the file.
type headings struct {
	pending   []string               // the lines since the tool's latest one
	seen      map[string]bool        // all headings, without their destinations, dates, and run numbers
	firstRuns map[[2]string]*pingRun // by source and destination
}

// datesAndCounts matches what may change from run to run on one host.
var datesAndCounts = regexp.MustCompile(`(?i)\b(?:mon|tue|wed|thu|fri|sat|sun|jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec|[ap]m)\b,?(?: +\d+\b)?|` +
	`\d+(?:[-/]\d+){2}T?|\d+(?::\d\d)+[\d.]*|\b\d{10,}\b|\b(?:run|round|iteration|attempt|test|trial) #?\d+|^\d+(?:\.\d+)? .*`)

// newRun returns a run that begins on the present line, below the pending headings.
func (r *pingReader) newRun(name, address string) *pingRun {
	for _, line := range r.pending {
		line = datesAndCounts.ReplaceAllString(strings.ReplaceAll(line, name, ""), "")
		if words := wordsOf(line); words != nil {
			r.seen[strings.Join(words, " ")] = true
		}
	}
	return &pingRun{line: r.line, name: name, address: address, section: len(r.seen)}
}

// checkRepetition asks if a run repeats the destination of an earlier one, but may be of another pair of hosts.
func (r *pingReader) checkRepetition(run *pingRun) {
	key := [2]string{r.host, run.name}
	switch first := r.firstRuns[key]; {
	case first == nil || r.o.Repeated != "":
		r.firstRuns[key] = run
	case first.unaddressed && run.unaddressed && first.address != run.address:
		r.ask("the heading on line %d gives the name %s to a second address; remove the headings, or use --repeated median if it is one host", run.line, short(run.name))
	case first.section != run.section && r.o.From == "":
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
