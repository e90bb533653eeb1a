package logs

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/operate/blame"
	"github.com/swimlab/swimlab/internal/operate/blame/envelope"
	"github.com/swimlab/swimlab/internal/text/number"
)

// coverage is how much of the logs was understood.
type coverage struct {
	lines                 int // read
	understood            int // of them in [Lines]
	matched               int // the same, with each part of a line that has several
	untimed               int // events without a time
	dropped               int // events past the limit
	foreign               int // lines of memberlist or Serf that are not in [Lines], and no errors
	formless              int // other lines without a time
	example               string
	unread, firstFormless *blame.Quote             // the first line that is untimed or foreign, and the first that is formless
	errors                map[string]*unknownError // by their words
	silent                []string                 // files without a line about members
	damage                []string
	old                   bool // an agent is older than Lifeguard
}

// unknownError groups the unrecognized error messages that differ only in their numbers.
type unknownError struct {
	example string
	times   int
	gossip  bool
	first   string // to tell whether the others differ from it
	varies  bool
	quote   *blame.Quote
}

const (
	mostErrorGroups = 1000
	mostErrorsShown = 3
	longestQuote    = 160
)

// quote puts text in quotation marks. It shortens long text in the middle, because an error's cause is at the end.
func quote(text string) string {
	if runes := []rune(text); len(runes) > longestQuote {
		text = string(runes[:longestQuote*2/5]) + "…" + string(runes[len(runes)-longestQuote*3/5:])
	}
	return `"` + clean(text) + `"`
}

// quoteLine copies a line for the report, without the middle of a very long one.
func quoteLine(file string, line int, text string) *blame.Quote {
	if len(text) > 2*longestQuote {
		text = strings.ToValidUTF8(text[:longestQuote]+"…"+text[len(text)-longestQuote:], "")
	}
	return &blame.Quote{File: shown(file), Line: line, Text: strings.Clone(clean(strings.TrimSpace(oneLine.Replace(text))))}
}

var oneLine = strings.NewReplacer("\n", " ", "\t", " ")

// noteUnread keeps the first log line that couldn't be used, as an example for the report.
func (c *coverage) noteUnread(file string, rec *envelope.Record) {
	if c.unread == nil {
		c.unread = quoteLine(file, rec.Line, rec.Message+rec.Fields)
	}
}

// noteDamage adds a note to the report that a file's JSON is damaged. Only the first few are kept.
func (c *coverage) noteDamage(note string) {
	if len(c.damage) < mostErrorsShown {
		c.damage = append(c.damage, note)
	}
}

// noteUnknown counts a log line that matches no known message, so that the report can say what it may have missed. It
// counts errors, gossip warnings, lines from memberlist or Serf, and lines without a timestamp, and ignores the rest.
func (c *coverage) noteUnknown(file string, rec *envelope.Record, text string) {
	library := strings.Contains(text, "memberlist: ") || strings.Contains(text, "serf: ")
	gossip := rec.Level >= envelope.Warning && mentionsGossip(lower(text))
	switch {
	case gossip || rec.Level == envelope.Error:
		c.noteError(file, rec, gossip)
	case library:
		c.noteUnread(file, rec)
		if c.foreign++; c.example == "" {
			c.example = quote(rec.Message)
		}
	case rec.Known == envelope.Untimed:
		if c.formless++; c.firstFormless == nil {
			c.firstFormless = quoteLine(file, rec.Line, text)
		}
	}
}

// noteError counts an unrecognized error message for the report. Messages that differ only in words with digits, such
// as addresses, are counted together. gossip is true if the message mentions gossip or its libraries.
func (c *coverage) noteError(file string, rec *envelope.Record, gossip bool) {
	text := rec.Message
	for _, key := range [...]string{"err=", "error="} {
		if from, _ := valueOf(rec.Fields, key); from > 0 {
			text += ": " + rec.Fields[from:]
		}
	}
	text = strings.TrimSpace(cmp.Or(text, rec.Fields))
	whole := text
	text = text[:min(len(text), 2*longestQuote)]
	var words strings.Builder
	for word := range strings.FieldsSeq(text[:min(len(text), longestQuote)]) {
		if !strings.ContainsAny(word, "0123456789") {
			words.WriteString(word)
		}
	}
	group := c.errors[words.String()]
	if group == nil {
		if c.errors == nil {
			c.errors = map[string]*unknownError{}
		}
		// The application's errors cannot take the room of those about gossip.
		if len(c.errors) >= mostErrorGroups && (!gossip || len(c.errors) >= 2*mostErrorGroups) {
			return
		}
		group = &unknownError{example: quote(whole), gossip: gossip, first: strings.Clone(text)}
		group.quote = quoteLine(file, rec.Line, rec.Message+rec.Fields)
		c.errors[words.String()] = group
	}
	group.times, group.varies = group.times+1, group.varies || text != group.first
}

// unknownErrors summarizes the most frequent unrecognized errors, either those about gossip or all others. It also
// returns their total count, and a sample of the most common.
func (c *coverage) unknownErrors(gossip bool) (text string, times int, commonest *blame.Quote) {
	groups := slices.DeleteFunc(slices.Collect(maps.Values(c.errors)), func(g *unknownError) bool { return g.gossip != gossip })
	slices.SortFunc(groups, func(a, b *unknownError) int { return cmp.Or(b.times-a.times, cmp.Compare(a.example, b.example)) })
	var parts []string
	for i, g := range groups {
		if times += g.times; i < mostErrorsShown {
			commonest = cmp.Or(commonest, g.quote)
			count := number.Counted(g.times, "time")
			if g.varies {
				count = number.Counted(g.times, "line") + " like"
			}
			parts = append(parts, count+" "+g.example)
		}
	}
	if len(groups) > mostErrorsShown {
		parts = append(parts, number.Counted(len(groups)-mostErrorsShown, "further kind"))
	}
	return strings.Join(parts, "; "), times, commonest
}

// faults reports unrecognized gossip errors, and warns if unparsed or skipped lines may make the diagnosis
// incomplete.
func (c *coverage) faults(events []blame.Event) (faults []blame.Fault) {
	errors, times, commonest := c.unknownErrors(true)
	if times > 0 {
		faults = append(faults, blame.Fault{Kind: blame.UnknownErrors, Quote: commonest,
			Evidence: "Unrecognized gossip errors: " + errors + "."})
	}
	read, unread := max(0, c.understood-c.untimed), c.untimed+c.foreign
	accusations := slices.ContainsFunc(events, func(e blame.Event) bool { return e.Kind == blame.Accused || e.Kind == blame.Failed })
	if !accusations && 2*(unread+c.formless) > c.lines && c.formless > 10 {
		unread += c.formless
	}
	if unread > read || c.untimed > 0 && !accusations {
		faults = append(faults, blame.Fault{Kind: blame.Unread, Quote: cmp.Or(c.unread, c.firstFormless), Evidence: fmt.Sprintf(
			"%s could not be parsed (%d could), so this diagnosis may be incomplete.", number.Counted(unread, "line"), read)})
	}
	if c.dropped > 0 {
		first := slices.IndexFunc(events, func(e blame.Event) bool { return e.Kind != blame.Known })
		from := strings.TrimPrefix(events[max(first, 0)].At.Format("2006-01-02 15:04:05"), "000")
		if len(from) < len("2006-01-02 15:04:05") {
			from = from[2:]
		}
		faults = append(faults, blame.Fault{Kind: blame.Unread, Quote: events[max(first, 0)].Quote, Evidence: fmt.Sprintf(
			"Only events from %s on were analyzed, and %s earlier events were skipped. Use --max-events to raise the limit.", from, number.Grouped(fmt.Sprint(c.dropped)))})
	}
	return faults
}

// notes returns the report's closing notes: how many lines were read from how many agents, and what was skipped or not
// recognized.
func (c *coverage) notes(writers []*writer) (notes []string) {
	if errors, times, _ := c.unknownErrors(false); times > 0 {
		notes = append(notes, "Errors that are not about gossip: "+errors+".")
	}
	if c.old {
		notes = append(notes, "This version predates Lifeguard, which keeps slow members from suspecting many healthy ones. Upgrade to get it (Consul added it in version 0.7, in 2016).")
	}
	agents, assumed := map[string]bool{}, map[string]bool{}
	for _, w := range writers {
		if agents[w.name] = true; !w.named {
			assumed[shown(w.file)] = true
		}
	}
	text := fmt.Sprintf("Read %s from %s, %d of them about members.", number.Counted(c.lines, "line"), number.Counted(max(len(agents), 1), "agent"), c.understood)
	if len(assumed) > 0 {
		text += fmt.Sprintf(" The lines in %s don't identify their agent, so they are assumed to come from a single agent.", listOf(assumed, ""))
	}
	if len(c.silent) > 0 && c.understood > 0 {
		text += fmt.Sprintf(" Found no membership messages in %s.", blame.List(c.silent))
	}
	if c.untimed > 0 {
		text += fmt.Sprintf(" Skipped %d without a timestamp.", c.untimed)
	}
	if c.foreign > 0 {
		text += fmt.Sprintf(" Didn't recognize %d more from memberlist or Serf, such as %s.", c.foreign, c.example)
	}
	return append(append(notes, c.damage...), text)
}
