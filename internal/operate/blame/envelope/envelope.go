// Package envelope parses log files into records. It extracts each message's writer and time, and strips whatever
// loggers and log collectors have wrapped around the message.
//
// A file may contain plain lines, JSON, or a table. A line can have several layers, such as syslog around logfmt
// around plain text. A layer is removed only if its format is recognized. This package doesn't interpret the
// messages.
package envelope

import (
	"bufio"
	"bytes"
	"errors"
	"io"
	"regexp"
	"strings"
)

// Record is one message of a log.
type Record struct {
	Line int // in the file, from 1
	// File is the original file's name, if the input is output from grep or tail that includes it.
	File string
	// Writers are the names that collectors give the writer, the most specific first.
	Writers [3]string
	// Program is which of a host's programs or a pod's containers wrote it, where a collector has said so.
	Program string
	Stamp
	// InText is true if no recognized layer had a timestamp, so the message itself was searched for one.
	InText bool
	// Relayed says that the time may be a collector's, and later than the agent's.
	Relayed bool
	// SyslogZone is how far syslog's local time is ahead of the message's own timestamp, in quarters of an hour.
	SyslogZone int8
	Level      Level
	Message    string
	// Fields are the other keys of a structured line, each as " key=value". A value that is no plain word is a quoted
	// Go string, unless it is an error.
	Fields string

	layers int
}

// Level is a line's severity.
type Level uint8

// The levels. A line without one is Info.
const (
	Info Level = iota
	Warning
	Error
)

var levels = map[string]Level{
	"trace": Info, "debug": Info, "debu": Info, "info": Info, "notice": Info, "warn": Warning, "warning": Warning,
	"err": Error, "erro": Error, "error": Error, "crit": Error, "critical": Error, "fatal": Error, "panic": Error,
}

const (
	// longestLine is how many bytes of a non-JSON line are read. Collectors truncate lines sooner than that.
	longestLine = 64 << 10
	// longestValue bounds a string of JSON and a row of a table.
	longestValue = 16 << 20
	// mostLayers bounds the work for one line.
	mostLayers = 12
	// mostTitleLines is how many lines at the start of a file are checked for a table header.
	mostTitleLines = 20
)

// Reader reads logs. The zero value with Visit set is ready.
type Reader struct {
	// Visit receives each record, and must not keep the pointer. Its error ends the reading.
	Visit func(*Record) error
	// Damaged, if set, is called with the line at which a JSON value of several records is truncated or malformed.
	Damaged func(line int)
	// CheckNesting, if set, is called with the depth of each JSON object or array. An error stops the reading.
	CheckNesting func(depth int) error

	in      feeder
	err     error // of Visit or CheckNesting
	visited int
	file    string // from tail's latest "==> FILE <==" heading
	record  Record
	roles   map[string]role
	logfmt  *logfmtDecoder
	json    []*jsonDecoder // by layer
}

var heading = regexp.MustCompile(`^==> (\S.*) <==$`)

// Read parses one file of UTF-8 text, and calls Visit for each record.
func (r *Reader) Read(text io.Reader) error {
	r.in, r.err, r.file = feeder{in: bufio.NewReaderSize(text, longestLine)}, nil, ""
	for r.err == nil && r.in.next() {
		if beginsJSON(r.in.piece) {
			r.readJSON()
			continue
		}
		line := r.in.takeLine()
		if r.in.line <= mostTitleLines {
			if t, ok := r.tableOf(line); ok {
				r.readTable(t)
				break
			}
		}
		r.readLine(line, r.in.line)
	}
	if r.err == nil && r.in.err != io.EOF {
		return r.in.err
	}
	return r.err
}

// readLine parses one line of a log, and passes its records to Visit. A "==> FILE <==" heading from tail instead sets
// the file name for the lines that follow.
func (r *Reader) readLine(line string, number int) {
	if strings.HasSuffix(line, " <==") {
		if m := heading.FindStringSubmatch(line); m != nil {
			r.file = m[1]
			return
		}
	}
	if line != "" {
		r.peel(Record{Line: number, File: r.file}, line)
	}
}

// visit counts a parsed record and passes it to the Visit callback, unless an error has already stopped the reading.
func (r *Reader) visit(rec Record) {
	if r.visited++; r.err == nil {
		r.record = rec
		r.err = r.Visit(&r.record)
	}
}

// feeder hands out text a line at a time, so that a decoder never reads past the line on which
// its value ends, and the line's number is known.
type feeder struct {
	in     *bufio.Reader
	piece  []byte // a line, or a part of a long one
	unread []byte // of piece
	line   int
	inside bool // the line goes on after piece
	fed    int  // bytes since a decoder last finished a value
	err    error
}

// ErrTooLong is the error of a table with a row that does not end.
var ErrTooLong = errors.New("has a value of more than 16 MB; check for an unclosed quote")

// next loads the next line into f.piece, or the next part of a line that exceeds the buffer. It returns false if
// nothing more can be read.
func (f *feeder) next() bool {
	if f.err != nil {
		return false
	}
	piece, err := f.in.ReadSlice('\n')
	if len(piece) > 0 && !f.inside {
		f.line++
	}
	if f.inside = err == bufio.ErrBufferFull; !f.inside {
		f.err = err
	}
	f.piece, f.unread = piece, piece
	return len(piece) > 0
}

// takeLine consumes the current line and returns it, trimmed. If the line exceeds the buffer, it returns only the part
// that is loaded.
func (f *feeder) takeLine() string {
	line := string(bytes.TrimSpace(f.piece))
	for f.inside && f.next() {
	}
	f.unread = nil
	return line
}

// Read implements io.Reader for the JSON and CSV decoders, and returns at most one line per call. It fails with
// ErrTooLong if a single value exceeds the size limit.
func (f *feeder) Read(p []byte) (int, error) {
	if f.fed > longestValue {
		return 0, ErrTooLong
	}
	if len(f.unread) == 0 && !f.next() {
		return 0, f.err
	}
	n := copy(p, f.unread)
	f.unread, f.fed = f.unread[n:], f.fed+n
	return n, nil
}
