package logs

import (
	"fmt"
	"strings"

	"github.com/swimlab/swimlab/internal/operate/blame/envelope"
)

// A malformed line of JSON is read as plain text, without the field that names its writer. If the file's other lines
// name their writers, it would look like the log of one more agent, so it's skipped there.

// mostHeld limits the lines, from a malformed one on, that wait for a line that names its writer.
const mostHeld = 100

// malformedFilter passes one file's records on to a [Reader].
type malformedFilter struct {
	reader       *Reader
	file         string
	namesWriters bool
	held         []envelope.Record
}

func isMalformedJSON(rec *envelope.Record) bool {
	return rec.Writers[0] == "" && (strings.Contains(rec.Message, `":"`) || strings.Contains(rec.Message, `": "`))
}

func (f *malformedFilter) take(rec *envelope.Record) error {
	isMalformed := isMalformedJSON(rec)
	f.namesWriters = f.namesWriters || rec.Writers[0] != "" || !isMalformed && liveValue(rec.Fields, "self=") != ""
	if !isMalformed && f.held == nil {
		return f.reader.take(f.file, rec)
	}
	if f.held = append(f.held, *rec); !f.namesWriters && len(f.held) < mostHeld {
		return nil
	}
	return f.flush()
}

// flush passes on the lines that have been waiting, and reports the malformed ones that it skips.
func (f *malformedFilter) flush() error {
	held, r := f.held, f.reader
	f.held = nil
	for i, rec := range held {
		if f.namesWriters && isMalformedJSON(&rec) && LookUp(rec.Message).Line != nil {
			r.lines++
			r.noteDamage(fmt.Sprintf("Line %d of %s was skipped, because its JSON is malformed and doesn't say which agent wrote it.", rec.Line, shown(f.file)))
		} else if err := r.take(f.file, &held[i]); err != nil {
			return err
		}
	}
	return nil
}
