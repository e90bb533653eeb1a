package input

import (
	"bufio"
	"bytes"
	"io"
	"unicode/utf8"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/encoding/unicode/utf32"
	"golang.org/x/text/unicode/norm"
)

// Text decodes a stream to UTF-8 with composed accents and "\n" as the line end. It drops byte
// order marks and terminal escape sequences, and turns no-break spaces into spaces.
// It recognises UTF-16 and UTF-32; other bytes that are not UTF-8 are read as Windows-1252.
// Its memory does not depend on the length of the stream or of a line.
func Text(in io.Reader) io.Reader {
	buffered := bufio.NewReaderSize(in, bufferSize)
	head, err := buffered.Peek(512)
	if err != nil && err != io.EOF {
		return &textReader{err: err}
	}
	if wide := wideEncoding(head); wide != nil {
		return &textReader{in: wide.NewDecoder().Reader(buffered)}
	}
	return &textReader{in: buffered}
}

// Binary reports whether a file begins with what no text has. It consumes nothing.
func (f File) Binary() bool {
	head, _ := f.Bytes.Peek(512)
	if wideEncoding(head) != nil {
		return false
	}
	controls := 0
	for _, c := range head {
		if c < '\a' || c > '\r' && c < ' ' && c != escape {
			controls++
		}
	}
	return 20*controls > len(head)
}

func wideEncoding(head []byte) encoding.Encoding {
	var zeros [2]int
	for i, c := range head {
		if c == 0 {
			zeros[i%2]++
		}
	}
	switch {
	case bytes.HasPrefix(head, []byte("\xff\xfe\x00\x00")), bytes.HasPrefix(head, []byte("\x00\x00\xfe\xff")):
		return utf32.UTF32(utf32.LittleEndian, utf32.UseBOM)
	case bytes.HasPrefix(head, []byte("\xff\xfe")), 3*zeros[1] > len(head) && 10*zeros[0] < zeros[1]:
		return unicode.UTF16(unicode.LittleEndian, unicode.IgnoreBOM)
	case bytes.HasPrefix(head, []byte("\xfe\xff")), 3*zeros[0] > len(head) && 10*zeros[1] < zeros[0]:
		return unicode.UTF16(unicode.BigEndian, unicode.IgnoreBOM)
	}
	return nil
}

const escape = 0x1b

// textReader cleans text in pieces that end where no character or escape sequence is cut.
type textReader struct {
	in         io.Reader
	raw, clean []byte
	ready      []byte // the unread part of clean
	err        error
}

func (r *textReader) Read(p []byte) (int, error) {
	for len(r.ready) == 0 {
		if r.err != nil {
			return 0, r.err
		}
		if r.raw == nil {
			r.raw = make([]byte, 0, bufferSize)
		}
		var n int
		n, r.err = r.in.Read(r.raw[len(r.raw):cap(r.raw)])
		r.raw = r.raw[:len(r.raw)+n]
		end := len(r.raw)
		if r.err == nil {
			end = pieceEnd(r.raw)
		}
		r.clean = appendClean(r.clean[:0], r.raw[:end])
		r.ready, r.raw = r.clean, r.raw[:copy(r.raw, r.raw[end:])]
	}
	n := copy(p, r.ready)
	r.ready = r.ready[n:]
	return n, nil
}

// pieceEnd is after the last whole line. A line that fills the buffer is cut between words or characters.
func pieceEnd(raw []byte) int {
	if i := bytes.LastIndexByte(raw, '\n'); i >= 0 || len(raw) < cap(raw) {
		return i + 1
	}
	if i := bytes.LastIndexAny(raw, " ,\t\""); i > 0 {
		return i
	}
	end := len(raw) - 1
	for end > len(raw)-utf8.UTFMax && !utf8.RuneStart(raw[end]) {
		end--
	}
	return end
}

func appendClean(out, raw []byte) []byte {
	ascii := true
	for len(raw) > 0 {
		plain := 0
		for plain < len(raw) && raw[plain] < utf8.RuneSelf && raw[plain] != escape && raw[plain] != '\r' {
			plain++
		}
		if out, raw = append(out, raw[:plain]...), raw[plain:]; len(raw) == 0 {
			break
		}
		c, size := utf8.DecodeRune(raw)
		if c == utf8.RuneError && size == 1 {
			c = charmap.Windows1252.DecodeByte(raw[0])
		}
		switch c {
		case escape:
			size = escapeLength(raw)
		case '\r':
			if !bytes.HasPrefix(raw[1:], []byte("\n")) && !bytes.HasPrefix(raw[1:], []byte("\r\n")) {
				out = append(out, '\n')
			}
		case '\ufeff', '\u200b':
		case '\u00a0', '\u202f':
			out = append(out, ' ')
		default:
			out, ascii = utf8.AppendRune(out, c), false
		}
		raw = raw[size:]
	}
	if ascii {
		return out
	}
	return norm.NFC.Bytes(out)
}

// escapeLength is the length of the ECMA-48 sequence that raw begins with. None goes past a line's end.
func escapeLength(raw []byte) int {
	skip := func(i int, low, high byte) int {
		for i < len(raw) && raw[i] >= low && raw[i] <= high {
			i++
		}
		return i
	}
	var i int
	switch {
	case bytes.HasPrefix(raw[1:], []byte("]")): // a title or a link, up to BEL or the next sequence
		if i = skip(2, ' ', 0xff); i < len(raw) && raw[i] == '\a' {
			i++
		}
		return i
	case bytes.HasPrefix(raw[1:], []byte("[")):
		i = skip(2, ' ', '?')
	default:
		i = skip(1, ' ', '/')
	}
	if i < len(raw) && raw[i] >= '0' && raw[i] <= '~' {
		i++
	}
	return i
}
