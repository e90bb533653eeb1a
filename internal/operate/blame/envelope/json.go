package envelope

import (
	"bytes"
	"encoding/json/jsontext"
	"errors"
	"io"
	"strings"
)

// jsonDecoder walks JSON as a stream. An object in a list, or at the top, is a record; objects
// within it add to its fields. So no service's layout needs to be known.
type jsonDecoder struct {
	jsontext.Decoder
	*Reader
	text strings.Reader
}

// beginsJSON recognises an object, or a list of objects, lists or strings.
func beginsJSON(line []byte) bool {
	line = bytes.TrimLeft(line, " \t")
	if len(line) == 0 || line[0] != '{' && line[0] != '[' {
		return false
	}
	next := bytes.TrimLeft(line[1:], " \t\r\n")
	nested := line[0] == '[' && len(next) > 0 && (next[0] == '{' || next[0] == '[') // [{"msg":"hello"}]
	return len(next) == 0 || next[0] == '"' || nested
}

// decoder returns a reusable JSON decoder that reads from the given input, or from its own text field if that is nil. A
// JSON log line can wrap another, so each depth of wrapping (layer) has its own decoder.
func (r *Reader) decoder(layer int, from io.Reader) *jsonDecoder {
	for len(r.json) <= layer {
		r.json = append(r.json, &jsonDecoder{Reader: r})
	}
	d := r.json[layer]
	if from == nil {
		from = &d.text
	}
	d.Reset(from, jsontext.AllowDuplicateNames(true), jsontext.AllowInvalidUTF8(true))
	return d
}

// readJSON reads the values that begin on the present line, however many lines they take.
func (r *Reader) readJSON() {
	first, number, visited := string(r.in.piece), r.in.line, r.visited
	d := r.decoder(0, &r.in)
	r.in.fed = 0
	var err error
	for more := true; more && err == nil; {
		err = d.record(Record{File: r.file, layers: 1}, "")
		more = r.in.inside || len(bytes.TrimSpace(d.UnreadBuffer()))+len(bytes.TrimSpace(r.in.unread)) > 0
	}
	if err == nil || err == io.EOF || r.err != nil {
		return
	}
	// Pasted logs may have truncated lines or other text, so fall back to reading plain lines.
	last := r.in.takeLine()
	if r.visited == visited {
		r.readLine(strings.TrimSpace(first), number)
	} else if r.Damaged != nil && r.visited > visited+1 {
		r.Damaged(r.in.line)
	}
	if r.in.line > number {
		r.readLine(last, r.in.line)
	}
}

// nestedJSON parses the rest of a line as JSON, and reports whether it contained any records.
func (r *Reader) nestedJSON(rec Record, text string) bool {
	visited := r.visited
	d := r.decoder(rec.layers+1, nil)
	d.text.Reset(text)
	_ = d.record(rec, "") // what is not JSON visits nothing
	return r.visited > visited
}

var errRefused = errors.New("the reader's caller has refused")

// token reads the next JSON token and enforces the nesting limit. It returns errRefused once Visit or CheckNesting has
// failed.
func (d *jsonDecoder) token() (jsontext.Token, error) {
	token, err := d.ReadToken()
	if d.in.fed = 0; d.err == nil && d.CheckNesting != nil && (token.Kind() == '{' || token.Kind() == '[') {
		d.err = d.CheckNesting(d.StackDepth())
	}
	if d.err != nil {
		return token, errRefused
	}
	return token, err
}

// record reads one JSON value, and passes each log message in it to Visit. The messages inherit what outer already
// holds, such as the file name.
func (d *jsonDecoder) record(outer Record, key string) error {
	visited := d.visited
	fields, err := d.collect(make([]field, 0, 8), outer, key, 0)
	if err == nil && (d.visited == visited || best(fields, messageKey) >= 0) {
		d.visitFields(outer, fields)
	}
	return err
}

// visitFields turns a JSON object's fields into a log record for Visit. The line number defaults to the current line.
func (d *jsonDecoder) visitFields(rec Record, fields []field) {
	if rec.Line == 0 {
		rec.Line = d.in.line
	}
	d.open(rec, fields)
}

// collect reads one JSON value and appends its strings and numbers to fields, flattening nested objects.
func (d *jsonDecoder) collect(fields []field, outer Record, key string, depth int) ([]field, error) {
	token, err := d.token()
	if err != nil {
		return fields, err
	}
	switch token.Kind() {
	case '[':
		return d.list(fields, outer, key)
	case '{':
		parent := key[strings.LastIndexByte(key, '.')+1:]
		for err == nil {
			if token, err = d.token(); err != nil || token.Kind() == '}' {
				break
			}
			name := token.String()
			if name == "stringValue" { // OpenTelemetry wraps each value
				name = key
			} else if name == "name" && parent != "" {
				name = parent + ".name"
			}
			fields, err = d.collect(fields, outer, name, depth+1)
		}
	case '"', '0':
		if len(fields) < mostFields {
			value := token.String()
			fields = append(fields, d.field(key, value[:min(len(value), longestLine)], depth > 1))
		}
	}
	return fields, err
}

// list reads a JSON array after its opening bracket. Elements that are log messages go to Visit, and inherit any host
// or pod name in fields. Elements that are key-value pairs are appended to fields.
func (d *jsonDecoder) list(fields []field, outer Record, key string) ([]field, error) {
	outer.addWriters(fields)
	var octets []byte // journald writes a message with control characters as numbers
	for first := true; d.PeekKind() != ']'; first = false {
		kind, visited := d.PeekKind(), d.visited
		element, err := d.collect(nil, outer, "", 0)
		if err != nil {
			return fields, err
		}
		scalar := (kind == '"' || kind == '0') && len(element) == 1
		name, value := valueOf(element, "key", "field"), valueOf(element, "value")
		switch {
		case len(fields) >= mostFields:
		case scalar && kind == '0' && key == "MESSAGE":
			if len(octets) < longestLine {
				octets = append(octets, byte((&cursor{rest: element[0].value}).number(1, 3)))
			}
		case scalar && first && key == "" && epoch(element[0].value).Known != Untimed: // Loki's [time, line]
			fields = append(fields, d.field("time", element[0].value, true))
		case scalar && key == "" && len(fields) == 1 && fields[0].meaning == timeKey:
			fields = append(fields, d.field("line", element[0].value, true))
		case scalar:
			if beginsLine(strings.TrimSpace(element[0].value)) {
				d.visitFields(outer, []field{d.field("line", element[0].value, true)})
			}
		case best(element, messageKey) >= 0, d.visited == visited && best(element, timeKey) >= 0:
			d.visitFields(outer, element)
		case name != "" && value != "": // {"field": "@message", "value": ...}
			fields = append(fields, d.field(name, value, true))
		}
	}
	if octets != nil {
		fields = append(fields, d.field(key, string(octets), false))
	}
	_, err := d.token()
	return fields, err
}

// valueOf returns the value of the first field that has one of the keys, or "".
func valueOf(fields []field, keys ...string) string {
	for _, f := range fields {
		for _, key := range keys {
			if f.key == key {
				return f.value
			}
		}
	}
	return ""
}
