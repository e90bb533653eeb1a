package events

import (
	"encoding/json"
	"math"
	"strconv"
	"strings"

	"github.com/swimlab/swimlab/internal/text/spreadsheet"
)

type lineStyle int

const (
	jsonValues lineStyle = iota // omits the fields that don't apply
	jsonWithNulls
	csvValues
	csvNames
)

// line builds one line of output, field by field. Unlike encoding/json and encoding/csv, it needs neither
// reflection nor a string for each number, which matters for trials with millions of rows.
type line struct {
	style lineStyle
	buf   []byte // each field begins with a comma, and finish fixes the first
}

func (l *line) reset(style lineStyle) { l.style, l.buf = style, l.buf[:0] }

func (l *line) isCSV() bool { return l.style >= csvValues }

func (l *line) finish() []byte {
	if l.isCSV() {
		l.buf = append(l.buf, '\n')
		return l.buf[1:]
	}
	l.buf[0] = '{'
	l.buf = append(l.buf, "}\n"...)
	return l.buf
}

// startField writes what precedes a value, and reports whether the value must follow.
func (l *line) startField(name string, applies bool) bool {
	switch {
	case l.style == csvValues:
		l.buf = append(l.buf, ',')
	case l.style == csvNames:
		l.buf = append(append(l.buf, ','), name...)
		return false
	case applies:
		l.buf = append(append(append(l.buf, `,"`...), name...), `":`...)
	case l.style == jsonWithNulls:
		l.buf = append(append(append(l.buf, `,"`...), name...), `":null`...)
	}
	return applies
}

// skip leaves some fields of an ordinary row empty.
func (l *line) skip(fields int) {
	for ; l.isCSV() && fields > 0; fields-- {
		l.buf = append(l.buf, ',')
	}
}

func (l *line) addInt(name string, v int) {
	if l.startField(name, v != None) {
		l.buf = strconv.AppendInt(l.buf, int64(v), 10)
	}
}

func (l *line) addBool(name string, v, applies bool) {
	if l.startField(name, applies) {
		l.buf = strconv.AppendBool(l.buf, v)
	}
}

// addFloat treats NaN and the infinities as missing, because JSON has no syntax for them.
func (l *line) addFloat(name string, v float64, applies bool) {
	if l.startField(name, applies && !math.IsNaN(v) && !math.IsInf(v, 0)) {
		l.buf = strconv.AppendFloat(l.buf, v, 'g', -1, 64)
	}
}

func (l *line) addTime(name string, v float64) {
	if l.startField(name, true) {
		l.buf = strconv.AppendFloat(l.buf, v, 'f', -1, 64)
	}
}

// addWord adds a string that is known to need no escaping.
func (l *line) addWord(name, v string) {
	switch {
	case !l.startField(name, v != ""):
	case l.isCSV():
		l.buf = append(l.buf, v...)
	default:
		l.buf = append(append(append(l.buf, '"'), v...), '"')
	}
}

// addText adds an arbitrary string.
func (l *line) addText(name, v string) {
	switch {
	case !strings.ContainsFunc(v, mayNeedEscaping):
		l.addWord(name, v)
	case !l.startField(name, true):
	case l.isCSV():
		cell := spreadsheet.Text(strings.ToValidUTF8(v, "\uFFFD"))
		l.buf = append(l.buf, `"`+strings.ReplaceAll(cell, `"`, `""`)+`"`...)
	default:
		quoted, _ := json.Marshal(v) // a string can't fail
		l.buf = append(l.buf, quoted...)
	}
}

func mayNeedEscaping(r rune) bool {
	switch r {
	case '"', '\\', ',', '=', '+', '-', '@':
		return true
	}
	return r < ' ' || r > '~'
}
