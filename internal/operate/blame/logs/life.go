package logs

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/operate/blame/envelope"
)

// Any line shows that its writer runs, whatever it is about. But a host's journal and a folder of logs also have the lines of
// other programs, which go on when the agent has crashed. So a line counts only if it has the style of those about members.

// style is a line's program name and timestamp format, which distinguish an agent's lines from other programs'.
type style struct {
	program string
	known   envelope.Known
	inText  bool
	// day is set if the date is ambiguous. Lines of other days can't be placed in time, so they aren't signs of life.
	day int64
}

// anyLine stands for the lines that are not about members.
var anyLine = &Line{Forms: []string{""}, Do: "Nothing."}

// span holds the first and last lines of one source and style, both in file order and by timestamp. Either can be
// misleading: a file may be unsorted, and timestamps without a year wrap around at New Year.
type span struct{ first, last, earliest, latest entry }

// life collects evidence of when agents were running, from lines that aren't about membership.
type life struct {
	spans map[styled]*span
	// styles are those of the lines about members.
	styles map[style]bool
	empty  []string // files without any line
}

type styled struct {
	source
	style
}

// styleOf returns a line's program name and timestamp format, which tell an agent's lines from those of other programs
// in the same log.
func (r *Reader) styleOf(rec *envelope.Record) style {
	s := style{program: r.keep(rec.Program), known: rec.Known, inText: rec.InText}
	if rec.Known == envelope.Ambiguous {
		s.day = rec.At.UnixMicro() / day
	}
	return s
}

// noteLife takes a line that isn't about membership as evidence that its program was still running. It keeps only the
// first and last such lines for each log source and format.
func (r *Reader) noteLife(file string, rec *envelope.Record) {
	if rec.Known == envelope.Untimed {
		return
	}
	key := styled{r.sourceOf(file, rec), r.styleOf(rec)}
	e := entry{at: rec.At.UnixMicro(), order: r.lines, line: anyLine, known: rec.Known, number: int32(rec.Line), syslogZone: rec.SyslogZone}
	switch s := r.spans[key]; {
	case s == nil && len(r.spans) < r.mostMembers():
		r.spans[key] = &span{e, e, e, e}
	case s == nil:
	case e.at < s.earliest.at:
		s.last, s.earliest = e, e
	case e.at > s.latest.at:
		s.last, s.latest = e, e
	default:
		s.last = e
	}
}

// addLife adds each log's first and last non-membership lines to the analysis, to show when its agent was running. It
// skips lines whose program or timestamp format matches no membership message. A log with no membership messages is
// marked quiet.
func (r *Reader) addLife() {
	quiet := func(of source) *stream {
		if r.streams[of] == nil {
			r.streams[of] = &stream{source: of, id: len(r.streams), quiet: true}
		}
		return r.streams[of]
	}
	for _, key := range slices.SortedFunc(maps.Keys(r.spans), func(a, b styled) int { return r.spans[a].first.order - r.spans[b].first.order }) {
		if s := r.spans[key]; r.styles[key.style] {
			from := quiet(key.source)
			s.first.from, s.last.from, s.earliest.from, s.latest.from = from, from, from, from
			for _, ends := range [][2]entry{{s.first, s.last}, {s.earliest, s.latest}} {
				r.all = append(r.all, &tally{tallyKey: tallyKey{from: from, line: anyLine}, times: 2, first: ends[0], last: ends[1]})
			}
		}
	}
	for _, file := range r.empty {
		quiet(source{file: file})
	}
	r.spans, r.empty = map[styled]*span{}, nil
}

// origin returns a log's labels and file name without its member name or numbers, to recognize logs that were collected
// in the same way. For example, consul-web-1.log and consul-db-2.log have the same origin.
func (w *writer) origin() string {
	text := strings.Join(w.labels[:], " ")
	if parts := pathParts(w.file); len(parts) > 0 {
		text += " " + parts[0]
	}
	return numbers.ReplaceAllString(strings.ReplaceAll(text, bare(w.name), ""), "")
}

// withoutOtherPrograms drops logs with no membership messages, which probably aren't an agent's. It keeps those that
// are named after a member in the same pattern as an agent's log, such as consul-db-2.log next to consul-web-1.log.
func withoutOtherPrograms(writers []*writer, names *roster) []*writer {
	origins, agents := map[string]bool{}, map[string]bool{}
	for _, w := range writers {
		if !w.quiet {
			origins[w.origin()], agents[w.name] = true, true
		}
	}
	return slices.DeleteFunc(writers, func(w *writer) bool {
		return w.quiet && !(origins[w.origin()] && (names.members[w.name] || agents[w.name]))
	})
}

// beginEmpty gives each empty log one entry at the earliest time in any log, so that it counts as a silent agent
// rather than a missing log.
func beginEmpty(writers []*writer) {
	var begin *entry
	for _, w := range writers {
		if len(w.entries) > 0 && (begin == nil || w.entries[0].at < begin.at) {
			begin = &w.entries[0]
		}
	}
	for _, w := range writers {
		if w.quiet && len(w.entries) == 0 && begin != nil {
			w.entries = []entry{{at: begin.at, from: w.stream, line: anyLine, tally: &tally{}, known: cmp.Or(begin.known, envelope.Complete)}}
		}
	}
}
