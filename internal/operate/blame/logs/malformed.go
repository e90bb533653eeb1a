package logs

import (
	"fmt"
	"strings"

	"github.com/swimlab/swimlab/internal/operate/blame/envelope"
)

// A malformed line of JSON is read as plain text, without the field that names its writer. If the file's other lines
// name their writers, it would look like the log of one more agent, so it's skipped there.

// mostHeld limits the malformed lines at the start of a file that wait for an intact one.
const mostHeld = 100

// malformedFilter passes one file's records on to a [Reader].
type malformedFilter struct {
	reader                  *Reader
	file                    string
	hasIntact, namesWriters bool
	held                    []envelope.Record
}

func isMalformedJSON(rec *envelope.Record) bool {
	return rec.Writers[0] == "" && (strings.Contains(rec.Message, `":"`) || strings.Contains(rec.Message, `": "`))
}

func (f *malformedFilter) take(rec *envelope.Record) error {
	if isMalformedJSON(rec) {
		if f.held = append(f.held, *rec); !f.hasIntact && len(f.held) < mostHeld {
			return nil
		}
		return f.flush()
	}
	f.hasIntact = true
	f.namesWriters = f.namesWriters || rec.Writers[0] != "" || liveValue(rec.Fields, "self=") != ""
	if err := f.flush(); err != nil {
		return err
	}
	return f.reader.take(f.file, rec)
}

// flush passes on the malformed lines that have been waiting, or reports that they were skipped.
func (f *malformedFilter) flush() error {
	held, r := f.held, f.reader
	f.held = nil
	for i, rec := range held {
		if f.namesWriters && LookUp(rec.Message).Line != nil {
			r.lines++
			r.noteDamage(fmt.Sprintf("Line %d of %s was skipped, because its JSON is malformed and doesn't say which agent wrote it.", rec.Line, shown(f.file)))
		} else if err := r.take(f.file, &held[i]); err != nil {
			return err
		}
	}
	return nil
}
